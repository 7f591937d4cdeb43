#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant club` and `bezant status` (docs/start-network.md)."""
import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import wait_until  # noqa: E402
from support.program import ENVIRONMENT, GOOD, INPUT, USAGE, ProgramTest, bezant  # noqa: E402

FOUNDING = ("--name", "Chess Club", "--unit", "Pawn")
LOOPBACK = ("--", "--listen", "127.0.0.1:0", "--rpc-listen", "127.0.0.1:0", "--serve-wallets", "127.0.0.1:0")


class ClubCommand(ProgramTest):
    def setUp(self):
        super().setUp()
        (self.folder / "password").write_text("correct horse\n")

    def place(self, user):
        (self.folder / user).mkdir(exist_ok=True)
        return {**os.environ, "HOME": str(self.folder / user)}

    def type(self, user, *words):
        return bezant(*words, folder=self.folder, env=self.place(user))

    def start(self, user, *flags, password="password"):
        words = [os.environ["BEZANT"], "club", f"{user}/chess", *flags, "--password-file", password, *LOOPBACK]
        node = subprocess.Popen(words, cwd=self.folder, env=self.place(user), stdin=subprocess.DEVNULL,
                                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)
        return node

    def well(self, user):
        wait_until(lambda: self.type(user, "status").returncode == GOOD, "all is well", poll=0.1)
        return self.type(user, "status").stdout

    def test_a_founding_that_is_killed_before_the_password_leaves_no_club_without_a_wallet(self):
        os.mkfifo(self.folder / "silent")
        founding = self.start("ada", *FOUNDING, password="silent")
        with open(self.folder / "silent", "w"):
            founding.kill()
            founding.wait()
        self.start("ada", *FOUNDING)
        self.assertRegex(self.well("ada"), r"wallet +1000000\.00 Pawn")

    def test_the_same_folder_starts_again_and_status_says_what_to_do(self):
        self.assertIn("bezant club FOLDER", self.type("ada", "status").stderr)
        self.assertEqual(self.type("ada", "club", "ada/chess").returncode, USAGE)
        ada = self.start("ada", *FOUNDING)
        invitation = self.well("ada").split()[-1]
        ben = self.start("ben", "--join", invitation)
        self.assertRegex(self.well("ben"), r"club +Chess Club")

        ada.terminate()
        ada.wait()
        stopped = self.type("ada", "status")
        self.assertEqual(stopped.returncode, ENVIRONMENT)
        self.assertIn("start it: bezant club", stopped.stderr)
        wait_until(lambda: not json.loads(self.type("ben", "status", "--json").stdout)["well"], "Ben misses Ada", poll=0.1)
        ben.kill()
        self.assertEqual(self.type("ada", "club", "ada/chess", "--unit", "Rook").returncode, USAGE)
        other = invitation.partition("#")[0] + "#network=" + "0" * 16
        self.assertEqual(self.type("ada", "club", "ada/chess", "--join", other).returncode, INPUT)


if __name__ == "__main__":
    unittest.main()
