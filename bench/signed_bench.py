#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures four signers on this machine, and the same four nodes with a mined network. Needs Debian's python3-nacl."""
import argparse
import base64
import hashlib
import json
import os
import re
import statistics
import struct
import subprocess
import tempfile
import time
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from measured_node import Node
from nacl.signing import SigningKey
from serving_bench import address_of

PAYERS = 5_000
BATCH = 500
COIN, AMOUNT, FEE = 100_000_000, 1_000_000, 1_000
PASSWORD = ("--password-file", "password")


def tagged(tag: str, message: bytes) -> bytes:
    return hashlib.sha256(hashlib.sha256(f"bezant/{tag}".encode()).digest() * 2 + message).digest()


class Payer:
    coin: bytes

    def __init__(self) -> None:
        self.key = SigningKey.generate()
        self.owner = tagged("public-key", bytes(self.key.verify_key))
        self.units = COIN

    def pay(self, genesis: bytes, payee: bytes) -> str:
        spent = struct.pack("<Q", self.units) + self.owner
        self.units -= AMOUNT + FEE
        head = struct.pack("<IB", 1, 1) + self.coin + bytes(self.key.verify_key)
        tail = struct.pack("<BQ32sQ32sI", 2, self.units, self.owner, AMOUNT, payee, 0)
        self.coin = tagged("transaction-id", head + tail) + bytes(4)
        return (head + bytes(self.key.sign(tagged("signature", genesis + head + tail + spent)).signature) + tail).hex()


def call_each(node: Node, method: str, calls: list[list[object]]) -> list[Any]:
    address, cookie = ((Path(node.folder) / name).read_text().strip() for name in ("rpc.address", ".cookie"))
    connection = HTTPConnection(address)
    body = [{"jsonrpc": "2.0", "id": 0, "method": method, "params": each} for each in calls]
    connection.request("POST", "/", json.dumps(body), {"Authorization": "Basic " + base64.b64encode(cookie.encode()).decode()})
    return [each.get("result") for each in json.load(connection.getresponse())]


def call(node: Node, method: str, *arguments: object) -> Any:
    return call_each(node, method, [list(arguments)])[0]


class Club:
    """Four nodes that are all connected. The first makes the blocks, the second serves wallets, the last gets the payments."""

    def __init__(self, program: str, folder: Path, is_signed: bool) -> None:
        self.program, self.folder, self.payers = program, folder, [Payer() for _ in range(PAYERS)]
        rules = [f"--signer={i}.key" for i in range(4)] if is_signed else ["--block-seconds=1", "--hash-rate=10000"]
        self.run("network", "create", "club.toml", *rules, *(f"--owner={address_of(each.owner)}=1" for each in self.payers))
        self.nodes: list[Node] = []
        peers: list[str] = []
        for i in range(4):
            role = [f"--sign={folder}/{i}.key"] if is_signed else ["--mine=1", "--hash-rate=10000"] * (i == 0)
            serving = ["--index", "--serve-wallets=127.0.0.1:0"] * (i == 1)
            self.nodes.append(Node(program, folder / str(i), f"--network={folder}/club.toml", "--no-advertise", *role, *serving,
                                   *peers))
            genesis = self.nodes[i].call("getblockhash", 0).strip()
            peers.append("--connect=" + re.findall(r"listening at (\S+)", (folder / f"{i}.log").read_text())[0])
        self.genesis = bytes.fromhex(genesis)[::-1]
        allocation = bytes.fromhex(call(self.nodes[0], "getblock", genesis)["tx"][0])[::-1]
        for i, payer in enumerate(self.payers):
            payer.coin = allocation + struct.pack("<I", i)
        while any(call(node, "getblockchaininfo")["state"] != "up_to_date" for node in self.nodes):
            time.sleep(0.1)

    def run(self, *words: str) -> str:
        return subprocess.run([self.program, *words], cwd=self.folder, text=True, capture_output=True, check=True).stdout

    def payments_a_second(self, count: int) -> float:
        """One burst, in which each payer's payments are a chain. What the node refuses for its length comes again in a second."""
        payments = [self.payers[i % PAYERS].pay(self.genesis, os.urandom(32)) for i in range(count)]
        entry, began = self.nodes[-1], time.monotonic()
        while payments:
            taken = [result for at in range(0, len(payments), BATCH)
                     for result in call_each(entry, "sendrawtransaction", [[each] for each in payments[at:at + BATCH]])]
            payments = [payment for payment, result in zip(payments, taken) if result is None]
            time.sleep(1 if payments else 0)
        while call(entry, "getmempoolinfo")["size"] or len({call(node, "getbestblockhash") for node in self.nodes}) > 1:
            time.sleep(0.02)
        seconds = time.monotonic() - began
        assert call(entry, "gettxoutsetinfo")["txouts"] >= PAYERS + count, "all are confirmed"
        return count / seconds

    def seconds_until_final(self) -> list[float]:
        """The payee repeats `bezant wallet history`, so the times include its starts."""
        (self.folder / "password").write_text("a benchmark\n")
        server = re.findall(r"wallets.*?(127\.0\.0\.1:\d+)", (self.folder / "1.log").read_text())[0]
        self.run("wallet", "create", "mia.bzw", "--server", server, *PASSWORD)
        owner = bytes.fromhex(call(self.nodes[0], "validateaddress", self.run("wallet", "address", "mia.bzw").strip())["owner"])
        times = []
        for payer in self.payers[:51]:
            time.sleep(0.5)
            began = time.monotonic()
            paid = call(self.nodes[-1], "sendrawtransaction", payer.pay(self.genesis, owner))
            while not any(each["txid"] == paid and each["final"]
                          for each in json.loads(self.run("wallet", "history", "--json", "--wallet", "mia.bzw"))):
                pass
            times.append(time.monotonic() - began)
        return times

    def usage(self) -> tuple[float, int, int]:
        """Returns the processor seconds of all nodes, the bytes of their stores, and the height."""
        ticks = sum(int(each) for node in self.nodes for each in Path(f"/proc/{node.process.pid}/stat").read_text().split()[13:15])
        return (ticks / os.sysconf("SC_CLK_TCK"), sum(each.stat().st_size for each in self.folder.glob("*/store/*")),
                call(self.nodes[0], "getblockcount"))

    def stop(self) -> None:
        for node in self.nodes:
            node.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda name: str(Path(name).resolve()))
    parser.add_argument("--payments", type=int, default=150_000)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--idle-seconds", type=int, default=60)
    flags = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        club = Club(flags.program, Path(folder), is_signed=True)
        times = club.seconds_until_final()
        print(f"until final in a light wallet: median {1000 * statistics.median(times):.0f} ms, target 250; "
              f"longest {1000 * max(times):.0f} ms")
        before = club.usage()
        time.sleep(flags.idle_seconds)
        seconds, size, blocks = (end - start for end, start in zip(club.usage(), before))
        print(f"idle, all four: {seconds / flags.idle_seconds:.2%} of a core, target 1%; "
              f"{size} bytes and {blocks} blocks, target 0")
        club.stop()
    rates: dict[bool, list[float]] = {True: [], False: []}
    for is_signed in [True, False] * flags.runs:
        with tempfile.TemporaryDirectory() as folder:
            club = Club(flags.program, Path(folder), is_signed)
            rates[is_signed].append(club.payments_a_second(flags.payments))
            club.stop()
    signed, mined = (statistics.median(each) for each in rates.values())
    print(f"payments a second: {signed:.0f} signed, {mined:.0f} mined; ratio {signed / mined:.2f}, target 0.8")


if __name__ == "__main__":
    main()
