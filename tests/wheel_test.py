#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Installs the package for Python as its users do, in new environments outside the checkout. Needs micromamba, mamba or conda."""
import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from project_copy import ROOT, copy_project

PROGRAM = ROOT / "build/release/bezant"
ENVIRONMENT = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"} | {"BEZANT": str(PROGRAM)}
OF_EVERY_LINUX = re.compile(r"(libc|libm|libgcc_s|libstdc\+\+|libexpat|ld-linux.*)\.so\.\d")


def run(*words, **options):
    result = subprocess.run(list(map(str, words)), **{"env": ENVIRONMENT, **options}, text=True, capture_output=True)
    if result.returncode != 0:
        raise AssertionError(f"{words} ended with {result.returncode}:\n{result.stdout}{result.stderr}")
    return result


class Installations(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        tools = run(ROOT / "tools/wheel", "--python").stdout.strip()
        run(tools, "-m", "venv", "--system-site-packages", "--without-pip", self.folder / "new")
        self.python = self.folder / "new/bin/python"

    def install(self, *words, **options):
        run(self.python, "-m", "pip", "install", "--no-index", *words, **options)
        printed = run(self.python, "-c", "import bezant; print(bezant.simulate(seed=7).digest, bezant.__file__)", cwd=self.folder)
        digest, file = printed.stdout.split()
        self.assertEqual(digest, json.loads(run(PROGRAM, "simulate", "--seed", 7, "--json").stdout)["digest"])
        self.assertTrue(Path(file).is_relative_to(self.folder))
        self.assertTrue(Path(file).with_name("py.typed").exists())
        return Path(file).parent

    def test_the_wheel_has_its_libraries_and_passes_all_tests(self):
        run(ROOT / "tools/wheel", self.folder)
        package = self.install(*self.folder.glob("*.whl"))
        needed = re.findall(r"NEEDED +(\S+)", run("objdump", "-p", *package.glob("_core*.so")).stdout)
        outside = [name for name in needed if not (package.parent / "bezant.libs" / name).exists()]
        self.assertEqual([name for name in outside if not OF_EVERY_LINUX.fullmatch(name)], [])
        licences = " ".join(re.findall(r"^======== (\S+)", (package / "licences.txt").read_text(), re.MULTILINE))
        for library in {re.sub(r"^lib|[-_\d].*", "", name) for name in set(needed) - set(outside)} - {"crypto"} | {"pybind11"}:
            self.assertIn(library, licences)
        tests = run(self.python, "-m", "unittest", "discover", "--start-directory", ROOT / "tests/python", "--pattern", "*_test.py",
                    cwd=self.folder)
        self.assertTrue(tests.stderr.endswith("\nOK\n"), "none is skipped")

    def test_pip_builds_it_from_an_address_of_git(self):
        sources = self.folder / "sources"
        sources.mkdir()
        copy_project(sources)
        for words in (["init"], ["add", "."], ["-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-m", "all"]):
            run("git", *words, cwd=sources)
        # With this name of the compiler, its cache has the objects of the wheel.
        self.install("--no-build-isolation", f"git+file://{sources}", env=ENVIRONMENT | {"CXX": "c++"})


if __name__ == "__main__":
    unittest.main()
