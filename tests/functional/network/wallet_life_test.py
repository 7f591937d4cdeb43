#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A member's wallet in ordinary life: a first owner, missing blocks, raised fees, backups and locks."""
import json
import os
import signal
import sqlite3
import subprocess
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from decimal import Decimal
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import Node, wait_until  # noqa: E402
from support.program import ENVIRONMENT, INPUT  # noqa: E402
from support.stranger import Stranger, chain_on, headers_message  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest, post  # noqa: E402

PASSWORD = ("--password-file", "password")


class WalletLifeTest(WalletNodesTest):
    def found(self, money=100, *flags):
        """Returns the node of a first owner, which is not told its network."""
        self.words = self.run_good("network", "create", "club.toml", "--hash-rate", 0.1, "--owner", f"ada.bzw={money}",
                                   *PASSWORD, *flags)
        return self.ada()

    def ada(self):
        node = self.start("ada", "--outbound", 0, "--index")
        self.ask(node, "walletpassphrase", "correct horse", 3600)
        return node

    def miner(self, peer, least_fee=2, name="miner"):
        file = self.folder / f"{name}.network"
        file.write_text((self.folder / "club.toml").read_text().replace("least_fee_rate = 2", f"least_fee_rate = {least_fee}"))
        node = Node(self.folder / name, "--network", file, "--outbound", 0, "--connect", peer.address)
        self.addCleanup(node.kill)
        self.agree(node, peer)
        self.ask(node, "generatetoaddress", 1, STRANGER)
        self.agree(node, peer)
        return node

    def whole(self, node, method, **named):
        return json.loads(post(node, {"id": 1, "method": method, "params": named})[1], parse_float=Decimal)

    def wallet(self, node, *words):
        return self.run_good("wallet", *words, "--data", node.folder / "data")

    def test_a_first_owner_needs_two_commands_and_never_names_the_network(self):
        ada = self.found()
        self.assertIn("Write this seed phrase on paper", self.words)
        self.assertIn("as a first owner", self.wallet(ada, "history"))
        self.assertIn("no peer is connected", self.whole(ada, "sendtoaddress", address=STRANGER, amount=1)["warning"])
        self.assertRegex(self.wallet(ada, "balance"), "can be spent +98.99999556")
        (self.folder / ".bezant").mkdir()
        (self.folder / ".bezant/club").symlink_to(ada.folder / "data")
        for code in 0, ENVIRONMENT:
            done = subprocess.run([os.environ["BEZANT"], "wallet", "balance"], env=os.environ | {"HOME": str(self.folder)},
                                  capture_output=True)
            self.assertEqual(done.returncode, code, "a command for the network local reaches no other node")
            (self.folder / ".bezant/local").mkdir(exist_ok=True)
        ada.stop()
        again = Node(ada.folder)
        self.addCleanup(again.kill)
        self.assertEqual(self.ask(again, "getblockchaininfo")["chain"], "club")
        self.assert_refused(INPUT, "ada.bzw exists", "network", "create", "new.toml", "--owner", "ada.bzw=1", *PASSWORD)

    def test_the_folder_of_a_stopped_local_node_does_not_leave_the_founder_without_advice(self):
        ada = self.found()
        self.ask(ada, "getwalletinfo")
        (self.folder / ".bezant/local").mkdir(parents=True)
        (self.folder / ".bezant/club").symlink_to(ada.folder / "data")
        send = ("wallet", "send", STRANGER, 20, *PASSWORD)
        with mock.patch.dict(os.environ, HOME=str(self.folder)):
            self.assert_refused(ENVIRONMENT, f"add --data {self.folder}/.bezant/club; or name the wallet with --wallet", *send)
            self.assertEqual(self.ask(ada, "getrawmempool"), [])
            self.run_good(*send, "--wallet", "ada.bzw")

    def test_an_order_gets_one_address_and_none_before_the_node_has_met_a_peer(self):
        ada = self.found()
        self.assert_fails("-4.*no peer", ada, "getlabeladdress", "order 1")
        self.assertIn("paid before", self.whole(ada, "getnewaddress")["warning"])
        miner = self.miner(ada)
        with ThreadPoolExecutor(4) as clicks:
            self.assertEqual(len(set(clicks.map(lambda _: self.ask(ada, "getlabeladdress", "order 1"), range(8)))), 1)
        miner.stop()
        wait_until(lambda: self.ask(ada, "getwalletinfo")["state"] == "unsure", "it is alone")
        self.ask(ada, "getlabeladdress", "order 2")

    def test_a_restored_shop_gives_no_new_order_the_address_of_a_forgotten_one(self):
        shop = self.start("shop")
        (self.folder / "again.bzw").write_bytes((self.folder / "shop.bzw").read_bytes())
        orders = [self.ask(shop, "getlabeladdress", f"order {number}") for number in range(5)]
        self.ask(shop, "generatetoaddress", 1, orders[0])
        again = self.start("again", "--connect", shop.address)
        self.agree(shop, again)
        self.assertNotIn(self.ask(again, "getlabeladdress", "order 5"), orders)

    def test_a_node_that_lacks_blocks_neither_pays_nor_hands_out_addresses(self):
        shop = self.start("shop", "--outbound", 0)
        self.ask(shop, "walletpassphrase", "correct horse", 3600)
        genesis = bytes.fromhex(self.ask(shop, "getbestblockhash"))[::-1]
        with closing(Stranger(shop.address, genesis, height=1)) as slow:
            self.assertTrue(slow.pong())
            self.assertEqual(self.ask(shop, "getwalletinfo")["state"], "catching_up", "no peer has answered")
            slow.say(headers_message(chain_on(genesis, int(time.time()), 1)))
            self.assertTrue(slow.pong())
        for call in (["getnewaddress"], ["sendtoaddress", STRANGER, 1], ["preparepayment", STRANGER, 1],
                     ["abandontransaction", "0" * 64]):
            self.assert_fails("-4.*not downloaded all blocks", shop, *call)
        self.start("honest", "--connect", shop.address)
        wait_until(lambda: self.ask(shop, "getwalletinfo")["state"] == "up_to_date", "a header that no peer has does not count")

    def test_a_shorter_chain_with_more_work_is_up_to_date(self):
        ada = self.found()
        other = Node(self.folder / "other", "--network", self.folder / "club.toml", "--outbound", 0)
        self.addCleanup(other.kill)
        for hour in range(1, 6):
            self.ask(ada, "setmocktime", int(time.time()) + 3600 * hour)
            self.ask(ada, "generatetoaddress", 1, self.ask(ada, "getnewaddress"))
        self.assertEqual(self.ask(ada, "getbalances")["mine"]["immature"], 50)
        self.ask(ada, "setmocktime", 0)
        self.ask(other, "generatetoaddress", 3, STRANGER)
        self.ask(ada, "addnode", other.address, "onetry")
        self.agree(ada, other)
        wait_until(lambda: self.ask(ada, "getwalletinfo")["state"] == "up_to_date", "three blocks are enough")
        ada.wait_for("PAYMENT LOST")

    def test_a_payment_that_no_peer_takes_can_be_replaced_at_once(self):
        ada = self.found()
        order = {"address": STRANGER, "amount": 1, "idempotency_key": "dues", "verbose": True}
        first = self.whole(ada, "sendtoaddress", **order)["result"]["txid"]
        miner = self.miner(ada, least_fee=10)
        ada.wait_for(f"PAYMENT STUCK.*abandontransaction {first}")
        self.assertIn("fee rate of 10", self.wallet(ada, "balance"))
        self.assert_fails("peers refuse", ada, "bumppayment", first, 100)
        self.ask(ada, "abandontransaction", first)
        second = self.whole(ada, "sendtoaddress", **order)
        self.assertEqual((second["result"]["fee"], second.get("warning")), (Decimal("0.0000222"), None))
        wait_until(lambda: self.ask(miner, "getrawmempool") == [second["result"]["txid"]], "the miner has it")
        self.assertIn("output below", self.whole(ada, "sendtoaddress", address=STRANGER, amount="0.000005")["warning"])

    def test_a_peer_cannot_dictate_an_absurd_fee(self):
        ada = self.found()
        self.miner(ada, least_fee=10_000)
        paid = self.whole(ada, "sendtoaddress", address=STRANGER, amount=1, verbose=True)
        self.assertEqual(paid["result"]["fee"], Decimal("0.00000444"))
        self.assertIn("demand 10000", paid["warning"])

    def test_a_payment_that_only_the_miner_refuses_is_stuck_after_six_blocks(self):
        ada = self.found()
        self.miner(ada, name="member")
        greedy = self.miner(ada, least_fee=30_000, name="greedy")
        paid = self.ask(ada, "sendtoaddress", STRANGER, 1)
        self.ask(greedy, "generatetoaddress", 6, STRANGER)
        self.agree(ada, greedy)
        self.assertEqual(self.ask(ada, "getwalletinfo")["stuck"], [], "one peer cannot make it advise an absurd fee")
        self.miner(ada, least_fee=20)
        ada.wait_for("PAYMENT STUCK.*fee rate of 20")
        self.assertEqual(self.ask(ada, "bumppayment", paid)["fee_rate"], 20)

    def signed(self, node, amount):
        coin = max(self.ask(node, "listunspent"), key=lambda each: each["amount"])
        raw = self.ask(node, "createrawtransaction", [{"txid": coin["txid"], "vout": coin["vout"]}],
                       {self.ask(node, "getnewaddress"): amount})
        return self.ask(node, "signrawtransactionwithwallet", raw)["hex"]

    def test_an_absurd_fee_is_refused_or_warned_of(self):
        ada = self.found()
        forgetful = self.signed(ada, 1)
        self.assert_fails("-25.*fee is 99.00 BZT", ada, "sendrawtransaction", forgetful, 0.1)
        self.assertEqual(self.ask(ada, "getrawmempool"), [])
        self.assertIn("fee is 99.00 BZT", self.whole(ada, "sendrawtransaction", hexstring=forgetful)["warning"])
        self.ask(ada, "sendrawtransaction", forgetful, 0)

    def test_the_largest_amounts_abort_no_node(self):
        ada = self.found(184_467_440_000, "--subsidy", "0.00000001")
        rivals = [self.signed(ada, amount) for amount in ("184467439999", "184467439998")]
        self.ask(ada, "sendrawtransaction", rivals[0])
        miner = Node(self.folder / "miner", "--network", self.folder / "club.toml", "--outbound", 0)
        self.addCleanup(miner.kill)
        self.ask(miner, "sendrawtransaction", rivals[1])
        [stale] = self.ask(miner, "generatetoaddress", 1, STRANGER)
        self.ask(ada, "submitblock", self.ask(miner, "getblock", stale, 0))
        self.ask(ada, "getbalance")
        self.ask(ada, "invalidateblock", stale)
        self.assertIn("error", self.whole(ada, "quotepayment", address=STRANGER, amount="184467440737"))
        own = self.ask(ada, "getnewaddress")
        for _ in range(3):
            paid = self.ask(ada, "sendtoaddress", own, "all")
        self.ask(ada, "getmempoolentry", paid)
        blocks = self.ask(ada, "generatetoaddress", 1, own)
        self.ask(ada, "sendrawtransaction", self.signed(ada, 1))
        for call in ["getrawmempool", True], ["getmempoolinfo"], ["estimatesmartfee", 1], ["getblocktemplate"], ["getbalances"]:
            self.ask(ada, *call)
        for block in blocks + self.ask(ada, "generatetoaddress", 1, own):
            self.ask(ada, "getblockstats", block)
            self.ask(ada, "getblock", block, 2)
        for method in "getaddressbalance", "getaddresshistory", "getaddressutxos":
            self.ask(ada, method, own)
        self.assertEqual(self.ask(ada, "getreceivedbyaddress", own), Decimal(2**64 - 1) / 10**8)
        self.assertEqual(self.ask(ada, "getaddressbalance", own)["balance"], self.ask(ada, "getbalances")["mine"]["immature"])
        self.ask(ada, "listsinceblock")
        self.wallet(ada, "history", "--csv")
        self.assertEqual(ada.stop(), 0)
        self.run_good("verify", ada.folder / "data")

    def test_a_backup_of_a_running_shop_is_put_back_without_losing_what_came_later(self):
        ada = self.found()
        keys = {"early": None, "late": None}

        def pay(key):
            return self.whole(ada, "sendtoaddress", address=STRANGER, amount=1, idempotency_key=key, comment=key)["result"]

        keys["early"] = pay("early")
        self.assertIn("idempotency keys  1", self.run_good("wallet", "backup", "ada.bzw", "copy"))
        backup = (self.folder / "copy").read_bytes()
        self.assertEqual([path.stat().st_mode & 0o777 for path in self.folder.glob("copy*")], [0o600])
        keys["late"] = pay("late")
        self.assert_refused(ENVIRONMENT, "stop it first", "wallet", "recover", "ada.bzw", "copy")
        self.ask(ada, "generatetoaddress", 1, STRANGER)
        money = self.ask(ada, "getbalance")
        for loss in "nothing", "damage", "everything":
            ada.stop(signal.SIGKILL)
            for path in [] if loss == "nothing" else list(self.folder.glob("ada.bzw*" if loss == "everything" else "ada.bzw.db*")):
                path.unlink() if loss == "everything" else path.write_bytes(b"x" * 8192)
                keys.pop("late", None)
            self.run_good("wallet", "recover", "ada.bzw", "copy")
            ada = self.ada()
            self.assertEqual({key: pay(key) for key in keys}, keys, loss)
            if loss != "nothing":
                late = self.whole(ada, "sendtoaddress", address=STRANGER, amount=1, idempotency_key="late")
                self.assertIn("may have been paid", late["error"]["message"])
            self.assertIn("up to height 1", self.wallet(ada, "rescan"))
            self.assertEqual(self.ask(ada, "getbalance"), money)
            self.assertEqual(self.ask(ada, "gettransaction", keys["early"])["comment"], "early")
        self.assertEqual((self.folder / "copy").read_bytes(), backup)
        self.run_good("wallet", "create", "other.bzw", "--network", "club.toml", *PASSWORD)
        self.assert_refused(INPUT, "backup of another wallet", "wallet", "recover", "other.bzw", "copy")
        self.assert_refused(INPUT, "'bezant wallet backup' wrote", "wallet", "recover", "new.bzw", "ada.bzw")
        ada.stop()
        with closing(sqlite3.connect(self.folder / "ada.bzw.db")) as later:
            later.execute("PRAGMA user_version = 2")
        self.assert_refused(INPUT, "has version 2", "wallet", "recover", "ada.bzw", "copy")

    def test_another_programs_lock_does_not_end_the_node_even_on_a_dumped_copy(self):
        ada, path = self.found(), self.folder / "ada.bzw.db"
        address = self.ask(ada, "getnewaddress")
        ada.stop()
        with closing(sqlite3.connect(path)) as old:
            dump = "\n".join(old.iterdump())
        path.unlink()
        with closing(sqlite3.connect(path)) as new:
            new.executescript(dump)
        ada = self.ada()
        with closing(sqlite3.connect(path, isolation_level=None)) as other:
            other.execute("BEGIN IMMEDIATE")
            ada.stop(signal.SIGKILL)
            ada = self.ada()
            self.ask(ada, "generatetoaddress", 2, address)
            for call in [["sendtoaddress", STRANGER, 1], ["setlabel", address, "x"]] + 25 * [["getnewaddress"]]:
                self.assert_fails("another program has locked", ada, *call)
            self.assertEqual((self.ask(ada, "getbalances")["mine"]["immature"], self.ask(ada, "getrawmempool")), (20, []))
            ada.wait_for("warning .*another program has locked")
            other.execute("ROLLBACK")
            wait_until(lambda: other.execute("SELECT count(*) FROM sightings").fetchone() == (3,), "it stores what it has seen")
        self.ask(ada, "sendtoaddress", self.ask(ada, "getnewaddress"), 1)

    def test_a_signer_finds_keys_that_its_file_lacks(self):
        self.run_good("wallet", "create", "shop.bzw", "--network", "local", *PASSWORD)
        (self.folder / "cold.bzw").write_bytes((self.folder / "shop.bzw").read_bytes())
        self.run_good("wallet", "gap-limit", "shop.bzw", 200, *PASSWORD)
        shop = self.start("shop")
        self.ask(shop, "generatetoaddress", 11, [self.ask(shop, "getnewaddress") for _ in range(130)][-1])
        self.wallet(shop, "prepare", STRANGER, "all", "payment.bzu")
        self.assertIn("(this wallet)", self.run_good("wallet", "sign", "cold.bzw", "payment.bzu", "signed", "--yes", *PASSWORD))
        self.ask(shop, "sendrawtransaction", (self.folder / "signed").read_text().strip())


if __name__ == "__main__":
    unittest.main()
