# SPDX-License-Identifier: Apache-2.0
"""Reads steps.toml and skips.toml, and lists and hashes the sources."""
import fnmatch
import hashlib
import os
import re
import subprocess
import tomllib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Each level includes those before it.
LEVELS = ("check", "gate", "all")


@dataclass(frozen=True)
class Step:
    """A table of steps.toml, which explains the members."""
    name: str
    about: str
    level: str | None = None
    job: str | None = None
    budget: int = 0
    packages: str = ""
    build: str = ""
    tests: Sequence[str] = ()
    without: Sequence[str] = ()
    paths: Sequence[str] = ("*",)
    always: bool = False
    ahead: bool = False

    def is_in(self, level: str) -> bool:
        return self.level in LEVELS[:LEVELS.index(level) + 1]

    def inputs_among(self, names: Iterable[str]) -> list[str]:
        """The files whose change ends the step's pass."""
        pattern = re.compile("|".join(map(fnmatch.translate, patterns_of([*self.paths, "@common"]))))
        return list(filter(pattern.match, names))


def patterns_of(paths: Iterable[str]) -> list[str]:
    """Replaces each @NAME by the patterns of that group."""
    return [each for path in paths for each in (patterns_of(TABLES["groups"][path[1:]]) if path[0] == "@" else [path])]


TABLES = tomllib.loads(Path(__file__).with_name("steps.toml").read_text())
BUDGETS: dict[str, int] = TABLES["budgets"]
STEPS = {name: Step(name, **table) for name, table in TABLES["steps"].items()}
JOBS = sorted({step.job for step in STEPS.values() if step.job})


def reason_to_skip(case: str) -> str | None:
    """Why the gate may skip this test case, or None if it may not."""
    tables = tomllib.loads(Path(__file__).with_name("skips.toml").read_text())
    allowed: dict[str, str] = tables["always"] | (tables["without_root"] if os.geteuid() != 0 else {})
    return next((reason for pattern, reason in allowed.items() if fnmatch.fnmatchcase(case, pattern)), None)


def git(*words: str) -> str | None:
    """What Git prints, or None if it fails or the sources are no repository."""
    if not (ROOT / ".git").exists():
        return None
    done = subprocess.run(["env", "git", *words], cwd=ROOT, capture_output=True, check=False)
    return os.fsdecode(done.stdout).strip("\n\0") if done.returncode == 0 else None


def source_files() -> list[str]:
    """The files of the project, without those that builds and tests make."""
    if listed := git("ls-files", "-z", "--cached", "--others", "--exclude-standard"):
        return sorted({name for name in listed.split("\0") if (ROOT / name).is_file()})
    names = []
    for folder, folders, files in os.walk(ROOT):
        folders[:] = set(folders) - {".git", ".mypy_cache", "__pycache__", "build", "node_modules"}
        names += [Path(folder, file).relative_to(ROOT).as_posix() for file in files if Path(folder, file).is_file()]
    return sorted(names)


def digest_of(step: Step) -> str:
    """A hash of what the step builds and tests, and of its inputs as they are now: their names, contents and rights to be run."""
    digest = hashlib.sha256(repr((step.packages, step.build, step.tests, step.without)).encode())
    for name in step.inputs_among(source_files()):
        digest.update(os.fsencode(name) + bytes([os.access(ROOT / name, os.X_OK)]))
        digest.update(hashlib.sha256((ROOT / name).read_bytes()).digest())
    return digest.hexdigest()
