#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Drawn scenarios with every kind of fault give the same payments and stalls in `simulate` and in `up`."""
import json
import os
import random
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.program import ProgramTest  # noqa: E402

SEEDS = range(int(os.environ.get("BEZANT_FIRST_SEED", 0)), int(os.environ.get("BEZANT_LAST_SEED", 15)) + 1)
KINDS = {"partition", "heal", "crash", "leave", "restart", "disconnect", "reconnect", "reconnect_all", "clock_skew"}
NODES = 5
# A real node takes time to start and to dial. A mined block comes at random, after half a second on average.
MARGIN_SECONDS = {"signed": 3, "mined": 6}
FEES = 5_000_000  # at most, of all payments; no amount is as small

COMMON = f"""participants = {NODES}
topology.generator = "complete"
network.allocation = 100
network.allocation_coins = 8
workload.payments_per_round = 4
workload.amount_min = 0.25
"""
FEE = "workload.fee_min = 0.001\nworkload.fee_max = 0.001\n"
RULES = {
    "signed": "network.signers = 4\nworkload.rounds = 1\n",
    # The second round confirms what a repair has brought to the only miner.
    "mined": "network.hashes_per_block = 100\nnetwork.subsidy = 0.00000001\nmining.hash_rate = 200\nmining.miners = 1\n"
             "workload.rounds = 2\n",
}


def drawn_faults(draw, kind):
    """The first fault lets the payments of the first round wait until all is repaired. The others strike while they wait."""
    away = draw.sample(range(4), 2) if kind == "signed" else [0]
    first = draw.choice(["crash", "leave", "partition"])
    faults = [(first, 0, away, "")]
    others = [who for who in range(NODES) if who not in away]
    if draw.random() < 0.5:
        faults.append(("clock_skew", draw.choice([0, 5]), [draw.randrange(NODES)], f", skew = {draw.choice([1, 3])}"))
    if draw.random() < 0.5:
        one, other = draw.sample(others, 2)
        faults += [("disconnect", 0, [one], f", neighbour = {other}"), ("reconnect", 7, [one], f", neighbour = {other}")]
    stopped = others if draw.random() < 0.6 else draw.sample(others, 1)
    faults += [(draw.choice(["crash", "leave"]), 6, [who], "") for who in stopped] + [("restart", 8, stopped, "")]
    end = draw.choice([14, 20])
    repair = draw.choice(["", *(["heal", "reconnect_all"] if first == "partition" else ["restart"])])
    if not repair:
        # Two faults with a duration that overlap do the same.
        return [(first, 0, away, ", duration = 4"), (first, 2, away, f", duration = {end - 2}"), *faults[1:]]
    return faults + [(repair, end, away, "")]


class SameFaultsTest(ProgramTest):
    def both(self, seed):
        draw = random.Random(seed)
        kind = "mined" if seed % 2 else "signed"
        faults = drawn_faults(draw, kind)
        tables = ", ".join(f'{{kind = "{name}", at = {at}, participants = {who}{more}}}' for name, at, who, more in faults)
        money = "network.currency = true\n" if seed % 4 == 2 else FEE
        text = f"seed = {seed}\n{COMMON}{RULES[kind]}{money}fault = [{tables}]\n"
        (self.folder / f"{seed}.toml").write_text(text)
        simulated, real = (json.loads(self.run_good(command, f"{seed}.toml", "--json")) for command in ("simulate", "up"))
        return kind, {name for name, *_ in faults}, text, simulated, real

    def test_a_simulated_fault_is_the_real_fault(self):
        with ThreadPoolExecutor(2) as pool:
            runs = [pool.submit(self.both, seed) for seed in SEEDS]
        seen = set()
        for seed, run in zip(SEEDS, runs):
            with self.subTest(seed):
                kind, kinds, text, simulated, real = run.result()
                seen |= kinds
                stalls = [each["stalls"]["longest_seconds"] for each in (simulated, real)]
                print(f"{seed} {kind}: {simulated['transactions']['confirmed']} and {real['transactions']['confirmed']} confirmed, "
                      f"stalls of {stalls[0]:.1f} and {stalls[1]:.1f} s", file=sys.stderr)
                self.assertEqual(simulated["transactions"], real["transactions"], text)
                for one, other in zip(simulated["ledger"]["by_participant"], real["ledger"]["by_participant"]):
                    self.assertAlmostEqual(one, other, delta=FEES, msg=text)
                self.assertAlmostEqual(*stalls, delta=MARGIN_SECONDS[kind], msg=text)
        self.assertEqual(seen, KINDS)


if __name__ == "__main__":
    unittest.main()
