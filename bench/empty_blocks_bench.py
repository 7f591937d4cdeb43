#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the processor time of a node that downloads empty blocks, in pairs of runs with the program of a release."""
import argparse
import json
import os
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

NOBODY = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"
GENESIS_TIME = 1_767_225_600


class Node:
    def __init__(self, program: str, folder: Path, *flags: str) -> None:
        self.program, self.folder = program, str(folder)
        self.process = subprocess.Popen(
            [program, "node", "--data", self.folder, "--listen", "127.0.0.1:0", "--rpc-listen", "127.0.0.1:0",
             "--log-file", f"{folder}.log", "--until-input-ends", *flags], stdin=subprocess.PIPE)

    def call(self, *words: object) -> str:
        return subprocess.check_output([self.program, "rpc", "--data", self.folder, "--wait", "60", *map(str, words)], text=True)

    def stop(self) -> float:
        """Returns the seconds of processor time that the node has taken."""
        self.process.terminate()
        usage = os.wait4(self.process.pid, 0)[2]
        return float(usage.ru_utime + usage.ru_stime)


def catch_up(program: str, port: int, blocks: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        node = Node(program, Path(folder, "new"), "--connect", f"127.0.0.1:{port}")
        while int(node.call("getblockcount")) < blocks:
            time.sleep(1)
        return node.stop()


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
        while (height := int(source.call("getblockcount"))) < flags.blocks:
            source.call("setmocktime", GENESIS_TIME + 10 * height)
            source.call("generatetoaddress", min(1_000, flags.blocks - height), NOBODY)
        source.call("setmocktime", 0)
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
