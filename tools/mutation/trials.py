# SPDX-License-Identifier: Apache-2.0
"""Runs single tests: without a mutant to see which mutants they reach, and with one to see whether they fail."""
import hashlib
import json
import os
import subprocess
import sys
import tempfile
import time
from concurrent.futures import Executor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

TORTURE_SEEDS = 40
NEIGHBOURS = 25  # mutants on each side of one, mostly of its file
SURVEY_SECONDS_MAX = 900
MEMORY_BYTES_MAX = 8 << 30
LIST_METHODS = """import importlib, os, sys, unittest
sys.path.insert(0, os.path.dirname(sys.argv[1]))
for suite in unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module(os.path.basename(sys.argv[1])[:-3])):
    for test in suite:
        print(test.id().split(".", 1)[1])"""


@dataclass(frozen=True)
class Test:
    name: str
    command: tuple[str, ...]
    version: str = ""  # changes with the programs that it runs
    environment: tuple[str, ...] = ()


@dataclass(frozen=True)
class Reach:
    """What a test does without a mutant."""
    test: Test
    seconds: float
    mutants: frozenset[int]


@dataclass(frozen=True)
class Verdict:
    caught_by: str | None
    tried: int
    reaching: int


@cache
def digest_of(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()[:16]


def output_of(command: list[str], environment: tuple[str, ...] = ()) -> str:
    return subprocess.run(["env", *environment, *command], text=True, stdout=subprocess.PIPE, check=True).stdout


def unit_tests(program: Path) -> list[Test]:
    names, suite = [], ""
    for line in output_of([str(program), "--gtest_list_tests"]).splitlines():
        if line.startswith("  "):
            names.append(suite + line.split()[0])
        elif line:
            suite = line.split()[0]
    return [Test(f"{program.name} {name}", (str(program), f"--gtest_filter={name}"), digest_of(program)) for name in names]


def tests_of(build: Path) -> list[Test]:
    """Each unit test, each functional test, and the first seeds of torture."""
    tests = []
    for listed in json.loads(output_of(["ctest", "--test-dir", str(build), "--show-only=json-v1"]))["tests"]:
        if listed["name"].startswith("unit."):
            tests += unit_tests(Path(listed["command"][0]))
        elif listed["name"].startswith("functional."):
            python, script, *_ = listed["command"]
            environment = tuple(next(each["value"] for each in listed["properties"] if each["name"] == "ENVIRONMENT"))
            environment += (f"PYTHONPATH={build.parent.parent / 'tests/functional'}", "SEED=1")
            version = digest_of(build / "bezant") + digest_of(Path(script))
            tests += [Test(f"{Path(script).name} {method}", (python, script, method), version, environment)
                      for method in output_of([python, "-c", LIST_METHODS, script], environment).split()]
    torture = build / "tests/torture/torture"
    return tests + [Test(f"torture --seed {seed}", (str(torture), "--jobs", "1", "--seed", str(seed)), digest_of(torture))
                    for seed in range(1, TORTURE_SEEDS + 1)]


def confinement() -> list[str]:
    """A mutant may dial anywhere, fill the memory, or leave processes. So a test has a network and processes of its own."""
    as_root = [] if os.geteuid() == 0 else ["--map-root-user"]
    return ["unshare", *as_root, "--net", "--pid", "--mount-proc", "--kill-child",
            "prlimit", f"--data={MEMORY_BYTES_MAX}", "--core=0", "sh", "-c", 'ip link set lo up && "$@"; exit $?', "sh"]


def passes(test: Test, setting: str, seconds_max: float) -> bool:
    """Runs a test with one more variable."""
    memory = "/dev/shm" if "TMPDIR" not in os.environ and os.access("/dev/shm", os.W_OK) else None
    with tempfile.TemporaryDirectory(dir=memory, ignore_cleanup_errors=True) as folder:
        os.chmod(folder, 0o755)
        command = [*confinement(), "env", *test.environment, f"TMPDIR={folder}", setting, *test.command]
        try:
            return subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL, timeout=seconds_max).returncode == 0
        except subprocess.TimeoutExpired:
            return False


def reach_of(test: Test, mutant_count: int, kept: Path) -> Reach | None:
    """Returns None for a test that fails without a mutant. The folder `kept` remembers the others."""
    known = kept / hashlib.sha256(f"{test.name} {test.version}".encode()).hexdigest()[:32]
    if not known.exists():
        with tempfile.NamedTemporaryFile() as reached:
            reached.truncate(mutant_count + 1)
            began = time.monotonic()
            if not passes(test, f"BEZANT_REACHED={reached.name}", SURVEY_SECONDS_MAX):
                print(f"left out, because it fails without a mutant: {test.name}", file=sys.stderr)
                return None
            found = [time.monotonic() - began, [number for number, byte in enumerate(reached.read()) if byte]]
        known.with_suffix(".new").write_text(json.dumps(found))
        known.with_suffix(".new").replace(known)
    seconds, mutants = json.loads(known.read_text())
    return Reach(test, seconds, frozenset(mutants))


def survey(tests: list[Test], mutant_count: int, kept: Path, pool: Executor) -> list[Reach]:
    kept.mkdir(parents=True, exist_ok=True)
    return [reach for reach in pool.map(lambda test: reach_of(test, mutant_count, kept), tests) if reach]


def try_mutant(number: int, reaches: list[Reach], seconds_max: float) -> Verdict:
    """Runs the tests that reach a mutant, as long as the time allows. Quick tests of its neighbours come first.

    A test catches the mutant if it fails or hangs twice with it, and then passes without it.
    """
    neighbours = frozenset(range(number - NEIGHBOURS, number + NEIGHBOURS))
    reaching = sorted((each for each in reaches if number in each.mutants),
                      key=lambda each: each.seconds * len(each.mutants) / len(each.mutants & neighbours) ** 3)
    tried = 0
    for reach in reaching:
        if reach.seconds > seconds_max:
            continue
        seconds_max -= reach.seconds
        tried += 1
        limit = 10 + 5 * reach.seconds
        if not any(passes(reach.test, f"BEZANT_MUTANT={number}", limit) for _ in range(2)):
            if passes(reach.test, "BEZANT_MUTANT=0", limit):
                return Verdict(reach.test.name, tried, len(reaching))
    return Verdict(None, tried, len(reaching))
