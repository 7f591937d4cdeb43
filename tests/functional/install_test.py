#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`cmake --install` installs all files, and the installed program needs no sources."""
import gzip
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from support.program import ProgramTest

BUILD = Path(os.environ["BEZANT"]).parent
TEXTS = ("share/man/man1/bezant.1.gz", "share/bash-completion/completions/bezant", "share/zsh/vendor-completions/_bezant",
         "share/fish/vendor_completions.d/bezant.fish", "share/doc/bezant/bezant.toml")
OTHERS = ("bin/bezant", "lib/systemd/system/bezant.service", "share/bezant/scenarios/classroom.toml",
          "share/bezant/data/ten_participants.edges", "share/doc/bezant/deploy/container/compose.yaml",
          "share/doc/bezant/copyright", "lib/systemd/system/bezant-class.service", "share/doc/bezant/deploy/caddy/Caddyfile")


def run(*words, **options):
    return subprocess.run(list(map(str, words)), check=True, capture_output=True, text=True, **options).stdout


def fresh_folder(test):
    """A temporary folder for all tests of a class."""
    folder = tempfile.TemporaryDirectory()
    test.addClassCleanup(folder.cleanup)
    return Path(folder.name)


class InstallTest(ProgramTest):
    @classmethod
    def setUpClass(cls):
        cls.made = fresh_folder(cls)
        run("cmake", "--install", BUILD, "--prefix", cls.made / "usr")

    def test_everything_is_in_its_place(self):
        for name in TEXTS + OTHERS:
            self.assertGreater((self.made / "usr" / name).stat().st_size, 0, name)
        self.assertFalse((self.made / "usr/share/doc/bezant/deploy/debian").exists(), "no files that only make packages")

    def test_the_manual_is_installed_if_it_is_built(self):
        documents = self.made / "usr/share/doc/bezant"
        self.assertEqual((documents / "manual/index.html").exists(), (BUILD / "manual").exists())
        self.assertEqual(list(documents.rglob("*.md")), [], "their links need the sources")

    def test_texts_are_those_of_the_program(self):
        said = [self.run_good(*words) for words in (("man",), ("completions", "bash"), ("completions", "zsh"),
                                                    ("completions", "fish"), ("config",))]
        files = [self.made / "usr" / name for name in TEXTS]
        self.assertEqual([gzip.decompress(files[0].read_bytes()).decode(), *(file.read_text() for file in files[1:])], said)

    def test_scenarios_are_found_without_sources(self):
        program = self.made / "usr/bin/bezant"
        (self.folder / "elsewhere").mkdir()
        for scenario in ("classroom", self.made / "usr/share/bezant/scenarios/classroom.toml"):
            self.assertIn("balanced", run(program, "simulate", scenario, "--rounds", 1, cwd=self.folder / "elsewhere"))


if __name__ == "__main__":
    unittest.main()
