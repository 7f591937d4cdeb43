#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Strangers attack a real node over TCP, in every way that peers, callers and mining programs could.

The strangers attack Alice's node. Bob's node is honest and connected with it. During each attack, blocks that either of
the two finds must reach the other, the memory of Alice's node must stay below its bound (docs/design/network.md, "What
strangers can make a node hold"), and the two must stay connected. A peer that provably lied must be disconnected.

Environment:
    BEZANT_SEEDS   percentage of the usual number of garbled messages; above 100 also tests millions of headers
    SEED           repeats a run
"""
import concurrent.futures
import contextlib
import http.client
import os
import random
import re
import signal
import socket
import ssl
import struct
import tempfile
import time
import unittest
from pathlib import Path

from support import stranger as st
from support.miners import RpcMiner
from support.nodes import Node, wait_until
from support.program import bezant
from support.stranger import Stranger

SEED = int(os.environ.get("SEED", time.time_ns() % 2**32))
SHARE = min(1.0, int(os.environ.get("BEZANT_SEEDS", 100)) / 100)
IS_CAMPAIGN = int(os.environ.get("BEZANT_SEEDS", 100)) > 100
# The length of the honest chain, and of a branch whose work is too low to be kept (depth_kept_max, core/participant/limits.hpp).
HONEST_BLOCKS = 2_200 if IS_CAMPAIGN else 300
WEAK_HEADERS = HONEST_BLOCKS - 144 - 57
# docs/design/network.md, "What strangers can make a node hold".
STRANGER_BYTES_MAX = 22 << 20
SHARED_BYTES_MAX = 32 << 20
# A program with sanitizers reserves more address space than this; its memory is not checked.
SANITIZERS_BYTES_MIN = 1 << 40
# From core/participant/limits.hpp: how many useless messages a peer may send at once and per second, how many of them a message
# with headers of low work counts for, and how many headers without a known parent a peer may send.
CREDIT_MESSAGES, CREDIT_A_SECOND, WEAK_HEADERS_COST = 20_000, 1_000, 20
FIRST_MESSAGE_MAX = 1_024
UNCONNECTED_MAX = 1_000
SCORE_MAX, UNREQUESTED_SCORE = 100, 20


def setUpModule():
    print(f"SEED={SEED}")


class HostileTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        cls.random = random.Random(SEED)
        # Freed memory goes back to the system, so that attacks are measured separately.
        returning_memory = {"MALLOC_MMAP_THRESHOLD_": "131072", "MALLOC_TRIM_THRESHOLD_": "131072"}
        cls.alice = cls.start("alice", "--stratum-listen", "127.0.0.1:0", env={**os.environ, **returning_memory})
        cls.bob = cls.start("bob", "--connect", cls.alice.address)
        cls.stratum = cls.alice.wait_for(r"stratum at (\S+)").group(1)
        cls.calls = {node: cls.caller(node) for node in (cls.alice, cls.bob)}
        genesis = cls.ask_alice("getblockhash", 0)
        cls.genesis = bytes.fromhex(genesis)[::-1]
        cls.genesis_time = cls.ask_alice("getblockheader", genesis)["time"]
        cls.payee = cls.address()
        cls.height = HONEST_BLOCKS
        cls.calls[cls.alice].call("generatetoaddress", HONEST_BLOCKS, cls.payee)
        cls.bob.wait_for_height(HONEST_BLOCKS)
        cls.memory = cls.memory_of_alice("VmRSS")
        cls.latency_max = cls.memory_max = 0

    @classmethod
    def tearDownClass(cls):
        print(f"longest delay of an honest block: {cls.latency_max:.3f} s; "
              f"memory: {cls.memory / 1e6:.0f} MB before the attacks, {cls.memory_max / 1e6:.0f} MB at most")

    @classmethod
    def start(cls, name, *flags, **options):
        # Without --core-files only root may reset the peak of a node's memory.
        node = Node(cls.folder / name, "--core-files", *flags, **options)
        cls.addClassCleanup(node.stop, signal.SIGKILL)
        return node

    @classmethod
    def caller(cls, node):
        address = node.folder / "data" / "rpc.address"
        wait_until(address.exists, "the node answers calls")
        return RpcMiner(address.read_text().strip(), (address.parent / ".cookie").read_text())

    @classmethod
    def ask_alice(cls, method, *params):
        with contextlib.closing(cls.caller(cls.alice)) as caller:
            return caller.call(method, *params)

    @classmethod
    def address(cls):
        (cls.folder / "password").write_text("correct horse\n")
        bezant("wallet", "create", "w.bzw", "--network", "local", "--password-file", "password", folder=cls.folder)
        return bezant("wallet", "address", "w.bzw", folder=cls.folder).stdout.strip()

    @classmethod
    def memory_of_alice(cls, line):
        status = Path(f"/proc/{cls.alice.process.pid}/status").read_text()
        return int(re.search(rf"{line}:\s+(\d+) kB", status).group(1)) << 10

    # Honest nodes.

    def grow(self, finder):
        """Lets one of the two nodes find a block, and waits until both have it."""
        began = time.monotonic()
        self.calls[finder].call("generatetoaddress", 1, self.payee)
        type(self).height += 1
        for node in (self.alice, self.bob):
            node.wait_for_height(self.height)
        type(self).latency_max = max(self.latency_max, time.monotonic() - began)

    @contextlib.contextmanager
    def attack(self, strangers=1):
        """Runs the block of code while the honest nodes find blocks. Then checks the state of Alice's node."""
        for caller in self.calls.values():
            caller.close()  # the connection may have been idle for too long; the next call opens a new one
        wait_until(lambda: self.calls[self.alice].call("getconnectioncount") == 1, "the last strangers are gone")
        is_measured = self.memory_of_alice("VmSize") < SANITIZERS_BYTES_MIN
        bound = self.memory + SHARED_BYTES_MAX + strangers * STRANGER_BYTES_MAX
        # A node returns freed memory once a second, and the last attack may have had a higher bound.
        wait_until(lambda: not is_measured or self.memory_of_alice("VmRSS") < bound - STRANGER_BYTES_MAX,
                   "the memory of the last strangers is returned")
        # Reset the peak of its memory (proc(5), clear_refs).
        Path(f"/proc/{self.alice.process.pid}/clear_refs").write_text("5")
        with concurrent.futures.ThreadPoolExecutor(1) as honest:
            is_going_on = True

            def find_blocks():
                self.grow(self.alice)
                self.grow(self.bob)
                while is_going_on:
                    self.grow(self.random.choice((self.alice, self.bob)))
                    time.sleep(0.02)

            finding = honest.submit(find_blocks)
            try:
                yield
            finally:
                is_going_on = False
            finding.result()
        self.assertIsNone(self.alice.process.poll())
        self.assertNotIn("peer 1 disconnected", self.alice.log() + self.bob.log())
        if is_measured:
            peak = self.memory_of_alice("VmHWM")
            type(self).memory_max = max(self.memory_max, peak)
            self.assertLess(peak, bound)

    # Strangers.

    def stranger(self, **options):
        stranger = Stranger(self.alice.address, self.genesis, **options)
        self.addCleanup(stranger.close)
        return stranger

    def assert_dropped(self, stranger, why):
        """Checks that the node disconnects the stranger, and logs this reason."""
        self.assertTrue(stranger.is_dropped(), f"not dropped: {why}")
        peer = self.alice.wait_for(rf"peer (\d+) connected: .*, key {stranger.key}").group(1)
        said = self.alice.wait_for(rf"peer {peer} disconnected: (.*)").group(1)
        self.assertRegex(said, why)

    def flood(self, message, cost=1):
        """Sends four times as many useless messages as the node tolerates, and reads all answers. The node must
        disconnect the stranger, unless it was so slow that it stayed within its rate. Returns how many messages could be
        sent."""
        with contextlib.closing(self.stranger()) as stranger:
            last_ping = bytes([st.PING]) + os.urandom(8)
            began, said = time.monotonic(), 0
            with contextlib.suppress(ssl.SSLError, ConnectionError):
                while said < 4 * CREDIT_MESSAGES // cost:
                    stranger.say(message())
                    said += 1
                    stranger.skip_what_has_arrived()
                stranger.say(last_ping)
            if any(heard[1:] == last_ping[1:] for heard in iter(stranger.hear, None)):
                self.assertLessEqual(said * cost, CREDIT_MESSAGES + CREDIT_A_SECOND * (time.monotonic() - began))
        return said

    def test_other_protocols(self):
        with self.attack(strangers=4):
            for said in (self.random.randbytes(10_000), b"GET / HTTP/1.1\r\nHost: x\r\n\r\n", b"\x16\x03\x01\x40\x00"):
                with contextlib.closing(st.dial(self.alice.address)) as plain:
                    plain.sendall(said)
                    plain.shutdown(socket.SHUT_WR)
                    with contextlib.suppress(ConnectionError):
                        while plain.recv(4096):
                            pass
            for context in (st.tls_context(None), st.tls_context(st.fresh_identity()[0], "http/1.1"),
                            st.tls_context(st.fresh_identity()[0], None)):
                with self.assertRaises((ssl.SSLError, ConnectionError)):
                    with context.wrap_socket(st.dial(self.alice.address)) as stream:
                        if not stream.recv(1):
                            raise ConnectionError("it hung up")

    def test_first_messages(self):
        other, old = st.hello(os.urandom(32)), st.hello(self.genesis, version=4)
        for said, why in ((struct.pack("<I", len(old)) + old, "old_protocol"),
                          (struct.pack("<I", 0), "empty message"),
                          (struct.pack("<I", FIRST_MESSAGE_MAX + 1), "too long"),
                          (struct.pack("<I", 2**32 - 1), "too long"),
                          (struct.pack("<I", len(other)) + other, "wrong_network"),
                          (b"\1\0\0\0\1", "malformed_message"), (b"\2\0\0\0\x63\0", "malformed_message"),
                          (struct.pack("<I", 9) + bytes([st.PING]) + bytes(8), "unexpected_message")):
            with self.attack():
                stranger = self.stranger(greets=False)
                stranger.say_bytes(said)
                self.assert_dropped(stranger, why)
        self.alice.wait_for("it runs a release before 0.4.0; upgrade it")

    def test_garbage(self):
        real = [bytes([st.PING]) + bytes(8), st.headers_message(st.chain_on(self.genesis, self.genesis_time, 3)),
                bytes([st.INVENTORY, 2]) + bytes(64), bytes([st.GET_DATA, 1]) + bytes(32) + b"\0",
                bytes([st.GET_HEADERS, 1]) + self.genesis, bytes([st.FEE_FLOOR]) + bytes(8)]
        with self.attack(strangers=2):
            for _ in range(int(40 * SHARE)):
                stranger = self.stranger()
                kind, length = self.random.randrange(22, 256), self.random.randrange(5_000)
                stranger.say(bytes([kind]) + self.random.randbytes(length))
                self.assertFalse(stranger.is_dropped(), "a later version may have this kind")
                stranger.say(bytes(1))
                self.assert_dropped(stranger, "malformed_message")
                stranger = self.stranger()
                said = self.random.choice(real)
                stranger.say(said[:self.random.randrange(1, len(said))])
                self.assert_dropped(stranger, "malformed_message")

    def test_messages_that_never_end(self):
        with self.attack():
            stranger = self.stranger()
            with contextlib.suppress(ssl.SSLError, ConnectionError):
                stranger.say_bytes(struct.pack("<I", 2**32 - 1) + bytes(1_000_000))
            self.assert_dropped(stranger, "too long")
        count = 16
        with self.attack(strangers=count):
            for _ in range(count):
                self.stranger().say_bytes(struct.pack("<I", 4_000_000) + bytes([st.BLOCK]) + bytes(3_900_000))

    def test_out_of_order(self):
        for message in (st.hello(self.genesis), bytes([st.PONG]) + bytes(8), bytes([st.SEND_COMPACT, 0])):
            with self.attack():
                stranger = self.stranger()
                with contextlib.suppress(ssl.SSLError, ConnectionError):
                    for _ in range(SCORE_MAX // UNREQUESTED_SCORE + 1):
                        stranger.say(message)
                self.assert_dropped(stranger, "unexpected_message")

    def test_flooding(self):
        for message in (lambda: bytes([st.PING]) + bytes(8), lambda: bytes([st.GET_HEADERS, 1]) + self.genesis,
                        lambda: bytes([st.INVENTORY, 100]) + os.urandom(3_200),
                        lambda: bytes([st.NOT_FOUND, 1]) + bytes(33)):
            with self.attack():
                self.flood(message)

    def test_headers_of_low_work(self):
        branches = [st.headers_message(st.chain_on(self.genesis, self.genesis_time, WEAK_HEADERS))
                    for _ in range(20)]
        for _ in range(3 if IS_CAMPAIGN else 1):
            with self.attack():
                began = time.monotonic()
                said = self.flood(lambda: self.random.choice(branches), WEAK_HEADERS_COST)
                print(f"{said * WEAK_HEADERS:,} headers of low work in {time.monotonic() - began:.1f} s until dropped")
        self.assertLessEqual(len(self.ask_alice("getchaintips")), 2, "none of the headers is kept")

    def test_headers_without_work(self):
        with self.attack():
            stranger = self.stranger()
            header, _ = st.header_on(self.genesis, self.genesis_time + 1, wanted=False)
            stranger.say(st.headers_message([header]))
            self.assert_dropped(stranger, "invalid_header")

    def test_headers_without_a_known_parent(self):
        with self.attack():
            self.flood(lambda: st.headers_message([st.header_on(os.urandom(32), self.genesis_time)[0]]),
                       CREDIT_MESSAGES // UNCONNECTED_MAX)

    def invalid_block(self, root_fits):
        """A block on the tip with the required work and an unsigned coinbase: header, hash, whole block."""
        tip = self.ask_alice("getblockheader", self.ask_alice("getbestblockhash"))
        coinbase = (struct.pack("<IB", 1, 1) + os.urandom(32) + b"\xff" * 4 + bytes(96) + b"\1"
                    + struct.pack("<Q", 10**9) + bytes(32) + struct.pack("<I", tip["height"] + 1))
        root = st.double_sha256(coinbase) if root_fits else bytes(32)
        header, name = st.header_on(bytes.fromhex(tip["hash"])[::-1], tip["time"] + 1, root)
        return header, name, header + b"\1" + coinbase

    def say_invalid_block(self, stranger, root_fits, is_asked):
        header, name, block = self.invalid_block(root_fits)
        if is_asked:
            stranger.say(st.headers_message([header]))
            # The node requests the block, or announces one that it has found meanwhile.
            while (message := stranger.hear()) and name not in message and message[0] != st.HEADERS:
                pass
        stranger.say(bytes([st.BLOCK]) + block)

    def test_invalid_blocks_with_valid_work(self):
        for root_fits in (True, False):
            for is_asked in (True, False):
                with self.attack():
                    stranger = self.stranger()
                    self.assertTrue(stranger.pong())
                    # If Alice's node finds a block in between, it does not check this one. Then it counts as an
                    # unrequested block, of which five lead to disconnection.
                    for _ in range(SCORE_MAX // UNREQUESTED_SCORE):
                        self.say_invalid_block(stranger, root_fits, is_asked)
                        if stranger.is_dropped():
                            break
                    self.assert_dropped(stranger, "invalid_block|unrequested_data|withheld_data|malformed_message")

    def test_unrequested_data(self):
        payment = (struct.pack("<IB", 1, 1) + os.urandom(32) + bytes(4) + bytes(96) + b"\1" + struct.pack("<Q", 1)
                   + bytes(32) + bytes(4))
        weak_block = st.header_on(self.genesis, self.genesis_time + 1)[0] + b"\0"
        for message in (bytes([st.PAYMENT]) + payment, bytes([st.BLOCK]) + weak_block):
            with self.attack():
                # Single messages are tolerated.
                stranger = self.stranger()
                for _ in range(SCORE_MAX // UNREQUESTED_SCORE - 1):
                    stranger.say(message)
                self.assertTrue(stranger.pong())
                stranger.say(message)
                self.assert_dropped(stranger, "unrequested_data")

    def test_requests_whose_answers_are_not_read(self):
        question = bytes([st.GET_HEADERS, 1]) + self.genesis
        count = 4
        with self.attack(strangers=count):
            for _ in range(count):
                stranger = self.stranger()
                stranger.stream.settimeout(2)
                with contextlib.suppress(TimeoutError, ssl.SSLError, ConnectionError):
                    for _ in range(CREDIT_MESSAGES // 2):
                        stranger.say(question)

    def test_unfinished_handshakes(self):
        """Opens more connections than the node accepts. Each begins a TLS handshake and does not continue it."""
        with self.attack(strangers=8), contextlib.ExitStack() as open_ones:
            for _ in range(200):
                plain = open_ones.enter_context(contextlib.closing(st.dial(self.alice.address)))
                with contextlib.suppress(ConnectionError):
                    plain.sendall(b"\x16\x03\x01")

    @unittest.skipUnless(IS_CAMPAIGN, "takes a minute")
    def test_slow_peers_and_callers_are_disconnected(self):
        half_greeted, half_asked = st.dial(self.alice.address), st.dial(self.rpc_address())
        with self.attack(strangers=2), contextlib.closing(half_greeted), contextlib.closing(half_asked):
            self.stranger().say_bytes(struct.pack("<I", 100) + bytes([st.PING]))
            half_greeted.sendall(b"\x16\x03\x01")
            half_asked.sendall(b"GET /metrics HTTP/1.1\r\nHost: ")
            for plain in (half_greeted, half_asked):
                with contextlib.suppress(ConnectionError):
                    while plain.recv(4096):
                        pass
            self.alice.wait_for("disconnected: it took too long to send a message", 3 * st.TIMEOUT_SECONDS)

    # Callers.

    def rpc_address(self):
        return (self.alice.folder / "data" / "rpc.address").read_text().strip()

    def status_of(self, head, body=b""):
        """The HTTP status of the answer to a request; None if the node closes the connection without an answer."""
        with contextlib.closing(st.dial(self.rpc_address())) as plain:
            with contextlib.suppress(ConnectionError):
                plain.sendall(head.encode() + b"\r\n\r\n" + body)
            return self.status_on(plain)

    def status_on(self, plain):
        answer = http.client.HTTPResponse(plain)
        try:
            answer.begin()
        except (http.client.HTTPException, ConnectionError):
            return None
        return answer.status

    def test_requests_with_bad_headers(self):
        cookie = self.calls[self.alice].authorization
        with_cookie = f"\r\nAuthorization: {cookie}"
        for host, fields, status in (("127.0.0.1", "\r\nContent-Length: 1000000000", 413),
                                     ("127.0.0.1", "\r\nContent-Length: 1000000", 401),
                                     ("127.0.0.1", with_cookie + "\r\nContent-Length: 1000000000", 413),
                                     ("127.0.0.1", with_cookie + "x\r\nContent-Length: 5", 401),
                                     ("evil.example", with_cookie + "\r\nContent-Length: 5", 403),
                                     ("127.0.0.1", "\r\nOrigin: http://evil.example" + with_cookie, 403),
                                     ("127.0.0.1", "\r\nX: " + "x" * 20_000, 431),
                                     ("127.0.0.1", "\r\nnonsense", 400)):
            with self.attack():
                head = f"POST / HTTP/1.1\r\nHost: {host}" + fields
                self.assertEqual(self.status_of(head), status, head[:200])

    def test_deep_json_and_noise(self):
        cookie = self.calls[self.alice].authorization
        for body in (b"[" * 16_000_000, b'{"a":' * 3_000_000, b'"' + b"\\u0000" * 2_000_000, os.urandom(1_000_000)):
            with self.attack(strangers=4):
                head = f"POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: {cookie}\r\nContent-Length: {len(body)}"
                self.assertIn(self.status_of(head, body), (200, 400, 500))

    def test_unfinished_requests(self):
        """Strangers take all connections except that of the honest caller. Further callers are refused."""
        with self.attack(), contextlib.ExitStack() as open_ones:
            begun = []
            for _ in range(500):
                begun.append(open_ones.enter_context(contextlib.closing(st.dial(self.rpc_address()))))
                with contextlib.suppress(ConnectionError):
                    begun[-1].sendall(b"POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nX: ")
            for plain in begun[100:]:
                self.assertIn(self.status_on(plain), (503, None))
        wait_until(lambda: self.status_of("GET /metrics HTTP/1.1\r\nHost: 127.0.0.1") == 200, "the node accepts callers again")

    # Mining programs.

    def test_mining_programs_that_flood(self):
        with self.attack(strangers=2), contextlib.ExitStack() as open_ones:
            for said in (b"x" * 5_000, b"{" * 4_000 + b"\n",
                         b'{"id":1,"method":"mining.submit","params":[' + b"[" * 3_000 + b"\n"):
                plain = open_ones.enter_context(contextlib.closing(st.dial(self.stratum)))
                plain.sendall(said)
            flood = open_ones.enter_context(contextlib.closing(st.dial(self.stratum)))
            flood.settimeout(2)
            with contextlib.suppress(TimeoutError, ConnectionError):
                for _ in range(200):
                    flood.sendall(b'{"id":1,"method":"mining.subscribe","params":[]}\n' * 1_000)
            for _ in range(400):
                open_ones.enter_context(contextlib.closing(st.dial(self.stratum)))


if __name__ == "__main__":
    unittest.main()
