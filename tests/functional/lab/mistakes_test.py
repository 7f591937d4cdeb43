#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Each typical mistake fails at its stage, and the lab names it.

A long run (changed_solution.py) tries all mistakes, and shows that the stages before theirs pass. Any other run tries every
third mistake, only at its own stage.
"""
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from changed_solution import IS_LONG, changed, seeds, stages_of, two_at_a_time, wrong_node  # noqa: E402
from mistakes import MISTAKES  # noqa: E402
from support.program import ProgramTest  # noqa: E402


def first_failure(command, seed, stage):
    stages = stages_of(command, seed, "--stage", f"1-{stage}" if IS_LONG and seed == 1 else stage)
    return next((each for each in stages if each["status"] != "passed"), None)


class MistakesTest(ProgramTest):
    def assert_caught(self, stage):
        rows = [each for each in MISTAKES if each.stage == stage][::1 if IS_LONG else 3]
        commands = [wrong_node(self.folder / str(number), changed(each.changes)) for number, each in enumerate(rows)]
        runs = [(each, command, seed) for each, command in zip(rows, commands) for seed in seeds(3)]
        for (row, _, seed), failed in zip(runs, two_at_a_time(lambda run: first_failure(*run[1:], stage), runs)):
            with self.subTest(row.about, seed=seed):
                self.assertIsNotNone(failed, "the lab finds no mistake")
                self.assertEqual(failed["stage"], stage, failed["failure"]["what"])
                self.assertIn(failed["failure"]["name"], row.names, failed["failure"]["what"])

    def test_every_mistake_fits_the_solution(self):
        for row in MISTAKES:
            with self.subTest(row.about):
                compile(changed(row.changes), "node.py", "exec")

    def test_hashes_and_signatures(self):
        self.assert_caught(1)

    def test_payments_and_coins(self):
        self.assert_caught(2)

    def test_blocks(self):
        self.assert_caught(3)

    def test_mining(self):
        self.assert_caught(4)

    def test_the_longest_chain(self):
        self.assert_caught(5)

    def test_mempool_and_gossip(self):
        self.assert_caught(6)


if __name__ == "__main__":
    unittest.main()
