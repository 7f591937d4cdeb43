#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Results that a sweep has stored: `bezant sweep --show`, figures, and other plans in the same folder."""
import json
import os
import re
import shutil
import signal
import unittest

from support.program import CHECK_FAILED, ENVIRONMENT, INPUT, USAGE, bezant
from sweep_test import PLAN, SCENARIO, SweepCase

SHORT_PLAN = PLAN.replace("seeds = 8", "seeds = 4")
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

    def reused(self, *arguments):
        """How many runs a sweep takes from the folder `out`. Its results must be those of a fresh sweep."""
        done = bezant("sweep", "small.toml", "--seeds", 2, "--json", *arguments, "--out", "out", folder=self.folder)
        self.assertEqual(done.stdout, self.run_good("sweep", "small.toml", "--seeds", 2, "--json", *arguments, "--out", "fresh"))
        self.assertEqual(self.content("out"), self.content("fresh"))
        shutil.rmtree(self.folder / "fresh")
        found = re.search(r"(\d+) runs were in the folder already", done.stderr)
        return int(found[1]) if found else 0

    def test_a_study_grows_without_repeating_a_run_or_leaving_copies(self):
        one = ("--set", "workload.rounds=1")
        self.assertEqual(self.reused(*one, "--grid", "participants=3,4", "--set", "link.latency_max=1000ms"), 0)
        self.assertEqual(self.reused(*one, "--grid", "participants=3,4", "--grid", "link.latency_max=1s,2s"), 4)
        self.assertEqual(self.reused(*one, "--grid", "link.latency_max=2s,1s", "--grid", "participants=4,3,5",
                                     "--measure", "events"), 8)
        self.assertFalse((self.folder / "out/earlier").exists())

    def test_a_run_is_not_reused_after_a_change_of_any_file_and_its_results_stay(self):
        words = ("--set", "workload.rounds=1", "--set", "names=names.txt")
        for name, text in (("names.txt", "Ann\nBo\nCy\n"), ("names.txt", "Ann\nBo\nDi\n"),
                           ("small.toml", SCENARIO + "# changed\n")):
            (self.folder / name).write_text(text)
            self.assertEqual(self.reused(*words), 0, text)
        hashes = {json.loads(self.run_good("sweep", "--show", path, "--json"))["plan_hash"]
                  for path in ("out", *(self.folder / "out/earlier").iterdir())}
        self.assertEqual(len(hashes), 3)

    def test_any_measure_is_shown_and_drawn_as_if_the_plan_had_named_it(self):
        self.sweep("named", "--measure", "message_bytes", "--plot", "message_bytes.csv")
        self.sweep("out", "--measure", "events", "--y", "message_bytes", "--plot", "drawn.csv")
        self.assertEqual(self.rows("drawn.csv"), self.rows("message_bytes.csv"))
        shown = [json.loads(self.run_good("sweep", "--show", out, "--measure", "message_bytes", "--json"))["cells"]
                 for out in ("out", "named")]
        self.assertEqual(*shown)
        self.run_good("sweep", "--show", "named", "--plot", "only.csv", "--plot", "rejections.conflict.csv")
        self.assertEqual(self.rows("only.csv"), self.rows("drawn.csv"))
        self.assertEqual({row["y"] for row in self.rows("rejections.conflict.csv")}, {"0"})

    def test_results_stay_if_a_cell_stops_before_their_seeds(self):
        self.write_plan('scenario = "small.toml"\nset.workload.rounds = 1\nfirst_seed = 8\nseeds = 2\n')
        before = self.sweep("out", "--json")
        self.write_plan('scenario = "small.toml"\nset.workload.rounds = 1\n[stop]\nmeasure = "participants"\nhalf_width = 1\n')
        said = bezant("sweep", "small.sweep.toml", "--out", "out", "--threads", 1, folder=self.folder).stderr
        self.assertEqual(self.run_good(*said.partition("kept: bezant ")[2].split()[:3], "--json"), before)

    def test_a_chart_names_the_keys_that_change_with_its_series(self):
        self.write_plan(SHORT_PLAN + '[[tied]]\nlink.loss = [0, 0.01]\nlink.jitter = ["0 s", "2 s"]\n')
        self.sweep("out", "--seeds", 1, "--series", "link.loss", "--plot", "events.svg")
        self.assertIn(">The series also differ in link.jitter.<", (self.folder / "events.svg").read_text())

    def test_each_figure_has_the_means_of_the_cells_where_it_says(self):
        self.write_plan(SHORT_PLAN + '[figure]\nx = "events"\ny = "message_bytes"\nseries = "link.latency_max"\n')
        cells = json.loads(self.sweep("out", "--json"))["cells"]
        latency = {0.08: "80 ms", 1: "1 s"}

        def expected(series, x, y):
            def value(cell, name):
                return cell["keys"][name] if name in cell["keys"] else cell["measures"][name]["mean"]
            return {(str(latency.get(value(cell, series), value(cell, series))), value(cell, x), value(cell, y)) for cell in cells}

        def drawn(name, *flags):
            self.run_good("sweep", "--show", "out", "--plot", f"{name}.csv", "--plot", f"{name}.svg", *flags)
            return {(row["series"].partition(": ")[2], float(row["x"]), float(row["y"])) for row in self.rows(f"{name}.csv")}

        self.assertEqual(drawn("of-the-plan"), expected("link.latency_max", "events", "message_bytes"))
        self.assertEqual(drawn("blocks.mined"), expected("link.latency_max", "events", "blocks.mined"))
        self.assertEqual(drawn("events"), expected("link.latency_max", "participants", "events"))
        self.assertEqual(drawn("swapped", "--x", "link.latency_max", "--log", "xy"),
                         expected("participants", "link.latency_max", "message_bytes"))
        self.assertEqual((self.folder / "swapped.svg").read_text().count("scale<"), 2)
        self.assertEqual(drawn("map", "--y", "link.latency_max", "--z", "events"),
                         expected("link.latency_max", "participants", "events"))
        self.assertIn('class="tile"', (self.folder / "map.svg").read_text())
        for flags, message in (("--y evnts", "did you mean events?"), ("--series loss", "keys: link.latency_max, participants"),
                               ("--y blocks.invalid --log y", "cannot be logarithmic"), ("--z events", "only a heat map has a z"),
                               ("--y participants", "choose one with --z"), ("--log q", "write x, y, xy or none")):
            self.assert_refused(USAGE, message, "sweep", "--show", "out", "--plot", "a.svg", *flags.split())
        self.assert_refused(USAGE, "a sweep's table", "sweep", "--show", "out", "--plot", "out/cells.csv")
        self.assert_refused(USAGE, "a report is HTML", "sweep", "--show", "out", "--report", "small.toml")
        self.assert_refused(USAGE, "a heat map shows two keys, and link.loss varies too", "sweep", "small.sweep.toml",
                            "--grid", "link.loss=0,0.1", "--y", "participants", "--plot", "events.svg")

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
