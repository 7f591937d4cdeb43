#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures a node at which light wallets wait, while a peer brings blocks and payments to them. The wallets send the requests
that real ones send (docs/spec/formats.md), and check nothing."""
import argparse
import asyncio
import hashlib
import json
import os
import re
import resource
import struct
import subprocess
import tempfile
import time
from pathlib import Path

from measured_node import Node

OWNERS, OWNERS_IN_BLOCKS = 140, 420  # of a new wallet
STATUS, HEADERS, PAYMENTS = 1, 2, 3
BUSY = bytes([1, 5, 4, 0])
ID_TAG = hashlib.sha256(b"bezant/transaction-id").digest() * 2
LETTERS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"  # of an address


def address_of(owner: bytes) -> str:
    """Bech32m (BIP 350) on the network local."""
    groups = [0] + [int.from_bytes(owner) << 4 >> shift & 31 for shift in range(255, -1, -5)]
    check = 1
    for value in [*(each >> 5 for each in b"tbzt"), 0, *(each & 31 for each in b"tbzt"), *groups, *[0] * 6]:
        top, check = check >> 25, (check & 0x1ffffff) << 5 ^ value
        for bit, generator in enumerate((0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3)):
            check ^= generator * (top >> bit & 1)
    groups += [(check ^ 0x2bc830a3) >> shift & 31 for shift in range(25, -1, -5)]
    return "tbzt1" + "".join(LETTERS[group] for group in groups)


def digest_of(payments: bytes) -> bytes:
    """Of a list of payments. All counts are below 253."""
    ids, at = [], 1
    for _ in range(payments[0]):
        outputs = at + 5 + 132 * payments[at + 4]
        end = outputs + 1 + 40 * payments[outputs] + 4
        inputs = b"".join(payments[each:each + 68] for each in range(at + 5, outputs, 132))
        ids.append(hashlib.sha256(ID_TAG + payments[at:at + 5] + inputs + payments[outputs:end]).digest())
        at = end
    return hashlib.sha256(b"".join(sorted(ids))).digest()


class Wallet:
    reader: asyncio.StreamReader
    writer: asyncio.StreamWriter

    def __init__(self, genesis: bytes) -> None:
        self.genesis = genesis
        self.owners = bytes([OWNERS]) + os.urandom(32 * OWNERS)
        further = os.urandom(32 * (OWNERS_IN_BLOCKS - OWNERS))
        self.all_owners = struct.pack("<BH", 0xfd, OWNERS_IN_BLOCKS) + self.owners[1:] + further
        self.tip = bytes(4) + genesis
        self.has_news = False
        self.refusals = 0

    async def ask(self, kind: int, fields: bytes) -> bytes:
        body = b"\1" + self.genesis + bytes([kind]) + fields
        self.writer.write(b"POST /light HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
        head = await self.reader.readuntil(b"\r\n\r\n")
        reply = await self.reader.readexactly(int(re.findall(rb"Content-Length: (\d+)", head)[0]))
        if reply == BUSY:
            self.refusals += 1
            await asyncio.sleep(1)
            return await self.ask(kind, fields)
        if reply[1] != kind:
            raise RuntimeError(f"a request was refused: {reply.hex()}")
        return reply[2:]

    async def run(self, port: int) -> None:
        self.reader, self.writer = await asyncio.open_connection("127.0.0.1", port)
        seen = b"\0"
        while True:
            status = await self.ask(STATUS, b"\2" + self.tip + bytes(4) + self.genesis + self.owners + seen)
            if status[:36] != self.tip:
                await self.ask(HEADERS, self.tip + struct.pack("<BH", 0xfd, 4_000))
                first = int.from_bytes(self.tip[:4], "little") + 1
                self.tip = status[:36]
                await self.ask(PAYMENTS, struct.pack("<II", first, 0) + self.tip + self.all_owners)
            self.has_news |= status[77] > 0
            seen = b"\1" + self.tip[4:] + digest_of(status[77:])


def processor_seconds(node: Node) -> float:
    fields = Path(f"/proc/{node.process.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def pay_and_mine(payer: Node, wallets: list[Wallet], flags: argparse.Namespace) -> int:
    """Returns the number of payments."""
    own, start, paid = payer.call("getnewaddress").strip(), time.monotonic(), 0
    for _ in range(flags.blocks):
        for _ in range(flags.payments):
            payer.call("sendtoaddress", address_of(wallets[paid % len(wallets)].owners[1:33]), 1)
            paid += 1
            time.sleep(max(0, start + flags.interval * paid / flags.payments - time.monotonic()))
        payer.call("generatetoaddress", 1, own)
    return paid


async def measure(server: Node, payer: Node, flags: argparse.Namespace) -> None:
    port = int(re.findall(r":(\d+)/?#", json.loads(server.call("getinvitation"))["invitation"])[0])
    wallets = [Wallet(bytes.fromhex(server.call("getblockhash", 0))[::-1])]
    wallets += [Wallet(wallets[0].genesis) for _ in range(flags.wallets - 1)]
    running = asyncio.gather(*(wallet.run(port) for wallet in wallets))

    async def catch_up() -> None:
        tip = bytes.fromhex(payer.call("getbestblockhash"))[::-1]
        while any(wallet.tip[4:] != tip for wallet in wallets):
            for failed in (await asyncio.wait([running], timeout=0.1))[0]:
                failed.result()

    await catch_up()
    start, used = time.monotonic(), processor_seconds(server)
    paid = await asyncio.to_thread(pay_and_mine, payer, wallets, flags)
    await catch_up()
    seconds = time.monotonic() - start
    print(f"{flags.wallets} wallets, {flags.blocks} blocks and {paid} payments in {seconds:.0f} s; "
          f"{sum(wallet.has_news for wallet in wallets)} wallets saw a payment before its block, "
          f"{sum(wallet.refusals for wallet in wallets)} replies were busy")
    print(f"processor: {(processor_seconds(server) - used) / seconds:.3f} cores (target: at most 0.100)")
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--wallets", type=int, default=1_000)
    parser.add_argument("--blocks", type=int, default=6)
    parser.add_argument("--interval", type=float, default=10, help="seconds from block to block")
    parser.add_argument("--payments", type=int, default=30, help="in each block")
    flags = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with tempfile.TemporaryDirectory() as folder:
        wallet, password = Path(folder, "payer.bzw"), Path(folder, "password")
        password.write_text("correct horse\n")
        subprocess.check_output([flags.program, "wallet", "create", wallet, "--network", "local", "--password-file", password])
        payer = Node(flags.program, Path(folder, "payer"), "--wallet", str(wallet))
        height = payer.mine_up_to(200, payer.call("getnewaddress").strip())
        payer.call("walletpassphrase", "correct horse", 3_600)
        port = json.loads(payer.call("getnetworkinfo"))["localaddresses"][0]["port"]
        server = Node(flags.program, Path(folder, "server"), "--index", "--serve-wallets", "127.0.0.1:0",
                      "--connect", f"127.0.0.1:{port}")
        while int(server.call("getblockcount")) < height:
            time.sleep(0.2)
        asyncio.run(measure(server, payer, flags))
        print(f"memory of the whole node: {server.stop().megabytes:.0f} MB (target: at most 100)")
        payer.stop()


if __name__ == "__main__":
    main()
