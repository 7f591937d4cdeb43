#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A lone signer's folder is restored, copied and moved by real tools (docs/design/signed.md, "Restores")."""
import hashlib
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD  # noqa: E402
from support.program import CHECK_FAILED, INPUT  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402

TOOLS = {"cp": "cp -a backup/. ada", "tar": "tar -C backup -c . | tar -C ada -x", "rsync": "rsync -a backup/ ada"}


class RestoreTest(ClubTest):
    def setUp(self):
        super().setUp()
        self.found("ada")
        self.ada = self.start("ada")
        self.join(self.ada)
        self.pays()

    def shell(self, command):
        subprocess.run(command, shell=True, check=True, cwd=self.folder)

    def pays(self):
        self.pay(self.ada, 1, height=self.ask(self.ada, "getblockcount") + 1)

    def restart(self, command="true", *flags):
        self.ada.stop()
        self.shell(command)
        self.ada = self.start("ada", flags=flags)

    def expect_stop(self, stop="restored"):
        self.assertEqual(self.ask(self.ada, "getsigninginfo")["stop"], stop)

    def resume(self):
        self.wait_for(self.ada, way_out="resume")
        self.at(self.ada, "signers", "resume", "--yes")

    def restore_by(self, tool):
        for clearing in ("rm -r ada && mkdir ada", "true"):
            with self.subTest(clearing):
                self.restart("rm -rf backup && cp -a ada backup")
                self.expect_stop("none")
                self.pays()
                self.restart(f"{clearing} && {TOOLS[tool]}")
                self.expect_stop()
                self.resume()

    def test_cp(self):
        self.restore_by("cp")

    def test_tar(self):
        self.restore_by("tar")

    def test_rsync(self):
        self.restore_by("rsync")
        self.restart("rsync -a --delete --inplace backup/ ada")
        self.expect_stop()

    def test_a_move_waits_through_restarts_and_ends_in_a_payment(self):
        self.restart("cp -r ada moved && rm -r ada && mv moved ada")
        self.ada.kill()
        self.ada = self.start("ada", flags=("--only-node",))
        self.wait_for(self.ada, way_out="resume")
        self.assertEqual(self.status(self.ada), (CHECK_FAILED, ["stalled"]))
        self.assert_refused(INPUT, "was restored or moved", "wallet", "send", self.mia, 5, *PASSWORD, "--data", "ada/data")
        self.resume()
        self.restart()
        self.pays()

    def test_the_key_and_its_records_alone_are_a_copy(self):
        self.restart("rm ada/own.key.mark-*")
        self.expect_stop()

    def test_a_new_path_new_rights_and_a_kill_are_no_restore(self):
        self.restart(f"chmod -R u+x ada && chown -R {os.getuid()} ada && touch ada/* && mv ada new && ln -s new ada")
        self.ada.kill()
        self.ada = self.start("ada")
        self.pays()

    def downgrade(self):
        """Leaves the key's files as release 0.4.0 has them: without a mark, and with low numbers of writes."""
        self.ada.stop()
        next((self.folder / "ada").glob("own.key.mark-*")).unlink()
        path = self.folder / "ada/own.key.votes"
        slots = bytearray(path.read_bytes())
        for at in (0, len(slots) // 2):
            slots[at + 16] = 0
            end = at + 28 + int.from_bytes(slots[at + 24:at + 28], "little")
            slots[end:end + 32] = hashlib.sha256(slots[at:end]).digest()
        path.write_bytes(slots)

    def test_an_upgrade_is_no_restore_but_a_backup_from_before_it_is(self):
        self.downgrade()
        self.shell("cp -a ada backup")
        self.ada = self.start("ada")
        self.pays()
        for command in ("cp -r backup/. ada", "rm -r ada && cp -a backup ada"):
            self.restart(command)
            self.expect_stop()

    def test_the_mark_of_an_earlier_release_counts_once(self):
        (self.folder / "stick").mkdir()
        shutil.copy(self.folder / "club.toml", self.folder / "stick/network.toml")
        for source, stop in (("ada/data/identity.key", "none"), ("club.toml", "restored")):
            self.downgrade()
            self.shell(f"stat -c '%i %.9W' {source} | tr . ' ' > ada/data/copy.place")
            self.ada = self.start("ada", flags=("--copy", "stick"))
            self.expect_stop(stop)
            self.assertFalse((self.folder / "ada/data/copy.place").exists())


if __name__ == "__main__":
    unittest.main()
