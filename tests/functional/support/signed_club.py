# SPDX-License-Identifier: Apache-2.0
"""A club with signers, for tests that use the commands of docs/signed.md."""
import json
import re

from .light_wallets import PASSWORD, SERVING, amounts_in, invitation_of
from .nodes import Node, wait_until
from .program import ProgramTest, bezant
from .wallet_nodes import polled


class ClubTest(ProgramTest):
    """Ada has the money. Each member's folder has her key, its record, and her node's data."""

    def found(self, *signers):
        (self.folder / "password").write_text("correct horse\n")
        self.keys = {}
        for name in ("ada", "ben", "cy", "dee"):
            (self.folder / name).mkdir()
            self.keys[name] = self.run_good("signers", "key", f"{name}/own.key").strip()
        return self.run_good("network", "create", "club.toml", "--owner", "ada/own.bzw=1000", *PASSWORD, *self.naming(*signers))

    def naming(self, *names):
        return [word for name in names for word in ("--signer", self.keys[name])]

    def start(self, name, *peers, flags=(), listen="127.0.0.1:0"):
        wallet = ["--wallet", f"{name}/own.bzw"] if (self.folder / name / "own.bzw").exists() else []
        node = Node(self.folder / name, "--network", "club.toml", "--sign", f"{name}/own.key", "--no-advertise", *wallet,
                    *SERVING, *flags, *(word for peer in peers for word in ("--connect", peer.address)), listen=listen,
                    cwd=self.folder)
        self.addCleanup(node.kill)
        invitation_of(node)
        return node

    def at(self, node, *words):
        return self.run_good(*words, "--data", node.folder / "data")

    def ask(self, node, *words):
        return json.loads(self.at(node, "rpc", "--wait", 60, *words))

    def wait_for(self, node, **wanted):
        wait_until(lambda: wanted.items() <= polled(node, "getsigninginfo").items(), f"{node.folder.name}: {wanted}", poll=0.05)

    def id_of(self, node):
        return self.ask(node, "getsigninginfo")["machines"][0]["id"]

    def admit(self, signer, node):
        self.at(signer, "signers", "admit", self.id_of(node))

    def status(self, node):
        """The exit code of `bezant status`, and the names of the conditions."""
        done = bezant("status", "--json", "--data", node.folder / "data")
        return done.returncode, [each["name"] for each in json.loads(done.stdout)["chain"]["conditions"]]

    def wait_for_status(self, node, code, *conditions):
        wait_until(lambda: self.status(node) == (code, list(conditions)), f"{node.folder.name}: {conditions}", poll=0.1)

    def join(self, node):
        self.run_good("wallet", "create", "mia.bzw", "--server", invitation_of(node), *PASSWORD)
        self.mia = self.run_good("wallet", "address", "mia.bzw").strip()

    def pay(self, node, amount, height=None):
        self.wait_for(node, state="up_to_date")
        self.at(node, "wallet", "send", self.mia, amount, *PASSWORD)
        if height:
            self.wait_for(node, blocks=height)

    def balance(self, *flags):
        return amounts_in(self.run_good("wallet", "balance", "--wallet", "mia.bzw", "--wait", 60, *flags))[0]

    def force(self, node, *names):
        return re.search(r"accept (\w{32})", self.at(node, "signers", "force", "--yes", *self.naming(*names)))[1]
