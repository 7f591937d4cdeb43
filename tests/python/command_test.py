# SPDX-License-Identifier: Apache-2.0
"""The command in the package, which is the program without full nodes."""
import json
import subprocess
import sys
import tempfile
import unittest

import bezant


class Command(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())

    def command(self, *words):
        return subprocess.run([sys.executable, "-m", "bezant", *words], cwd=self.folder, capture_output=True, text=True)

    def test_it_simulates_as_the_package_does_and_verifies_the_ledger(self):
        printed = self.command("simulate", "--seed", "7", "--json", "--out", "Łódź 张").stdout
        self.assertEqual(json.loads(printed)["digest"], bezant.simulate(seed=7).digest)
        self.assertEqual(self.command("verify", "Łódź 张/ledger.bzt").returncode, 0)

    def test_what_needs_a_full_node_says_where_to_get_one(self):
        for words in (["node", "--mine", "1"], ["up"], ["rpc", "--help"], ["verify", "."], ["wallet", "balance"]):
            result = self.command(*words)
            self.assertEqual(result.returncode, 4, words)
            self.assertRegex(result.stderr, "full program for Linux\n.*WSL")
