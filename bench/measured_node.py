# SPDX-License-Identifier: Apache-2.0
"""A node, by default on the network local, whose processor time and memory a benchmark measures."""
import os
import subprocess
from pathlib import Path
from typing import NamedTuple

GENESIS_TIME = 1_767_225_600


class Cost(NamedTuple):
    seconds: float  # of the processor
    megabytes: float  # the most that were resident


class Node:
    def __init__(self, program: str, folder: Path, *flags: str, listen: str = "127.0.0.1:0") -> None:
        self.program, self.folder = program, str(folder)
        self.process = subprocess.Popen(
            [program, "node", "--data", self.folder, "--listen", listen, "--rpc-listen", "127.0.0.1:0",
             "--log-file", f"{folder}.log", "--until-input-ends", *flags], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)

    def call(self, *words: object) -> str:
        return subprocess.check_output([self.program, "rpc", "--data", self.folder, "--wait", "60", *map(str, words)], text=True)

    def mine_up_to(self, blocks: int, address: str) -> int:
        """Returns the height, which may have been greater before."""
        while (height := int(self.call("getblockcount"))) < blocks:
            self.call("setmocktime", GENESIS_TIME + 10 * height)
            self.call("generatetoaddress", min(1_000, blocks - height), address)
        self.call("setmocktime", 0)
        return height

    def stop(self) -> Cost:
        self.process.terminate()
        usage = os.wait4(self.process.pid, 0)[2]
        return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1_000)
