#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Bezant as a library: the project in tests/library, copied elsewhere, finds it installed or fetches its sources.

Environment: BEZANT, the program, in the folder of its build.
"""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from project_copy import ROOT, copy_project

BUILD = Path(os.environ["BEZANT"]).parent


def run(*words, **options):
    result = subprocess.run(list(map(str, words)), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False,
                            **options)
    if result.returncode != 0:
        raise AssertionError(f"{' '.join(map(str, words))} ended with {result.returncode}:\n{result.stdout[-4000:]}")
    return result.stdout


class LibraryTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.project = self.folder / "project"
        shutil.copytree(ROOT / "tests/library", self.project)
        for example in (ROOT / "examples").glob("*.cpp"):
            shutil.copy(example, self.project)

    def configure(self, *settings):
        """Optimising takes longer than it saves here. Compiler caches know the sources again in another folder."""
        launcher = f"env;CCACHE_BASEDIR={self.folder};ccache" if shutil.which("ccache") else ""
        run("cmake", "-G", "Ninja", "-S", self.project, "-B", self.project / "build", "-DCMAKE_BUILD_TYPE=None",
            f"-DCMAKE_CXX_COMPILER_LAUNCHER={launcher}", *settings)

    def build_and_run(self, *programs):
        run("cmake", "--build", self.project / "build", "--target", *programs)
        for program in programs:
            self.assertIn("\n", run(self.project / "build" / program))

    def test_the_examples_build_with_an_installed_library(self):
        run("cmake", "--install", BUILD, "--prefix", self.folder / "usr", "--component", "development")
        self.configure(f"-DCMAKE_PREFIX_PATH={self.folder / 'usr'}")
        self.build_and_run("adversary", "consensus_rule", "relay_rule", "topology")

    def test_sources_are_fetched_from_a_repository(self):
        origin = self.folder / "origin"
        origin.mkdir()
        copy_project(origin)
        git = ["git", "-C", origin, "-c", "user.name=test", "-c", "user.email=test@bezant.example"]
        run("git", "init", "-q", "-b", "main", origin)
        run(*git, "add", "--all")
        run(*git, "commit", "-q", "-m", "A copy")
        self.configure(f"-DBEZANT_GIT=file://{origin}", "-DBEZANT_UNITY=ON")
        self.build_and_run("topology")


if __name__ == "__main__":
    unittest.main()
