#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Members' machines join a club from its invitation, with the commands of docs/start-network.md."""
import json
import os
import re
import shutil
import subprocess
import sys
import unittest
import urllib.request
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, SERVING, invitation_of, url_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import ENVIRONMENT, INPUT, USAGE  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402

LOOPBACK = ("--listen", "127.0.0.1:0", "--rpc-listen", "127.0.0.1:0", "--serve-wallets", "127.0.0.1:0")
# Shorter than the minute after which nodes of a mined network dial each other again.
REDIAL_PATIENCE = 30


class MachinesTest(ClubTest):
    def machine(self, name, *flags, **options):
        node = Node(self.folder / name, *flags, cwd=self.folder, **options)
        self.addCleanup(node.kill)
        invitation_of(node)
        return node

    def founder(self):
        (self.folder / "password").write_text("correct horse\n")
        self.run_good("network", "create", "club.toml", "--owner", "ada.bzw=1000", "--signer", "ada.key", *PASSWORD)
        return self.machine("ada", "--network", "club.toml", "--sign", "ada.key", "--wallet", "ada.bzw", *SERVING)

    def member(self, name, invitation, **options):
        return self.machine(name, "--join", invitation, "--serve-wallets", "127.0.0.1:0", **options)

    def key_of(self, node):
        return node.wait_for(r"Key of this machine: (\w{64})")[1]

    def wait_for_peers(self, nodes):
        """Waits until each is connected to all others, and to nobody else."""
        wait_until(lambda: all(self.ask(node, "getconnectioncount") == len(nodes) - 1 for node in nodes),
                   "all are connected", REDIAL_PATIENCE, poll=0.1)


class Club(MachinesTest):
    def test_a_retyped_payment_that_includes_its_fee_was_paid_twice(self):
        ada = self.founder()
        self.join(ada)
        self.assertEqual(ada.stop(), 0)
        ada = self.machine("ada", "--network", "club.toml", "--wallet", "ada.bzw", *SERVING)
        order = ("wallet", "send", self.mia, 2, "--fee-included", "--json", "--data", ada.folder / "data", *PASSWORD)
        self.run_good(*order)
        self.assert_refused(USAGE, "--despite repeat", *order)
        self.assert_refused(USAGE, "--despite repeat", *(word for word in order if word != "--fee-included"))

    def test_the_club_outlives_its_founder(self):
        ada = self.founder()
        invitation = invitation_of(ada)
        ben, cy, dee = (self.member(name, invitation) for name in ("ben", "cy", "dee"))
        self.wait_for_peers([ada, ben, cy, dee])
        self.join(ben)
        self.pay(ada, 20, height=1)
        keys = [node.wait_for(r"runs: bezant signers add (\w{64})")[1] for node in (ben, cy, dee)]
        self.at(ada, "signers", "add", *keys, "--yes")
        self.wait_for(ben, may_fail=1)
        # Ben's links name Ada's page, so the wallet has her server, and learns the new signers' from it.
        wait_until(lambda: self.run_good("wallet", "servers", "--wallet", "mia.bzw").count("http://") == 4, "all servers")

        ada.kill()
        self.wait_for_peers([ben, cy, dee])
        self.run_good("wallet", "send", self.mia, 1, "--wallet", "mia.bzw", *PASSWORD)
        self.wait_for(dee, blocks=3)

        # Cy comes back at a new port, so she must dial the others.
        cy.kill()
        cy = self.member("cy", invitation)
        self.assertEqual(self.key_of(cy), keys[1])
        self.wait_for_peers([ben, cy, dee])
        # Dee loses her store, and with it all addresses, so the others must dial her.
        dee.kill()
        shutil.rmtree(self.folder / "dee/data/store")
        dee = self.member("dee", invitation, listen=dee.address)
        self.wait_for_peers([ben, cy, dee])
        self.run_good("wallet", "send", self.mia, 2, "--wallet", "mia.bzw", *PASSWORD)
        self.wait_for(dee, blocks=4)

    def test_a_machine_joins_although_the_first_server_of_its_invitation_is_off(self):
        ada = self.founder()
        ben = self.member("ben", invitation_of(ada))
        self.at(ada, "signers", "add", self.key_of(ben), "--yes")
        wait_until(lambda: "servers=" in self.ask(ada, "getinvitation")["invitation"], "it names Ben's server")
        invitation = self.ask(ada, "getinvitation")["invitation"]
        self.wait_for(ben, blocks=1)
        ada.kill()
        self.wait_for(self.member("cy", invitation), blocks=1)

    def test_only_a_new_node_accepts_a_forced_handover_by_its_invitation(self):
        ada = self.founder()
        ben, cy = (self.member(name, invitation_of(ada)) for name in ("ben", "cy"))
        self.join(ada)
        self.pay(ada, 1)
        self.wait_for(ben, blocks=1)
        ben.stop()
        self.pay(ada, 2)
        self.wait_for(cy, blocks=2)
        ada.kill()
        cy.stop()
        ben = self.member("ben", invitation_of(ada))
        self.keys = {"ben": self.key_of(ben)}
        epoch = self.force(ben, "ben")
        invitation = ben.wait_for(rf"Invitation for wallets: (\S+epoch={epoch}\S*)")[1]

        self.wait_for(self.member("dee", invitation), epoch=epoch, blocks=2)
        cy = self.machine("cy", "--join", invitation, "--serve-wallets", "127.0.0.1:0", "--connect", ben.address)
        astray = self.member("eve", invitation.replace(epoch, "0" * 32))
        wait_until(lambda: self.ask(cy, "getconnectioncount") > 0, "Cy has a peer")
        cy.wait_for(rf"warn.*lacks the epoch {epoch}")
        self.assertEqual(len(self.ask(cy, "getblock", self.at(cy, "rpc", "getbestblockhash").strip())["tx"]), 2)
        self.assertNotEqual(self.ask(cy, "getsigninginfo")["epoch"], epoch)
        astray.wait_for(r"warn.*lacks the epoch 0{32}")

    def test_a_configuration_joins_and_commands_find_the_default_folder(self):
        ada = self.founder()
        (self.folder / "node.toml").write_text(f'join = "{invitation_of(ada)}"\n')
        home = {**os.environ, "HOME": str(self.folder)}
        home.pop("BEZANT_DATA", None)
        keys = set()
        for _ in range(2):
            with subprocess.Popen([os.environ["BEZANT"], "node", "--config", "node.toml", "--until-input-ends", *LOOPBACK],
                                  cwd=self.folder, env=home, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                  stderr=subprocess.DEVNULL) as node:
                keys.add(re.fullmatch(r"Key of this machine: (\w{64})\n", node.stdout.readline())[1])
                wait_until(lambda: list(self.folder.glob(".bezant/*/rpc.address")), "it answers calls")
                self.assertEqual({json.loads(self.run_good("rpc", "getsigninginfo", env=home))["key"]}, keys)
            ada.kill()

    def test_a_mined_network_gets_a_follower_that_serves_wallets(self):
        self.run_good("network", "create", "mined.toml", "--block-seconds", 1, "--hash-rate", 100)
        ada = self.machine("ada", "--network", "mined.toml", "--only-node", "--mine", 1, *SERVING)
        ben = self.member("ben", invitation_of(ada))
        wait_until(lambda: self.ask(ben, "getblockcount") > 0, "a block", poll=0.1)
        self.assertNotIn("signers add", ben.log())
        self.assertFalse((self.folder / "ben/data/signer.key").exists())


class Refusals(MachinesTest):
    def assert_no_join(self, code, message, invitation, *flags, data="new"):
        self.assert_refused(code, message, "node", "--join", invitation, "--data", data, *LOOPBACK, *flags)
        self.assertFalse((self.folder / "new").exists())

    def test_wrong_links_flags_and_folders(self):
        ada = self.founder()
        invitation, url = invitation_of(ada), url_of(ada)
        self.assert_no_join(USAGE, "names no network", url)
        self.assert_no_join(USAGE, "names no server", invitation[len(url) + 1:])
        self.assert_no_join(USAGE, "damaged at 'network'", invitation[:invitation.index("network=") + 20])
        self.assert_no_join(INPUT, "serves another network", f"{url}/#network={'0' * 16}")
        self.assert_no_join(USAGE, "so does --network", invitation, "--network", "club.toml")
        self.assert_no_join(USAGE, "leave out --only-node", invitation, "--only-node")
        local = self.machine("local", *SERVING)
        self.assert_no_join(INPUT, "has no network file", invitation_of(local))
        local.stop()
        self.assert_no_join(INPUT, "belongs to the network local", invitation, data="local/data")
        self.assertEqual(list(self.folder.glob("local/data/signer.key*")), [])
        ada.stop()
        self.assert_no_join(ENVIRONMENT, f"{url} does not answer", invitation)

    def test_a_server_tells_only_its_network_and_needs_a_node_that_listens(self):
        ada = self.founder()
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(url_of(ada) + "/join", data=b"") as reply:
            self.assertEqual(reply.read().decode(), f"{ada.address}\n{(self.folder / 'club.toml').read_text()}")
        with subprocess.Popen([os.environ["BEZANT"], "node", "--network", "club.toml", "--data", "deaf", "--no-listen",
                               "--no-rpc", "--until-input-ends", *SERVING], cwd=self.folder, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as deaf:
            invitation = deaf.stdout.readline().split()[-1]
            self.assert_no_join(ENVIRONMENT, "does not listen for peers", invitation)
            self.wait_for_peers([ada, self.machine("ben", "--join", invitation, "--connect", ada.address, *SERVING)])


if __name__ == "__main__":
    unittest.main()
