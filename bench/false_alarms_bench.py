#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Counts how often a run that is as asked warns that it is not, or withholds its theory. Usage: false_alarms_bench.py PROGRAM"""
import sqlite3
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path

TARGET = 1 / 1_000
SHORT_RACE = "workload.blocks = 100\nworkload.payments_max = 10"
STREAM = 'workload.kind = "stream"\nnetwork.proof_of_work = "sampled"\nworkload.blocks = 30\n'
LONG = STREAM.replace("30", "150") + 'workload.payments_per_1000_seconds = 10\ntopology.generator = "complete"\n'
CHURN = 'churn.until = "3 h"\nchurn.online_mean = "10 min"\nchurn.offline_mean = "10 min"\n'
ASERT = 'network.schedule = "asert"\nnetwork.block_interval_seconds = 60\n'
SIGNED_STREAM = ('workload.kind = "stream"\nworkload.duration = "1 h"\nworkload.payments_per_1000_seconds = 10\nfault = []\n'
                 'topology.generator = "complete"\n')
# Scenario, seeds and settings. Short runs are the harder case, because their counts are small.
CASES = [
    ("classroom", 500, 'network.proof_of_work = "sampled"'),
    ("classroom", 300, STREAM + "workload.payments_per_1000_seconds = 2000"),
    ("classroom", 500, STREAM + 'network.schedule = "asert"\nnetwork.block_interval_seconds = 60\nmining.law = "zipf:1"'),
    ("classroom", 300, LONG + CHURN),
    ("classroom", 300, LONG + CHURN + ASERT),
    ("classroom", 300, LONG + "hash_rate = [{at = 60, factor = 0.5}, {at = 200, participants = [1], factor = 8}]"),
    ("classroom", 300, LONG + ASERT + "hash_rate = [{at = 600, factor = 0.5}]"),
    ("stormy", 100, ""),
    ("internet", 1_000, "participants = 100\nworkload.blocks = 100"),
    ("selfish", 500, SHORT_RACE),
    ("selfish", 1_000, 'model = "relay"\nrelay.block_bytes = 1000\nworkload.blocks = 100'),
    ("stubborn", 300, SHORT_RACE + "\nattack.gamma = 0"),
    ("majority", 1_000, ""),
    ("partition", 500, ""),
    ("race", 300, ""),
    ("finney", 300, ""),
    ("vector76", 300, ""),
    ("withholding", 200, ""),
    ("empty-blocks", 100, "workload.blocks = 50"),
    ("flood", 100, ""),
    ("signed", 300, ""),
    ("signed", 200, SIGNED_STREAM + CHURN),
    ("double-sign", 100, ""),
    ("censor", 100, "attack.signers = 2"),
]


def count_alarms(program: str, scenario: str, seeds: int, settings: str) -> tuple[int, int]:
    """Returns how many runs have a deviation, and how many have no theory."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "plan.toml").write_text(f'scenario = "{scenario}"\nseeds = {seeds}\n[set]\n{settings}\n')
        subprocess.run([program, "sweep", "plan.toml", "--out", "out"], cwd=folder, capture_output=True, check=True)
        with closing(sqlite3.connect(Path(folder, "out", "results.sqlite"))) as results:
            warned, withheld = (results.execute(f"SELECT count(DISTINCT number) FROM {table}").fetchone()[0]
                                for table in ("deviations", "no_theory"))
    return warned, withheld


def main(program: str) -> None:
    runs = alarms = 0
    for scenario, seeds, settings in CASES:
        warned, withheld = count_alarms(program, scenario, seeds, settings)
        print(f"{scenario:14}{seeds:6} runs, {warned} with a deviation, {withheld} without theory", flush=True)
        runs, alarms = runs + seeds, alarms + warned + withheld
    verdict = "met" if alarms <= TARGET * runs else "not met"
    print(f"{alarms} false alarms in {runs} runs; target at most 1 in {1 / TARGET:.0f}: {verdict}")


if __name__ == "__main__":
    main(str(Path(sys.argv[1]).resolve()))
