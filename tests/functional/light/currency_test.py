#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A club's own money (docs/wallet-reference.md)."""
import os
import re
import subprocess
import signal
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.ledger_reader import tagged_hash  # noqa: E402
from support.light_wallets import PASSWORD, SERVING, invitation_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.own_money import OwnMoneyTest  # noqa: E402
from support.program import INPUT, SOURCE, USAGE  # noqa: E402
from support.wallet_nodes import STRANGER  # noqa: E402

ADA = "ada/ada"
TABLE = ("send", "--table", "t.csv")


def address_in(link):
    return re.search(r"to=(\w+)", link)[1]


class Currency(OwnMoneyTest):
    def member(self, name, amount):
        address = self.join(name)
        self.rpc("sendtoaddress", address, amount)
        self.settle()
        return address

    def request(self, name, *flags):
        return self.wallet(name, "request", *flags).stdout.strip()

    def test_twenty_buy_ten_beers_and_no_command_speaks_of_fees_or_bzt(self):
        mia = self.member("mia", 20)
        beer = self.request(ADA, "--amount", 2, "--note", "Beer", "--standing", "--sheet", "beer.html")
        for _ in range(10):
            self.wallet("mia", "send", beer)
        self.assertEqual(self.balance("mia"), 0)
        self.assertIn("at most 0.00 Pawn", self.wallet("mia", "send", beer, code=INPUT).stderr)
        self.assertIn("two decimals", self.wallet(ADA, "send", mia, "0.005", code=INPUT).stderr)
        self.assertIn("two decimals", self.wallet(ADA, "request", "--amount", "0.005", code=INPUT).stderr)
        self.write("name,amount", 'Ben,"7,50 Pawn"', "Cy,5")
        self.wallet(ADA, "vouchers", "t.csv")
        self.assertEqual(self.rpc("gettxoutsetinfo")["in_circulation"], Decimal("12.5"))
        self.restore("again", ADA)
        self.assertIn("12.50 Pawn came back", self.wallet("again", "take-back", "--all").stdout)
        self.assertEqual(self.balance(ADA), 100_000 - self.cost_of_register())
        self.assertEqual(address_in(self.request("again", "--amount", 2, "--note", "Beer", "--standing")), address_in(beer))
        self.assertIn("20.00 received", self.wallet("again", "requests").stdout)
        self.assertEqual(self.wallet("mia", "address").stdout.strip(), mia)
        self.wallet(ADA, "merge")
        for name in (ADA, "mia"):
            self.wallet(name, "history")
            self.wallet(name, "balance")
            self.assertNotRegex(self.wallet(name, "statement").stdout, r"\.\d{3}|making a block")
        self.node.stop()
        self.said = self.said.replace("amount,fee,", "") + "".join(
            self.run_good(*words) for words in (("verify", "ada/data"), ("show", "ada/data"), ("show", "ada/data", 2, "--verbose"),
                                                ("show", "ada/data", mia)))
        sheets = "".join((self.folder / name).read_text() for name in ("beer.html", "vouchers.html"))
        self.assertIn("Chess Club", sheets)
        self.assertNotRegex(self.said + sheets, r"BZT|\bfees?\b")
        self.assertIn("a payee can see", self.founding)

    def test_a_restored_wallet_knows_what_it_has_paid(self):
        mia = self.member("mia", 20)
        self.write("name", "Mia")
        dues = ("--table", "t.csv", "--note", "Dues", "--amount", 5)
        self.assertIn("--run", self.wallet(ADA, "request", *dues, code=USAGE).stderr)
        june, july = (self.request(ADA, *dues, "--run", run) for run in ("June", "July"))
        first = self.listed("mia", "send", june)["txid"]
        self.wallet("mia", "send", STRANGER, 1, "--idempotency-key", "rent")
        self.settle()
        self.restore("mia", "mia")
        self.assertEqual(self.listed("mia", "send", june)["txid"], first)
        self.assertIn("pays a request only once", self.wallet("mia", "send", june, 6, code=INPUT).stderr)
        self.assertTrue(self.listed("mia", "send", STRANGER, 1, "--idempotency-key", "rent")["repeated"])
        self.assertIn("use a new key", self.wallet("mia", "send", STRANGER, 2, "--idempotency-key", "rent", code=INPUT).stderr)
        self.write("address,amount", f"{june},")
        self.assertIn("one payment", self.wallet("mia", *TABLE, "--run", "bills", code=INPUT).stderr)
        self.write("address,amount", f"{july},")
        self.wallet("mia", *TABLE, "--run", "bills")
        self.assertTrue(self.listed("mia", "send", july)["repeated"])
        self.assertEqual(self.balance("mia"), 9)
        self.restore("again", ADA)
        self.write("name", "Mia")
        asked = self.wallet("again", "request", *dues, "--run", "june")
        self.assertEqual(address_in(asked.stdout), address_in(june))
        self.assertIn("has got money", asked.stderr)

        self.write("address,amount,note", f"{mia},3,Coaching", f"{mia},3,Coaching")
        self.assertIn("--run", self.wallet(ADA, *TABLE, code=USAGE).stderr)
        for name, run, rows in ((ADA, "May", 2), ("again", "may", 0), ("again", "June", 2), (ADA, "June", 0)):
            self.assertEqual(self.listed(name, *TABLE, "--run", run, *["--despite", "repeat"] * (run == "June"))["rows"], rows)
            self.settle()
        self.write("address,amount", f"{mia},3", f"{mia},3.50")
        self.assertIn("which the table lacks", self.wallet("again", *TABLE, "--run", "May", code=INPUT).stderr)
        self.write("address,amount", f"{mia},0.50", f"{mia},3", f"{mia},3")
        self.assertEqual(self.listed("again", *TABLE, "--run", "May")["amount"], Decimal("0.5"))
        self.assertEqual(self.balance("mia"), Decimal("21.5"))

    def test_no_second_way_to_an_order_pays_it_again_or_drops_it(self):
        mia = self.member("mia", 20)
        self.write("address,amount,note", f"{mia},5,Refund")
        self.wallet(ADA, *TABLE, "--run", "June")
        self.write("address,amount,note", f"{mia},5,Prize")
        self.assertIn("which the table lacks", self.wallet(ADA, *TABLE, "--run", "June", code=INPUT).stderr)
        link = self.request("mia", "--amount", 6)
        call = ("rpc", "--data", "ada/data", "--named")
        self.assert_refused(INPUT, "leave that out", *call, "sendlinks", f'links=["{link}"]', "run=R", "idempotency_key=k")
        self.rpc("--named", "sendtoaddress", f"address={address_in(link)}", "amount=6", "idempotency_key=k")
        self.assert_refused(INPUT, "only once", *call, "sendlinks", f'links=["{link}"]')
        self.assert_refused(INPUT, "use a new key", *call, "sendtoaddress", f"address={address_in(link)}", "amount=all",
                            "idempotency_key=k")
        self.assertIn(address_in(link), self.wallet(ADA, "history").stdout)
        self.assertEqual(len({self.rpc("createrequest", 3, "x", "false", "true", key)["address"] for key in ("a", "b")}), 2)
        first = self.rpc("getlabeladdress", "bob")
        for _ in range(8):
            self.rpc("getnewaddress", "bob")
        self.assertEqual(self.rpc("getlabeladdress", "bob"), first)
        self.write("name", "Mia")
        dues = ("request", "--table", "t.csv", "--note", "Dues", "--run", "May", "--amount")
        self.wallet("mia", "send", self.wallet(ADA, *dues, 5).stdout.strip())
        self.settle()
        self.restore("again", ADA)
        self.assertIn("another amount", self.wallet("again", *dues, 7, code=INPUT).stderr)
        self.wallet("mia", "send", self.wallet("again", *dues, 5).stdout.strip().replace("=5.00", "=7.00"), code=INPUT)

    def test_ids_and_topics_are_those_of_the_specification(self):
        def short(tag, data):
            return tagged_hash(f"bezant/{tag}".encode(), data)[:16]

        def references_of(txid):
            return [(bytes.fromhex(each["topic"]), bytes.fromhex(each["id"]))
                    for each in self.rpc("gettransaction", txid, "false", "true")["decoded"]["vout"] if "id" in each]

        owner = bytes.fromhex(self.rpc("validateaddress", self.join("mia"))["owner"])
        self.write("name", "Ada")
        link = self.request("mia", "--table", "t.csv", "--note", "Dues", "--amount", 5, "--run", "June")
        topic = b"\1" + short("topic", b"dues\ndues\njune\nAda")[1:]
        self.assertEqual(references_of(self.listed(ADA, "send", link, "--idempotency-key", "k")["txid"]),
                         [(topic, short("id/key", bytes(4) + b"k")), (topic, short("id/request", owner + topic))])
        self.write("address,amount", f"{self.request('mia', '--amount', '2.58', '--note', 'Beer', '--standing')},")
        run = short("id/run", b"june")
        self.assertEqual(references_of(self.listed(ADA, *TABLE, "--run", "June")["txids"][0]),
                         [(b"\2\2\1\0\0\0\0" + short("topic", b"Beer")[7:], run[:8] + short("id/row", run + owner + bytes(4))[8:])])

    def test_the_shop_of_the_manual_counts_no_change(self):
        self.member("mia", 20)
        (self.folder / "till").mkdir()
        (self.folder / "till/bezant").symlink_to(os.environ["BEZANT"])
        (self.folder / "till/shop").symlink_to(self.folder / "ada/data")
        code = re.search(r"```python\n(.*?)```", (SOURCE / "docs/wallet.md").read_text(), re.DOTALL)[1]

        def shop(*words):
            return subprocess.check_output([sys.executable, "-c", code, *words], cwd=self.folder / "till", text=True,
                                           env=os.environ | {"PATH": str(self.folder / "till")}).splitlines()

        [hat], [scarf] = shop("hat", "1.5"), shop("scarf", "2")
        self.assertEqual(shop("hat", "1.50"), [hat])
        self.wallet("mia", "prepare", hat, "1.5", "hat.bzu")
        self.assertIn(f"1.50 Pawn\n    {hat}", self.wallet("mia", "sign", "hat.bzu", "hat.hex", "--yes").stdout)
        self.wallet("mia", "submit", "hat.hex")
        self.wallet("mia", "send", scarf, 1)
        self.rpc("sendtoaddress", STRANGER, 5)
        self.settle()
        self.assertEqual(shop(), ["order hat paid", "order scarf open"])
        self.assertEqual([each["amount"] for each in self.rpc("listunspent", 1, 9, f'["{hat}"]')], [Decimal("1.5")])
        self.assertEqual(self.rpc("getreceivedbyaddress", self.wallet(ADA, "address").stdout.strip(), 0), 100_000)

    def test_a_flood_is_held_and_explained_and_a_guest_passes(self):
        self.member("eve", 20)
        self.write("address,amount", *[f"{STRANGER},0.01"] * 1_500)
        self.wallet("eve", *TABLE, "--run", "flood")
        self.assertIn("pass by themselves", told := self.node.wait_for("warn.*FLOOD.*").group())
        self.assertNotIn("somebody", told)
        wait_until(lambda: "your payment is held" in self.wallet("eve", "balance").stderr, "the wallet says why")
        paid = self.rpc("sendtoaddress", STRANGER, 2)
        wait_until(lambda: self.rpc("gettransaction", paid)["final"], "the guest's payment")
        info = self.rpc("getblockchaininfo")
        self.assertEqual((info["state"], info["held_payments"]), ("up_to_date", 1))

    def test_a_payment_was_said_to_be_held_until_the_server_missed_the_signer(self):
        address = self.join("mia")
        self.rpc("sendtoaddress", address, 2)
        self.settle()
        follower = Node(self.folder / "ben", "--join", self.invitation, *SERVING, cwd=self.folder)
        self.addCleanup(follower.kill)
        server = "http://" + invitation_of(follower).split("servers=")[1].split("&")[0]
        wait_until(lambda: self.run_good("rpc", "--data", "ben/data", "--wait", 60, "getblockcount").strip() == "1", "the block")
        self.wallet("mia", "balance", "--server", server)
        self.node.process.send_signal(signal.SIGSTOP)  # as a laptop that sleeps
        self.wallet("mia", "send", STRANGER, 1, code=None)

        def warnings():
            said = " ".join(self.wallet("mia", "balance", code=None).stderr.split())
            self.assertNotIn("held", said)
            return said

        wait_until(lambda: "wait for the signature" in warnings(), "the wallet names the signer", poll=0.2)

    def test_a_club_moves_by_its_balances(self):
        self.run_good("network", "create", "old.toml", "--owner", "old.bzw=100", "--signer", "old.key", *PASSWORD)
        old = Node(self.folder / "old", "--network", "old.toml", "--sign", "old.key", "--wallet", "old.bzw", *SERVING,
                   cwd=self.folder)
        self.addCleanup(old.kill)
        created = self.run_good("wallet", "create", "before.bzw", "--server", invitation_of(old), *PASSWORD)
        self.words["mia"] = created.split("\n\n")[1]
        _, second = (self.wallet("before", "address").stdout.strip() for _ in range(2))
        self.wallet("old", "send", second, 20)
        self.wallet("before", "send", STRANGER, 2)
        topic = address_in(self.request(ADA, "--amount", 1))
        self.assertIn("only a network with a unit", self.wallet("before", "send", topic, 1, code=INPUT).stderr)
        wait_until(lambda: self.run_good("rpc", "--data", "old/data", "getblockcount").strip() == "2", "two blocks")
        old.stop()
        self.write(self.run_good("show", "old/data", "--balances", "--round-up"))
        self.wallet(ADA, *TABLE, "--run", "move")
        self.settle()
        self.restore("mia", "mia")
        self.assertEqual(self.balance("mia"), Decimal("18.01"))
        self.assertIn("lasting", self.wallet("mia", "prepare", STRANGER, 5, "p.bzu", code=INPUT).stderr)
        self.wallet("mia", "send", STRANGER, 5, "--idempotency-key", "rent")
        self.settle()
        self.restore("mia", "mia")
        self.assertTrue(self.listed("mia", "send", STRANGER, 5, "--idempotency-key", "rent")["repeated"])
        self.assertEqual(self.balance("mia"), Decimal("13.01"))

    def test_a_wrong_network_is_refused_with_advice(self):
        create = ("network", "create", "other.toml", "--signer", "ada/ada.key")
        for flags, why in ((("--unit", "Pawn"), "first owner"),
                           (("--unit", "Pawn", "--owner", f"{STRANGER}=0.001"), "two decimals"),
                           (("--unit", "x" * 17, "--owner", f"{STRANGER}=1"), "1 to 16")):
            self.assert_refused(USAGE, why, *create, *flags)
        self.run_good(*create, "--name", '象棋 "A\\B"', "--unit", "€", "--owner", f"{STRANGER}=1")
        self.assertRegex(self.run_good("network", "show", "other.toml"), r'象棋 "A\\B"(?s:.*)1.00 €')
        text = (self.folder / "club.toml").read_text()
        for changed, why in ((text.replace("Pawn", "Rook"), "no longer those"),
                             (text.replace("port =", "least_fee_rate = 1\nport ="), "no fees")):
            (self.folder / "other.toml").write_text(changed)
            self.assert_refused(INPUT, why, "network", "show", "other.toml")


if __name__ == "__main__":
    unittest.main()
