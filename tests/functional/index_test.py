#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant node --index`: the index always agrees with the blocks, even if it is turned on late, off and on again, or the
node is killed."""
import unittest
from collections import defaultdict
from decimal import Decimal

from support.program import INPUT, bezant
from support.wallet_nodes import STRANGER, WalletNodesTest, rpc_result

INDEXED = r"up to height \d+ are in the index"
# A block takes two hashes. The tests read every block, so they need a short chain.
HASH_RATE = ("--hash-rate", 20)


class IndexTest(WalletNodesTest):
    def mine(self, node, blocks):
        self.ask(node, "generatetoaddress", blocks, self.ask(node, "getnewaddress"))

    def kill_while_mining(self, node):
        height = self.ask(node, "getblockcount")
        self.ask(node, "setmining", 1)
        node.wait_for_height(height + 5)
        node.kill()

    def history_by_blocks(self, node):
        """The history of all addresses, computed from the blocks: (txid, received, spent) for each transaction."""
        coins, history = {}, defaultdict(list)
        for height in range(self.ask(node, "getblockcount") + 1):
            for transaction in self.ask(node, "getblock", self.ask(node, "getblockhash", height), 2)["tx"]:
                touched = defaultdict(lambda: [0, 0])
                for spent in transaction["vin"]:
                    if "txid" in spent:
                        address, value = coins.pop((spent["txid"], spent["vout"]))
                        touched[address][1] += value
                for output in transaction["vout"]:
                    coins[transaction["txid"], output["n"]] = output["address"], output["value"]
                    touched[output["address"]][0] += output["value"]
                for address, (received, spent) in touched.items():
                    history[address].insert(0, (transaction["txid"], received, spent))
        return history, coins

    def history_by_index(self, node, address):
        lines, after = [], []
        while True:
            page = self.ask(node, "getaddresshistory", address, 7, *after)
            lines += [(line["txid"], line["received"], line["spent"]) for line in page["transactions"]]
            if "next" not in page:
                return lines
            after = [page["next"]]

    def assert_index_is_right(self, node):
        node.wait_for(INDEXED)
        height = self.ask(node, "getblockcount")
        info = self.ask(node, "getindexinfo")
        self.assertEqual(info, {name: {"synced": True, "best_block_height": height}
                                for name in ("txindex", "addressindex")})
        history, coins = self.history_by_blocks(node)
        self.assertTrue(history)
        for address, lines in history.items():
            self.assertEqual(self.history_by_index(node, address), lines)
            balance = sum(received - spent for _, received, spent in lines)
            has = self.ask(node, "getaddressbalance", address)
            self.assertEqual((has["balance"], has["txcount"]), (balance, len(lines)))
            mine = {(coin["txid"], coin["vout"]): (address, coin["amount"])
                    for coin in self.ask(node, "getaddressutxos", address, 1000)["coins"]}
            self.assertEqual(mine, {place: coin for place, coin in coins.items() if coin[0] == address})
            found = self.ask(node, "getrawtransaction", lines[-1][0], 1)
            self.assertEqual((found["txid"], found["in_active_chain"]), (lines[-1][0], True))

    def assert_intact(self, node, *words):
        text = self.run_good("verify", node.folder / "data")
        self.assertIn("intact", text)
        for word in words:
            self.assertIn(word, text)

    def test_an_index_is_built_late_and_survives_kills_and_pauses(self):
        node = self.rich("alice")
        payment = self.ask(node, "sendtoaddress", self.ask(node, "getnewaddress"), "0.7")
        self.mine(node, 1)
        self.assertEqual(self.ask(node, "getrawmempool"), [])
        refused = bezant("rpc", "--data", node.folder / "data", "getrawtransaction", payment, folder=self.folder)
        self.assertEqual(refused.returncode, INPUT)
        self.assertIn("--index", refused.stderr)
        self.assertEqual(self.ask(node, "getindexinfo"), {})
        node.stop()
        self.assert_intact(node)

        node = self.start("alice", "--index", *HASH_RATE)
        self.mine(node, 5)
        self.assert_index_is_right(node)
        self.kill_while_mining(node)
        self.assert_intact(node, "and index")

        node = self.start("alice", *HASH_RATE)
        self.kill_while_mining(node)
        self.assert_intact(node, "and index")

        (self.folder / "node.toml").write_text("index = true\n")
        node = self.start("alice", "--config", self.folder / "node.toml")
        self.mine(node, 1)
        self.assert_index_is_right(node)
        node.kill()
        self.assert_intact(node, "and index")

    def test_a_reorganisation_removes_blocks_from_the_index(self):
        alice = self.start("alice", "--index")
        bob = self.start("bob", "--index")
        self.mine(alice, 6)
        self.mine(bob, 3)
        left = self.ask(bob, "getblock", self.ask(bob, "getblockhash", 1))["tx"][0]
        self.assertTrue(self.ask(bob, "getrawtransaction", left, 1)["in_active_chain"])
        self.ask(bob, "addnode", alice.address, "add")
        self.agree(alice, bob)
        refused = bezant("rpc", "--data", bob.folder / "data", "getrawtransaction", left, folder=self.folder)
        self.assertEqual(refused.returncode, INPUT)
        self.assert_index_is_right(bob)


class AbandonTest(WalletNodesTest):
    def refused(self, node, *words):
        result = bezant("rpc", "--data", node.folder / "data", *words, folder=self.folder)
        self.assertEqual(result.returncode, INPUT, result.stdout + result.stderr)
        return result.stderr

    def test_a_payment_that_cannot_confirm_can_be_abandoned(self):
        alice = self.rich("alice")
        # A copy of the wallet on another node will spend the same coins.
        (self.folder / "bob.bzw").write_bytes((self.folder / "alice.bzw").read_bytes())
        bob = self.start("bob", "--connect", alice.address)
        self.agree(alice, bob)
        self.assertEqual(self.ask(bob, "getbalance"), self.ask(alice, "getbalance"))
        everything = self.ask(alice, "getbalance") - Decimal("0.001")
        bob.stop()
        payment = self.call(alice, "sendtoaddress", STRANGER, everything)
        self.assertIn("waits for a block", self.refused(alice, "abandontransaction", payment))
        alice.stop()

        bob = self.start("bob")
        self.ask(bob, "walletpassphrase", "correct horse", 100_000)
        rival = self.call(bob, "sendtoaddress", STRANGER, everything - Decimal("0.001"))
        self.ask(bob, "generatetoaddress", 1, STRANGER)
        self.assertEqual(self.ask(bob, "getrawmempool"), [])

        alice = self.start("alice", "--connect", bob.address)
        self.agree(alice, bob)
        lost = next(item for item in self.ask(alice, "listtransactions") if item["txid"] == payment)
        self.assertEqual(lost["status"], "lost")
        self.assertEqual(self.call(alice, "abandontransaction", payment), "")
        self.assertIn("abandoned already", self.refused(alice, "abandontransaction", payment))
        self.assertIn("is confirmed", self.refused(alice, "abandontransaction", rival))
        self.assertEqual(self.ask(alice, "getbalances"), self.ask(bob, "getbalances"))
        alice.stop()
        alice = self.start("alice")
        self.assertEqual(self.ask(alice, "getrawmempool"), [])
        self.assertEqual(self.ask(alice, "gettransaction", payment)["status"], "abandoned")


class ResultTest(unittest.TestCase):
    def test_a_hash_is_not_taken_for_a_number(self):
        for text in ("12e" + "3" * 60 + "f", "1" * 64, "1" * 62 + "e1"):
            self.assertEqual(rpc_result(text + "\n"), text)


if __name__ == "__main__":
    unittest.main()
