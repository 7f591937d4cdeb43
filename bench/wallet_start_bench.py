#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures a node from its start to its first answer and its end, with a miner's wallet and without, in pairs of runs."""
import argparse
import statistics
import subprocess
import tempfile
from pathlib import Path

from measured_node import Cost, Node


def mine_rewards(program: str, folder: Path, rewards: int) -> None:
    wallet, password = folder / "miner.bzw", folder / "password"
    password.write_text("correct horse\n")
    subprocess.check_output([program, "wallet", "create", wallet, "--network", "local", "--password-file", password])
    node = Node(program, folder / "node", "--wallet", str(wallet))
    node.mine_up_to(rewards, node.call("getnewaddress").strip())
    node.call("getnewaddress")  # waits until the wallet has read all blocks
    node.stop()


def start(program: str, folder: Path, method: str, *flags: str) -> Cost:
    node = Node(program, folder / "node", *flags)
    node.call(method)
    return node.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--rewards", type=int, default=200_000)
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--chain", type=Path, help="keep chain and wallet in this folder, for the next run")
    flags = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        folder = flags.chain or Path(temporary, "chain")
        if not folder.exists():
            folder.mkdir()
            mine_rewards(flags.program, folder, flags.rewards)
        times, sizes = [], []
        for _ in range(flags.pairs):
            miner = start(flags.program, folder, "getbalance", "--wallet", str(folder / "miner.bzw"))
            plain = start(flags.program, folder, "getblockcount")
            print(f"with the wallet {miner.seconds:.2f} s, {miner.megabytes:.0f} MB; "
                  f"without {plain.seconds:.2f} s, {plain.megabytes:.0f} MB", flush=True)
            times.append(miner.seconds / plain.seconds)
            sizes.append(miner.megabytes / plain.megabytes)
    print(f"median ratios: processor time {statistics.median(times):.2f}, memory {statistics.median(sizes):.2f} "
          "(target: at most 2.50 each)")


if __name__ == "__main__":
    main()
