#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A club's register, accounts, report and handover, by docs/club-commands.md. club_years_test.cpp has many more lives."""
import os
import re
import shutil
import sys
import unicodedata
import unittest
from decimal import Decimal
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).resolve().parents[1]))
sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.ledger_reader import Reader, tagged_hash  # noqa: E402
from support.light_wallets import url_of  # noqa: E402
from support.own_money import ADA, MembersTest  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT, USAGE, bezant  # noqa: E402
from support.wallet_proxy import WalletProxy, proven_payments, reply_of  # noqa: E402
from terminal import Terminal  # noqa: E402

DUES = ("request", "--table", "t.csv", "--amount", 5, "--note", "Dues", "--run")
TABLE = ("send", "--table", "t.csv", "--run")


class Register(MembersTest):
    def dues(self, treasurer, run, *names):
        self.write("name", *names)
        return {each["member"]: each["link"] for each in self.listed(treasurer, *DUES, run)}

    def debts(self, treasurer):
        self.settle()
        return {each["name"]: sum(debt["amount"] for debt in each["owes"]) - each["credit"]
                for each in self.listed(treasurer, "members")}

    def script(self, *words, code=GOOD):
        """Runs a command of the treasurer without her password, while her node's wallet is locked."""
        self.rpc("walletlock")
        result = bezant("wallet", *words, "--data", "ada/data", folder=self.folder)
        self.assertEqual(result.returncode, code, result.stderr)
        return result

    def test_a_successor_with_only_her_seed_phrase_knows_every_member_and_debt_and_pays_nothing_twice(self):
        self.admit("Mia", "Dee", absent=["Cy"])
        self.assertIn("add --yes", self.ada("register", code=USAGE).stderr)
        self.ada("register", "--yes", "--cash", "100")
        self.join("bar")
        sign = self.listed("bar", "request", "--standing", "--amount", "1.50", "--note", "Beer")["link"]
        self.ada("bar", sign)
        links = self.dues(ADA, "May", "Mia", "Dee", "Cy")
        self.wallet("Mia", "send", links["Mia"], "2")
        paid_by_dee = self.listed("Dee", "send", links["Dee"])["txid"]
        self.wallet("Dee", "send", sign)
        self.ada("name", "Dee Berg", self.addresses["Dee"])
        self.ada("top-up", "mia", "10", "--idempotency-key", "first")
        prize = ("send", self.addresses["Dee"], 1, "--idempotency-key", "prize")
        self.ada(*prize)
        self.write("name,amount", "Mia,7")
        self.ada(*TABLE, "Май")
        self.assertIn("hand-over", self.ada("send", self.join("nora"), "all", code=INPUT).stderr)
        held = self.rpc("gettxoutsetinfo")["in_circulation"]
        self.ada("hand-over", self.listed("nora", "take-over")["code"], "--yes")
        self.settle()
        self.assertEqual(self.rpc("gettxoutsetinfo")["in_circulation"], held)
        self.assertIn("has handed the club over", self.ada("members", code=INPUT).stderr)

        self.restore("nora", "nora")
        self.assertEqual(self.debts("nora"), {"Cy": 5, "Dee Berg": 0, "Mia": 3})
        self.wallet("nora", "name", "Mia", self.join("second"))
        self.assertEqual(self.listed("nora", *TABLE, "май")["rows"], 0)
        self.assertTrue(self.listed("nora", "top-up", "Mia", "10", "--idempotency-key", "first")["repeated"])
        self.write("name,amount", "Mia,20", "Dee,20")
        self.assertIn("is now called Dee Berg", self.wallet("nora", "vouchers", "t.csv", code=INPUT).stderr)
        self.write("name,amount", "Mia,20", "Dee Berg,20", "Cy,20", "Eve,20")
        self.assertEqual([each["name"] for each in self.listed("nora", "vouchers", "t.csv")], ["Eve"])
        self.assertTrue(self.listed("nora", "take-back", "cy")[0]["taken_back"])
        again = self.dues("nora", "may", "Mia", "Dee Berg")
        self.assertIn("another link", self.wallet("Dee", "send", again["Dee Berg"], code=INPUT).stderr)
        self.wallet("Mia", "send", links["Mia"], "2")
        self.settle()
        self.wallet(ADA, "send", re.search(r"to=(\w+)", links["Cy"])[1], 2)
        self.assertIn("former treasurer", self.wallet("nora", *prize, code=INPUT).stderr)
        for name, code in ("Mia", GOOD), ("Mia", GOOD), ("Cy", INPUT):
            self.wallet("nora", "cash-box", "add", "1", "--dues-of", name, "--idempotency-key", "k", code=code)
        self.assertIn("settled only 0.00", self.wallet("nora", "cash-box", "take", "1", "--dues-of", "Dee Berg", code=INPUT).stderr)
        for repeated in False, True:
            self.assertEqual(self.listed("nora", "refund", paid_by_dee, "--amount", "1")["repeated"], repeated)
        cashed = self.listed("Dee", "send", self.listed("nora", "cash-out", "4")["link"])["txid"]
        self.settle()
        self.wallet("nora", "cash-out", "--payment", cashed)
        self.assertEqual(self.debts("nora"), {"Cy": 5, "Dee Berg": 1, "Eve": 0, "Mia": 0})
        report = self.listed("Dee", "report")
        wallets = sum(self.balance(name) for name in ("Mia", "Dee", "second"))
        expected = {"owed": wallets + 20, "in_vouchers": 20, "in_lost_wallets": self.balance("Mia"), "starting_money": 60,
                    "top_ups": 10, "expenses": 8, "takings": Decimal("1.5"), "dues": 8, "cash_outs": 4, "other_income": 0,
                    "cash_box": 100 + 10 + 1 - 4, "former_treasurers": 2, "treasurer": self.balance("nora")}
        self.assertEqual({key: report[key] for key in expected}, expected)
        self.assertEqual([report["out_of_office"], self.listed("nora", "report", "--until", "2020-01-01")["out_of_office"]], [2, 0])
        self.assertEqual(self.listed(ADA, "hand-over")["amount"], 2)
        self.assertEqual(self.listed("nora", "report", "--since", "2099-01-01")["owed_before"], report["owed"])

    def test_an_old_backup_paid_a_stolen_wallet_and_so_did_a_refund(self):
        self.admit("Mia")
        self.ada("register", "--yes")
        sale = self.listed("Mia", "send", self.listed(ADA, "request", "--standing", "--amount", 2)["link"])["txid"]
        self.restore("laptop", ADA)
        self.wallet("laptop", "members")
        self.ada("name", "Mia", "--lost")
        self.assertIn("has lost her wallet", self.wallet("laptop", "send", "Mia", 1, code=INPUT).stderr)
        self.ada("name", "Mia", self.join("new"))
        self.wallet("laptop", "send", "Mia", 30)
        self.wallet("laptop", "refund", sale)
        self.write("address,amount", f"{self.addresses['Mia']},1")
        self.assertIn("no longer has this address", self.ada(*TABLE, "May", code=INPUT).stderr)
        self.assertIn("serves nobody else", self.ada("name", "Eve", self.addresses["Mia"], "--not", "Mia", code=INPUT).stderr)
        self.assertEqual([self.balance("Mia"), self.balance("new")], [18, 32])

    def test_a_voucher_or_a_wrong_paste_gave_a_member_another_one_s_wallet(self):
        self.admit("Ben", "Dee", absent=["Mia"])
        self.assertIn("add --not Ben", self.ada("name", "Mia", self.addresses["Ben"], code=INPUT).stderr)
        self.ada("name", "Dee", self.join("new"))
        self.write("address,amount", f"{self.addresses['Dee']},1")
        self.assertIn("no longer has this address", self.ada(*TABLE, "May", code=INPUT).stderr)
        self.ada("name", "Dee", "--left")
        self.ada("name", "Dee Berg", "--was", "Dee")
        self.assertIn("has left", self.ada("send", "Dee Berg", 1, code=USAGE).stderr)
        mia = self.join("mia")
        self.ada("name", "Mia", mia)
        self.join("thief")
        self.wallet("thief", "redeem", self.links["Mia"])
        self.ada("name", "Mia", "--lost")
        self.restore("laptop", ADA)
        self.wallet("laptop", "members")
        self.ada("name", "Mia", mia, "--despite", "lost-wallet")
        self.wallet("laptop", "send", "Mia", 7, code=None)
        self.assertEqual(self.balance("thief"), 20)

    def test_slips_of_a_treasurer_could_not_be_undone(self):
        self.admit("Seán O’Brien", "Müller")
        for name in "Sean O'Brien", "Mueller":
            self.write("name,amount", f"{name},20")
            self.assertIn("in another spelling", self.ada("vouchers", "t.csv", code=INPUT).stderr)
        self.ada("top-up", "Müller", 1, "--despite", "unconfirmed")
        self.ada("register", "--yes", "--cash", 70)
        wrong = self.listed(ADA, "top-up", "Müller", 100)["txid"]
        self.settle()
        returned = self.listed("Müller", "refund", wrong)["txid"]
        self.settle()
        self.ada("cash-out", "--payment", returned)
        self.dues(ADA, "July", "Müller", "Seán O’Brien")
        self.assertEqual(self.listed(ADA, "withdraw", "--run", "july")["withdrawn"], 2)
        self.assertEqual(set(self.debts(ADA).values()), {0})
        report = self.listed(ADA, "report")
        self.assertEqual([report[key] for key in ("cash_box", "top_ups", "other_income", "charged")], [70, 1, 0, 0])
        self.ada("bar", self.join("bar"))
        sale = self.listed("Müller", "send", self.listed("bar", "request", "--standing", "--amount", 2)["link"])["txid"]
        self.ada("name", "Müller", new := self.join("new"))
        self.assertIn(new, self.wallet("bar", "refund", sale).stdout)
        self.assertEqual(self.balance("new"), 2)
        self.assertIn("was replaced", self.ada("name", "Müller", self.addresses["Müller"], code=USAGE).stderr)

    def test_a_server_that_hides_the_newest_entry_gets_no_replaced_wallet_paid(self):
        self.admit("Mia")
        self.ada("register", "--yes")
        self.ada("name", "Mia", self.join("new"))
        hidden = self.rpc("getblockcount").to_bytes(4, "little")
        board = tagged_hash(b"bezant/board", bytes.fromhex(self.rpc("getblockhash", 0))[::-1])

        def hide(ask):
            reply = ask()
            return reply_of([each for each in proven_payments(reply) if not (each[0][:4] == hidden and board in each[1])])

        proxy = WalletProxy(self, url_of(self.node), {3: hide, 6: lambda ask: bytes([1, 6, 0])})  # it names no other server
        self.invitation = proxy.url
        self.restore("laptop", ADA)
        self.assertIn(self.wallet("laptop", "send", "Mia", 30, code=None).returncode, (CHECK_FAILED, INPUT))
        del proxy.changes[6]
        self.restore("laptop", ADA)
        self.wallet("laptop", "send", "Mia", 30)  # now the signer's own server tells the books
        self.assertEqual((self.balance("Mia"), self.balance("new")), (20, 30))

    def test_a_forced_handover_undoes_an_entry_and_the_device_says_so(self):
        self.admit("Mia")
        self.ada("register", "--yes")
        self.node.stop()
        shutil.copytree(self.folder / "ada", self.folder / "backup")
        self.start()
        self.ada("name", "Mia", self.join("new"))
        self.ada("top-up", "Mia", 7)
        self.settle()
        self.ada("members")
        self.node.stop()
        shutil.copy(self.folder / "ada/ada.bzw.books", self.folder / "backup")
        shutil.rmtree(self.folder / "ada")
        shutil.move(self.folder / "backup", self.folder / "ada")
        self.start()
        self.run_good("signers", "force", "--yes", "--signer", "ada/ada.key", "--data", "ada/data")
        self.assertIn("has undone 1 of the register's entries", self.ada("members").stderr)
        self.ada("rescan")
        self.assertEqual([(row["kind"], row["amount"]) for row in self.listed(ADA, "report")["undone"]], [("top-up", 7)])

    def test_scripts_without_a_password_work_as_released_and_leave_drafts(self):
        self.admit("Mia")
        self.ada("register", "--yes")
        height = self.rpc("getblockcount")
        self.assertIn("only this device", self.script("name", "Mia", self.join("new")).stderr)
        self.script("name", "Jürgen", self.join("juergen"))
        self.write("name", "Mia", unicodedata.normalize("NFD", "Jürgen"))
        links = self.script(*DUES, "May").stdout.split()
        self.script("withdraw", links[1])
        self.assertEqual(self.rpc("getblockcount"), height)
        self.assertIn("not confirmed", self.ada("send", "Mia", 5, "--despite", "unconfirmed").stderr)
        self.wallet("new", "send", links[0], 2)
        self.script("name", "Zoe", zoe := self.join("zoe"))
        self.write("name", "Zoe")
        self.script(*DUES, "May")
        self.restore("laptop", ADA)
        self.wallet("laptop", "name", "Zoe", zoe)
        self.dues("laptop", "May", "Zoe")
        self.ada("register", "--yes")
        self.assertEqual(self.debts("laptop"), {"Jürgen": 0, "Mia": 3, "Zoe": 5})
        self.assertEqual(self.listed("laptop", "members")[1]["balance"], 3)

    def test_a_name_and_a_withdrawal_need_no_server(self):
        address = self.join("mia")
        self.restore("laptop", ADA)
        link = self.listed("laptop", "request", "--amount", 1)["link"]
        self.node.stop()
        self.assertIn("only this device", self.wallet("laptop", "name", "Mia", address).stderr)
        self.wallet("laptop", "withdraw", link)
        self.wallet("laptop", "members", code=ENVIRONMENT)

    def test_a_terminal_asks_before_a_proposed_address_and_before_the_same_table_in_another_run(self):
        self.admit("Mia")
        self.write("name,amount,address", "Mia,7,Hauptstr. 1")
        line = f"{os.environ['BEZANT']} wallet {' '.join(TABLE)} %s --data ada/data --password-file password"
        for run, questions in ("May", ("for good", "Pay")), ("'May 2027'", ("Is this a new run",)):
            terminal = Terminal(line % run, self.folder, dict(os.environ))
            for question in questions:
                terminal.answer(question + r"\?", "y" if run == "May" else "n")
            terminal.wait_for("is final|nothing was done")
            terminal.close()
        self.assertEqual(self.balance("Mia"), 27)
        self.assertIn('the run "May" has paid these rows', self.ada(*TABLE, "June", "--despite", "repeat").stderr)
        self.assertEqual(self.balance("Mia"), 34)

    def test_entries_are_those_of_the_specification_and_show_no_name(self):
        def tagged(tag, data):
            return tagged_hash(f"bezant/{tag}".encode(), data)

        address = self.join("mia")
        with mock.patch.dict(os.environ, TZ="Asia/Tokyo"):
            self.ada("name", "Mia Schulz", address)
        self.dues(ADA, "May", "Mia Schulz")
        head, records = bytes.fromhex(self.rpc("getblockhash", 0))[::-1], []
        for height in 1, 2:
            entry = self.rpc("getblock", self.rpc("getblockhash", height), 2)["tx"][1]
            rows = [bytes.fromhex(each["topic"] + each["id"]) for each in entry["vout"] if "id" in each]
            self.assertEqual(rows[0][16:], tagged("id/entry", head)[:16])
            masks = [tagged("register/row", rows[0] + number.to_bytes(4, "little")) for number in range(len(rows))]
            content = b"".join(bytes(a ^ b for a, b in zip(row, mask, strict=True))[1:]
                               for row, mask in zip(rows[1:], masks[1:], strict=True))
            self.assertNotRegex(content, re.compile(b"mia|schulz", re.IGNORECASE))
            reader, head = Reader(content + bytes(1)), bytes.fromhex(entry["txid"])[::-1]
            while kind := reader.number(1):
                records.append((kind, reader.take(reader.size())))
        member = records[0][1][:8]
        topic = b"\1" + tagged("topic", f"charge\n{member.hex()}\ndues\nmay".encode())[1:16]
        self.assertEqual([(records[0][0], len(records[0][1])), *records[1:]],
                         [(1, 8 + 1 + 16 + 32 + 16), (2, member + bytes.fromhex(self.rpc("validateaddress", address)["owner"])),
                          (10, b"\12Asia/Tokyo"), (4, b"\4Dues\3May\1" + member + b"\xfd\xf4\1" + topic)])

    def test_a_retyped_payment_was_made_twice_in_silence_while_the_signer_was_away(self):
        mia = self.join("mia")
        self.rpc("sendtoaddress", mia, 20)
        self.settle()
        self.node.stop()
        self.start(signs=False)
        self.assertNotIn("equal payment", self.ada("send", mia, 3, "--json").stderr)
        self.assertIn("an equal payment", self.ada("send", mia, 3, "--json", code=USAGE).stderr)

    def test_all_could_not_be_paid_after_800_sales(self):
        bar = self.join("bar")
        for _ in range(2):
            self.rpc("sendlinks", str([f"#to={bar}&amount=1"] * 450).replace("'", '"'))
            self.settle()
        self.wallet("bar", "send", self.join("mia"), "all")
        self.assertEqual([self.balance("bar"), self.balance("mia")], [0, 900])


if __name__ == "__main__":
    unittest.main()
