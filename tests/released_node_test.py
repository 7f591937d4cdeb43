#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A node of a released program and one of this program work together.

Environment: BEZANT, the program; BEZANT_RELEASES, a folder with COMMIT/build/bezant of each release.
"""
import json
import os
import shutil
import socket
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).parent / "functional"))
from support.club_folders import FOUNDING, ClubFolderTest  # noqa: E402
from support.light_wallets import PASSWORD, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import INPUT, bezant  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402


def released(commit="402c79f"):
    return mock.patch.dict(os.environ, BEZANT=f"{os.environ['BEZANT_RELEASES']}/{commit}/build/bezant")


class ReleasedNodeTest(WalletNodesTest):
    def work_together(self, ahead, behind, caller, blocks=2500):
        self.ask(ahead, "generatetoaddress", 5, self.ask(ahead, "getnewaddress"))
        self.ask(ahead, "generatetoaddress", 5, self.ask(behind, "getnewaddress"))
        self.ask(ahead, "generatetoaddress", blocks, STRANGER)
        self.ask(caller, "addnode", (behind if caller is ahead else ahead).address, "onetry")
        self.agree(ahead, behind)
        for payer, miner in ((ahead, behind), (behind, ahead)):
            wait_until(lambda: self.ask(payer, "getbalance") > 1, "its wallet has read the blocks")
            self.ask(payer, "walletpassphrase", "correct horse", 600)
            payment = self.ask(payer, "sendtoaddress", STRANGER, 1)
            wait_until(lambda: self.ask(miner, "getrawmempool") == [payment], "the payment arrives")
            self.ask(miner, "generatetoaddress", 1, STRANGER)
            self.agree(ahead, behind)
            self.assertEqual(self.ask(payer, "gettransaction", payment)["confirmations"], 1)
        self.assertNotIn("disconnected", ahead.log() + behind.log())

    def test_each_catches_up_from_the_other_and_both_relay(self):
        for case in range(4):
            with self.subTest(case):
                with released():
                    old = self.start(f"old{case}", "--record", self.folder / f"{case}.bzr")
                new = self.start(f"new{case}")
                self.work_together(*((old, new) if case & 1 else (new, old)), caller=old if case & 2 else new)
                self.assertEqual([peer["version"] for peer in self.ask(new, "getpeerinfo")], [1])
                old.stop()
                self.assertIn("every event had the recorded result", self.run_good("replay", self.folder / f"{case}.bzr"))
                self.assertEqual(self.ask(self.start(f"old{case}"), "gettxoutsetinfo"), self.ask(new, "gettxoutsetinfo"))

    def test_the_same_on_a_network_file_with_asert(self):
        self.share_network_file_of("becb13a")

    def test_the_same_on_a_network_file_with_realtime(self):
        self.share_network_file_of("28a4b0d")

    def test_the_same_on_a_network_file_with_bounded(self):
        self.share_network_file_of("50e74a1")

    def share_network_file_of(self, commit):
        file = self.folder / "club.toml"
        with released(commit):
            self.run_good("network", "create", file, "--hash-rate", 0.1)
        for case in range(4):
            with self.subTest(case):
                with released(commit):
                    old = self.start(f"old{case}", "--record", self.folder / f"{case}.bzr", "--outbound", 0, network=file)
                new = self.start(f"new{case}", network=file)
                self.work_together(*((old, new) if case & 1 else (new, old)), caller=old if case & 2 else new, blocks=200)
                old.stop()
                self.assertIn("every event had the recorded result", self.run_good("replay", self.folder / f"{case}.bzr"))

    def test_a_released_program_refuses_the_new_rule_and_reads_the_old_one(self):
        self.run_good("network", "create", "new.toml")
        self.run_good("network", "create", "old.toml", "--schedule", "asert")
        with released("becb13a"):
            self.assert_refused(INPUT, "new.toml, line 12: a network file has no key schedule", "node", "--network", "new.toml")
            self.run_good("network", "show", "old.toml")

    def test_a_ledger_with_other_rules_still_opens(self):
        with released():
            self.run_good("simulate", "--rounds", 1, "--set", "network.schedule=asert", "--out", "run")
        self.assertIn("intact", self.run_good("verify", "run/ledger.bzt"))


class ReleasedSignerTest(ClubTest):
    def assert_lists_all_events(self, record):
        """Today's participant may decide differently than the one that made the record."""
        replay = bezant("replay", record, "--json", folder=self.folder)
        report = json.loads(replay.stdout)
        self.assertEqual((replay.returncode, report["ending"]), (0 if report["parted_at"] is None else 1, "clean"))
        trace = bezant("replay", record, "--trace", folder=self.folder).stdout
        self.assertEqual([int(line.split()[0]) for line in trace.splitlines() if line[0].isdigit()],
                         list(range(1, report["events"] + report["skipped_events"] + 1)))

    def test_signers_who_take_turns_upgrade_one_by_one_and_sign_together(self):
        names, nodes, height = ("ada", "ben", "cy", "dee"), {}, 0
        with released("5295e556"):
            self.found(*names)
            for name in names:
                nodes[name] = self.start(name, *nodes.values(), flags=("--record", f"{name}.bzr"))
            (self.folder / "eli").mkdir()
            self.run_good("signers", "key", "eli/own.key")
            follower = self.start("eli", *nodes.values())
            self.join(follower)
        for name in reversed(names):
            for _ in names:
                self.pay(nodes["ada"], 1, height=(height := height + 1))
            nodes.pop(name).stop()
            self.assert_lists_all_events(f"{name}.bzr")
            nodes[name] = self.start(name, follower, *nodes.values())
            self.wait_for(nodes[name], state="up_to_date", may_fail=1)
            self.wait_for_status(nodes[name], 0)
        self.pay(nodes["ada"], 1, height=height + 1)
        self.wait_for(follower, blocks=height + 1, may_fail=1)
        self.assertNotIn("invalid", "".join(node.log() for node in nodes.values()))
        nodes["ben"].stop()
        with released("5295e556"):
            self.assert_refused(INPUT, "own.key.", "node", "--data", "other", "--network", "club.toml",
                                "--sign", "ben/own.key")

    def test_an_upgraded_lone_signer_still_awaits_the_peer_that_she_has_had(self):
        with released("5295e556"):
            self.found("ada")
            ada = self.start("ada")
            ben = self.start("ben", ada)
            self.join(ben)
            self.pay(ada, 1, height=1)
            self.wait_for(ben, blocks=1)
            ben.stop()
            ada.stop()
        ada = self.start("ada")
        self.wait_for(ada, state="alone", way_out="connect")
        self.assertEqual([each["role"] for each in self.ask(ada, "getsigninginfo")["machines"]], ["signer", "admitted"])
        with released("5295e556"):
            self.start("ben", ada)
        self.pay(ada, 1, height=2)
        self.wait_for_status(ada, 0, "lone_signer")

    def test_old_and_new_signers_hand_over_in_both_directions_and_upgrade(self):
        with released("50e74a1"):
            self.found("ada")
            ada = self.start("ada", flags=("--record", "ada.bzr"))
        ben = self.start("ben", ada)
        self.join(ben)
        self.pay(ada, 20, height=1)
        for height, (proposer, names) in enumerate(((ada, ("ben", "ada")), (ben, ("ada", "ben"))), 1):
            with released("50e74a1"):
                self.at(proposer, "signers", "change", f"{height}.bzh", *(f"--signer={name}/own.key" for name in names))
            self.at(proposer, "signers", "submit", f"{height}.bzh")
            self.pay(ada, 1, height=2 * height + 1)
        epoch = self.force(ada, "ada", "ben")
        self.wait_for(ben, disputed=True)
        self.at(ben, "signers", "accept", epoch, "--yes")
        self.pay(ada, 1, height=7)
        self.assertNotIn("disconnected", ada.log() + ben.log())
        ada.stop()
        self.assert_lists_all_events("ada.bzr")
        self.pay(self.start("ada", ben), 1, height=8)

    def test_a_club_upgrades_node_by_node_takes_turns_and_keeps_its_old_wallets_and_followers(self):
        names, nodes = ("ada", "ben", "cy", "dee"), {}

        def pay_with_old_wallet(height):
            with released("50e74a1"):
                self.run_good("wallet", "send", self.mia, 1, "--wallet", "mia.bzw", "--wait", 60, *PASSWORD)
                self.wait_for(follower, blocks=height)
                self.assertEqual(round(self.balance()), 20)

        with released("50e74a1"):
            self.found(*names)
            for name in names:
                nodes[name] = self.start(name, *nodes.values(), flags=("--record", f"{name}.bzr"))
            (self.folder / "eli").mkdir()
            self.run_good("signers", "key", "eli/own.key")
            follower = self.start("eli", *nodes.values())
            self.join(follower)
            self.pay(nodes["ada"], 20, height=1)
        for height, name in enumerate(names, 2):
            nodes.pop(name).stop()
            self.assert_lists_all_events(f"{name}.bzr")
            nodes[name] = self.start(name, follower, *nodes.values())
            self.wait_for(nodes[name], state="up_to_date", rounds=False)
            pay_with_old_wallet(height)
        self.assertIn("signers renew", " ".join(self.at(nodes["ben"], "signers", "show").split()))
        for name in names[1:]:
            self.at(nodes[name], "signers", "renew", "--yes")
        self.wait_for(nodes["ben"], rounds=True, blocks=6)
        nodes["ada"].kill()
        for height in range(7, 11):
            pay_with_old_wallet(height)
        self.assertNotIn("invalid", follower.log())
        with released("50e74a1"):
            self.run_good("wallet", "send", self.mia, 1, "--wallet", "mia.bzw", "--server", url_of(nodes["cy"]), *PASSWORD)
        self.wait_for(nodes["cy"], blocks=11)

    def test_force_did_not_say_that_an_old_node_lacks_blocks(self):
        with released("50e74a1"):
            self.found("ada")
            ada = self.start("ada")
            self.join(ada)
            for height in (1, 2):
                self.pay(ada, 1, height=height)
            lost = self.at(ada, "rpc", "getblockhash", 1)
            ada.stop()
            shutil.rmtree(self.folder / "ada/data")
            ada = self.start("ada")
        self.wait_for(ada, blocks=0, stop="missing_blocks")
        self.assertIn("known to exist", self.at(ada, "signers", "force", "--yes", *self.naming("ada")))
        self.wait_for(ada, stop="none")  # further blocks may follow the handover at once
        self.assertNotEqual(self.at(ada, "rpc", "getblockhash", 1), lost)
        self.assertNotIn("known to exist", self.at(ada, "signers", "force", "--yes", *self.naming("ada")))

    def test_an_old_wallet_joins_a_new_network_whose_signers_take_turns(self):
        self.found("ada", "ben")
        ada = self.start("ada")
        self.start("ben", ada)
        with released("50e74a1"):
            self.assert_refused(INPUT, "has no key rounds", "network", "show", "club.toml")
            self.join(ada)
        self.pay(ada, 20, height=1)
        with released("50e74a1"):
            self.assertEqual(self.balance(), 20)


class ReleasedClubTest(ClubFolderTest):
    """Follows docs/upgrade.md."""

    def test_a_club_upgrades_machine_by_machine_while_a_member_pays_and_then_gets_its_register(self):
        names, nodes = ("ada", "ben", "cy", "dee"), {}
        sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(2 * len(names))]
        addresses = [f"127.0.0.1:{each.getsockname()[1]}" for each in sockets]
        for each in sockets:
            each.close()
        places = {name: ("--listen", addresses.pop(), "--serve-wallets", addresses.pop(), "--rpc-listen", "127.0.0.1:0")
                  for name in names}

        def wallet(user, *words):
            return json.loads(self.good(user, "wallet", *words, "--json", *PASSWORD))

        def mia_pays():
            with released("5295e556"):
                paid = wallet("mia", "send", "mia.bzw", till, 1)["txid"]
                wait_until(lambda: {each["txid"]: each["final"] for each in wallet("mia", "history", "mia.bzw")}[paid], "final")

        with released("5295e556"):
            nodes["ada"] = self.running("ada", *FOUNDING, loopback=places["ada"])
            invitation = self.ask("ada", "getinvitation")["invitation"]
            for name in names[1:]:
                peers = [word for other in nodes for word in ("--connect", places[other][1])]
                nodes[name] = self.running(name, "--join", invitation, loopback=places[name], node=peers)
            self.good("ada", "signers", "add", *(self.ask(name, "getsigninginfo")["key"] for name in names[1:]), "--yes")
            wait_until(lambda: self.ask("dee", "getblockchaininfo")["may_fail"] == 1, "four signers take turns")
            wallet("mia", "create", "mia.bzw", "--server", invitation)
            address, till = wallet("mia", "address", "mia.bzw")["address"], wallet("ada", "address")["address"]
            self.good("ada", "wallet", "name", "Mia", address)
            self.good("ada", "wallet", "send", "Mia", 20, *PASSWORD)
        for name in names:
            mia_pays()
            self.stop(nodes[name])
            mia_pays()
            nodes[name] = self.running(name, loopback=places[name])
            wait_until(lambda: self.ask(name, "getblockchaininfo")["may_fail"] == 1, f"{name} signs again")
        for name in names:
            self.well(name)
        self.good("ada", "wallet", "register", "--cash", 20, "--yes", *PASSWORD)
        mia_pays()
        wait_until(lambda: [(each["name"], each["balance"]) for each in wallet("ada", "members")] == [("Mia", 11)], "the register")


if __name__ == "__main__":
    unittest.main()
