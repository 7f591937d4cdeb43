#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant sweep` from its command line: on any number of threads and processes, after kills, and with wrong plans.

Environment: BEZANT_MPI, ON if the program was built with MPI.
"""
import contextlib
import csv
import json
import itertools
import os
import signal
import sqlite3
import subprocess
import time
import unittest
from contextlib import closing

from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT, TIMEOUT_SECONDS, USAGE, ProgramTest, bezant

PLAN = """
name = "small"
scenario = "small.toml"
seeds = 8
[set]
workload.rounds = 1
[grid]
link.latency_max = ["80 ms", "1 s"]
participants = { from = 4, to = 6, step = 1 }
"""
SCENARIO = """
name = "a ring"
[network]
proof_of_work = "sampled"
[topology]
generator = "ring"
"""
STOP = """
[stop]
measure = "propagation.p50_ms"
relative_half_width = 0.2
seeds_min = 4
"""
MPIRUN = ["mpirun", "-n", "2", "--oversubscribe", "--allow-run-as-root", "--bind-to", "none"]


class SweepCase(ProgramTest):
    def setUp(self):
        super().setUp()
        (self.folder / "small.toml").write_text(SCENARIO)
        self.write_plan(PLAN)

    def write_plan(self, text, name="small.sweep.toml"):
        (self.folder / name).write_text(text)

    def database(self, out):
        return closing(sqlite3.connect(self.folder / out / "results.sqlite"))

    def rows(self, path):
        with (self.folder / path).open(newline="") as file:
            return list(csv.DictReader(file))

    def asked(self, out, query):
        with self.database(out) as database:
            return database.execute(query).fetchall()

    def content(self, out):
        """All results that a sweep has written, except how long runs took."""
        with self.database(out) as database:
            database.execute("UPDATE runs SET wall_seconds = 0")
            dump = "\n".join(database.iterdump())
        return [dump, *((self.folder / out / name).read_bytes() for name in ("runs.csv", "cells.csv"))]

    def started(self, *words, **options):
        return subprocess.Popen([*map(str, words)], cwd=self.folder, stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE, **options)

    def has_written(self, process, out, size):
        """Waits until the sweep has written so many bytes. Returns false if it ended before."""
        path = self.folder / out / "results.sqlite-wal"
        while process.poll() is None:
            with contextlib.suppress(FileNotFoundError):
                if path.stat().st_size >= size:
                    return True
            time.sleep(0.001)
        return False

    def sweep(self, out, *arguments):
        return self.run_good("sweep", "small.sweep.toml", "--out", out, *arguments)


class SweepTest(SweepCase):
    def test_the_built_in_sweep_answers_its_question(self):
        listed = self.run_good("sweep", "--list")
        self.assertIn("latency ", listed)
        text = self.run_good("sweep", "latency", "--seeds", 3)
        self.assertIn("propagation.p50_ms\n", text)
        result = json.loads(self.run_good("sweep", "latency", "--seeds", 3, "--json"))
        self.assertEqual((result["runs"], result["failed"]), (9, 0))
        means = [cell["measures"]["propagation.p50_ms"]["mean"] for cell in result["cells"]]
        self.assertEqual(means, sorted(means))
        self.assertIsInstance(means[0], float)
        self.assertEqual([cell["keys"] for cell in result["cells"]],
                         [{"link.latency_max": seconds} for seconds in (0.08, 0.4, 2.0)])
        for path in ("results.sqlite", "runs.csv", "cells.csv", "differences.csv"):
            self.assertTrue((self.folder / "latency.sweep" / path).is_file(), path)
        for line in text.splitlines():
            self.assertLessEqual(len(line), 80)

    def test_each_run_equals_one_of_simulate(self):
        self.sweep("out", "--threads", 2)
        rows = self.rows("out/runs.csv")
        self.assertEqual(len(rows), 48)
        for row in (rows[0], rows[29], rows[-1]):
            summary = json.loads(self.run_good(
                "simulate", "small.toml", "--json", "--seed", row["seed"], "--set", "workload.rounds=1", "--set",
                f"link.latency_max={round(1000 * float(row['link.latency_max']))} ms", "--set",
                f"participants={row['participants']}"))
            self.assertEqual(summary["digest"], row["digest"])
            self.assertEqual(summary["propagation"]["p50_ms"], float(row["propagation.p50_ms"]))

    def test_participants_follow_the_network_file(self):
        (self.folder / "two.edges").write_text("0 1\n")
        (self.folder / "four.edges").write_text("0 1\n1 2\n2 3\n")
        (self.folder / "own.toml").write_text('participants = 2\ntopology.file = "two.edges"\nworkload.rounds = 1\n')
        self.write_plan('scenario = "own.toml"\nseeds = 1\nmeasures = ["participants"]\n'
                        '[grid]\ntopology.file = ["two.edges", "four.edges"]\n')
        self.sweep("out")
        self.assertEqual([float(row["participants"]) for row in self.rows("out/runs.csv")], [2, 4])

    def test_keys_that_change_nothing_in_any_cell_are_named(self):
        plan = 'scenario = "small.toml"\nseeds = 1\n[set]\nworkload.rounds = 1\nworkload.blocks = 1\n[grid]\n'
        self.write_plan(plan + 'relay.block_bytes = [5, 6]\nlink.loss = [0.0, 0.1]\nlink.retransmit_after = ["1 s"]\n')
        said = bezant("sweep", "small.sweep.toml", folder=self.folder).stderr
        self.assertIn("warning: relay.block_bytes changes nothing in this sweep: it counts only with model", said)
        self.assertIn("workload.blocks changes nothing", said)
        self.assertNotIn("retransmit_after", said, "it counts in some cells")

    def test_means_are_those_of_the_runs(self):
        self.sweep("out", "--threads", 2)
        rows = self.rows("out/runs.csv")
        for cell in self.rows("out/cells.csv"):
            values = [float(row[cell["measure"]]) for row in rows if row["cell"] == cell["cell"] and row[cell["measure"]]]
            self.assertEqual(len(values), int(cell["n"]))
            if len(values) < 2:  # such as the mean depth of reorganisations, where hardly a run has any
                continue
            self.assertAlmostEqual(sum(values) / len(values), float(cell["mean"]), places=6)
            self.assertLessEqual(float(cell["low"]), float(cell["mean"]))
            self.assertLessEqual(float(cell["mean"]), float(cell["high"]))

    def test_threads_change_nothing(self):
        for name, plan in (("whole", PLAN), ("stopping", PLAN + STOP)):
            self.write_plan(plan)
            one = None
            for threads in (1, 2, 4):
                self.sweep(f"{name}{threads}", "--threads", threads)
                content = self.content(f"{name}{threads}")
                one = one or content
                self.assertEqual(content, one, f"{name}, {threads} threads")

    def test_repeated_kills_do_not_change_the_results(self):
        for name, plan in (("whole", PLAN), ("stopping", PLAN + STOP)):
            self.write_plan(plan)
            self.sweep(f"{name}-quiet", "--threads", 2)
            out = f"{name}-killed"
            kills = 0
            for size in range(40_000, 140_000, 20_000):
                process = self.started(os.environ["BEZANT"], "sweep", "small.sweep.toml", "--out", out, "--threads", 2)
                if self.has_written(process, out, size):
                    process.send_signal(signal.SIGKILL)
                    kills += 1
                process.communicate()
            self.assertGreater(kills, 0)
            self.sweep(out, "--threads", 2)
            self.assertEqual(self.content(out), self.content(f"{name}-quiet"))

    def test_after_a_kill_only_missing_runs_are_done(self):
        self.write_plan(PLAN.replace("seeds = 8", "seeds = 200"))
        process = self.started(os.environ["BEZANT"], "sweep", "small.sweep.toml", "--out", "out", "--threads", 1)
        self.assertTrue(self.has_written(process, "out", 400_000))
        process.send_signal(signal.SIGKILL)
        process.communicate()
        clock = "SELECT cell, number, wall_seconds FROM runs"
        before = set(self.asked("out", clock))
        self.assertGreater(len(before), 10)
        self.sweep("out")
        after = set(self.asked("out", clock))
        self.assertEqual(len(after), 1200)
        self.assertLessEqual(before, after, "stored runs are not repeated")

    def test_a_finished_sweep_prints_its_results_again(self):
        first = self.sweep("out")
        self.assertEqual(self.sweep("out"), first)
        self.assertEqual(self.asked("out", "SELECT finished FROM sweep"), [(1,)])

    def test_failed_runs_are_reported_with_their_seeds(self):
        result = bezant("sweep", "small.sweep.toml", "--json", "--seeds", 2, "--set", "virtual_time_max=2s",
                        folder=self.folder)
        self.assertEqual(result.returncode, CHECK_FAILED)
        self.assertIn("12 runs failed; the first: cell 0, seed 1: no_convergence", result.stderr)
        self.assertEqual(json.loads(result.stdout)["failures"][1]["seed"], 2)

    def test_listed_cells_run_as_simulate_does_and_are_shown_again(self):
        self.write_plan('scenario = "small.toml"\nseeds = 1\n[set]\nworkload.rounds = 1\n[[cell]]\n[[cell]]\nparticipants = 4\n'
                        '[[tied]]\nlink.latency_min = ["1 s", "2 s"]\nlink.latency_max = ["1 s", "2 s"]\n')
        printed = self.sweep("out", "--json")
        self.assertEqual([list(cell["keys"].values()) for cell in json.loads(printed)["cells"]],
                         [[None, 1, 1], [None, 2, 2], [4, 1, 1], [4, 2, 2]])
        summary = json.loads(self.run_good("simulate", "small.toml", "--json", "--rounds", 1, "--set", "link.latency_min=2 s",
                                           "--set", "link.latency_max=2 s"))
        row = self.rows("out/runs.csv")[1]
        self.assertEqual(row["digest"], summary["digest"])
        self.assertEqual(self.rows("out/cells.csv")[0]["participants"], "")
        self.assertEqual(self.sweep("out", "--json"), printed)
        self.assertEqual(self.run_good("sweep", "--show", "out", "--json"), printed)

    def test_the_folder_does_not_lack_its_plan(self):
        first = self.run_good("sweep", "latency", "--seeds", 2, "--json")
        copy = self.folder / "latency.sweep/plan.sweep.toml"
        self.assertTrue(copy.read_text().endswith(": bezant sweep latency --seeds 2\n"))
        self.assertEqual(self.run_good("sweep", copy, "--seeds", 2, "--json", "--out", "again"), first)
        self.run_good("sweep", "latency", "--seeds", 1)
        self.assertTrue(copy.read_text().endswith("--seeds 1\n"))

    def test_the_copy_of_the_plan_replaces_no_file_of_the_user(self):
        self.write_plan("# mine\n", "plan.sweep.toml")
        self.sweep(".", "--seeds", 1)
        self.assertEqual((self.folder / "plan.sweep.toml").read_text(), "# mine\n")

    def test_a_measure_that_no_run_can_have_is_refused_before_the_runs(self):
        for scenario, measure, need in (("internet", "transactions.confirmed", 'model = "ledger"'),
                                        ("internet", "messages.block", 'model = "ledger"'),
                                        ("classroom", "propagation.half_ms", 'model = "relay"'),
                                        ("classroom", "attack.succeeded", "an attack"),
                                        ("classroom", "compact_blocks.first", "participant.block_relay")):
            for lines in (f'measures = ["{measure}"]', f'[stop]\nmeasure = "{measure}"\nhalf_width = 1'):
                self.write_plan(f'scenario = "{scenario}"\n{lines}\n')
                self.assert_refused(INPUT, f"no run of this sweep can have the measure '{measure}'", "sweep", "small.sweep.toml")
                self.assert_refused(INPUT, f"it needs {need}", "sweep", "small.sweep.toml")
                self.assertFalse((self.folder / "small.sweep").exists())

    def test_a_measure_that_no_run_had_is_no_success(self):
        self.write_plan('scenario = "selfish"\nseeds = 1\nmeasures = ["attack.figures.spam"]\n[set]\nworkload.blocks = 5\n')
        message = "no run of this sweep has the measure 'attack.figures.spam'"
        self.assert_refused(INPUT, message, "sweep", "small.sweep.toml")
        shown = bezant("sweep", "--show", "small.sweep", folder=self.folder)
        self.assertEqual(shown.returncode, GOOD)
        self.assertIn(message, shown.stderr)

    def test_cells_that_lack_a_measure_are_named_and_do_not_count_zero(self):
        self.write_plan('scenario = "hundred"\nseeds = 2\nmeasures = ["messages.block", "rejections.conflict"]\n'
                        '[set]\nparticipants = 20\nworkload.blocks = 2\n[grid]\nmodel = ["ledger", "relay"]\n')
        result = bezant("sweep", "small.sweep.toml", "--json", "--out", "out", folder=self.folder)
        self.assertEqual(result.returncode, GOOD, result.stderr)
        self.assertIn("'messages.block' is missing in 1 of 2 cells; the first is cell 1: model = ", result.stderr)
        ledger, relay = (cell["measures"]["rejections.conflict"] for cell in json.loads(result.stdout)["cells"])
        self.assertEqual((ledger["n"], ledger["mean"], relay["n"]), (2, 0, 0))
        self.assertEqual([row["rejections.conflict"] for row in self.rows("out/runs.csv")], ["0", "0", "", ""])

    def test_mistakes_are_named(self):
        self.assert_refused(INPUT, "did you mean latency?", "sweep", "latencey")
        self.assert_refused(USAGE, "--set link.los=1: unknown key", "sweep", "latency", "--set", "link.los=1")
        self.assert_refused(USAGE, "--seeds x: wrong value for 'seeds'", "sweep", "latency", "--seeds", "x")
        self.assert_refused(USAGE, "--threads", "sweep", "latency", "--threads", 0)
        self.write_plan(PLAN.replace("latency_max", "latencey_max"), "bad.toml")
        self.assert_refused(INPUT, "bad.toml:8: unknown key 'link.latencey_max'", "sweep", "bad.toml")
        self.write_plan(PLAN.replace('"80 ms"', '"1 ms"'), "bad.toml")
        self.assert_refused(INPUT, 'cell 0: link.latency_max = "1 ms", participants = 4: ', "sweep", "bad.toml")
        self.write_plan(PLAN.replace("small.toml", "gone.toml"), "bad.toml")
        self.assert_refused(INPUT, "there is no scenario or file 'gone.toml'", "sweep", "bad.toml")
        self.write_plan("scenario = 'latency.sweep'\n", "bad.toml")
        self.assert_refused(INPUT, "unknown key", "sweep", "bad.toml")
        (self.folder / "file").write_text("")
        self.assert_refused(ENVIRONMENT, "cannot make the folder", "sweep", "latency", "--out", "file/out")


@unittest.skipUnless(os.environ.get("BEZANT_MPI") == "ON", "built without MPI")
class MpiTest(SweepCase):
    def mpirun(self, *arguments):
        process = self.started(*MPIRUN, os.environ["BEZANT"], "sweep", "small.sweep.toml", *arguments)
        out, errors = process.communicate(timeout=TIMEOUT_SECONDS)
        return process.returncode, out.decode(), errors.decode()

    def test_processes_give_the_same_results_as_threads(self):
        for name, plan in (("whole", PLAN), ("stopping", PLAN + STOP)):
            self.write_plan(plan)
            self.sweep(f"{name}-threads", "--threads", 2)
            code, out, errors = self.mpirun("--out", f"{name}-mpi", "--threads", 1)
            self.assertEqual(code, GOOD, errors)
            self.assertEqual(out.count("written to"), 1)
            self.assertEqual(self.content(f"{name}-mpi"), self.content(f"{name}-threads"))

    def test_mistakes_are_reported_once(self):
        self.write_plan(PLAN.replace("seeds", "seds"))
        code, _, errors = self.mpirun("--out", "out")
        self.assertEqual(code, INPUT, errors)
        self.assertEqual(errors.count("did you mean 'seeds'?"), 1)

    def test_a_process_that_dies_ends_the_sweep(self):
        """The same command, with or without MPI, continues the sweep."""
        self.write_plan(PLAN.replace("seeds = 8", "seeds = 100"))
        self.sweep("quiet")
        # A sweep that ends before one of its processes can be killed shows nothing: another begins.
        out = next(f"out-{number}" for number in itertools.count() if self.is_killed_in(f"out-{number}"))
        self.sweep(out)
        self.assertEqual(self.content(out), self.content("quiet"))

    def is_killed_in(self, out):
        """Kills one process of a sweep after some runs; False if the sweep was whole by then."""
        process = self.started(*MPIRUN, os.environ["BEZANT"], "sweep", "small.sweep.toml", "--out", out, "--threads", 1)
        path = self.folder / out / "results.sqlite-wal"
        while process.poll() is None and not (path.exists() and path.stat().st_size >= 100_000):
            time.sleep(0.01)
        children = subprocess.run(["ps", "-o", "pid=", "--ppid", str(process.pid)], capture_output=True, text=True,
                                  check=False).stdout.split()
        with contextlib.suppress(IndexError, ProcessLookupError):
            os.kill(int(children[-1]), signal.SIGKILL)
        process.communicate(timeout=TIMEOUT_SECONDS)
        return process.returncode != GOOD


class NoMpiTest(ProgramTest):
    @unittest.skipIf(os.environ.get("BEZANT_MPI") == "ON", "built with MPI")
    def test_several_processes_need_mpi(self):
        result = bezant("sweep", "latency", folder=self.folder, env={**os.environ, "OMPI_COMM_WORLD_SIZE": "2"})
        self.assertEqual(result.returncode, ENVIRONMENT)
        self.assertIn("built without MPI", result.stderr)


if __name__ == "__main__":
    unittest.main()
