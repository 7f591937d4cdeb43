#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What `bezant site` does with the files that are installed with it. The page's tests use the real ones."""
import base64
import os
import shutil
import subprocess
import unittest

from support.program import ProgramTest

PARTS = ("bezant.wasm.gz", "worker.js", "main.js", "main.css", "licences.txt")
ENVIRONMENT = 4


class SiteTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.parts = self.folder / "site_files"
        self.parts.mkdir()
        shutil.copy(os.environ["BEZANT"], self.folder / "bezant")
        for name in PARTS:
            (self.parts / name).write_text(f"the content of {name}")
        (self.parts / "index.html").write_text(" ".join(f'"{name}"' for name in PARTS))
        (self.parts / "version.txt").write_text(self.run_good("--version"))

    def site(self, destination, status=0, command=("site",)):
        done = subprocess.run(["./bezant", *command, destination], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr

    def test_one_file_holds_all_parts(self):
        self.site("One.HTML")
        addresses = (self.folder / "One.HTML").read_text().split()
        self.assertEqual([base64.b64decode(address.strip('"').split(",")[1]).decode() for address in addresses],
                         [f"the content of {name}" for name in PARTS])

    def test_the_lab_has_parts_and_a_version_of_its_own(self):
        command, lab = ("lab", "site"), self.parts / "lab"
        self.assertIn("must end in .html", self.site("node.py", 2, command))
        self.assertIn("--target lab_site", self.site("lab.html", ENVIRONMENT, command))
        lab.mkdir()
        names = ("lab.wasm.gz", "python.wasm.gz", "python_stdlib.zip", *PARTS[1:])
        for name in names:
            (lab / name).write_text("lab")
        (lab / "index.html").write_text(" ".join(f'"{name}"' for name in names))
        (self.parts / "version.txt").rename(lab / "version.txt")
        self.site("lab.html", 0, command)
        self.assertEqual((self.folder / "lab.html").read_text().count(base64.b64encode(b"lab").decode()), len(names))

    def test_its_own_site_is_replaced(self):
        self.site("a/b")
        (self.parts / "main.js").write_text("newer")
        self.site("a/b")
        self.assertEqual((self.folder / "a/b/main.js").read_text(), "newer")

    def test_files_of_another_site_are_not_overwritten(self):
        (self.folder / "course").mkdir()
        (self.folder / "course/main.css").write_text("mine")
        self.assertIn("main.css belongs to another site", self.site("course", ENVIRONMENT))
        self.assertEqual([path.read_text() for path in (self.folder / "course").iterdir()], ["mine"])

    def test_only_its_own_page_is_replaced(self):
        self.site("new/one.html")
        self.site("new/one.html")
        (self.folder / "lecture.html").write_text("mine")
        self.assertIn("is not a page of Bezant", self.site("lecture.html", ENVIRONMENT))
        self.assertEqual((self.folder / "lecture.html").read_text(), "mine")

    def test_the_site_of_another_version_is_not_handed_out(self):
        (self.parts / "version.txt").write_text("bezant 0.0.1\n")
        self.assertIn("of this version", self.site("one.html", ENVIRONMENT))


if __name__ == "__main__":
    unittest.main()
