#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A study can compare mining with signing (docs/method.md, "Finality and stalls")."""
import csv
import json
import statistics
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.program import USAGE, ProgramTest  # noqa: E402

STREAM = ["workload.kind=stream", "topology.generator=complete", "participants=6"]


class FinalityTest(ProgramTest):
    def summary(self, scenario, *settings, flags=()):
        return json.loads(self.run_good("simulate", scenario, "--json", *flags, *(f"--set={each}" for each in settings)))

    def test_a_lost_quorum_shows_in_every_time_of_payments(self):
        cut = 'fault=[{kind="partition", at="4.5 s", participants=[0, 1, 6, 7]}, {kind="heal", at="605 s"}]'
        whole, halted = self.summary("signed", "fault=[]"), self.summary("signed", cut, flags=["--out", "out"])
        for group in "confirmation", "finality":
            self.assertLess(whole[group]["p90_seconds"], 2)
            self.assertAlmostEqual(halted[group]["p90_seconds"], 600, delta=5)
        self.assertEqual((whole["stalls"]["count"], halted["stalls"]["count"]), (0, 1))
        self.assertAlmostEqual(halted["stalls"]["total_seconds"], 600, delta=5)
        with open(self.folder / "out/payments.csv", newline="") as file:
            rows = list(csv.DictReader(file))
        self.assertEqual([row["finality_us"] for row in rows], [row["confirmation_us"] for row in rows])
        self.assertAlmostEqual(statistics.mean(int(row["finality_us"]) for row in rows) / 1e6,
                               halted["finality"]["mean_seconds"], 5)

    def test_slower_links_delay_a_certificate(self):
        fast, slow = (self.summary("signed", "fault=[]", f"link.latency={each}")["finality"]["p50_seconds"]
                      for each in ("5ms", "50ms"))
        self.assertGreater(slow, 5 * fast)

    def test_statistics_without_samples_are_null(self):
        run = self.summary("signed", "topology.generator=complete", 'fault=[{kind="crash", at=0.5, participants=[1, 2]}]')
        self.assertEqual([run["propagation"]["p50_ms"], run["block_interval_seconds"], run["revenue"]["0"]["share"],
                          run["reorganisations"]["depth_mean"]], [None] * 4)
        self.assertEqual((run["finality"]["censored"], run["finality"]["more_than"]["p50_seconds"]), (12, True))
        self.assertEqual((run["revenue"]["0"]["hash_share"], run["warnings"]), (0, []))
        idle = self.summary("signed", "fault=[]", "workload.payments_per_round=0")
        self.assertEqual([idle["finality"]["p50_seconds"], idle["stalls"]["longest_seconds"], idle["stale_share"]], [None] * 3)

    def test_an_outage_does_not_remove_the_load(self):
        away = 'fault=[{kind="leave", at=100, participants=[0, 1]}, {kind="restart", at=1100, participants=[0, 1]}]'
        load = [*STREAM, "workload.duration=20min", "workload.payments_per_1000_seconds=100"]
        for kind in ["network.signers=4"], ["network.proof_of_work=sampled", "mining.miners=2"]:
            with self.subTest(kind):
                run = self.summary("classroom", *load, *kind, away)
                self.assertEqual(run["warnings"], [])
                self.assertGreater(run["transactions"]["created"], 90)
                self.assertGreater(run["finality"]["p90_seconds"], 700)

    def test_those_who_stay_have_the_coins_for_all_payments(self):
        load = [*STREAM, "workload.duration=10min", "workload.payments_per_1000_seconds=300"]
        fading = "hash_rate=[{at=50, participants=[0], factor=0.001}, {at=60, participants=[1], factor=0.001}]"
        for outage in (["network.signers=4", 'fault=[{kind="crash", at=9, participants=[0, 1, 2, 3]}]'],
                       ["network.proof_of_work=sampled", "mining.miners=2", fading]):
            self.assertEqual(self.summary("classroom", *load, *outage)["warnings"], [], outage)

    def test_rounds_that_hide_an_outage_warn(self):
        cut = 'fault=[{kind="partition", at=0.5, participants=[0, 1, 6, 7]}, {kind="heal", at=600}]'
        self.assertIn("a round waits for the repair", self.summary("signed", cut, "workload.rounds=12")["warnings"][0])

    def test_a_victim_that_never_pays_is_no_proof_against_censorship(self):
        run = self.summary("censor", "workload.duration=5s", 'fault=[{kind="crash", at=0, participants=[9]}]')
        self.assertIn("made no payment", run["warnings"][0])

    def test_one_that_is_off_is_not_said_to_agree_and_half_have_a_block_before_most(self):
        text = self.run_good("simulate", "signed", "--topology=complete", "--set=link.latency=100ms", "--out=out",
                             '--set=fault=[{kind="crash", at=4, participants=[9]}]')
        self.assertRegex(text, r"9 of 10 agree on block \d+, \w+; 1 is off")
        with open(self.folder / "out/blocks.csv", newline="") as file:
            self.assertEqual([row for row in csv.DictReader(file) if int(row["half_us"]) > int(row["nine_tenths_us"])], [])

    def test_an_interval_of_announcements_that_signers_ignore_gets_a_warning(self):
        run = self.summary("censor", "workload.duration=30s", "participant.announce_interval=2s")
        self.assertIn("announced at once", run["warnings"][0])

    def test_a_halted_chain_without_pings_comes_to_an_end(self):
        run = self.summary("signed", "topology.generator=complete", "participant.ping_interval=0",
                           "participant.fee_floor_interval=0", 'fault=[{kind="crash", at=0.5, participants=[1, 2]}]')
        self.assertEqual((run["failure"], run["transactions"]["pending"]), (None, 12))

    def test_settings_of_mining_change_no_signed_run_and_are_named(self):
        plain = self.summary("signed")
        for setting in ("mining.hash_rate=7", "mining.shares=[1]", "network.schedule=asert", "network.block_interval_seconds=9",
                        "participant.block_relay=compact", "network.subsidy=3", "finality.confirmations=2"):
            run = self.summary("signed", setting)
            self.assertEqual(run["digest"], plain["digest"], setting)
            self.assertIn(f"{setting} changes nothing", run["warnings"][0])

    def test_an_attack_must_suit_the_network(self):
        self.assert_refused(USAGE, "needs mining", "simulate", "signed", "--attack", "majority")
        self.assert_refused(USAGE, "set workload.duration", "simulate", "censor", "--set", "workload.blocks=10")
        self.assert_refused(USAGE, "needs signers", "simulate", "censor", "--set", "network.signers=0")
        self.assert_refused(USAGE, "only 4 signers", "simulate", "censor", "--set", "attack.signers=5")
        self.assert_refused(USAGE, "one of the dishonest", "simulate", "censor", "--set", "attack.signers=2",
                            "--set", "attack.victim=1")

    def test_under_one_partition_miners_fork_and_signers_wait(self):
        small = ["--set=workload.payments_per_1000_seconds=8", "--seeds=2"]
        cells = json.loads(self.run_good("sweep", "mining-or-signing", "--json", *small))["cells"]
        means = {(cell["keys"]["network.signers"], cell["keys"]["attack.signers"]):
                 {name: each["mean"] for name, each in cell["measures"].items()} for cell in cells}
        for dishonest in 1, 2:
            self.assertGreater(means[0, dishonest]["finality.undone"], 0)
            self.assertGreater(means[10, dishonest]["stalls.longest_seconds"], 500)
        self.assertEqual([means[10, dishonest]["finality.undone"] > 0 for dishonest in (1, 2, 3, 4, 6)], [False] * 3 + [True] * 2)


class DrawnValuesTest(ProgramTest):
    def test_fees_and_amounts_fill_their_ranges(self):
        narrow = [((1_000, 15_000), (100_000, 9_000_000)), ((10_000, 30_000), (5_000_000, 15_000_000))]
        for number, (fees, amounts) in enumerate(narrow):
            ranges = {"fee": fees, "amount": amounts}
            settings = [f"--set=workload.{name}_{end}={units / 1e8:.8f}" for name, both in ranges.items()
                        for end, units in zip(("min", "max"), both)]
            self.run_good("simulate", "--pow=sampled", "--set=workload.payments_per_round=10", *settings, "--out", f"out{number}")
            with open(self.folder / f"out{number}/payments.csv", newline="") as file:
                rows = list(csv.DictReader(file))
            for name, (least, most) in ranges.items():
                drawn = {int(row[name]) for row in rows}
                self.assertTrue(len(drawn) > 40 and least <= min(drawn) and max(drawn) <= most, (name, sorted(drawn)))


class PushedBlocksTest(ProgramTest):
    def test_pushed_blocks_are_not_forgotten_while_their_branch_can_win(self):
        for push, seed in ((push, seed) for push in ("miner", "all") for seed in range(1, 11)):
            settings = ["participants=30", "link.latency=3s", f"relay.push={push}", "network.block_interval_seconds=1",
                        "workload.blocks=300", "link.bandwidth_bps=0", "topology.generator=complete", f"seed={seed}"]
            run = json.loads(self.run_good("simulate", "internet", "--json", *(f"--set={each}" for each in settings)))
            self.assertEqual(run["propagation"]["left_out"]["unobserved"], 0, settings)


if __name__ == "__main__":
    unittest.main()
