# SPDX-License-Identifier: Apache-2.0
"""Reads steps.toml, and lists and hashes the sources."""
import hashlib
import os
import subprocess
import tomllib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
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
    budget: int = 0
    packages: str = ""
    tests: Sequence[str] = ()
    paths: Sequence[str] = ()

    def is_in(self, level: str) -> bool:
        return self.level in LEVELS[:LEVELS.index(level) + 1]

    def files_among(self, names: Iterable[str]) -> list[str]:
        """The files whose change selects the step. Without paths, these are all."""
        patterns = [*self.paths, *TABLES["common_paths"]] if self.paths else ["*"]
        return [name for name in names if any(fnmatchcase(name, pattern) for pattern in patterns)]


TABLES = tomllib.loads(Path(__file__).with_name("steps.toml").read_text())
BUDGETS: dict[str, int] = TABLES["budgets"]
STEPS = {name: Step(name, **table) for name, table in TABLES["steps"].items()}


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


def digest_of(names: Iterable[str]) -> str:
    """A hash of these files' names, contents and rights to be run."""
    digest = hashlib.sha256()
    for name in names:
        digest.update(os.fsencode(name) + bytes([os.access(ROOT / name, os.X_OK)]))
        digest.update(hashlib.sha256((ROOT / name).read_bytes()).digest())
    return digest.hexdigest()
