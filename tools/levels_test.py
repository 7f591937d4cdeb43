#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Every test belongs to a level of ./check, every source selects the steps that run it, and the budgets add up. BEZANT is the
program in a complete build."""
import json
import os
import re
import subprocess
import unittest
from functools import cache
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


@cache
def named_in(file):
    """The project's files that a source includes or imports."""
    text = file.read_text()
    if file.suffix in (".cpp", ".hpp"):
        paths = [folder / name for name in re.findall(r'#include "(.+)"', text) for folder in (ROOT, ROOT / "src", file.parent)]
    else:
        names = re.findall(r'(?:from|import) "(\..+?)"', text)
        paths = [file.parent / (name + end) for name in names for end in ("", ".ts", ".tsx")]
    return {path.resolve() for path in paths if path.is_file()}


@cache
def sources_of(part):
    """The files that make up an entry point of the page, a target of the build, or one of the build in module/."""
    if part.startswith("page/"):
        new = {ROOT / part}
    else:
        folder = (BUILD / part).parent
        commands = subprocess.check_output(["ninja", "-t", "commands", Path(part).name], cwd=folder, text=True)
        new = {folder / name for name in re.findall(r' -c "?(.+?\.cpp)"?$', commands, re.MULTILINE)}
    found = set()
    while new:
        found |= new
        new = {named for file in new if file.exists() for named in named_in(file)} - found
    return {str(file.relative_to(ROOT)) for file in found} & set(source_files())


class Selection(unittest.TestCase):
    # What the tests with these names run.
    PARTS = {
        r"functional\..*": ["bezant"],
        r"tools\.torture": ["torture"],
        r"wallet\..*": ["bezant", "module/wallet.wasm", *(f"page/src/wallet/{name}" for name in (
            "main.tsx", "worker/worker.ts", "offline.ts", "wallet.webmanifest", "icon.svg"))],
        r"class\..*": ["module/phone.wasm", *(f"page/src/class/{name}/main.tsx" for name in ("phone", "wall", "rooms"))],
        r"browser\.(actions|attack|lessons)|truth\..*": ["bezant", "page/src/main.tsx"],
        r"main\.python|python\.(page|sweep|world)": ["python"],
        r"main\.site": ["module/bezant.wasm", "page/src/worker/worker.ts"],
        r"main\.run": ["bezant_simulate"],
    }

    def assert_gate_runs(self, tests, files):
        """A change of any one of the files must make the gate run each of the tests."""
        chosen = {name for name in NAMES if re.fullmatch(tests, name)}
        self.assertTrue(chosen and files, tests)
        selecting = {"|".join(step.tests): set(step.files_among(files)) for step in STEPS.values() if step.is_in("gate")}
        for name in chosen:
            left = set(files).difference(*(each for pattern, each in selecting.items() if re.fullmatch(pattern, name)))
            self.assertEqual(left, set(), f"they select no step of the gate with the test {name}")

    def test_every_source_selects_the_steps_of_the_gate_that_run_it(self):
        sources = {name for name in source_files() if re.match("(page/)?src/", name) and not name.endswith(".d.ts")}
        # The first build may lack MPI.
        run = {name for name in sources if name.startswith("src/study/mpi/")}
        self.assert_gate_runs(r"functional\.sweep", run)
        self.assert_gate_runs(r"class\..*", {name for name in sources if re.match("src/(cli/class|system)/", name)})
        # The step `systems` runs these under Wine, which the gate does not install.
        run |= {name for name in sources if name.startswith("src/system/os/windows/")}
        # The lab's module runs only with Pyodide, which the gate does not fetch.
        run |= set(STEPS["labpage"].files_among({name for name in sources if name.startswith("src/wasm/lab")}))
        for tests, parts in self.PARTS.items():
            files = set().union(*map(sources_of, parts))
            self.assert_gate_runs(tests, files)
            run |= files
        self.assertEqual(sources - run, set(), "no test of the gate runs them")

    def test_only_the_page_of_the_lab_fetches_its_packages(self):
        for target in ("all", "site", "lab_site"):
            commands = subprocess.check_output(["ninja", "-t", "commands", target], cwd=BUILD, text=True)
            self.assertEqual("page/lab/package-lock.json" in commands, target == "lab_site", target)

    def test_every_script_selects_its_step_of_the_gate(self):
        in_gate, files = names_in("gate"), {str(ROOT / name): name for name in source_files()}
        for test in TESTS:
            if test["name"] in in_gate and (scripts := [files[word] for word in test.get("command", []) if word in files]):
                self.assert_gate_runs(re.escape(test["name"]), scripts)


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

    def test_every_step_of_the_gate_has_one(self):
        self.assertEqual([step.name for step in STEPS.values() if step.is_in("gate") and step.budget <= 0], [])

    def test_steps_fit_into_their_level(self):
        self.assertEqual(BUDGETS, {"check": 20 * 60, "gate": 70 * 60})
        for level, budget in BUDGETS.items():
            self.assertLessEqual(self.sum_of(level), budget, "take the time from another step")


if __name__ == "__main__":
    unittest.main()
