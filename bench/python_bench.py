#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the speed of the package for Python beside its targets. Usage: python_bench.py PROGRAM"""
import json
import resource
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any

import bezant

PAIRS = 5
CASES: list[tuple[str, dict[str, Any]]] = [
    ("classroom", {}),
    ("selfish", {}),
    ("hundred", {}),
    ("iblock-30", {"workload.duration": "6 h"}),
    ("internet", {}),
    ("ten-thousand", {"workload.duration": "20 min"}),
]
STEPS = 300
STEPPED = {"workload.kind": "stream", "workload.blocks": 1, "workload.payments_per_1000_seconds": 500,
           "network.proof_of_work": "sampled", "network.block_interval_seconds": 10}
READERS: dict[str, Callable[[bezant.World], object]] = {
    "balance": lambda world: [who.balance for who in world],
    "spendable": lambda world: [who.spendable for who in world],
    "participants": lambda world: world.participants,
}


def processor_seconds(who: int) -> float:
    usage = resource.getrusage(who)
    return usage.ru_utime + usage.ru_stime


def pair_of(program: str, scenario: str, settings: dict[str, Any]) -> tuple[float, float]:
    """Returns the processor time of the program and of `simulate` for the same run."""
    flags = [f"--set={key}={value}" for key, value in settings.items()]
    before = processor_seconds(resource.RUSAGE_CHILDREN), processor_seconds(resource.RUSAGE_SELF)
    printed = subprocess.run([program, "simulate", scenario, "--json", *flags], check=True, stdout=subprocess.PIPE).stdout
    if bezant.simulate(scenario, settings=settings, progress=False).digest != json.loads(printed)["digest"]:
        sys.exit(f"{program} is of another version: its run of {scenario} differs")
    return processor_seconds(resource.RUSAGE_CHILDREN) - before[0], processor_seconds(resource.RUSAGE_SELF) - before[1]


def steps_a_second(steps: int, **arguments: Any) -> float:
    import gymnasium

    with gymnasium.make("bezant/Mining-v0", share=0.35, gamma=0.5, blocks=2 * steps, **arguments) as env:
        env.reset(seed=1)
        started = time.process_time()
        for step in range(steps):
            env.step(step % 4)
        return steps / (time.process_time() - started)


def seconds_of_steps(steps: int, read: Callable[[bezant.World], object]) -> float:
    """Returns the processor time of so many steps of a world, each of which has a block and five payments on average."""
    world = bezant.World(settings=STEPPED, progress=False)
    started = time.process_time()
    for _ in range(steps):
        world.run_for(10)
        read(world)
    return time.process_time() - started


def print_growth() -> None:
    for name, read in READERS.items():
        seconds_of_steps(1, read)  # imports pandas
        ratio = statistics.median(seconds_of_steps(10 * STEPS, read) / seconds_of_steps(STEPS, read) for _ in range(3))
        print(f"world {name:<16} {10 * STEPS:,} steps take {ratio:.1f} times as long as {STEPS:,}; "
              f"target at most 12: {'met' if ratio <= 12 else 'missed'}", flush=True)


def main(program: str) -> None:
    for scenario, settings in CASES:
        pairs = [pair_of(program, scenario, settings) for _ in range(PAIRS)]
        ratio = statistics.median(module / whole for whole, module in pairs)
        print(f"simulate {scenario:<13} {ratio:.2f} times the program's {statistics.median(whole for whole, _ in pairs):.2f} s; "
              f"target at most 1.1: {'met' if ratio <= 1.1 else 'missed'}", flush=True)
    ideal = statistics.median(steps_a_second(100_000) for _ in range(PAIRS))
    print(f"ideal network          {ideal:,.0f} steps/s; target at least 30,000: {'met' if ideal >= 30_000 else 'missed'}")
    simulated = statistics.median(steps_a_second(3_000, scenario="selfish") for _ in range(PAIRS))
    print(f"simulated network      {simulated:,.0f} steps/s")
    print_growth()


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
