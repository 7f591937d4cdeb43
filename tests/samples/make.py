#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Lets a released program write a sample of each stored format, and notes what that program says about them.

Usage: make.py PROGRAM FOLDER. The folder must not exist.
"""
import json
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path

PROGRAM, FOLDER = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
PAYEE = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"
SCENARIO = 'name = "a ring"\n[network]\nproof_of_work = "sampled"\n[topology]\ngenerator = "ring"\n'
PLAN = """name = "small"
scenario = "small.toml"
seeds = 3
measures = ["propagation.p50_ms", "participants", "blocks.stale"]
[set]
workload.rounds = 1
[grid]
link.latency_max = ["80 ms", "1 s"]
participants = [4, 6]
"""
WITH_WALLET = ("--wallet", "wallet.bzw", "--index")


def bezant(folder: Path, *words: str) -> str:
    """Runs the program in the folder, so that all paths that it stores are relative."""
    return subprocess.run([PROGRAM, *words], cwd=folder, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def wait_until(is_so: Callable[[], bool]) -> None:
    while not is_so():
        time.sleep(0.02)


@contextmanager
def node(folder: Path, name: str, *flags: str) -> Iterator[Callable[..., str]]:
    """Runs a node until the end of the block, and gives a function that calls it."""
    words = ["node", "--data", name, "--listen", "127.0.0.1:0", "--rpc-listen", "127.0.0.1:0", "--outbound", "0", *flags]
    with subprocess.Popen([PROGRAM, *words], cwd=folder, stderr=subprocess.DEVNULL) as process:
        try:
            yield lambda *call: bezant(folder, "rpc", "--data", name, "--wait", "60", *call)
        finally:
            process.terminate()


def pay(folder: Path, amount: str) -> None:
    bezant(folder, "wallet", "send", PAYEE, amount, "--data", "node", "--password-file", "password")


def live(folder: Path) -> str:
    """Three runs of a node, so that its store has tables and a log. Returns the wallet's address that gets the rewards."""
    with node(folder, "node", "--mine", "1", "--hash-rate", "2") as call:
        wait_until(lambda: call("getblockcount") != "0")
    with node(folder, "node", *WITH_WALLET) as call:
        address = call("getnewaddress")
        call("generatetoaddress", "12", address)
        pay(folder, "1.5")
        call("generatetoaddress", "1", address)
    with node(folder, "node", *WITH_WALLET) as call:
        port = json.loads(call("getnetworkinfo"))["localaddresses"][0]["port"]
        with node(folder, "peer", "--record", "peer.bzr", "--connect", f"127.0.0.1:{port}") as peer:
            wait_until(lambda: peer("getblockcount") == call("getblockcount"))
            pay(folder, "12")
            wait_until(lambda: bool(json.loads(peer("getrawmempool"))))
            peer("generatetoaddress", "1", PAYEE)
            wait_until(lambda: peer("getblockcount") == call("getblockcount"))
            pay(folder, "0.25")
            wait_until(lambda: bool(json.loads(peer("getrawmempool"))))
        call("setban", "192.0.2.1", "add", "3000000000")
        if " prepare " in bezant(folder, "wallet", "--help"):
            bezant(folder, "wallet", "prepare", PAYEE, "2.5", "payment.bzu", "--data", "node")
    return address


def answers(folder: Path, address: str) -> dict[str, str]:
    """What a node on these files answers, by the words of each call."""
    with node(folder, "node", *WITH_WALLET) as call:
        wait_until(lambda: bool(json.loads(call("getrawmempool"))))
        hashes = [call("getblockhash", str(height)) for height in range(int(call("getblockcount")) + 1)]
        payments = [txid for block in hashes for txid in json.loads(call("getblock", block))["tx"][1:]]
        calls = ["getblockcount", "getbestblockhash", "getrawmempool", "listbanned", "getbalances", "listunspent",
                 "listtransactions count=100", *(f"getblock {block} 0" for block in hashes),
                 *(f"getrawtransaction {txid}" for txid in payments),
                 *(f"getaddress{what} {whose}" for what in ("balance", "history", "utxos") for whose in (address, PAYEE)),
                 "getnewaddress"]
        return {words: compact(call(*(["--named"] if "=" in words else []), *words.split())) for words in calls}


def compact(answer: str) -> str:
    return "".join(answer.split()) if answer.startswith(("{", "[")) else answer


def sweep(folder: Path, plan: str, *flags: str) -> object:
    """Runs a sweep, and keeps only its SQLite file, with small pages."""
    printed = json.loads(bezant(folder, "sweep", plan, "--json", *flags))
    results = folder / f"{plan.split('.')[0]}.sweep"
    for table in results.glob("*.csv"):
        table.unlink()
    with closing(sqlite3.connect(results / "results.sqlite")) as database:
        database.executescript("PRAGMA page_size = 512; VACUUM")
    return printed


def main() -> None:
    FOLDER.mkdir()
    for name, text in (("password", "correct horse\n"), ("small.toml", SCENARIO), ("small.sweep.toml", PLAN)):
        (FOLDER / name).write_text(text)
    bezant(FOLDER, "wallet", "create", "wallet.bzw", "--network", "local", "--password-file", "password")
    address = live(FOLDER)
    shutil.rmtree(FOLDER / "peer")
    store = FOLDER / "node/store"
    for path in [*store.glob("LOG*"), *sorted(store.glob("OPTIONS-*"))[:-1]]:
        path.unlink()
    expected = {"replay": json.loads(bezant(FOLDER, "replay", "peer.bzr", "--json")),
                "small.sweep": sweep(FOLDER, "small.sweep.toml"),
                "latency.sweep": sweep(FOLDER, "latency", "--seeds", "2")}
    with tempfile.TemporaryDirectory() as name:
        copy = Path(shutil.copytree(FOLDER, Path(name) / "copy"))
        expected["calls"] = answers(copy, address)
        summary = bezant(copy, "simulate", "--participants", "4", "--set", "workload.rounds=2", "--out", "run", "--json")
        expected["ledger"] = json.loads(summary)["ledger"]
        expected["verify"] = bezant(copy, "verify", "run/ledger.bzt").splitlines()
        shutil.copy(copy / "run/ledger.bzt", FOLDER)
    (FOLDER / "expected.json").write_text(json.dumps(expected, indent=1) + "\n")


if __name__ == "__main__":
    main()
