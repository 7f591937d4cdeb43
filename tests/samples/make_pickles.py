#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Pickles results of the package `bezant` that Python finds. Usage: make_pickles.py FILE"""
import pickle
import sys

import bezant


def main(path: str) -> None:
    run = bezant.simulate(seed=7, network=[("Anna", "Ben"), ("Ben", "Cleo"), ("Cleo", "Dora")],
                          settings={"workload.rounds": 2, "attack.kind": "double-spend", "attack.attacker": 3})
    amounts = [int(amount) for amount in run.payments["amount"]]  # so the run holds one DataFrame, too
    world = bezant.World(seed=7)
    world.run_for("1 min")
    try:
        bezant.simulate(settings={"fault": [{"kind": "disconnect", "at": "5 s", "participants": [2], "neighbour": 3}]})
    except bezant.RunError as error:
        results = {"run": run, "digest": run.digest, "amounts": amounts, "block": world["Bob"].tip, "error": error}
    with open(path, "wb") as file:
        pickle.dump(results, file)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
