#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the machinery of ./check in a made-up project, whose steps only note that they ran."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from checking import costs, results

TOOLS = Path(__file__).resolve().parent
STEPS = """
budgets = {check = 1000, gate = 2000, gate_limit = 4000}
[steps]
first = {about = "", level = "check", budget = 1000}
lint = {about = "", level = "gate", budget = 1000}
huge = {about = "", level = "all", budget = 5000, paths = ["huge"]}
page = {about = "", level = "all", budget = 1000, paths = ["page/*"]}
named = {about = ""}
"""
# The variable DO_step holds more commands for a step.
COMMANDS = 'cd ..; log=$2 junit=$3 needed=$4; echo "$1" >>build/ran; more=DO_$1; eval "${!more}"'


class Project(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TOOLS / "checking", self.root / "tools/checking")
        for name, text in {"tools/checking/steps.toml": STEPS, "tools/checking/steps.sh": COMMANDS, ".gitignore": "build",
                           "page/src/main.ts": "", "build/g++": "#!/bin/sh\nexit 1"}.items():
            self.write(name, text)
        (self.root / "build/g++").chmod(0o755)  # so this machine counts as that of the budgets
        self.git("init")
        self.commit(hour=0)
        self.commit(hour=10)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def git(self, *words, **variables):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@bezant.example", *words], cwd=self.root,
                       env=os.environ | variables, check=True, capture_output=True)

    def commit(self, hour):
        self.git("add", "--all")
        self.git("commit", "--allow-empty", "-m", "More", GIT_COMMITTER_DATE=f"2026-01-01T{hour:02}:00:00Z")

    def check(self, *words, status=0, **variables):
        """Returns the names of the steps that ran, and keeps the output in `said`."""
        self.write("build/ran", "")
        variables |= {"PATH": f"{self.root}/build:{os.environ['PATH']}", "HOME": f"{self.root}/build"}
        done = subprocess.run([sys.executable, "-B", "-m", "checking", *words], cwd=self.root / "tools", env=variables,
                              text=True, capture_output=True)
        self.said = done.stdout + done.stderr
        self.assertEqual(done.returncode, status, self.said)
        return " ".join((self.root / "build/ran").read_text().split())


class Levels(Project):
    def test_each_includes_those_before_it(self):
        self.assertEqual([self.check("all"), self.check("gate"), self.check()], ["first lint huge page", "first lint", "first"])

    def test_a_wrong_name_runs_nothing(self):
        self.assertEqual(self.check("named", "lnit", status=4), "")
        self.assertIn("no step or flag 'lnit'. Did you mean lint?", self.said)

    def test_all_goes_on_after_a_failure_or_a_kill(self):
        self.assertEqual(self.check("all", status=1, DO_lint="echo the cause >$log; false"), "first lint")
        self.assertRegex(self.said, r"(?s)the cause.*\n1 passed, 1 failed, 0 skipped\n$")
        self.assertEqual(self.check("all", status=-9, DO_page="kill -KILL $PPID"), "lint huge page")
        self.assertEqual(self.check("all"), "page")

    def test_all_begins_again_on_other_sources_also_without_git(self):
        for text in ("with", "without"):
            self.write("new", text)
            self.assertEqual([self.check("all"), self.check("all")], ["first lint huge page", ""])
            shutil.rmtree(self.root / ".git", ignore_errors=True)

    def test_a_pass_with_fewer_seeds_does_not_count(self):
        self.check(BEZANT_SEEDS="1")
        self.assertIn("first", self.check("all"))

    def test_a_later_failure_cancels_a_pass(self):
        self.check("all")
        self.check("lint", status=1, DO_lint="false")
        self.assertEqual(self.check("all"), "lint")

    def test_a_step_has_not_passed_on_sources_that_changed_while_it_ran(self):
        self.check(DO_first="touch new")
        (self.root / "new").unlink()
        self.assertIn("first", self.check("all"))


class Gate(Project):
    def test_adds_a_step_once_for_new_changed_and_removed_files_of_its_paths(self):
        for change in ("touch page/new", "rm page/new; echo >page/src/main.ts", "git mv page/src/main.ts ."):
            subprocess.run(change, shell=True, cwd=self.root, check=True)
            self.assertEqual([self.check("gate"), self.check("gate")], ["first lint page", "first lint"], change)

    def test_sees_all_commits_of_a_change(self):
        self.write("page/new", "")
        self.commit(hour=15)
        self.commit(hour=18)
        self.assertIn("page", self.check("gate", "--no-cache"))
        self.commit(hour=20)
        self.assertNotIn("page", self.check("gate", "--no-cache"))
        self.assertIn("page", self.check("gate", "--no-cache", BEZANT_BASE="HEAD~3"))
        self.git("branch", "landed", "HEAD~3")
        self.git("branch", "--set-upstream-to", "landed")
        self.assertIn("page", self.check("gate", "--no-cache"))

    def test_a_failed_step_does_not_drop_out_of_a_later_try(self):
        self.write("page/new", "")
        self.commit(hour=15)
        self.check("gate", status=1, DO_page="false")
        self.commit(hour=20)
        self.assertEqual([self.check("gate"), self.check("gate")], ["first lint page", "first lint"])

    def test_an_unknown_base_touches_everything(self):
        self.assertIn("page", self.check("gate", BEZANT_BASE="0" * 40))

    def test_names_a_step_for_which_it_has_no_time(self):
        self.write("huge", "")
        self.assertEqual(self.check("gate"), "first lint")
        self.assertRegex(self.said, r"NOT RUN.* ./check huge\n2 passed, 0 failed, 1 skipped\n$")


class Costs(Project):
    def test_a_warm_check_is_over_budget_by_what_it_was_spared_once(self):
        self.write("build/cost", "0m0.000s 0m0.000s\n59m0.000s 1m0.000s\n")
        needs = "echo $PWD/build/cost >>$needed"
        self.check("gate", DO_first=needs, DO_lint=needs)
        self.assertRegex(self.said, r"first +good +\S+ +3\d:\d\d +16:40 .*OVER BUDGET")
        self.assertEqual(self.said.count("OVER BUDGET"), 1)

    def test_a_step_by_itself_is_not_over_budget_by_the_work_of_earlier_steps(self):
        self.write("build/cost", "60m0s")
        for step in ("first", "lint"):
            self.check(step, **{f"DO_{step}": "echo $PWD/build/cost >>$needed"})
            self.assertEqual("OVER BUDGET" in self.said, step == "first")

    def test_a_step_that_failed_has_no_estimate(self):
        self.check(status=1, DO_first="false")
        self.assertRegex(self.said, r"first +FAILED +\S+ +16:40\n +in all +FAILED +\S+ +16:40\n")

    def test_work_of_the_step_itself_is_not_counted_twice(self):
        self.check(DO_first="echo 60m0s >build/cost; touch -d '1 second' build/cost; echo $PWD/build/cost >>$needed")
        self.assertNotIn("OVER BUDGET", self.said)

    def test_a_slow_processor_does_not_shorten_waiting(self):
        self.assertEqual(costs.from_nothing(elapsed=100, processor=0, spared=40, slower=2), 110)


class Counts(Project):
    def test_cases_of_each_kind_of_program(self):
        for output in ("[==========] 6 tests from 2 test suites ran. (1 ms total)\n[  PASSED  ] 3 tests.\n[  SKIPPED ] 1 test.\n",
                       "Ran 6 tests in 0.1s\n\nFAILED (failures=1, errors=1, skipped=1)\n", "# pass 3\n# fail 2\n# skipped 1\n"):
            self.assertEqual(dict(results.cases_in(output)), {"passed": 3, "failed": 2, "skipped": 1})

    def test_a_program_that_crashes_after_its_cases_has_failed(self):
        self.write("build/CTestTestfile.cmake", """add_test(plain true)\nadd_test(crash sh -c "echo '# pass 3'; kill $$")""")
        self.check(status=1, DO_first="ctest --test-dir build --output-junit $junit >$log 2>&1")
        self.assertRegex(self.said, r"(?s)crash FAILED.*\n4 passed, 1 failed, 0 skipped\n$")


if __name__ == "__main__":
    unittest.main()
