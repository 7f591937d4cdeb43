#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A club whose server is kept busy by one client, behind the same proxy as the members."""
import asyncio
import contextlib
import http.client
import re
import resource
import sys
import threading
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import CHECK_FAILED, GOOD, bezant  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402
from support.wallet_nodes import STRANGER, polled, post  # noqa: E402
from support.wallet_proxy import PAYMENTS  # noqa: E402

OWNER_OF_STRANGER = bytes.fromhex("fec841c5729d1240ffda2746ee7a78c16ebe3db28d8b85cc7053f49fc796ae0d")
BLOCKS = 200  # a full page of history, and more than the server remembers


async def ask_again_and_again(port, request, delay):
    await asyncio.sleep(delay)
    while True:
        with contextlib.suppress(OSError, EOFError):
            reader, writer = await asyncio.open_connection("127.0.0.1", port)
            with contextlib.closing(writer):
                while True:
                    writer.write(request)
                    await reader.readexactly(int(re.search(rb"(?i)length: (\d+)", await reader.readuntil(b"\r\n\r\n"))[1]))
        await asyncio.sleep(1)


class GreedyClientTest(ClubTest):
    def read_history(self, node, connections):
        """Asks for the stranger's payments on each connection, until the test ends. Returns the request."""
        genesis, tip = (bytes.fromhex(self.at(node, "rpc", "getblockhash", height).strip())[::-1] for height in (0, BLOCKS))
        body = b"\1" + genesis + b"\3" + bytes(8) + BLOCKS.to_bytes(4, "little") + tip + b"\1" + OWNER_OF_STRANGER
        head = b"POST /light HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 127.0.0.1, 192.0.2.7\r\nContent-Length: %d\r\n\r\n"
        request = head % len(body) + body
        port, is_over = int(url_of(node).rsplit(":", 1)[1]), threading.Event()

        async def run():
            async with asyncio.TaskGroup() as group:
                tasks = [group.create_task(ask_again_and_again(port, request, number / 500)) for number in range(connections)]
                await asyncio.to_thread(is_over.wait)
                for task in tasks:
                    task.cancel()

        thread = threading.Thread(target=asyncio.run, args=(run(),))
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(is_over.set)
        return body

    def test_a_member_who_has_slept_pays_and_status_reports_the_load(self):
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
        self.found("ada")
        ada = self.start("ada")
        self.join(ada)
        self.pay(ada, 20, height=1)
        self.at(ada, "rpc", "walletpassphrase", "correct horse", 600)
        for height in range(2, BLOCKS + 1):
            post(ada, {"jsonrpc": "2.0", "id": 1, "method": "sendtoaddress", "params": [STRANGER, 1]})
            wait_until(lambda height=height: polled(ada, "getblockcount") == height, "the block is signed")
        history = self.read_history(ada, 1_900)
        self.wait_for_status(ada, CHECK_FAILED, "overloaded", "only_copy", "lone_signer")
        for _ in range(5):
            with contextlib.closing(http.client.HTTPConnection(url_of(ada).removeprefix("http://"))) as member:
                member.request("POST", "/light", history, {"X-Forwarded-For": "192.0.2.7, 192.0.2.8"})
                self.assertEqual(member.getresponse().read()[1], PAYMENTS)
        # The command waits only for seconds, which a busy machine may exceed.
        pay = "wallet", "send", STRANGER, 1, "--wallet", "mia.bzw", "--idempotency-key", "beer", *PASSWORD
        wait_until(lambda: bezant(*pay, folder=self.folder).returncode == GOOD, "Mia has paid")
        self.wait_for(ada, blocks=BLOCKS + 1)


if __name__ == "__main__":
    unittest.main()
