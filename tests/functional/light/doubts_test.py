#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A doubt is a No, and no public order follows the members' names (docs/wallet-reference.md)."""
import itertools
import os
import random
import shlex
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).resolve().parents[1]))
sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.ledger_reader import Reader, tagged_hash  # noqa: E402
from support.light_wallets import PASSWORD, url_of  # noqa: E402
from support.middleman import Middleman  # noqa: E402
from support.own_money import ADA, MembersTest  # noqa: E402
from support.program import CHECK_FAILED, INPUT, USAGE, bezant  # noqa: E402
from support.wallet_proxy import BUSY, PAYMENTS, WalletProxy  # noqa: E402
from terminal import Terminal  # noqa: E402

TABLE = ("send", "--table", "t.csv", "--run")
DUES = ("request", "--table", "t.csv", "--amount", 5, "--note", "Dues", "--run")


class Doubts(MembersTest):
    def ledger(self):
        return self.rpc("getbestblockhash"), self.rpc("getrawmempool")

    def assert_doubt(self, kind, *words, wallet=ADA):
        """No at a terminal and no terminal change nothing. The flag for this kind goes on."""
        before = self.ledger()
        line = [os.environ["BEZANT"], "wallet", *map(str, words), "--wallet", f"{wallet}.bzw", "--password-file", "password"]
        terminal = Terminal(shlex.join(line), self.folder, dict(os.environ))
        self.addCleanup(terminal.close)
        os.write(terminal.screen, b"n\nn\n")
        terminal.wait_for(r"\[y/N\][\s\S]*nothing was done")
        self.assertEqual(self.ledger(), before, kind)
        refusal = self.wallet(wallet, *words, code=USAGE).stderr
        self.assertIn(f"add --despite {kind}", " ".join(refusal.split()))
        self.assertEqual(self.ledger(), before, kind)
        self.wallet(wallet, *words, "--despite", kind)
        self.assertNotEqual(self.ledger(), before, kind)

    def settled(self, *step, **options):
        self.settle()
        self.assert_doubt(*step, **options)
        self.settle()

    def test_doubts_about_members(self):
        self.admit("Mia", "Yıldız")
        self.settled("unconfirmed", "top-up", "Mia", 100)
        self.ada("register", "--yes")
        self.settled("similar-name", "name", "YILDIZ", self.join("other"))
        self.ada("name", "Mia", "--lost")
        self.settled("lost-wallet", "send", self.addresses["Mia"], 1)
        self.settled("lost-wallet", "name", "Mia Roth", self.addresses["Mia"])
        self.write("name,amount", "Mia Roth,2")
        repeats = [("top-up", "Mia Roth", 5, "--idempotency-key", "cash"), ("send", "Mia Roth", 6, "--idempotency-key", "prize"),
                   (*TABLE, "May")]
        for words in (*repeats, ("name", "Mia Roth", "--left"), *repeats):
            self.ada(*words)
        self.settled("left", "send", "Mia Roth", 1)
        self.write("name,amount", "Işık,5", "IŞIK,5")
        self.assertIn("--again", self.ada("vouchers", "t.csv", code=INPUT).stderr)

    def test_doubts_about_repeats_and_a_repeat_with_its_key_or_run_passes(self):
        for name in "Ben", "Cy":
            self.ada("name", name, self.join(name))
        for _ in range(2):
            self.ada("top-up", "Ben", 10, "--idempotency-key", "first")
        self.settled("repeat", "top-up", "Ben", 10)
        self.ada("cash-box", "add", 3)
        self.settled("repeat", "cash-box", "add", 3)
        self.settled("cash-box", "cash-box", "take", 500)
        self.settled("paid-ahead", "cash-box", "add", 1, "--dues-of", "Cy", "--bank")
        self.write("name,amount", "Ben,12")
        for _ in range(2):
            self.ada(*TABLE, "Mayıs")
        self.settled("repeat", *TABLE, "Jnue")
        self.write("name,amount", "Ben,12", "Cy,4")
        self.settled("repeat", *TABLE, "MAYIS")
        self.write("name,amount", "Ben,12", "Cy,4", "Cy,1")
        self.settled("repeat", *TABLE, "Mays")
        self.write("name", "Ben", "Cy")
        links = {each["member"]: each["link"] for each in self.listed(ADA, *DUES, "Kasım")}
        self.settled("repeat", *DUES, "KASIM")
        self.wallet("Ben", "send", links["Ben"])
        self.settled("paid-dues", "withdraw", "--run", "Kasım")
        self.assertIn("nobody is charged", self.ada(*DUES, "Kasım", code=INPUT).stderr)
        self.assertIn("has withdrawn", self.wallet("Cy", "send", links["Cy"], code=INPUT).stderr)
        self.write("name,amount", "Dee,20", "Eve,20", "Totale,40")
        self.settled("sum-row", "vouchers", "t.csv")

    def test_dues_in_cash_are_not_paid_again_because_a_server_does_not_tell_the_books(self):
        board = tagged_hash(b"bezant/board", bytes.fromhex(self.rpc("getblockhash", 0))[::-1])
        self.invitation = WalletProxy(self, url_of(self.node), {PAYMENTS: lambda ask: BUSY if board in ask.args[0] else ask()}).url
        self.ada("name", "Ben", self.join("Ben"))
        self.ada("top-up", "Ben", 20)
        self.write("name", "Ben")
        links = {run: self.listed(ADA, *DUES, run)[0]["link"] for run in ("May", "June", "July")}
        self.ada("cash-box", "add", 7, "--dues-of", "Ben")
        self.assertIn("--despite repeat", self.ada("cash-box", "add", 7, "--dues-of", "Ben", code=USAGE).stderr)
        self.settle()
        # The books say which dues the cash has covered.
        owed = {each["run"]: each["amount"] for each in self.listed(ADA, "members")[0]["owes"]}
        covered, _, unpaid = (links[run] for run in sorted(links, key=lambda run: owed.get(run, 0)))
        self.assertEqual(sorted(owed.values()), [3, 5])
        self.assertIn("in cash", self.wallet("Ben", "send", covered, code=INPUT).stderr)
        self.run_good("wallet", "servers", "Ben.bzw", "--remove", url_of(self.node))
        self.ada("top-up", "Ben", 1)  # the books that the wallet has kept are now out of date
        self.settled("unread-books", "send", unpaid, wallet="Ben")
        self.assertTrue(self.listed("Ben", "send", unpaid)["repeated"])
        self.settled("unread-books", "send", self.join("Cy"), 1, wallet="Ben")

    def test_the_wallet_of_a_member_cannot_become_the_bar(self):
        self.admit("Dee")
        sign = self.listed("Dee", "request", "--standing", "--amount", 2, "--note", "Beer", "--name", "The bar")["link"]
        self.assertIn("proposed for Dee", self.ada("bar", sign, code=INPUT).stderr)

    def test_next_years_run_and_a_retyped_payment(self):
        mia, cy = self.join("mia"), self.join("cy")
        self.ada("send", mia, 20)
        self.write("address,amount", f"{cy},1")
        self.wallet("mia", *TABLE, "May")
        self.write("address,amount", f"{cy},1", f"{self.rpc('getnewaddress')},2")
        self.settle()
        clock = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
        with mock.patch.dict(os.environ, LD_PRELOAD=str(clock), FAKETIME="+365d", FAKETIME_DONT_FAKE_MONOTONIC="1"):
            self.settled("old-run", *TABLE, "May", wallet="mia")
        self.node.stop()
        self.start(signs=False)
        self.ada("send", mia, 3, "--json")
        self.assert_doubt("repeat", "send", mia, 3, "--json")
        self.ada("send", mia, 4, "--fee-included", "--json")
        self.assert_doubt("repeat", "send", mia, 4, "--fee-included", "--json")

    def test_an_address_in_capitals_skipped_the_doubts(self):
        self.admit("Mia")
        self.ada("register", "--yes")
        self.ada("name", "Mia", "--lost")
        cy = self.join("cy").upper()
        self.settled("lost-wallet", "send", self.addresses["Mia"].upper(), 1)
        self.assertIn("hand-over", self.ada("send", cy, "all", code=INPUT).stderr)
        self.node.stop()
        self.start(signs=False)
        self.ada("send", cy, 3, "--json")
        self.assert_doubt("repeat", "send", cy, 3, "--json")

    def test_dues_that_were_paid_in_cash_were_paid_again_to_capitals(self):
        self.ada("name", "Ben", self.join("Ben"))
        self.ada("top-up", "Ben", 20)
        self.write("name", "Ben")
        [dues] = self.listed(ADA, *DUES, "May")
        self.ada("cash-box", "add", 5, "--dues-of", "Ben")
        self.settle()
        link = dues["link"].replace(dues["address"], dues["address"].upper())
        self.assertNotEqual(link, dues["link"])
        self.assertIn("in cash", self.wallet("Ben", "send", link, code=INPUT).stderr)

    def test_a_retyped_part_of_a_request_was_paid_twice(self):
        self.join("cy")
        link = self.listed("cy", "request", "--amount", 10)["link"]
        self.node.stop()
        self.start(signs=False)
        self.ada("send", link, 2, "--json")
        self.assert_doubt("repeat", "send", link, 2, "--json")
        self.assertEqual([self.listed(ADA, "send", link, 6, "--despite", "repeat")["repeated"] for _ in range(2)], [False, True])

    def test_a_part_that_a_request_does_not_count_was_paid_twice(self):
        cy = self.join("cy")
        self.node.stop()
        self.start(signs=False)
        self.ada("send", cy, 6, "--json")
        self.assert_doubt("repeat", "send", f"#kind=once&to={cy}&amount=10", 6, "--json")

    def assert_no_lost_answer_pays(self, *words):
        """Loses the answers to each question of a doubtful payment, and to each two in a row, also if the client asks again."""
        before, questions = self.ledger(), []

        def note(method):
            if questions[-1:] != [method]:
                questions.append(method)
            way.lost = (method,) if first < len(questions) <= first + count else ()

        way = Middleman(self.node, before=note)
        self.addCleanup(way.close)
        for first, count in ((first, count) for first in itertools.count() for count in (1, 2)):
            questions.clear()
            done = bezant("wallet", *words, "--data", "ada/data", "--host", "127.0.0.1", "--rpc-port", way.port, *PASSWORD,
                          folder=self.folder)
            self.assertEqual(self.ledger(), before, questions[first:first + count])
            if len(questions) <= first:
                return self.assertIn("--despite", done.stderr)

    def test_a_lost_answer_skipped_a_doubt(self):
        self.admit("Mia")
        self.ada("register", "--yes")
        self.ada("name", "Mia", "--lost")
        cy = self.join("cy")
        self.settle()
        self.assert_no_lost_answer_pays("send", self.addresses["Mia"], 1)
        self.node.stop()
        self.start(signs=False)
        self.ada("send", cy, 3, "--json")
        self.assert_no_lost_answer_pays("send", cy, 3, "--json")

    def test_status_reports_an_empty_reserve(self):
        self.ada("send", self.join("mia"), "99999.99")
        self.settle()
        status = bezant("status", "--data", "ada/data", folder=self.folder)
        self.assertEqual(status.returncode, CHECK_FAILED)
        self.assertIn("has only 0.01 Pawn", status.stdout)


class PublicOrder(MembersTest):
    def payments(self, after):
        self.settle()
        return [payment for height in range(after + 1, self.rpc("getblockcount") + 1)
                for payment in self.rpc("getblock", self.rpc("getblockhash", height), 2)["tx"][1:]]

    def records(self, after):
        """The kinds and bytes of the register's records, as anybody can read them."""
        for entry in self.payments(after):
            rows = [bytes.fromhex(each["topic"] + each["id"]) for each in entry["vout"] if "id" in each]
            masks = [tagged_hash(b"bezant/register/row", rows[0] + number.to_bytes(4, "little")) for number in range(len(rows))]
            content = b"".join(bytes(a ^ b for a, b in zip(row, mask, strict=True))[1:]
                               for row, mask in zip(rows[1:], masks[1:], strict=True))
            reader = Reader(content + bytes(1))
            while rows[0][0] == 6 and (kind := reader.number(1)):
                yield kind, reader.take(reader.size())

    def test_who_knows_the_names_and_their_table_guesses_no_better_than_chance(self):
        names = [f"{letter}ia" for letter in "BCDFGHJKLMNPRSTV"]
        random.Random(1).shuffle(names)
        self.admit(*names)
        owners = {self.rpc("validateaddress", self.addresses[name])["owner"]: name for name in names}
        orders = {"vouchers": sorted(names, key=lambda name: int(self.links[name].partition("Voucher%20")[2].partition("&")[0]))}
        self.ada("register", "--yes")
        records = list(self.records(0))
        members = {data[:8]: owners[data[8:].hex()] for kind, data in records if kind == 2}
        orders["names"] = [members[data[:8]] for kind, data in records if kind == 1]
        orders["addresses"] = list(members.values())
        height = self.rpc("getblockcount")
        self.ada(*DUES, "May")
        (_, charge), = self.records(height)
        orders["dues"] = [members[each] for each in sorted(members, key=charge.index)]
        height = self.rpc("getblockcount")
        self.ada(*TABLE, "June")
        paid = str(self.payments(height))
        orders["table"] = sorted(names, key=lambda name: paid.index(self.addresses[name]))
        # A random order agrees with a guess in eleven places once in 10^8 times.
        for what, order in orders.items():
            self.assertCountEqual(order, names, what)
            for guess in names, sorted(names), names[::-1], sorted(names)[::-1]:
                self.assertLess(sum(one == other for one, other in zip(order, guess, strict=True)), 11, what)


if __name__ == "__main__":
    unittest.main()
