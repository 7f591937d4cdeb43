#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A lone signer's second copy of the blocks (docs/design/reach.md)."""
import os
import random
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.club_folders import FOUNDING, ClubFolderTest  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import GOOD  # noqa: E402

WELL = (GOOD, "only_copy", "lone_signer")  # the stick is a folder on the same disk
FAILING = (1, "copy", "only_copy", "lone_signer")


class CopyTest(ClubFolderTest):
    def setUp(self):
        super().setUp()
        self.club, self.stick, self.away = (self.folder / name for name in ("ada/chess", "stick", "away"))
        self.node_variables = {"LD_PRELOAD": os.environ["BEZANT_FAILING_DISK"], "BEZANT_STICK": str(self.stick)}
        self.node = self.running("ada", *FOUNDING, "--copy", "stick")
        self.wait_for_status("ada", *WELL)
        self.seen = {}

    def height(self):
        return self.ask("ada", "getblockcount")

    def tip(self):
        return self.good("ada", "rpc", "getbestblockhash")

    def pay(self, times=1):
        self.good("ada", "rpc", "walletpassphrase", "correct horse", 600)
        for _ in range(times):
            before = self.height()
            self.good("ada", "rpc", "sendtoaddress", self.good("ada", "rpc", "getnewaddress").strip(), 1)
            wait_until(lambda: self.height() > before, "a block")

    def back_up(self):
        self.stop(self.node)
        shutil.rmtree(self.folder / "backup", ignore_errors=True)
        shutil.copytree(self.club, self.folder / "backup")
        (self.club / "identity.key").chmod(0o400)  # new rights are no restore
        self.node = self.running("ada")
        self.wait_for_status("ada", *WELL)

    def lose_disk(self):
        self.node.kill()
        self.node.wait()
        shutil.rmtree(self.club)
        shutil.copytree(self.folder / "backup", self.club)
        self.node = self.running("ada")

    def resume(self, *status):
        self.good("ada", "signers", "resume", "--yes")
        self.wait_for_status("ada", *(status or WELL))

    def restore(self):
        self.lose_disk()
        self.wait_for_status("ada", 1, "stalled", saying="was restored or moved")
        self.resume()

    def check_stick(self):
        """No byte of the copy has changed, and it has no key."""
        files = {each.name: each.read_bytes() for each in self.stick.iterdir()}
        for name, earlier in self.seen.items():
            self.assertTrue(files[name].startswith(earlier), name)
        self.seen = {name: content for name, content in files.items() if content}
        self.assertEqual({name for name in files if not name.endswith(".blocks")}, {"network.toml"})

    def test_a_stick_that_turned_up_late_got_the_rival_block_and_lost_its_history(self):
        self.back_up()
        self.pay(3)
        true_tip = self.tip()
        self.stop(self.node)
        self.stick.rename(self.away)
        self.lose_disk()
        wait_until(lambda: "copy" in self.status("ada")[1], "the node misses its stick", poll=0.1)
        self.resume(*FAILING)
        self.pay()
        self.away.rename(self.stick)
        wait_until(lambda: "two different blocks" in " ".join(self.status("ada")[1].values()), "the conflict", poll=0.1)
        self.lose_disk()
        wait_until(lambda: self.tip() == true_tip, "the stick's history", poll=0.1)
        self.resume()

    def fail_stick(self, how):
        if how == "unplugged":
            self.stick.rename(self.away)
            self.stick.mkdir()
        else:
            self.stick.with_suffix("." + how).touch()

    def mend_stick(self, how):
        if how == "unplugged":
            self.stick.rmdir()  # fails if the node has written to the mount point
            self.away.rename(self.stick)
        else:
            self.stick.with_suffix("." + how).unlink()

    def test_no_life_of_stick_and_disk_loses_a_payment_while_all_is_well(self):
        for seed in range(int(os.environ.get("BEZANT_SEEDS", 1))):
            draw = random.Random(seed)
            self.back_up()
            for event in draw.sample(["unplugged", "is_full", "hangs", "is_slow", "torn", "restore"], 6):
                with self.subTest(seed=seed, event=event):
                    self.live_through(event, draw)
                    self.check_stick()

    def live_through(self, event, draw):
        if event in ("unplugged", "is_full", "hangs"):
            self.fail_stick(event)
            self.pay(draw.randint(1, 3))
            self.wait_for_status("ada", *FAILING)
            self.mend_stick(event)
            self.wait_for_status("ada", *WELL)
            return
        if event == "torn":
            self.pay()
            with max(self.stick.glob("*.blocks")).open("r+b") as newest:
                record = newest.read(200)
                newest.seek(0, os.SEEK_END)
                newest.write(record[:draw.randint(1, 199)])
        if event == "is_slow":
            self.fail_stick(event)
        self.pay(draw.randint(1, 3))
        tip = self.tip()
        if event != "torn":
            self.restore()
        if event == "is_slow":
            self.mend_stick(event)
        self.assertEqual(self.tip(), tip)

    def test_a_signer_without_its_copy_waits_and_a_late_copy_shows_the_conflict(self):
        self.back_up()
        self.pay(2)
        self.stop(self.node)
        self.fail_stick("unplugged")
        self.node = self.running("ada")
        self.wait_for_status("ada", 1, "stalled", "copy", saying="waits for its copy")
        self.mend_stick("unplugged")
        self.wait_for_status("ada", *WELL)

        self.fail_stick("unplugged")
        self.lose_disk()
        self.wait_for_status("ada", 1, "stalled", "copy", saying="waits for its copy")
        self.resume(*FAILING)
        self.pay()
        self.mend_stick("unplugged")
        wait_until(lambda: self.ask("ada", "getsigninginfo")["stop"] == "conflict", "the copy proves the fork", poll=0.1)
        self.good("ada", "signers", "force", "--signer", self.ask("ada", "getsigninginfo")["key"], "--yes")
        self.wait_for_status("ada", *WELL)
        self.pay()
        tip = self.tip()
        self.lose_disk()
        self.wait_for_status("ada", 1, "stalled", "copy", saying="do not follow this chain, 2 in all")
        self.resume()
        self.assertEqual(self.tip(), tip)
        # Without its store, the node is on its way to the accepted epoch, and must not take the other branch.
        self.stop(self.node)
        shutil.rmtree(self.club / "store")
        self.node = self.running("ada")
        self.wait_for_status("ada", *WELL)
        self.assertEqual(self.tip(), tip)
        self.pay()

    def test_a_damaged_block_is_written_again_and_after_a_dead_disk_stops_the_key(self):
        def damage_first_block():
            with min(self.stick.glob("*.blocks")).open("r+b") as oldest:
                oldest.seek(100)
                oldest.write(b"damage")
        self.back_up()
        self.pay(3)
        tip = self.tip()
        self.stop(self.node)
        damage_first_block()
        self.node = self.running("ada")
        wait_until(lambda: len(list(self.stick.glob("*.blocks"))) == 2, "a second file")
        self.wait_for_status("ada", *WELL)
        self.restore()
        self.assertEqual(self.tip(), tip)
        self.stop(self.node)
        max(self.stick.glob("*.blocks")).unlink()
        self.lose_disk()
        self.wait_for_status("ada", 1, "stalled", "copy", saying="lacks signed blocks")
        self.assertNotEqual(self.type("ada", "signers", "resume", "--yes").returncode, GOOD)

    def test_only_a_copy_that_is_written_on_another_device_counts(self):
        self.wait_for_status("ada", *WELL, saying="is on this disk")
        self.stop(self.node)
        place = next(each for each in ("/dev/shm", "/var/tmp") if os.stat(each).st_dev != self.folder.stat().st_dev)
        other = Path(self.enterContext(tempfile.TemporaryDirectory(dir=place)))
        self.node = self.running("ada", "--copy", other / "stick")
        self.wait_for_status("ada", GOOD, "lone_signer")
        self.pay()
        self.assertEqual(list(self.status("ada")[1]), ["lone_signer"])
        (other / "stick").rename(other / "away")
        self.wait_for_status("ada", *FAILING)

    def test_one_unreadable_file_ended_the_whole_scan(self):
        self.back_up()
        self.pay(2)
        tip = self.tip()
        unreadable = self.stick / "00000000-0.blocks"
        with unreadable.open("wb") as file:
            file.truncate(200_000_000)  # root may read any file, but no node reads such a long one
        self.lose_disk()
        self.wait_for_status("ada", 1, "stalled", "copy", saying="make that file readable")
        wait_until(lambda: self.tip() == tip, "the blocks of the other files")
        unreadable.unlink()
        self.wait_for_status("ada", 1, "stalled", saying="was restored or moved")
        self.resume()

    def test_the_copy_alone_brings_the_ledger_back_and_founds_no_twin(self):
        self.pay(2)
        tip = self.tip()
        self.stop(self.node)
        shutil.rmtree(self.club)
        twin = self.type("ada", "club", "ada/chess", *FOUNDING, "--password-file", "password", "--copy", "stick")
        self.assertIn("is the copy of a club that exists", twin.stderr)
        self.node = self.running("ada", "--join", "stick/network.toml", "--copy", "stick")
        wait_until(lambda: self.tip() == tip, "the chain of the copy")
        self.stop(self.node)
        shutil.copytree(self.club, self.folder / "backup")
        self.node = self.running("ada")
        self.good("ada", "signers", "force", "--signer", self.ask("ada", "getsigninginfo")["key"], "--yes")
        self.wait_for_status("ada", *WELL)
        # The backup is a follower's, and the copy ends with the handover.
        self.restore()
        self.assertIn("no club's folder", self.type("ada", "club", "stick").stderr)
        self.check_stick()
        self.stop(self.node)
        self.good("ada", "club", "ada/chess", "--set", "copy=")
        self.running("ada")
        self.wait_for_status("ada", GOOD, "only_copy", "lone_signer", saying="one disk has the only copy")


if __name__ == "__main__":
    unittest.main()
