#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What docs/spec/rules.md and docs/spec/formats.md tell a second implementation holds for a real node: targets, the certificate,
scores, and the name of every refusal."""
import contextlib
import json
import re
import signal
import struct
import time
import unittest

from support import stranger as st
from support.miners import RpcMiner, double_sha256
from support.nodes import Node, wait_until
from support.program import SOURCE, ProgramTest

PAYEE = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"


def asert(seconds_since_genesis, height, limit=0xffff << 224, interval=60, half_life=17_280):
    """The compact target after a block, by the formula of docs/spec/rules.md, on the network `test`."""
    late = (seconds_since_genesis - interval * (height + 1)) * 65536
    shift, fraction = divmod(abs(late) // half_life * (1 if late > 0 else -1), 65536)
    factor = 65536 + (195766423245049 * fraction + 971821376 * fraction**2 + 5127 * fraction**3 + 2**47) // 2**48
    target = limit * factor << shift - 16 if shift >= 16 else limit * factor >> 16 - shift
    target = max(1, min(target, limit))
    length = target.bit_length() // 8 + 1
    return length << 24 | target >> 8 * (length - 3)


def payment(previous, amounts):
    """A payment of one coin, with zeros for key and signature."""
    outputs = b"".join(struct.pack("<Q32x", amount) for amount in amounts)
    return struct.pack("<IB32sI96xB", 1, 1, previous, 0, len(amounts)) + outputs + bytes(4)


class SpecificationTest(ProgramTest):
    def start(self, *flags):
        self.node = Node(self.folder / "node", *flags)
        self.addCleanup(self.node.stop, signal.SIGKILL)
        data = self.node.folder / "data"
        wait_until(lambda: (data / "rpc.address").exists() and (data / ".cookie").exists(), "the node answers calls")
        self.calls = RpcMiner((data / "rpc.address").read_text().strip(), (data / ".cookie").read_text())
        self.addCleanup(self.calls.close)
        genesis = self.calls.call("getblockhash", 0)
        self.genesis = bytes.fromhex(genesis)[::-1]
        self.genesis_time = self.calls.call("getblockheader", genesis)["time"]

    def stranger(self):
        stranger = st.Stranger(self.node.address, self.genesis)
        self.addCleanup(stranger.close)
        return stranger

    def answer(self, method, *params):
        """The whole answer to a call, and its warning header."""
        self.calls.begin(method, *params)
        response = self.calls.connection.getresponse()
        return json.loads(response.read()), response.getheader("X-Bezant-Warning")

    def offer(self, stranger, raw):
        """Announces a payment, and sends it when the node asks."""
        stranger.say(bytes([st.INVENTORY, 1]) + double_sha256(raw))
        stranger.hear_kind(st.GET_DATA)
        stranger.say(bytes([st.PAYMENT]) + raw)

    def test_targets_follow_the_formula(self):
        self.start("--network", "test")
        self.assertIn(f"`{asert(0, 0):#x}` on `test`", (SOURCE / "docs/spec/rules.md").read_text())
        parent_time = self.genesis_time
        for height, block in enumerate(self.calls.call("generatetoaddress", 3, PAYEE, 100_000_000)):
            header = self.calls.call("getblockheader", block)
            self.assertEqual(int(header["bits"], 16), asert(parent_time - self.genesis_time, height))
            parent_time = header["time"]

    def test_the_certificate_is_the_example(self):
        key = self.folder / "node" / "data" / "identity.key"
        key.parent.mkdir(parents=True, mode=0o700)
        key.touch(mode=0o600)
        key.write_text("01" * 32 + "\n")
        self.start()
        lines = re.search(r"```example certificate\n(.*?)```", (SOURCE / "docs/spec/vectors.txt").read_text(), re.S).group(1)
        self.assertEqual(self.stranger().stream.getpeercert(True).hex(),
                         "".join(line.split()[0] for line in lines.splitlines()))

    def test_the_version_is_ignored_and_five_unrequested_payments_end_a_connection(self):
        self.start()
        with contextlib.closing(st.Stranger(self.node.address, self.genesis, greets=False)) as stranger:
            stranger.say(struct.pack("<BI32s8sI", st.HELLO, 77, self.genesis, b"stranger", 0))
            for count in range(1, 6):
                stranger.say(bytes([st.PAYMENT]) + payment(bytes(32), [count]))
                self.assertEqual(stranger.is_dropped(), count == 5)
        self.node.wait_for("disconnected: unrequested_data")

    def test_the_log_names_the_rule_that_a_peer_breaks(self):
        self.start()
        now = int(time.time())
        [block] = self.calls.call("generatetoaddress", 1, PAYEE)
        tip = bytes.fromhex(block)[::-1]
        weak, _ = st.header_on(tip, now + 9, wanted=False)
        messages = [
            ("insufficient_work", st.headers_message([weak])),
            ("insufficient_work", bytes([st.BLOCK]) + weak + b"\0"),
            ("time_too_early", st.headers_message([st.header_on(tip, 5)[0]])),
            ("time_too_late", st.headers_message([st.header_on(tip, now + 90_000)[0]])),
            ("merkle_root_mismatch", bytes([st.BLOCK]) + st.header_on(tip, now + 9, b"r" * 32)[0] + b"\0"),
            ("missing_coinbase", bytes([st.BLOCK]) + st.header_on(tip, now + 9)[0] + b"\0"),
            ("malformed_block", bytes([st.BLOCK]) + weak),
            ("malformed_block", bytes([st.COMPACT_BLOCK]) + weak),
            ("malformed_block", bytes([st.HEADERS, 1]) + weak + b"\0"),
            ("malformed_transaction", bytes([st.PAYMENT]) + payment(tip, [1]) + b"\0"),
            ("zero_output", bytes([st.PAYMENT]) + payment(tip, [0])),
        ]
        for count, (rule, message) in enumerate(messages, 1):
            self.stranger().say(message)
            wait_until(lambda: self.node.log().count("refused: ") == count, f"the log names {rule}")
            self.assertEqual(re.findall(r"warning .* refused: (\w+)", self.node.log())[-1], rule)

    def test_the_log_names_the_rule_that_a_payment_breaks(self):
        self.start()
        reward = self.calls.call("getblock", self.calls.call("generatetoaddress", 11, PAYEE)[0])["tx"][0]
        self.offer(self.stranger(), payment(bytes.fromhex(reward)[::-1], [1]))
        self.node.wait_for(r"warning .* payment \w+ of peer 1 refused: wrong_owner: input 0")

    def test_the_debug_log_names_what_honest_peers_send_too(self):
        self.start("--log", "debug")
        stranger = self.stranger()
        stranger.say(st.headers_message([st.header_on(b"p" * 32, 5)[0]]))
        self.node.wait_for(r"debug .* header \w+ of peer 1 refused: unknown_parent")
        template = self.calls.call("getblocktemplate")
        self.offer(stranger, payment(bytes.fromhex(template["coinbasetxn"]["txid"])[::-1], [1]))
        self.assertTrue(stranger.pong())
        coinbase = bytes.fromhex(template["coinbasetxn"]["data"])
        header, _ = st.header_on(self.genesis, template["curtime"], double_sha256(coinbase))
        self.assertIsNone(self.calls.call("submitblock", (header + b"\1" + coinbase).hex()))
        self.node.wait_for(r"debug .* payment \w+ of peer 1 refused: immature_coinbase")

    def test_answers_name_the_rule(self):
        self.start()
        for method, digits, name in (("submitblock", "00", "malformed_block"),
                                     ("sendrawtransaction", "00", "malformed_transaction"),
                                     ("sendrawtransaction", payment(bytes(32), [0]).hex(), "zero_output"),
                                     ("sendrawtransaction", payment(bytes(32), [1]).hex(), "missing_parents")):
            self.assertIn(name + ": ", self.answer(method, digits)[0]["error"]["message"])
        coinbase = bytearray.fromhex(self.calls.call("getblocktemplate")["coinbasetxn"]["data"])
        coinbase[-4] = 9
        header, _ = st.header_on(self.genesis, self.genesis_time + 9, double_sha256(coinbase))
        answer, warning = self.answer("submitblock", (header + b"\1" + coinbase).hex())
        self.assertEqual(answer["result"], "rejected")
        self.assertRegex(answer["warning"], "^coinbase_wrong_height: ")
        self.assertEqual(warning, answer["warning"])


if __name__ == "__main__":
    unittest.main()
