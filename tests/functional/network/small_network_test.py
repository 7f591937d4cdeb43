#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A club's network in ordinary life: pauses, wrong clocks, members that leave, and refused connections."""
import json
import random
import re
import shutil
import sys
import time
import unittest
import urllib.request
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.miners import StratumMiner  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402


class RealtimeSchedule:
    """The rule as docs/spec/rules.md states it, with a block interval of 60 s, for a lag below its bound."""

    def __init__(self):
        self.lag = self.provisional = 0
        self.slow, self.trial = [], []

    def add(self, gap):
        """Returns the factor by which the easiest target of this block exceeds the first one."""
        doublings = max(0, (gap - 840) // 60 + 1)
        factor = 2 ** ((self.lag + self.provisional) / 1440 + doublings)
        if gap <= 180:
            self.lag += gap - 60
            self.slow, self.trial = [], [*self.trial, gap]
            if len(self.trial) == 6:
                self.lag += self.provisional if sum(self.trial) >= 120 else 0
                self.provisional, self.trial = 0, []
        elif doublings <= 64:
            if doublings == 0:
                self.provisional += gap - 60 if self.slow else 0
                self.lag += 0 if self.slow else gap - 60
            self.slow, self.trial = [*self.slow, doublings], []
            if len(self.slow) % 8 == 0:
                self.provisional += sum(self.slow[-8:]) // 8 * 1440
        return factor


class SmallNetworkTest(WalletNodesTest):
    def setUp(self):
        super().setUp()
        self.file = self.folder / "club.toml"
        self.run_good("network", "create", self.file, "--hash-rate", 100)

    def member(self, name, *flags, **options):
        node = Node(self.folder / name, "--network", self.file, *flags, **options)
        self.addCleanup(node.kill)
        return node

    def use_realtime(self):
        self.file.unlink()
        self.run_good("network", "create", self.file, "--hash-rate", 100, "--schedule", "realtime")

    def mine_at(self, node, moment, count=1):
        self.ask(node, "setmocktime", moment)
        return self.ask(node, "generatetoaddress", count, STRANGER)

    def expect_state(self, node, state, advice):
        """Log, call, /health and metrics must all say it."""
        wait_until(lambda: re.search(f"state {state}.*{advice}", "".join(re.findall("state .*", node.log())[-1:])), state)
        address = (node.folder / "data/rpc.address").read_text().strip()
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://{address}/health") as health, opener.open(f"http://{address}/metrics") as metrics:
            for said in json.load(health), self.ask(node, "getblockchaininfo"):
                self.assertRegex(f"{said['state']} {said['advice']}", f"^{state} .*{advice}")
            self.assertEqual(re.findall(r'bezant_state{state="(\w+)"} 1', metrics.read().decode()), [state])

    def test_targets_follow_the_specification_across_a_restart(self):
        self.use_realtime()
        node, rule, chance = self.member("ada"), RealtimeSchedule(), random.Random(1)
        now = self.ask(node, "getblockchaininfo")["time"]
        for count, low, high in [(9, 900, 1100), (7, 0, 15), (9, 700, 1100), (2, 4680, 9000), (8, 30, 180), (20, 0, 260)]:
            for _ in range(count):
                now += (gap := chance.randint(low, high))
                self.ask(node, "setmocktime", now)
                target = int(self.ask(node, "getblocktemplate")["target"], 16)
                self.assertAlmostEqual(target / 2**256 / min(1, rule.add(gap) / 6000), 1, delta=0.001)
                self.mine_at(node, now)
            node.stop()
            self.assertIn("intact", self.run_good("verify", node.folder / "data"))
            node = self.member("ada")

    def test_a_mining_program_may_move_the_time_of_an_overdue_block_forward(self):
        self.use_realtime()
        node = self.member("ada", "--stratum-listen", "127.0.0.1:0")
        self.ask(node, "setmocktime", int(time.time()) + 1000)
        with closing(StratumMiner(node.wait_for(r"stratum at (\S+)")[1])) as miner:
            miner.authorize()
            job = miner.job or miner.wait_for_job()
            job[7] = f"{int(job[7], 16) + 200:08x}"
            share, block = miner.find(miner.block_target())
            miner.submit(share)
        self.assertEqual(self.ask(node, "getbestblockhash"), block)

    def test_a_released_file_keeps_its_genesis_and_is_told_its_weakness(self):
        self.file = Path(__file__).resolve().parents[2] / "samples/becb13a.toml"
        self.assertIn("weakness", self.run_good("network", "show", self.file))
        self.member("ada").wait_for("warning .*needs a miner that never stops")
        self.file = self.file.with_name("28a4b0d") / "club.toml"
        self.assertIn("weakness", self.run_good("network", "show", self.file))
        self.member("ben").wait_for("warning .*trusts the times of blocks.*bezant network create")
        self.assertNotIn("weakness", self.run_good("network", "show", "club.toml"))

    def test_members_stay_together_without_the_first_peer_and_after_a_crash(self):
        ada = self.member("ada")
        self.file.write_text(self.file.read_text().replace("peers = []", f'peers = ["{ada.address}"]'))
        ben = self.member("ben")
        ben.wait_for("state up_to_date")
        cy = self.member("cy", "--no-advertise")
        cy.wait_for(f"connected: to {ben.address}")
        self.ask(ada, "generatetoaddress", 1, STRANGER)  # without a block, they would be newcomers
        self.agree(ada, ben, cy)
        ada.stop()
        cy.wait_for("cannot connect")
        cy.kill()
        cy = self.member("cy", "--no-advertise")
        self.ask(cy, "generatetoaddress", 1, STRANGER)
        self.agree(ben, cy)

    def test_a_node_says_how_it_stands(self):
        ada = self.member("ada")
        ben = self.member("ben", "--connect", ada.address)
        self.expect_state(ben, "up_to_date", "$")
        later = int(time.time()) + 7200
        self.ask(ada, "setmocktime", later)
        self.expect_state(ben, "clock_differs", "behind those of the peers")
        self.ask(ben, "setmocktime", later)
        self.expect_state(ben, "old_tip", "--mine 1")
        ada.stop()
        self.expect_state(ben, "alone", "--connect")

    def test_a_miner_whose_clock_was_ahead_is_told_what_to_undo(self):
        ada = self.member("ada")
        first = self.mine_at(ada, int(time.time()) + 7200, 12)[0]
        ada.stop()
        ada = self.member("ada", "--mine", 1, "--hash-rate", 20_000, "--payout", STRANGER)
        ben = self.member("ben", "--connect", ada.address)
        self.expect_state(ada, "clock_differs", f"invalidateblock {first}")
        self.assert_fails("-10", ada, "getblocktemplate")
        self.ask(ada, "invalidateblock", first)
        ben.wait_for_height(1)
        self.assertNotIn("refused:", ada.log())
        self.assertNotIn("clock_differs", ben.log())

    def test_after_invalidateblock_a_node_fetches_the_weaker_chain_and_says_when_it_has_left_the_others(self):
        ada, ben = self.member("ada"), self.member("ben")
        early = self.mine_at(ada, int(time.time()) + 7200, 12)[0]
        self.ask(ada, "setmocktime", 0)
        right = self.ask(ben, "generatetoaddress", 3, STRANGER)[-1]
        self.ask(ben, "addnode", ada.address, "onetry")
        ben.wait_for("time_too_late")
        self.ask(ada, "invalidateblock", early)
        self.agree(ada, ben)
        self.ask(ada, "invalidateblock", right)
        self.expect_state(ada, "old_tip", f"reconsiderblock {right}")

    def test_both_sides_learn_why_a_connection_is_refused(self):
        full, banning, closed = self.member("a", "--inbound", 0), self.member("b"), self.member("c", "--allow-peer", "1" * 64)
        self.ask(banning, "setban", "127.0.0.1", "add")
        guest = self.member("guest", "--connect", full.address, "--connect", banning.address, "--connect", closed.address)
        for host, here, there in [(full, "it has no room", "raise --inbound"), (banning, "it has banned", "host is banned"),
                                  (closed, "it lacks this node's key", "not in --allow-peer")]:
            guest.wait_for(f"warning .*{host.address}: {here}")
            host.wait_for(f"warning .*{there}")

    def test_a_copied_data_folder_is_named_by_both_copies_and_by_their_peer(self):
        ada = self.member("ada", "--outbound", 0)  # a peer can tell only if both copies dial it
        self.member("ben").stop()
        shutil.copytree(self.folder / "ben", self.folder / "cy")
        ben = self.member("ben", "--connect", ada.address)
        cy = self.member("cy", "--connect", ada.address, "--connect", ben.address)
        for node in ada, ben, cy:
            node.wait_for("warning .*delete its identity.key")


if __name__ == "__main__":
    unittest.main()
