#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy on src/, and skips files that it has found good before.

Usage: tidy.py BUILD [--changed] [--cache FOLDER]

BUILD contains the compile_commands.json of a build with Clang. Its units should include many sources each (BEZANT_UNITY),
because clang-tidy spends most of its time on headers. With --changed only sources and headers are checked that differ from
the last commit or, if there are none, those that the last commit changed.

FOLDER has an empty file for each unit without findings. The file's name is a hash of everything that the result depends on:
the version of clang-tidy, .clang-tidy, the compiler's options, and all files that the unit includes, also from the system.
"""
import argparse
import hashlib
import json
import os
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CLANG_TIDY = "clang-tidy-19"
CHECKED_FOLDERS = ("src",)
# Results that were not used for this long are deleted.
KEPT_SECONDS = 30 * 24 * 3600


@dataclass(frozen=True)
class Unit:
    """A file that clang-tidy checks, with everything that it includes."""
    path: Path
    compiler: str
    options: tuple[str, ...]
    text: str | None = None  # the content to write to the file, if it does not exist yet


def units_of(build: Path) -> list[Unit]:
    """The units of a build that belong to the checked folders, without generated files and without warning options."""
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
    return units


def sources_of(unit: Path) -> list[Path]:
    """The sources of a unit: the file itself or, if it was generated, the sources that it includes."""
    if unit.is_relative_to(ROOT / "build"):
        names = [line.split('"')[1] for line in unit.read_text().splitlines() if line.startswith('#include "')]
        return [path for name in names if (path := ROOT / "src" / name).suffix == ".cpp" and path.is_file()]
    return [unit] if is_checked(unit) else []


def is_checked(path: Path) -> bool:
    return path.relative_to(ROOT).parts[0] in CHECKED_FOLDERS


def changed_files() -> set[Path]:
    """The sources and headers that differ from the last commit or, if there are none, those that it changed."""
    def names(*command: str) -> list[str]:
        return subprocess.run(["git", *command, "--", *CHECKED_FOLDERS], cwd=ROOT, text=True, check=True,
                              stdout=subprocess.PIPE).stdout.splitlines()
    found = names("diff", "--name-only", "HEAD") + names("ls-files", "--others", "--exclude-standard")
    found = found or names("diff", "--name-only", "HEAD~", "HEAD")
    return {ROOT / name for name in found if name.endswith((".cpp", ".hpp")) and (ROOT / name).is_file()}


def units_of_changes(units: list[Unit], build: Path) -> list[Unit]:
    """For each unit with changed sources or headers, a smaller one that includes only these."""
    changed, found = changed_files(), []
    for unit in units:
        sources = sources_of(unit.path)
        folders = {source.relative_to(ROOT).parts[:2] for source in sources}
        beside = {path for path in changed if path.suffix == ".hpp" and path.relative_to(ROOT).parts[:2] in folders}
        read = sorted(changed.intersection(sources) | beside)
        changed -= beside
        if read:
            text = "".join(f'#include "{path}"\n' for path in read)
            found.append(Unit(build / "changed" / unit.path.name, unit.compiler, unit.options, text))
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


def findings_of(unit: Unit, tool: str, verdicts: Path | None) -> tuple[str, bool]:
    """The findings of clang-tidy in a unit, and whether the result was known before."""
    verdict = verdicts / key_of(unit, tool) if verdicts else None
    if verdict and verdict.exists():
        verdict.touch()
        return "", True
    result = subprocess.run([CLANG_TIDY, "--quiet", str(unit.path), "--", *unit.options], cwd=ROOT, text=True,
                            stdout=subprocess.PIPE, stderr=subprocess.PIPE, check=False)
    if result.returncode != 0:
        return result.stdout or result.stderr, False
    if verdict:
        verdict.touch()
    return "", False


def prepare(verdicts: Path) -> None:
    verdicts.mkdir(parents=True, exist_ok=True)
    newest = max((path.stat().st_mtime for path in verdicts.iterdir()), default=0)
    for path in verdicts.iterdir():
        if path.stat().st_mtime < newest - KEPT_SECONDS:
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
    units = units_of(arguments.build.resolve())
    if arguments.changed:
        units = units_of_changes(units, arguments.build.resolve())
        for unit in units:
            unit.path.parent.mkdir(exist_ok=True)
            unit.path.write_text(unit.text or "")
    # Check the largest units first, so that all processors end at about the same time.
    units.sort(key=lambda unit: -sum(source.stat().st_size for source in sources_of(unit.path)))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        answers = list(pool.map(lambda unit: findings_of(unit, tool, arguments.cache), units))
    findings = [text for text, _ in answers if text]
    print("\n".join(findings))
    print(f"clang-tidy: {len(units)} units, {sum(known for _, known in answers)} of them known to be good, "
          f"{len(findings)} with findings")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
