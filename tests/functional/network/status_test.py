#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Only the club's machines count, and `bezant status` says what holds. tests/unit/core/participant/signing has more cases."""
import json
import shutil
import signal
import sys
import unittest
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, invitation_of, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT, USAGE, bezant  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402


class StatusTest(ClubTest):
    def shown(self, node):
        return " ".join(bezant("status", "--data", node.folder / "data").stdout.split())

    def get(self, node, path):
        with closing(HTTPConnection((node.folder / "data/rpc.address").read_text().strip())) as connection:
            connection.request("GET", path)
            return connection.getresponse().read().decode()

    def add_key(self, name):
        (self.folder / name).mkdir()
        self.keys[name] = self.run_good("signers", "key", f"{name}/own.key").strip()

    def start_four(self):
        self.found("ada", "ben", "cy", "dee")
        nodes = []
        for name in ("ada", "ben", "cy", "dee"):
            nodes.append(self.start(name, *nodes))
        self.join(nodes[1])
        for node in nodes:
            self.wait_for_status(node, GOOD)
        return nodes

    def test_a_visitor_stopped_a_lone_signer_and_alarmed_her_members(self):
        self.found("ada")
        ada = self.start("ada")
        visitor = self.start("ben", ada)
        self.join(ada)
        self.pay(ada, 20, height=1)
        self.assertIn("a quorum of the present signers runs", " ".join(
            self.at(visitor, "signers", "force", "--yes", *self.naming("ben")).split()))
        self.wait_for_status(visitor, CHECK_FAILED, "old_signers", "only_copy", "lone_signer")
        self.assertEqual(self.status(ada), (GOOD, ["only_copy", "lone_signer"]))
        self.assertEqual(bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw").stderr, "")
        name = f"127.0.0.1 (machine {self.id_of(visitor)})"
        self.assertIn(f"follows {name}", self.shown(ada))

        self.assertIn(f"Admitted {name}", self.at(ada, "signers", "admit", self.keys["ben"]))
        self.assertEqual(self.status(ada), (CHECK_FAILED, ["other_signers", "only_copy", "lone_signer"]))
        self.at(ada, "signers", "drop", self.id_of(visitor))
        self.assert_refused(USAGE, "is no machine's id", "signers", "admit", "0123", "--data", "ada/data")
        self.assert_refused(INPUT, "a signer's machine", "signers", "drop", self.id_of(ada), "--data", "ada/data")
        visitor.stop()
        ada.stop()
        self.pay(self.start("ada"), 1, height=2)

    def test_a_problem_that_the_wallet_repeats_is_named_once(self):
        self.found("ada", "ben")
        ada = self.start("ada")
        self.wait_for_status(ada, CHECK_FAILED, "stalled")
        status = json.loads(bezant("status", "--json", "--data", ada.folder / "data").stdout)
        advice = status["chain"]["advice"]
        self.assertIn(advice, self.ask(ada, "getwalletinfo")["warnings"][0])
        self.assertEqual(status["problems"], [advice])

    def test_all_was_well_beside_frozen_signers(self):
        ada, ben, cy, dee = self.start_four()
        for node in (cy, dee):
            node.process.send_signal(signal.SIGSTOP)
        self.wait_for_status(ada, CHECK_FAILED, "no_quorum")
        name = f"127.0.0.1 (signer {self.keys['cy'][:8]})"
        self.assertRegex(self.shown(ada), r"^Problems: - payments wait .* 2 of 4 answer; payments wait")
        self.assertNotIn("force", self.shown(ada))
        self.assertIn(name, ada.wait_for(r"warn.*NO_QUORUM: (.*)")[1])
        self.assertIn(name, json.loads(self.get(ada, "/health"))["conditions"][0]["advice"])
        for line in ('bezant_condition{name="no_quorum"} 1', 'bezant_condition{name="disk"} 0', "bezant_problems 1"):
            self.assertIn(f"\n{line}\n", self.get(ada, "/metrics"))
        self.assert_refused(ENVIRONMENT, "does not answer", "status", "--data", "cy/data")
        for node in (cy, dee):
            node.process.send_signal(signal.SIGCONT)
        self.wait_for_status(ben, GOOD)

    def test_all_was_well_beside_a_copy_of_a_signers_folder(self):
        """Ben keeps one connection with Ada's id, so she and the copy replace each other."""
        self.found("ada")
        ben = self.start("ben")
        self.start("ada").stop()
        shutil.copytree(self.folder / "ada", self.folder / "copy")
        ada = self.start("ada", ben)
        self.admit(ada, ben)
        self.wait_for_status(ben, GOOD, "lone_signer")
        self.start("copy", ben)
        wait_until(lambda: "copied_key" in self.status(ada)[1], "Ada is told", poll=0.2)

    def test_two_connected_copies_of_a_lone_signer_both_signed(self):
        self.found("ada")
        self.start("ada").stop()
        shutil.copytree(self.folder / "ada", self.folder / "copy")
        ada = self.start("ada")
        self.join(ada)
        self.at(ada, "rpc", "addnode", ada.address, "onetry")
        self.pay(ada, 1, height=1)
        copy = self.start("copy", ada)
        for node in (ada, copy):
            self.wait_for(node, stop="unknown_vote")
        copy.stop()
        self.at(ada, "signers", "resume", "--yes")
        self.pay(ada, 1, height=2)

    def test_all_was_well_while_the_second_copy_was_off(self):
        self.found("ada")
        ada = self.start("ada")
        ben = self.start("ben", ada)
        self.admit(ada, ben)
        self.wait_for_status(ada, GOOD, "lone_signer")
        ben.stop()
        self.wait_for_status(ada, GOOD, "only_copy", "lone_signer")
        self.assertIn("is off or behind", self.shown(ada))

    def test_a_copy_that_a_peer_refuses_is_reported(self):
        self.found("ada")
        for name in ("ada", "ben"):
            self.start(name).stop()
        shutil.copytree(self.folder / "ada", self.folder / "copy")
        ada, ben = self.start("ada"), self.start("ben")
        self.admit(ada, ben)
        # Of two connections in different directions, the one stays that the lower key has opened.
        is_ada_lower = self.id_of(ada) < self.id_of(ben)
        caller, called = (ada, ben) if is_ada_lower else (ben, ada)
        self.at(caller, "rpc", "addnode", called.address, "add")
        self.wait_for_status(ben, GOOD, "lone_signer")
        copy = self.start("copy")
        caller, called = (ben, copy) if is_ada_lower else (copy, ben)

        def is_told():
            self.at(caller, "rpc", "addnode", called.address, "onetry")
            return "copied_key" in self.status(ada)[1]

        wait_until(is_told, "Ada is told", poll=0.5)

    def test_each_of_a_quorum_replaces_a_lost_signer_with_one_command(self):
        ada, ben, cy, dee = self.start_four()
        dee.kill()
        self.add_key("eli")
        eli = self.start("eli", ada, ben, cy)
        self.wait_for_status(ada, CHECK_FAILED, "no_spare")
        old, new = self.keys["dee"][:8], self.keys["eli"]
        self.assert_refused(USAGE, "signs already", "signers", "replace", old, self.keys["ben"], "--data", "ada/data")
        for node in (ada, ben, cy):
            self.at(node, "signers", "replace", old, new, "--yes")
        self.wait_for(eli, signers=[self.keys[name] for name in ("ada", "ben", "cy", "eli")], may_fail=1)
        self.assertIn("nothing was approved", self.at(eli, "signers", "replace", old, new, "--yes"))
        self.wait_for_status(ada, GOOD)

    def test_who_has_forced_returns_with_her_node_and_wallets(self):
        ada, ben, _, dee = self.start_four()
        self.pay(ada, 20, height=1)
        epoch = self.force(ada, "ada")
        self.run_good("signers", "accept", f"{invitation_of(ada)}&epoch={epoch}", "--wallet", "mia.bzw", "--yes")
        self.pay(ada, 7, height=3)
        self.wait_for_status(ada, CHECK_FAILED, "old_signers", "only_copy", "lone_signer")
        self.assertIn("a peer follows other signers", bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw").stderr)

        self.assert_refused(USAGE, "nothing was changed", "signers", "return", "--data", "ada/data")
        self.assertIn("+7.00", self.run_good("signers", "return", "--wallet", "mia.bzw", "--server", url_of(ben), "--yes"))
        self.assertIn(f"7.00 BZT to {self.mia}", self.at(ada, "signers", "return", "--yes"))
        self.wait_for_status(ada, GOOD)
        self.assert_refused(INPUT, "nothing to return from", "signers", "return", "--yes", "--data", "ada/data")
        dee.stop()
        self.at(ada, "wallet", "send", self.mia, 1, *PASSWORD)
        wait_until(lambda: self.balance() == 28, "the undone payment is final again, and Ada's key signs")
        ada.stop()
        self.assertIn("intact", self.run_good("verify", "ada/data"))

    def test_a_payment_without_a_quorum_was_said_to_be_held_in_a_flood(self):
        (self.folder / "password").write_text("correct horse\n")
        self.keys = {}
        for name in ("ada", "ben"):
            self.add_key(name)
        self.run_good("network", "create", "club.toml", "--name", "Chess Club", "--unit", "Pawn", "--owner", "ada/own.bzw=1000",
                      *PASSWORD, *self.naming("ada", "ben"))
        ada = self.start("ada")
        ben = self.start("ben", ada)
        self.join(ada)
        self.pay(ada, 1, height=1)
        self.wait_for_status(ada, CHECK_FAILED, "few_signers")
        ben.stop()
        self.run_good("wallet", "send", self.at(ada, "wallet", "address").strip(), "0.50", "--wallet", "mia.bzw", *PASSWORD)

        def warnings():
            return bezant("wallet", "balance", "--wallet", self.folder / "mia.bzw").stderr

        wait_until(lambda: "wait for the signature" in " ".join(warnings().split()), "the wallet names the signers", poll=0.2)
        self.assertNotIn("held", warnings())


if __name__ == "__main__":
    unittest.main()
