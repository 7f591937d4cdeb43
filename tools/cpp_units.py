# SPDX-License-Identifier: Apache-2.0
"""Chooses the C++ files that tidy.py and gcc_warnings.py check, joins them into units, and remembers the units that were good.

A tool spends most of its time on headers, so it reads many sources as one unit (BEZANT_UNITY). The cache has a verdict for each
unit without findings. That file's name is a hash of everything that the result depends on: the tool, the compiler's options,
and all files that the unit includes, also from the system.
"""
import argparse
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# Verdicts that were not used for this long are deleted.
KEPT_SECONDS = 30 * 24 * 3600


@dataclass(frozen=True)
class Unit:
    """A file that a tool checks, with everything that it includes."""
    path: Path
    compiler: str
    options: tuple[str, ...]


def read_arguments(description: str) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("build", type=lambda name: Path(name).resolve(), help="the folder of compile_commands.json")
    parser.add_argument("--since", metavar="COMMIT", help="check only the files that differ from this commit")
    parser.add_argument("--cache", type=Path, help="the folder of the verdicts")
    return parser.parse_args()


def units_of(build: Path) -> list[Unit]:
    """The units of a build that have sources of the project."""
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        path = Path(entry["directory"], entry["file"]).resolve()
        if not path.is_file() or not sources_of(path):
            continue
        words = shlex.split(entry["command"])
        first = next(place for place, word in enumerate(words) if "++" in Path(word).name)
        options, rest = [], iter(words[first + 1:])
        for word in rest:
            if word in ("-o", "-c"):
                next(rest)
            else:
                options.append(word)
        units.append(Unit(path, words[first], tuple(options)))
    return units


def sources_of(unit: Path) -> list[Path]:
    """The sources of a unit: the file itself or, if it was generated, the sources that it includes."""
    if unit.is_relative_to(ROOT / "build"):
        names = [line.split('"')[1] for line in unit.read_text().splitlines() if line.startswith('#include "')]
        return [path for name in names for path in (ROOT / "src" / name, ROOT / name) if path.suffix == ".cpp" and path.is_file()]
    return [unit]


def git_files(verb: str, *words: str) -> set[Path]:
    done = subprocess.run(["git", verb, "-z", *words], cwd=ROOT, text=True, capture_output=True, check=False)
    if done.returncode != 0:
        sys.exit("This check needs the project's history. Run it in a clone; in a shallow one, run `git fetch --unshallow` first.")
    return {ROOT / name for name in done.stdout.split("\0") if name.endswith((".cpp", ".hpp"))}


def files_in(*folders: str) -> set[Path]:
    return {path for folder in folders for path in (ROOT / folder).rglob("*.[ch]pp") if "node_modules" not in path.parts}


@cache
def included_by(source: Path) -> set[Path]:
    """The project's headers that a file includes directly."""
    names = re.findall(r'(?m)^#include "(.+)"', source.read_text())
    return {folder / name for name in names for folder in (ROOT / "src", ROOT) if (folder / name).is_file()}


def reached_from(sources: Iterable[Path]) -> set[Path]:
    """The project's headers that these files include, also through other headers."""
    found: set[Path] = set()
    while sources := {header for source in sources for header in included_by(source)} - found:
        found |= sources
    return found


def changed_among(files: set[Path], commit: str | None) -> set[Path]:
    """Those of the files that are new or differ from the commit; all without a commit. Templates are checked only where they
    are used, so each header comes with the nearest source that includes it, unless a changed source does."""
    if commit is None:
        return files
    changed = files & (git_files("diff", "--name-only", commit, "--") | git_files("ls-files", "--others", "--exclude-standard"))
    sources = sorted(file for file in files if file.suffix == ".cpp")
    for header in sorted(file for file in changed if file.suffix == ".hpp"):
        users = ([source for source in sources if header in included_by(source)]
                 or [source for source in sources if header in reached_from([source])])
        if users and changed.isdisjoint(users):
            changed.add(max(users, key=lambda source: nearness(header, source)))
    return changed


def nearness(header: Path, source: Path) -> tuple[int, bool]:
    return len(os.path.commonpath([header, source])), header.stem == source.stem


def units_reading(files: set[Path], units: list[Unit], folder: Path) -> list[Unit]:
    """Units that read these files and no other sources; smaller ones are written to the folder. A header that none of
    these sources includes is read with the largest of the units whose sources lie nearest to it."""
    sources = {unit: sources_of(unit.path) for unit in units}
    read = {unit: [source for source in sources[unit] if source in files] for unit in units}
    included = reached_from(file for file in files if file.suffix == ".cpp")
    for header in sorted(file for file in files - included if file.suffix == ".hpp"):
        nearest = max(units, key=lambda unit: (max(nearness(header, each) for each in sources[unit]), len(sources[unit])))
        read[nearest].append(header)
    found = []
    for unit in units:
        if read[unit] == sources[unit]:
            found.append(unit)
        elif read[unit]:
            path = folder / unit.path.relative_to(ROOT).with_suffix(".unit.cpp")
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("".join(f'#include "{file.relative_to(ROOT)}"\n' for file in read[unit]))
            found.append(Unit(path, unit.compiler, (*unit.options, f"-I{ROOT}")))
    return found


@cache
def digest_of(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def key_of(unit: Unit, tool: str) -> str | None:
    """A hash of everything that the result for a unit depends on, except the location of the project's folder. None if the
    preprocessor fails; the tool will then say why."""
    rule = subprocess.run([unit.compiler, *unit.options, "-M", "-MT", "unit", str(unit.path)], cwd=ROOT, text=True,
                          capture_output=True, check=False)
    if rule.returncode != 0:
        return None
    parts = [tool, *(option.replace(str(ROOT), "") for option in unit.options)]
    for name in shlex.split(rule.stdout.replace("\\\n", " "))[1:]:
        path = Path(ROOT, name)
        parts += [str(path).removeprefix(str(ROOT)), digest_of(path)]
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()


def findings_of(unit: Unit, command: Callable[[Unit], list[str]], tool: str, verdicts: Path | None) -> tuple[str, bool]:
    """What the command prints if it fails for a unit, and whether the result was known before."""
    verdict = verdicts / key if verdicts and (key := key_of(unit, tool)) else None
    if verdict and verdict.exists():
        verdict.touch()
        return "", True
    result = subprocess.run(command(unit), cwd=ROOT, text=True, capture_output=True, check=False)
    if result.returncode != 0:
        return result.stdout or result.stderr or f"{unit.path}: {result.args[0]} ended with {result.returncode}", False
    if verdict:
        verdict.touch()
    return "", False


def prepare(verdicts: Path) -> None:
    verdicts.mkdir(parents=True, exist_ok=True)
    newest = max((path.stat().st_atime for path in verdicts.iterdir()), default=0)
    for path in verdicts.iterdir():
        if path.stat().st_atime < newest - KEPT_SECONDS:
            path.unlink(missing_ok=True)


def check(name: str, units: list[Unit], command: Callable[[Unit], list[str]], tool: str, verdicts: Path | None) -> int:
    """Runs the command for each unit, prints the findings, and returns the exit code. `tool` has the version and the settings."""
    if verdicts:
        prepare(verdicts)
    # The largest units come first, so that all processors end at about the same time.
    units = sorted(units, key=lambda unit: -sum(source.stat().st_size for source in sources_of(unit.path)))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        answers = list(pool.map(lambda unit: findings_of(unit, command, tool, verdicts), units))
    findings = [text for text, _ in answers if text]
    print("\n".join(findings))
    print(f"   {name}: {len(units)} units, {sum(known for _, known in answers)} of them known to be good, "
          f"{len(findings)} with findings")
    return 1 if findings else 0
