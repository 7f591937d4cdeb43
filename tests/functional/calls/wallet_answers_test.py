#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The wallet's answers are compared whole with what the payments of a short story imply."""
import json
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.wallet_nodes import STRANGER, WalletNodesTest, post  # noqa: E402

FEE = Decimal("0.00000262") * 3  # one coin, three outputs


class WalletAnswers(WalletNodesTest):
    def setUp(self):
        """A wallet with one mature reward pays 1 to a stranger and 2 to its own address."""
        super().setUp()
        self.node = self.start("ada")
        self.mined, self.own, self.unused = (self.get("getnewaddress", label) for label in ("mine", "club", ""))
        self.get("walletpassphrase", "correct horse", 100_000_000)
        self.first = self.get("generatetoaddress", 1, self.mined)[0]
        self.get("generatetoaddress", 9, STRANGER)
        self.reward = self.get("getblock", self.first)["tx"][0]
        self.paid = self.named("sendmany", amounts={STRANGER: 1, self.own: 2}, comment="rent", fee_rate=3)["result"]

    def get(self, *call):
        return self.ask(self.node, *call)

    def named(self, method, **arguments):
        """Returns the whole answer."""
        _, body = post(self.node, {"jsonrpc": "2.0", "id": 1, "method": method, "params": arguments})
        return json.loads(body, parse_float=Decimal)

    def refusal(self, method, **arguments):
        return self.named(method, **arguments)["error"]["message"]

    def mine(self, address=STRANGER):
        return self.get("getblockheader", self.get("generatetoaddress", 1, address)[0])

    def test_a_payment_in_the_form_of_bitcoind_before_and_after_its_block(self):
        told = self.get("gettransaction", self.paid, False, True)
        self.assertEqual(told.pop("decoded"), self.get("decoderawtransaction", told["hex"]))
        places = {each["address"]: each["n"] for each in self.get("decoderawtransaction", told.pop("hex"))["vout"]}
        sent = [{"address": address, "vout": places[address], "label": label, "abandoned": False, "category": "send",
                 "amount": -amount, "fee": -FEE} for address, label, amount in ((STRANGER, "", 1), (self.own, "club", 2))]
        details = [*sent, {"address": self.own, "vout": places[self.own], "label": "club", "abandoned": False,
                           "category": "receive", "amount": 2}]
        shared = {"txid": self.paid, "confirmations": 0, "time": told["time"], "timereceived": told["time"],
                  "bip125-replaceable": "no", "walletconflicts": [], "comment": "rent", "weighed_confirmations": 0, "final": False}
        self.assertEqual(told, shared | {"amount": -1, "fee": -FEE, "trusted": True, "status": "waiting", "details": details})

        block = self.mine()
        shared |= {"confirmations": 1, "time": block["time"], "timereceived": block["time"], "blockhash": block["hash"],
                   "blockheight": 11, "blockindex": 1, "blocktime": block["time"], "weighed_confirmations": 1}
        entries = [each | shared for each in details]
        self.assertEqual(self.get("listtransactions", "*", 3), entries)
        self.assertEqual(self.get("listtransactions", "*", 1, 1), entries[1:2])
        self.assertEqual(self.get("listsinceblock", self.first, 2),
                         {"transactions": entries, "removed": [], "lastblock": block["previousblockhash"]})
        self.assertEqual(self.get("listsinceblock", "", 99)["lastblock"], self.get("getblockhash", 0))
        self.assertEqual(self.get("listsinceblock")["transactions"][1:], entries)

    def test_the_history_in_its_own_form_and_by_time(self):
        self.get("setmocktime", self.get("getblockheader", self.get("getbestblockhash"))["time"] + 1_000)
        time = self.mine()["time"]
        paid, reward = self.get("listtransactions", 10_000)
        self.assertEqual(paid, {
            "txid": self.paid, "time": time, "category": "send", "received": 9 - FEE, "sent": 10, "fee": FEE,
            "counterparts": [{"address": STRANGER, "amount": 1, "label": ""}],
            "addresses": [{"address": self.own, "amount": 2, "label": "club"}], "status": "confirmed", "confirmations": 1,
            "blockheight": 11, "walletconflicts": [], "comment": "rent", "to": "", "weighed_confirmations": 1, "undone": False,
            "stuck": False, "final": False})
        for filters, expected in (({"since": time, "until": time}, [paid]), ({"until": time - 1}, [reward]),
                                  ({"since": time + 1}, []), ({"after": self.paid}, [reward]), ({"skip": 1}, [reward])):
            self.assertEqual(self.named("listtransactions", **filters)["result"], expected, filters)

    def test_a_reward_is_immature_then_generated_and_an_orphan_without_its_block(self):
        def entry(block):
            told = self.get("gettransaction", self.get("getblock", block)["tx"][0])
            return told["details"][0]["category"], told["generated"], told["confirmations"]

        self.assertEqual(entry(self.first), ("generate", True, 10))
        young = self.mine(self.mined)["hash"]
        self.assertEqual(entry(young), ("immature", True, 1))
        self.assertEqual([self.get("getreceivedbyaddress", self.mined, 1, immature) for immature in (False, True)], [10, 20 + FEE])
        self.assertEqual(self.get("listreceivedbyaddress", 1, False, False, self.mined)[0]["txids"], [self.reward])
        self.get("invalidateblock", young)
        self.assertEqual(entry(young), ("orphan", True, -1))
        self.assertEqual({each["category"] for each in self.get("listsinceblock", young)["removed"]}, {"orphan", "send", "receive"})

    def test_money_counts_from_its_confirmations_on(self):
        self.assertEqual([self.get("getbalance", "*", least) for least in (0, 1)], [9 - FEE, 0])
        self.mine()
        self.assertEqual([self.get("getbalance", "*", least) for least in (1, 2)], [9 - FEE, 0])
        self.assertEqual([self.get("getreceivedbyaddress", self.own, least) for least in (1, 2)], [2, 0])
        second = self.get("sendtoaddress", self.own, 3)
        self.assertEqual(self.get("getreceivedbyaddress", self.own, 1), 2)
        mined = {"address": self.mined, "amount": 10, "confirmations": 11, "label": "mine", "txids": [self.reward]}
        own = {"address": self.own, "amount": 5, "confirmations": 0, "label": "club", "txids": [self.paid, second]}
        unused = {"address": self.unused, "amount": 0, "confirmations": 0, "label": "", "txids": []}
        self.assertEqual(self.get("listreceivedbyaddress", 0, True), [mined, own, unused])
        self.assertEqual(self.get("listreceivedbyaddress", 11), [mined])

    def test_an_address_has_its_key_path_and_label(self):
        change = next(coin["address"] for coin in self.get("listunspent", 0) if coin["address"] != self.own)
        for address, expected in (self.own, (False, "m/44'/1'/0'/0'/1'", ["club"])), (change, (True, "m/44'/1'/0'/1'/0'", [])):
            told = self.get("getaddressinfo", address)
            self.assertEqual((told["ischange"], told["hdkeypath"], told["labels"]), expected)
            self.assertRegex(told["pubkey"], "^[0-9a-f]{64}$")

    def test_a_merge_has_an_entry_for_its_fee(self):
        self.mine()
        merge = self.get("mergecoins", 10, 1)
        (entry,) = self.get("gettransaction", merge["txid"])["details"]
        self.assertEqual((entry["category"], entry["amount"], entry["fee"], entry["abandoned"]), ("send", 0, -merge["fee"], False))

    def test_a_refusal_says_what_would_help_and_nothing_else(self):
        self.assertRegex(self.refusal("sendtoaddress", address=STRANGER, amount=50), r"; at most 8.9\d+ BZT can be paid now$")
        self.assertRegex(self.refusal("sendtoaddress", address=STRANGER, amount=1, fee_rate=9, max_fee="0.00000001"),
                         r"\(fee_rate 9, max_fee 0.00000001 BZT\)$")
        self.assertIn("amount for", self.refusal("sendmany", amounts={STRANGER: 0}))
        self.assertIn("no address", self.refusal("sendmany", amounts={}))
        self.assertIn("no accounts", self.refusal("sendmany", dummy="savings", amounts={STRANGER: 1}))
        self.assertIn("conf_target", self.refusal("sendtoaddress", address=STRANGER, amount=1, conf_target=0))
        self.assertIn("at least 1", self.refusal("listsinceblock", target_confirmations=0))
        self.assertIn("'blockhash'", self.refusal("listsinceblock", blockhash="12"))
        self.assertIn("not belong", self.refusal("getreceivedbyaddress", address=STRANGER))
        self.get("walletlock")
        self.assertRegex(self.refusal("sendtoaddress", address=STRANGER, amount=1), "call walletpassphrase first$")
        self.assertEqual(self.get("getwalletinfo")["unlocked_until"], 0)

    def test_an_answer_warns_only_if_something_is_amiss(self):
        order = {"address": STRANGER, "amount": 1, "idempotency_key": "one"}
        self.assertNotIn("warning", self.named("sendtoaddress", **order))
        self.assertIn("was not checked", self.named("sendtoaddress", **order, passphrase="x")["warning"])
        self.assertIn("'estimate_mode'", self.named("sendtoaddress", **order, estimate_mode="economical")["warning"])
        self.get("invalidateblock", self.first)
        self.assertIn("this idempotency key is lost", self.refusal("sendtoaddress", **order))

    def test_a_fee_may_come_from_the_only_amount(self):
        order = {"amounts": {STRANGER: 1}, "subtractfeefrom": [STRANGER], "verbose": True}
        receipt = self.named("sendmany", **order)["result"]
        self.assertEqual(receipt["amount"] + receipt["fee"], 1)
        self.assertIn("subtractfeefrom", self.refusal("sendmany", **order | {"amounts": {STRANGER: 1, self.own: 1}}))
        self.assertEqual(self.get("preparepayment", STRANGER, 2)["amount"], 2)

    def test_a_lost_database_is_named_in_the_log_and_in_answers(self):
        self.assertEqual(self.node.stop(), 0)
        (self.folder / "ada.bzw.db").unlink()
        self.node = self.start("ada")
        (warning,) = self.get("getwalletinfo")["warnings"]
        self.assertIn(warning, self.node.log())
        answer = self.named("sendtoaddress", address=STRANGER, amount=3, idempotency_key="one", passphrase="correct horse")
        self.assertIn(warning, answer["warning"])


if __name__ == "__main__":
    unittest.main()
