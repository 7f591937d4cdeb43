#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A club's journal, cash-outs and time zone in the terminal. club_years_test.cpp has many more lives."""
import csv
import io
import os
import shlex
import subprocess
import sys
import unittest
from datetime import datetime
from decimal import Decimal
from pathlib import Path
from unittest import mock
from zoneinfo import ZoneInfo

sys.path.append(str(Path(__file__).resolve().parents[1]))
sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.own_money import ADA, MembersTest  # noqa: E402
from support.program import INPUT, USAGE  # noqa: E402
from terminal import Terminal  # noqa: E402

DUES = ("request", "--table", "t.csv", "--note", "Dues", "--amount")
ODD_NAME = '=Zoë; "a":b | (c)'


class Journal(MembersTest):
    def member(self, wallet, name=None):
        address = self.join(wallet)
        self.ada("name", name or wallet, address)
        self.ada("top-up", name or wallet, 20)
        return address

    def report(self, *keys, wallet=ADA):
        self.settle()
        report = self.listed(wallet, "report")
        return [report[key] for key in keys]

    def rows(self, wallet, *flags):
        self.settle()
        return list(csv.DictReader(io.StringIO(self.wallet(wallet, "journal", *flags).stdout.lstrip("\ufeff"))))

    def hledger(self, *words):
        done = subprocess.run(["hledger", "-f-", *words], input=self.ada("journal", "--hledger").stdout, text=True, check=True,
                              capture_output=True, env={**os.environ, "LC_ALL": "C.UTF-8"})
        return done.stdout

    def test_the_seed_phrase_restores_each_row_with_its_words_and_others_get_no_name(self):
        self.member("zoe", ODD_NAME)
        self.ada("bar", self.join("bar"))
        self.wallet("zoe", "send", self.listed("bar", "request", "--amount", "1.80")["link"])
        self.ada("send", ODD_NAME, 3, "--note", "+Clock; new")
        self.ada("cash-box", "take", "13.40", "--note", "Crates")
        self.restore("laptop", ADA)
        self.assertEqual([(row["kind"], row["member"], row["text"], row["amount"]) for row in self.rows("laptop")],
                         [("top-up", f"'{ODD_NAME}", "", "20.00"), ("sale", f"'{ODD_NAME}", "", "1.80"),
                          ("expense", f"'{ODD_NAME}", "'+Clock; new", "3.00"), ("cash spent", "", "Crates", "13.40")])
        self.assertNotRegex(self.wallet("bar", "journal").stdout, "Zoë|Clock|Crates")
        self.assertIn('expense, =Zoë； "a"：b ｜ (c), +Clock； new', self.hledger("descriptions"))
        result, owed = self.report("result", "owed")
        self.assertEqual((result, owed), (Decimal("-14.60"), self.rpc("gettxoutsetinfo")["owed"]))
        self.assertEqual(Decimal(self.hledger("balance", "income", "expenses").split()[-1]), -result)

    def test_a_new_club_counts_the_days_of_its_founder(self):
        with mock.patch.dict(os.environ, TZ="Pacific/Kiritimati"):
            self.member("Mia")
        time = self.rpc("getblock", self.rpc("getbestblockhash"))["time"]
        for zone in "Pacific/Kiritimati", "Etc/GMT+12", "America/Los_Angeles":
            if zone != "Pacific/Kiritimati":
                self.ada("zone", zone)
            local = datetime.fromtimestamp(time, ZoneInfo(zone))
            day = ("--since", str(local.date()), "--until", str(local.date()))
            self.assertEqual([(row["time"], row["zone"]) for row in self.rows("Mia", *day)], [(f"{local:%F %T}", zone)])
            self.assertEqual(self.listed("Mia", "report", *day)["top_ups"], 20)
        self.assertIn("Mars/Olympus", self.ada("zone", "Mars/Olympus", code=INPUT).stderr)

    def test_only_the_treasurer_s_entry_takes_cash_out_of_the_box(self):
        self.member("Mia")
        self.member("Ben")
        link = self.listed(ADA, "cash-out", 4)["link"]
        paid = self.listed("Mia", "send", link)["txid"]
        cash_box, unexplained = self.report("cash_box", "unexplained")
        self.assertEqual((cash_box, [(row["txid"], row["amount"]) for row in unexplained]), (40, [(paid, 4)]))
        self.assertIn(paid, self.ada("cash-out", 4).stderr)
        self.assertIn("give no cash", self.ada("cash-out", "--payment", paid, "--member", "Ben", code=INPUT).stderr)
        for repeated in False, True:
            self.assertEqual(self.listed(ADA, "cash-out", "--payment", paid), {"amount": 4, "repeated": repeated})
        self.assertEqual(self.report("cash_box", "unexplained"), [36, []])
        returned = self.listed("Ben", "send", link)["txid"]
        self.settle()
        self.ada("refund", returned)
        self.ada("cash-out", "--payment", returned, code=INPUT)
        self.assertEqual(self.report("cash_box", "unexplained", "other_income"), [36, [], 0])

    def test_a_terminal_waits_for_the_payment_and_gives_the_bar_no_cash(self):
        self.member("Mia")
        self.ada("bar", bar := self.join("bar"))
        self.wallet("Mia", "send", bar, 5)
        line = shlex.join([os.environ["BEZANT"], "wallet", "cash-out", "4", "--data", "ada/data", "--password-file", "password"])
        for payer, end in ("bar", "give no cash"), ("Mia", "Now give her 4.00"):
            terminal = Terminal(line, self.folder, dict(os.environ))
            self.addCleanup(terminal.close)
            self.wallet(payer, "send", terminal.wait_for(r"(http\S+)\s[\s\S]*Waiting")[1])
            if payer == "Mia":
                terminal.answer(r"for good\?", "y")
            terminal.wait_for(end)
        self.assertEqual(self.report("cash_box"), [16])

    def test_corrected_dues_cost_nobody_twice(self):
        self.member("Mia")
        self.write("name", "Mia")
        paid = self.listed("Mia", "send", self.listed(ADA, *DUES, 8, "--run", "May")[0]["link"])["txid"]
        self.settle()
        self.assertIn("--despite paid-dues", self.ada("withdraw", "--run", "May", code=USAGE).stderr)
        self.ada("withdraw", "--run", "May", "--despite", "paid-dues")
        right = self.listed(ADA, *DUES, 5, "--run", "Spring")[0]["link"]
        self.assertIn("nothing is left to pay", self.wallet("Mia", "send", right, code=INPUT).stderr)
        self.assertEqual(self.report("dues_owed", "dues_overpaid"), [0, 3])
        self.ada("refund", paid)
        self.assertEqual(self.report("dues_owed", "dues_overpaid"), [5, 0])


if __name__ == "__main__":
    unittest.main()
