#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant lab init` and `bezant lab test`: their flags, their output, and the files of results."""
import http.client
import json
import os
import re
import signal
import subprocess
import sys
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.lab_programs import NODE, PATIENT, LabProgramTest  # noqa: E402
from support.nodes import PATIENCE_SECONDS, wait_until  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT, SOURCE, USAGE  # noqa: E402

# It passes stage 1, and crashes in all later ones.
ONLY_HASHES = """
    def lines(source):
        for line in source:
            if json.loads(line)["type"] not in ("start", "compute"):
                sys.exit("not written yet")
            yield line
    sys.stdin = lines(sys.stdin)
    solve()
"""
RESULT_FILES = ("--junit", "junit.xml", "--gradescope", "results.json")


class ShellTest(LabProgramTest):
    def paste(self, line):
        """Runs a line that the program has printed."""
        program = Path(os.environ["BEZANT"]).resolve()
        return subprocess.run(["bash", "-c", line], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={**os.environ, "PATH": f"{program.parent}:{os.environ['PATH']}"})


class InitTest(ShellTest):
    def test_each_language_gets_the_handout_and_its_starter(self):
        for language, names in (("python", ["ed25519.py", "node.py", "plumbing.py"]),
                                ("java", ["Ed25519.java", "Json.java", "Node.java", "Plumbing.java"]),
                                ("cpp", ["Makefile", "node.cpp", "plumbing.hpp"]), ("other", [])):
            self.run_good("lab", "init", f"new/{language}", "--language", language)
            expected = {name: (SOURCE / "lab" / language / name).read_bytes() for name in names}
            expected["handout.md"] = (SOURCE / "lab/handout.md").read_bytes()
            expected |= {f"pictures/{file.name}": file.read_bytes() for file in (SOURCE / "lab/pictures").iterdir()}
            folder = self.folder / "new" / language
            written = {str(file.relative_to(folder)): file.read_bytes() for file in folder.rglob("*") if file.is_file()}
            self.assertEqual(written, expected)

    def test_nothing_is_written_if_the_pictures_have_no_place(self):
        (self.folder / "pictures").write_text("mine")
        self.assert_refused(ENVIRONMENT, "cannot make the folder ./pictures", "lab", "init", ".")
        (self.folder / "pictures").unlink()
        (self.folder / "pictures").mkdir()
        (self.folder / "pictures/coins.svg").write_text("mine")
        self.assert_refused(INPUT, "coins.svg exists already", "lab", "init", ".")
        self.assertEqual([file.name for file in self.folder.rglob("*")], ["pictures", "coins.svg"])

    def test_the_printed_command_fails_the_starter_and_passes_the_solution(self):
        command = self.run_good("lab", "init", "Ann's node").splitlines()[-1]
        result = self.paste(command)
        self.assertEqual(result.returncode, CHECK_FAILED, result.stderr)
        self.assertRegex(result.stdout, r"1 hashes and signatures +FAILED\n")
        (self.folder / "Ann's node/node.py").write_bytes((SOURCE / "lab/solutions/node.py").read_bytes())
        result = self.paste(command.replace(" -- ", " --stage 1-3 --seed 1 --timeout 60 -- "))
        self.assertEqual(result.returncode, GOOD, result.stdout)
        self.assertRegex(result.stdout, r"3 blocks +passed +\d+ cases\n3 of 3 stages passed")

    def test_no_file_is_overwritten(self):
        (self.folder / "plumbing.py").write_text("mine")
        self.assert_refused(INPUT, "plumbing.py exists already", "lab", "init", ".")
        self.assertEqual([(file.name, file.read_text()) for file in self.folder.iterdir()], [("plumbing.py", "mine")])
        (self.folder / "handout.md").symlink_to("elsewhere")
        self.assert_refused(INPUT, "handout.md exists already", "lab", "init", ".", "--language", "other")
        self.assert_refused(ENVIRONMENT, "cannot make the folder", "lab", "init", "plumbing.py")


class FlagsTest(ShellTest):
    def test_wrong_flags_are_refused(self):
        wrong = [(["--stage", text], "such as 3, 1-4") for text in ("0", "9", "4-2", "1,", "-3", "1-2-3", "one", "")]
        wrong += [(["--stage", "1-6", "--ledger", "x"], "needs stage 7 or 8"), (["--view"], "exactly one"),
                  (["--stage", 6, "--view"], "exactly one"), (["--stage", 7, "--view", "--json"], "cannot be used with"),
                  (["--points", 2], "--gradescope"), (["--timeout", 0], "--timeout"), (["--seed", "x"], "--seed"),
                  (["--junit", "x", "--events", "./x"], "two flags"), (["--stages", 1], "did you mean --stage?"), ([3], "--stage")]
        for flags, message in wrong:
            with self.subTest(flags):
                self.assert_refused(USAGE, message, "lab", "test", *flags, "--", "cargo", "run", "--release")

    def test_forgotten_dashes_are_explained(self):
        self.assert_refused(USAGE, "-- python3 node.py", "lab", "test", "python3", "node.py")
        self.assert_refused(USAGE, "-- cargo run --release -q", "lab", "test", "--stage", 1, "cargo", "run", "--release", "-q")
        for words in ([], ["--"]):
            self.assert_refused(USAGE, "-- python3 node.py", "lab", "test", *words)
        self.assertIn("--stage goes to your node", self.lab(command=["true", "--stage", 1]).stderr)

    def test_unwritable_results_are_refused_before_the_run(self):
        self.write_node("")
        for flag in ("--junit", "--gradescope", "--events", "--ledger"):
            for path in ("missing/file", ".", "node.py/file"):
                self.assert_refused(ENVIRONMENT, f"cannot write {path}", "lab", "test", flag, path, "--", *NODE)
        self.assertEqual(self.recorded(), set())

    def test_stages_run_in_order_up_to_the_first_failure(self):
        def statuses(*flags):
            return [(each["stage"], each["status"]) for each in self.results(CHECK_FAILED, *PATIENT, *flags)["stages"]]
        self.write_node(ONLY_HASHES)
        self.assertEqual(statuses(), [(1, "passed"), (2, "failed"), *((stage, "not_run") for stage in range(3, 9))])
        self.assertEqual(statuses("--stage", "4,1-2,2", "--keep-going"), [(1, "passed"), (2, "failed"), (4, "failed")])

    def test_the_printed_command_repeats_the_failure_with_the_same_words(self):
        words = ["[a,b]", "", "it's $HOME", "--", "--json", "++", "two\nlines"]
        self.write_node(f"assert sys.argv[1:] == {words!r}\nprint(input(), file=sys.stderr)\nsys.exit(7)")
        first = self.lab("--stage", 2, *PATIENT, command=[*NODE, *words]).stdout
        self.assertIn("exit code 7", first)
        self.assertEqual(self.paste(re.search("Again: (.*)", first)[1]).stdout, first)

    def test_each_run_has_a_new_seed(self):
        seeds = {re.search(r"seed (\d{1,6})\n", self.lab(command=["true"]).stdout)[1] for _ in range(4)}
        self.assertGreater(len(seeds), 1)

    def test_colour_is_only_for_those_who_ask(self):
        self.assertNotIn("\x1b", self.lab(command=["true"]).stdout)
        self.assertIn("\x1b[", self.lab("--color", "always", command=["true"]).stdout)

    def test_verbose_shows_events_answers_and_log(self):
        self.write_node('print("hello", file=sys.stderr); solve()')
        result = self.lab("--stage", 1, "--verbose", "--json", *PATIENT)
        self.assertTrue(json.loads(result.stdout)["passed"])
        self.assertRegex(result.stderr, r'^lab   \{"number":\d+,"type":"start".*\nlog   hello\nnode  \{"number"')


class FilesTest(LabProgramTest):
    def graded(self):
        suite = ElementTree.parse(self.folder / "junit.xml").find("testsuite")
        return suite, json.loads((self.folder / "results.json").read_text())

    def test_graders_get_every_stage(self):
        self.write_node(ONLY_HASHES)
        results = self.results(CHECK_FAILED, "--stage", "1-3", *PATIENT, *RESULT_FILES, "--points", 2.5)
        self.assertEqual((results["format"], results["seed"], results["passed"]), (1, 1, False))
        suite, gradescope = self.graded()
        self.assertEqual([suite.get(name) for name in ("tests", "failures", "errors", "skipped")], ["3", "1", "0", "1"])
        self.assertEqual([case[0].tag for case in suite.iter("testcase")], ["system-out", "failure", "skipped"])
        self.assertEqual(suite.find(".//failure").get("type"), "crashed")
        self.assertEqual([(test["number"], test["status"], test["score"], test["max_score"]) for test in gradescope["tests"]],
                         [("1", "passed", 2.5, 2.5), ("2", "failed", 0, 2.5), ("3", "failed", 0, 2.5)])
        self.assertIn("not written yet", gradescope["tests"][1]["output"])
        self.assertEqual(gradescope["output_format"], "text", "the default would render HTML")

    def test_graders_learn_that_the_command_did_not_start(self):
        results = self.results(ENVIRONMENT, "--keep-going", *RESULT_FILES, command=["./missing"])
        self.assertEqual(results["stages"][0]["failure"]["name"], "not_started")
        suite, gradescope = self.graded()
        self.assertEqual([suite.get(name) for name in ("failures", "errors", "skipped")], ["0", "1", "7"])
        self.assertEqual([test["score"] for test in gradescope["tests"]], [0] * 8)
        self.assertIn("cannot start ./missing", gradescope["tests"][0]["output"])

    def test_a_full_disk_loses_only_its_own_file(self):
        self.results(ENVIRONMENT, "--gradescope", "/dev/full", "--junit", "junit.xml", command=["true"])
        self.assertTrue((self.folder / "junit.xml").exists())

    def test_saved_events_repeat_the_failure(self):
        self.write_node(ONLY_HASHES)
        self.assertIn("was not written", self.lab("--stage", 1, *PATIENT, "--events", "events").stderr)
        self.assertFalse((self.folder / "events").exists())
        self.results(CHECK_FAILED, *PATIENT, "--events", "events")
        again = subprocess.run(NODE, input=(self.folder / "events").read_text(), cwd=self.folder, capture_output=True, text=True)
        self.assertEqual((again.returncode, again.stderr), (1, "not written yet\n"))

    def test_ten_copies_make_a_ledger_that_verify_accepts(self):
        self.write_node("solve()")
        result = self.lab("--stage", 7, "--seed", 1, *PATIENT, "--ledger", "ledger.bzt", "--verbose")
        self.assertEqual(result.returncode, GOOD, result.stdout)
        self.assertEqual(len(set(re.findall(r"^(\w+) node  ", result.stderr, re.MULTILINE))), 10)
        self.run_good("verify", "ledger.bzt")


class ViewTest(LabProgramTest):
    def ask(self, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS)
        self.addCleanup(connection.close)
        connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body))
        answer = connection.getresponse()
        self.assertEqual(answer.status, 200)
        return json.load(answer)

    def view(self, code, verdict):
        """Starts the lab, and lets the page's run start the node."""
        self.write_node(code)
        lab = self.start_lab("--stage", 8, "--seed", 1, *PATIENT, "--view", "--view-port", 0)
        printed = ""
        while not (address := re.search(r"127\.0\.0\.1:(\d+)", printed)):
            line = lab.stdout.readline()
            self.assertTrue(line, printed)
            printed += line
        self.assertRegex(printed, f"among strangers +{verdict}")
        self.port, tested = int(address[1]), self.recorded()
        self.run_number = self.ask("/api/run", self.ask("/api/start")["choice"])["run"]
        wait_until(lambda: self.recorded() != tested, "the page's run starts the node")
        return lab

    def test_the_page_runs_the_node_until_ctrl_c(self):
        lab = self.view("solve(); time.sleep(600)", "passed")
        os.killpg(lab.pid, signal.SIGINT)
        self.assertEqual(lab.wait(PATIENCE_SECONDS), GOOD)

    def test_a_node_that_fails_is_shown_too(self):
        lab = self.view(ONLY_HASHES, "FAILED")

        def failure():
            return self.ask(f"/api/run?run={self.run_number}&events=0&blocks=0&payments=0&transfers=0").get("failure")
        wait_until(failure, "the run ends")
        self.assertEqual(failure()["what"], "Your node, as Dave, has made a mistake")
        lab.terminate()
        self.assertEqual(lab.wait(PATIENCE_SECONDS), CHECK_FAILED)

    def test_the_node_ends_with_a_killed_server(self):
        self.view("solve(); time.sleep(600)", "passed").kill()


if __name__ == "__main__":
    unittest.main()
