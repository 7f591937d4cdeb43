#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures four signers on this machine, beside etcd and the same nodes with a mined network. Needs Debian's python3-nacl."""
import argparse
import base64
import hashlib
import json
import os
import random
import re
import signal
import statistics
import struct
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from etcd_members import EtcdMembers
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


class Caller:
    """One connection to a node."""

    def __init__(self, node: Node) -> None:
        address, cookie = ((Path(node.folder) / name).read_text().strip() for name in ("rpc.address", ".cookie"))
        self.connection = HTTPConnection(address)
        self.headers = {"Authorization": "Basic " + base64.b64encode(cookie.encode()).decode()}

    def call_each(self, method: str, calls: list[list[object]]) -> list[Any]:
        body = [{"jsonrpc": "2.0", "id": 0, "method": method, "params": each} for each in calls]
        self.connection.request("POST", "/", json.dumps(body), self.headers)
        return [each.get("result") for each in json.load(self.connection.getresponse())]


def call_each(node: Node, method: str, calls: list[list[object]]) -> list[Any]:
    return Caller(node).call_each(method, calls)


def call(node: Node, method: str, *arguments: object) -> Any:
    return call_each(node, method, [list(arguments)])[0]


class Club:
    """Nodes that are all connected. All sign, or the first mines. The second serves wallets, and the last gets the payments."""

    def __init__(self, program: str, folder: Path, is_signed: bool, size: int = 4) -> None:
        self.program, self.folder, self.payers = program, folder, [Payer() for _ in range(PAYERS)]
        rules = [f"--signer={i}.key" for i in range(size)] if is_signed else ["--block-seconds=1", "--hash-rate=10000"]
        self.run("network", "create", "club.toml", *rules, *(f"--owner={address_of(each.owner)}=1" for each in self.payers))
        self.nodes: list[Node] = []
        self.height = 0
        self.flags: list[list[str]] = []
        self.addresses: list[str] = []
        for i in range(size):
            role = [f"--sign={folder}/{i}.key"] if is_signed else ["--mine=1", "--hash-rate=10000"] * (i == 0)
            serving = ["--index", "--serve-wallets=127.0.0.1:0"] * (i == 1)
            peers = [f"--connect={each}" for each in self.addresses]
            self.flags.append([f"--network={folder}/club.toml", "--no-advertise", *role, *serving, *peers])
            self.nodes.append(Node(program, folder / str(i), *self.flags[i]))
            genesis = self.nodes[i].call("getblockhash", 0).strip()
            self.addresses.append(re.findall(r"listening at (\S+)", (folder / f"{i}.log").read_text())[0])
        self.genesis = bytes.fromhex(genesis)[::-1]
        allocation = bytes.fromhex(call(self.nodes[0], "getblock", genesis)["tx"][0])[::-1]
        for i, payer in enumerate(self.payers):
            payer.coin = allocation + struct.pack("<I", i)
        while any(call(node, "getblockchaininfo")["state"] != "up_to_date" for node in self.nodes):
            time.sleep(0.1)

    def run(self, *words: str) -> str:
        return subprocess.run([self.program, *words], cwd=self.folder, text=True, capture_output=True, check=True).stdout

    def kill(self, member: int) -> None:
        self.nodes[member].process.kill()
        self.nodes[member].process.wait()

    def restart(self, member: int) -> None:
        """Returns once the node is connected with all others. Its key does not sign yet."""
        self.nodes[member] = Node(self.program, self.folder / str(member), *self.flags[member], listen=self.addresses[member])
        self.nodes[member].call("getblockcount")
        while call(self.nodes[member], "getconnectioncount") < len(self.nodes) - 1:
            time.sleep(0.02)

    def await_all_signers(self) -> None:
        for node in self.nodes:
            while (info := call(node, "getblockchaininfo"))["state"] != "up_to_date" or info["reachable"] != info["signers"]:
                time.sleep(0.1)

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

    def seconds_of_payment(self, member: int) -> float:
        """From handing a payment to a node until that node has it in a certified block, over an open connection."""
        self.payers.append(self.payers.pop(0))
        payment, caller = self.payers[-1].pay(self.genesis, os.urandom(32)), Caller(self.nodes[member])
        while caller.call_each("getblockchaininfo", [[]])[0]["blocks"] < self.height:
            time.sleep(0.001)
        tip = caller.call_each("getbestblockhash", [[]])[0]
        began = time.monotonic()
        paid = caller.call_each("sendrawtransaction", [[payment]])[0]
        block = caller.call_each("waitfornewblock", [[60_000, tip]])[0]
        seconds = time.monotonic() - began
        assert paid in caller.call_each("getblock", [[block["hash"]]])[0]["tx"], "the new block has the payment"
        self.height = block["height"]
        return seconds

    def bytes_of_payment(self) -> float:
        """What all nodes together send for a payment, with its aftermath; the median of nine."""
        totals: list[int] = []
        for _ in range(10):
            self.seconds_of_payment(-1)
            time.sleep(1)
            totals.append(sum(call(node, "getnettotals")["totalbytessent"] for node in self.nodes))
        return statistics.median(later - earlier for earlier, later in zip(totals, totals[1:]))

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


def longest_wait_while_frozen(processes: list[subprocess.Popen[bytes]], seconds_of_write: Callable[[int], float]) -> float:
    """Freezes each member in turn, so also the leader, while another one takes eight writes."""
    longest = 0.0
    for frozen, process in enumerate(processes):
        process.send_signal(signal.SIGSTOP)
        try:
            longest = max(longest, *(seconds_of_write((frozen + 1) % 4) for _ in range(8)))
        finally:
            process.send_signal(signal.SIGCONT)
        time.sleep(2)
    return longest


def longest_wait_while_killed(club: Club, *, under_load: bool = False, restarts: bool = False) -> float:
    """Kills each signer in turn when the next block is hers, while another one takes eight payments.

    Under load, payments follow each other before the kill, which comes at any moment of a few heights."""
    waits: list[float] = []
    for killed in [0, 1, 2, 3] * (4 if under_load else 1):
        payer = (killed + 1) % 4
        while (call(club.nodes[payer], "getblockcount") + 1) % 4 != killed:
            club.seconds_of_payment(payer)
        time.sleep(0.3)  # her heartbeat arrives, so that she does not count as silent
        killer = threading.Timer(random.uniform(0, 0.05) if under_load else 0, club.kill, [killed])
        killer.start()
        while under_load and killer.is_alive():
            waits.append(club.seconds_of_payment(payer))
        killer.join()
        if restarts:
            club.restart(killed)
        waits += [club.seconds_of_payment(payer) for _ in range(8)]
        if not restarts:
            club.restart(killed)
        club.await_all_signers()
    return max(waits)


def measure_kills(club: Club) -> None:
    print(f"longest wait with a signer killed: {longest_wait_while_killed(club):.2f} s while idle, "
          f"{longest_wait_while_killed(club, restarts=True):.2f} s if restarted at once, "
          f"{longest_wait_while_killed(club, under_load=True):.2f} s under load; target 0.15")


def compare_with_etcd(club: Club, etcd: EtcdMembers) -> None:
    """The two take turns, with a pause before each write, at each member in turn."""
    pairs = []
    for sample in range(205):
        time.sleep(0.03)
        own = club.seconds_of_payment(sample % 5 % 4)
        time.sleep(0.03)
        pairs.append((own, etcd.seconds_of_write(sample % 5 % 4)))
    own, rival = (statistics.median(each) for each in zip(*pairs))
    print(f"until final at a node: median {1000 * own:.1f} ms, a write to etcd {1000 * rival:.1f} ms; "
          f"ratio {own / rival:.1f}, target at most 3")
    own = longest_wait_while_frozen([node.process for node in club.nodes], club.seconds_of_payment)
    rival = longest_wait_while_frozen(etcd.processes, etcd.seconds_of_write)
    print(f"longest wait with one member frozen: {own:.2f} s, etcd {rival:.2f} s; ratio {own / rival:.1f}, target at most 2")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda name: str(Path(name).resolve()))
    parser.add_argument("--etcd", help="its program, as from 'micromamba install -c conda-forge etcd'; otherwise no comparison")
    parser.add_argument("--payments", type=int, default=150_000)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--idle-seconds", type=int, default=60)
    flags = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        club = Club(flags.program, Path(folder), is_signed=True)
        if flags.etcd:
            etcd = EtcdMembers(flags.etcd, Path(folder))
            try:
                compare_with_etcd(club, etcd)
            finally:
                etcd.stop()
        times = club.seconds_until_final()
        print(f"until final in a light wallet: median {1000 * statistics.median(times):.0f} ms, target 250; "
              f"longest {1000 * max(times):.0f} ms")
        before = club.usage()
        time.sleep(flags.idle_seconds)
        seconds, size, blocks = (end - start for end, start in zip(club.usage(), before))
        print(f"idle, all four: {seconds / flags.idle_seconds:.2%} of a core, target 1%; "
              f"{size} bytes and {blocks} blocks, target 0")
        measure_kills(club)
        club.stop()
    with tempfile.TemporaryDirectory() as folder:
        club = Club(flags.program, Path(folder), is_signed=True, size=16)
        print(f"sixteen signers send {club.bytes_of_payment() / 1000:.0f} kB for a payment, target at most 675")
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
