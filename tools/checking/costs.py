# SPDX-License-Identifier: Apache-2.0
"""Estimates what a step would have cost with empty caches, on the machine that the budgets are for.

Work that a cache can spare leaves a cost file: the output of Bash's `times`, or one time in that form. A step lists the cost
files of all that it needed. Each counts for the first step that needs it, whichever step did the work.
"""
import os
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

CORES = 2
# The processor time of the compiler in `slowness`, on a core of the budgets' machine.
REFERENCE_SECONDS = 1.5


def processor_seconds() -> float:
    """The processor time of all child processes that have ended."""
    times = os.times()
    return times.children_user + times.children_system


def slowness() -> float:
    """How many times as long as the budgets' machine this one takes now."""
    before = processor_seconds()
    done = subprocess.run(["env", "g++", "-std=c++23", "-fsyntax-only", "-x", "c++", "-"], capture_output=True, check=False,
                          input=b'#include <regex>\nstd::regex pattern{"a"};')
    return (processor_seconds() - before) / REFERENCE_SECONDS if done.returncode == 0 else 1


def listed_in(lists: Iterable[Path]) -> set[Path]:
    """The cost files that these lists name."""
    return {Path(line) for each in lists if each.exists() for line in each.read_text().splitlines()}


def seconds_in(files: Iterable[Path], since: float = 0) -> float:
    """The sum of the processor times in the cost files that were written since this Unix time."""
    texts = [file.read_text() for file in files if file.is_file() and file.stat().st_mtime >= since]
    return sum(60 * int(minutes) + float(seconds) for minutes, seconds in re.findall(r"(\d+)m([\d.]+)s", " ".join(texts)))


def from_nothing(elapsed: float, processor: float, spared: float, slower: float) -> float:
    """The seconds on the budgets' machine. Only computing is scaled: waiting takes the same time everywhere."""
    waited = max(0.0, elapsed - processor / min(CORES, len(os.sched_getaffinity(0))))
    return waited + (processor + spared) / CORES / slower
