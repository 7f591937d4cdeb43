#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the machinery of ./check in a made-up project, whose steps only note that they ran."""
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from checking import results
from checking.run import Timing

TOOLS = Path(__file__).resolve().parent
STEPS = """
budgets = {gate = 120}
groups = {common = ["tools/checking/steps.sh", "tools/a"], pictures = ["*.svg"]}
[steps]
first = {about = "", level = "check", job = "one", always = true}
lint = {about = "", level = "gate", job = "one", always = true, paths = ["*.ts"], budget = 75}
huge = {about = "", level = "all", job = "two", paths = ["huge", "@pictures"]}
page = {about = "", level = "gate", job = "two", paths = ["page/*", "@pictures"], tests = ["a"]}
named = {about = ""}
"""
SKIPS = """
always = {"Listed.*" = "it needs a moon"}
without_root = {"Rights.test_owner" = "it needs root"}
"""
# The variable DO_step holds more commands for a step.
COMMANDS = 'cd ..; log=$2 junit=$3; echo "$1" >>build/ran; more=DO_$1; eval "${!more}"'


class Project(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TOOLS / "checking", self.root / "tools/checking")
        for name, text in {"tools/checking/steps.toml": STEPS, "tools/checking/steps.sh": COMMANDS, ".gitignore": "build",
                           "tools/checking/skips.toml": SKIPS, "page/src/main.ts": ""}.items():
            self.write(name, text)
        self.git("init")
        self.commit(hour=0)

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
        variables |= {"PATH": os.environ["PATH"], "HOME": f"{self.root}/build"}
        done = subprocess.run([sys.executable, "-B", "-m", "checking", *words], cwd=self.root / "tools", env=variables,
                              text=True, capture_output=True,
                              preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))  # a background job ignores it
        self.said = done.stdout + done.stderr
        self.assertEqual(done.returncode, status, self.said)
        return " ".join((self.root / "build/ran").read_text().split())


class Levels(Project):
    def test_each_includes_those_before_it(self):
        self.assertEqual([self.check("all"), self.check("gate"), self.check()], ["first lint huge page", "first lint", "first"])

    def test_a_wrong_name_runs_nothing(self):
        self.assertEqual(self.check("named", "lnit", status=4), "")
        self.assertIn("no step or flag 'lnit'. Did you mean lint?", self.said)

    def listed(self):
        """The steps that the last run listed as passed, and as not passed."""
        return tuple(re.findall(r"(?m)^== (?:not )?passed on these sources.*\n(?:   (.*)\n)?", self.said))

    def test_all_goes_on_after_a_failure_and_lists_what_has_passed(self):
        self.assertEqual(self.check("all", status=1, DO_lint="echo the cause >$log; false"), "first lint huge page")
        self.assertRegex(self.said, r"(?s)the cause.*\n3 passed, 1 failed, 0 skipped\n$")
        self.assertEqual(self.listed(), ("first huge page", "lint"))
        self.assertEqual((self.check("--list", status=1), self.listed()), ("", ("first huge page", "lint")))
        self.assertEqual((self.check("all"), self.listed()), ("lint", ("first lint huge page", "")))
        self.assertEqual(self.check("--list"), "")

    def test_all_goes_on_after_a_kill_or_an_interrupt(self):
        self.assertEqual(self.check("all", status=-9, DO_huge="kill -KILL $PPID"), "first lint huge")
        self.assertEqual(self.check("all", status=130, DO_page="kill -INT $PPID; exec sleep 60"), "huge page")
        self.assertRegex(self.said, r"page +stopped.*\n +in all +stopped")
        self.assertEqual(self.listed(), ("first lint huge", "page"))
        self.assertEqual(self.check("all"), "page")

    def test_named_steps_go_on_after_a_failure(self):
        self.assertEqual(self.check("lint", "named", status=1, DO_lint="false"), "lint named")

    def test_all_runs_exactly_the_steps_that_have_not_passed_with_their_inputs(self):
        """Edits and failures come in a drawn order, with Git and then without."""
        inputs = {"first": "huge page/a.ts b.svg other", "lint": "page/a.ts", "huge": "huge b.svg", "page": "page/a.ts b.svg"}
        draw, passed, texts = random.Random(89), set(), {}
        for turn in range(30):
            name, failing = draw.choice(inputs["first"].split()), draw.choice([*inputs, "none", "none"])
            texts[name] = draw.choice("ab")
            self.write(name, texts[name])
            if turn == 15:
                shutil.rmtree(self.root / ".git")
            states = {step: (step, *map(texts.get, names.split())) for step, names in inputs.items()}
            due = [step for step in inputs if states[step] not in passed]
            self.assertEqual(self.check("all", status=int(failing in due), **{f"DO_{failing}": "false"}).split(), due)
            passed |= {states[step] for step in due if step != failing}
            self.assertEqual(self.listed()[1], failing if failing in due else "")

    def test_a_change_of_one_table_ends_only_the_pass_of_its_step(self):
        self.check("all")
        self.write("tools/checking/steps.toml", STEPS.replace('["a"]', '["b"]'))
        self.assertEqual(self.check("all"), "first page")

    def test_the_jobs_add_up_to_all(self):
        self.assertEqual((self.check("all", "--job=two"), self.listed()), ("huge page", ("huge page", "")))
        self.assertEqual([self.check("all", "--job=one"), self.check("--list")], ["first lint", ""])
        for words in (("all", "--job=three"), ("all", "--job", "one"), ("--job=one",), ("gate", "--job=one"), ("lint", "--list")):
            self.assertEqual(self.check(*words, status=4), "")

    def test_a_pass_with_fewer_seeds_does_not_count(self):
        self.check(BEZANT_SEEDS="1")
        self.assertIn("first", self.check("all"))

    def test_a_later_failure_cancels_a_pass(self):
        self.check("all")
        self.check("lint", status=1, DO_lint="false")
        self.assertEqual(self.check("all"), "lint")

    def test_a_step_has_not_passed_on_sources_that_changed_while_it_ran(self):
        self.check(DO_first="touch new")
        self.assertIn("not kept", self.said)
        (self.root / "new").unlink()
        self.assertIn("first", self.check("all"))


class Gate(Project):
    def test_runs_a_step_once_for_new_changed_and_removed_files_of_its_paths(self):
        for change in ("true", "touch page/new", "rm page/new; echo >page/src/main.ts", "git mv page/src/main.ts .",
                       "touch tools/a"):
            subprocess.run(change, shell=True, cwd=self.root, check=True)
            self.assertEqual([self.check("gate"), self.check("gate")], ["first lint page", "first lint"], change)
        self.write("elsewhere", "")
        self.assertEqual([self.check("gate"), self.check("gate", "--no-cache")], ["first lint", "first lint page"])

    def test_is_green_only_if_the_last_run_of_a_step_with_these_files_passed(self):
        """Edits, commits at any time, failures and kills come in a drawn order."""
        draw, passed = random.Random(68), set()
        for _ in range(40):
            text, word = draw.choice("abc"), draw.choice(("gate", "gate", "page"))
            command, status = draw.choice((("true", 0), ("true", 0), ("false", 1), ("kill -KILL $PPID", -9)))
            self.write("page/src/main.ts", text)
            self.write("elsewhere", draw.choice("ab"))
            for _ in range(draw.randrange(3)):
                self.commit(hour=draw.randrange(24))
            must_run = word == "page" or text not in passed
            self.assertEqual("page" in self.check(word, status=status * must_run, DO_page=command), must_run)
            if must_run:
                (passed.discard if status else passed.add)(text)

    def test_builds_ahead_only_for_a_step_that_is_due_and_ends_that_build(self):
        self.write("tools/checking/steps.toml", STEPS.replace('tests = ["a"]', 'ahead = true, build = "slow all"'))
        # The first step waits for the build to begin, which would never end. The check must not wait for it.
        commands = {"DO_build": 'echo "$6 $(nice)" >build/built; sleep 1000', "DO_first": "until [[ -s build/built ]]; do :; done"}
        self.assertCountEqual(self.check("gate", **commands).split(), ["packages", "build", "first", "lint", "page"])
        self.assertEqual((self.root / "build/built").read_text(), "slow all 19\n")
        self.assertEqual(self.check("gate"), "first lint")

    def test_a_pass_without_a_package_is_not_remembered(self):
        self.check("gate", DO_page="touch ${log%.log}.missing")
        self.assertEqual([self.check("gate"), self.check("gate")], ["first lint page", "first lint"])

    def test_names_the_steps_that_it_leaves_to_all(self):
        self.assertNotIn("huge", self.check("gate"))
        self.assertRegex(self.said, "left to ./check all.*: huge\n")
        self.check("huge", "gate")
        self.assertNotIn("left to", self.said)

    def test_the_summary_has_each_time_beside_its_budget(self):
        self.check("gate", status=1, DO_lint="false")
        self.assertRegex(self.said, r"first +good +\d+:\d\d\n +lint +FAILED +\S+  of +1:15.*\n +in all +FAILED +\S+  of +2:00")
        self.assertEqual(["over" in str(Timing("lint", "good", seconds, 75)) for seconds in (75, 76)], [False, True])

    def test_help_installs_nothing(self):
        shutil.copy(TOOLS.parent / "check", self.root)
        self.write("tools/environment.sh", f'root={self.root}; require_packages() {{ echo installing "$@"; }}')
        for word, installs in ("--help", False), ("-h", False), ("named", True):
            said = subprocess.check_output([self.root / "check", word], text=True,
                                           env=os.environ | {"XDG_CACHE_HOME": f"{self.root}/build"})
            self.assertEqual(("installing" in said, "./check gate" in said), (installs, not installs), said)


class Skips(Project):
    CTEST = "ctest --test-dir build --output-junit $junit >$log 2>&1"

    def skip(self, suite):
        """Lets CTest run a program of unittest, in which one case of the suite passes and another is skipped."""
        self.write("build/a_test.py", f"import unittest\nclass {suite}(unittest.TestCase):\n def test_good(self): pass\n"
                                      " @unittest.skip('why')\n def test_owner(self): 'A docstring.'\nunittest.main()")
        self.write("build/CTestTestfile.cmake", f"add_test(a {sys.executable} a_test.py -v)")

    def test_a_skipped_case_fails_the_gate_unless_it_is_listed(self):
        self.skip("Other")
        for words in ["gate"], ["page"], ["all"]:
            self.check(*words, status=1, DO_page=self.CTEST)
            self.assertRegex(self.said, r"(?s)a skipped Other.test_owner, which is not in skips.toml.* 1 failed, 0 skipped\n$")
        self.skip("Listed")
        self.check("gate", DO_page=self.CTEST)
        self.assertRegex(self.said, r"(?s)a skipped Listed.test_owner: it needs a moon.* 0 failed, 1 skipped\n$")

    def test_root_may_not_skip_what_needs_root(self):
        self.skip("Rights")
        self.check("gate", status=int(os.geteuid() == 0), DO_page=self.CTEST)

    def test_a_plain_check_allows_a_skip_but_gives_the_gate_no_pass(self):
        self.skip("Other")
        self.write("tools/checking/steps.toml", STEPS.replace('job = "one", always = true}', 'job = "one"}'))
        self.check(DO_first=self.CTEST)
        self.assertEqual(self.check("gate", status=1, DO_first=self.CTEST), "first")

    def test_a_step_beyond_the_gate_may_skip(self):
        self.skip("Other")
        self.check("huge", DO_huge=self.CTEST)

    def test_names_of_each_kind_of_program(self):
        for output, names in {
            "[  SKIPPED ] A.B (0 ms)\n[==========] 2 tests from 1 test suite ran.\n[  PASSED  ] 1 test.\n"
            "[  SKIPPED ] 1 test, listed below:\n[  SKIPPED ] A.B\n": ["A.B"],
            "ok 1 - a # SKIP test name does not match pattern\nok 2 - b c # SKIP why\n# pass 0\n# skipped 2\n": ["b c"],
            "s.\nRan 2 tests in 0.1s\n\nOK (skipped=1)\n": ["a case that the output does not name"],
            **dict.fromkeys(["  YOU HAVE 1 DISABLED TEST", "# todo 1", "OK (expected failures=1)", "Ran 0 tests in 0.0s"],
                            ["a case that the output does not name"]),
        }.items():
            self.assertEqual(results.skipped_in(output), names)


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
