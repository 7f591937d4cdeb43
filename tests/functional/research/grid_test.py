#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A sweep needs no file: `bezant sweep SCENARIO --grid KEY=VALUES`."""
import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.program import INPUT, USAGE, ProgramTest  # noqa: E402

SMALL = ["--seeds=2", "--set=workload.rounds=1", "--set=network.proof_of_work=sampled"]


class GridTest(ProgramTest):
    def sweep(self, *words):
        self.count = getattr(self, "count", 0) + 1
        return json.loads(self.run_good("sweep", *words, *SMALL, "--json", "--out", f"out{self.count}"))

    def test_flags_give_the_sweep_of_the_same_plan_however_values_are_written(self):
        (self.folder / "plan.toml").write_text('measures = ["stale_share"]\n[grid]\nlink.latency = ["10 ms", "1 s"]\n'
                                               'topology.generator = ["ring", "regular:4"]\n')
        planned = self.sweep("plan.toml")
        for latencies in "10ms,1s", "10 ms, 1 s", '"10 ms","1 s"', '["10ms", 1]', '{from="10ms", to="1s", step="990ms"}':
            flagged = self.sweep("classroom", "--grid", f"link.latency={latencies}", "--grid=topology.generator=ring,regular:4",
                                 "--measure=stale_share")
            self.assertEqual((flagged["plan_hash"], flagged["cells"]), (planned["plan_hash"], planned["cells"]), latencies)

    def test_a_grid_replaces_the_values_of_a_plan(self):
        cells = self.sweep("latency", "--grid=link.latency_max=90ms,3s")["cells"]
        self.assertEqual([cell["keys"] for cell in cells], [{"link.latency_max": 0.09}, {"link.latency_max": 3}])

    def test_a_scenario_may_be_a_file_and_values_may_be_lists(self):
        (self.folder / "my ring.toml").write_text('participants = 3\ntopology.generator = "ring"\n')
        cells = self.sweep("my ring.toml", "--grid=mining.shares=[1],[0.5,0.5]", "--measure=revenue.0.hash_share")["cells"]
        self.assertEqual([cell["measures"]["revenue.0.hash_share"]["mean"] for cell in cells], [1, 0.5])

    def test_without_a_measure_the_first_results_are_printed_and_all_are_kept(self):
        text = self.run_good("sweep", "--grid=network.signers=0,4", *SMALL)
        self.assertIn("\nfinality.p50_seconds\n", text)
        self.assertLess(len(text.splitlines()), 50)
        self.assertIn("message_bytes", (self.folder / "classroom.sweep/cells.csv").read_text())

    def test_a_wrong_grid_is_blamed_on_its_flag(self):
        for grid, words in [("link.loss", "not KEY=VALUE"), ("link.loss=0.1,,0.2", "not KEY=VALUE"), ("link.los=0.1", "link.loss"),
                            ("link.loss=0.1,2", "wrong value"), ("link.loss=0.1,0.1", "twice"), ("seed=1,2", "same seeds"),
                            ("link.loss=0.1\nlink.jitter=1", "--grid"), ("link.latency=10,50,100ms", "have a unit")]:
            with self.subTest(grid):
                self.assert_refused(USAGE, words, "sweep", "classroom", "--grid", grid)
        self.assert_refused(USAGE, "already", "sweep", "--grid=link.loss=0,0.1", "--grid=link.loss=0.2")
        self.assert_refused(USAGE, "differs between runs", "sweep", "--grid=link.loss=0,0.1", "--set=link.loss=0.2")
        self.assert_refused(USAGE, "with others", "sweep", "mining-or-signing", "--grid=network.signers=0,4")
        self.assert_refused(USAGE, "did you mean", "sweep", "classroom", "--measure=stale_shares")
        self.assert_refused(INPUT, "did you mean selfish", "sweep", "selfsh")


if __name__ == "__main__":
    unittest.main()
