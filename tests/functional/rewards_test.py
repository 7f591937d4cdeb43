#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A node that mines without a wallet says so, and its rewards reach a wallet later."""
import json
import signal
import unittest

from support.nodes import Node
from support.program import GOOD, bezant
from support.wallet_nodes import WalletNodesTest

ELSEWHERE = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"
NO_PAYOUT = "start the node with --wallet FILE or --payout ADDRESS"
COINS = r"coins belong to this node's miner.key.*bezant rpc collectrewards ADDRESS"
MATURITY = 10
REWARD = 10


class RewardsTest(WalletNodesTest):
    def start_without_wallet(self, *flags):
        node = Node(self.folder / "miner", *flags)
        self.addCleanup(node.stop, signal.SIGKILL)
        return node

    def mine_for_own_key(self, node, blocks):
        """Mines at least so many blocks, and returns their number."""
        self.call(node, "setmining", 1)
        node.wait_for_height(blocks)
        self.call(node, "setmining", 0)
        return self.call(node, "getblockcount")

    def refusal(self, node, *words):
        result = bezant("rpc", "--data", node.folder / "data", "collectrewards", *words)
        self.assertNotEqual(result.returncode, GOOD)
        return result.stderr

    def test_a_node_warns_at_its_start_only_if_it_mines_for_no_wallet(self):
        mines = ("--mine", 1, "--hash-rate", 0.001)
        for start, flags, warns in ((self.start_without_wallet, (), False),
                                    (self.start_without_wallet, (*mines, "--payout", ELSEWHERE), False),
                                    (self.start, ("miner", *mines), False),
                                    (self.start_without_wallet, ("--stratum-listen", "127.0.0.1:0"), True),
                                    (self.start_without_wallet, mines, True)):
            node = start(*flags)
            self.call(node, "uptime")
            self.assertEqual(node.stop(), 0)
            self.assertEqual(NO_PAYOUT in node.log(), warns, flags)
            self.assertEqual("miner.key" in node.log(), warns, flags)

    def test_rewards_without_a_wallet_become_spendable_in_one(self):
        node = self.start_without_wallet("--hash-rate", 200)
        blocks = self.mine_for_own_key(node, 3)
        node.wait_for(COINS)
        self.assertEqual(node.log().count("belong to this node's miner.key"), 1)
        self.call(node, "generatetoaddress", MATURITY, ELSEWHERE)
        self.assertEqual(node.stop(), 0)

        node = self.start("miner", "--record", self.folder / "miner.bzr")
        collected = self.call(node, "collectrewards", self.call(node, "getnewaddress"))
        self.assertEqual(collected["amount"] + collected["fee"], blocks * REWARD)
        self.assertEqual((collected["remaining"], collected["immature"]), (0, 0))
        self.assertIn("no coins that can be spent now", self.refusal(node, ELSEWHERE))
        self.call(node, "generatetoaddress", 1, ELSEWHERE)
        self.assertEqual(self.call(node, "getbalance"), collected["amount"])

        self.run_good("wallet", "send", ELSEWHERE, "all", "--data", node.folder / "data", "--password-file", "password")
        self.call(node, "generatetoaddress", 1, ELSEWHERE)
        self.assertEqual((self.call(node, "getbalance"), self.call(node, "getrawmempool")), (0, []))
        self.assertEqual(node.stop(), 0)
        self.assertEqual(json.loads(self.run_good("replay", "miner.bzr", "--json"))["ending"], "clean")


if __name__ == "__main__":
    unittest.main()
