#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Records nodes and replays them. The replay reaches the same state without the node's keys, network and store, whatever
the node did and however it ended."""
import json
import os
import re
import shutil
import unittest
from decimal import Decimal

from support.nodes import wait_until
from support.program import ENVIRONMENT, INPUT, bezant
from support.wallet_nodes import WalletNodesTest


# Possible endings of the record of a killed node.
KILLED = ("after_event", "in_event")


class ReplayTest(WalletNodesTest):
    def start(self, name, *flags, record=True, **options):
        """Starts a node with a wallet and a record: NAME.bzr, or the first of NAME.bzr.2, … that does not exist."""
        if record:
            flags = (*flags, "--record", self.folder / f"{name}.bzr")
        return super().start(name, *flags, **options)

    def state(self, node):
        return self.call(node, "getbestblockhash"), sorted(self.call(node, "getrawmempool"))

    def replay(self, record):
        """The output of `bezant replay --json`, which must succeed."""
        return json.loads(self.run_good("replay", record, "--json"))

    def assert_replays_to(self, record, state, *endings):
        report = self.replay(record)
        self.assertEqual((report["tip"], sorted(report["mempool"])), state)
        self.assertIn(report["ending"], endings)
        self.assertIsNone(report["parted_at"])
        self.assertEqual(self.replay(record), report, "a replay does not change the record")
        return report

    def test_mining_paying_stopping_and_being_killed(self):
        alice = self.start("alice", "--mine", 1, "--hash-rate", 60)
        bob = self.start("bob", "--connect", alice.address)
        wait_until(lambda: self.call(alice, "getbalance") > 0, "a reward that can be spent")
        self.call(alice, "walletpassphrase", "correct horse", 100_000)
        first = self.call(alice, "sendtoaddress", self.call(bob, "getnewaddress"), "1.5")
        wait_until(lambda: self.call(bob, "getbalance") == Decimal("1.5"), "the payment is confirmed")
        self.call(alice, "setmining", 0)
        # Calls that only read are not in the record. They must not change the result of the replay.
        for height in range(0, self.call(alice, "getblockcount"), 3):
            self.call(alice, "getblock", self.call(alice, "getblockhash", height), 0)
        self.call(alice, "gettxout", first, 0)
        second = self.call(alice, "sendtoaddress", self.call(bob, "getnewaddress"), "0.25")
        wait_until(lambda: self.call(bob, "getrawmempool") == [second], "the payment waits")
        wait_until(lambda: self.state(alice) == self.state(bob), "they agree")
        states = self.state(alice), self.state(bob)
        self.assertEqual(states[0][1], [second])

        bob.kill()
        self.assertEqual(alice.stop(), 0)
        shutil.rmtree(alice.folder / "data")
        report = self.assert_replays_to("alice.bzr", states[0], "clean")
        logged = re.search(r"recorded (\d+) events in \S+, digest ([0-9a-f]{32})", alice.log())
        self.assertEqual((report["events"], report["digest"]), (int(logged[1]), logged[2]))
        self.assert_replays_to("bob.bzr", states[1], *KILLED)
        for name in ("alice", "bob"):
            self.assertEqual((self.folder / f"{name}.bzr").stat().st_mode & 0o777, 0o600)
            self.assertFalse((self.folder / f"{name}.bzr.store").exists())

        # After a restart the node begins with its stored blocks, and writes a new record.
        bob = self.start("bob", "--mine", 1, "--hash-rate", 60)
        height = bob.height()
        bob.wait_for_height(height + 3)
        self.call(bob, "setmining", 0)
        state = self.state(bob)
        bob.kill()
        shutil.rmtree(bob.folder / "data")
        report = self.assert_replays_to("bob.bzr.2", state, *KILLED)
        self.assert_replays_to("bob.bzr", states[1], *KILLED)
        self.assertIn("intact", self.run_good("verify", "bob.bzr.2.store"))

    def test_a_replay_prints_a_summary_and_a_trace(self):
        alice = self.start("alice", "--mine", 1, "--hash-rate", 200)
        alice.wait_for_height(3)
        self.assertEqual(alice.stop(), 0)
        text = self.run_good("replay", "alice.bzr")
        for line in ("network       local", "recorded      2", "waiting       0 payments",
                     "the node stopped normally", "every event had the recorded result"):
            self.assertIn(line, text)
        trace = self.run_good("replay", "alice.bzr", "--trace", "--until", 3)
        self.assertRegex(trace, r"(?m)^1 \d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6} started$")
        self.assertIn("mining switched on", trace)
        self.assertIn("    mines job 1 on ", trace)
        self.assertRegex(trace, r"events +3 in")
        self.assertIn("not reached", trace)

    def test_a_record_contains_no_secret(self):
        alice = self.start("alice", "--mine", 1, "--hash-rate", 200)
        alice.wait_for_height(2)
        alice.stop()
        alice = self.start("alice")
        alice.stop()
        records = [path for path in self.folder.glob("alice.bzr*") if path.is_file()]
        records += [path for path in self.folder.glob("alice.bzr*/**/*") if path.is_file()]
        self.assertGreater(len(records), 3)
        keys = [(alice.folder / "data" / name).read_bytes().strip() for name in ("miner.key", "identity.key")]
        for record in records:
            held = record.read_bytes()
            for key in keys:
                self.assertNotIn(key, held)
                self.assertNotIn(bytes.fromhex(key.decode()), held)

    def test_damaged_and_missing_records_are_refused(self):
        alice = self.start("alice", "--mine", 1, "--hash-rate", 200)
        alice.wait_for_height(3)
        alice.stop()
        whole = (self.folder / "alice.bzr").read_bytes()
        (self.folder / "torn.bzr").write_bytes(whole[:-1])
        self.assertIn("its last bytes are incomplete", self.run_good("replay", "torn.bzr"))
        damaged = bytearray(whole)
        damaged[len(whole) // 2] ^= 1
        (self.folder / "damaged.bzr").write_bytes(damaged)
        self.assert_refused(INPUT, "damaged at byte", "replay", "damaged.bzr")
        self.assert_refused(INPUT, "not a node's record", "replay", "password")
        self.assert_refused(ENVIRONMENT, "cannot read nothing.bzr", "replay", "nothing.bzr")
        nowhere = bezant("replay", "alice.bzr", folder=self.folder, env={**os.environ, "TMPDIR": "/nowhere"})
        self.assertEqual(nowhere.returncode, ENVIRONMENT)
        self.assertIn("where temporary files go", nowhere.stderr)
        self.start("alice").stop()
        shutil.rmtree(self.folder / "alice.bzr.2.store")
        self.assert_refused(INPUT, "there is no store in", "replay", "alice.bzr.2")


if __name__ == "__main__":
    unittest.main()
