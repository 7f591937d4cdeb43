#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Members by name, refunds, and the addresses of vouchers, in a club with its own money (docs/club.md)."""
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import wait_until  # noqa: E402
from support.own_money import OwnMoneyTest  # noqa: E402
from support.program import INPUT  # noqa: E402

ADA = "ada/ada"


class Members(OwnMoneyTest):
    def ada(self, *words, **options):
        return self.wallet(ADA, *words, "--data", "ada/data", **options)

    def admit(self, *names, absent=()):
        """Gives each a voucher of 20, which all but the absent redeem in a terminal."""
        self.write("name,amount", *(f"{name},20" for name in (*names, *absent)))
        vouchers = self.listed(ADA, "vouchers", "t.csv", "--data", "ada/data")
        self.links = {each["name"]: each["link"] for each in vouchers}
        self.addresses = {name: self.join(name) for name in names}
        for name in names:
            self.wallet(name, "redeem", self.links[name])
            wait_until(lambda name=name: self.balance(name) == 20, "the voucher")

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
        self.ada("send", "--table", "t.csv", "--run", "May")
        self.assertEqual([self.balance(name) for name in ("Jon", "Mia", "other", "coach")], [21, 22, 0, 3])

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
        self.assertEqual(self.rpc("getbalance"), 100_000 - 37)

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
