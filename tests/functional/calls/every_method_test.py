#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Each method refuses each wrong argument with an error that its description names, and the wallet's filters filter."""
import json
import signal
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import Node  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest, post  # noqa: E402

UNKNOWN = "ab" * 32
NO_WALLET, NOT_FOUND, WRONG_VALUE, NO_BYTES, LOCKED, WRONG_PASSWORD = -18, -5, -8, -22, -13, -14
ARGUMENTS = {"address": STRANGER, "amount": 1, "amounts": {STRANGER: 1}, "blockhash": UNKNOWN, "comment": "c", "hexstring": "00",
             "hexdata": "00", "label": "l", "nblocks": 1, "passphrase": "correct horse", "timeout": 60, "txid": UNKNOWN,
             "txids": [UNKNOWN], "links": [f"#to={STRANGER}&amount=1"], "link": f"#to={STRANGER}",
             "mark": "replaced"}


def error_of(node, method, arguments):
    _, body = post(node, {"jsonrpc": "2.0", "id": 1, "method": method, "params": arguments})
    return json.loads(body).get("error", {}).get("code")


def required(method):
    return {each["name"]: ARGUMENTS.get(each["name"]) for each in method["params"] if each["required"]}


def has_parameter(method, name):
    return any(each["name"] == name for each in method["params"])


class EveryMethod(WalletNodesTest):
    def methods(self, node):
        return self.ask(node, "rpc.discover")["methods"]

    def assert_refuses(self, node, method, arguments, code):
        with self.subTest(method["name"], arguments=arguments):
            self.assertEqual(error_of(node, method["name"], arguments), code)
            self.assertIn(code, [each["code"] for each in method["errors"]], "the description names the error")

    def test_each_method_of_the_wallet_says_that_there_is_none(self):
        node = Node(self.folder / "bare")
        self.addCleanup(node.stop, signal.SIGKILL)
        methods = [each for each in self.methods(node) if NO_WALLET in [error["code"] for error in each["errors"]]]
        self.assertGreater(len(methods), 20)
        for method in methods:
            self.assert_refuses(node, method, required(method), NO_WALLET)

    def test_each_method_refuses_wrong_addresses_unknown_hashes_and_wrong_bytes(self):
        node = self.rich("ada", "--index")
        wrong = {"address": "tbzt1wrong", "address_filter": "tbzt1wrong", "addresses": ["tbzt1wrong"],
                 "amounts": {"tbzt1wrong": 1}, "blockhash": UNKNOWN, "txid": UNKNOWN, "hexstring": "00", "hexdata": "00"}
        answers_anyway = {"validateaddress", "gettxout", "disconnectnode"}
        for method in self.methods(node):
            for name in wrong:
                if has_parameter(method, name) and method["name"] not in answers_anyway:
                    code = NO_BYTES if name.startswith("hex") else NOT_FOUND
                    self.assert_refuses(node, method, required(method) | {name: wrong[name]}, code)

    def test_each_method_that_pays_needs_the_password_and_an_amount_that_is_there(self):
        node = self.rich("ada")
        for method in self.methods(node):
            if has_parameter(method, "amount") and method["name"] != "createrequest":
                self.assert_refuses(node, method, required(method) | {"amount": 1_000}, -6)
            if has_parameter(method, "idempotency_key"):
                self.assertEqual(error_of(node, method["name"], required(method) | {"idempotency_key": ""}), WRONG_VALUE)
            if has_parameter(method, "conf_target") and has_parameter(method, "fee_rate"):
                self.assert_refuses(node, method, required(method) | {"conf_target": 2, "fee_rate": 5}, WRONG_VALUE)
        for timeout in 0, 100_000_001:
            self.assertEqual(error_of(node, "walletpassphrase", ["correct horse", timeout]), WRONG_VALUE)
        self.ask(node, "walletlock")
        self.assertEqual(error_of(node, "walletpassphrase", ["wrong", 5]), WRONG_PASSWORD)
        self.assertEqual(error_of(node, "sendtoaddress", {"address": STRANGER, "amount": 1, "passphrase": "x"}), WRONG_PASSWORD)
        coin = self.ask(node, "listunspent")[0]
        raw = self.ask(node, "createrawtransaction", [{"txid": coin["txid"], "vout": coin["vout"]}], {STRANGER: 9})
        self.assertEqual(error_of(node, "signrawtransactionwithwallet", [raw]), LOCKED)
        self.assertEqual(self.ask(node, "getrawmempool"), [])

    def test_raw_payments_refuse_what_bezant_does_not_have(self):
        node = self.rich("ada")
        coin, paid = {"txid": UNKNOWN, "vout": 0}, {STRANGER: 1}
        for word, inputs, outputs in (("txid", [{"vout": 0}], paid), ("txid", [coin | {"txid": "1"}], paid),
                                      ("vout", [{"txid": UNKNOWN}], paid), ("publickey", [coin | {"publickey": 1}], paid),
                                      ("sequence", [coin | {"sequence": 1}], paid), ("carry no", [coin], {"data": "00"})):
            self.assert_fails(f"^-8: .*{word}", node, "createrawtransaction", inputs, outputs)
        self.assert_fails("^-5: ", node, "createrawtransaction", [coin], {"tbzt1wrong": 1})
        self.assert_fails("^-8: .*time", node, "createrawtransaction", [coin], paid, 500_000_000)
        raw = self.ask(node, "createrawtransaction", [coin | {"publickey": "cd" * 32}], paid, 499_999_999)
        decoded = self.ask(node, "decoderawtransaction", raw)
        self.assertEqual((decoded["vin"][0]["publickey"], decoded["lockheight"]), ("cd" * 32, 499_999_999))
        self.assert_fails("^-25: .*unknown or spent", node, "signrawtransactionwithwallet", raw)

    def test_listunspent_equals_a_filter_of_all_coins(self):
        node, other = self.rich("ada"), self.ask(self.start("ben"), "getnewaddress")
        own = [self.ask(node, "getnewaddress") for _ in range(3)]
        self.ask(node, "sendmany", "", {own[0]: 1, own[1]: 2, own[2]: 3, other: 1})
        self.ask(node, "generatetoaddress", 2, own[0])
        self.ask(node, "sendtoaddress", other, 7)
        every = self.ask(node, "listunspent")
        free = self.ask(node, "listunspent", 0)
        young = [coin for coin in every if coin["amount"] >= 10 and coin["confirmations"] < 3]
        self.assertEqual((len(young), [coin for coin in young if coin in free]), (2, []))

        def listed(*arguments, **options):
            return self.ask(node, "listunspent", *(arguments or (0, 99, [], True, options)))

        self.assertEqual(listed(2, 12), [coin for coin in free if 2 <= coin["confirmations"] <= 12])
        self.assertEqual(listed(0, 99, own[1:]), [coin for coin in free if coin["address"] in own[1:]])
        self.assertEqual(listed(0, 99, [], False), [coin for coin in free if coin["safe"]])
        self.assertEqual(listed(minimumAmount=2, maximumAmount=3), [coin for coin in free if 2 <= coin["amount"] <= 3])
        self.assertEqual((listed(maximumCount=2), listed(maximumCount=0)), (free[:2], free))
        self.assertEqual(listed(minimumSumAmount=str(free[0]["amount"] + free[1]["amount"])), free[:2])
        self.assertEqual(listed(include_immature_coinbase=True), [coin for coin in every if coin in free + young])

    def test_addresses_are_found_by_their_labels(self):
        node = self.rich("ada")
        own, _ = self.ask(node, "getnewaddress", "club"), self.ask(node, "getnewaddress", "other")
        self.ask(node, "setlabel", STRANGER, "club")
        self.ask(node, "setcomment", self.ask(node, "sendtoaddress", own, 2), "club")
        self.assertEqual(self.ask(node, "getaddressesbylabel", "club"),
                         {own: {"purpose": "receive"}, STRANGER: {"purpose": "send"}})
        self.assert_fails("^-11: ", node, "getaddressesbylabel", "none")
        self.assertEqual([(row["address"], row["amount"]) for row in self.ask(node, "listreceivedbyaddress", 0, True, False, own)],
                         [(own, Decimal(2))])
        self.assertEqual([entry["category"] for entry in self.ask(node, "listtransactions", "club")], ["receive"])
        self.assert_fails("^-8: .*count", node, "listtransactions", 10_001)
        self.assertEqual(error_of(node, "listtransactions", {"after": UNKNOWN}), NOT_FOUND)


if __name__ == "__main__":
    unittest.main()
