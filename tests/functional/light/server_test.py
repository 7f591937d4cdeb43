#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant node --serve-wallets` from outside: its flags, its port, its limits, and a proxy in front of it."""
import base64
import gzip
import http.client
import json
import os
import pty
import re
import resource
import select
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import unittest
from contextlib import closing
from pathlib import Path
from unittest import mock

sys.path += map(str, list(Path(__file__).resolve().parents)[1:3])
from support.nodes import PATIENCE_SECONDS, Node, wait_until  # noqa: E402
from support.program import ENVIRONMENT, INPUT, SOURCE, USAGE, bezant  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402

GET_NETWORK = b"\1" + bytes(32) + b"\0\0"
NOTHING_WAITS = bytes.fromhex("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")  # SHA-256 of nothing
NETWORK, STATUS, PAYMENTS, BUSY = b"\1\0", b"\1\1", b"\1\3", b"\1\5\4"
OWNER_OF_STRANGER = bytes.fromhex("fec841c5729d1240ffda2746ee7a78c16ebe3db28d8b85cc7053f49fc796ae0d")


def has_pages():
    beside = Path(os.environ["BEZANT"]).parent
    versions = (beside / folder / "wallet/version.txt" for folder in ("site_files", "../share/bezant/site"))
    return any(version.exists() and version.read_text() == bezant("--version").stdout for version in versions)


needs_pages = unittest.skipUnless(has_pages(), "the target `site` is not built")


def files_at_most(soft, hard):
    return {"preexec_fn": lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))}


def is_readable(connection):
    """Whether the server has answered, or has closed the connection."""
    watch = select.poll()
    watch.register(connection, select.POLLIN)
    return bool(watch.poll(0))


class ServerTest(WalletNodesTest):
    def setUp(self):
        super().setUp()
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)

    def serve(self, *flags, **options):
        self.node = Node(self.folder / "ada", *(flags or ["--index", "--serve-wallets", "127.0.0.1:0"]), **options)
        self.addCleanup(self.node.stop, signal.SIGKILL)
        self.port = int(self.node.wait_for(r"serving wallets at \S+:(\d+);")[1])
        self.genesis = bytes.fromhex(self.ask(self.node, "getblockhash", 0))[::-1]

    def connect(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS)
        self.addCleanup(connection.close)
        connection.connect()
        return connection

    def fetch(self, method, path, body=None, headers=None, connection=None):
        connection = connection or self.connect()
        connection.request(method, path, body, headers or {})
        answer = connection.getresponse()
        answer.body = answer.read()
        return answer

    def news_request(self, owners=1):
        """Waits for the first block."""
        count = bytes([owners]) if owners < 253 else b"\xfd" + owners.to_bytes(2, "little")
        return (b"\1" + self.genesis + b"\1\1" + bytes(4) + self.genesis + count + os.urandom(32 * owners) + b"\1" +
                self.genesis + NOTHING_WAITS)

    def metric(self, name):
        with closing(http.client.HTTPConnection((self.folder / "ada/data/rpc.address").read_text().strip())) as connection:
            page = self.fetch("GET", "/metrics", connection=connection).body.decode()
        return int(re.search(rf"^bezant_light_{name} (\d+)", page, re.MULTILINE)[1])

    def problems(self):
        return [each["name"] for each in self.ask(self.node, "getblockchaininfo")["conditions"] if each["problem"]]

    def test_wrong_flags_say_what_to_do(self):
        node = "node", "--data", "data", "--no-listen", "--no-rpc"
        self.assert_refused(USAGE, "add --index", *node, "--serve-wallets", "127.0.0.1:0")
        self.assert_refused(USAGE, "add --serve-wallets", *node, "--wallets-url", "https://a.example")
        self.assert_refused(USAGE, "--serve-wallets: 7434 is not an address", *node, "--index", "--serve-wallets", "7434")
        for url in "a.example", "ftp://a.example", "https://a.example/#x":
            self.assert_refused(USAGE, "write it as", *node, "--index", "--serve-wallets", "127.0.0.1:0", "--wallets-url", url)
        self.serve()
        self.assert_refused(ENVIRONMENT, "choose another address with --serve-wallets", *node, "--index", "--serve-wallets",
                            f"127.0.0.1:{self.port}")
        few = bezant(*node, "--index", "--serve-wallets", "127.0.0.1:0", folder=self.folder, **files_at_most(500, 500))
        self.assertEqual((few.returncode, "ulimit -n" in few.stderr), (ENVIRONMENT, True), few.stderr)

    def test_a_node_serves_only_when_told_to(self):
        node = Node(self.folder / "ada", "--index")
        self.addCleanup(node.stop, signal.SIGKILL)
        self.assert_refused(INPUT, "--serve-wallets", "rpc", "--data", "ada/data", "--wait", 60, "getinvitation")
        self.assertNotIn("wallets", node.log())

    def test_the_invitation_names_the_public_url_and_a_later_one_a_later_block(self):
        (self.folder / "node.toml").write_text(
            'index = true\nserve-wallets = "127.0.0.1:0"\nwallets-url = "https://pay.example/club/"\n')
        self.serve("--config", self.folder / "node.toml")
        first = self.node.wait_for(r"Invitation for wallets: (https://pay.example/club/?#\S*block=0\.\S+)\n")[1]
        self.assertNotIn("█", self.node.log())
        self.assertEqual(self.ask(self.node, "getinvitation"), {"invitation": first, "others": [], "desk": ""})
        self.ask(self.node, "generatetoaddress", 103, STRANGER)
        self.assertIn("block=3.", self.ask(self.node, "getinvitation")["invitation"])

    def shown_in_a_terminal(self):
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        process = self.enterContext(subprocess.Popen(
            [os.environ["BEZANT"], "node", "--data", self.folder / "data", "--no-listen", "--no-rpc", "--index",
             "--serve-wallets", "127.0.0.1:0", "--until-input-ends", "--log", "off"], stdin=subprocess.PIPE, stdout=terminal,
            env={**os.environ, "TERM": "xterm", "LC_ALL": "C.UTF-8", "NO_COLOR": ""}))
        os.close(terminal)
        process.communicate(timeout=PATIENCE_SECONDS)
        shown = b""
        while select.select([screen], [], [], 0)[0]:
            try:
                shown += os.read(screen, 65_536)
            except OSError:
                break
        return shown

    def test_a_program_without_the_page_says_so_and_prints_no_code(self):
        self.enterContext(mock.patch.dict(os.environ, BEZANT=shutil.copy(os.environ["BEZANT"], self.folder)))
        self.assertRegex(self.shown_in_a_terminal().decode(), r"^Invitation for wallets: \S+\s+.* lacks the page for phones.\s+$")
        self.serve()
        page = self.fetch("GET", "/?from=camera")
        self.assertEqual((page.status, page.headers.get_content_type()), (503, "text/html"))
        self.assertRegex(page.body.decode(), r"(?s)No wallet for phones.*--server")
        self.assertEqual(self.fetch("POST", "/light", GET_NETWORK).body[:2], NETWORK)

    @needs_pages
    def test_a_terminal_shows_a_code_in_black_on_white(self):
        shown = self.shown_in_a_terminal()
        rows = re.findall("\x1b\\[38;5;231;48;5;16m(.*)\x1b", shown.decode())
        self.assertEqual(len(rows), (len(rows[0]) + 1) // 2)
        self.assertEqual(set(rows[0] + rows[1] + rows[-1]), {"█"})
        self.assertTrue(rows[2].startswith("████ ▄▄▄▄▄ █"), rows[2])

    def test_the_port_reaches_nothing_else(self):
        self.serve()
        cookie = {"Authorization": "Basic " + base64.b64encode((self.folder / "ada/data/.cookie").read_bytes().strip()).decode()}
        stop = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "stop"})
        for path in "/", "/wallet/", "/longpoll", "/light/":
            self.assertEqual(self.fetch("POST", path, stop, cookie).status, 405, path)
        for path in "/metrics", "/health", "/rest/chaininfo.json", "/events", "/main.js", "/../ada/data/.cookie", "*":
            self.assertEqual(self.fetch("GET", path, None, cookie).status, 404, path)
        answer = self.fetch("POST", "/light", stop, cookie)
        self.assertEqual((answer.status, answer.body[:2], answer.headers["Access-Control-Allow-Origin"]), (200, b"\1\5", "*"))
        self.assertEqual(self.ask(self.node, "getblockcount"), 0)

    @needs_pages
    def test_a_browser_keeps_the_page_and_the_files_of_its_version(self):
        self.serve()
        plain = self.fetch("GET", "/?from=camera")
        self.assertIn("script-src 'self' 'wasm-unsafe-eval';", plain.headers["Content-Security-Policy"])
        self.assertIn("frame-ancestors 'none'", plain.headers["Content-Security-Policy"])
        self.assertEqual(plain.headers["Cache-Control"], "no-cache")
        script = "/" + re.search(r'src="(.*?)"', plain.body.decode())[1]
        for path in "/", script:
            self.assertEqual(self.fetch("GET", path).headers["Cache-Control"], "max-age=31536000", path)
        self.assertEqual(self.fetch("GET", script.replace("wallet.js", "worker.js") + "0").status, 404)
        stale = self.fetch("GET", script + "0")  # of a page that the browser has kept without it
        self.assertEqual((stale.headers["Cache-Control"], b"location.reload()" in stale.body), ("no-store", True))
        packed = self.fetch("GET", script, None, {"Accept-Encoding": "gzip"})
        self.assertEqual((packed.headers["Content-Encoding"], gzip.decompress(packed.body)),
                         ("gzip", self.fetch("GET", script).body))
        connection = self.connect()
        for path, status in ("/", 304), ("/wallet.js", 200):
            self.assertEqual(self.fetch("GET", path, None, {"If-None-Match": plain.headers["ETag"]}, connection).status, status)

    def test_requests_are_limited_in_size_and_in_the_memory_of_all(self):
        self.serve()
        self.assertEqual(self.fetch("POST", "/light", bytes(128_000)).status, 200)
        self.assertEqual(self.fetch("POST", "/light", bytes(128_001)).status, 413)
        small = self.connect()
        small.request("POST", "/light", self.news_request())
        slow = [self.connect().sock for _ in range(510)]
        for connection in slow:
            connection.sendall(b"POST /light HTTP/1.1\r\nHost: a\r\nContent-Length: 128000\r\n\r\n")
        wait_until(lambda: sum(map(is_readable, slow)) >= 10, "some slow senders are closed", patience=15)
        self.ask(self.node, "generatetoaddress", 1, STRANGER)
        self.assertEqual(small.getresponse().read()[:2], STATUS)

    def test_idle_strangers_lock_out_neither_wallets_nor_peers_with_few_files(self):
        self.serve(**files_at_most(1_024, 1_024))
        room = int(self.node.wait_for(r"room for (\d+) wallets")[1])
        wallet, idle = self.connect(), []
        for _ in range(12):
            idle += [self.connect().sock for _ in range(100)]
            self.assertEqual(self.fetch("POST", "/light", GET_NETWORK).body[:2], NETWORK)
            self.assertEqual(self.fetch("POST", "/light", GET_NETWORK, connection=wallet).body[:2], NETWORK)
        self.assertTrue(is_readable(idle[0]))
        self.assertLessEqual(self.metric("connections"), room + 1)
        peer = Node(self.folder / "ben", "--connect", self.node.address)
        self.addCleanup(peer.stop, signal.SIGKILL)
        self.ask(self.node, "generatetoaddress", 1, STRANGER)
        peer.wait_for_height(1)

    def test_the_soft_limit_of_files_is_raised(self):
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        if hard < 4_096:
            self.skipTest("this machine allows too few files")
        self.serve(**files_at_most(1_024, hard))
        self.assertGreater(resource.prlimit(self.node.process.pid, resource.RLIMIT_NOFILE)[0], 2_500)

    def test_slow_senders_are_closed_and_a_request_for_news_ends(self):
        self.serve()
        silent, in_head, in_body, waiting = (self.connect() for _ in range(4))
        in_head.sock.sendall(b"POST /light HTTP/1.1\r\n")
        in_body.sock.sendall(b"POST /light HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nab")
        self.assertEqual(self.fetch("POST", "/light", self.news_request(), connection=waiting).body[:6], STATUS + bytes(4))
        wait_until(lambda: all(is_readable(each.sock) for each in (silent, in_head, in_body)), "they are closed", poll=0.2)

    def test_pipelined_requests_do_not_get_around_the_share_of_the_thread(self):
        self.serve()
        body = self.news_request()
        request = b"POST /light HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body)
        with socket.create_connection(("127.0.0.1", self.port), PATIENCE_SECONDS) as connection:
            connection.sendall(request)
            wait_until(lambda: self.metric("waiting") == 1, "the request waits")
            connection.sendall(request)
            self.assertIn(b"connection: close", connection.recv(1000).lower())

    def test_large_requests_stop_waiting_when_many_owners_are_watched(self):
        self.serve()
        sent = []

        def waits(owners):
            sent.append(self.connect())
            sent[-1].request("POST", "/light", self.news_request(owners))
            wait_until(lambda: sum(is_readable(each.sock) for each in sent) + self.metric("waiting") == len(sent),
                       "each request waits or has its answer")
            return not is_readable(sent[-1].sock)

        self.assertTrue(all(waits(1_000) for _ in range(250)))
        if waits(1_000):
            # On a slow machine the time of the first requests is over by now, which makes room.
            self.assertLessEqual(self.metric("waiting"), 250)
        else:
            self.assertEqual(sent[-1].getresponse().read()[:2], STATUS)
            sent.pop()
        self.assertTrue(waits(40))
        self.assertEqual(self.node.stop(), 0)

    def test_a_flood_of_one_kind_gets_busy_and_holds_up_nothing_else(self):
        self.serve()
        tip = bytes.fromhex(self.ask(self.node, "generatetoaddress", 2, STRANGER)[-1])[::-1]
        costly = b"\1" + self.genesis + b"\3" + bytes(8) + b"\2\0\0\0" + tip + b"\xfd\xe8\3" + OWNER_OF_STRANGER * 1_000
        self.assertNotIn("overloaded", self.problems())
        flood = [self.connect() for _ in range(1_900)]
        for connection in flood:
            connection.request("POST", "/light", costly)
        self.assertEqual(self.fetch("POST", "/light", GET_NETWORK).body[:2], NETWORK)
        self.assertEqual(self.ask(self.node, "getblockcount"), 2)
        self.assertEqual({connection.getresponse().read()[:3] for connection in flood}, {PAYMENTS + b"\1", BUSY})
        self.assertEqual(self.fetch("POST", "/light", costly).body[:2], PAYMENTS)
        self.assertIn("overloaded", self.problems())

    def start_proxy(self):
        """Starts Caddy as the manual has it, with a certificate of its own making. Returns a connection to it."""
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        site = (SOURCE / "deploy/caddy/club.Caddyfile").read_text()
        (self.folder / "Caddyfile").write_text(
            "{\n admin off\n local_certs\n skip_install_trust\n auto_https disable_redirects\n default_bind 127.0.0.1\n}\n" +
            site.replace("pay.example.org", f"127.0.0.1:{port}").replace(":7434", f":{self.port}"))
        log = self.folder / "caddy.log"
        with log.open("w") as output:
            proxy = self.enterContext(subprocess.Popen(["caddy", "run"], cwd=self.folder, stderr=output,
                                                       env={"PATH": os.environ["PATH"], "HOME": str(self.folder)}))
        self.addCleanup(proxy.kill)
        wait_until(lambda: all(text in log.read_text() for text in ("certificate obtained", "serving initial")), "Caddy runs")
        trust = ssl.create_default_context(cafile=next(self.folder.rglob("root.crt")))
        return self.enterContext(closing(http.client.HTTPSConnection("127.0.0.1", port, context=trust, timeout=PATIENCE_SECONDS)))

    @unittest.skipUnless(shutil.which("caddy"), "Caddy is not installed")
    def test_it_works_behind_a_proxy_with_tls(self):
        self.serve()
        proxy = self.start_proxy()

        def is_ready():
            try:
                return self.fetch("POST", "/light", GET_NETWORK, connection=proxy).body[:2] == NETWORK
            except ssl.SSLError:  # it loads its certificate after it has logged it
                proxy.close()
                return False

        wait_until(is_ready, "the proxy answers")
        proxy.request("POST", "/light", self.news_request())
        wait_until(lambda: self.metric("waiting") == 1, "the request waits")
        proxy.close()
        wait_until(lambda: self.metric("waiting") == 0, "the node learns of the hang-up", patience=10)
        proxy.request("POST", "/light", self.news_request())
        wait_until(lambda: self.metric("waiting") == 1, "the request waits")
        self.ask(self.node, "generatetoaddress", 1, STRANGER)
        self.assertEqual(proxy.getresponse().read()[:3], STATUS + b"\1")


if __name__ == "__main__":
    unittest.main()
