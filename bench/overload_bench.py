#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Offers four signers with uploads of 1 Mbit/s more and more payments, and prints how many a second become final.

It simulates them. With --real it runs nodes on the hosts of tools/hosts, which needs iproute2 and Debian's python3-nacl."""
import argparse
import csv
import ctypes
import os
import shlex
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Barrier

from measured_node import Node
from serving_bench import address_of
from signed_bench import PAYERS, Caller, Payer, call

HOSTS = ("ada", "ben", "cy", "dee")
RATES = (80, 110, 140, 170, 200)
SECONDS = 60
SCENARIO = f"""participants = 4
topology.generator = "complete"
network.signers = 4
link = {{bandwidth_bps = 1_000_000, shared_upload = true}}
workload = {{kind = "stream", duration = "{SECONDS} s"}}
"""


def simulated_rate(program: str, folder: Path, offered: int) -> float:
    """The median of three seeds."""
    (folder / "four.toml").write_text(SCENARIO)
    counts = []
    for seed in "123":
        subprocess.run([program, "simulate", "four.toml", "--seed", seed, "--out", seed, "--set",
                        f"workload.payments_per_1000_seconds={1000 * offered}"], cwd=folder, capture_output=True, check=True)
        with open(folder / seed / "payments.csv", newline="") as file:
            counts.append(sum(1 for row in csv.DictReader(file)
                              if row["finality_us"] and int(row["made_us"]) + int(row["finality_us"]) < SECONDS * 1e6))
    return statistics.median(counts) / SECONDS


def real_rate(program: str, folder: Path, offered: int) -> float:
    """Each node gets a quarter of the payments by RPC, which does not use its upload."""
    payers = [Payer() for _ in range(PAYERS)]
    subprocess.run([program, "network", "create", "club.toml", *(f"--signer={host}.key" for host in HOSTS),
                    *(f"--owner={address_of(each.owner)}=1" for each in payers)], cwd=folder, capture_output=True, check=True)
    with ThreadPoolExecutor(len(HOSTS)) as pool:
        together = Barrier(len(HOSTS), timeout=120)
        counts = pool.map(lambda i: run_host(program, folder, i, payers, offered, together), range(len(HOSTS)))
        return max(counts) / SECONDS


def run_host(program: str, folder: Path, index: int, payers: list[Payer], offered: int, together: Barrier) -> int:
    """Moves this thread to a host, runs a node there, and returns how many payments are final when the load ends."""
    host = HOSTS[index]
    with open(f"/run/netns/{host}") as namespace:
        assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0
    subprocess.run("tc qdisc replace dev eth0 root tbf rate 1mbit burst 4000 latency 100ms".split(), check=True)
    node = Node(program, folder / host, f"--network={folder}/club.toml", f"--sign={folder}/{host}.key", "--no-advertise",
                "--outbound=0", *(f"--connect={other}:7000" for other in HOSTS[:index]), listen="0.0.0.0:7000")
    try:
        genesis = node.call("getblockhash", 0).strip()
        allocation = bytes.fromhex(call(node, "getblock", genesis)["tx"][0])[::-1]
        for i in range(index, PAYERS, len(HOSTS)):
            payers[i].coin = allocation + struct.pack("<I", i)
        payments = [payers[i % PAYERS].pay(bytes.fromhex(genesis)[::-1], os.urandom(32))
                    for i in range(index, offered * SECONDS, len(HOSTS))]
        while call(node, "getblockchaininfo")["state"] != "up_to_date" or call(node, "getconnectioncount") < 3:
            time.sleep(0.1)
        together.wait()
        began, sent, caller = time.monotonic(), 0, Caller(node)
        while (passed := time.monotonic() - began) < SECONDS:
            due = max(sent + 1, int(len(payments) * passed / SECONDS))
            assert all(caller.call_each("sendrawtransaction", [[each] for each in payments[sent:due]]))
            sent = due
            time.sleep(0.1)
        coins = call(node, "gettxoutsetinfo")
        final: int = coins["txouts"] - PAYERS - coins["height"]  # each payment and each coinbase adds one
        together.wait()
        return final
    finally:
        node.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda name: str(Path(name).resolve()))
    parser.add_argument("--real", action="store_true")
    flags = parser.parse_args()
    if flags.real and not Path("/run/netns", HOSTS[0]).exists():
        hosts = Path(__file__).resolve().parent.parent / "tools/hosts"
        command = shlex.join([sys.executable, *sys.argv])
        sys.exit(subprocess.run([hosts, *HOSTS], input=command, text=True, check=False).returncode)

    def measure(offered: int) -> float:
        with tempfile.TemporaryDirectory() as folder:
            final = (real_rate if flags.real else simulated_rate)(flags.program, Path(folder), offered)
        print(f"offered {offered} a second: {final:.0f} final", flush=True)
        return final

    peak = max(map(measure, RATES))
    print(f"at five times the peak: {measure(round(5 * peak)) / peak:.0%} of it, target at least 80%")


if __name__ == "__main__":
    main()
