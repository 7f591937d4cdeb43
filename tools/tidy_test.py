#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks that tidy.py remembers units without findings, and no others, and which files it reads."""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import tidy

GOOD = "int twice(int number);\nint twice(int number) { return number * 2; }\n"
BAD = "int* none();\nint* none() { return 0; }\n"  # modernize-use-nullptr


class Verdicts(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        self.verdicts = self.folder / "verdicts"
        self.verdicts.mkdir()

    def read(self, root: str = "one", source: str = GOOD, header: str = "", options: tuple[str, ...] = (),
             tool: str = "tidy 1") -> tuple[bool, bool]:
        """Checks a project of one source and one header. Returns whether there are findings, and whether the result was
        known."""
        project = self.folder / root
        (project / "src").mkdir(parents=True, exist_ok=True)
        (project / ".clang-tidy").write_text("Checks: '-*,modernize-use-nullptr'\nWarningsAsErrors: '*'\n")
        (project / "src/unit.cpp").write_text('#include "unit.hpp"\n' + source)
        (project / "src/unit.hpp").write_text(header)
        tidy.digest_of.cache_clear()
        with mock.patch.object(tidy, "ROOT", project):
            unit = tidy.Unit(project / "src/unit.cpp", "clang++-19", (f"-I{project}/src", *options))
            text, known = tidy.findings_of(unit, self.verdicts / tidy.key_of(unit, tool), set())
        return text != "", known

    def test_a_good_unit_is_recognised_in_another_folder(self) -> None:
        self.assertEqual(self.read(), (False, False))
        self.assertEqual(self.read(), (False, True))
        self.assertEqual(self.read(root="two"), (False, True))

    def test_every_change_that_matters_leads_to_a_new_check(self) -> None:
        self.read()
        self.assertEqual(self.read(source=GOOD + "\n"), (False, False))
        self.assertEqual(self.read(header="// another\n"), (False, False))
        self.assertEqual(self.read(options=("-DOTHER",)), (False, False))
        self.assertEqual(self.read(tool="tidy 2"), (False, False))

    def test_findings_are_reported_every_time(self) -> None:
        self.assertEqual(self.read(source=BAD), (True, False))
        self.assertEqual(self.read(source=BAD), (True, False))


class FilesRead(unittest.TestCase):
    def test_new_tests_and_their_headers_are_read_and_old_ones_are_not(self):
        root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve() / "src/c++ project"
        self.enterContext(mock.patch.multiple(tidy, ROOT=root, UNCHECKED_COMMIT="HEAD"))
        (root / "tests").mkdir(parents=True)
        (root / "build").mkdir()
        (root / ".clang-tidy").write_text("Checks: '-*,modernize-use-nullptr'\nWarningsAsErrors: '*'\n")
        (root / "tests/old.cpp").write_text(BAD.replace("none", "old_source"))
        (root / "tests/old.hpp").write_text(BAD.replace("none", "old_header"))
        subprocess.run("git init -q && git add . && git -c user.name=test -c user.email=test@bezant.example commit -qm Old",
                       shell=True, cwd=root, check=True)
        (root / "tests/new.cpp").write_text('#include "tests/old.hpp"\n' + BAD.replace("none", "new_source"))
        (root / "tests/new.hpp").write_text(BAD.replace("none", "new_header"))
        (root / "build/unit.cpp").write_text('#include "tests/new.cpp"\n#include "tests/old.cpp"\n')
        later = tidy.later_files()
        [unit] = tidy.units_reading(later, [tidy.Unit(root / "build/unit.cpp", "clang++-19", ())], root / "build/read")
        findings, _ = tidy.findings_of(unit, None, later)
        self.assertEqual([name in findings for name in ("new_source", "new_header", "old_")], [True, True, False], findings)

    def test_every_source_is_in_a_unit_also_those_of_the_module(self):
        read = {source for unit in tidy.units_of(Path(os.environ["BEZANT"]).parent) for source in tidy.sources_of(unit.path)}
        sources = {file for file in tidy.files_in("src") | tidy.later_files() if file.suffix == ".cpp"}
        # This one only instantiates libraries, and compiles only with the standard library for WebAssembly.
        self.assertEqual(sources - read, {tidy.ROOT / "src/wasm/libraries/compiled_parts.cpp"})


if __name__ == "__main__":
    unittest.main()
