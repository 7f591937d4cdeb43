#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Compares runs of 500 full nodes with few and with ten times as many empty blocks. Usage: long_runs_bench.py PROGRAM"""
import os
import statistics
import subprocess
import sys

BLOCKS = 500
PAIRS = 3


def cost_of(program: str, blocks: int) -> tuple[float, float]:
    """Returns the seconds of CPU time and the megabytes of one run."""
    run = subprocess.Popen([program, "simulate", "hundred", "--json", "--participants=500", f"--set=workload.blocks={blocks}",
                            "--set=workload.payments_per_1000_seconds=0"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(run.pid, 0)
    if status != 0:
        sys.exit(f"the run of {blocks} blocks has failed")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1_024


def main(program: str) -> None:
    pairs = [(cost_of(program, BLOCKS), cost_of(program, 10 * BLOCKS)) for _ in range(PAIRS)]
    for index, (what, target) in enumerate([("s of CPU time", 11), ("MB", 1.5)]):
        short, long = (statistics.median(pair[side][index] for pair in pairs) for side in (0, 1))
        ratio = statistics.median(pair[1][index] / pair[0][index] for pair in pairs)
        print(f"{short:.1f} and {long:.1f} {what}: {ratio:.2f} times; target {target}: {'met' if ratio <= target else 'not met'}")


if __name__ == "__main__":
    main(sys.argv[1])
