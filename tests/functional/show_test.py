#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant show` from its command line, compared with an independent reader, with the run's summary and with a node."""
import json
import os
import pty
import re
import shutil
import signal
import subprocess
import unittest
from decimal import Decimal

from support.ledger_reader import double_sha256, merkle_root, read_ledger, sha256, shown
from support.nodes import Node
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT, SOURCE, USAGE, ProgramTest, bezant

UNITS = 10**8


class ShowTest(ProgramTest):
    def simulate(self, *words):
        self.report = self.run_good("simulate", "--out", "run", *words)
        self.path = self.folder / "run/ledger.bzt"
        self.names = self.folder / "run/participants.json"
        self.chain = read_ledger(self.path.read_bytes())

    def show(self, *words, ledger="run/ledger.bzt"):
        subject = json.loads(self.run_good("show", ledger, "--json", *words), parse_float=Decimal)
        self.assertEqual((subject.pop("proof_of_work"), subject.pop("commits_to_rules")), ("real", True))
        return subject

    def test_chain_and_balances_are_those_of_the_summary(self):
        for words in ([], ["--attack", "majority"], ["--participants", 50]):
            self.simulate(*words)
            summary = json.loads((self.folder / "run/summary.json").read_text())
            chain = self.show()
            self.assertEqual([block["hash"] for block in chain["blocks"]], [block.hash for block in self.chain])
            self.assertEqual(chain["tip"], summary["agreement"]["tip"])
            self.assertEqual(sum(block["fees"] for block in chain["blocks"]) * UNITS, summary["ledger"]["fees"])
            self.assertEqual(sum(each["balance"] for each in chain["balances"]), chain["supply"])
            self.assertEqual(chain["blocks"][-1]["supply"] * UNITS, summary["ledger"]["issued"])
            for number, expected in enumerate(summary["ledger"]["by_participant"]):
                balance = self.show(f"#{number}")
                self.assertEqual(balance["balance"] * UNITS, expected)
                self.assertEqual(sum(coin["value"] for coin in balance["coins"]), balance["balance"])
                self.assertEqual(sum(entry["amount"] for entry in balance["history"]), balance["balance"])

    def test_all_blocks_are_printed_whole(self):
        self.simulate()
        self.assertIn("--blocks", self.run_good("show", "run"))
        blocks = [self.show(height) for height in range(len(self.chain))]
        self.assertEqual(self.show("--blocks"), {"kind": "blocks", "blocks": blocks})
        for words in ([], ["--verbose"]):
            texts = re.split(r"^Block \d+ ", self.run_good("show", "run", "--blocks", *words), flags=re.MULTILINE)[1:]
            self.assertEqual(len(texts), len(self.chain))
            for text, parent, block, named in zip(texts[1:], self.chain, self.chain[1:], blocks[1:]):
                nonce = int.from_bytes(block.header[76:], "little")
                key = self.show(named["miner_name"])["publickey"]
                payments = [each.id if words else each.id[:12] for each in block.transactions[1:]]
                for expected in (block.hash, parent.hash, f" {nonce:,}\n", named["miner_name"], key, *payments):
                    self.assertIn(expected, text)
        for word in ("1", "--bytes", "--balances"):
            self.assert_refused(USAGE, "--blocks", "show", "run", "--blocks", word)

    def test_the_bytes_give_the_hashes(self):
        self.simulate("--rounds", 2)
        for height, block in enumerate(self.chain):
            self.assertEqual(self.run_good("show", self.path, height, "--bytes", text=False), block.header)
            self.assertEqual(self.show(block.hash)["header"], block.header.hex())
            text = self.run_good("show", self.path, height).partition("that were hashed")[2].partition("\n\n")[0]
            self.assertEqual("".join(re.findall(r"^    \w+ +([0-9a-f]+)$", text, re.MULTILINE)), block.header.hex())
            for transaction in block.transactions:
                self.assertEqual(self.run_good("show", self.path, transaction.id, "--bytes", text=False), transaction.data)
                found = self.show(shown(double_sha256(transaction.data)))
                self.assertEqual((found["txid"], found["height"]), (transaction.id, height))
        self.assert_refused(USAGE, "needs a block or a payment", "show", "run", "Alice", "--bytes")

    def check_path(self, block, position):
        """Each sibling is the root of the transactions that it is said to cover, and the drawing shows the same."""
        leaves = [double_sha256(each.data) for each in block.transactions]
        name = block.transactions[position].id
        path = self.show(name)["merkle_path"]
        self.assertEqual((path["position"], path["count"], path["leaf"]), (position, len(leaves), shown(leaves[position])))
        node, rows = leaves[position], [(path["leaf"], "this payment" if position else "this reward")]
        for step in path["steps"]:
            covered = [int(number) for number in re.findall(r"\d+", step["covers"].replace("reward", "0"))]
            sibling = merkle_root(leaves[covered[0]:covered[-1] + 1])
            self.assertEqual((step["sibling"], step["side"]), (shown(sibling), "left" if covered[0] < position else "right"))
            node = double_sha256(sibling + node if step["side"] == "left" else node + sibling)
            self.assertEqual(step["parent"], shown(node))
            rows.insert(0 if step["side"] == "left" else len(rows), (step["sibling"], step["covers"]))
            rows.insert(0, (step["parent"], "merkle root" if step is path["steps"][-1] else ""))
        self.assertEqual(node, block.header[36:68])
        drawing = self.run_good("show", self.path, name).partition("Its path to the merkle root")[2]
        self.assertLessEqual(max(map(len, drawing.splitlines())), 80)
        self.assertEqual(re.findall(r"(\w{12})… *(.*)", drawing), [(digits[:12], what) for digits, what in rows if path["steps"]])

    def test_each_path_leads_to_the_merkle_root(self):
        self.simulate("--rounds", 2, "--participants", 30)
        self.assertGreater(max(len(block.transactions) for block in self.chain), 4)
        for block in self.chain:
            for position in range(len(block.transactions)):
                self.check_path(block, position)

    @unittest.skipUnless(os.path.exists("/dev/full"), "needs a device that is always full")
    def test_output_to_a_full_disk_is_an_error(self):
        self.simulate("--rounds", 1)
        for words in (["show", self.path, "1", "--bytes"], ["show", self.path], ["simulate"]):
            with open("/dev/full", "wb") as full:
                result = subprocess.run([os.environ["BEZANT"], *words], stdout=full, stderr=subprocess.PIPE, text=True)
            self.assertEqual(result.returncode, ENVIRONMENT, words)
            self.assertIn("error", result.stderr)

    def test_a_terminal_gets_digits_instead_of_bytes(self):
        self.simulate("--rounds", 1)
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        self.addCleanup(os.close, terminal)
        subprocess.run([os.environ["BEZANT"], "show", self.path, "1", "--bytes"], stdout=terminal, check=True)
        self.assertEqual(os.read(screen, 160).decode(), self.chain[1].header.hex())

    def test_all_that_a_run_shortens_is_found(self):
        self.simulate()
        for name, key in re.findall(r"^  \d (\w+) +(\w{12}…)", self.report, re.MULTILINE):
            balance = self.show(key)
            address = balance["addresses"][0]
            for word in (name, name.upper(), address, address.upper(), address[:16] + "...", balance["publickey"]):
                self.assertEqual(self.show(word), balance)
            self.assertEqual(balance["name"], name)
        for short, payer, fee in re.findall(r"(\w{12}…)  (\w+) +→.* fee (.*)", self.report):
            payment = self.show(short)
            self.assertEqual((payment["vin"][0]["prevout"]["name"], payment["fee"]), (payer, Decimal(fee)))
        for height, block in enumerate(self.chain):
            for word in (block.hash[:16], block.hash[:12].upper() + "…"):
                self.assertEqual(self.show(word)["height"], height)

    def test_what_fits_nothing_or_several_is_explained(self):
        self.simulate("--seed", 1)
        address = self.show("Bob")["addresses"][0]
        stale = re.search(r"Stale \d+ +hash (\w+…)", self.report)[1]
        for word, message in ((99, f"write a height from 0 to {len(self.chain) - 1}"), ("01", "too short"),
                              (stale, "without stale blocks"), ("Alcie", "did you mean 'Alice'?"), ("#10", "'#0' to '#9'"),
                              ("", "no participant"), ("a\x1b[2J", "'a?[2J'"), ("0004", "is block 3"),
                              ("tbzt1q", "fits 10 things"), ("tbzt1z", "no address"), ("9" * 30, "no block, payment or key"),
                              (address[:-1] + "qp"[address[-1] == "q"], "the address is invalid")):
            with self.subTest(word):
                self.assert_refused(USAGE, message, "show", "run/ledger.bzt", word)
                self.assert_refused(USAGE, "error: run/ledger.bzt: ", "show", "run", word)

    def test_names_that_look_like_something_else(self):
        self.simulate("--set", 'names=["1", "0000", "anna", "Anna", "Ben", "Ben"]')
        self.assertEqual(self.show(1)["kind"], "block")
        for word, name in (("#0", "1"), ("0000", "0000"), ("anna", "anna"), ("Anna", "Anna"), ("Ben (5)", "Ben (5)")):
            self.assertEqual(self.show(word)["name"], name)
        self.assert_refused(USAGE, "'#3' is Anna", "show", "run", "ANNA")

    def test_without_good_names_addresses_are_shown(self):
        self.simulate("--rounds", 1)
        good = self.names.read_text()
        alice = self.show("Alice")
        bob = self.show("Bob")["addresses"][0]
        for text, warning in (("{", "no list"), (good.replace(self.chain[0].hash, "0" * 64), "another genesis"),
                              (good.replace("Alice", "A\\u001b[2J"), "wrong name"),
                              (good.replace(bob, alice["addresses"][0]), "repeats an address")):
            self.names.write_text(text)
            result = bezant("show", self.path)
            self.assertEqual(result.returncode, GOOD)
            self.assertIn(warning, result.stderr)
            self.assertNotIn("Grace", result.stdout)
        self.names.unlink()
        self.assert_refused(USAGE, "participants.json", "show", "run", "Alice")
        shortened = re.findall(r"^  (tbzt1\w+…) +([\d.]+) +BZT", self.run_good("show", "run"), re.MULTILINE)
        self.assertEqual(len(shortened), 10)
        for word, amount in shortened:
            self.assertEqual(self.show(word)["balance"], Decimal(amount))

    def test_an_address_that_was_never_paid_has_nothing(self):
        self.simulate("--rounds", 1, "--seed", 2)
        address = self.show("Alice")["addresses"][0]
        self.simulate("--rounds", 1, "--seed", 1)
        self.assertEqual(self.show(address), {"kind": "balance", "addresses": [address], "balance": 0, "coins": [], "history": []})

    def test_a_changed_ledger_is_refused_as_verify_refuses_it(self):
        self.simulate("--rounds", 2)
        data = self.path.read_bytes()
        changed = [data[:at] + bytes([data[at] ^ 1]) + data[at + 1:] for at in range(0, len(data), len(data) // 30)]
        at = self.chain[-1].transactions[-1].key_at + 40
        forged = data[:at] + bytes([data[at] ^ 1]) + data[at + 1:-32]
        for bad in (*changed, data[:-1], data + b"\0", b"", forged + sha256(forged)):
            self.path.write_bytes(bad)
            result, verdict = bezant("show", self.path, 0), bezant("verify", self.path)
            self.assertIn(result.returncode, (CHECK_FAILED, INPUT))
            self.assertEqual((result.returncode, result.stderr, result.stdout), (verdict.returncode, verdict.stderr, ""))
        self.assert_refused(ENVIRONMENT, "nothing.bzt", "show", "nothing.bzt")
        self.assert_refused(INPUT, "magic at byte 0", "show", "/dev/zero")

    def test_a_ledger_comes_through_a_pipe(self):
        self.simulate("--rounds", 1)
        result = subprocess.run([os.environ["BEZANT"], "show", "/dev/stdin", "1"], input=self.path.read_bytes(),
                                capture_output=True, check=True)
        self.assertIn(self.chain[1].hash, result.stdout.decode())

    def test_ledger_files_of_releases_are_shown(self):
        paths = list(SOURCE.glob("tests/samples/*/ledger.bzt"))
        self.assertTrue(paths)
        for path in paths:
            self.assertEqual(self.show(ledger=path)["tip"], read_ledger(path.read_bytes())[-1].hash)

    def test_a_node_s_folder_is_only_read_and_has_the_blocks_that_the_node_gives(self):
        data = self.folder / "data"
        shutil.copytree(SOURCE / "tests/samples/402c79f/node", data)
        for secret in data.glob("*.key"):
            secret.chmod(0o600)  # git does not keep this

        def files():
            return {path: (path.stat().st_mtime_ns, path.is_file() and path.read_bytes()) for path in data.rglob("*")}
        before = files()
        blocks = self.show(ledger="data")["blocks"]
        self.assertEqual(files(), before)
        node = Node(self.folder, "--outbound", 0)
        self.addCleanup(node.stop, signal.SIGKILL)
        for block in blocks:
            answer = self.run_good("rpc", "--data", "data", "--wait", 60, "getblock", block["hash"])
            self.assertEqual(block, json.loads(answer, parse_float=Decimal))
        self.assert_refused(ENVIRONMENT, "bezant rpc --data data getblockchaininfo", "show", "data")


if __name__ == "__main__":
    unittest.main()
