#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant network`, and nodes of the networks that it makes."""
import os
import re
import subprocess
import sys
import time
import unittest
from decimal import Decimal
from pathlib import Path
from unittest import mock

sys.path += map(str, list(Path(__file__).resolve().parents)[1:3])
from documents import commands_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import INPUT, SOURCE, USAGE  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402

HOSTS = SOURCE / "tools/hosts"


class OwnNetworkTest(WalletNodesTest):
    def create(self, *flags, name="club"):
        self.run_good("network", "create", f"{name}.toml", *flags)
        return self.folder / f"{name}.toml"

    def genesis_of(self, file):
        return re.search(r"genesis +(\w{64})", self.run_good("network", "show", file))[1]

    def test_three_hosts_as_the_manual_has_them(self):
        if subprocess.run([HOSTS, "one"], input=b"true", capture_output=True).returncode != 0:
            self.skipTest("we may not create network namespaces on this machine")
        first, *others = commands_of((SOURCE / "docs/node.md").read_text(), ("sh",))
        self.assertLess(len(others), 10)
        (self.folder / "tools").symlink_to(HOSTS.parent)
        (self.folder / "bezant").symlink_to(os.environ["BEZANT"])
        done = subprocess.run(first.text.split(), input="\n".join(["set -e", *(each.text for each in others)]), text=True,
                              cwd=self.folder, env={**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"},
                              capture_output=True, timeout=300)
        self.assertEqual((done.returncode, done.stdout.split()[-1:]), (0, ["1.50000000"]), done.stderr)
        self.assertRegex((self.folder / "ben.log").read_text(), "(?s)connected: to 10.77.0.1:7433.*at height 3")
        self.assertNotIn("cannot connect", (self.folder / "ada.log").read_text())
        with mock.patch.dict(os.environ, HOME=str(self.folder / "cy")):
            self.assertIn("intact", self.run_good("verify", "--network", "club.toml"))

    def test_a_laptop_with_a_new_address_does_not_wait_on_its_dead_connection(self):
        if subprocess.run([HOSTS, "one"], input=b"true", capture_output=True).returncode != 0:
            self.skipTest("we may not create network namespaces on this machine")
        self.create("--hash-rate", 1, "--peer", "ada")
        script = """for who in ada ben; do on $who "$BEZANT" node --network club.toml 2> $who.log & done
            until grep -qs up_to_date ben.log; do sleep 1; done
            on ben ip address del 10.77.0.2/24 dev eth0; on ben ip address add 10.77.0.52/24 dev eth0
            for _ in $(seq 200); do grep 'connected: from 10.77.0.52' ada.log && exit; sleep 1; done; exit 1"""
        done = subprocess.run([HOSTS, "ada", "ben"], input=script, text=True, cwd=self.folder, capture_output=True, timeout=400)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_the_time_between_blocks_returns_when_a_miner_comes_and_goes(self):
        file = self.create("--block-seconds", 600, "--hash-rate", 0.5)
        node = self.start("node", network=file)
        now = self.ask(node, "getblockchaininfo")["time"]
        self.assertLess(abs(now - time.time()), 300, "there is no backlog")

        def intervals(rate):
            """Each block takes exactly as long as this hash rate is expected to need."""
            nonlocal now
            for _ in range(150):
                interval = 2**256 / int(self.ask(node, "getblocktemplate")["target"], 16) / rate
                now += round(interval)
                self.ask(node, "setmocktime", now)
                self.ask(node, "generatetoaddress", 1, STRANGER)
                yield interval

        for rate, first in [(0.5, 600), (1, 300), (0.5, 1200)]:
            times = list(intervals(rate))
            self.assertAlmostEqual(times[0] / first, 1, delta=0.03)
            self.assertAlmostEqual(times[100] / 600, 1, delta=0.06)
            self.assertAlmostEqual(times[-1] / 600, 1, delta=0.02)

    def test_built_in_networks_keep_their_ports(self):
        for name, port in [("main", 7333), ("test", 17333), ("local", 27333), ("classroom", 37333)]:
            self.assertIn(f"{port} for peers, {port - 1} for RPC, {port - 2} for mining", self.run_good("network", "show", name))

    def test_a_fast_clock_gains_little(self):
        file = self.create("--block-seconds", 2, "--hash-rate", 1000)
        self.assertIn("may differ by 15 s", self.run_good("network", "show", file))

    def test_rewards_are_collected_with_the_fee_that_the_network_demands(self):
        node = Node(self.folder / "node", "--network", self.create("--hash-rate", 0.1, "--least-fee-rate", 9), "--mine", 1,
                    "--hash-rate", 1000)
        self.addCleanup(node.kill)
        wait_until(lambda: self.ask(node, "getblockcount") > 11, "a reward is mature")
        self.assertTrue(self.ask(node, "collectrewards", STRANGER)["txids"])

    def test_each_rule_changes_the_genesis_block_and_nothing_else_does(self):
        file = self.create("--owner", f"{STRANGER}=7", "--peer", "ada")
        text = re.sub("genesis = .*", "", file.read_text())
        changes = {"": "", '"club"': '"clue"', '"10.00"': "9.5", "= 60\n": "= 61\n", "= 24": "= 25", "bounded": "asert",
                   "= 600000000": "= 6", "= 1050000": "= 9", "= 10\n": "= 11\n", '"7.00"': "8",
                   "start = 20": "start = 2001-01-01T00:00:00+01:00 #"}
        hashes = []
        for old, new in [*changes.items(), ("ada", "ben"), ("= 7433", "= 99"), ("rate = 2", "rate = 0")]:
            self.assertIn(old, text)
            file.write_text(text.replace(old, new))
            hashes.append(self.genesis_of(file))
        self.assertEqual((len(set(hashes)), hashes[-3:]), (len(changes), hashes[:1] * 3))

    def test_wrong_files_and_flags_are_explained(self):
        file = self.create()
        text = file.read_text()
        for old, new, message in [("= 24", "= 25", "no longer those of this genesis"), ("= 24", "= 1", "from 2 to 10000"),
                                  ("port =", "prot =", "did you mean 'port'"), ("port =", "[[owner]]\nport =", "no key"),
                                  ("start =", "#", "lacks the key start"), ("bounded", "fixed", '"realtime" or "asert"'),
                                  ("peers = []", 'peers = ["a b"]', "no name or address"), ('"10.00"', '"1e9"', "subsidy")]:
            file.write_text(text.replace(old, new))
            self.assert_refused(INPUT, message, "node", "--network", file)
        file.write_text(text.replace("\n", "\r\n"), encoding="utf-16")
        self.assertIn(self.genesis_of(file), text)
        self.assert_refused(INPUT, "exists", "network", "create", file)
        for message, *flags in [("cannot be the name", "--name", "main"), ("all money", "--subsidy", 10**9),
                                ("ADDRESS=AMOUNT", "--owner", STRANGER), ("tbzt1", "--owner", "x=1")]:
            self.assert_refused(USAGE, message, "network", "create", "new.toml", *flags)

    def test_a_misspelt_key_of_an_owner_gets_its_own_line_and_a_suggestion(self):
        (self.folder / "bad.toml").write_text("[[owner]]\namount = 1\nadress = 'x'\n")
        for message in ("bad.toml:3: an owner has no key adress", "did you mean 'address'?"):
            self.assert_refused(INPUT, message, "network", "show", "bad.toml")

    def test_a_first_owner_can_pay_but_no_dust_and_not_without_a_fee(self):
        words = self.run_good("wallet", "create", "old.bzw", "--network", "test", "--password-file", "password")
        file = self.create("--owner", self.run_good("wallet", "address", "old.bzw").strip() + "=50")
        subprocess.run([os.environ["BEZANT"], "wallet", "restore", "node.bzw", "--network", file, "--password-file", "password"],
                       input=words.strip().splitlines()[-1], text=True, cwd=self.folder, check=True, capture_output=True)
        node = self.start("node", network=file)
        self.assertEqual(self.ask(node, "getbalance"), Decimal(50))
        self.ask(node, "walletpassphrase", "correct horse", 600)
        self.assert_fails("dust", node, "sendtoaddress", STRANGER, "0.00000263")
        self.assert_fails("fee_too_low", node, "sendtoaddress", STRANGER, 1, 1)
        self.ask(node, "sendtoaddress", STRANGER, "0.00000264", 1.5)


if __name__ == "__main__":
    unittest.main()
