#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Laws of stalls and lower bounds hold in drawn runs of all built-in scenarios (docs/method.md)."""
import csv
import json
import os
import random
import sys
import unittest
import tomllib
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.program import ProgramTest, bezant  # noqa: E402

FILES = sorted((Path(__file__).resolve().parents[3] / "scenarios").glob("*.toml"))
SCENARIOS = {file.stem: tomllib.loads(file.read_text()) for file in FILES if "sweep" not in file.name}
DRAWS = int(os.environ.get("BEZANT_DRAWS", 1))
FIGURES = ("mean_seconds", "p50_seconds", "p90_seconds", "p99_seconds")


def drawn_settings(draw, scenario):
    """A short stream with a fixed number of payments, which random faults disturb. Returns also the time of a block."""
    network = scenario.get("network", {})
    rate = scenario.get("mining", {}).get("hash_rate", 1000)
    block = 10 if network.get("signers") else network.get("block_interval_seconds", network.get("hashes_per_block", 10_000) / rate)
    settings = {"workload.kind": "stream", "workload.blocks": 0, "workload.payments_max": 40, "accept_deviations": '["length"]',
                "workload.payments_per_1000_seconds": max(1, round(10_000 / block))}
    if not network.get("signers"):
        settings["network.proof_of_work"] = "sampled"
    if "attack" not in scenario:
        settings |= {"chaos.until": round(draw.uniform(2, 6) * block, 3), "chaos.mean_gap": round(block / 3, 3)}
        if scenario.get("participants", 10) > 30:
            settings |= {"participants": 30, "mining.miners": 10}
    return settings, block


class LawsTest(ProgramTest):
    def summary(self, name, settings, *flags):
        done = bezant("simulate", name, "--json", *flags, *(f"--set={key}={value}" for key, value in settings.items()),
                      folder=self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def table(self, name):
        with open(self.folder / "out" / name, newline="") as file:
            return list(csv.DictReader(file))

    def longest_gap(self, summary):
        """Returns the longest time between two blocks of the main chain through which a payment waited, in seconds."""
        payments = [row for row in self.table("payments.csv") if row["made_us"]]
        waits = [(int(row["made_us"]), int(row["made_us"]) + int(row["confirmation_us"])) for row in payments if row["block"]]
        times = {until for _, until in waits}
        if summary["finality"]["confirmations"]:
            times |= {int(row["published_us"]) for row in self.table("blocks.csv") if row["main_chain"] == "1"}
        if not summary["confirmation"]["left_out"]["refused"]:
            waits += [(int(row["made_us"]), float("inf")) for row in payments if not row["block"]]
        times = sorted(times)
        return max((end - begin for begin, end in zip(times, times[1:])
                    if any(since <= begin and until >= end for since, until in waits)), default=0) / 1e6

    def test_no_stall_is_too_short_and_no_bound_falls_in_a_longer_run(self):
        gaps = bounds = 0
        for name, scenario in SCENARIOS.items():
            for seed in range(DRAWS if scenario.get("model", "ledger") == "ledger" else 0):
                with self.subTest(name, seed=seed):
                    draw = random.Random(f"{name} {seed}")
                    settings, block = drawn_settings(draw, scenario)
                    settings["seed"] = draw.randrange(1000)
                    short, long = (self.summary(name, {**settings, "workload.duration": round(blocks * block, 3)}, *flags)
                                   for blocks, flags in ((7, ["--out", "out"]), (30, [])))
                    gap = self.longest_gap(short)
                    self.assertGreaterEqual((short["stalls"]["longest_seconds"] or 0) + 1e-5, gap)
                    gaps += gap > 0
                    if short["transactions"]["created"] == long["transactions"]["created"]:
                        bounds += self.assert_bounds_hold(short, long)
        self.assertGreater(min(gaps, bounds), 10)

    def assert_bounds_hold(self, short, long):
        """Returns how many bounds the shorter run has."""
        bounds = [(group, figure) for group in ("confirmation", "finality") for figure in FIGURES
                  if short[group]["more_than"][figure] and short[group]["left_out"] == long[group]["left_out"]]
        for group, figure in bounds:
            self.assertLessEqual(short[group][figure], long[group][figure] + 1e-5, (group, figure))
        return len(bounds)

    def test_a_signed_run_ends_only_when_nothing_more_can_succeed(self):
        load = {"workload.kind": "stream", "workload.duration": 30, "workload.payments_per_1000_seconds": 5_000,
                "topology.generator": "complete", "participants": 5}
        later = '[{kind="clock_skew", at="9h", participants=[0], skew=0}]'
        for cause in ({"link.bandwidth_bps": 8_000, "link.shared_upload": "true"}, {"chaos.until": 25, "chaos.mean_gap": 2},
                      {"participant.round_timeout": "10ms", "link.latency": "2s"},
                      {"network.currency": "true", "network.allocation": 1, "network.allocation_coins": 50,
                       "workload.amount_min": 0.01, "workload.amount_max": 0.01, "workload.payments_per_1000_seconds": 20_000}):
            with self.subTest(cause):
                ended, kept = (self.summary("signed", {**load, **cause, "fault": fault}) for fault in ("[]", later))
                self.assertEqual(ended["transactions"]["pending"], 0)
                self.assertEqual(ended["finality"], kept["finality"])

    def test_a_crash_loses_no_payment_that_a_real_wallet_keeps(self):
        quiet = {"workload.kind": "stream", "workload.duration": 200, "workload.payments_per_1000_seconds": 0,
                 "topology.generator": "complete", "participants": 4, "network.allocation_coins": 1}
        pays = '{{kind="pay", at={}, participant=1, payee={}}}'.format
        chain = {**quiet, "network.signers": 1, "action": f"[{pays(5, 2)}, {pays(6, 3)}]",
                 "fault": '[{kind="crash", at=1, participants=[0]}, {kind="crash", at=9, participants=[1, 2, 3]}, '
                          '{kind="restart", at=20, participants=[0, 3]}]'}
        self.assertEqual(self.summary("signed", chain)["transactions"]["confirmed"], 2, "the payee keeps a payment's parent")
        alone = '{kind="partition", at=1, participants=[1]}, {kind="heal", at=150}'
        mined = {**quiet, "network.proof_of_work": "sampled", "network.block_interval_seconds": 2, "action": f"[{pays(5, 2)}]"}
        self.summary("classroom", {**mined, "fault": f"[{alone}]"}, "--out", "out")
        found = next(int(row["found_us"]) for row in self.table("blocks.csv") if row["payments"] == "1")
        crash = f'{{kind="crash", at="{found + 50}us", participants=[1]}}, {{kind="restart", at=140, participants=[1]}}'
        self.assertEqual(self.summary("classroom", {**mined, "fault": f"[{alone}, {crash}]"})["transactions"]["confirmed"], 1,
                         "the payer keeps a payment whose block is not on its disk")

    def test_censors_get_their_turns_before_the_run_ends(self):
        slow = {"attack.signers": 2, "participant.round_timeout": "2min", "workload.duration": 100}
        ended, kept = (self.summary("censor", {**slow, "fault": fault}) for fault in ("[]", '[{kind="heal", at="3h"}]'))
        self.assertEqual(ended["transactions"], kept["transactions"])

    def test_a_clubs_money_holds_a_flood_of_small_coins_back(self):
        flood = {"workload.kind": "stream", "workload.duration": 60, "workload.payments_per_1000_seconds": 10_000, "fault": "[]",
                 "network.allocation": 10, "network.allocation_coins": 200, "workload.amount_min": 0.01,
                 "workload.amount_max": 0.01, "participant.fee_per_kilobyte_min": 0.00001}
        free, gated = (self.summary("signed", {**flood, "network.currency": each}) for each in ("false", "true"))
        self.assertEqual((gated["ledger"]["fees"], gated["transactions"]["pending"]), (0, 0))
        self.assertGreater(gated["finality"]["p90_seconds"], 100 * free["finality"]["p90_seconds"])

    def test_a_victim_and_finality_wait_for_the_same_confirmations(self):
        attack, finality = "attack.confirmations", "finality.confirmations"
        runs = [self.summary("majority", given) for given in ({attack: 2}, {finality: 2}, {attack: 2, finality: 4}, {})]
        self.assertEqual([each["finality"]["confirmations"] for each in runs], [2, 2, 4, 6])
        self.assertEqual(len({each["digest"] for each in runs[:3]}), 1)


if __name__ == "__main__":
    unittest.main()
