#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What members of a new network do by accident harms nobody."""
import random
import sys
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import Node, wait_until  # noqa: E402
from support.program import bezant  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402

PASSWORD = ("--password-file", "password")


class AccidentsTest(WalletNodesTest):
    def create(self, *flags):
        self.file = self.folder / "club.toml"
        self.run_good("network", "create", self.file, *flags)

    def member(self, name, *flags, **options):
        node = Node(self.folder / name, "--network", self.file, *flags, **options)
        self.addCleanup(node.kill)
        return node

    def test_targets_follow_the_specification_down_to_the_floor_and_across_a_restart(self):
        self.create("--hash-rate", 100)
        node, chance, lag, lags = self.member("ada"), random.Random(1), 0, set()
        now = self.ask(node, "getblockchaininfo")["time"]
        for count, low, high in [(9, 0, 30), (14, 600, 9000), (5, 0, 0), (20, 0, 200)]:
            for _ in range(count):
                now += (gap := chance.randint(low, high))
                self.ask(node, "setmocktime", now)
                target = int(self.ask(node, "getblocktemplate")["target"], 16)
                self.assertAlmostEqual(target / 2**256 * 6000 / 2 ** (lag / 1440), 1, delta=0.001)
                self.ask(node, "generatetoaddress", 1, STRANGER)
                lags.add(lag := min(lag + min(gap, 720) - 60, 4 * 1440))
            node.stop()
            self.assertIn("intact", self.run_good("verify", node.folder / "data"))
            node = self.member("ada")
        self.assertIn(4 * 1440, lags)

    def test_a_miner_keeps_to_the_hash_rate_of_the_file(self):
        self.create("--hash-rate", 200, "--block-seconds", 86_400)
        node = self.member("ada", "--mine", 1)
        node.wait_for("begins a chain of its own")
        wait_until(lambda: self.ask(node, "uptime") >= 2 and self.ask(node, "getmininginfo")["hashps"] > 0, "it mines", poll=0.2)
        self.assertLess(self.ask(node, "getmininginfo")["hashps"], 400)

    def test_a_limited_miner_hurries_with_an_overdue_block_unless_its_limit_was_given(self):
        """At its limit, a block takes a day."""
        self.create("--hash-rate", 10, "--block-seconds", 86_400)
        given, usual = self.member("ben", "--hash-rate", 0.001), self.member("ada")
        for node in given, usual:
            self.ask(node, "setmocktime", int(time.time()) + 7 * 86_400)
            self.ask(node, "setmining", 1)
        usual.wait_for_height(1)
        self.assertEqual((given.height(), self.ask(given, "getmininginfo")["hashps"]), (0, 0))
        self.assertIn("waiting does not ease it", self.stalled_advice("cy", "--mine", 1, "--hash-rate", 0.001))
        self.assertNotIn("create a network", self.stalled_advice("dan"))

    def stalled_advice(self, name, *flags):
        node = self.member(name, "--only-node", *flags)
        self.ask(node, "setmocktime", self.ask(node, "getblockchaininfo")["time"] + 100 * 86_400)
        return self.ask(node, "getblockchaininfo")["advice"]

    def test_an_old_network_that_false_times_have_stalled_is_not_told_to_wait(self):
        self.create("--hash-rate", 1, "--schedule", "realtime")
        self.assertIn("wait: the difficulty is falling", self.stalled_advice("ben"))
        node = self.member("ada")
        now = self.ask(node, "getblockchaininfo")["time"]
        for gap, count in [*[(3600, 1)] * 8, *[(181, 6)] * 300, (0, 1)]:
            self.ask(node, "setmocktime", now := now + gap)
            self.ask(node, "generatetoaddress", count, STRANGER)
        node.stop()
        self.assertIn("may never fall again: create a new network", self.stalled_advice("ada"))

    def test_a_newcomer_mines_only_after_it_has_met_a_peer(self):
        self.create("--hash-rate", 100, "--block-seconds", 1)
        ada = self.member("ada")
        ada.stop()
        self.file.write_text(self.file.read_text().replace("peers = []", f'peers = ["{ada.address}"]'))
        ben = self.member("ben", "--mine", 1, "--hash-rate", 10_000)
        ben.wait_for("state alone.*does not mine yet")
        self.assert_fails("has not joined", ben, "getblocktemplate")
        cy = self.member("cy", "--connect", ada.address, "--connect", ben.address)
        wait_until(lambda: self.ask(ben, "getblockchaininfo")["state"] in ("up_to_date", "old_tip"), "two newcomers meet")
        self.assert_fails("has not joined", cy, "generatetoaddress", 1, STRANGER)
        self.assert_fails("has not joined", ben, "getblocktemplate")
        self.assertEqual(ben.height(), 0)
        cy.stop()
        ben.stop()

        ada = self.member("ada", "--mine", 1, listen=ada.address)  # she is the peer that the file names
        ada.wait_for_height(1)
        self.ask(ada, "setmining", 0)
        height = self.ask(ada, "getblockcount")
        ben = self.member("ben", "--mine", 1)
        ada.wait_for_height(height + 1)
        for node in ada, ben:
            node.stop()
        self.ask(self.member("ben"), "getblocktemplate")  # a member needs the seed node no longer

    def test_the_only_node_is_up_to_date_has_a_shop_and_pays_without_a_warning(self):
        self.create("--owner", "ada.bzw=100", *PASSWORD)
        for flags, state in ((), "alone"), (("--only-node",), "up_to_date"):
            node = self.start("ada", *flags, network=self.file)
            self.assertEqual(self.ask(node, "getblockchaininfo")["state"], state)
            paid = bezant("wallet", "send", STRANGER, 1, "--data", "ada/data", *PASSWORD, folder=self.folder)
            order = bezant("rpc", "--data", "ada/data", "getlabeladdress", "order 1", folder=self.folder)
            self.assertEqual((paid.returncode, "warning" in paid.stderr, order.returncode != 0), (0, not flags, not flags))
            node.stop()

    def test_the_only_node_stops_believing_it_when_another_mines(self):
        self.create("--hash-rate", 1)
        ada = self.member("ada", "--only-node")
        ben = self.member("ben", "--connect", ada.address)
        self.ask(ben, "generatetoaddress", 1, STRANGER)
        ada.wait_for("--only-node is ignored")
        ben.stop()
        wait_until(lambda: self.ask(ada, "getblockchaininfo")["state"] == "alone", "she knows that she may lack blocks")
        refused = bezant("node", "--network", "test", "--only-node", "--no-listen", "--data", "cy", folder=self.folder)
        self.assertEqual((refused.returncode, "anyone may mine" in refused.stderr), (2, True))

    def test_a_founder_who_expects_far_too_much_is_told_at_once(self):
        for name, rate, is_told in ("big.toml", 1e13, True), ("small.toml", 1000, False):
            done = bezant("network", "create", name, "--hash-rate", rate, folder=self.folder)
            self.assertEqual((done.returncode, "--hash-rate" in done.stderr), (0, is_told))


if __name__ == "__main__":
    unittest.main()
