#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Programs that were written for bitcoind call a node: real clients in an ordinary session, and the forms of their calls."""
import http.client
import json
import os
import subprocess
import unittest
from base64 import b64encode
from contextlib import closing
from decimal import Decimal

from support.nodes import PATIENCE_SECONDS, wait_until
from support.program import SOURCE, USAGE, bezant
from support.wallet_nodes import WalletNodesTest

CLIENTS = SOURCE / "tests/clients"
SYSTEM_PYTHON = "/usr/bin/python3"  # Debian's packages are for this one


def has_bitcoinlib():
    try:
        return subprocess.run([SYSTEM_PYTHON, "-c", "import bitcoin.rpc"], capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        return False


class BitcoindClientsTest(WalletNodesTest):
    def start_with_user(self):
        """Starts a node that alice may call with a password. Returns its address, and the password."""
        (self.folder / "rpc_password").write_text("open sesame\n")
        user = self.run_good("rpc", "--make-user", "alice", "--password-file", "rpc_password").strip()
        node = self.start("node", "--rpc-user", user)
        self.call(node, "getblockcount")
        self.assertNotIn("open sesame", node.log() + user)
        return node, (node.folder / "data/rpc.address").read_text().strip()

    def run_session(self, *words, **variables):
        done = subprocess.run([*map(str, words), "correct horse"], capture_output=True, text=True, check=False,
                              timeout=2 * PATIENCE_SECONDS, env={**os.environ, **variables})
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout, parse_float=Decimal)

    def check_payment(self, said):
        """Checks what both clients were answered about a payment of 0.5 BZT to an address of the same wallet."""
        self.assertEqual(said["mined"], 12)
        self.assertIn(said["payment"], said["block"])
        shown = said["transaction"]
        self.assertEqual((shown["txid"], shown["confirmations"], shown["blockheight"]), (said["payment"], 1, 13))
        self.assertEqual([(part["category"], part["amount"], part["address"]) for part in shown["details"]],
                         [("send", Decimal("-0.5"), said["payee"]), ("receive", Decimal("0.5"), said["payee"])])
        self.assertEqual((said["listed"][-1]["category"], said["listed"][-1]["blockheight"]), ("receive", 13))
        self.assertEqual(len(said["listed"]), 4)
        self.assertEqual({coin["address"] for coin in said["unspent"]}, {said["payee"]})

    @unittest.skipUnless((CLIENTS / "node_modules/bitcoin-core").is_dir(), "needs `npm ci` in tests/clients")
    def test_bitcoin_core_of_npm(self):
        _, address = self.start_with_user()
        said = self.run_session("node", CLIENTS / "session.js", address, RPC_USER="alice", RPC_PASSWORD="open sesame")
        self.check_payment(said)
        self.assertGreater(Decimal(said["balance"]), 0)
        self.assertEqual(Decimal(said["received"]), Decimal("0.5"))
        self.assertIn(said["payment"], [entry["txid"] for entry in said["since"]])
        self.assertEqual(said["fee"]["blocks"], 6)
        self.assertIsInstance(said["version"], int)
        self.assertEqual(said["batch"][0], 13)
        self.assertEqual(said["rest"]["bitmap"], "10")

    @unittest.skipUnless(has_bitcoinlib(), "needs Debian's package python3-bitcoinlib")
    def test_python_bitcoinlib(self):
        _, address = self.start_with_user()
        said = self.run_session(SYSTEM_PYTHON, CLIENTS / "session.py", f"http://alice:open sesame@{address}")
        self.check_payment(said)
        self.assertEqual(said["received"], 62_500_000)
        self.assertIn(said["many"], said["block"])
        self.assertIn("the best chain ends at 13", said["refused"])


class CallFormsTest(WalletNodesTest):
    """The same calls in the forms of bitcoind and of Bezant."""

    def setUp(self):
        super().setUp()
        self.node = self.start("alice")
        self.address = self.call(self.node, "getnewaddress")
        self.call(self.node, "generatetoaddress", 13, self.address)
        self.call(self.node, "walletpassphrase", "correct horse", 100_000)

    def ask(self, method, *words):
        return self.call(self.node, method, *words)

    def refusal(self, *words):
        done = bezant("rpc", "--data", self.node.folder / "data", *words, folder=self.folder)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        return done.stderr

    def test_balance_and_coins_by_confirmations(self):
        everything = self.ask("getbalance")
        self.assertGreater(everything, 0)
        self.assertEqual(self.ask("getbalance", "*"), everything)
        self.assertEqual(self.ask("getbalance", "", 1, "false"), everything)
        self.assertEqual(self.ask("getbalance", "*", 14), 0)
        self.assertIn("no accounts", self.refusal("getbalance", "savings"))
        usable = self.ask("listunspent", 1, 9999999)
        self.assertEqual(sum(coin["amount"] for coin in usable), everything)
        self.assertEqual([coin for coin in self.ask("listunspent") if coin["spendable"]], usable)
        self.assertGreater(len(self.ask("listunspent")), len(usable), "immature coins")
        self.assertEqual(self.ask("listunspent", 1, 12), [coin for coin in usable if coin["confirmations"] <= 12])
        self.assertEqual(self.ask("listunspent", 1, 99, json.dumps([self.ask("getnewaddress")])), [])
        self.ask("sendtoaddress", self.address, "0.5")
        before, after = self.ask("getbalance"), self.ask("getbalance", "*", 0)
        self.assertEqual(after - before, self.ask("getbalances")["mine"]["change"] +
                         self.ask("getbalances")["mine"]["untrusted_pending"])

    def test_payments_are_listed_in_both_forms(self):
        payee = self.start("bob")
        other = self.call(payee, "getnewaddress")
        payment = self.ask("sendtoaddress", other, "1.5")
        own = self.ask("listtransactions", 3)
        self.assertEqual(own[0]["txid"], payment)
        listed = self.ask("listtransactions", "*", 3)
        self.assertEqual([entry["txid"] for entry in listed], [item["txid"] for item in reversed(own)])
        newest = listed[-1]
        self.assertEqual((newest["address"], newest["category"], newest["amount"]), (other, "send", Decimal("-1.5")))
        self.assertEqual(newest["fee"], -own[0]["fee"])
        self.assertEqual(self.ask("listtransactions", "*", 2, 1), listed[:2])
        self.assertEqual(self.ask("listtransactions", "*", 100)[0]["category"], "generate")
        shown = self.ask("gettransaction", payment, "false", "true")
        self.assertEqual((shown["amount"], shown["fee"], shown["confirmations"]), (Decimal("-1.5"), newest["fee"], 0))
        self.assertEqual(shown["decoded"]["txid"], payment)
        self.assertEqual(self.ask("decoderawtransaction", shown["hex"]), shown["decoded"])
        self.assertIn("(-5)", self.refusal("gettransaction", "0" * 64))
        self.assertEqual(self.ask("listtransactions", "savings", 3), [])

    def test_payments_since_a_block(self):
        everything = self.ask("listsinceblock")
        self.assertEqual(len(everything["transactions"]), 13)
        self.assertEqual(everything["lastblock"], self.ask("getbestblockhash"))
        eleventh = self.ask("getblockhash", 11)
        recent = self.ask("listsinceblock", eleventh, 3)
        self.assertEqual([entry["blockheight"] for entry in recent["transactions"]], [12, 13])
        self.assertEqual(recent["lastblock"], eleventh)
        self.assertEqual(recent["removed"], [])
        self.assertIn("(-5)", self.refusal("listsinceblock", "0" * 64))
        self.assertIn("(-8)", self.refusal("listsinceblock", eleventh, 0))

    def test_addresses(self):
        known = self.ask("getaddressinfo", self.address)
        self.assertEqual((known["ismine"], known["ischange"], known["labels"]), (True, False, []))
        bob = self.start("bob")
        other = self.call(bob, "getnewaddress", "a label")
        self.assertEqual(self.ask("getaddressinfo", other)["ismine"], False)
        self.assertIn("(-5)", self.refusal("getaddressinfo", "tbzt1nonsense"))
        self.assertIn("bech32m", self.refusal("getnewaddress", "", "legacy"))
        self.assertIn("does not belong to the wallet", self.refusal("getreceivedbyaddress", other))
        mature = self.ask("getreceivedbyaddress", self.address)
        self.assertEqual(mature, self.ask("getbalance"))
        self.assertEqual(self.ask("getreceivedbyaddress", self.address, 1, "true"),
                         mature + self.ask("getbalances")["mine"]["immature"])
        self.ask("sendtoaddress", self.ask("getnewaddress"), "all")
        self.assertEqual(self.ask("getreceivedbyaddress", self.address), mature, "spending changes nothing")

    def test_many_are_paid_at_once(self):
        bob = self.start("bob")
        payees = [self.call(bob, "getnewaddress") for _ in range(2)]
        payment = self.ask("sendmany", "", json.dumps({payees[0]: 0.1, payees[1]: "0.2"}))
        details = self.ask("gettransaction", payment)["details"]
        self.assertEqual({part["address"]: part["amount"] for part in details},
                         {payees[0]: Decimal("-0.1"), payees[1]: Decimal("-0.2")})
        for amounts, why in (({}, "no address"), ({"x": 1}, "(-5)"), ({payees[0]: -1}, "(-3)"), ({payees[0]: 1e9}, "(-6)")):
            self.assertIn(why, self.refusal("sendmany", "", json.dumps(amounts)))
        both = json.dumps({payees[0]: 0.1, payees[1]: 0.1})
        self.assertIn("the only one", self.refusal("sendmany", "", both, 1, "", json.dumps(payees)))
        less = self.ask("sendmany", "", json.dumps({payees[0]: 0.1}), 1, "", json.dumps(payees[:1]))
        self.assertLess(-self.ask("gettransaction", less)["amount"], Decimal("0.1"))

    def test_wishes_that_cannot_be_met_are_refused(self):
        bob = self.start("bob")
        payee = self.call(bob, "getnewaddress")
        self.assertIn("replaced", self.refusal("sendtoaddress", payee, 1, "", "", "false", "true"))
        self.assertIn("conf_target", self.refusal("sendtoaddress", payee, 1, "", "", "false", "false", 0))
        payment = self.ask("sendtoaddress", payee, 1, "rent", "the landlord", "true", "false", 6)
        self.assertLess(-self.ask("gettransaction", payment)["amount"], 1, "the fee was taken from the amount")


class ConnectionsTest(WalletNodesTest):
    def test_a_user_needs_the_right_form(self):
        for value in ("alice", "alice:open sesame"):
            self.assert_refused(USAGE, "NAME:SALT$HASH", "node", "--data", "x", "--rpc-user", value)
            self.assertNotIn("sesame", bezant("node", "--data", "x", "--rpc-user", value, folder=self.folder).stderr)
        self.assert_refused(USAGE, "colon", "rpc", "--make-user", "a:b", "--password-file", "password")

    def test_the_idle_time_can_be_set(self):
        node = self.start("node", "--rpc-idle-time", 1)
        self.call(node, "getblockcount")
        where = node.folder / "data"
        with closing(http.client.HTTPConnection((where / "rpc.address").read_text().strip())) as connection:
            authorization = "Basic " + b64encode((where / ".cookie").read_bytes()).decode()
            connection.request("POST", "/", '{"method": "uptime"}', {"Authorization": authorization})
            connection.getresponse().read()
            connection.sock.settimeout(PATIENCE_SECONDS / 3)  # shorter than the default idle time
            self.assertEqual(connection.sock.recv(1), b"", "the node closes the connection")

    def test_subscribers_are_told_that_the_node_stops(self):
        node = self.start("node")
        self.call(node, "getblockcount")
        where = node.folder / "data"
        with closing(http.client.HTTPConnection((where / "rpc.address").read_text().strip())) as connection:
            authorization = "Basic " + b64encode((where / ".cookie").read_bytes()).decode()
            connection.request("GET", "/events", headers={
                "Authorization": authorization, "Connection": "Upgrade", "Upgrade": "websocket",
                "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ=="})
            wait_until(lambda: connection.sock.recv(4096).endswith(b"\r\n\r\n"), "the upgrade")
            node.stop()
            connection.sock.settimeout(PATIENCE_SECONDS)
            self.assertEqual(connection.sock.recv(4096), b"\x88\x02" + (1001).to_bytes(2, "big"))


if __name__ == "__main__":
    unittest.main()
