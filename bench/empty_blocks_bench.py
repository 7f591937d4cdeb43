#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the processor time of a node that downloads empty blocks, in pairs of runs with the program of a release."""
import argparse
import json
import statistics
import tempfile
import time
from pathlib import Path

from measured_node import Node

NOBODY = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"


def catch_up(program: str, port: int, blocks: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        node = Node(program, Path(folder, "new"), "--connect", f"127.0.0.1:{port}")
        while int(node.call("getblockcount")) < blocks:
            time.sleep(1)
        return node.stop().seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("released", help="the program of commit becb13a")
    parser.add_argument("--blocks", type=int, default=200_000)
    parser.add_argument("--pairs", type=int, default=3)
    parser.add_argument("--chain", type=Path, help="keep the mined chain in this folder, for the next run")
    flags = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        source = Node(flags.program, flags.chain or Path(folder, "source"))
        height = source.mine_up_to(flags.blocks, NOBODY)
        port = json.loads(source.call("getnetworkinfo"))["localaddresses"][0]["port"]
        ratios = []
        for _ in range(flags.pairs):
            new, old = (catch_up(program, port, height) for program in (flags.program, flags.released))
            print(f"{height} blocks: {new:.1f} s, released {old:.1f} s", flush=True)
            ratios.append(new / old)
        source.stop()
    print(f"median ratio {statistics.median(ratios):.2f} (target: at most 0.50)")


if __name__ == "__main__":
    main()
