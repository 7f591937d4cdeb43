#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Every test belongs to a level of ./check and runs once on each program, and every file that a step reads is among its inputs.
BEZANT is the program in a build with the target `site`."""
import fnmatch
import json
import os
import re
import subprocess
import unittest
from collections import Counter
from dataclasses import replace
from functools import cache
from pathlib import Path

import cpp_units
from checking.plan import LEVELS, ROOT, STEPS, TABLES, source_files

BUILD = Path(os.environ["BEZANT"]).parent
TESTS = json.loads(subprocess.check_output(["ctest", "-C", "steps", "--show-only=json-v1"], cwd=BUILD))["tests"]
NAMES = {test["name"] for test in TESTS}
FILES = set(source_files())
WITH_LEVEL = [step for step in STEPS.values() if step.level]
GATE = [step for step in WITH_LEVEL if step.is_in("gate")]
PAGE = set(replace(STEPS["main"], paths=["@page"]).inputs_among(name for name in FILES if name.startswith("page/")))
SELECTED_BY_A_PAGE = [step for step in WITH_LEVEL if step.inputs_among(PAGE)]
# Where includes, imports and file names are looked for, besides the folder of the file that has them.
FOLDERS = [ROOT / name for name in ("", "src", "page", "tests", "tests/functional", "tools")]


def matching(patterns):
    return {name for name in NAMES if re.fullmatch("|".join(patterns), name)}


def names_of(step):
    return matching(step.tests) - matching(step.without)


def names_in(level):
    return {name for step in STEPS.values() if step.is_in(level) for name in names_of(step)}


def files_like(pattern):
    return {str(ROOT / name) for name in source_files() if re.search(pattern, name)}


@cache
def named_in(file):
    """The project's files that a source includes or imports, and those whose paths a test has in quotes."""
    if file.suffix not in (".cpp", ".hpp", ".py", ".ts", ".tsx"):
        return set()
    text = file.read_text()
    if file.suffix == ".py":
        names = [name.replace(".", "/") + ".py" for name in re.findall(r"^ *(?:from|import) ([\w.]+)", text, re.MULTILINE)]
    elif file.suffix.startswith(".ts"):
        names = [name + end for name in re.findall(r'(?:from|import) "(\..+?)"', text) for end in ("", ".ts", ".tsx")]
    else:
        names = re.findall(r'#include "(.+)"', text)
    paths = [folder / name for name in names for folder in (file.parent, *FOLDERS)]
    if {"test", "tests"} & set(file.relative_to(ROOT).parts[:2]):
        code = re.sub(r"(?m)^ *//.*", "", text)
        paths += [ROOT / name for name in re.findall(r'(?<=")(?:\.\./)?([\w./-]+\.\w+)(?=")', code) if name in FILES]
    return {Path(os.path.normpath(path)) for path in paths if path.is_file()}


def with_named(new):
    """These files and all that they name, as far as they are the project's."""
    found = set()
    while new:
        found |= new
        new = {named for file in new if file.is_file() and file.is_relative_to(ROOT) for named in named_in(file)} - found
    return {str(file.relative_to(ROOT)) for file in found if file.is_relative_to(ROOT)} & FILES


def ninja(tool, target):
    """What a tool of Ninja prints about a target of the build, or about one of the build in module/."""
    return subprocess.check_output(["ninja", "-t", tool, Path(target).name], cwd=(BUILD / target).parent, text=True)


@cache
def sources_of(part):
    """The files that make up an entry point of the page, or a target."""
    if part.startswith("page/"):
        return with_named({ROOT / part})
    return with_named({(BUILD / part).parent / name
                       for name in re.findall(r' -c "?(.+?\.cpp)"?$', ninja("commands", part), re.MULTILINE)})


@cache
def read_to_build(target):
    """The sources of a target and of its modules, and the files of its other commands."""
    modules = re.findall(r"--target (\w+\.wasm)", ninja("commands", target))
    others = with_named({BUILD / name.strip("'") for name in ninja("inputs", target).splitlines()})
    return others.union(*(sources_of(f"module/{name}") for name in modules))


class Inputs(unittest.TestCase):
    def test_a_step_cannot_keep_its_pass_when_a_file_changes_that_it_reads(self):
        for step in WITH_LEVEL:
            words = {word for test in TESTS if test["name"] in names_of(step) for word in test.get("command", [])}
            read = with_named({Path(word) for word in words if word.startswith(f"{ROOT}/") and word.isprintable()})
            read = read.union(*map(read_to_build, step.build.split()[1:]))
            # The program carries its page, but a step for C++ does not test it.
            if step not in SELECTED_BY_A_PAGE:
                read -= PAGE
            with self.subTest(step.name):
                self.assertEqual(sorted(read.difference(step.inputs_among(read))), [], "add them to the step's paths")

    def test_a_page_of_the_manual_selects_only_the_steps_that_read_it(self):
        for page, readers in (("docs/glossary.md", []), ("docs/python.md", ["main", "python"])):
            self.assertCountEqual([step.name for step in WITH_LEVEL if step.inputs_among([page])],
                                  ["links", "docs", "optimised", "package", *readers])

    def test_a_translation_or_a_page_selects_no_step_for_cpp(self):
        self.assertLessEqual({"page/languages/es.po", "page/src/main.tsx", "page/wallet.html"}, PAGE)
        self.assertCountEqual([step.name for step in GATE if step.always or step.inputs_among(PAGE)],
                              ["main", "links", "tools", "scripts", "phone", "class", "views"])

    def test_a_page_selects_every_test_that_looks_at_a_page(self):
        looking = {test["name"] for test in TESTS if f"{ROOT}/page/test/run" in test.get("command", [])}
        looking |= {"functional.explorer", "main.serving", "python.page"}
        for level in LEVELS:
            selected = {name for step in SELECTED_BY_A_PAGE if step.is_in(level) for name in names_of(step)}
            self.assertEqual(looking & names_in(level) - selected, set(), level)

    def test_every_path_names_a_file(self):
        for path in {path for paths in (*TABLES["groups"].values(), *(step.paths for step in WITH_LEVEL)) for path in paths}:
            self.assertTrue(path[0] == "@" or fnmatch.filter(FILES, path), path)

    def test_a_page_builds_only_its_own_module(self):
        for target, modules in (("wallet_site", ["wallet"]), ("lessons_site", ["bezant"]), ("class_site", ["bezant", "phone"])):
            self.assertCountEqual(re.findall(r"--target (\w+)\.wasm", ninja("commands", target)), modules)

    def test_the_module_of_the_wallet_compiles_no_simulator(self):
        self.assertEqual([name for name in sources_of("module/wallet.wasm") if re.match("src/(sim|study)/", name)], [])


class Selection(unittest.TestCase):
    # What the tests with these names run.
    PARTS = {
        r"functional\..*": ["bezant"],
        r"tools\.torture": ["torture"],
        r"wallet\..*": ["bezant", "module/wallet.wasm", "module/desk.wasm", *(f"page/src/wallet/{name}" for name in (
            "main.tsx", "worker/worker.ts", "offline.ts", "wallet.webmanifest", "icon.svg"))],
        r"class\..*": ["module/phone.wasm", *(f"page/src/class/{name}/main.tsx" for name in ("phone", "wall", "rooms"))],
        r"browser\.(actions|attack|languages)|truth\..*": ["bezant", *(f"page/src/{name}" for name in (
            "served.ts", "main.tsx", "jsx/jsx-runtime.ts"))],
        r"main\.python|python\.(page|sweep|world)": ["python"],
        r"main\.site": ["module/bezant.wasm", "page/src/worker/worker.ts"],
        r"main\.run": ["bezant_simulate"],
    }

    def assert_gate_runs(self, tests, files):
        """A change of any one of the files must make the gate run each of the tests that it has."""
        chosen = matching([tests]) & names_in("gate")
        self.assertTrue(chosen and files, tests)
        selecting = [(names_of(step), files if step.always else step.inputs_among(files)) for step in GATE]
        for name in chosen:
            left = set(files).difference(*(each for names, each in selecting if name in names))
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
        run |= set(STEPS["labpage"].inputs_among({name for name in sources if name.startswith("src/wasm/lab")}))
        for tests, parts in self.PARTS.items():
            files = set().union(*map(sources_of, parts))
            self.assert_gate_runs(tests, files)
            run |= files
        self.assertEqual(sources - run, set(), "no test of the gate runs them")

    def test_only_the_page_of_the_lab_fetches_its_packages(self):
        for target in ("all", "site", "lab_site"):
            commands = subprocess.check_output(["ninja", "-t", "commands", target], cwd=BUILD, text=True)
            self.assertEqual("page/lab/package-lock.json" in commands, target == "lab_site", target)


class Levels(unittest.TestCase):
    def test_every_test_belongs_to_a_level(self):
        self.assertEqual(NAMES - names_in("all"), set(), "name them in tools/checking/steps.toml")

    def test_no_test_runs_twice_on_one_program(self):
        """`lab` tries other seeds and mutants than `functional`."""
        runs = Counter((step.build.partition(" ")[0], name) for step in WITH_LEVEL if step.name != "lab" for name in names_of(step))
        self.assertEqual([run for run, count in runs.items() if count > 1], [], "leave them to one step")

    def test_every_unit_test_runs_under_sanitizers(self):
        self.assertEqual(matching([r"unit\..*"]) - names_of(STEPS["address"]) - names_of(STEPS["sanitized"]), set())

    def test_the_gate_runs_the_participant_and_the_fuzz_corpus_under_sanitizers(self):
        sanitized = {name for step in GATE if step.build.startswith("asan ") for name in names_of(step)}
        corpus = {f"fuzz.{folder.name}" for folder in (ROOT / "fuzz/corpus").iterdir()}
        self.assertEqual(corpus.union(["unit.participant"]) - sanitized, set())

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
        compiled = {str(source) for unit in cpp_units.units_of(BUILD) for source in cpp_units.sources_of(unit.path)}
        self.assertEqual(files_like(r"_(test|fuzz)\.cpp$") - compiled, set(), "add them to tests/CMakeLists.txt")

    def test_steps_name_only_what_exists(self):
        groups = {line.split()[0] for line in (ROOT / "tools/packages.txt").read_text().splitlines()}
        functions = re.findall(r"^step_(\w+)\(\)", (ROOT / "tools/checking/steps.sh").read_text(), re.MULTILINE)
        self.assertLessEqual(set(functions), set(STEPS))
        for step in STEPS.values():
            with self.subTest(step.name):
                self.assertIn(step.level, (*LEVELS, None))
                self.assertTrue(step.name in functions or step.build, "it has nothing to do")
                self.assertEqual(bool(step.job), bool(step.level), "the workflow runs every step that has a level")
                self.assertLessEqual(set(step.packages.split()), groups)
                self.assertEqual([each for each in (*step.tests, *step.without)
                                  if not any(re.fullmatch(each, name) for name in NAMES)], [])

    def test_released_names_of_steps_stay(self):
        released = """format layers scripts release torture python page site package readme address thread digest fuzz tidy quick
                      clang coverage campaign releases systems"""
        self.assertLessEqual(set(released.split()), set(STEPS))


if __name__ == "__main__":
    unittest.main()
