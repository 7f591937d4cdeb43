#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Lets Spin search all states of signing.pml."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path


def search(*flags):
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(Path(__file__).with_name("signing.pml"), folder)
        return subprocess.check_output(["spin", *flags, "-run", "-m1000000", "signing.pml"], cwd=folder, text=True)


class Model(unittest.TestCase):
    def test_no_state_has_a_fork(self):
        said = search()
        self.assertIn("errors: 0", said)
        self.assertNotRegex(said, "too small|not completed")

    def test_a_smaller_quorum_or_a_vote_before_its_sync_forks(self):
        for flag in ("-DLESS=1", "-DNO_SYNC"):
            self.assertRegex(search(flag), r"pan:1: assertion violated")


if __name__ == "__main__":
    unittest.main()
