#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Tables, vouchers and statements (docs/club-commands.md)."""
import csv
import json
import os
import random
import shutil
import subprocess
import sys
import time
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, SERVING, amounts_in, invitation_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import ENVIRONMENT, INPUT, ProgramTest, bezant  # noqa: E402
from support.wallet_nodes import STRANGER  # noqa: E402

ADA = ("--wallet", "ada.bzw", *PASSWORD)
SEND = ("wallet", "send", "--table", "t.csv", *ADA)


class ByServer(ProgramTest):
    node_flags = ()

    def setUp(self):
        super().setUp()
        (self.folder / "password").write_text("correct horse\n")
        self.words, self.node = self.found("ada", *self.node_flags)

    def found(self, name, *flags):
        printed = self.run_good("network", "create", f"{name}.toml", "--owner", f"{name}.bzw={1000 + (name != 'ada')}",
                                "--signer", f"{name}.key", *PASSWORD)
        return printed.split("\n\n")[1], self.start(name, *flags)

    def start(self, name, *flags):
        node = Node(self.folder / name, "--network", f"{name}.toml", "--sign", f"{name}.key", *SERVING, *flags, cwd=self.folder)
        self.addCleanup(node.kill)
        self.run_good("wallet", "balance", f"{name}.bzw", "--server", invitation_of(node), "--wait", 60)
        return node

    def write(self, *lines, encoding="utf-8"):
        (self.folder / "t.csv").write_bytes("\r\n".join(lines).encode(encoding))

    def paid(self):
        rows = csv.DictReader(self.run_good("wallet", "statement", *ADA).splitlines())
        return sorted((row["amount"], row["note"]) for row in rows if row["address"] == STRANGER)

    def restore(self, node):
        subprocess.run([os.environ["BEZANT"], "wallet", "restore", "again.bzw", "--server", invitation_of(node), *PASSWORD],
                       cwd=self.folder, input=self.words, text=True, capture_output=True, check=True)
        return ("--wallet", "again.bzw", *PASSWORD)

    def await_block(self, name="ada"):
        wait_until(lambda: not json.loads(self.run_good("rpc", "--data", f"{name}/data", "getrawmempool")), "a block")

    def test_each_row_is_paid_once_however_the_table_is_saved_or_edited(self):
        rows = [f"{STRANGER},2.50,Grüße €", f"{STRANGER},2.50,Grüße €", f"#to={STRANGER}&amount=1&note=%3d1,,"]
        for bad, why in ((f"{STRANGER[:-1]},1", "t.csv:5"), (f'{STRANGER},"1,000"', "may mean 1.00 or 1000.00"),
                         (f"{STRANGER},2,50", "divided"), (f"{STRANGER},-1", "no amount above 0"), ("Total,6", "a total"),
                         (f"{STRANGER},1,250.50", "divided"), (f'{STRANGER},1,"\n{STRANGER},2,"', "look like rows"),
                         (f"{STRANGER},1000", "the wallet has 1000.00"),
                         (f"#kind=once&to={STRANGER},1", "one payment"), (f"#network={'0' * 16}&to={STRANGER},1", "another")):
            self.write("address,amount,note", *rows, bad)
            self.assert_refused(INPUT, why, *SEND)
        self.write("address,amount", *[f"{STRANGER},0.01"] * 1_000, f"{STRANGER},0.00000001")
        self.assertIn("dust", bezant(*SEND, folder=self.folder).stderr)
        self.write("address,amount,note", *rows)
        self.assertIn("6.00 BZT for 3 of 3 rows", self.run_good(*SEND))
        for separator, encoding in ((";", "cp1252"), ("\t", "utf-16"), (";", "utf-8-sig")):
            lines = ["Refunds,,", "", "Address,Amount (BZT),Note", *reversed(rows), ",,"]
            self.write(*(line.replace(",", separator).replace("2.50", "2,5") for line in lines), encoding=encoding)
            if encoding == "cp1252":
                self.assert_refused(INPUT, "t.csv:5: this text is not in UTF-8", *SEND)
            self.assertIn("for 0 of 3 rows", self.run_good(*SEND, "--encoding", "windows-1252"))
        self.write("address,amount,note", *rows, rows[0])
        self.assert_refused(INPUT, "leave out --encoding", *SEND, "--encoding", "windows-1252")
        self.assertIn("for 1 of 4 rows", self.run_good(*SEND))
        for edited in ("3,Grüße €", "1,June"):
            self.write("address,amount,note", f"{STRANGER},{edited}")
            self.assert_refused(INPUT, "--again", *SEND)
        self.run_good(*SEND, "--again")
        self.assertEqual(self.paid(), [("-1.00", "'=1"), ("-1.00", "June"), *[("-2.50", "Grüße €")] * 3])
        self.await_block()
        statement, history = (json.loads(self.run_good("wallet", each, "--json", *ADA)) for each in ("statement", "history"))
        self.assertEqual(statement[-1]["time"].replace(" ", "T") + "Z", history[0]["date"])
        self.assert_refused(INPUT, "this address got 1.00 BZT", *SEND[:4], *self.restore(self.node))

    def test_a_new_name_pays_and_asks_all_and_a_repeat_nothing(self):
        self.write("address,amount,note", f"{STRANGER},5,Coaching")
        for run, rows in (("May", 1), ("may", 0), ("June", 1), ("June", 0)):
            meant = ["--despite", "repeat"] * (run == "June" and rows)
            self.assertEqual(json.loads(self.run_good(*SEND, "--run", run, *meant, "--json"))["rows"], rows)
        self.await_block()
        self.assertEqual([row["run"] for row in self.listed("statement") if "run" in row], ["May", "June"])
        self.assert_refused(INPUT, "outside any run", *SEND[:4], "--run", "June", *self.restore(self.node))
        self.write("address,amount,note", f"{STRANGER},6,Coaching")
        self.assert_refused(INPUT, "which the table lacks", *SEND, "--run", "June")

        dues = ("wallet", "request", "--table", "t.csv", "--note", "Dues", "--amount", 5, *ADA)
        self.write("name", *(f"Member {number}" for number in range(450)))
        self.assert_refused(INPUT, "needs 450 new addresses", *dues)
        self.assertEqual(self.listed("requests"), [])
        self.write("name", "Mia")
        may, again, june = (self.run_good(*dues, "--run", run) for run in ("May", "May", "June"))
        self.assertEqual((may == again, may == june), (True, False))
        self.assertNotIn("Mia", may + "".join(each["link"] for each in self.listed("requests")))

    def test_a_table_that_is_killed_again_and_again_pays_each_row_once(self):
        self.write("address,amount,note", *(f"{STRANGER},0.01,row {i % 700}" for i in range(2_100)))
        luck = random.Random(1)
        for _ in range(4):
            with subprocess.Popen([os.environ["BEZANT"], *SEND], cwd=self.folder, stdin=subprocess.DEVNULL, text=True,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as command:
                any(line.startswith("paying") for line in command.stderr)
                time.sleep(luck.uniform(0.3, 1.5))
                command.kill()
            self.await_block()
        wait_until(lambda: subprocess.run([os.environ["BEZANT"], *SEND], cwd=self.folder, stdin=subprocess.DEVNULL,
                                          capture_output=True).returncode == 0, "the table is paid")
        self.assertEqual(self.paid(), sorted(("-0.01", f"row {i % 700}") for i in range(2_100)))

    def test_a_refused_table_is_not_called_paid_when_it_is_repeated(self):
        self.write("address,amount", f"{STRANGER},1")
        for _ in range(2):
            self.assertNotEqual(bezant(*SEND, "--fee-rate", 1, folder=self.folder).returncode, 0)

    def issue(self, *names):
        self.write("name,amount", *(f"{name},20" for name in names))
        return {each["name"]: each["link"] for each in json.loads(self.run_good("wallet", "vouchers", "t.csv", "--json", *ADA))}

    def test_a_name_gets_one_voucher_and_the_words_take_them_back(self):
        links = self.issue("Mia", "Jörg")
        self.assertEqual(links, self.issue("Jörg", "Mia"))
        number = links["Mia"].partition("Voucher%20")[2][0]
        self.assertIn("\n20.00 BZT came back", self.run_good("wallet", "take-back", "Mia", number, *ADA))
        self.assertEqual(list(self.issue("Cy", "Jörg", "Mia")), ["Cy", "Mia"])
        for row, why in (("jo\u0308rg,20", "another spelling"), ("Cy,21", "has got a voucher of 20"), ("Big,5000", "do not cover")):
            self.write("name,amount", row)
            self.assert_refused(INPUT, why, "wallet", "vouchers", "t.csv", *ADA)
        self.assertIn("Mia", (self.folder / "vouchers.html").read_text())
        again = self.restore(self.node)
        self.assert_refused(INPUT, "names it does not know", "wallet", "vouchers", "t.csv", *again)
        self.assertIn("60.00 BZT came back", self.run_good("wallet", "take-back", "--all", *again))
        self.assertEqual(round(amounts_in(self.run_good("wallet", "balance", *again))[0], 2), 1000)

    def listed(self, command):
        return json.loads(self.run_good("wallet", command, "--json", *ADA))

    def on_full_disk(self, writes, *words):
        """Runs a command for which the folder `sheets` is full after so many writes."""
        (self.folder / "sheets").mkdir(exist_ok=True)
        full = {"LD_PRELOAD": os.environ["BEZANT_FAILING_DISK"], "BEZANT_FULL_FOLDER": str(self.folder / "sheets"),
                "BEZANT_FULL_AFTER": str(writes)}
        result = bezant("wallet", *words, "--sheet", "sheets/s.html", *ADA, folder=self.folder, env=os.environ | full)
        self.assertEqual(result.returncode, ENVIRONMENT, result.stderr)
        self.assertEqual(list((self.folder / "sheets").iterdir()), [])
        return result

    def test_nothing_is_paid_or_requested_for_a_sheet_that_cannot_be_written(self):
        self.write("name,amount", "Mia,20")
        (self.folder / "folder.html").mkdir()
        before = self.listed("statement")
        for words in (["vouchers", "t.csv"], ["request"], ["request", "--table", "t.csv", "--note", "May"]):
            for sheet in ("no/folder.html", "folder.html", "x" * 250 + ".html"):
                self.assert_refused(ENVIRONMENT, f"cannot write {sheet}", "wallet", *words, "--sheet", sheet, *ADA)
            self.on_full_disk(0, *words)
        self.assertEqual((self.listed("statement"), self.listed("requests")), (before, []))

    def test_a_disk_that_fills_after_the_check_loses_no_link(self):
        self.write("name,amount", "Mia,20")
        self.assertIn("repeat this command", self.on_full_disk(1, "vouchers", "t.csv").stderr)
        paid = self.listed("statement")
        self.assertIn("voucher for Mia", [row["note"] for row in paid])
        self.assertIn("voucher=", self.issue("Mia")["Mia"])
        self.assertEqual(self.listed("statement"), paid)
        self.assertIn("&to=", self.on_full_disk(1, "request").stdout)

    def test_a_bad_row_of_dues_does_not_leave_the_requests_before_it(self):
        dues = ("wallet", "request", "--table", "t.csv", "--note", "May", *ADA)
        self.write("name,amount", "Mia,5")
        self.run_good(*dues)
        self.write("name,amount", "Cy,5", "Mia,6")
        self.assert_refused(INPUT, "another amount", *dues)
        self.assertEqual(len(self.listed("requests")), 1)

    def test_the_longest_name_and_note_have_a_card(self):
        link = self.run_good("wallet", "request", "--name", "ü" * 100, "--note", "ü" * 100, "--sheet", "s.html", *ADA)
        self.assertIn(link.strip().replace("&", "&amp;"), (self.folder / "s.html").read_text())


class ByNode(ByServer):
    node_flags = ("--wallet", "ada.bzw")

    def test_no_request_is_made_for_a_sheet_whose_links_would_name_no_server(self):
        self.node.stop()
        node = Node(self.folder / "ada", "--network", "ada.toml", "--sign", "ada.key", *self.node_flags, cwd=self.folder)
        self.addCleanup(node.kill)
        self.run_good("wallet", "balance", *ADA, "--wait", 60)
        request = ("wallet", "request", "--sheet", "s.html", *ADA)
        self.assertRegex(self.run_good(*request), "^http://", "the light file has a server")
        (self.folder / "ada.bzw.light").unlink()
        self.assert_refused(INPUT, "without a server", *request)
        self.assertEqual(len(self.listed("requests")), 1)

    def test_a_club_from_a_backup_gives_no_secret_out_again(self):
        secrets = set()
        self.node.stop()
        shutil.copytree(self.folder, self.folder / "old")
        for self.folder in (self.folder, self.folder / "old"):
            self.start("ada", *self.node_flags)
            self.run_good("signers", "resume", "--yes", "--data", "ada/data")
            secrets.add(self.issue("Mia")["Mia"].split("voucher=")[1][:32])
        self.assertEqual(len(secrets), 2)

    def test_change_beyond_the_gap_limit_is_found_on_a_new_network(self):
        self.run_good("rpc", "--data", "ada/data", "walletpassphrase", "correct horse", 600)
        for _ in range(45):
            self.run_good("wallet", "send", STRANGER, 1, *ADA)
            self.await_block()
        self.node.stop()
        self.write(self.run_good("show", "ada/data", "--balances"))
        _, node = self.found("new")
        self.run_good(*SEND[:4], "--wallet", "new.bzw", *PASSWORD)
        self.await_block("new")
        self.assertEqual(round(amounts_in(self.run_good("wallet", "balance", *self.restore(node)))[0], 2), Decimal(955))


if __name__ == "__main__":
    unittest.main()
