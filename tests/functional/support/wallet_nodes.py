# SPDX-License-Identifier: Apache-2.0
"""Nodes with wallets, for tests that pay."""
import json
import re
import signal
from decimal import Decimal

from support.nodes import Node
from support.program import ProgramTest


def rpc_result(printed):
    """Reads what `bezant rpc` prints: JSON, or a string without quotes. A hash may begin like a number."""
    text = printed.strip()
    if re.fullmatch("[0-9a-f]{32,}", text):
        return text
    try:
        return json.loads(text, parse_float=Decimal)
    except ValueError:
        return text


class WalletNodesTest(ProgramTest):
    """A test whose nodes have wallets, all with the password in the file `password`."""

    def setUp(self):
        super().setUp()
        (self.folder / "password").write_text("correct horse\n")

    def start(self, name, *flags, **options):
        wallet = self.folder / f"{name}.bzw"
        if not wallet.exists():
            self.run_good("wallet", "create", wallet, "--network", "local", "--password-file", "password")
        node = Node(self.folder / name, "--wallet", wallet, *flags, **options)
        self.addCleanup(node.stop, signal.SIGKILL)
        return node

    def call(self, node, *words):
        """Calls a method, which must succeed, and returns its result."""
        text = self.run_good("rpc", "--data", node.folder / "data", "--wait", 60, *words)
        return rpc_result(text)
