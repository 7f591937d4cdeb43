#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures `bezant wallet members` in a club with many members and payments, and in one of ten times that size."""
import argparse
import json
import os
import statistics
import struct
import subprocess
import tempfile
import time
from pathlib import Path

from measured_node import Node
from serving_bench import address_of
from signed_bench import AMOUNT, BATCH, COIN, PASSWORD, Payer, call, call_each, tagged

PAYMENTS_OF_MEMBER = 100
MONEY_OF_MEMBER = 10_000  # so that the flood gate holds nothing
RUNS = 7
SIGN = b"\2\1" + bytes(14)  # its topic


def buy(member: Payer, genesis: bytes, payee: bytes, topic: bytes, units: int) -> str:
    """Returns a payment of a wallet's shape."""
    spent = struct.pack("<Q", member.units) + member.owner
    member.units -= units
    head = struct.pack("<IB", 1, 1) + member.coin + bytes(member.key.verify_key)
    reference = topic + os.urandom(16)
    tail = struct.pack("<BQ32sQ32sQ32sI", 3, units, payee, 0, reference, member.units, member.owner, 0)
    member.coin = tagged("transaction-id", head + tail) + struct.pack("<I", 2)
    return (head + bytes(member.key.sign(tagged("signature", genesis + head + tail + spent)).signature) + tail).hex()


class Club:
    def __init__(self, program: str, folder: Path, size: int) -> None:
        self.program, self.folder, self.size = program, folder, size
        (folder / "password").write_text("correct horse\n")
        founding = self.run("network", "create", "club.toml", "--name", "Club", "--unit", "Pawn", "--owner", "ada.bzw=100000000",
                            "--signer", "ada.key", *PASSWORD)
        self.node = Node(program, folder / "node", "--network", str(folder / "club.toml"), "--sign", str(folder / "ada.key"),
                         "--wallet", str(folder / "ada.bzw"), "--index", "--serve-wallets", "127.0.0.1:0")
        self.node.call("walletpassphrase", "correct horse", 100_000)
        self.live()
        invitation = call(self.node, "getinvitation")["invitation"]
        self.run("wallet", "restore", "light.bzw", "--server", invitation, *PASSWORD, words=founding.split("\n\n")[1])

    def run(self, *arguments: str, words: str = "") -> str:
        return subprocess.run([self.program, *arguments], cwd=self.folder, input=words, text=True, check=True,
                              capture_output=True).stdout

    def settle(self) -> None:
        while call(self.node, "getmempoolinfo")["size"]:
            time.sleep(0.01)

    def live(self) -> None:
        members, bar = [Payer() for _ in range(self.size)], Payer().owner
        for number, each in enumerate(members):
            call(self.node, "setlabel", address_of(each.owner), f"Member {number}")
        self.run("wallet", "bar", address_of(bar), "--wallet", "ada.bzw", *PASSWORD)
        self.run("wallet", "register", "--yes", "--wallet", "ada.bzw", *PASSWORD)
        for at in range(0, self.size, BATCH):
            part = members[at:at + BATCH]
            txid = call(self.node, "sendlinks", [f"#to={address_of(each.owner)}&amount={MONEY_OF_MEMBER}" for each in part])
            for number, each in enumerate(part):
                each.coin, each.units = bytes.fromhex(txid)[::-1] + struct.pack("<I", 2 * number), MONEY_OF_MEMBER * COIN
            self.settle()
        genesis = bytes.fromhex(call(self.node, "getblockhash", 0))[::-1]
        for _ in range(PAYMENTS_OF_MEMBER):
            for at in range(0, self.size, BATCH):
                payments: list[list[object]] = [[buy(each, genesis, bar, SIGN, AMOUNT)] for each in members[at:at + BATCH]]
                assert all(call_each(self.node, "sendrawtransaction", payments))
            self.settle()

    def seconds_of_list(self, wallet: str) -> float:
        """A new block comes first, so the command must also catch up, and write its cache."""
        call(self.node, "sendtoaddress", address_of(bytes(32)), 1)
        self.settle()
        start = time.perf_counter()
        members = json.loads(self.run("wallet", "members", "--json", "--wallet", wallet, *PASSWORD))
        seconds = time.perf_counter() - start
        assert [each["balance"] for each in members] == [MONEY_OF_MEMBER - PAYMENTS_OF_MEMBER * AMOUNT / COIN] * self.size
        return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--members", type=int, default=200)
    flags = parser.parse_args()
    program = str(flags.program.resolve())
    with tempfile.TemporaryDirectory() as small, tempfile.TemporaryDirectory() as large:
        clubs = [Club(program, Path(small), flags.members), Club(program, Path(large), 10 * flags.members)]
        for wallet, kind in ("ada.bzw", "the node's wallet"), ("light.bzw", "a light wallet"):
            first = [club.seconds_of_list(wallet) for club in clubs]
            runs = [[club.seconds_of_list(wallet) for club in clubs] for _ in range(RUNS)]
            print(f"{kind}, {flags.members} members, {flags.members * PAYMENTS_OF_MEMBER} payments: {first[0]:.2f} s at first, "
                  f"then {statistics.median(each[0] for each in runs):.2f} s (target: 1 s); ten times the size takes "
                  f"{first[1] / first[0]:.1f} and {statistics.median(each[1] / each[0] for each in runs):.1f} times as long "
                  "(target: 12)", flush=True)
        for club in clubs:
            club.node.stop()


if __name__ == "__main__":
    main()
