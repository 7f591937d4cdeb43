#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Offers four signers with limited uploads more and more payments, simulated and as real nodes, and compares the curves
of latency against throughput.

The nodes run on the hosts of tools/hosts, which needs iproute2 and Debian's python3-nacl."""
import argparse
import ctypes
import json
import math
import os
import random
import shlex
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import accumulate, pairwise
from pathlib import Path
from threading import Barrier
from typing import NamedTuple

from measured_node import Node
from serving_bench import address_of
from signed_bench import Caller, Payer, call

HOSTS = ("ada", "ben", "cy", "dee")
BITS_A_SECOND = 300_000
OVERHEAD_BYTES = 4 + 22 + 32 + 20 + 14  # length, TLS record, TCP with timestamps, IPv4, Ethernet
RATES = (5, 15, 20, 25, 30, 35, 40, 50, 70)
SECONDS, WARM_UP = 60, 15
SCENARIO = f"""participants = 4
topology.generator = "complete"
network.signers = 4
link = {{bandwidth_bps = {BITS_A_SECOND}, shared_upload = true, latency = "100 us"}}
[workload]
kind = "stream"
duration = "{SECONDS} s"
warm_up = "{WARM_UP} s"
payment_bytes = 222
fee_min = "0.00001"
fee_max = "0.00001"
"""


class Point(NamedTuple):
    throughput: float  # payments a second
    latency: float  # median, in seconds


def simulated(program: str, folder: Path, offered: int, overhead: int) -> Point:
    """The mean of three seeds."""
    (folder / "four.toml").write_text(SCENARIO)
    command = [program, "simulate", "four.toml", "--json", f"--set=link.overhead_bytes={overhead}",
               f"--set=workload.payments_per_1000_seconds={1000 * offered}"]
    runs = [json.loads(subprocess.check_output([*command, "--seed", seed], cwd=folder)) for seed in "123"]
    return Point(statistics.mean(run["throughput"]["confirmed_per_second"] for run in runs),
                 statistics.mean(run["confirmation"]["p50_seconds"] for run in runs))


class RealRun:
    """Each payment has a coin of its own, and comes at a random moment to a random node, by RPC, which uses no upload."""

    def __init__(self, program: str, folder: Path, offered: int) -> None:
        self.program, self.folder, draws = program, folder, random.Random(offered)
        moments = accumulate(draws.expovariate(offered) for _ in range(2 * offered * SECONDS))
        self.plan = [(moment, draws.choice(HOSTS), Payer()) for moment in moments if moment < SECONDS]
        self.began = math.inf
        self.together = Barrier(len(HOSTS), self.begin, timeout=600)
        self.made: dict[str, float] = {}

    def begin(self) -> None:
        self.began = min(self.began, time.monotonic())

    def now(self) -> float:
        return time.monotonic() - self.began

    def measure(self) -> Point:
        subprocess.run([self.program, "network", "create", "club.toml", *(f"--signer={host}.key" for host in HOSTS),
                        *(f"--owner={address_of(payer.owner)}=1" for _, _, payer in self.plan)],
                       cwd=self.folder, capture_output=True, check=True)
        with ThreadPoolExecutor(len(HOSTS)) as pool:
            seen = list(pool.map(self.run_host, HOSTS))
        confirmed = {paid: min(times.get(paid, math.inf) for times in seen) for paid in self.made}
        return Point(sum(WARM_UP <= at <= SECONDS for at in confirmed.values()) / (SECONDS - WARM_UP),
                     statistics.median(confirmed[paid] - at for paid, at in self.made.items() if at >= WARM_UP))

    def run_host(self, host: str) -> dict[str, float]:
        """Moves this thread to a host, runs a node there, and returns when that had each payment in a certified block."""
        with open(f"/run/netns/{host}") as namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0
        subprocess.run(f"tc qdisc replace dev eth0 root tbf rate {BITS_A_SECOND} burst 1600 latency 2s".split(), check=True)
        node = Node(self.program, self.folder / host, f"--network={self.folder}/club.toml", f"--sign={self.folder}/{host}.key",
                    "--no-advertise", "--outbound=0", *(f"--connect={other}:7000" for other in HOSTS[:HOSTS.index(host)]),
                    listen="0.0.0.0:7000")
        try:
            payments = self.payments_at(host, node)
            while call(node, "getblockchaininfo")["state"] != "up_to_date" or call(node, "getconnectioncount") < len(HOSTS) - 1:
                time.sleep(0.1)
            self.together.wait()
            with ThreadPoolExecutor(1) as pool:
                seen = pool.submit(self.follow, node)
                self.send(node, payments)
            self.together.wait()
            return seen.result()
        finally:
            node.stop()

    def payments_at(self, host: str, node: Node) -> list[tuple[float, str]]:
        genesis = node.call("getblockhash", 0).strip()
        allocation = bytes.fromhex(call(node, "getblock", genesis)["tx"][0])[::-1]
        payments = []
        for i, (moment, entry, payer) in enumerate(self.plan):
            if entry == host:
                payer.coin = allocation + struct.pack("<I", i)
                payments.append((moment, payer.pay(bytes.fromhex(genesis)[::-1], os.urandom(32))))
        return payments

    def send(self, node: Node, payments: list[tuple[float, str]]) -> None:
        for moment, payment in payments:
            time.sleep(max(0.0, moment - self.now()))
            at, paid = self.now(), call(node, "sendrawtransaction", payment)
            assert paid, "the node takes each payment"
            self.made[paid] = at

    def follow(self, node: Node) -> dict[str, float]:
        """Ends when all payments are confirmed, or after five times the load's length."""
        caller, seen, tip = Caller(node), dict[str, float](), {"height": 0, "hash": call(node, "getblockhash", 0)}
        while len(seen) < len(self.plan) and self.now() < 5 * SECONDS:
            before, tip, at = tip, caller.call_each("waitfornewblock", [[1_000, tip["hash"]]])[0], self.now()
            for height in range(before["height"] + 1, tip["height"] + 1):
                block = caller.call_each("getblock", [caller.call_each("getblockhash", [[height]])])[0]
                seen.update(dict.fromkeys(block["tx"][1:], at))
        return seen


def peak_of(curve: list[Point]) -> float:
    return max(point.throughput for point in curve)


def latency_at_half(curve: list[Point]) -> float:
    """Interpolates between the two loads on either side of half the highest throughput."""
    half = peak_of(curve) / 2
    low, high = next(pair for pair in pairwise(curve) if pair[1].throughput >= half)
    return low.latency + (high.latency - low.latency) * (half - low.throughput) / (high.throughput - low.throughput)


def figure(curves: dict[str, list[Point]]) -> str:
    """An SVG, with latencies from 0.03 to 100 s on a logarithmic scale."""
    right = 10 * math.ceil(max(map(peak_of, curves.values())) / 10)

    def x(throughput: float) -> int:
        return round(70 + 540 * throughput / right)

    def y(latency: float) -> int:
        return round(200 - 85 * math.log10(min(latency, 100)))

    parts = ['<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 390" font-family="sans-serif" font-size="13" '
             'text-anchor="middle"><title>Latency against throughput</title><rect width="640" height="390" fill="white"/>',
             '<text x="340" y="376">Confirmed payments a second</text>',
             '<text transform="translate(20 180) rotate(-90)">Median time to confirmation (s)</text>']
    parts += (f'<path d="M{x(at)} 30V330" stroke="#ddd"/><text x="{x(at)}" y="350">{at}</text>' for at in range(0, right + 1, 10))
    parts += (f'<path d="M70 {y(at)}H610" stroke="#ddd"/><text x="62" y="{y(at) + 4}" text-anchor="end">{at}</text>'
              for at in (0.03, 0.1, 0.3, 1, 3, 10, 30, 100))
    for i, ((name, curve), colour) in enumerate(zip(curves.items(), ("#0072b2", "#d55e00", "#009e73"))):
        pen, top = f'fill="none" stroke="{colour}" stroke-width="2" stroke-dasharray="{4 * i}"', 46 + 18 * i
        parts.append(f'<polyline points="{" ".join(f"{x(a)},{y(b)}" for a, b in curve)}" {pen}/>')
        parts += (f'<circle cx="{x(a)}" cy="{y(b)}" r="3.5" fill="{colour}"/>' for a, b in curve)
        parts.append(f'<path d="M82 {top}h28" {pen}/><text x="118" y="{top + 4}" text-anchor="start">{name}</text>')
    return "\n".join([*parts, "</svg>\n"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda name: str(Path(name).resolve()))
    parser.add_argument("--figure", type=Path, help="an SVG file for the curves")
    flags = parser.parse_args()
    if not Path("/run/netns", HOSTS[0]).exists():
        hosts = Path(__file__).resolve().parent.parent / "tools/hosts"
        command = shlex.join([sys.executable, *sys.argv])
        sys.exit(subprocess.run([hosts, *HOSTS], input=command, text=True, check=False).returncode)

    curves: dict[str, list[Point]] = {"real nodes": [], f"simulated, link.overhead_bytes = {OVERHEAD_BYTES}": [],
                                      "simulated, without overhead": []}
    for offered in RATES:
        with tempfile.TemporaryDirectory() as folder:
            points = [RealRun(flags.program, Path(folder), offered).measure(),
                      *(simulated(flags.program, Path(folder), offered, overhead) for overhead in (OVERHEAD_BYTES, 0))]
        for (name, curve), point in zip(curves.items(), points):
            curve.append(point)
            print(f"offered {offered} a second, {name}: {point.throughput:.1f} confirmed, after {point.latency:.2f} s", flush=True)
    for name, curve in curves.items():
        print(f"{name}: at most {peak_of(curve):.1f} a second, and {latency_at_half(curve):.2f} s at half of that")
    if flags.figure:
        flags.figure.write_text(figure(curves))


if __name__ == "__main__":
    main()
