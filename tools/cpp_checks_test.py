#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks which files tidy.py and gcc_warnings.py read, and that they remember units without findings, and no others."""
import os
import subprocess
import tempfile
import unittest
from contextlib import ExitStack
from pathlib import Path
from unittest import mock

import cpp_units
import gcc_warnings
import tidy
from cpp_units import Unit

GOOD = "int twice(int number);\nint twice(int number) { return number * 2; }\n"
BAD = "int* none();\nint* none() { return 0; }\n"  # modernize-use-nullptr


def rooted_at(root):
    """Lets the scripts take another folder for the project."""
    stack = ExitStack()
    for module in cpp_units, gcc_warnings, tidy:
        stack.enter_context(mock.patch.object(module, "ROOT", root))
    return stack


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
        cpp_units.digest_of.cache_clear()
        with rooted_at(project):
            unit = Unit(project / "src/unit.cpp", "clang++-19", (f"-I{project}/src", *options))
            text, known = cpp_units.findings_of(unit, lambda unit: tidy.command_for(unit, set()), tool, self.verdicts)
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

    def test_a_missing_header_is_a_finding(self) -> None:
        self.assertEqual(self.read(header='#include "gone.hpp"\n'), (True, False))


class FilesRead(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve() / "src/c++ project"
        self.enterContext(rooted_at(self.root))
        self.enterContext(mock.patch.object(tidy, "UNCHECKED_COMMIT", "HEAD"))
        self.write({".clang-tidy": "Checks: '-*,modernize-use-nullptr'\nWarningsAsErrors: '*'\n"})
        subprocess.run(["git", "init", "-q"], cwd=self.root, check=True)

    def write(self, texts):
        for name, text in texts.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def commit(self):
        subprocess.run("git add . && git -c user.name=test -c user.email=test@bezant.example commit -qm More",
                       shell=True, cwd=self.root, check=True)

    def test_new_tests_and_their_headers_are_read_and_old_ones_are_not(self):
        self.write({"tests/old.cpp": BAD.replace("none", "old_source"), "tests/old.hpp": BAD.replace("none", "old_header")})
        self.commit()
        self.write({"tests/new.cpp": '#include "tests/old.hpp"\n' + BAD.replace("none", "new_source"),
                    "tests/newer.hpp": BAD.replace("none", "new_header"),
                    "build/unit.cpp": '#include "tests/new.cpp"\n#include "tests/old.cpp"\n'})
        later = tidy.later_files()
        [unit] = cpp_units.units_reading(later, [Unit(self.root / "build/unit.cpp", "clang++-19", ())], self.root / "build/read")
        findings, _ = cpp_units.findings_of(unit, lambda unit: tidy.command_for(unit, later), "", None)
        self.assertEqual([name in findings for name in ("new_source", "new_header", "old_")], [True, True, False], findings)

    def test_a_change_counts_until_the_next_release_whether_it_is_committed_or_not(self):
        self.write({f"src/{name}": name for name in "same.cpp earlier.cpp edited.hpp edited.cpp moved.cpp gone.cpp".split()})
        self.write({name: '#include "edited.hpp"' for name in ("src/edited.cpp", "src/same.cpp")})
        self.commit()
        self.write({"src/earlier.cpp": ""})
        (self.root / "src/moved.cpp").rename(self.root / "src/größe.cpp")
        (self.root / "src/gone.cpp").unlink()
        self.commit()
        self.write({"src/edited.hpp": "", "src/new.cpp": ""})
        self.assertCountEqual([file.name for file in cpp_units.changed_among(cpp_units.files_in("src"), "HEAD~")],
                              ["earlier.cpp", "größe.cpp", "edited.hpp", "edited.cpp", "new.cpp"])

    def test_a_header_that_only_headers_include_is_read_through_a_source(self):
        """It may need a macro that the source defines."""
        self.write({"src/user.cpp": '#include "outer.hpp"', "src/outer.hpp": '#include "inner.hpp"', "src/inner.hpp": ""})
        self.commit()
        self.write({"src/inner.hpp": "int number;"})
        unit = Unit(self.root / "src/user.cpp", "g++", ())
        changed = cpp_units.changed_among(cpp_units.files_in("src"), "HEAD")
        self.assertEqual(cpp_units.units_reading(changed, [unit], self.root / "build/read"), [unit])

    def test_gcc_gives_the_warnings_of_its_optimiser(self):
        self.write({"src/a.cpp": "int table[2];\nint at(int i) { return table[i]; }\nint last() { return at(2); }\n"})
        unit = Unit(self.root / "src/a.cpp", "g++", ("-O3", "-Wall", "-Werror"))
        self.assertIn("array-bounds", cpp_units.findings_of(unit, gcc_warnings.command_for, "", None)[0])


class Project(unittest.TestCase):
    def test_each_header_alone_is_read_with_options_that_find_what_it_includes(self):
        """A header of tests/support once went to a unit that does not know src/."""
        units = cpp_units.units_of(Path(os.environ["BEZANT"]).parent)
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        headers = {file for file in cpp_units.files_in("tests") if not file.with_suffix(".cpp").exists()}
        for unit in cpp_units.units_reading(headers, units, folder):
            self.assertIn(f"-I{tidy.ROOT}/src", unit.options, unit.path.read_text())

    def test_every_source_is_in_a_unit_also_those_of_the_module(self):
        read = {source for unit in tidy.units_of(Path(os.environ["BEZANT"]).parent) for source in cpp_units.sources_of(unit.path)}
        sources = {file for file in cpp_units.files_in("src") | tidy.later_files() if file.suffix == ".cpp"}
        # These only complete libraries, and compile only for WebAssembly.
        names = "compiled_parts.cpp", "sbrk.cpp", "toml.cpp"
        self.assertEqual(sources - read, {tidy.ROOT / "src/wasm/libraries" / name for name in names})


if __name__ == "__main__":
    unittest.main()
