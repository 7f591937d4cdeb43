#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Two accidents in a row, and only the commands that the nodes advise. operators_test.cpp searches for further ones."""
import os
import re
import shutil
import signal
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import INPUT, bezant  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402

sys.path.append(str(Path(__file__).resolve().parents[2]))
from terminal import Terminal  # noqa: E402


class LoneSigner(ClubTest):
    """Ada signs, and names no peer. Ben's node is admitted, and only dials hers."""

    def setUp(self):
        super().setUp()
        self.found("ada")
        self.ada = self.start("ada")
        self.ben = self.start("ben", self.ada)
        self.admit(self.ada, self.ben)
        self.join(self.ben)
        self.pay(self.ada, 20)
        self.wait_for(self.ben, blocks=1)

    def test_a_backup_at_a_new_address_signed_a_second_history(self):
        self.ada.stop()
        shutil.copytree(self.folder / "ada", self.folder / "old")
        ada = self.start("ada", listen=self.ada.address)
        self.pay(ada, 50)
        self.wait_for(self.ben, blocks=2)
        ada.kill()
        old = self.start("old")
        self.wait_for(self.start("cy", old), state="up_to_date")
        self.assert_refused(INPUT, "start or connect one", "wallet", "send", self.mia, 5, *PASSWORD, "--data", "old/data")
        self.wait_for(old, stop="restored", way_out="connect")
        self.at(self.ben, "rpc", "addnode", old.address, "add")
        self.wait_for(old, way_out="resume", blocks=2)
        self.at(old, "signers", "resume", "--yes")
        self.pay(old, 5)
        self.wait_for(self.ben, blocks=3, stop="none")
        self.assertEqual(self.balance(), 75)

    def test_a_peer_that_has_left_holds_up_one_start(self):
        self.ben.stop()
        self.ada.stop()
        ada = self.start("ada")
        self.assertIn("signers resume", self.ask(ada, "getsigninginfo")["advice"])
        self.at(ada, "signers", "resume", "--yes")
        self.pay(ada, 1, height=2)
        ada.stop()
        self.pay(self.start("ada"), 1, height=3)

    def test_a_replaced_signer_went_on_silently(self):
        epoch = self.force(self.ben, "ben")
        self.ada.wait_for(r"warn.*a peer follows signers that were not accepted")
        self.assertIn("a peer follows", self.ask(self.ada, "getblockchaininfo")["advice"])
        self.assertIn("a peer follows", self.at(self.ada, "wallet", "balance"))
        self.assertIn("a peer follows other signers",
                      bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw", "--server", url_of(self.ada)).stderr)
        self.assertIn("a peer follows", bezant("wallet", "send", self.mia, 1, *PASSWORD, "--data", "ada/data",
                                               folder=self.folder).stderr)
        self.ada.stop()
        ada = self.start("ada", listen=self.ada.address)
        self.wait_for(ada, stop="other_signers", way_out="accept")
        self.assert_refused(INPUT, "does not sign", "wallet", "send", self.mia, 5, *PASSWORD, "--data", "ada/data")
        self.at(ada, "signers", "accept", epoch, "--yes")
        self.wait_for(ada, epoch=epoch, state="up_to_date")

    def test_a_proposer_whose_disk_died_after_her_force_was_told_to_force(self):
        epoch = self.force(self.ada, "ada")
        self.wait_for(self.ben, disputed=True)
        self.at(self.ben, "signers", "accept", epoch, "--yes")
        self.wait_for(self.ben, blocks=2)
        self.ada.kill()
        shutil.rmtree(self.folder / "ada/data")
        ada = self.start("ada", listen=self.ada.address)
        self.wait_for(ada, way_out="accept")
        advice = self.ask(ada, "getsigninginfo")["advice"]
        self.assertNotIn("signers force", advice)
        self.at(ada, "signers", "accept", re.search(r"accept (\w{32})", advice)[1], "--yes")
        self.pay(ada, 1, height=3)

    def test_a_return_lost_the_blocks_that_all_nodes_had_undone(self):
        self.ben.stop()
        self.pay(self.ada, 50, height=2)
        self.pay(self.ada, 5, height=3)
        tip = self.ask(self.ada, "getblockchaininfo")["bestblockhash"]
        self.ada.stop()
        ben = self.start("ben")
        epoch = self.force(ben, "ben")
        ada = self.start("ada", ben)
        self.wait_for(ada, way_out="accept")
        self.at(ada, "signers", "accept", epoch, "--yes")
        self.wait_for(ada, epoch=epoch)
        wait_until(lambda: self.ask(ada, "getmempoolinfo")["size"] == 0, "the undone payments are final again")
        ada.stop()
        ada = self.start("ada", ben)
        for node in ben, ada:
            self.at(node, "signers", "return", "--yes")
        self.wait_for(ben, blocks=3)
        self.assertEqual(self.ask(ben, "getblockchaininfo")["bestblockhash"], tip)
        self.pay(ada, 1, height=4)

    def back_up_data(self):
        """Returns Ada's node, which runs again. Her key's files are not in the backup."""
        self.ada.stop()
        shutil.copytree(self.folder / "ada/data", self.folder / "ada/before")
        return self.start("ada", listen=self.ada.address)

    def restore_data(self, ada):
        ada.stop()
        shutil.rmtree(self.folder / "ada/data")
        (self.folder / "ada/before").rename(self.folder / "ada/data")
        return self.start("ada")

    def prompt_of_force(self, node):
        return self.at(node, "signers", "force", "--yes", *self.naming("ada"))

    def test_a_force_undid_a_payment_that_the_files_of_the_key_held(self):
        ada = self.back_up_data()
        self.pay(ada, 5, height=2)
        paid = self.at(ada, "rpc", "getblockhash", 2)
        self.ben.stop()
        self.force(ada, "ada")
        ada = self.restore_data(ada)
        self.wait_for(ada, blocks=1, stop="missing_blocks")
        self.assertIn("up to height 2", self.prompt_of_force(ada))
        self.wait_for(ada, blocks=3)
        self.assertEqual(self.at(ada, "rpc", "getblockhash", 2), paid)

    def test_a_force_kept_less_than_its_question_had_announced(self):
        epoch = self.force(self.ben, "ben")
        self.wait_for(self.ada, disputed=True)
        for height in (2, 3):
            self.pay(self.ada, 1, height=height)
        terminal = Terminal(f'"$BEZANT" signers force --signer {self.keys["ada"]} --data ada/data', self.folder, os.environ)
        self.addCleanup(terminal.close)
        terminal.wait_for(r"(?s)up to height 3.*\[y/N\]")
        self.at(self.ada, "signers", "accept", epoch, "--yes")
        self.wait_for(self.ada, epoch=epoch)
        terminal.answer(r"\[y/N\]", "y")
        terminal.wait_for(r"no\s+longer\s+keep")
        self.assertEqual(terminal.process.wait(), INPUT)
        self.assertEqual(self.ask(self.ada, "getsigninginfo")["epoch"], epoch)

    def test_a_signer_who_lacked_blocks_beside_a_forced_peer_was_advised_to_resume(self):
        self.ben.stop()
        for height in (2, 3):
            self.pay(self.ada, 1, height=height)
        self.ada.stop()
        shutil.rmtree(self.folder / "ada/data")
        ben = self.start("ben")
        self.force(ben, "ben")
        ada = self.start("ada", ben)
        self.wait_for(ada, stop="other_signers", way_out="accept")
        self.assertRegex(self.ask(ada, "getsigninginfo")["advice"], "If the club has not, .*lacks signed blocks")
        self.assert_refused(INPUT, "may lack signed blocks", "signers", "resume", "--yes", "--data", "ada/data")

    def withdraw_beside_a_forced_peer(self):
        self.force(self.ada, "ada")
        self.force(self.ben, "ben")
        self.ada.stop()
        shutil.rmtree(self.folder / "ada/data/store")
        (self.folder / "ada/data/consent").unlink()
        ada = self.start("ada", self.ben)
        self.wait_for(ada, disputed=True, way_out="accept", blocks=1)
        return ada

    def test_a_withdrawn_force_was_advised_to_resume_beside_a_forced_peer(self):
        ada = self.withdraw_beside_a_forced_peer()
        self.assertRegex(self.ask(ada, "getsigninginfo")["advice"], "If you have withdrawn it, let the owner of .* return")
        self.assert_refused(INPUT, "let that peer run", "signers", "resume", "--yes", "--data", "ada/data")

    def test_a_signer_resumes_once_she_has_dropped_a_forced_peer(self):
        ada = self.withdraw_beside_a_forced_peer()
        self.at(ada, "signers", "drop", self.id_of(self.ben))
        self.at(ada, "signers", "resume", "--yes")
        self.pay(ada, 5, height=2)

    def test_a_signer_was_not_told_of_her_blocks_after_a_lost_handover(self):
        self.ben.stop()
        ada = self.back_up_data()
        self.force(ada, "ada")
        self.pay(ada, 5, height=3)
        ada = self.restore_data(ada)
        self.wait_for(ada, blocks=1, stop="missing_blocks", way_out="connect")
        self.assertIn("this node lacks signed blocks", self.ask(ada, "getsigninginfo")["advice"])
        self.start("cy", ada)
        self.wait_for(ada, way_out="accept")
        self.assertIn("gives up the blocks", self.ask(ada, "getsigninginfo")["advice"])
        self.assertIn("known to exist", self.prompt_of_force(ada))

    def test_a_signer_without_peers_was_told_that_she_lacks_blocks_which_she_had(self):
        self.ben.stop()
        ada = self.back_up_data()
        self.force(ada, "ada")
        ada = self.restore_data(ada)
        self.wait_for(ada, blocks=1, stop="missing_blocks", way_out="connect")
        self.assertRegex(self.ask(ada, "getsigninginfo")["advice"], "forced handover, so this node may lack")
        self.assert_refused(INPUT, "may lack signed blocks", "signers", "resume", "--yes", "--data", "ada/data")
        self.assertNotIn("known to exist", self.prompt_of_force(ada))

    def test_a_signer_whose_store_was_gone_was_told_only_that_she_may_lack_blocks(self):
        self.pay(self.ada, 1, height=2)  # the key's own files hold its last block
        self.ben.stop()
        self.force(self.ada, "ada")
        self.ada.stop()
        shutil.rmtree(self.folder / "ada/data/store")
        (self.folder / "ada/data/consent").unlink()
        ada = self.start("ada")
        self.wait_for(ada, blocks=0, stop="missing_blocks", way_out="connect")
        self.assertIn("this node lacks signed blocks", self.ask(ada, "getsigninginfo")["advice"])

    def test_a_handover_to_a_key_that_never_ran_stopped_the_club(self):
        self.at(self.ada, "signers", "change", "next.bzh", "--signer", "ada/own.key", "--signer", "cy/own.key")
        refusal = bezant("signers", "submit", "next.bzh", "--data", "ada/data", folder=self.folder)
        self.assertIn(f"no node runs with {self.keys['cy'][:8]}", refusal.stderr)
        self.wait_for(self.start("cy", self.ada), state="up_to_date")
        self.at(self.ada, "signers", "submit", "next.bzh")


class TwoSigners(ClubTest):
    def test_a_withdrawn_force_stopped_the_club(self):
        self.found("ada", "ben")
        ada = self.start("ada")
        ben = self.start("ben", ada)
        self.join(ben)
        self.pay(ada, 1, height=1)
        ben.process.send_signal(signal.SIGSTOP)
        self.pay(ada, 2)
        self.wait_for(ada, stop="waiting")
        self.force(ada, "ada")
        self.wait_for(ada, blocks=3)
        ada.stop()
        ben.process.send_signal(signal.SIGCONT)
        shutil.rmtree(self.folder / "ada/data/store")
        (self.folder / "ada/data/consent").unlink()
        ada = self.start("ada", ben)
        self.wait_for(ada, way_out="accept")
        self.at(ada, "signers", "resume", "--yes")
        self.wait_for(ada, blocks=2, state="up_to_date")
        self.assertEqual(self.balance(), 3)


if __name__ == "__main__":
    unittest.main()
