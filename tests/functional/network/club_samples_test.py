#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The club that `bezant club` of 5295e556 has written opens whole, and goes on. tests/samples/README.md tells its story."""
import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from samples_test import SignedClub  # noqa: E402
from support.light_wallets import PASSWORD  # noqa: E402
from support.nodes import Node  # noqa: E402
from support.program import INPUT, bezant  # noqa: E402

ADA, MIA = "--data node", "--wallet mia.bzw"
SERVERS = [f"http://127.0.0.1:{port}" for port in range(17440, 17444)]


class ClubNode(Node):
    """A running `bezant club NAME` on free ports. Its home is `folder`."""

    def __init__(self, folder, name, flags, node_flags):
        self.log_path = folder / f"{name}.log"
        ports = [word for flag in ("--listen", "--rpc-listen", "--serve-wallets") for word in (flag, "127.0.0.1:0")]
        with self.log_path.open("wb") as log:
            self.process = subprocess.Popen([os.environ["BEZANT"], "club", name, *flags, "--", *ports, *node_flags], cwd=folder,
                                            env=os.environ | {"HOME": str(folder)}, stdin=subprocess.DEVNULL, stdout=log,
                                            stderr=log)


class ClubOf5295e556(SignedClub):
    commit = "5295e556"

    def start_club(self, *names):
        """Starts these signers. Those who have only the files of a signer join by the sample's invitation, at the first node."""
        nodes = []
        for name in names:
            joining = [] if (self.folder / name / "network.toml").exists() else ["--join", self.invitation]
            node = ClubNode(self.folder, name, joining, [word for peer in nodes for word in ("--connect", peer.address)])
            self.addCleanup(node.kill)
            node.address = node.wait_for(r"listening at (\S+)")[1]
            if not nodes:
                links = self.call(name, "getinvitation")  # that of a machine that has joined names the founder's old port
                self.server = (links["others"] or [links["invitation"]])[0].partition("/#")[0]
                self.invitation = f"{self.server}/#{self.links['invitation'].partition('#')[2]}"
            nodes.append(node)
        for name in names:
            self.wait_for(name, state="up_to_date", stop="none", blocks=self.height)
        return nodes

    def wallet(self, words, *more):
        return self.json_of(f"wallet {words}", *more, "--json", *PASSWORD)

    def pay(self, words, *more):
        """Runs a command that must make one block."""
        self.wallet(words, *more)
        self.height += 1
        self.wait_for("node", blocks=self.height)

    def assert_released(self, wallet, *commands):
        for command in commands:
            words = f"wallet {command} --json {wallet}"
            # A link names the server, and the two texts are the program's own words.
            released = json.loads(json.dumps(self.answers[words]), object_hook=lambda members: {
                name: value for name, value in members.items()
                if name != "link" and value not in ("as a first owner", "#used voucher")})
            self.assert_contains(self.json_of(words), released, words)

    def txid_of(self, wallet, note):
        return next(row["txid"] for row in self.answers[f"wallet statement --json {wallet}"] if row["note"] == note)

    def test_the_folders_start_with_their_chain_and_pending_changes_and_sign_further_blocks(self):
        for name, block in ("node", self.chain[-1]), ("ben", self.chain[-2]):
            self.assertEqual(self.json_of(f"verify {name} --json")["tip"], block["hash"])
        ada, *_ = self.start_club("node", "ben", "cy")
        for height, block in enumerate(self.chain):
            self.assert_contains(self.block("cy", height), block, f"block {height}")
        info, released = self.call("node", "getsigninginfo"), self.answers["rpc --data node getsigninginfo"]
        self.assert_contains(info, {name: released[name] for name in ("epoch_id", "signers", "rounds", "key")}, "signing")
        self.assert_contains(info["changes"], [{name: released["changes"][0][name] for name in ("signers", "awaited")}], "notes")
        self.pay(f"send Zoë 1 --despite unconfirmed {ADA}")
        self.assertCountEqual(self.block("node", self.height)["signed_by"], [self.keys[name] for name in ("ada", "ben", "cy")])

        self.assert_refused(INPUT, "lacks approvals", "signers", "submit", "next.bzh", "--data", "node")
        self.run_good("signers", "approve", "next.bzh", "cy/signer.key", "--yes")
        self.run_good("signers", "submit", "next.bzh", "--data", "node")
        self.wait_for("ben", signers=[self.keys["ada"], self.keys["ben"]], rounds=True)
        self.assertEqual(ada.stop(), 0)
        self.run_good("verify", "node")

    def test_the_records_bring_back_the_sealed_block_that_no_store_has(self):
        self.start_club("ben", "cy", "dee")
        self.assert_contains(self.block("ben", self.height), self.chain[-1], "the block of the records")

    def test_the_treasurer_has_her_books_and_pays_nothing_twice(self):
        self.start_club("node", "ben", "cy")
        self.assert_released(ADA, "balance", "statement", "requests", "members")
        again = self.wallet(f"send Mia 10 --idempotency-key top-up {ADA}")
        self.assert_contains(again, {"repeated": True, "txid": self.txid_of(ADA, "Top-up")}, "top-up")
        self.assertTrue(self.wallet(f"refund {self.txid_of(ADA, 'Beer')} {ADA}")["repeated"])
        self.assertEqual(self.wallet(f"send --table expenses.csv --run May {ADA}")["txids"], [])
        for each, link in zip(self.wallet(f"vouchers members.csv {ADA}"), self.links["vouchers"].values(), strict=True):
            self.assertIn(link.rpartition("&")[2], each["link"])  # the field `voucher`
        self.assert_released(ADA, "balance", "statement", "requests", "members")
        self.assertEqual([each["taken_back"] for each in self.wallet(f"take-back --all {ADA}")], [False, False, True])

    def test_the_club_gets_its_register_and_its_vouchers_and_links_stay_valid(self):
        self.start_club("node", "ben", "cy")
        debts = {each["name"]: [debt["amount"] for debt in each["owes"]] for each in self.wallet(f"members {ADA}")}
        self.pay(f"register --yes --cash 50 {ADA}")
        self.wallet("create nora.bzw --server", self.invitation)
        self.wallet(f"hand-over --yes {ADA}", self.wallet("take-over --wallet nora.bzw")["code"])
        self.height += 2
        self.wait_for("node", blocks=self.height)
        nora = "--wallet nora.bzw"
        members = self.wallet(f"members {nora}")
        self.assertEqual({each["name"]: [debt["amount"] for debt in each["owes"]] for each in members}, debts)
        self.assertEqual(self.wallet(f"send --table expenses.csv --run May {nora}")["txids"], [])
        self.assertEqual([each["link"].rpartition("&")[2] for each in self.wallet(f"vouchers members.csv {nora}")],
                         [self.links["vouchers"]["open"].rpartition("&")[2]])
        self.assertEqual([each["note"] for each in self.wallet(f"bar {nora}")["signs"]], ["Beer"])
        self.wallet("create new.bzw --server", self.invitation)
        self.pay("redeem --wallet new.bzw", self.links["vouchers"]["open"])
        self.pay("send --wallet new.bzw", self.links["requests"]["duesOfJoerg"])
        self.assertEqual([each["name"] for each in self.wallet(f"members {nora}") if each["owes"]], ["Zoë"])

    def test_the_light_wallet_has_its_servers_and_its_books_and_pays_only_what_is_open(self):
        requests = self.links["requests"]
        self.run_good("wallet", "servers", "mia.bzw", *(f"--remove={url}" for url in SERVERS))  # it fails for an unknown one
        known = json.loads(bezant("wallet", "history", "--json", "mia.bzw", folder=self.folder).stdout)  # it is not up to date
        self.assertEqual({(each["txid"], each["status"]) for each in known},
                         {(row["txid"], row["status"]) for row in self.answers[f"wallet statement --json {MIA}"]})
        self.start_club("node", "ben", "cy")
        self.run_good("wallet", "servers", "mia.bzw", "--server", self.server)
        for order in [requests["duesOfMia"]], [requests["standingOfPhone"], "--idempotency-key", "cake"]:
            self.assertTrue(self.wallet(f"send {MIA}", *order)["repeated"])
        self.assert_released(MIA, "balance", "statement", "requests")
        self.pay(f"send {MIA}", requests["bar"])
        self.pay(f"send {ADA}", requests["anyAmountOfMia"], 7)
        for name, payee, received in ("bar", ADA, 4.5), ("anyAmountOfMia", MIA, 7):
            listed = self.json_of(f"wallet requests --json {payee}")
            self.assertEqual([each["received"] for each in listed if each["address"] in requests[name]], [received])

    def test_a_new_member_redeems_the_open_voucher_and_pays_his_dues(self):
        self.start_club("node", "ben", "cy")
        self.wallet("create new.bzw --server", self.invitation)
        self.pay("redeem --wallet new.bzw", self.links["vouchers"]["open"])
        self.pay("send --wallet new.bzw", self.links["requests"]["duesOfJoerg"])
        self.assertEqual(self.wallet("balance --wallet new.bzw")["mine"]["trusted"], 10)
        members = {each["name"]: each for each in self.wallet(f"members {ADA}")}
        self.assertEqual(members["Jörg"]["address"], self.wallet("address new.bzw")["address"])
        self.assertEqual([name for name, each in members.items() if each["owes"]], ["Zoë"])


if __name__ == "__main__":
    unittest.main()
