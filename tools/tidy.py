#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy on src/ and on new tests, benchmarks, fuzz targets and examples. The build must be one with Clang."""
import re
import subprocess
import sys
from pathlib import Path

import cpp_units
from cpp_units import ROOT, Unit, files_in, git_files

CLANG_TIDY = "clang-tidy-22"
# Of these folders, only the files that the commit lacks, under any name, are checked.
LATER_FOLDERS, UNCHECKED_COMMIT = ("bench", "examples", "fuzz", "tests"), "becb13ae"


def units_of(build: Path) -> list[Unit]:
    """The units of the build, and one of the sources that no build for Linux has. That one takes the headers of MinGW."""
    units = cpp_units.units_of(build)
    path, sources = build / "windows.cpp", sorted(ROOT.glob("src/system/os/windows/*.cpp"))
    path.write_text("".join(f'#include "{source.relative_to(ROOT / "src")}"\n' for source in sources))
    missing = ("-DERROR_ELEVATION_REQUIRED=740", "-DERROR_VIRUS_INFECTED=225")  # in the MinGW of Debian 12
    return [*units, Unit(path, units[0].compiler, ("--target=x86_64-w64-mingw32", "-std=c++23", f"-I{ROOT}/src", "-DNOMINMAX",
                                                   "-DNOGDI", "-DWIN32_LEAN_AND_MEAN", *missing))]


def later_files() -> set[Path]:
    """The sources and headers outside src/ that are checked."""
    moved = git_files("diff", "--name-only", "--find-renames=90%", "--diff-filter=R", UNCHECKED_COMMIT)
    return files_in(*LATER_FOLDERS) - moved - git_files("ls-tree", "-r", "--name-only", UNCHECKED_COMMIT)


def command_for(unit: Unit, later: set[Path]) -> list[str]:
    """Shows the findings in the unit's files of src/ and of `later`, but not the compiler's warnings."""
    shown = "|".join(re.escape(str(path)) for path in (f"{ROOT}/src/", *later))
    return [CLANG_TIDY, "--quiet", f"--header-filter=^({shown})", str(unit.path), "--",
            *(option for option in unit.options if not option.startswith("-W"))]


def main() -> int:
    arguments = cpp_units.read_arguments(__doc__)
    version = subprocess.run([CLANG_TIDY, "--version"], text=True, stdout=subprocess.PIPE, check=True).stdout
    later = later_files()
    # When all sources of src/ are read, its headers are read with them.
    files = {path for path in files_in("src") if arguments.since or path.suffix == ".cpp"} | later
    units = cpp_units.units_reading(cpp_units.changed_among(files, arguments.since), units_of(arguments.build),
                                    arguments.build / "read")
    return cpp_units.check("clang-tidy", units, lambda unit: command_for(unit, later),
                           version + (ROOT / ".clang-tidy").read_text() + Path(__file__).read_text(), arguments.cache)


if __name__ == "__main__":
    sys.exit(main())
