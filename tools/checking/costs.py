# SPDX-License-Identifier: Apache-2.0
"""Estimates what a step would have cost with empty caches, on the machine that the budgets are for.

Work that a cache can spare leaves a cost file: the output of Bash's `times`, or one time in that form. A step lists the cost
files of all that it needed. Those that are older than the step stand for work that it was spared.
"""
import os
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

CORES = 2
# The processor time of the compiler in `slowness`, on a core of the budgets' machine.
REFERENCE_SECONDS = 1.7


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


def spared_seconds(files: Iterable[Path], began: float) -> float:
    """The sum of the processor times in the cost files that were written before this Unix time."""
    texts = [file.read_text() for file in files if file.is_file() and file.stat().st_mtime < began]
    return sum(60 * int(minutes) + float(seconds) for minutes, seconds in re.findall(r"(\d+)m([\d.]+)s", " ".join(texts)))


def from_nothing(elapsed: float, processor: float, spared: float, slower: float) -> float:
    """The seconds on the budgets' machine. Only computing is scaled: waiting takes the same time everywhere."""
    waited = max(0.0, elapsed - processor / min(CORES, len(os.sched_getaffinity(0))))
    return waited + (processor + spared) / CORES / slower
