#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Signers who take turns, by the commands of docs/signed.md."""
import sys
import unittest
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import INPUT, USAGE  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402


class Turns(ClubTest):
    def test_three_of_four_pay_and_remove_the_founder_without_her(self):
        self.assertIn("who take turns", self.found("ada", "ben", "cy", "dee"))
        ada = self.start("ada")
        ben = self.start("ben", ada, flags=("--record", "ben.bzr"))
        cy = self.start("cy", ada, ben)
        dee = self.start("dee", ada, ben, cy)
        self.join(ben)
        self.pay(ada, 20, height=1)
        self.wait_for(ben, rounds=True, may_fail=1, blocks=1)
        self.assertIn("1 more, and payments go on", self.at(ben, "signers", "show"))
        ada.kill()
        for height in range(2, 6):
            self.run_good("wallet", "send", self.mia, 1, "--wallet", "mia.bzw", *PASSWORD)
            self.wait_for(ben, blocks=height)
        founder = self.keys["ada"][:8]
        self.assertIn(f"3 of 4; not {founder}", self.at(ben, "signers", "show"))
        self.assertEqual(self.ask(ben, "getblockchaininfo")["may_fail"], 0)
        with closing(HTTPConnection((ben.folder / "data/rpc.address").read_text().strip())) as connection:
            connection.request("GET", "/metrics")
            metrics = connection.getresponse().read().decode()
        for line in (f'bezant_signer_reachable{{key="{founder}"}} 0', "bezant_signers_may_fail 0"):
            self.assertIn(f"\n{line}\n", metrics)
        ben.wait_for(f"not reachable: {founder}; 0 more may fail")
        typo = self.keys["cy"][:-1] + ("0" if self.keys["cy"][-1] != "0" else "1")
        self.assertIn(f"{typo}, which is off or mistyped", " ".join(self.at(cy, "signers", "add", typo, "--yes").split()))
        self.assert_refused(USAGE, "begins that of no signer", "signers", "remove", "01234567", "--data", "ben/data")
        self.assert_refused(USAGE, "nothing was changed", "signers", "remove", founder, "--data", "ben/data")
        self.assertIn("needs the approval of 2 more", self.at(ben, "signers", "remove", founder, "--yes"))
        wait_until(lambda: f"remove {founder}" in self.at(dee, "signers", "show"), "the approval has spread")
        self.at(cy, "signers", "remove", self.keys["ada"], "--yes")
        self.at(dee, "signers", "remove", founder, "--yes")
        self.wait_for(ben, signers=[self.keys[name] for name in ("ben", "cy", "dee")], rounds=True, changes=[])
        self.assertIn("each of 3 signers can stop the club", self.at(ben, "signers", "show"))
        self.assertEqual(round(self.balance()), 20)
        self.assertEqual(ben.stop(), 0)
        self.assertIn("intact", self.run_good("verify", "ben/data"))
        self.assertIn("every event had the recorded result", self.run_good("replay", "ben.bzr"))

    def test_a_machine_that_has_joined_warns_if_it_is_started_without_its_key(self):
        self.found("ada")
        (self.folder / "ben/data").mkdir()
        self.run_good("signers", "key", "ben/data/signer.key")
        node = Node(self.folder / "ben", "--network", "club.toml", "--no-advertise", cwd=self.folder)
        self.addCleanup(node.kill)
        node.wait_for("does not sign: start it with --join")

    def test_a_network_file_cannot_lose_or_gain_its_rounds_unnoticed(self):
        self.found("ada", "ben")
        text = (self.folder / "club.toml").read_text()
        for wrong, why in (("", "no longer those of this genesis block"), ("rounds = 1", "true or false")):
            (self.folder / "club.toml").write_text(text.replace("rounds = true", wrong))
            self.assert_refused(INPUT, why, "network", "show", "club.toml")


if __name__ == "__main__":
    unittest.main()
