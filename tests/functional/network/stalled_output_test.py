#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The reader of a node's output cannot stop the node."""
import os
import pty
import re
import subprocess
import sys
import termios
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import PATIENCE_SECONDS  # noqa: E402
from support.program import ENVIRONMENT  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402


class StalledOutputTest(WalletNodesTest):
    def node_writing_to(self, output):
        node = self.enterContext(subprocess.Popen(
            [os.environ["BEZANT"], "node", "--data", "data", "--no-listen", "--rpc-listen", "127.0.0.1:0", "--index",
             "--serve-wallets", "127.0.0.1:0"], cwd=self.folder, stdin=subprocess.DEVNULL, stdout=output, stderr=output))
        self.addCleanup(node.kill)
        os.close(output)
        return node

    def mine(self, blocks):
        self.run_good("rpc", "--data", "data", "--wait", 60, "generatetoaddress", blocks, STRANGER)

    def assert_mines_and_stops(self, node):
        self.mine(3)
        node.terminate()
        self.assertEqual(node.wait(PATIENCE_SECONDS), 0)

    def test_a_paused_terminal(self):
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        termios.tcflow(terminal, termios.TCOOFF)
        self.assert_mines_and_stops(self.node_writing_to(terminal))

    def test_a_closed_pipe(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.assert_mines_and_stops(self.node_writing_to(writer))

    def test_a_reader_that_comes_back_gets_lines_in_order_and_learns_what_is_left_out(self):
        reader, writer = os.pipe()
        node = self.node_writing_to(writer)
        self.mine(6000)
        with subprocess.Popen(["cat"], stdin=reader, stdout=self.enterContext((self.folder / "log").open("w"))):
            self.assert_mines_and_stops(node)
        os.close(reader)
        before, _ = re.split(r"\n\d+ lines are left out here.*\n", (self.folder / "log").read_text())
        heights = [int(height) for height in re.findall(r"tip \w+ at height (\d+)", before)]
        self.assertEqual(heights, list(range(1, len(heights) + 1)))
        self.assertTrue(1_000_000 < len(before) < 2_200_000, len(before))

    def test_a_second_start_names_the_process(self):
        first = self.start("ada")
        self.ask(first, "uptime")
        for data in "ada/data", "other":
            self.assert_refused(ENVIRONMENT, f"'kill {first.process.pid}'", "node", "--data", data, "--wallet", "ada.bzw",
                                "--no-listen", "--no-rpc")


if __name__ == "__main__":
    unittest.main()
