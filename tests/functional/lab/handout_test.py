#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The solution for Python recomputes the handout's worked examples, and the values in its pictures."""
import itertools
import re
import sys
import unittest
from hashlib import sha256
from pathlib import Path
from xml.etree import ElementTree

LAB = Path(__file__).resolve().parents[3] / "lab"
sys.path[:0] = [str(LAB / "solutions"), str(LAB / "python")]
import ed25519  # noqa: E402
import node as solution  # noqa: E402

STAGES = re.split(r"^## \d\. ", (LAB / "handout.md").read_text(), flags=re.MULTILINE)[1:]
INTRODUCTIONS = {number: " ".join(text.split("\n### ")[0].split()) for number, text in enumerate(STAGES, 1)}
BZT = 100_000_000
TIME = 1767225600
HEADER = {"version": 1, "previous": solution.NO_HASH, "merkle_root": solution.NO_HASH, "time": TIME,
          "target": 524288000, "nonce": 0}
KEYS = {name: bytes([number]) * 32 for number, name in enumerate(["Alice", "Bob", "Carol", "Dave", "Mallory"], 1)}
OWNERS = {name: solution.owner_of(ed25519.public_key(key).hex()) for name, key in KEYS.items()}
COINS = [{"amount": amount * BZT, "owner": OWNERS[name]} for name, amount in [("Alice", 5), ("Alice", 2), ("Mallory", 4)]]
GENESIS = {"header": HEADER, "transactions": [{"version": 1, "inputs": [], "outputs": COINS, "lock_height": 0}]}


class Node(solution.Node):
    def __init__(self, name="Dave", peers=()):
        super().__init__(KEYS[name], GENESIS)
        for peer in peers:
            self.on_connected({"peer": peer})

    def receive(self, block, sender=None):
        return self.on_block({"block": block, "from": sender, "time": TIME}).get("send", [])

    def mine(self, *payments):
        for payment in payments:
            self.mempool.add(payment)
        block = self.on_mine({"time": TIME})["block"]
        self.receive(block)
        return block

    def balance(self, name):
        return f"{self.on_status({})['balances'].get(OWNERS[name], 0) / BZT:g}"


def pay(payer="Alice", payee="Bob", amount=6 * BZT, fee=BZT // 10):
    return Node(payer).on_pay({"owner": OWNERS[payee], "amount": amount, "fee": fee})["payment"]


def branches():
    """Returns the blocks of stages 5 and 6 by their names, and their names by their hashes."""
    miner = Node()
    blocks = {"A1": Node("Carol").mine(pay()), "B1": miner.mine(), "B2": miner.mine(), "B3": miner.mine()}
    return blocks, {solution.block_hash(block["header"]): name for name, block in blocks.items()}


def short(data):
    return f"`{data[:2].hex()}…{data[-2:].hex()}`"


class HandoutTest(unittest.TestCase):
    def assert_says(self, stage, *phrases):
        for phrase in phrases:
            self.assertIn(phrase, INTRODUCTIONS[stage])

    def test_each_stage_has_a_picture_with_the_values_of_its_example(self):
        shown = []
        for text in INTRODUCTIONS.values():
            description, path, example = re.search(r"!\[(.+?)\]\((.+?)\) \*\*Example\.\*\* (.+)", text).groups()
            picture = ElementTree.parse(LAB / path).getroot()
            self.assertEqual(picture.findtext("{*}title"), description)
            for value in re.findall(r"\w+…\w+|[\d.]+(?= BZT)|(?<=nonce )\d+", " ".join(picture.itertext())):
                self.assertTrue(value in example or f" {round(float(value) * BZT):,} " in example, value)
            shown.append(LAB / path)
        self.assertEqual(len(shown), 8)
        self.assertCountEqual(shown, (LAB / "pictures").iterdir())

    def test_hashes_and_signatures(self):
        key, signature = ed25519.public_key(KEYS["Alice"]), ed25519.sign(KEYS["Alice"], solution.double_hash(b"Pay Bob 3"))
        self.assert_says(1, f"each `01`. Her public key is then {short(key)}", f"The signature is {short(signature)}")
        for text in (b"Pay Bob 3", b"Pay Bob 8"):
            double = solution.double_hash(text)
            verdict = str(ed25519.verify(key, double, signature)).lower()
            self.assert_says(1, f"| `{text.decode()}` | {short(sha256(text).digest())} | {short(double)} | {verdict} |")

    def test_payments_and_coins(self):
        node, (paid, change) = Node(), pay()["outputs"]
        self.assertEqual([node.mempool.add(each) for each in (pay(), pay(payee="Carol"))], [True, False])
        self.assert_says(2, "coins of 5 and 2 BZT, and pays Bob 6 BZT with a fee of 0.1 BZT", f"still {node.balance('Alice')} BZT",
                         f"{paid['amount']:,} units for Bob and {change['amount']:,} for herself")

    def test_blocks(self):
        node, greedy = Node("Carol"), Node("Carol")
        reward = solution.total(node.mine(pay())["transactions"][0]["outputs"])
        self.assert_says(3, f"makes {reward:,} units", f"from height {max(each.mature_at for each in node.tip.coins.values())} on",
                         f"Alice has {node.balance('Alice')} BZT, Bob {node.balance('Bob')} and Carol {node.balance('Carol')}.")
        greedy.mempool.fees += 1
        greedy.mine(pay())
        self.assertEqual(greedy.tip.height, 0)

    def test_mining(self):
        exponent, mantissa = divmod(HEADER["target"], 2**24)
        limit = mantissa * 256**(exponent - 3)
        self.assert_says(4, f"`time` {TIME} and `target` {HEADER['target']}.", f"`{HEADER['target']:x}` in hexadecimal",
                         f"`{mantissa:x}` (hexadecimal) · 256^({exponent} − 3) = 2^{limit.bit_length() - 1}.",
                         f"one in {2**256 // limit:,} ")
        first = next(nonce for nonce in itertools.count() if solution.meets_target({**HEADER, "nonce": nonce}))
        for nonce in (0, 1, first):
            digest = bytes.fromhex(solution.block_hash({**HEADER, "nonce": nonce}))
            self.assert_says(4, f"| {nonce} | {short(digest)} | {'yes' if nonce == first else 'no'}")

    def test_the_longest_chain(self):
        node, (blocks, names) = Node(), branches()
        for name in ("A1", "B1", "B3", "B2"):
            node.receive(blocks[name])
            self.assert_says(5, f"| {name} | {names[node.tip.hash]} | {node.balance('Bob')} BZT |")

    def test_gossip(self):
        node, (blocks, names) = Node(peers=["Bob", "Carol"]), branches()
        for name in ("B2", "B1", "B2"):
            sent = [f"`{each['type']}` {names[each.get('hash') or solution.block_hash(each['block']['header'])]} to {each['to']}"
                    for each in node.receive(blocks[name], "Bob")]
            self.assert_says(6, f"| {name} | {', '.join(sent) or 'nothing'} |")

    def test_ten_copies(self):
        ring, block = [Node(peers=[(i - 1) % 10, (i + 1) % 10]) for i in range(10)], Node().mine()
        messages, counts = [(None, 0)], []
        while messages := [(to, each["to"]) for sender, to in messages for each in ring[to].receive(block, sender)]:
            counts.append(sum(node.tip.height for node in ring))
        self.assert_says(7, f"grows: {', '.join(map(str, counts))}.")

    def test_among_strangers(self):
        node, other = Node(), Node("Alice")
        node.mine(pay("Mallory", "Bob", 4 * BZT, 0))
        self.assert_says(8, f"you see Bob with {node.balance('Bob')} BZT")
        node.receive(other.mine(pay("Mallory", "Carol", 4 * BZT, 0)))
        node.receive(other.mine())
        self.assert_says(8, f"Bob has {node.balance('Bob')} BZT and Carol {node.balance('Carol')}.")
        self.assertEqual(node.on_status({})["mempool"], [])


if __name__ == "__main__":
    unittest.main(buffer=True)
