#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy on src/ and on new tests, benchmarks, fuzz targets and examples. Skips units that it has found good before.

Usage: tidy.py BUILD [--changed] [--cache FOLDER]

BUILD contains the compile_commands.json of a build with Clang. Its units should include many sources each (BEZANT_UNITY),
because clang-tidy spends most of its time on headers. With --changed only sources and headers are checked that differ from
the last commit or, if there are none, those that the last commit changed.

FOLDER has a verdict for each unit without findings. That file's name is a hash of everything that the result depends on: the
version of clang-tidy, .clang-tidy, the compiler's options, and all files that the unit includes, also from the system.
"""
import argparse
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CLANG_TIDY = "clang-tidy-22"
# Of these folders, only the files that the commit lacks, under any name, are checked.
LATER_FOLDERS, UNCHECKED_COMMIT = ("bench", "examples", "fuzz", "tests"), "becb13ae"
# Results that were not used for this long are deleted.
KEPT_SECONDS = 30 * 24 * 3600


@dataclass(frozen=True)
class Unit:
    """A file that clang-tidy checks, with everything that it includes."""
    path: Path
    compiler: str
    options: tuple[str, ...]


def units_of(build: Path) -> list[Unit]:
    """The units of a build that have sources of the project, without warning options."""
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        path = Path(entry["directory"], entry["file"]).resolve()
        if not path.is_file() or not sources_of(path):
            continue
        words = shlex.split(entry["command"])
        first = next(place for place, word in enumerate(words) if "clang++" in Path(word).name)
        options, rest = [], iter(words[first + 1:])
        for word in rest:
            if word in ("-o", "-c"):
                next(rest)
            elif not word.startswith("-W"):
                options.append(word)
        units.append(Unit(path, words[first], tuple(options)))
    return [*units, unit_for_windows(build, units[0].compiler)]


def unit_for_windows(build: Path, compiler: str) -> Unit:
    """Writes a unit of the sources that no build for Linux has. It takes the headers of MinGW."""
    path, sources = build / "windows.cpp", sorted(ROOT.glob("src/system/os/windows/*.cpp"))
    path.write_text("".join(f'#include "{source.relative_to(ROOT / "src")}"\n' for source in sources))
    missing = ("-DERROR_ELEVATION_REQUIRED=740", "-DERROR_VIRUS_INFECTED=225")  # in the MinGW of Debian 12
    return Unit(path, compiler, ("--target=x86_64-w64-mingw32", "-std=c++23", f"-I{ROOT}/src", "-DNOMINMAX", "-DNOGDI",
                                 "-DWIN32_LEAN_AND_MEAN", *missing))


def sources_of(unit: Path) -> list[Path]:
    """The sources of a unit: the file itself or, if it was generated, the sources that it includes."""
    if unit.is_relative_to(ROOT / "build"):
        names = [line.split('"')[1] for line in unit.read_text().splitlines() if line.startswith('#include "')]
        return [path for name in names for path in (ROOT / "src" / name, ROOT / name) if path.suffix == ".cpp" and path.is_file()]
    return [unit]


def git_files(*command: str) -> set[Path]:
    done = subprocess.run(["git", *command], cwd=ROOT, text=True, stdout=subprocess.PIPE, check=False)
    if done.returncode != 0:
        sys.exit("tidy.py needs the project's history. Run it in a clone; in a shallow one, run `git fetch --unshallow` first.")
    return {ROOT / name for name in done.stdout.splitlines() if name.endswith((".cpp", ".hpp"))}


def files_in(*folders: str) -> set[Path]:
    return {path for folder in folders for path in (ROOT / folder).rglob("*.[ch]pp") if "node_modules" not in path.parts}


def later_files() -> set[Path]:
    """The sources and headers outside src/ that are checked."""
    moved = git_files("diff", "--name-only", "--find-renames=90%", "--diff-filter=R", UNCHECKED_COMMIT)
    return files_in(*LATER_FOLDERS) - moved - git_files("ls-tree", "-r", "--name-only", UNCHECKED_COMMIT)


def changed_files() -> set[Path]:
    """The sources and headers that differ from the last commit or, if there are none, those that it changed."""
    return (git_files("diff", "--name-only", "HEAD") | git_files("ls-files", "--others", "--exclude-standard")
            or git_files("diff", "--name-only", "HEAD~", "HEAD"))


def units_reading(files: set[Path], units: list[Unit], folder: Path) -> list[Unit]:
    """Units that read these files and no other sources; smaller ones are written to the folder. A header is read with the
    unit whose sources lie nearest to it."""
    sources = {unit: sources_of(unit.path) for unit in units}
    read = {unit: [source for source in sources[unit] if source in files] for unit in units}
    for header in sorted(file for file in files if file.suffix == ".hpp"):
        read[max(units, key=lambda unit: max(len(os.path.commonpath([header, each])) for each in sources[unit]))].append(header)
    found = []
    for unit in units:
        if read[unit] == sources[unit]:
            found.append(unit)
        elif read[unit]:
            path = folder / unit.path.relative_to(ROOT)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("".join(f'#include "{file.relative_to(ROOT)}"\n' for file in read[unit]))
            found.append(Unit(path, unit.compiler, (*unit.options, f"-I{ROOT}")))
    return found


@cache
def digest_of(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def key_of(unit: Unit, tool: str) -> str:
    """A hash of everything that the result for a unit depends on, except the location of the project's folder."""
    rule = subprocess.run([unit.compiler, *unit.options, "-M", "-MT", "unit", str(unit.path)], cwd=ROOT, text=True,
                          stdout=subprocess.PIPE, check=True).stdout
    files = shlex.split(rule.replace("\\\n", " "))[1:]
    parts = [tool, *(option.replace(str(ROOT), "") for option in unit.options)]
    for name in files:
        path = Path(ROOT, name)
        parts += [str(path).removeprefix(str(ROOT)), digest_of(path)]
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()


def findings_of(unit: Unit, verdict: Path | None, later: set[Path]) -> tuple[str, bool]:
    """The findings of clang-tidy in a unit's files of src/ and of `later`, and whether the result was known before."""
    if verdict and verdict.exists():
        verdict.touch()
        return "", True
    shown = "|".join(re.escape(str(path)) for path in (f"{ROOT}/src/", *later))
    result = subprocess.run([CLANG_TIDY, "--quiet", f"--header-filter=^({shown})", str(unit.path), "--", *unit.options],
                            cwd=ROOT, text=True, capture_output=True, check=False)
    if result.returncode != 0:
        return result.stdout or result.stderr, False
    if verdict:
        verdict.touch()
    return "", False


def prepare(verdicts: Path) -> None:
    verdicts.mkdir(parents=True, exist_ok=True)
    newest = max((path.stat().st_atime for path in verdicts.iterdir()), default=0)
    for path in verdicts.iterdir():
        if path.stat().st_atime < newest - KEPT_SECONDS:
            path.unlink(missing_ok=True)


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("build", type=Path)
    parser.add_argument("--changed", action="store_true")
    parser.add_argument("--cache", type=Path)
    arguments = parser.parse_args()
    if arguments.cache:
        prepare(arguments.cache)
    version = subprocess.run([CLANG_TIDY, "--version"], text=True, stdout=subprocess.PIPE, check=True).stdout
    tool = version + (ROOT / ".clang-tidy").read_text()
    build, later = arguments.build.resolve(), later_files()
    # The headers of src/ are read with its sources.
    files = {path for path in files_in("src") if arguments.changed or path.suffix == ".cpp"} | later
    units = units_reading(files & changed_files() if arguments.changed else files, units_of(build), build / "read")
    # Check the largest units first, so that all processors end at about the same time.
    units.sort(key=lambda unit: -sum(source.stat().st_size for source in sources_of(unit.path)))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        verdicts = list(pool.map(lambda unit: Path(arguments.cache, key_of(unit, tool)) if arguments.cache else None, units))
        answers = list(pool.map(lambda unit, verdict: findings_of(unit, verdict, later), units, verdicts))
    findings = [text for text, _ in answers if text]
    print("\n".join(findings))
    print(f"clang-tidy: {len(units)} units, {sum(known for _, known in answers)} of them known to be good, "
          f"{len(findings)} with findings")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
