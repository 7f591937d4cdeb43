# SPDX-License-Identifier: Apache-2.0
"""Nodes with wallets, for tests that pay."""
import base64
import http.client
import json
import re
import signal
from decimal import Decimal

from support.nodes import PATIENCE_SECONDS, Node, wait_until
from support.program import ProgramTest

STRANGER = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"


class CallFailed(Exception):
    """A node has answered with an error."""


def post(node, request, credentials=None):
    """Returns the status and the body of the answer. The default is the node's cookie."""
    data = node.folder / "data"
    node.wait_for("see the ledger in a browser")
    connection = http.client.HTTPConnection((data / "rpc.address").read_text().strip(), timeout=PATIENCE_SECONDS)
    try:
        secret = base64.b64encode(credentials or (data / ".cookie").read_bytes().strip()).decode()
        connection.request("POST", "/", json.dumps(request), {"Authorization": f"Basic {secret}"})
        answer = connection.getresponse()
        return answer.status, answer.read()
    finally:
        connection.close()


def polled(node, method):
    """Returns the result of a call without arguments. Starting the program for each poll would take most of a test's time."""
    return json.loads(post(node, {"jsonrpc": "2.0", "id": 1, "method": method})[1])["result"]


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

    def start(self, name, *flags, network="local", **options):
        wallet = self.folder / f"{name}.bzw"
        if not wallet.exists():
            self.run_good("wallet", "create", wallet, "--network", network, "--password-file", "password")
        node = Node(self.folder / name, "--wallet", wallet, *([] if network == "local" else ["--network", network]), *flags,
                    **options)
        self.addCleanup(node.stop, signal.SIGKILL)
        return node

    def call(self, node, *words):
        """Calls a method, which must succeed, and returns its result."""
        text = self.run_good("rpc", "--data", node.folder / "data", "--wait", 60, *words)
        return rpc_result(text)

    def ask(self, node, method, *arguments):
        """Does what `call` does, without starting a program."""
        _, body = post(node, {"jsonrpc": "2.0", "id": 1, "method": method, "params": arguments})
        answer = json.loads(body, parse_float=Decimal)
        if "error" in answer:
            raise CallFailed(f"{answer['error']['code']}: {answer['error']['message']}")
        return answer["result"]

    def assert_fails(self, pattern, node, *call):
        with self.assertRaisesRegex(CallFailed, pattern):
            self.ask(node, *call)

    def agree(self, *nodes):
        wait_until(lambda: len({self.ask(node, "getbestblockhash") for node in nodes}) == 1, "the nodes agree")

    def rich(self, name, *flags, **options):
        """Starts a node whose unlocked wallet can spend five rewards."""
        node = self.start(name, *flags, **options)
        self.ask(node, "walletpassphrase", "correct horse", 3600)
        self.ask(node, "generatetoaddress", 5, self.ask(node, "getnewaddress"))
        self.ask(node, "generatetoaddress", 10, STRANGER)
        return node
