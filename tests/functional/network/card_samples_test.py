#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The club with cards that 61000c81 has written opens whole, and goes on. tests/samples/README.md tells its story."""
import json
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import club_samples_test as earlier  # noqa: E402
from samples_test import SignedClub  # noqa: E402
from support.light_wallets import PASSWORD  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import GOOD, INPUT, bezant  # noqa: E402

ADA, NORA = "--data node", "--wallet nora.bzw"
OWN_WORDS = ("as a first owner", "entry in the register")  # of the program, which may change


class ClubOf61000c81(SignedClub):
    commit = "61000c81"
    wallet, pay = earlier.ClubOf5295e556.wallet, earlier.ClubOf5295e556.pay

    def start_machine(self, name, *flags, node_flags=()):
        node = earlier.ClubNode(self.folder, name, flags, node_flags)
        self.addCleanup(node.kill)
        node.address = node.wait_for(r"listening at (\S+)")[1]
        return node

    def resume(self):
        wait_until(lambda: "signers resume" in self.call("node", "getsigninginfo")["advice"], "the key waits", poll=0.05)
        wait_until(lambda: bezant("signers", "resume", "--yes", *ADA.split(), folder=self.folder).returncode == GOOD,
                   "the node has read the copy", poll=0.05)

    def start_club(self):
        """Starts Ada's machine alone. Her folder is a copy, so her key waits for `resume`."""
        self.start_machine("node", "--copy", "stick")
        self.resume()
        self.wait_for("node", state="up_to_date", stop="none", blocks=self.height)
        self.invitation = self.call("node", "getinvitation")["invitation"]
        self.run_good("wallet", "servers", "nora.bzw", "--remove", self.links["invitation"].partition("/#")[0])
        self.run_good("wallet", "servers", "nora.bzw", "--server", self.invitation)

    def assert_released(self, wallet, *commands):
        for command in commands:
            words = f"wallet {command} --json {wallet}"
            # A link names the server.
            released = json.loads(json.dumps(self.answers[words]), object_hook=lambda members: {
                name: value for name, value in members.items() if name != "link" and value not in OWN_WORDS})
            password = PASSWORD if command in ("members", "report", "bar") else []
            self.assert_contains(self.json_of(words, *password), released, words)

    def restore_card(self, name):
        """Gives the flag for a light wallet with the card's twelve words."""
        subprocess.run([os.environ["BEZANT"], "wallet", "restore", f"{name}.bzw", "--server", self.invitation, *PASSWORD],
                       cwd=self.folder, input=self.links["cards"][name]["words"], text=True, capture_output=True, check=True)
        return f"--wallet {name}.bzw"

    def test_both_treasurers_have_their_books_and_the_club_goes_on(self):
        self.start_club()
        self.assert_released(ADA, "balance", "statement")
        self.assert_released(NORA, "members", "report", "bar", "balance", "statement")
        (self.folder / "nora.bzw.books").unlink()  # the cache, so that the register is read from the chain
        # Ada has paid this run. The command may skip its rows or refuse, but it must pay nothing.
        bezant(*f"wallet send --table expenses.csv --run May {NORA}".split(), *PASSWORD, folder=self.folder)
        self.assert_released(NORA, "members", "report")

        self.pay(f"send {self.restore_card('joerg')}", self.links["signs"]["cola"])
        self.assertEqual(self.wallet(f"report {NORA}")["zone"], "UTC")
        self.height += 1  # the entry from which on a cash-out needs the treasurer
        self.pay(f"top-up Mia 9 {NORA}")
        self.pay(f"cash-box add 3 --dues-of Jörg {NORA}")
        members = {each["name"]: each for each in self.wallet(f"members {NORA}")}
        self.assertEqual([members[name]["balance"] for name in ("Jörg", "Mia")], [38.5, 27.5])
        self.assertEqual([name for name, each in members.items() if each["owes"]], ["Zoë"])
        # Only the handover has given Nora the voucher's secret.
        self.assertEqual([each["taken_back"] for each in self.wallet(f"take-back --all {NORA}")], [True])

    def test_the_machines_have_their_settings_records_and_notes(self):
        for name in "node", "ben":
            self.assertEqual(self.json_of(f"verify {name} --json")["tip"], self.chain[-1]["hash"])
            lines = [line for line in (self.folder / name / "bezant.toml").read_text().splitlines() if not line.startswith("#")]
            self.assertLessEqual(set(lines), set(self.run_good("club", name, "--settings").splitlines()))
        ada = self.start_machine("node", "--copy", "stick")
        released = self.answers["rpc --data node getsigninginfo"]
        self.assertEqual(*({each["id"]: each["role"] for each in info["machines"]}
                           for info in (self.call("node", "getsigninginfo"), released)))

        # Ben's consent has withdrawn his handover.
        self.start_machine("ben", node_flags=["--connect", ada.address])
        wait_until(lambda: self.call("node", "getconnectioncount") > 0, "Ada meets Ben", poll=0.05)
        self.resume()
        for name in "node", "ben":
            self.wait_for(name, state="up_to_date", stop="none", epoch_id=released["epoch_id"], signers=[self.keys["ada"]])
        self.assertEqual(list(self.folder.rglob("*.damaged")), [], "a node sets aside what it cannot read")
        self.assert_refused(INPUT, "nothing to return from", "signers", "return", "--yes", "--data", "ben")
        self.run_good("wallet", "create", "lea.bzw", "--server", self.call("node", "getinvitation")["invitation"], *PASSWORD)
        self.pay("redeem --wallet lea.bzw", "#" + self.links["voucher"].partition("#")[2])
        self.wait_for("ben", blocks=self.height)

    def test_the_copy_alone_has_the_chain(self):
        shutil.rmtree(self.folder / "node")
        self.start_machine("node", "--join", "stick/network.toml", "--copy", "stick")
        self.wait_for("node", blocks=self.height)
        self.assert_contains(self.block("node", self.height), self.chain[-1], "the last block")

    def test_the_sweep_is_shown_as_it_was_printed(self):
        (self.folder / "small.sweep.toml").unlink()
        shown = self.json_of("sweep --show small.sweep --json")
        self.assert_contains(shown, self.answers["sweep small.sweep.toml --json"], "small.sweep")


if __name__ == "__main__":
    unittest.main()
