#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Results that a sweep has stored: `bezant sweep --show`, and what a sweep says if it cannot continue them."""
import json
import os
import shutil
import signal
import unittest

from support.program import CHECK_FAILED, ENVIRONMENT, INPUT, USAGE, bezant
from sweep_test import PLAN, SCENARIO, STOP, SweepCase

SHORT_PLAN = PLAN.replace("seeds = 8", "seeds = 4")
ONLY_MORE = "seeds can only be added: after those of the file, to the same plan, by the same version"
# In the second cell payers have too little money. In the third, blocks spread too slowly for the theory.
DEVIATING_PLAN = """
scenario = "selfish"
seeds = 2
measures = ["attack.figures.revenue_share"]
set.workload.blocks = 20
set.attack.gamma = "none"
[[cell]]
[[cell]]
network.allocation = 10
workload = { amount_min = 100, amount_max = 100, payments_per_1000_seconds = 20 }
[[cell]]
link.latency_max = "60 s"
"""


class StoredSweepTest(SweepCase):
    def setUp(self):
        super().setUp()
        self.write_plan(SHORT_PLAN)

    def change(self, out, statements):
        with self.database(out) as database:
            database.executescript(statements)

    def reasons(self, *arguments):
        """The lines in which a sweep says why it does not continue the one in `out`."""
        before = (self.folder / "out/results.sqlite").read_bytes()
        result = bezant("sweep", "small.sweep.toml", "--out", "out", *arguments, folder=self.folder)
        self.assertEqual(result.returncode, INPUT, result.stderr)
        self.assertEqual((self.folder / "out/results.sqlite").read_bytes(), before, "a refused file is not changed")
        first, *reasons, advice = (line.strip() for line in result.stderr.splitlines())
        self.assertIn("holds the results of another sweep", first)
        self.assertIn("bezant sweep --show out", advice)
        return reasons

    def test_results_are_shown_as_their_sweep_showed_them(self):
        self.write_plan('description = "Of all kinds."\n' + SHORT_PLAN.replace("step = 1", "step = 2") + """
link.loss = [0, 0.015]
topology.generator = ["ring", "complete"]
[baseline]
participants = 6
""")
        files = ("report.html", "propagation.p50_ms.svg")
        figures = ("--report", files[0], "--plot", files[1])
        printed = self.sweep("out", "--json")
        text = self.sweep("out", *figures)
        written = [(self.folder / name).read_bytes() for name in files]
        for name in (*files, "small.toml", "small.sweep.toml"):
            (self.folder / name).unlink()
        self.assertEqual(self.run_good("sweep", "--show", "out", "--json"), printed)
        self.assertEqual(self.run_good("sweep", "--show", "out/results.sqlite", "--json"), printed)
        self.assertEqual(self.run_good("sweep", "--show", "out", *figures).split("read from")[0], text.split("written to")[0])
        self.assertEqual([(self.folder / name).read_bytes() for name in files], written)

    def test_an_interrupted_sweep_shows_the_runs_that_it_has(self):
        self.write_plan(PLAN.replace("seeds = 8", "seeds = 100_000"))
        process = self.started(os.environ["BEZANT"], "sweep", "small.sweep.toml", "--out", "out", "--threads", 1)
        try:
            self.assertTrue(self.has_written(process, "out", 200_000))
            self.assert_refused(ENVIRONMENT, "a sweep is using it", "sweep", "--show", "out")
        finally:
            process.send_signal(signal.SIGKILL)
            process.communicate()
        self.assertIn("the sweep is not finished", self.run_good("sweep", "--show", "out"))
        shown = json.loads(self.run_good("sweep", "--show", "out", "--json"))
        (runs, mean), = self.asked("out", "SELECT count(*), avg(value) FROM measures WHERE measure = 'propagation.p50_ms'")
        self.assertEqual((shown["finished"], shown["runs"]), (False, runs))
        self.assertAlmostEqual(shown["cells"][0]["measures"]["propagation.p50_ms"]["mean"], mean)
        self.assertEqual(self.asked("out", "SELECT count(*) FROM statistics"), [(0,)])

    def test_failed_runs_are_shown_as_failed(self):
        bezant("sweep", "small.sweep.toml", "--out", "out", "--set", "virtual_time_max=2s", folder=self.folder)
        self.assert_refused(CHECK_FAILED, "24 runs failed; the first: cell 0, seed 1: ", "sweep", "--show", "out")

    def test_a_refusal_names_exactly_what_differs(self):
        self.sweep("out")
        shutil.copy(self.folder / "small.toml", self.folder / "other.toml")
        for old, new, reason in (
                ("seeds = 4", "seeds = 4\nmeasures = ['blocks.stale']",
                 "measures of the plan: not set in the file, blocks.stale now"),
                ("rounds = 1", "rounds = 2", "set.workload.rounds of the plan: 1 in the file, 2 now"),
                ("workload.rounds = 1", "", "set.workload.rounds of the plan: 1 in the file, not set now"),
                ('"1 s"', '"2 s"', "link.latency_max in the plan's cell 3: 1 s in the file, 2 s now"),
                ("to = 6", "to = 5", "number of the plan's cells: 6 in the file, 4 now"),
                ('link.latency_max = ["80 ms", "1 s"]', "",
                 "keys of the plan's cells: link.latency_max, participants in the file, participants now"),
                ("small.toml", "other.toml", "scenario: small.toml in the file, other.toml now")):
            self.write_plan(SHORT_PLAN.replace(old, new))
            self.assertEqual(self.reasons(), [reason])
        for new, *reasons in (("seeds = 3", "seeds of the plan: 4 in the file, 3 now"),
                              ("seeds = 4\nfirst_seed = 7", "first_seed of the plan: 1 in the file, 7 now"),
                              ("seeds = [1, 2, 3, 5]", "listed_seeds of the plan: not set in the file, 1, 2, 3, 5 now")):
            self.write_plan(SHORT_PLAN.replace("seeds = 4", new))
            self.assertEqual(self.reasons(), [*reasons, ONLY_MORE])
        self.write_plan(SHORT_PLAN.replace("rounds = 1", "rounds = 2"))
        self.assertIn("set.workload.rounds of the plan: 1 in the file, 2 now", self.reasons("--seeds", 5))
        self.write_plan(SHORT_PLAN + STOP)
        self.assertIn("stop.relative_half_width of the plan: not set in the file, 0.2 now", self.reasons())
        self.write_plan(SHORT_PLAN)
        (self.folder / "small.toml").write_text(SCENARIO + "# changed\n")
        self.assertEqual(self.reasons(), ["scenario: small.toml or a file that it names has changed"])

    def test_runs_of_two_versions_are_never_mixed(self):
        version = json.loads(self.sweep("out", "--json"))["version"]
        self.change("out", "UPDATE sweep SET version = '0.0.9'; DELETE FROM runs WHERE number = 3;"
                           "DELETE FROM measures WHERE number = 3")
        printed = json.loads(self.sweep("out", "--json"))
        self.assertEqual((printed["version"], printed["runs"]), ("0.0.9", 18), "a finished sweep gets no runs")
        self.assertEqual(self.reasons("--seeds", 5), ["seeds of the plan: 4 in the file, 5 now", ONLY_MORE,
                                                      f"version of Bezant: 0.0.9 in the file, {version} now"])
        self.change("out", "UPDATE sweep SET finished = 0")
        self.assertEqual(self.reasons(), [f"version of Bezant: 0.0.9 in the file, {version} now"])

    def test_more_seeds_give_the_files_of_a_fresh_sweep(self):
        self.sweep("out", "--seeds", 2)
        clock = "SELECT cell, number, wall_seconds FROM runs WHERE number < 2"
        before = self.asked("out", clock)
        self.assertEqual(self.sweep("out", "--json"), self.sweep("fresh", "--json"))
        self.assertEqual(self.asked("out", clock), before, "stored runs are not repeated")
        self.assertEqual(self.content("out"), self.content("fresh"))

    def test_no_output_is_silent_about_deviations_and_missing_theory(self):
        self.write_plan(DEVIATING_PLAN)
        chart = self.folder / "attack.figures.revenue_share.svg"
        for words in (("small.sweep.toml", "--out", "out"), ("--show", "out")):
            done = bezant("sweep", *words, "--report", "report.html", "--plot", chart.name, folder=self.folder)
            report = (self.folder / "report.html").read_text()
            for text in (done.stderr, report):
                self.assertEqual(text.count("not as asked in 2 of 6 runs: load\n  2 of 2 runs of cell 1: "), 1, text)
                self.assertRegex(text, "in cell 1 with seed 1, only 0 of .*too little")
            for text in (done.stdout, report):
                self.assertRegex(text, r"(?s)No theory for cell 2.*it\s+assumes\s+no\s+delays")
            self.assertEqual([line.endswith(" !2") for line in done.stdout.splitlines()[5:8]], [False, True, False])
            self.assertIn(">Not as asked in 2 of 6 runs: load. A ring marks their cells.</text>", chart.read_text())
            self.assertEqual(chart.read_text().count('<circle class="mark"'), 1)
        cells = json.loads(self.run_good("sweep", "--show", "out", "--json"))["cells"]
        self.assertEqual([(cell["not_as_asked"], list(cell["deviations"]), bool(cell["no_theory"])) for cell in cells],
                         [(0, [], False), (2, ["load"], False), (0, [], True)])
        self.assertEqual([row["deviations"] for row in self.rows("out/runs.csv")], ["", "", "load", "load", "", ""])
        self.assertEqual([bool(row["theory"]) for row in self.rows("out/cells.csv")], [True, True, False])

    def test_damaged_and_foreign_files_are_named(self):
        self.sweep("good")
        endless = "WITH RECURSIVE n(cell) AS (SELECT 0 UNION ALL SELECT 0 FROM n) SELECT cell FROM n"
        for statements, message in (("UPDATE sweep SET format = 2", "has format 2, which this version"),
                                    ("DROP TABLE sweep", "does not hold the results of a sweep"),
                                    ("DELETE FROM sweep", "has no hash of a plan"),
                                    ("DELETE FROM cells WHERE cell = 2", "numbered from 0"),
                                    ("UPDATE runs SET cell = 6 WHERE cell = 5", "'runs' names an unknown cell"),
                                    ("UPDATE statistics SET cell = -1 WHERE cell = 0", "'statistics' names an unknown cell"),
                                    ("INSERT INTO no_theory VALUES (6, 0, '')", "'no_theory' names an unknown cell"),
                                    ("UPDATE differences SET baseline = 'x'", "names an unknown baseline"),
                                    (f"DROP TABLE runs; CREATE VIEW runs AS {endless}", "the table 'runs' is missing")):
            shutil.copytree(self.folder / "good", self.folder / "out", dirs_exist_ok=True)
            self.change("out", statements)
            self.assert_refused(INPUT, message, "sweep", "--show", "out")
            self.assert_refused(INPUT, message, "sweep", "small.sweep.toml", "--out", "out")
        whole = (self.folder / "good/results.sqlite").read_bytes()
        for content, message in ((whole[:len(whole) // 2], "malformed"), (b"no database, " * 99, "not a database")):
            (self.folder / "out/results.sqlite").write_bytes(content)
            self.assert_refused(INPUT, message, "sweep", "--show", "out")

    def test_mistakes_are_named(self):
        (self.folder / "empty").mkdir()
        self.assert_refused(INPUT, "there is no file empty/results.sqlite", "sweep", "--show", "empty")
        self.assertEqual(list((self.folder / "empty").iterdir()), [])
        self.assert_refused(INPUT, "bezant sweep --show empty", "sweep", "empty")
        self.assert_refused(USAGE, "--show", "sweep", "--show", "empty", "--seeds", 2)
        self.assert_refused(USAGE, "--show", "sweep", "latency", "--show", "empty")


if __name__ == "__main__":
    unittest.main()
