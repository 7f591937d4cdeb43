#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A club with signers, by the commands of docs/signed.md."""
import shutil
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, invitation_of, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, INPUT, USAGE, bezant  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402


class Ordinary(ClubTest):
    def test_one_certificate_is_final_for_node_wallet_and_verify(self):
        self.assertIn("0 absent and 0 dishonest", self.found("ada"))
        ada = self.start("ada", flags=("--record", "ada.bzr"))
        self.join(ada)
        self.pay(ada, 20, height=1)
        self.assertEqual(self.balance(), 20)
        shop = self.at(ada, "rpc", "getnewaddress").strip()
        self.run_good("wallet", "send", shop, 2, "--wallet", "mia.bzw", *PASSWORD)
        wait_until(lambda: self.ask(ada, "getreceivedbyaddress", shop, 100) == 2, "final")
        self.assertEqual(self.ask(ada, "getblock", self.at(ada, "rpc", "getbestblockhash").strip())["signed_by"],
                         [self.keys["ada"]])
        self.assertIn("final", self.run_good("wallet", "history", "--wallet", "mia.bzw"))
        self.assertIn("for mined networks", bezant("rpc", "--data", ada.folder / "data", "generatetoaddress", 1, shop).stderr)
        self.assertEqual(ada.stop(), 0)
        self.assertIn("intact", self.run_good("verify", "ada/data"))
        self.run_good("replay", "ada.bzr")

    def test_the_chain_waits_for_a_quorum_and_wallets_follow_a_handover(self):
        self.assertIn("1 absent and 1 dishonest", self.found("ada", "ben", "cy", "dee"))
        ada = self.start("ada")
        ben = self.start("ben", ada)
        self.join(ben)
        self.pay(ada, 20)
        self.wait_for(ben, stop="waiting", blocks=0, awaited=[self.keys["cy"], self.keys["dee"]])
        self.assertIn(self.keys["cy"][:8], bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw").stderr)
        self.start("cy", ben)
        self.wait_for(ada, blocks=1)
        self.at(ben, "signers", "change", "next.bzh", *self.naming("cy", "ben"))
        for name in ("ada", "ben", "cy"):
            refusal = bezant("signers", "submit", "next.bzh", "--data", "ada/data", folder=self.folder)
            self.assertIn("lacks approvals", refusal.stderr)
            self.run_good("signers", "approve", "next.bzh", f"{name}/own.key", "--yes")
        self.at(ada, "signers", "submit", "next.bzh")
        self.pay(ada, 1)
        self.wait_for(ben, blocks=3, quorum=2)
        self.assertEqual(self.balance(), 21)

    def test_what_needs_mining_is_refused(self):
        self.found("ada")
        self.assert_refused(USAGE, "nobody mines", "node", "--network", "club.toml", "--data", "x", "--mine", 1)
        self.assert_refused(USAGE, "are mined", "node", "--network", "local", "--data", "x", "--sign", "ada/own.key")
        self.assert_refused(USAGE, "--subsidy", "network", "create", "b.toml", *self.naming("ada"), "--subsidy", 1)
        self.assert_refused(INPUT, "names a wallet", "signers", "key", "ada/own.bzw")
        for wrong in ("attack.kind=selfish", "model=relay"):
            self.assertIn("needs mining", bezant("simulate", "signed", "--set", wrong).stderr)

    def test_a_cut_network_forks_if_it_is_mined_and_waits_if_it_is_signed(self):
        self.assertIn("Stale blocks", self.run_good("simulate", "signed", "--set", "network.signers=0", "--verbose"))
        printed = self.run_good("simulate", "signed", "--out", "run")
        self.assertIn("10 blocks proposed: 9 in the main chain, 1 without a quorum", printed)
        self.assertIn("12 payments: 12 confirmed", printed)
        self.assertNotIn("more work", printed)
        ledger = self.folder / "run/ledger.bzt"
        self.run_good("verify", ledger)
        forged = bytearray(ledger.read_bytes())
        forged[-40] ^= 1  # in the last vote
        ledger.write_bytes(forged)
        result = bezant("verify", ledger)
        self.assertEqual(result.returncode, CHECK_FAILED)
        self.assertIn("certificate", result.stdout + result.stderr)


class Accidents(ClubTest):
    """Ada signs alone, and Ben follows. The folder `old` is her backup from before block 1."""

    def setUp(self):
        super().setUp()
        self.found("ada")
        shutil.copytree(self.folder / "ada", self.folder / "old")
        self.ada = self.start("ada")
        self.ben = self.start("ben", self.ada)
        self.admit(self.ada, self.ben)
        self.join(self.ben)
        self.pay(self.ada, 20)
        self.wait_for(self.ben, blocks=1)
        self.assertEqual(self.balance(), 20)
        self.ada.kill()

    def resume(self, name, stop):
        node = self.start(name, self.ben)
        self.wait_for(node, stop=stop, blocks=1)
        self.assert_refused(USAGE, "nothing was changed", "signers", "resume", "--data", f"{name}/data")
        self.at(node, "signers", "resume", "--yes")
        self.pay(node, 1, height=2)

    def assert_does_not_pay(self, node, why):
        self.assert_refused(INPUT, why, "wallet", "send", self.mia, 3, *PASSWORD, "--data", node.folder / "data")

    def test_a_stranger_does_not_release_a_signer_that_waits_for_a_named_peer(self):
        self.ben.stop()
        old = self.start("old", self.ben)
        self.wait_for(self.start("cy", old), state="up_to_date")
        self.assert_does_not_pay(old, "waits for a node that may have later blocks")

    def test_undone_payments_of_the_proposer_come_back_although_she_had_fees(self):
        self.ben.stop()
        ada = self.start("ada", flags=("--only-node",))
        for height in range(2, 10):
            self.pay(ada, height, height)
        ada.kill()
        shutil.rmtree(self.folder / "ada/data")
        self.ben = self.start("ben", flags=("--only-node",))
        epoch = self.force(self.ben, "ben")
        self.run_good("signers", "accept", f"{invitation_of(self.ben)}&epoch={epoch}", "--wallet", "mia.bzw", "--yes")
        self.run_good("wallet", "send", self.mia, 1, "--wallet", "mia.bzw", *PASSWORD)
        self.wait_for(self.ben, blocks=3)
        ada = self.start("ada", self.ben)
        self.wait_for(ada, stop="other_signers")
        self.at(ada, "signers", "accept", epoch, "--yes")
        wait_until(lambda: round(self.balance()) == 20 + sum(range(2, 10)), "all are final again")

    def test_a_mistaken_handover_is_reported_and_can_be_withdrawn(self):
        self.force(self.ben, "ben")
        ada = self.start("ada", self.ben)
        self.wait_for(ada, disputed=True)
        self.assertIn("a peer follows other signers",
                      bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw", "--server", url_of(ada)).stderr)
        self.ben.stop()
        ben = self.start("ben", ada)
        self.at(ben, "signers", "return", "--yes")
        self.wait_for(ben, state="up_to_date", blocks=1)
        self.wait_for(ada, disputed=False)

    def test_a_backup_loses_nothing_with_a_second_node(self):
        self.resume("old", "unknown_vote")

    def test_a_key_without_its_record_waits_for_its_owner(self):
        (self.folder / "ada/own.key.votes").unlink()
        self.resume("ada", "no_record")

    def test_a_damaged_file_had_to_be_moved_by_hand(self):
        for height, name in enumerate(("own.key.votes", "own.key.notes", "data/conflict.bzc"), 2):
            (self.folder / "ada" / name).write_bytes(b"rubbish")
            ada = self.start("ada", self.ben)
            ada.wait_for(f"warn.*{name}.damaged")
            ada.kill()
            ada = self.start("ada", self.ben)
            self.wait_for(ada, stop="no_record", way_out="resume")
            self.at(ada, "signers", "resume", "--yes")
            self.pay(ada, 1, height=height)
            self.wait_for(self.ben, blocks=height)
            ada.stop()

    def test_a_record_of_another_key_or_a_newer_release_is_not_set_aside(self):
        votes = self.folder / "ada/own.key.votes"
        newer = votes.read_bytes()[:8] + bytes([4, 0, 0, 0, 0])
        for content, why in ((newer, "of a newer release"), ((self.folder / "cy/own.key.votes").read_bytes(), "of another key")):
            votes.write_bytes(content)
            self.assert_refused(INPUT, why, "node", "--network", "club.toml", "--data", "ada/data", "--sign", "ada/own.key",
                                "--no-listen", "--no-rpc")
            self.assertEqual(votes.read_bytes(), content)

    def test_a_signer_without_its_store_goes_on_by_itself(self):
        shutil.rmtree(self.folder / "ada/data")
        self.pay(self.start("ada", self.ben), 1, height=2)

    def test_a_wallet_tells_a_signer_that_it_is_from_a_backup(self):
        old = self.start("old")
        self.assertEqual(self.balance("--server", url_of(old)), 20)
        self.wait_for(old, stop="missing_blocks")

    def test_two_nodes_of_one_machine_cannot_share_a_key(self):
        self.assert_refused(ENVIRONMENT, "own.key", "node", "--network", "club.toml", "--data", "x", "--sign", "ben/own.key",
                            "--no-listen", "--no-rpc")

    def test_a_server_cannot_force_a_handover_on_a_wallet(self):
        epoch = self.force(self.ben, "ben")
        self.assert_refused(ENVIRONMENT, "has not accepted", "wallet", "balance", "--wallet", "mia.bzw")
        self.assert_refused(USAGE, "nothing was changed", "signers", "accept", epoch, "--wallet", "mia.bzw")
        self.assertIn("no payment of this wallet", self.run_good("signers", "accept", epoch, "--wallet", "mia.bzw", "--yes"))
        self.run_good("wallet", "send", self.mia, 2, "--wallet", "mia.bzw", *PASSWORD)
        self.wait_for(self.ben, blocks=3)

    def test_a_second_history_stops_all_is_proved_and_ends_by_consent(self):
        old = self.start("old")
        self.pay(old, 7, height=1)
        self.at(self.ben, "rpc", "addnode", old.address, "add")
        for node in (old, self.ben):
            self.wait_for(node, stop="conflict")
        self.assertIn("two different blocks 1", bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw").stderr)
        self.assert_does_not_pay(old, "two different blocks")
        self.run_good("signers", "show", "--wallet", "mia.bzw", "--proof", "mia.bzc")
        for proof in ("mia.bzc", "ben/data/conflict.bzc"):
            self.assertIn(self.keys["ada"], self.run_good("verify", proof))
        self.assert_refused(INPUT, "no change of signers", "signers", "approve", "mia.bzc", "ben/own.key")
        epoch = self.force(old, "ada", "ben")
        wait_until(lambda: bezant("rpc", "--data", self.ben.folder / "data", "acceptepoch", epoch).returncode == 0, "offered")
        self.assertIn(f"20.00 BZT to {self.mia}", self.at(self.ben, "signers", "accept", epoch, "--yes"))
        self.wait_for(self.ben, stop="none", epoch=epoch)
        self.assertIn("+20.00", self.run_good("signers", "accept", epoch, "--wallet", "mia.bzw", "--yes"))
        self.assertEqual(self.balance(), 7)
        self.ben.stop()
        self.run_good("verify", "ben/data")


if __name__ == "__main__":
    unittest.main()
