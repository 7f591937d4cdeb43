# SPDX-License-Identifier: Apache-2.0
"""A club with its own money, made by the commands of docs/node-reference.md."""
import json
import os
import subprocess
from decimal import Decimal

from .light_wallets import PASSWORD, SERVING, invitation_of
from .nodes import Node, wait_until
from .program import GOOD, ProgramTest, bezant
from .wallet_nodes import polled

ADA = "ada/ada"


class OwnMoneyTest(ProgramTest):
    """Ada signs, and her node has the reserve. `self.said` collects all that commands have printed."""

    def setUp(self):
        super().setUp()
        self.said = ""
        self.words = {}
        (self.folder / "password").write_text("correct horse\n")
        (self.folder / "ada").mkdir()
        self.founding = self.run_good("network", "create", "club.toml", "--name", "Chess Club", "--unit", "Pawn",
                                      "--owner", "ada/ada.bzw=100000", "--signer", "ada/ada.key", *PASSWORD)
        self.words["ada/ada"] = self.founding.split("\n\n")[1]
        self.start()

    def start(self, signs=True):
        self.node = Node(self.folder / "ada", "--network", "club.toml", *["--sign", "ada/ada.key"] * signs,
                         "--wallet", "ada/ada.bzw", *SERVING, cwd=self.folder)
        self.addCleanup(self.node.kill)
        self.invitation = invitation_of(self.node)
        self.rpc("--wait", 60, "walletpassphrase", "correct horse", 100_000)

    def rpc(self, *words):
        printed = self.run_good("rpc", "--data", "ada/data", *words).strip()
        try:
            return json.loads(printed, parse_float=Decimal)
        except ValueError:
            return printed

    def settle(self):
        wait_until(lambda: not polled(self.node, "getrawmempool"), "a block", poll=0.02)

    def join(self, name):
        """Makes a light wallet, and returns its lasting address."""
        self.words[name] = self.run_good("wallet", "create", f"{name}.bzw", "--server", self.invitation, *PASSWORD).split("\n\n")[1]
        return self.wallet(name, "address").stdout.strip()

    def restore(self, name, words):
        for old in self.folder.glob(f"{name}.bzw*"):
            old.unlink()
        subprocess.run([os.environ["BEZANT"], "wallet", "restore", f"{name}.bzw", "--server", self.invitation, *PASSWORD],
                       cwd=self.folder, input=self.words[words], text=True, capture_output=True, check=True)

    def wallet(self, name, *words, code=GOOD):
        """Runs a command of a wallet, which must end with this exit code unless that is None."""
        result = bezant("wallet", *words, "--wallet", f"{name}.bzw", *PASSWORD, folder=self.folder)
        self.said += result.stdout + result.stderr
        if code is not None:
            self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def listed(self, name, *words):
        return json.loads(self.wallet(name, *words, "--json").stdout, parse_float=Decimal)

    def balance(self, name):
        self.settle()
        return self.listed(name, "balance")["mine"]["trusted"]

    def cost_of_register(self):
        rows = self.rpc("getstatement")
        return -sum(Decimal(row["amount"]) for row in rows if row["note"] == "entry in the register")

    def write(self, *lines):
        (self.folder / "t.csv").write_text("\n".join(lines))


class MembersTest(OwnMoneyTest):
    def ada(self, *words, **options):
        return self.wallet(ADA, *words, "--data", "ada/data", **options)

    def admit(self, *names, absent=()):
        """Gives each a voucher of 20, which all but the absent redeem in a terminal."""
        self.write("name,amount", *(f"{name},20" for name in (*names, *absent)))
        vouchers = self.listed(ADA, "vouchers", "t.csv", "--data", "ada/data")
        self.links = {each["name"]: each["link"] for each in vouchers}
        self.addresses = {name: self.join(name) for name in names}
        for name in names:
            self.wallet(name, "redeem", self.links[name])
            wait_until(lambda name=name: self.balance(name) == 20, "the voucher")
