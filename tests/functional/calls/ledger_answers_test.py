#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Answers that need a real store, another node or a network with its own rules."""
import json
import shutil
import sys
import unittest
from decimal import Decimal
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import PATIENCE_SECONDS, Node, wait_until  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest, post  # noqa: E402


class LedgerAnswers(WalletNodesTest):
    def bare(self, *flags):
        """Starts a node without a wallet."""
        node = Node(self.folder / "bare", *flags)
        self.addCleanup(node.kill)
        return node

    def test_blocks_that_are_only_on_the_disk_give_the_same_answers(self):
        node = self.bare()
        blocks = self.ask(node, "generatetoaddress", 30, STRANGER)
        reward = self.ask(node, "getblock", blocks[3])["tx"][0]
        calls = [("getblock", blocks[0], 0), ("getblock", blocks[1], 1), ("getblockstats", blocks[2]),
                 ("getrawtransaction", reward, 1, blocks[3])]
        before = [self.ask(node, *call) for call in calls]
        self.assertEqual(node.stop(), 0)
        node = self.bare()
        self.assertEqual([self.ask(node, *call) for call in calls], before)

    def test_rest_gives_the_bytes_of_a_block_that_is_only_on_the_disk(self):
        node = self.bare()
        block = self.ask(node, "generatetoaddress", 30, STRANGER)[0]
        digits = self.ask(node, "getblock", block, 0)
        self.assertEqual(node.stop(), 0)
        host = self.bare().wait_for(r"see the ledger in a browser: http://(\S+)/").group(1)
        with build_opener(ProxyHandler({})).open(f"http://{host}/rest/block/{block}.hex", timeout=PATIENCE_SECONDS) as answer:
            self.assertEqual(answer.read().decode().strip(), digits)

    def test_confirmed_payments_show_their_coins_and_fees_and_are_counted(self):
        node = self.rich("ada", "--index")
        fees = {self.ask(node, "sendtoaddress", STRANGER, 9, rate): Decimal(222 * rate) / 10**8 for rate in (3, 5)}
        block = self.ask(node, "getblock", *self.ask(node, "generatetoaddress", 1, STRANGER))
        counted = self.ask(node, "gettxoutsetinfo")
        self.assertEqual((counted["txouts"], counted["transactions"]), (14 + 2 * 2, 14 + 2), "2 of 16 rewards are spent")
        wait_until(lambda: all(each["synced"] for each in self.ask(node, "getindexinfo").values()), "the index is complete")
        host = (node.folder / "data/rpc.address").read_text().strip()
        for payment, fee in fees.items():
            with build_opener(ProxyHandler({})).open(f"http://{host}/rest/tx/{payment}.json", timeout=PATIENCE_SECONDS) as answer:
                shown = json.load(answer, parse_float=Decimal)
            self.assertEqual((shown["fee"], shown["vin"][0]["prevout"]["value"]), (fee, 10))
        history = self.ask(node, "getaddresshistory", STRANGER, 13)
        self.assertEqual((len(history["transactions"]), history.get("next")), (11 + 2, None))
        self.assertEqual(history["transactions"][0]["blocktime"], block["time"])

    def test_a_waiting_payment_of_another_is_not_safe(self):
        ada, ben = self.rich("ada"), self.start("ben")
        for height in range(1, self.ask(ada, "getblockcount") + 1):
            self.ask(ben, "submitblock", self.ask(ada, "getblock", self.ask(ada, "getblockhash", height), 0))
        payment = self.ask(ada, "sendtoaddress", self.ask(ben, "getnewaddress"), 1)
        self.ask(ben, "sendrawtransaction", self.ask(ada, "getrawtransaction", payment))
        wait_until(lambda: self.ask(ben, "listunspent"), "the wallet sees the payment")
        self.assertEqual([coin["safe"] for coin in self.ask(ben, "listunspent", 0)], [False])
        self.assertEqual(self.ask(ben, "listunspent", 0, 99, [], False), [])

    def test_a_wallet_keeps_its_gap_limit_and_stays_locked_after_a_payment_with_its_password(self):
        self.run_good("wallet", "create", "ada.bzw", "--network", "local", "--gap-limit", 1, "--password-file", "password")
        node = self.rich("ada")
        self.ask(node, "getnewaddress")
        self.assert_fails("^-12: ", node, "getnewaddress")
        self.ask(node, "walletlock")
        post(node, {"method": "sendtoaddress", "params": {"address": STRANGER, "amount": 1, "passphrase": "correct horse"}})
        self.assertEqual((len(self.ask(node, "getrawmempool")), self.ask(node, "getwalletinfo")["unlocked_until"]), (1, 0))

    def test_an_amount_comes_with_a_warning_while_blocks_are_missing(self):
        node, ahead = self.start("ada"), self.bare()
        first, = self.ask(ahead, "generatetoaddress", 1, STRANGER)
        self.ask(node, "submitblock", self.ask(ahead, "getblock", first, 0))
        self.assertNotIn(b"warning", post(node, {"method": "getbalance"})[1])
        self.assertEqual(node.stop(), 0)
        shutil.rmtree(node.folder / "data/store")
        node = self.start("ada")
        answer = json.loads(post(node, {"method": "getbalance"})[1])
        self.assertEqual([answer["warning"]], self.ask(node, "getbalances")["warnings"])

    def test_a_block_that_cannot_be_valid_is_an_error(self):
        node = self.bare()
        self.ask(node, "setmocktime", 5)
        self.assert_fails("^-26: .*time_too_late", node, "generatetoaddress", 1, STRANGER)

    def test_each_block_has_its_own_million_tries(self):
        """A block takes 30,000 hashes on average, so 80 of them take far more than a million."""
        self.run_good("network", "create", "club.toml", "--hash-rate", 500, "--half-life-blocks", 10_000)
        self.assertEqual(len(self.ask(self.bare("--network", self.folder / "club.toml"), "generatetoaddress", 80, STRANGER)), 80)

    def test_the_fee_follows_what_the_network_demands(self):
        self.run_good("network", "create", "club.toml", "--hash-rate", 0.1, "--least-fee-rate", 9, "--maturity-blocks", 2)
        node = self.bare("--network", self.folder / "club.toml")
        self.assertEqual(self.ask(node, "estimatesmartfee", 1)["feerate"], Decimal(1_000 * 9) / 10**8)
        miner = self.ask(node, "getblock", *self.ask(node, "generatetoaddress", 1, STRANGER))["miner"]
        self.ask(node, "generatetoaddress", 3, miner)
        self.assert_fails("^-26: .*fee_too_low", node, "collectrewards", STRANGER, 8)


if __name__ == "__main__":
    unittest.main()
