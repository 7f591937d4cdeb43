# SPDX-License-Identifier: Apache-2.0
"""A node that serves wallets, and a member with a light wallet."""
import json
import os
import re
import subprocess
from decimal import Decimal

from support.program import GOOD, TIMEOUT_SECONDS, bezant
from support.wallet_nodes import STRANGER, WalletNodesTest

SERVING = ("--index", "--serve-wallets", "127.0.0.1:0")
PASSWORD = ("--password-file", "password")


def invitation_of(node):
    return node.wait_for(r"Invitation for wallets: (\S+)").group(1)


def url_of(node):
    return invitation_of(node).split("/#")[0]


def payment_in(result):
    return re.search(r"^payment ([0-9a-f]{64})$", result.stdout, re.MULTILINE).group(1)


def amounts_in(printed):
    """Returns what can be spent, change, unconfirmed receipts and rewards."""
    return [Decimal(amount) for amount in re.findall(r"([\d.]+) +BZT", printed)]


class LightWalletTest(WalletNodesTest):
    """Ada has money and serves wallets. She has paid 5 BZT to mia.bzw, which has never met a server."""

    def setUp(self):
        super().setUp()
        self.ada = self.rich("ada", *SERVING)
        self.url = url_of(self.ada)
        self.words = self.run_good("wallet", "create", "mia.bzw", "--network", "local", *PASSWORD).split("\n\n")[1]
        self.address = self.run_good("wallet", "address", "mia.bzw").strip()
        self.first_payment = self.ask(self.ada, "sendtoaddress", self.address, 5)
        self.mine()

    def mine(self, blocks=1):
        return self.ask(self.ada, "generatetoaddress", blocks, STRANGER)

    def mempool(self):
        return self.ask(self.ada, "getrawmempool")

    def mia(self, *words, code=GOOD, wallet="mia.bzw", **options):
        """Runs a command of the light wallet, which must end with this exit code."""
        result = bezant("wallet", *words, "--wallet", wallet, folder=self.folder, **options)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def begin(self, *words, stderr=subprocess.PIPE):
        process = subprocess.Popen([os.environ["BEZANT"], "wallet", *map(str, words), "--wallet", "mia.bzw"], cwd=self.folder,
                                   text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=stderr)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def spendable(self, *words, **options):
        return amounts_in(self.mia("balance", *words, **options).stdout)[0]

    def history(self, **options):
        return json.loads(self.mia("history", "--json", **options).stdout, parse_float=Decimal)

    def restore(self, name, server):
        return subprocess.run([os.environ["BEZANT"], "wallet", "restore", name, "--server", server, *PASSWORD], cwd=self.folder,
                              input=self.words, text=True, capture_output=True, timeout=TIMEOUT_SECONDS, check=False)
