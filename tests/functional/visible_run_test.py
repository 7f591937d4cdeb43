#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Keys, hashes, signatures and the search for nonces in the report of a run are those of its ledger, and fit the page."""
import json
import os
import re
import unicodedata
import unittest

from support.ledger_reader import double_sha256, read_ledger, shown, tagged_hash
from support.program import USAGE, ProgramTest, bezant

LONG_NAMES = ["W" * 64, "Maria Magdalena de los Santos y de la Cruz Fernández Gómez", "山田太郎" * 5, "{} %s", "Zoe\u0308",
              *(f"Student Number {number}" for number in range(25))]


def columns(line):
    return sum(0 if unicodedata.combining(sign) else 2 if unicodedata.east_asian_width(sign) in "WF" else 1 for sign in line)


def blocks_in(report):
    """The text of each block, by height."""
    parts = re.split(r"^  Block (\d+)$", re.split("\nThe main chain|\nBalances", report)[0], flags=re.MULTILINE)
    return {int(height): text for height, text in zip(parts[1::2], parts[2::2])}


def field(text, label):
    return re.search(rf"^    {label} +(.*)$", text, re.MULTILINE)[1]


def hash_with(header, nonce):
    return shown(double_sha256(header[:76] + nonce.to_bytes(4, "little")))


class VisibleRunTest(ProgramTest):
    def simulate(self, *words):
        report = self.run_good("simulate", "--out", "run", *words)
        self.data = (self.folder / "run/ledger.bzt").read_bytes()
        self.chain = read_ledger(self.data)
        self.people = json.loads((self.folder / "run/participants.json").read_text())["participants"]
        return report

    def key_of(self, transaction):
        return self.data[transaction.key_at:transaction.key_at + 32].hex()

    def assert_fits(self, report):
        self.assertEqual([line for line in report.splitlines() if columns(line) > 80], [])

    def test_participants_are_introduced_with_the_keys_that_own_the_first_coins(self):
        report = self.simulate("--rounds", 1)
        rows = re.findall(r"^  (\d) (\w+) +([0-9a-f]{12})…  (.*)$", report, re.MULTILINE)
        self.assertEqual(len(rows), 10)
        links = re.findall(r'<edge source="(\d)" target="(\d)"', (self.folder / "run/network.graphml").read_text())
        for (number, name, key, neighbours), person, owner in zip(rows, self.people, self.chain[0].transactions[0].owners):
            self.assertEqual((name, key), (person["name"], person["publickey"][:12]))
            self.assertEqual(tagged_hash(b"bezant/public-key", bytes.fromhex(person["publickey"])), owner)
            linked = {rows[int(link[link[0] == number])][1] for link in links if number in link}
            self.assertEqual(set(re.split(", | and ", neighbours)), linked)

    def test_each_block_shows_target_key_and_the_hashes_of_its_payments(self):
        for seed in range(1, 6):
            blocks = blocks_in(self.simulate("--seed", seed, "--participants", 2))  # too few for the story
            self.assertEqual(list(blocks), list(range(1, len(self.chain))))
            for height, text in blocks.items():
                block = self.chain[height]
                bits = int.from_bytes(block.header[72:76], "little")
                self.assertEqual(int(field(text, "target"), 16), (bits & 0xffffff) << 8 * ((bits >> 24) - 3))
                self.assertLess(block.hash, field(text, "target"))
                self.assertEqual((field(text, "hash"), field(text, "previous")), (block.hash, block.previous))
                self.assertIn(f"public key {self.key_of(block.transactions[0])[:12]}…", field(text, "miner"))
                self.assertEqual(re.findall(r"([0-9a-f]{12})…  \w+ +→", text),
                                 [payment.id[:12] for payment in block.transactions[1:]])

    def test_the_search_is_that_of_the_header_and_ends_at_the_first_good_nonce(self):
        easy = ["--participants", 2, "--set", "network.hashes_per_block=3", "--set", "mining.hash_rate=10"]
        for words in ([], ["--attack", "majority"], easy):
            for height, text in blocks_in(self.simulate("--verbose", *words)).items():
                header = self.chain[height].header
                if field(text, "hash") != self.chain[height].hash:  # an attack has replaced it
                    continue
                found = int.from_bytes(header[76:], "little")
                self.assertEqual(re.findall(r"^ +(\d+)  ([0-9a-f]{64})$", text, re.MULTILINE),
                                 [(str(nonce), hash_with(header, nonce)) for nonce in [*range(min(found, 3)), found]])
                self.assertIn(f"tried {found + 1:,} nonces" if found else "The first nonce that", text)
                target = field(text, "target")
                self.assertTrue(all(hash_with(header, nonce) > target for nonce in range(found)))

    def test_sampled_work_claims_no_search_and_no_target(self):
        report = self.simulate("--verbose", "--pow", "sampled")
        self.assertNotRegex(report, r"tried|below|    search|target +[0-9a-f]{64}")
        self.assertIn("0, not searched for", report)

    def test_verbose_shows_coins_outputs_and_signatures(self):
        for height, text in blocks_in(self.simulate("--verbose")).items():
            block = self.chain[height]
            self.assertEqual(field(text, "merkle"), shown(block.merkle_root))
            parts = re.split(r"^  (?:Reward|Payment \d+) of block \d+$", text, flags=re.MULTILINE)[1:]
            self.assertEqual(len(parts), len(block.transactions))
            for part, transaction in zip(parts, block.transactions):
                self.assertEqual(field(part, "hash"), transaction.id)
                self.assertEqual(field(part, "full hash"), shown(double_sha256(transaction.data)))
                self.assertEqual(field(part, "key"), self.key_of(transaction))
                self.assertIn(self.data[transaction.key_at + 32:transaction.key_at + 96].hex(), "".join(part.split()))
                self.assertEqual([(name, int(index)) for index, name in re.findall(r"output (\d+) of\s+(\w{64})", part)],
                                 transaction.spends)
                self.assertEqual([round(float(amount) * 1e8) for amount in re.findall(r"output +\d+: ([\d.]+)", part)],
                                 transaction.amounts)

    def test_everyone_is_told_once_by_a_neighbour_that_knew_before(self):
        for words in ([], ["--set", "participant.block_relay=compact"], ["--set", "encode_messages=true"]):
            neighbours = dict(re.findall(r"^  \d (\w+) +\w{12}…  (.*)$", self.simulate(*words), re.MULTILINE))
            for text in blocks_in(self.simulate("--verbose", *words)).values():
                knowing = [re.search(r"(\w+), the miner:", text)[1]]
                for receiver, sender in re.findall(r"(\w+), told by (\w+):", text):
                    self.assertIn(sender, neighbours[receiver])
                    self.assertIn(sender, knowing)
                    knowing.append(receiver)
                self.assertCountEqual(knowing, neighbours)
                for payer, first in re.findall(r"pays +(\w+) →.*?spread +(\w+) told", text, re.DOTALL):
                    self.assertEqual(payer, first)

    def test_verbose_changes_no_run(self):
        for words, details in (([], [["--verbose"]]), (["--attack", "double-spend"], [[], ["--verbose"]])):
            digests = {re.search(r"digest (\w+)", self.run_good("simulate", *words, *more))[1] for more in details}
            self.assertEqual(digests, {json.loads(self.run_good("simulate", "--json", *words))["digest"]})

    def test_verbose_says_where_it_cannot_help(self):
        self.assert_refused(USAGE, "--verbose", "simulate", "--verbose", "--json")
        self.assert_refused(USAGE, "--verbose", "up", "--verbose", "--json")
        few = ["--verbose", "--participants", 60, "--set", "workload.blocks=2"]
        self.assertIn("--verbose changes nothing", bezant("simulate", "internet", *few).stderr)
        self.assertRegex(self.run_good("simulate", "compact", *few), r"Block 2\n +hash")

    def test_reports_stay_within_80_columns(self):
        attacks = ("double-spend", "forge", "tamper", "inflate", "majority")
        runs = [*(["--seed", seed] for seed in range(10)), *(["--attack", name] for name in attacks), ["--pow", "sampled"],
                ["--set", "network.allocation=123456.12345678", "--set", "workload.amount_max=99999"]]
        for words in runs:
            for more in ([], ["--verbose"]):
                with self.subTest(words + more):
                    self.assert_fits(self.run_good("simulate", *words, *more))

    def test_thirty_long_and_wide_names_stay_text_and_within_80_columns(self):
        (self.folder / "names.txt").write_text("\n".join(LONG_NAMES))
        for seed in range(4):
            for more in ([], ["--verbose"]):
                report = self.simulate("--set", "names=names.txt", "--seed", seed, "--rounds", 12, *more)
                self.assert_fits(report)
                for number, name in enumerate(LONG_NAMES):
                    self.assertIn(f"  {number} {name}\n", report)
        for word in ([], [1, "--verbose"], *([name] for name in LONG_NAMES[:5])):
            self.assert_fits(self.run_good("show", "run", *word))

    def test_a_terminal_without_unicode_gets_ascii(self):
        plain = {**os.environ, "LC_ALL": "en_US.ISO-8859-1"}
        for words in (["simulate", "--out", "run"], ["simulate", "--verbose"], ["show", "run"], ["show", "run", 1, "--verbose"]):
            report = self.run_good(*words, env=plain)
            self.assertTrue(report.isascii(), words)
            self.assert_fits(report)

    def test_a_large_network_has_a_short_report(self):
        many = ["--participants", 500, "--pow", "sampled", "--rounds", 1]
        report = self.simulate(*many)
        self.assertIn("and 490 more", report)
        self.assertEqual(len(self.people), 500)
        self.assertLess(len(report.splitlines()), 150)
        self.assertLess(len(self.run_good("simulate", "--verbose", *many).splitlines()), 500)

    def test_real_nodes_show_their_keys_and_claim_no_tries(self):
        report = self.run_good("up", "--verbose", "--rounds", 1, "--participants", 3, "--data", "nodes",
                               "--set", "mining.hash_rate=10000")
        self.assert_fits(report)
        self.assertNotRegex(report, r"tried \d|told by")
        keys = dict(re.findall(r"^  \d (\w+)\n    key +(\w{64})$", report, re.MULTILINE))
        block = json.loads(self.run_good("show", "nodes/1-bob", 1, "--json"))
        self.assertEqual(block["tx"][0]["vin"][0]["publickey"], keys[block["miner_name"]])
        self.assertIn(hash_with(bytes.fromhex(block["header"]), 0), blocks_in(report)[1])
        for name, balance in re.findall(r"^  \d (\w+) +([\d.]+) +BZT$", report, re.MULTILINE):
            self.assertIn(f"balance   {balance} BZT", self.run_good("show", "nodes/0-alice", name))


if __name__ == "__main__":
    unittest.main()
