#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Every test belongs to a level of ./check, and the budgets add up. BEZANT is the program in a complete build."""
import json
import os
import re
import subprocess
import unittest
from pathlib import Path

import tidy
from checking.plan import BUDGETS, LEVELS, ROOT, STEPS, source_files

BUILD = Path(os.environ["BEZANT"]).parent
TESTS = json.loads(subprocess.check_output(["ctest", "-C", "steps", "--show-only=json-v1"], cwd=BUILD))["tests"]
NAMES = {test["name"] for test in TESTS}


def names_in(level):
    pattern = "|".join(each for step in STEPS.values() if step.is_in(level) for each in step.tests)
    return {name for name in NAMES if re.fullmatch(pattern, name)}


def files_like(pattern):
    return {str(ROOT / name) for name in source_files() if re.search(pattern, name)}


class Levels(unittest.TestCase):
    def test_every_test_belongs_to_a_level(self):
        self.assertEqual(NAMES - names_in("all"), set(), "name them in tools/checking/steps.toml")

    def test_the_first_level_has_all_unit_tests(self):
        self.assertLessEqual({name for name in NAMES if name.startswith("unit.")}, names_in("check"))

    def test_the_first_level_has_the_main_path_of_every_command(self):
        commands = set(re.findall(r"^  ([a-z]+)  ", subprocess.check_output([BUILD / "bezant", "--help"], text=True), re.MULTILINE))
        tested = {word for name in names_in("check") if name.startswith("main.") for word in re.split("[._]", name)}
        self.assertIn("simulate", commands)
        self.assertEqual(commands - tested, set(), "add them to tests/MainPaths.cmake")

    def test_every_script_runs_whole_as_a_test(self):
        used = {word for test in TESTS if not test["name"].startswith("main.") for word in test.get("command", [])}
        self.assertEqual(files_like(r"(_test\.py|/test_\w+\.py|\.test\.tsx?)$") - used, set(), "add them to tests/Scripts.cmake")

    def test_every_source_of_tests_is_compiled(self):
        compiled = {str(source) for unit in tidy.units_of(BUILD) for source in tidy.sources_of(unit.path)}
        self.assertEqual(files_like(r"_(test|fuzz)\.cpp$") - compiled, set(), "add them to tests/CMakeLists.txt")

    def test_steps_name_only_what_exists(self):
        groups = {line.split()[0] for line in (ROOT / "tools/packages.txt").read_text().splitlines()}
        functions = re.findall(r"^step_(\w+)\(\)", (ROOT / "tools/checking/steps.sh").read_text(), re.MULTILINE)
        self.assertCountEqual(functions, STEPS)
        for step in STEPS.values():
            with self.subTest(step.name):
                self.assertIn(step.level, (*LEVELS, None))
                self.assertLessEqual(set(step.packages.split()), groups)
                self.assertEqual([each for each in step.tests if not any(re.fullmatch(each, name) for name in NAMES)], [])

    def test_released_names_of_steps_stay(self):
        released = """format layers scripts release torture python page site package readme address thread digest fuzz tidy quick
                      clang coverage campaign releases systems"""
        self.assertLessEqual(set(released.split()), set(STEPS))


class Budgets(unittest.TestCase):
    def sum_of(self, level):
        return sum(step.budget for step in STEPS.values() if step.is_in(level))

    def test_every_step_of_a_level_has_one(self):
        self.assertEqual([step.name for step in STEPS.values() if step.level and step.budget <= 0], [])

    def test_steps_fit_into_their_level(self):
        self.assertEqual(BUDGETS, {"check": 20 * 60, "gate": 50 * 60, "gate_limit": 70 * 60})
        for level in ("check", "gate"):
            self.assertLessEqual(self.sum_of(level), BUDGETS[level], "take the time from another step")

    def test_the_gate_has_time_for_any_one_further_step(self):
        self.assertLessEqual(self.sum_of("gate") + max(step.budget for step in STEPS.values() if step.paths), BUDGETS["gate_limit"])


if __name__ == "__main__":
    unittest.main()
