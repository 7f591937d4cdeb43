#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Payments between the wallets of real nodes, by calls and by commands, also over restarts and lost answers."""
import base64
import http.client
import json
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from decimal import Decimal

from support.middleman import Middleman
from support.miners import RpcMiner
from support.nodes import PATIENCE_SECONDS, wait_until
from support.program import ENVIRONMENT, GOOD, INPUT, USAGE, bezant
from support.wallet_nodes import WalletNodesTest


class PaymentTest(WalletNodesTest):
    def refused(self, node, *words):
        """The error message of a call that is refused, and the exit code."""
        result = bezant("rpc", "--data", node.folder / "data", *words, folder=self.folder)
        return result.stderr, result.returncode

    def start_two(self):
        """Starts a miner with money, and a peer."""
        alice = self.start("alice", "--mine", 1, "--hash-rate", 40)
        bob = self.start("bob", "--connect", alice.address)
        wait_until(lambda: self.call(alice, "getbalance") > 0, "a reward that can be spent")
        self.call(alice, "walletpassphrase", "correct horse", 100_000)
        return alice, bob

    def test_a_payment_arrives_and_is_confirmed(self):
        alice, bob = self.start_two()
        address = self.call(bob, "getnewaddress")
        payment = self.call(alice, "sendtoaddress", address, "1.5")
        wait_until(lambda: self.call(bob, "getbalance") == Decimal("1.5"), "the payment")
        received = self.call(bob, "listtransactions")[0]
        self.assertEqual((received["txid"], received["category"]), (payment, "receive"))
        sent = next(item for item in self.call(alice, "listtransactions", 1000) if item["txid"] == payment)
        self.assertEqual(sent["counterparts"], [{"address": address, "amount": Decimal("1.5"), "label": ""}])
        self.assertEqual(sent["sent"] - sent["received"], Decimal("1.5") + sent["fee"])
        coins = self.call(bob, "listunspent")
        self.assertEqual([(coin["txid"], coin["address"]) for coin in coins], [(payment, address)])

    def test_a_killed_node_keeps_its_balance_and_its_payments(self):
        alice, bob = self.start_two()
        address = self.call(bob, "getnewaddress")
        self.call(alice, "setmining", 0)
        payment = self.call(alice, "sendtoaddress", address, "0.00000001")
        before = self.call(alice, "getbalances")
        alice.kill()
        bob.kill()
        alice = self.start("alice", listen=alice.address)
        self.assertEqual(self.call(alice, "getbalances"), before)
        self.assertIn(payment, self.call(alice, "getrawmempool"), "submitted again")
        bob = self.start("bob", "--connect", alice.address)
        self.assertNotEqual(self.call(bob, "getnewaddress"), address, "an address is given out once")
        self.call(alice, "generatetoaddress", 1, self.call(alice, "getnewaddress"))
        wait_until(lambda: self.call(bob, "getbalance") == Decimal("0.00000001"), "the payment")

    def test_keys_that_were_derived_while_unlocked_survive_a_kill(self):
        """Makes more payments than there are keys for change, so that new keys must be derived and written to the file."""
        alice, bob = self.start_two()
        address = self.call(bob, "getnewaddress")
        keys = self.call(alice, "getwalletinfo")["keypoolsize"] // 2
        where = alice.folder / "data"
        payments = []
        with closing(RpcMiner((where / "rpc.address").read_text().strip(), (where / ".cookie").read_text())) as caller:
            while caller.call("getwalletinfo")["keypoolsize"] < 4 * keys:
                payments.append(caller.call("sendtoaddress", address, "0.00000001"))
                if len(payments) % 20 == 0:  # the pool limits how many unconfirmed payments may depend on each other
                    wait_until(lambda: not caller.call("getrawmempool"), "their blocks")
        self.call(alice, "setmining", 0)
        before = self.call(alice, "getbalances")
        alice.kill()
        alice = self.start("alice")
        self.assertEqual(self.call(alice, "getbalances"), before, "the wallet is still locked")
        known = {each["txid"] for each in self.call(alice, "listtransactions", 10_000)}
        self.assertLessEqual(set(payments), known)

    def test_a_wallet_that_lacks_keys_warns_with_every_balance(self):
        """A watch-only wallet that was exported before more addresses were paid than it has keys for."""
        self.run_good("wallet", "create", "alice.bzw", "--network", "local", "--gap-limit", 21, "--password-file", "password")
        alice = self.start("alice")
        self.run_good("wallet", "export", "alice.bzw", "watcher.bzw")
        self.call(alice, "walletpassphrase", "correct horse", 100_000)
        where = alice.folder / "data"
        with closing(RpcMiner((where / "rpc.address").read_text().strip(), (where / ".cookie").read_text())) as caller:
            for _ in range(125):
                caller.call("generatetoaddress", 1, caller.call("getnewaddress"))
        self.assertEqual(self.call(alice, "getwalletinfo")["scanned_height"], 125)
        self.assertEqual(self.call(alice, "getbalances")["warnings"], [])
        watcher = self.start("watcher", "--connect", alice.address)
        watcher.wait_for_height(125)
        shown = self.call(watcher, "getbalances")
        self.assertLess(shown["mine"]["immature"], self.call(alice, "getbalances")["mine"]["immature"])
        warning, = shown["warnings"]
        self.assertIn("keys are missing", warning)
        self.assertEqual(self.call(watcher, "getwalletinfo")["warnings"], [warning])
        self.assertIn(warning, self.run_good("wallet", "balance", "--data", watcher.folder / "data"))

    def test_impossible_payments_are_refused_with_a_reason(self):
        alice, bob = self.start_two()
        address = self.call(bob, "getnewaddress")
        for words, message, code in (
                (("sendtoaddress", address, "1e9"), "(-6)", INPUT),
                (("sendtoaddress", "tbzt1nonsense", "1"), "(-5)", INPUT),
                (("sendtoaddress", address, "0"), "'amount'", 2),
                (("sendtoaddress", address, "0.000000001"), "at most eight decimals", 2),
                (("walletpassphrase", "wrong", "60"), "(-14)", INPUT)):
            said, ended = self.refused(alice, *words)
            self.assertIn(message, said)
            self.assertEqual(ended, code, said)
        self.call(alice, "walletlock")
        self.assertIn("(-13)", self.refused(alice, "sendtoaddress", address, "1")[0])
        self.assertNotIn("correct horse", alice.log() + bob.log())

    def test_a_password_check_does_not_delay_other_callers(self):
        alice = self.start("alice")
        self.call(alice, "getblockcount")
        where = alice.folder / "data"
        address, cookie = (where / "rpc.address").read_text().strip(), (where / ".cookie").read_text()
        wrong = [{"id": 1, "method": "walletpassphrase", "params": ["wrong", 60]}] * 3
        with ThreadPoolExecutor(1) as guesser, closing(RpcMiner(address, cookie)) as other:
            guesses = guesser.submit(self.post, address, cookie, wrong)
            answers = 0
            while not guesses.done():
                other.call("getblockcount")
                answers += 1
            self.assertEqual([each["error"]["code"] for each in guesses.result()], [-14] * 3)
        self.assertGreater(answers, 10, "answers to another caller while Argon2id ran three times")

    @staticmethod
    def post(address, cookie, request):
        """Sends a batch of calls, and returns the answer."""
        with closing(http.client.HTTPConnection(address)) as connection:
            authorization = "Basic " + base64.b64encode(cookie.encode()).decode()
            connection.request("POST", "/", json.dumps(request), {"Authorization": authorization})
            return json.loads(connection.getresponse().read())

    def test_a_person_can_pay_by_commands_alone(self):
        alice, bob = self.start_two()
        self.call(alice, "walletlock")
        address = self.call(bob, "getnewaddress")

        def wallet(node, command, *words):
            return self.run_good("wallet", command, *words, "--data", node.folder / "data")

        said = wallet(alice, "send", address, "1.5", "--password-file", "password")
        self.assertIn(f"1.50 BZT to {address}\npayment ", said)
        payment = said.split()[-1]
        self.assertEqual(self.call(alice, "getwalletinfo")["unlocked_until"], 0, "locked again")
        wait_until(lambda: self.call(bob, "getbalance") == Decimal("1.5"), "the payment")
        self.assertRegex(wallet(bob, "balance"), r"can be spent +1\.50 +BZT\n")
        history = wallet(bob, "history", "--count", 1)
        self.assertRegex(history, r"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d +\+1\.50 BZT  \d+ confirmations?\n    from tbzt1")
        self.assertIn(f"payment {payment}\n", history)
        self.assertRegex(wallet(alice, "history", "--count", 1000), rf"-1\.5\d+ BZT .*\n    to   {address}\n")
        self.assertIn(" BZT  mined, ", wallet(alice, "history", "--count", 1000))
        (self.folder / "wrong").write_text("wrong horse\n")
        for words, message, code in (
                ((address, "1", "--password-file", "wrong"), "the password is wrong", INPUT),
                ((address, "0", "--password-file", "password"), "'0' is not an amount", USAGE),
                ((address, "1e9", "--password-file", "password"), "'1e9' is not an amount", USAGE),
                ((address, "1000000", "--password-file", "password"), "wallet balance", INPUT),
                (("tbzt1nonsense", "1", "--password-file", "password"), "copy the whole address", INPUT)):
            self.assert_refused(code, message, "wallet", "send", *words, "--data", alice.folder / "data")
        self.assertEqual(self.call(alice, "getwalletinfo")["unlocked_until"], 0, "locked after failures, too")
        self.assert_refused(ENVIRONMENT, "check that the node is running", "wallet", "balance", "--data", "nowhere")

    def start_rich(self):
        """Starts a node with a locked wallet that can spend 40 BZT. Returns it with an address of another wallet."""
        alice = self.start("alice")
        self.call(alice, "generatetoaddress", 13, self.call(alice, "getnewaddress"))
        bob = self.start("bob")
        return alice, self.call(bob, "getnewaddress")

    def send(self, node, *words, port=None):
        """Runs `bezant wallet send`, directly or through a middleman at this port."""
        way = () if port is None else ("--host", "127.0.0.1", "--rpc-port", port)
        return bezant("wallet", "send", *words, "--data", node.folder / "data", "--password-file", "password", *way,
                      folder=self.folder)

    def paid(self, node):
        return [item["txid"] for item in self.call(node, "listtransactions", 1000) if item["category"] == "send"]

    def test_a_fee_is_shown_and_has_a_maximum(self):
        alice, address = self.start_rich()
        mistyped = (address, "1", "--fee-rate", 4_000_000)
        refused = self.send(alice, *mistyped)
        self.assertEqual(refused.returncode, INPUT)
        self.assertIn("max_fee 0.10 BZT", refused.stderr)
        self.assertEqual(self.paid(alice), [])
        meant = self.send(alice, *mistyped, "--max-fee", 10)
        self.assertEqual(meant.returncode, GOOD, meant.stderr)
        self.assertIn(" (fee 9.00 BZT) to ", meant.stderr)
        self.assertIn("fee 9.00 BZT\n", meant.stdout)

    def test_all_can_be_paid(self):
        alice, address = self.start_rich()
        has = self.call(alice, "getbalance")
        refused = self.send(alice, address, has)
        self.assertEqual(refused.returncode, INPUT)
        most = refused.stderr.split("at most ")[1].split()[0]
        self.assertEqual(self.call(alice, "quotepayment", address, "all")["amount"], Decimal(most))
        paid = self.send(alice, address, "all")
        self.assertIn(f"\n{most} BZT to {address}\n", paid.stdout, paid.stderr)
        self.assertEqual(self.call(alice, "getbalance"), 0)
        self.assertEqual(self.call(alice, "getbalances")["mine"]["change"], 0)

    def test_the_fee_can_be_taken_from_the_amount(self):
        alice, address = self.start_rich()
        before = self.call(alice, "getbalance")
        self.assertEqual(self.send(alice, address, "1.5", "--fee-included").returncode, GOOD)
        after = self.call(alice, "getbalances")["mine"]
        self.assertEqual(before - after["trusted"] - after["change"], Decimal("1.5"))

    def test_two_callers_can_pay_from_one_locked_wallet(self):
        """Bob checks whether the wallet is locked while Alice pays, and pays when she is done."""
        node, address = self.start_rich()
        bob_has_looked, alice_is_done = threading.Event(), threading.Event()

        def bob_pays(method):
            if method == "sendtoaddress":
                bob_has_looked.set()
                self.assertTrue(alice_is_done.wait(PATIENCE_SECONDS))

        def alice_pays(method):
            if method == "sendtoaddress":
                bob.start()
                self.assertTrue(bob_has_looked.wait(PATIENCE_SECONDS))

        bobs_way, alices_way = Middleman(node, before=bob_pays), Middleman(node, before=alice_pays)
        self.addCleanup(bobs_way.close)
        self.addCleanup(alices_way.close)
        done = []
        bob = threading.Thread(target=lambda: done.append(self.send(node, address, "1", port=bobs_way.port)))
        done.append(self.send(node, address, "1", port=alices_way.port))
        alice_is_done.set()
        bob.join()
        for each in done:
            self.assertEqual(each.returncode, GOOD, each.stderr)
        self.assertEqual(len(self.paid(node)), 2)
        self.assertEqual(self.call(node, "getwalletinfo")["unlocked_until"], 0)

    def test_advice_to_repeat_gave_a_shell_another_key(self):
        alice, address = self.start_rich()
        way = Middleman(alice, lost=("sendtoaddress",))
        self.addCleanup(way.close)
        key = "Ben's $5 for May"
        unheard = self.send(alice, address, "1.5", "--idempotency-key", key, port=way.port)
        self.assertIn("keep its --idempotency-key", unheard.stderr)
        self.assertNotIn("May", unheard.stderr)

    def test_a_payment_can_be_repeated_safely_after_a_lost_answer(self):
        alice, address = self.start_rich()
        way = Middleman(alice, lost=("sendtoaddress",))
        self.addCleanup(way.close)
        unheard = self.send(alice, address, "1.5", port=way.port)
        self.assertEqual(unheard.returncode, ENVIRONMENT)
        self.assertIn("the payment may have been made", unheard.stderr)
        key = unheard.stderr.split("--idempotency-key ")[1].strip()
        made = self.paid(alice)
        self.assertEqual(len(made), 1)
        again = self.send(alice, address, "1.5", "--idempotency-key", key)
        self.assertEqual(again.stdout.split()[-1], made[0], again.stderr)
        self.assertEqual(self.paid(alice), made)
        other = self.send(alice, address, "1.6", "--idempotency-key", key)
        self.assertEqual(other.returncode, INPUT)
        self.assertIn("idempotency key was used", other.stderr)

    def test_a_node_that_stops_deletes_its_cookie(self):
        alice = self.start("alice")
        self.assertEqual(self.call(alice, "getwalletinfo")["unlocked_until"], 0)
        self.call(alice, "stop")
        self.assertEqual(alice.process.wait(60), GOOD)
        self.assertEqual(sorted(path.name for path in (alice.folder / "data").iterdir()),
                         ["identity.key", "miner.key", "network", "pool", "store"])
        self.assertEqual(self.refused(alice, "getblockcount")[1], ENVIRONMENT)

    def test_a_wallet_of_another_network_is_refused(self):
        self.run_good("wallet", "create", "main.bzw", "--network", "main", "--password-file", "password")
        self.assert_refused(INPUT, "main.bzw cannot be used", "node", "--data", "x", "--wallet",
                            "main.bzw", "--network", "local", "--no-listen", "--no-rpc")
        self.assert_refused(INPUT, "password", "node", "--data", "x", "--wallet", "password")


if __name__ == "__main__":
    unittest.main()
