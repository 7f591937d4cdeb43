#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Members by name, refunds, and the addresses of vouchers, in a club with its own money (docs/club-commands.md)."""
import os
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.own_money import ADA, MembersTest  # noqa: E402
from support.program import INPUT, USAGE  # noqa: E402
from terminal import Terminal  # noqa: E402


class Members(MembersTest):
    def funding_of(self, name):
        return next(row for row in self.listed(ADA, "statement", "--data", "ada/data") if row.get("note") == f"voucher for {name}")

    def test_a_table_pays_by_name_or_not_at_all(self):
        self.admit("Mia", "Jon", absent=["Zoe"])
        for name, reason in (("Mai", "knows no member called 'Mai'"), ("Zoe", "Zoe has not used the voucher yet")):
            self.write("name,amount", "Jon,1", f"{name},2")
            self.assertIn(reason, self.ada("send", "--table", "t.csv", "--run", "May", code=INPUT).stderr)
        self.rpc("setlabel", self.join("other"), "Mia")
        self.write("name,amount", "Jon,1", "Mia,2")
        self.assertIn("2 members are called Mia", self.ada("send", "--table", "t.csv", "--run", "May", code=INPUT).stderr)
        self.assertEqual(self.balance("Jon"), 20)
        self.ada("name", "Mia", self.addresses["Mia"])
        self.write("name,amount,address", "Jon,1,", "Mia,2,", f"The coach,3,{self.join('coach')}")
        self.ada("send", "--table", "t.csv", "--run", "May", "--despite", "unconfirmed")
        self.assertEqual([self.balance(name) for name in ("Jon", "Mia", "other", "coach")], [21, 22, 0, 3])

    def test_a_mark_for_thousands_paid_a_thousandth(self):
        self.admit("Mia")
        for words in (("send", "Mia", "1.000"), ("request", "--amount", "1.000"), ("request", "--amount", "1,000")):
            self.assertIn("may mean 1.00 or 1000.00", self.ada(*words, code=USAGE).stderr)
        self.assert_refused(USAGE, "may mean 100.00 or 100000.00",
                            "club", "poor", "--name", "Poor", "--unit", "Pawn", "--money", "100.000")
        self.assertIn("amount=1000.50", self.ada("request", "--amount", "1.000,50").stdout)
        self.ada("send", "Mia", "2,50", "--despite", "unconfirmed")
        self.assertIn("not empty", self.ada("send", "Mia", "1", "--idempotency-key", "", code=USAGE).stderr)
        self.assertEqual(self.balance("Mia"), Decimal("22.50"))

    def test_a_row_of_totals_got_a_voucher_and_other_languages_were_refused(self):
        for header, label in (("Name;Betrag", "Gesamtergebnis"), ("Nom;Montant", "Total général :"), ("姓名;金额", "合计"),
                              ("Full name;Amount", "Grand Total"), ("Nombre;Importe", "Total general")):
            self.write(header, "Mia;20,00 €", "Jon;10,00 €", f"{label};30,00 €")
            self.assertIn("t.csv:4: this row is a total", self.ada("vouchers", "t.csv", code=INPUT).stderr)
        self.write("name,amount", "Mia,€20", "Jon,$10")
        self.assertIn("t.csv:3", self.ada("vouchers", "t.csv", code=INPUT).stderr)
        self.write("name,amount", "Mia,20", "Jon,10", "Zoe,30")
        for answer, count in (("", "2, with 30"), ("y", "3, with 60")):
            line = f"{os.environ['BEZANT']} wallet vouchers t.csv --wallet {ADA}.bzw --data ada/data --password-file password"
            terminal = Terminal(line, self.folder, dict(os.environ))
            terminal.answer(r"Is that a member\?", answer)
            terminal.wait_for(f"to pay for: {count}")
            terminal.close()
        self.assertIn("--despite sum-row", self.ada("vouchers", "t.csv", code=USAGE).stderr)

    def test_a_wallet_with_two_vouchers_has_neither_name_until_the_treasurer_decides(self):
        self.admit("Mia", absent=["Zoe"])
        self.ada("members")
        self.wallet("Mia", "redeem", self.links["Zoe"])
        self.settle()
        for name in ("Zoe", "Mia"):
            self.assertIn("a wallet with two vouchers", self.ada("send", name, 5, code=INPUT).stderr)
        self.assertIn("used or taken back", self.ada("redeem", self.links["Mia"], code=INPUT).stderr)
        self.ada("name", "Mia", self.addresses["Mia"])
        self.ada("send", "Mia", 5)
        self.assertEqual(self.balance("Mia"), 45)

    def test_a_stolen_wallet_never_gets_its_name_back(self):
        self.admit("Mia")
        self.ada("members")
        new = self.join("new")
        self.ada("name", "Mia", new)
        self.ada("name", "Mia Berg", new)
        self.ada("send", "Mia", 5, code=INPUT)

    def test_a_label_is_never_a_mark(self):
        self.admit("Mia")
        self.ada("name", "Mia", self.addresses["Mia"])
        bakery = self.join("bakery")
        self.rpc("setlabel", bakery, "#1 Bakery")
        self.rpc("setlabel", self.addresses["Mia"], "#replaced")
        self.node.stop()
        self.start()
        self.ada("send", "Mia", 1)
        self.ada("send", bakery, 2)
        self.assertIn("#1 Bakery", self.ada("statement").stdout)
        self.assertIn(self.addresses["Mia"], [row["address"] for row in self.rpc("getstatement") if row["amount"] == "-1.00"])
        self.assertCountEqual([each["label"] for each in self.rpc("listpayees")], ["#1 Bakery", "#replaced"])

    def test_a_mark_stops_payments_to_a_name_until_a_label_clears_it(self):
        self.admit("Mia")
        address = self.addresses["Mia"]
        self.ada("name", "Mia", address)
        self.assert_refused(INPUT, "no such mark", "rpc", "--data", "ada/data", "markaddress", address, "redeems")
        self.rpc("markaddress", address, "replaced")
        self.assertIn({"address": address, "label": "", "mark": "replaced"}, self.rpc("listpayees", "true"))
        self.assertEqual(self.rpc("listpayees"), [])
        self.assertIn("knows as replaced", self.ada("send", "Mia", 1, code=INPUT).stderr)
        self.rpc("setlabel", address, "")
        self.ada("send", "Mia", 1)

    def test_a_link_cannot_pose_as_a_voucher(self):
        self.admit("Jon", absent=["Zoe"])
        funding = self.funding_of("Zoe")
        self.write("address,amount,note", f"{funding['address']},1,voucher for Mia")
        self.assertIn("address of a voucher", self.wallet("Jon", "send", "--table", "t.csv", "--run", "May", code=INPUT).stderr)

    def test_dues_that_were_paid_short_do_not_stop_the_list_on_a_second_device(self):
        self.admit("Mia", "Jon")
        dues = ("request", "--table", "t.csv", "--amount", 5, "--note", "Dues", "--run", "May")
        self.wallet("Mia", "send", self.listed(ADA, *dues, "--data", "ada/data")[0]["address"], 2)
        self.settle()
        self.restore("second", ADA)
        self.assertEqual([each["state"] for each in self.listed("second", *dues)], ["paid_in_part", "open"])

    def test_no_wallet_pays_the_address_of_a_voucher_and_its_issuer_gets_such_money_back(self):
        self.admit("Mia", "Jon")
        shown = self.funding_of("Mia")["address"]
        payer = next(row["from"] for row in self.listed("Mia", "statement"))
        for name, address in (("Jon", shown), ("Mia", payer)):
            self.assertIn("address of a voucher", self.wallet(name, "send", address, 3, code=INPUT).stderr)
        self.assertIn("address of a voucher", self.ada("send", payer, 3, code=INPUT).stderr)
        # Without its topic, a third wallet cannot tell the address.
        self.wallet("Jon", "send", payer, 3)
        self.assertEqual(self.balance("Jon"), 17)
        self.assertIn("3.00 Pawn that was sent", self.ada("take-back", "--misdirected").stderr)
        self.settle()
        self.assertEqual(self.rpc("getbalance"), 100_000 - 37 - self.cost_of_register())

    def test_taking_back_misdirected_money_leaves_an_unused_voucher_whole(self):
        self.admit("Jon", absent=["Zoe"])
        funding = self.funding_of("Zoe")
        bare = self.rpc("getrawtransaction", funding["txid"], 1)["vout"][int(funding["output"])]["address"]
        for amount in (3, 4):
            self.wallet("Jon", "send", bare, amount)
            self.settle()
        self.assertIn("7.00 Pawn that was sent", self.ada("take-back", "--misdirected").stderr)
        self.join("Zoe")
        self.wallet("Zoe", "redeem", self.links["Zoe"])
        self.assertEqual(self.balance("Zoe"), 20)

    def test_a_refund_is_paid_once_also_after_a_restoration(self):
        self.admit("Mia", "Bar")
        code = self.listed("Bar", "request", "--standing", "--amount", "1.50", "--note", "Beer")["link"]
        sale = self.listed("Mia", "send", code)["txid"]
        self.settle()
        self.assertIn("1.50 Pawn goes back", self.wallet("Bar", "refund", sale).stdout)
        self.settle()
        self.restore("second", "Bar")
        for name in ("Bar", "second"):
            self.assertIn("has already gone back", self.wallet(name, "refund", sale).stdout)
        self.assertEqual([self.balance("Mia"), self.balance("Bar")], [20, 20])
        back = self.listed("Mia", "statement")[-1]
        self.assertEqual(Decimal(back["amount"]), Decimal("1.50"))
        self.assertRegex(back["note"], "(?i)refund.*Beer")
        self.wallet("Mia", "refund", back["txid"], code=INPUT)


if __name__ == "__main__":
    unittest.main()
