#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""One wallet file, named in one way, has one set of records: by its node, and by a server."""
import json
import shutil
import sqlite3
import sys
import unittest
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, SERVING, LightWalletTest, url_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import ENVIRONMENT, INPUT, bezant  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402

SAMPLES = Path(__file__).resolve().parents[2] / "samples/28a4b0d"


class OneWalletTest(LightWalletTest):
    def json(self, *words, **options):
        return json.loads(self.mia(*words, "--json", **options).stdout)

    def start_her_node(self):
        node = self.start("mia", "--connect", self.ada.address)
        self.agree(self.ada, node)
        return node

    def test_keys_notes_and_requests_are_the_same_by_node_and_by_server(self):
        orders = [("send", STRANGER, 1, "--idempotency-key", key, "--note", key, *PASSWORD) for key in ("May", "June")]
        paid = [self.json(*orders[0], "--server", self.url)]
        requests = [self.json("request", "--amount", 2, "--note", "dues of Ben")]
        self.mine()
        node = self.start_her_node()
        self.assertEqual(self.json(*orders[0]), paid[0] | {"repeated": True})
        paid.append(self.json(*orders[1]))
        requests.append(self.json("request", "--amount", 2, "--note", "dues of Cy"))
        self.assertTrue(requests[1]["link"].startswith(self.url))
        wait_until(lambda: self.mempool() == [paid[1]["txid"]], "her node has sent the second order")
        self.json("send", requests[0]["link"], wallet="ada.bzw")
        self.json("send", requests[1]["link"], 1, wallet="ada.bzw")
        self.mine()
        self.agree(self.ada, node)
        table = self.mia("history", "--csv").stdout
        for text in "May", "June", "dues of Ben", "dues of Cy":
            self.assertIn(text, table)
        self.assertEqual([each["state"] for each in self.json("requests")], ["paid_in_part", "paid"])
        node.kill()
        self.assertEqual(self.json(*orders[1]), paid[1] | {"repeated": True})
        self.assertEqual((self.mia("history", "--csv").stdout, self.mempool()), (table, []))
        self.assertRegex(self.mia("requests").stdout, r'2.00 BZT  once +paid in part, 1.00 received  "dues of Cy"')

    def test_a_link_is_paid_as_often_as_it_says(self):
        self.mia("balance", "--server", self.url)
        for payee, payer in ("ada.bzw", "mia.bzw"), ("mia.bzw", "ada.bzw"):
            once, standing = (self.json("request", "--amount", 0.5, *kind, wallet=payee)["link"] for kind in ([], ["--standing"]))
            links = once, once, once.replace("&kind=once", ""), standing, standing
            self.assertEqual([self.json("send", link, *PASSWORD, wallet=payer)["repeated"] for link in links],
                             [False, True, False, False, False])
            self.assertIn("has paid this request", self.mia("prepare", once, 0.5, "p.bzu", wallet=payer, code=INPUT).stderr)
            self.mine()
            self.assertEqual([each["state"] for each in self.json("requests", wallet=payee)], ["paid_more_than_once"] * 2)

    def test_a_second_device_hands_out_no_address_of_the_first(self):
        self.assertEqual(self.restore("laptop.bzw", self.url).returncode, 0)
        addresses = [self.json("request", "--server", self.url)["address"] for _ in range(3)]
        self.ask(self.ada, "sendtoaddress", addresses[0], 1)
        self.mine()
        self.assertNotIn(self.json("request", wallet="laptop.bzw")["address"], addresses)

    def test_a_recovered_wallet_skips_the_requests_since_its_backup(self):
        self.mia("request", "--server", self.url)
        self.assertEqual(self.json("backup", "copy")["requests"], 1)
        later = [self.json("request")["address"] for _ in range(3)]
        self.mia("recover", "copy", wallet="new.bzw")
        self.assertNotIn(self.json("request", wallet="new.bzw")["address"], later)

    def test_a_recovered_wallet_with_the_old_gap_limit_skips_beyond_ten_open_requests(self):
        self.run_good("wallet", "create", "old.bzw", "--network", "local", "--gap-limit", 20, *PASSWORD)
        for _ in range(10):
            self.mia("request", "--server", self.url, wallet="old.bzw")
        self.mia("backup", "copy", wallet="old.bzw")
        later = [self.json("request", wallet="old.bzw")["address"] for _ in range(3)]
        self.mia("recover", "copy", wallet="new.bzw")
        self.assertNotIn(self.json("request", wallet="new.bzw")["address"], later)

    def test_a_wallet_with_the_old_gap_limit_says_that_it_may_miss_money(self):
        self.words = self.run_good("wallet", "create", "old.bzw", "--network", "local", "--gap-limit", 20, *PASSWORD)
        self.restore("new.bzw", self.url)
        self.ask(self.ada, "sendtoaddress", self.json("request", wallet="new.bzw")["address"], 9)
        self.mine()
        self.assertIn("may miss money", self.mia("balance", "--server", self.url, wallet="old.bzw").stderr)
        self.assertEqual(len({self.json("request", wallet="old.bzw")["address"] for _ in range(21)}), 21)
        self.assertEqual(self.spendable(*PASSWORD, wallet="old.bzw"), 9)

    def test_a_request_needs_a_server(self):
        self.mia("balance", "--server", self.url)
        self.ada.stop()
        self.mia("request", code=ENVIRONMENT)

    def test_a_lost_database_does_not_have_a_key_paid_again(self):
        order = ("send", STRANGER, 1, "--idempotency-key", "May", "--server", self.url, *PASSWORD)
        paid = self.json(*order)["txid"]
        (self.folder / "mia.bzw.db").unlink()
        self.assertIn(f"wallet comment {paid}", self.mia(*order, code=INPUT).stderr)
        self.mia("comment", paid, "April")
        self.assertFalse(self.json(*order)["repeated"])

    def test_a_database_beside_the_wallet_does_not_hide_that_in_the_folder_of_its_node(self):
        node = self.start_her_node()
        first, owner = self.json("request")["address"], self.ask(node, "getaddressinfo", self.address)["owner"]
        node.stop()
        (self.folder / "mia.bzw.db").rename(node.folder / f"data/wallet-{owner[:16]}.db")
        second = self.json("request", "--server", self.url)["address"]
        self.start_her_node()
        self.assertEqual([each["address"] for each in self.json("requests")], [second, first])

    def test_every_command_takes_the_flag_at_any_place(self):
        self.mia("balance", "--server", self.url)
        self.mia("create", "--network", "local", *PASSWORD, wallet="new.bzw")
        for words in (["backup", "copy"], ["recover", "copy"], ["export", "watch.bzw"], ["gap-limit", 500, *PASSWORD],
                      ["password", *PASSWORD, "--new-password-file", "password"], ["sign-message", self.address, "hi", *PASSWORD],
                      ["prepare", STRANGER, 1, "p.bzu"], ["sign", "p.bzu", "p.hex", "--yes", *PASSWORD], ["submit", "p.hex"]):
            self.mia(*words)
        for name in "show", "address", "balance", "history", "requests", "servers", "rescan":
            self.json(name)
            self.run_good("wallet", name, "mia.bzw")
        self.assertEqual(self.json("balance").keys(), self.json("balance", wallet="ada.bzw").keys())


class ReleasedStoresTest(WalletNodesTest):
    """Ada's database and her light file each have a payment with the key `rent`, and notes of their own."""

    def setUp(self):
        super().setUp()
        shutil.copytree(SAMPLES, self.folder, dirs_exist_ok=True)
        shutil.copytree(SAMPLES / "node", self.folder / "ada/data", ignore=shutil.ignore_patterns("*.key"))

    def node(self, *flags):
        node = Node(self.folder / "ada", "--network", self.folder / "club.toml", "--only-node", *SERVING, *flags)
        self.addCleanup(node.kill)
        self.ask(node, "getblockcount")
        return node

    def by_server(self):
        node = self.node()
        bezant("wallet", "servers", "ada.bzw", "--server", url_of(node), "--remove",
               json.loads((SAMPLES / "links.json").read_text())["invitation"], folder=self.folder)
        return node

    def history(self):
        return json.loads(bezant("wallet", "history", "--wallet", "ada.bzw", "--json", folder=self.folder).stdout)

    def expect_all(self):
        history = self.history()
        self.assertEqual({each["comment"] for each in history} | {own["label"] for each in history for own in each["addresses"]},
                         {"", "welcome gift", "Welcome", "May", "June", "Mia's dues"})
        rents = [each for each in history if each["comment"] in ("May", "June")]
        self.assertEqual(len(rents), 2)
        for each in rents:
            [payee] = each["counterparts"]
            again = self.run_good("wallet", "send", payee["address"], payee["amount"], "--idempotency-key", "rent", "--json",
                                  "--wallet", "ada.bzw", *PASSWORD)
            self.assertTrue(json.loads(again)["repeated"])
        return rents

    def test_they_are_merged_by_a_node_and_a_changed_note_stays(self):
        node = self.node("--wallet", self.folder / "ada.bzw")
        for each in self.expect_all():
            self.ask(node, "setcomment", each["txid"], "changed")
        node.stop()
        self.by_server()
        self.assertEqual([each["comment"] for each in self.history()].count("changed"), 2)

    def test_they_are_merged_by_a_terminal_that_fails_within_the_merge_and_after_it(self):
        with closing(sqlite3.connect(self.folder / "ada.bzw.db")) as database:
            database.execute("CREATE TRIGGER crash AFTER INSERT ON transactions BEGIN SELECT RAISE(FAIL, 'crash'); END")
            self.by_server().stop()
            self.assertEqual((self.folder / "ada.bzw.light").read_bytes(), (SAMPLES / "ada.bzw.light").read_bytes())
            database.execute("DROP TRIGGER crash")
        self.by_server().stop()
        shutil.copy(SAMPLES / "ada.bzw.light", self.folder)
        self.by_server()
        self.expect_all()

    def test_both_files_of_a_released_backup_are_merged(self):
        for file in self.folder.glob("ada.bzw*"):
            file.unlink()
        self.run_good("wallet", "recover", "ada.bzw", "ada.backup")
        (self.folder / "ada.bzw.light").unlink()
        self.node("--wallet", self.folder / "ada.bzw")
        self.expect_all()


if __name__ == "__main__":
    unittest.main()
