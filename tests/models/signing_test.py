#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Lets Spin search all states of signing.pml and rounds.pml."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path


def search(*flags, model="signing.pml"):
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(Path(__file__).with_name(model), folder)
        return subprocess.check_output(["spin", *flags, "-run", "-m1000000", model], cwd=folder, text=True)


class Model(unittest.TestCase):
    def test_no_state_has_a_fork(self):
        said = search()
        self.assertIn("errors: 0", said)
        self.assertNotRegex(said, "too small|not completed")

    def test_a_smaller_quorum_or_a_vote_before_its_sync_forks(self):
        for flag in ("-DLESS=1", "-DNO_SYNC"):
            self.assertRegex(search(flag), r"pan:1: assertion violated")

    def test_rounds_decide_one_block_and_without_their_lock_still_seal_one(self):
        for flags in ((), ("-DONLY_FORKS", "-DNO_LOCK")):
            said = search(*flags, model="rounds.pml")
            self.assertIn("errors: 0", said)
            self.assertNotRegex(said, "too small|not completed")

    def test_each_rule_of_the_rounds_is_needed(self):
        for flags in ("-DLESS=1", "-DNO_LOCK", "-DLOCK_NOT_STORED", "-DLATE_COMMIT", "-DLESS=1 -DONLY_FORKS"):
            self.assertRegex(search(*flags.split(), model="rounds.pml"), r"pan:1: assertion violated")


if __name__ == "__main__":
    unittest.main()
