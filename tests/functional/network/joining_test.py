#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A node joins a network, says why it cannot, and loses nothing when it restarts."""
import json
import re
import signal
import socket
import subprocess
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from os import environ
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import Node, wait_until  # noqa: E402
from support.stranger import Stranger, chain_on, headers_message  # noqa: E402
from support.wallet_nodes import STRANGER, CallFailed, WalletNodesTest, post  # noqa: E402


class PeersTest(WalletNodesTest):
    def assert_warned_once(self, node, reason):
        node.wait_for(rf"(?s)(cannot connect to [^\n]*{reason}.*){{3}}")
        warnings = [line for line in node.log().splitlines() if "cannot connect" in line and " debug " not in line]
        self.assertEqual(len(warnings), len({line.split("cannot")[1] for line in warnings}), warnings)
        self.assertRegex("\n".join(warnings), reason)
        self.assertLessEqual(len(re.findall(r"info .* connected: to", node.log())), 1)

    def test_a_name_is_tried_until_its_node_runs(self):
        peer = self.start("peer")
        name = "localhost:" + peer.address.split(":")[1]
        peer.stop()
        node = self.start("node", "--connect", name, "--log", "debug")
        self.assert_warned_once(node, "nothing listens there")
        self.start("peer", listen=peer.address)
        wait_until(lambda: [each["version"] for each in self.ask(node, "getpeerinfo")] == [5], "its hello")
        self.assertEqual(self.ask(node, "getaddednodeinfo"), [{"addednode": name, "connected": True}])

    def test_a_peer_that_refuses_is_no_flood(self):
        closed, other = self.start("closed", "--allow-peer", "1" * 64), self.start("other", network="classroom")
        nodes = [self.start(f"node{i}", "--connect", peer.address, "--log", "debug") for i, peer in enumerate((closed, other))]
        self.assert_warned_once(nodes[0], "--allow-peer")
        self.assert_warned_once(nodes[1], "another network")
        self.assertEqual(len(re.findall(r"key is not in --allow-peer: \w{64}", closed.log())), 1)

    def test_a_node_that_catches_up_gives_no_work(self):
        old, new = self.start("old"), self.start("new", "--stratum-listen", "127.0.0.1:0")
        self.ask(old, "generatetoaddress", 5000, STRANGER)
        self.ask(new, "addnode", old.address, "onetry")
        wait_until(lambda: self.ask(new, "getblockchaininfo")["headers"] > 0, "headers", poll=0)
        old.process.send_signal(signal.SIGSTOP)
        self.assertTrue(self.ask(new, "getblockchaininfo")["initialblockdownload"])
        for method in ("getblocktemplate", "getwork"):
            self.assert_fails("-10", new, method)
        with socket.create_connection(("127.0.0.1", int(new.wait_for(r"stratum at .*:(\d+)")[1]))) as miner:
            for method in ("subscribe", "authorize", "ping"):
                miner.sendall(json.dumps({"id": 1, "method": f"mining.{method}", "params": []}).encode() + b"\n")
            with miner.makefile() as lines:
                self.assertIn("pong", [lines.readline() for _ in range(3)][-1])
                old.process.send_signal(signal.SIGCONT)
                self.assertTrue(any('"method":"mining.notify"' in line for line in lines))
        self.agree(old, new)
        self.assertFalse(self.ask(new, "getblockchaininfo")["initialblockdownload"])

    def test_a_peer_that_withholds_blocks_cannot_stop_miners(self):
        node = self.start("node")
        genesis = bytes.fromhex(self.ask(node, "getblockhash", 0))[::-1]
        headers = headers_message(chain_on(genesis, int(time.time()), 3))

        def has_work():
            peer = Stranger(node.address, genesis)
            peer.say(headers)
            peer.pong()
            with closing(peer), suppress(CallFailed):
                return self.ask(node, "getblockchaininfo")["initialblockdownload"] and self.ask(node, "getblocktemplate")

        wait_until(has_work, "the node gives work although it asks for the blocks", poll=1)

    def test_a_wrong_password_for_the_wallet_is_logged(self):
        node = self.start("node")
        self.assert_fails("-14", node, "walletpassphrase", "wrong", 10)
        node.wait_for("wrong password for the wallet")

    def test_the_pool_survives_a_restart_and_a_start_that_fails(self):
        payer, node = self.rich("payer"), self.start("node")
        self.ask(node, "addnode", payer.address, "onetry")
        self.agree(payer, node)
        payments = {self.ask(payer, "sendtoaddress", STRANGER, 3) for _ in range(15)}
        wait_until(lambda: set(self.ask(node, "getrawmempool")) == payments, "the payments arrive")
        node.stop()
        self.assertNotEqual(self.start("node", listen=payer.address, waits=False).process.wait(), 0)
        payer.stop()
        node = self.start("node")
        self.assertEqual(set(self.ask(node, "getrawmempool")), payments)
        node.stop()
        file = node.folder / "data/pool"
        file.write_bytes(file.read_bytes()[:-1])
        self.start("node").wait_for("the mempool begins empty: .* is damaged")


class ConfigurationTest(WalletNodesTest):
    def configured(self, text, *flags):
        """Returns the log of a node that stops at once."""
        (self.folder / "etc").mkdir(exist_ok=True)
        (self.folder / "etc/node.toml").write_text(text)
        done = subprocess.run([environ["BEZANT"], "node", "--config", "etc/node.toml", "--until-input-ends", *flags], input="",
                              cwd=self.folder, env={**environ, "HOME": str(self.folder)}, text=True, capture_output=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def test_the_command_line_wins_both_ways(self):
        on = "".join(f'{key}listen = ["127.0.0.1:0"]\n' for key in ("", "rpc-", "stratum-"))
        signs = re.compile("listening at|stratum at|in a browser")
        self.assertEqual(len(signs.findall(self.configured(on))), 3)
        self.assertNotRegex(self.configured(on, "--no-listen", "--no-rpc", "--stratum=false"), signs)
        self.assertNotRegex(self.configured("listen = []\nrpc-listen = []"), signs)
        log = self.configured("no-listen = true\nno-rpc = true", "--listen", "127.0.0.1:0", "--rpc-listen", "127.0.0.1:0")
        self.assertEqual(len(signs.findall(log)), 2)

    def test_paths_begin_at_the_file(self):
        quiet = "--no-listen", "--no-rpc"
        self.assertIn("blocks in etc/here", self.configured('data = "here"', *quiet))
        self.assertIn(f"blocks in {self.folder}/home", self.configured('data = "~/home"', *quiet))
        (self.folder / "etc/home").mkdir()
        self.assertIn("blocks in etc/home", self.configured('data = "home"', *quiet))

    def test_an_empty_list_of_allowed_peers_admits_nobody(self):
        (self.folder / "closed.toml").write_text("allow-peer = []")
        closed = self.start("closed", "--config", self.folder / "closed.toml")
        self.start("node", "--connect", closed.address).wait_for("cannot connect")
        self.assertNotIn("connected", closed.log())


class HttpTest(WalletNodesTest):
    def setUp(self):
        super().setUp()
        user = self.run_good("rpc", "--make-user", "alice", "--password-file", "password").strip()
        self.node = Node(self.folder / "node", "--rpc-user", user)
        self.addCleanup(self.node.kill)
        self.port = int(self.node.wait_for(r"in a browser: .*:(\d+)")[1])

    def exchange(self, line, *headers, body=""):
        with socket.create_connection(("127.0.0.1", self.port)) as connection:
            connection.sendall("\r\n".join([line, "Host: localhost", "Connection: close", *headers, "", body]).encode())
            with connection.makefile("rb") as answer:
                return answer.read().decode("latin-1")

    def test_guesses_are_logged_and_slow_on_any_number_of_connections(self):
        began = time.monotonic()
        with ThreadPoolExecutor(9) as threads:
            answers = set(threads.map(lambda i: post(self.node, {}, b"alice:%d" % i)[0], range(9)))
        self.assertEqual(answers, {401})
        self.assertGreaterEqual(time.monotonic() - began, 2)
        self.assertEqual(post(self.node, {}, b"alice:correct horse")[0], 200)
        self.assertEqual(self.node.log().count("a call from 127.0.0.1 had a wrong password"), 1)

    def test_requests_as_the_standards_allow_them(self):
        self.assertRegex(self.exchange("GET http://localhost/health HTTP/1.1"), r"(?s)200 OK.*Date: \w{3}, \d\d \w{3} \d{4} ")
        self.assertIn(" 403 ", self.exchange("GET http://other.example/health HTTP/1.1"))
        self.assertIn(" 200 ", self.exchange("GET /health HTTP/1.1", "Origin: https://localhost"))
        answer = self.exchange("POST / HTTP/1.1", "Transfer-Encoding: gzip", body="GET /health HTTP/1.0\r\n\r\n")
        self.assertEqual(re.findall(r"HTTP/1.. (\d+)", answer), ["400"])
        notice = '{"jsonrpc":"2.0","method":"uptime"}'
        answer = self.exchange("POST / HTTP/1.0", "Authorization: Basic YWxpY2U6Y29ycmVjdCBob3JzZQ==", "Expect: 100-continue",
                               f"Content-Length: {len(notice)}", body=notice)
        self.assertTrue(answer.startswith("HTTP/1.0 204") and "Content-Length" not in answer, answer)

    def test_the_page_is_packed_only_for_those_who_can_unpack_it(self):
        for accepted, is_packed in [("identity", False), ("gzip;q=0, *", False), ("zstd, GZIP;q=0.5", True), ("*", True)]:
            answer = self.exchange("GET /?x=1 HTTP/1.1", f"Accept-Encoding: {accepted}")
            self.assertEqual(("Content-Encoding: gzip" in answer, "</html>" not in answer), (is_packed, is_packed), accepted)


if __name__ == "__main__":
    unittest.main()
