#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The methods with which people test their programs against a private network."""
import json
import random
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import wait_until  # noqa: E402
from support.stranger import Stranger, headers_message  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest, post  # noqa: E402


class TestingMethodsTest(WalletNodesTest):
    def test_coins_and_wallet_are_as_they_were_after_any_invalidations_and_restarts(self):
        chance = random.Random(1)
        flags = "--index", "--record", self.folder / "record.bzr"
        node = self.rich("node", *flags)
        parents, coins, aside = {}, {}, set()

        def chain_of(block):
            return [block, *chain_of(parents[block])] if block in parents else []

        for step in range(120):
            tip = self.ask(node, "getbestblockhash")
            deed = chance.choice(["mine"] * 4 + ["invalidateblock", "invalidateblock", "reconsiderblock", "restart"])
            if deed == "mine" or not parents:
                if self.ask(node, "getbalance") > 1:
                    self.ask(node, "sendtoaddress", STRANGER, 0.1)
                self.ask(node, "setmocktime", 1_800_000_000 + step)
                parents[self.ask(node, "generatetoaddress", 1, STRANGER)[0]] = tip
            elif deed == "restart":
                node.kill()
                node = self.start("node", *flags)
                self.ask(node, "walletpassphrase", "correct horse", 3600)
                self.assertEqual(self.ask(node, "getbestblockhash"), tip)
            else:
                block = chance.choice(list(parents))
                self.ask(node, deed, block)
                related = {each for each in aside if each in chain_of(block) or block in chain_of(each)}
                aside = aside | {block} if deed == "invalidateblock" else aside - related
            now = self.ask(node, "gettxoutsetinfo")
            allowed = [len(chain_of(block)) for block in parents if aside.isdisjoint(chain_of(block))]
            self.assertEqual((now["height"], aside & set(chain_of(now["bestblock"]))), (15 + max(allowed, default=0), set()))
            self.assertEqual(coins.setdefault(now["bestblock"], now), now)
            self.assertEqual(now["total_amount"], self.ask(node, "getblockchaininfo")["supply"])
        self.assertEqual(len({each["hash_serialized"] for each in coins.values()}), len(coins))
        other = self.start("other")
        self.ask(other, "setmocktime", 1_800_000_000)
        self.ask(other, "addnode", node.address, "onetry")
        self.agree(node, other)
        self.assertEqual(self.ask(other, "gettxoutsetinfo"), now)
        self.assertEqual(node.stop(), 0)
        self.assertIn("intact", self.run_good("verify", node.folder / "data"))
        for record in self.folder.glob("record.bzr*"):
            if record.is_file():
                self.assertIn("every event had the recorded result", self.run_good("replay", record))

    def test_a_peer_on_the_invalid_chain_stays_and_is_followed_again(self):
        node, peer = self.rich("node"), self.start("peer")
        self.ask(peer, "addnode", node.address, "onetry")
        payment = self.ask(node, "sendtoaddress", STRANGER, 1)
        block, = self.ask(node, "generatetoaddress", 1, self.ask(node, "getnewaddress"))
        self.agree(node, peer)
        self.ask(node, "invalidateblock", block)
        self.assertEqual(self.ask(node, "getrawmempool"), [payment])
        self.assertEqual(self.ask(node, "getwalletinfo").get("warnings", []), [])
        reward = self.ask(node, "getblock", block)["tx"][0]
        self.assertEqual(self.ask(node, "gettransaction", reward)["details"][0]["category"], "orphan")
        last = self.ask(peer, "generatetoaddress", 20, STRANGER)[-1]
        wait_until(lambda: {"hash": last, "status": "invalid", "height": 36, "branchlen": 21} in self.ask(node, "getchaintips"),
                   "the headers arrive")
        self.assertEqual((self.ask(node, "getblockcount"), self.ask(node, "getconnectioncount")), (15, 1))
        self.ask(node, "reconsiderblock", last)
        self.agree(node, peer)
        self.ask(node, "invalidateblock", self.ask(node, "getblockhash", 1))
        self.assertEqual((self.ask(node, "getblockcount"), self.ask(node, "getbalance")), (0, 0))
        self.assert_fails("-8", node, "invalidateblock", self.ask(node, "getblockhash", 0))

    def test_a_block_that_was_set_aside_is_not_mined_again(self):
        node = self.start("node")
        self.ask(node, "getblocktemplate")
        self.ask(node, "setmocktime", 1_800_000_000)
        self.assertEqual(self.ask(node, "getblocktemplate")["curtime"], 1_800_000_000)
        for _ in range(5):
            self.ask(node, "invalidateblock", *self.ask(node, "generatetoaddress", 1, STRANGER))
        self.assertEqual(len(self.ask(node, "getchaintips")), 6)

    def test_a_tip_that_is_only_on_the_disk_can_be_announced(self):
        node = self.start("node")
        blocks = self.ask(node, "generatetoaddress", 5, STRANGER)
        node.stop()
        node = self.start("node")
        peer = Stranger(node.address, bytes.fromhex(self.ask(node, "getblockhash", 0))[::-1])
        self.addCleanup(peer.close)
        for message in (b"\x11\0", b"\x11\1", headers_message([bytes.fromhex(self.ask(node, "getblockheader", blocks[2], False))])):
            peer.say(message)
        peer.pong()
        self.ask(node, "invalidateblock", blocks[4])
        self.assertEqual(self.ask(node, "getbestblockhash"), blocks[3])

    def test_time_can_be_set_only_on_private_networks(self):
        self.assert_fails("only on private", self.start("public", network="test"), "setmocktime", 5)
        early, late = self.start("early"), self.start("late")
        self.ask(late, "setmocktime", 4_000_000_000)
        block, = self.ask(late, "generatetoaddress", 1, STRANGER)
        self.assertEqual(self.ask(late, "getblock", block)["time"], 4_000_000_000)
        self.ask(early, "addnode", late.address, "onetry")
        early.wait_for("time_too_late")
        self.ask(early, "setmocktime", 4_000_000_000)
        self.agree(early, late)

    def test_waiting_ends_with_a_block_or_with_its_time(self):
        node = self.start("node")
        genesis = self.ask(node, "waitfornewblock", 1)
        self.assertEqual(genesis["height"], 0)
        with ThreadPoolExecutor() as threads:
            waiting = threads.submit(self.ask, node, "waitfornewblock", 0, genesis["hash"])
            block, = self.ask(node, "generatetoaddress", 1, STRANGER)
            self.assertEqual(waiting.result(), {"hash": block, "height": 1})

    def test_a_raw_payment_and_its_double_spend(self):
        node = self.rich("node")
        coin = self.ask(node, "listunspent")[0]

        def signed(outputs):
            raw = self.ask(node, "createrawtransaction", [{"txid": coin["txid"], "vout": coin["vout"]}], outputs)
            done = self.ask(node, "signrawtransactionwithwallet", raw)
            self.assertTrue(done["complete"])
            return done["hex"]

        payment = self.ask(node, "sendrawtransaction", signed([{STRANGER: 4}, {STRANGER: "5.999"}]))
        self.assertEqual([out["value"] for out in self.ask(node, "getrawtransaction", payment, 1)["vout"]], [4, Decimal("5.999")])
        self.assert_fails("double spend", node, "sendrawtransaction", signed({STRANGER: 9}))
        self.assert_fails("needs `vout`", node, "createrawtransaction", [{"txid": coin["txid"]}], [])
        self.assert_fails("expected a height", node, "createrawtransaction", [], [], 1_800_000_000)

    def test_arguments_as_programs_for_bitcoind_give_them(self):
        node = self.rich("node")
        _, body = post(node, {"id": 1, "method": "listtransactions", "params": [None, 3]})
        self.assertEqual(len(json.loads(body)["result"]), 3)
        self.assert_fails("got another number, .* eight decimals", node, "sendtoaddress", STRANGER, 0.123456789)


if __name__ == "__main__":
    unittest.main()
