#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Compiles C++ files with GCC and the options of the build, and fails for any warning. Writes no objects."""
import os
import subprocess
import sys
from pathlib import Path

import cpp_units
from cpp_units import ROOT, Unit, files_in


def files_for_gcc() -> set[Path]:
    """Only Clang compiles the sources for Windows, and the libraries' parts for WebAssembly."""
    return files_in("src", "bench", "examples", "fuzz", "tests") - files_in("src/system/os/windows", "src/wasm/libraries")


def command_for(unit: Unit) -> list[str]:
    """GCC finds some faults only while it optimises. That takes most of its time, so it optimises only the program's sources."""
    is_program = any(source.is_relative_to(ROOT / "src") for source in cpp_units.sources_of(unit.path))
    output = ["-S", "-o", os.devnull] if is_program else ["-fsyntax-only"]
    return [unit.compiler, *unit.options, *output, str(unit.path)]


def main() -> int:
    arguments = cpp_units.read_arguments(__doc__)
    units = cpp_units.units_of(arguments.build)
    version = subprocess.run([units[0].compiler, "--version"], text=True, stdout=subprocess.PIPE, check=True).stdout
    units = cpp_units.units_reading(cpp_units.changed_among(files_for_gcc(), arguments.since), units, arguments.build / "read")
    return cpp_units.check("GCC", units, command_for, version + Path(__file__).read_text(), arguments.cache)


if __name__ == "__main__":
    sys.exit(main())
