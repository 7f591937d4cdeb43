#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Ten nodes on ten hosts agree, over links that delay, stall and break, and after a partition."""
import os
import random
import subprocess
import sys
import time
import unittest
from pathlib import Path

from support import hosts
from support.club_folders import FOUNDING, ClubFolderTest
from support.nodes import Node, wait_until
from support.program import SOURCE, ProgramTest
from support.wallet_nodes import rpc_result

PORT = 7000
# A minute lets the delay between dials reach its maximum. BEZANT_SEEDS below 100 shortens it in proportion.
PARTITION_SECONDS = 60 * min(1, int(os.environ.get("BEZANT_SEEDS", 100)) / 100)
LINK_PATIENCE_SECONDS = 240
SIDES = ({0, 1, 2, 6, 7}, {3, 4, 5, 8, 9})
# Hashes per second of each node. The ten find a block about every four seconds, which reaches all in half a second.
HASH_RATE = 250


def edges():
    text = (SOURCE / "data" / "ten_participants.edges").read_text()
    rows = [list(map(int, line.replace(":", ",").split(","))) for line in text.splitlines() if line[:1].isdigit()]
    return [(low, high) for low, *neighbours in rows for high in neighbours if low < high]


@unittest.skipUnless(hosts.can_be_made(), "we may not create network namespaces on this machine")
class HostsTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.data = self.folder / "nodes"
        # `bezant up` creates a network whose nodes have wallets with money.
        self.run_good("up", "--rounds", "1", "--data", self.data, "--set", "mining.hash_rate=20000")
        self.hosts = hosts.Hosts(10)
        self.addCleanup(self.hosts.remove)
        self.folders = sorted(path for path in self.data.iterdir() if path.is_dir())
        self.links = self.start_links()
        self.nodes = [self.start_node(number) for number in range(10)]
        self.owner = [self.call(number, "getnewaddress") for number in range(10)]
        for number in range(10):
            self.call(number, "walletpassphrase", "classroom", 100_000)

    def start_links(self):
        words = [f"{low}:{high}:{self.hosts.gate(low)}:{self.port(low, high)}:{self.hosts.address(high)}:{PORT}"
                 for low, high in edges()]
        process = subprocess.Popen([*self.hosts.inside(self.hosts.switch), sys.executable,
                                    str(Path(__file__).parent / "support/bad_links.py"), *words],
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(process.communicate)
        self.assertEqual(process.stdout.readline(), "ready\n")
        return process

    @staticmethod
    def port(low, high):
        return 8000 + 10 * low + high

    def tell_links(self, *words):
        self.links.stdin.write(" ".join(map(str, words)) + "\n")
        self.links.stdin.flush()
        self.assertEqual(self.links.stdout.readline(), "done\n")

    def start_node(self, number):
        folder = self.folders[number]
        dials = [word for low, high in edges() if low == number
                 for word in ("--connect", f"{self.hosts.gate(low)}:{self.port(low, high)}")]
        with (folder / "node.output").open("ab") as output:
            process = subprocess.Popen(
                [*self.hosts.inside(self.hosts.name(number)), os.environ["BEZANT"], "node",
                 "--network", str(self.data / "network.bzt"), "--data", str(folder),
                 "--wallet", str(folder / "wallet.bzw"), "--listen", f"{self.hosts.address(number)}:{PORT}",
                 "--rpc-listen", "127.0.0.1:0", "--outbound", "0", "--hash-rate", str(HASH_RATE),
                 "--log-file", str(folder / "node.log"), *dials],
                stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def call(self, number, *words):
        result = subprocess.run(
            [*self.hosts.inside(self.hosts.name(number)), os.environ["BEZANT"], "rpc",
             "--data", str(self.folders[number]), "--wait", "60", *map(str, words)],
            capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
        self.assertEqual(result.returncode, 0, result.stderr)
        return rpc_result(result.stdout)

    def mine(self, threads):
        for number in range(10):
            self.call(number, "setmining", threads)

    def tip(self, number):
        """Hash and height of the tip from the node's log. Calls to all nodes would take longer than a block."""
        return Node.TIP.findall((self.folders[number] / "node.log").read_text())[-1]

    def tips(self, numbers=range(10)):
        return {self.tip(number)[0] for number in numbers}

    def heights(self):
        return {int(self.tip(number)[1]) for number in range(10)}

    def wait(self, is_so, what):
        wait_until(is_so, what, patience=LINK_PATIENCE_SECONDS, poll=0.05)

    def pay(self, choice):
        """Makes four random payments, and returns their ids."""
        payers = choice.sample(range(10), 4)
        return [self.call(payer, "sendtoaddress", self.owner[(payer + choice.randint(1, 9)) % 10], "0.25")
                for payer in payers]

    def mine_and_agree(self):
        """Lets all mine until the longest chain has grown, and waits until all have one as long. A block on demand ends a tie."""
        before = max(self.heights())
        self.mine(1)
        self.wait(lambda: max(self.heights()) > before, f"a block above {before}")
        self.mine(0)
        longest = max(self.call(number, "getblockcount") for number in range(10))
        self.wait(lambda: self.heights() == {longest}, f"all reach block {longest}")
        if len(self.tips()) > 1:
            self.agree_on_block_of(0)

    def agree_on_block_of(self, number):
        [block] = self.call(number, "generatetoaddress", 1, self.owner[number])
        self.wait(lambda: self.tips() == {block}, f"agreement on the block of node {number}")

    def pay_and_agree(self, choice):
        """Makes payments, and mines until all of them are in blocks. A broken link can keep a payment from some nodes,
        so a node that still has one then makes a block on demand."""
        payments = self.pay(choice)
        self.mine_and_agree()
        while holders := [number for number in range(10) if self.call(number, "getrawmempool")]:
            self.agree_on_block_of(holders[0])
        items = [item for number in range(10) for item in self.call(number, "listtransactions", 1000)]
        for payment in payments:
            self.assertTrue(any(item["txid"] == payment and item["confirmations"] > 0 for item in items), payment)

    def test_ten_hosts_agree_over_bad_links_and_after_a_partition(self):
        choice = random.Random(1)
        for _ in range(2):
            self.pay_and_agree(choice)
        self.part_and_heal()
        self.pay_and_agree(choice)
        for number in range(10):
            self.call(number, "stop")
        for number, node in enumerate(self.nodes):
            self.assertEqual(node.wait(60), 0)
            self.assertIn("intact", self.run_good("verify", self.folders[number]))

    def part_and_heal(self):
        """Splits the network in two halves that both mine, until they have different chains. Then heals it."""
        self.tell_links("part", *SIDES[0])
        before = max(self.heights())
        self.mine(1)
        begun = time.monotonic()
        self.wait(lambda: time.monotonic() - begun > PARTITION_SECONDS and min(self.heights()) > before,
                  "each side finds blocks of its own")
        self.assertTrue(self.tips(SIDES[0]).isdisjoint(self.tips(SIDES[1])), "the two sides have different chains")
        self.tell_links("heal")
        self.mine_and_agree()


@unittest.skipUnless(hosts.can_be_made(), "we may not create network namespaces on this machine")
class PlainHttpTest(ClubFolderTest):
    def test_a_new_club_serves_only_private_addresses_and_its_subnet_until_its_founder_agrees(self):
        world = hosts.Hosts(1)
        self.addCleanup(world.remove)
        for namespace, *words in ((world.name(0), "addr", "add", "203.0.113.20/24", "dev", "h0"),
                                  (world.switch, "addr", "add", "203.0.113.1/24", "dev", "s0"),
                                  (world.switch, "addr", "add", "198.51.100.7/32", "dev", "lo"),
                                  (world.name(0), "route", "add", "default", "via", "203.0.113.1")):
            hosts.ip("-n", namespace, *words)
        asking = ("import http.client, sys; c = http.client.HTTPConnection('203.0.113.20', 7434, source_address=(sys.argv[1], 0));"
                  "c.request('GET', '/invitation'); print(c.getresponse().status)")

        def status_for(client):
            words = [*world.inside(world.switch), sys.executable, "-c", asking, client]
            return subprocess.run(words, capture_output=True, text=True, check=False).stdout.strip()

        for flags, far in ((), "403"), (("--", "--plain-http", "all"), "200"):
            words = [os.environ["BEZANT"], "club", "chess", *FOUNDING, "--password-file", "password", *flags]
            with subprocess.Popen([*world.inside(world.name(0)), *words], cwd=self.folder, env=self.place("ada"),
                                  stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as club:
                try:
                    wait_until(lambda: status_for(world.gate(0)) == "200", "a private address is served", poll=0.2)
                    self.assertEqual([status_for("203.0.113.1"), status_for("198.51.100.7")], ["200", far])
                finally:
                    club.terminate()


if __name__ == "__main__":
    unittest.main()
