#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Uses a light wallet from the command line, with an honest server."""
import os
import re
import shutil
import signal
import stat
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, SERVING, LightWalletTest, amounts_in, invitation_of, payment_in, url_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT, USAGE, ProgramTest, bezant  # noqa: E402
from support.wallet_nodes import STRANGER  # noqa: E402


class ClubTest(ProgramTest):
    def test_a_founder_pays_the_link_of_a_member_who_has_only_the_invitation(self):
        (self.folder / "password").write_text("correct horse\n")
        self.run_good("network", "create", "club.toml", "--owner", "ada.bzw=1000", "--block-seconds", 1, "--hash-rate", 100,
                      *PASSWORD)
        node = Node(self.folder / "ada", "--wallet", self.folder / "ada.bzw", "--mine", 1, "--hash-rate", 100, *SERVING)
        self.addCleanup(node.stop, signal.SIGKILL)
        invitation = invitation_of(node)
        self.assertIn("a wallet on network club", self.run_good("wallet", "create", "mia.bzw", "--server", invitation, *PASSWORD))
        self.assertIn("network       club", self.run_good("wallet", "show", "mia.bzw"))
        link = self.run_good("wallet", "request", "mia.bzw", "--amount", 2.5, "--note", "=Kuchen & Tee ☕").strip()
        self.assertIn("2.50 BZT to tbzt1", self.run_good("wallet", "send", link, "--data", "ada/data", *PASSWORD))
        self.assertIn('"=Kuchen & Tee ☕"', self.run_good("wallet", "history", "--data", "ada/data", "--count", 100))
        wait_until(lambda: amounts_in(bezant("wallet", "balance", "--wallet", "mia.bzw", folder=self.folder).stdout)[0] == 2.5,
                   "the payment is confirmed", poll=0.2)
        self.assertIn("'=Kuchen & Tee ☕", bezant("wallet", "history", "--wallet", "mia.bzw", "--csv", folder=self.folder).stdout)
        foreign = re.sub("network=[0-9a-f]+", "network=" + "0" * 16, link)
        for where in (("--data", "ada/data"), ("--wallet", "mia.bzw")):
            self.assert_refused(INPUT, "another network", "wallet", "send", foreign, *where, *PASSWORD)
            self.assert_refused(INPUT, "no address to pay", "wallet", "send", invitation, *where, *PASSWORD)

    def test_a_payment_below_the_least_fee_is_reported_and_can_be_given_up(self):
        (self.folder / "password").write_text("correct horse\n")
        self.run_good("network", "create", "club.toml", "--owner", "ada.bzw=1000", *PASSWORD)
        node = Node(self.folder / "ada", "--network", self.folder / "club.toml", *SERVING)
        self.addCleanup(node.stop, signal.SIGKILL)
        order = ("wallet", "send", STRANGER, 1, "--wallet", "ada.bzw", "--server", url_of(node), *PASSWORD)
        refused = bezant(*order, "--fee-rate", 1, folder=self.folder)
        self.assertEqual(refused.returncode, CHECK_FAILED, refused.stderr)
        self.assertIn("refuses a payment (fee_too_low)", refused.stderr)
        self.run_good("wallet", "abandon", payment_in(refused), "--wallet", "ada.bzw")
        self.assertEqual(amounts_in(self.run_good("wallet", "balance", "--wallet", "ada.bzw")), [1000, 0, 0, 0])
        taken = self.run_good(*order).split()[-1]
        self.assert_refused(INPUT, "cannot be abandoned", "wallet", "abandon", taken, "--wallet", "ada.bzw")


class TerminalTest(LightWalletTest):
    def test_a_member_sees_her_money_and_pays(self):
        first = self.mia("balance", "--server", self.url)
        self.assertEqual(amounts_in(first.stdout), [5, 0, 0, 0])
        self.assertIn("learns your addresses", first.stderr)
        self.assertEqual(stat.S_IMODE((self.folder / "mia.bzw.light").stat().st_mode), 0o600)
        paid = self.mia("send", STRANGER, 2.5, "--server", self.url, *PASSWORD)
        self.assertEqual(self.mempool(), [payment_in(paid)])
        fee = amounts_in(paid.stdout)[0]
        self.assertEqual(paid.stderr, f"paying 2.50 BZT (fee {fee} BZT) to {STRANGER}\n"
                                      "The payment is pending until a miner puts it into a block.\n")
        self.mine()
        later = self.mia("balance")
        self.assertEqual((amounts_in(later.stdout)[0], later.stderr), (Decimal("2.5") - fee, ""))
        self.assertIn("up to height 17", self.mia("rescan").stdout)
        self.mia("send", STRANGER, "all", *PASSWORD)
        self.assertEqual(self.spendable(), 0)

    def test_it_prints_what_a_node_with_the_same_keys_prints(self):
        shutil.copy(self.folder / "mia.bzw", self.folder / "twin.bzw")
        self.ask(self.ada, "generatetoaddress", 2, self.address)
        paid = self.mia("send", STRANGER, 1, "--server", self.url, "--note", "rent", "--fee-rate", 7, *PASSWORD)
        self.mine()
        twin = self.start("twin", "--connect", self.ada.address)
        self.agree(self.ada, twin)
        self.ask(twin, "rescanblockchain")
        self.ask(twin, "setcomment", payment_in(paid), "rent")
        for words in (["balance"], ["history"], ["history", "--csv"], ["history", "--json"], ["history", "--count", 2],
                      ["history", "--count", 0], ["history", "--until", "2001-01-01"], ["history", "--since", "2001-01-01"]):
            # A light wallet does not learn the amounts of a payer's coins.
            of_node = re.sub(r'("receive".*?"amount":)[\d.]+', r"\g<1>0.00000000",
                             self.run_good("wallet", *words, "--data", "twin/data"))
            self.assertEqual(self.mia(*words).stdout, of_node, words)

    def test_bump_and_merge(self):
        incoming = self.ask(self.ada, "sendtoaddress", self.address, 1)
        self.assertEqual(amounts_in(self.mia("balance", "--server", self.url).stdout), [5, 0, 1, 0])
        bumped = self.mia("bump", incoming, "--fee-rate", 20, *PASSWORD)
        self.assertIn("for a rate of 20 units a byte", bumped.stdout)
        self.assertCountEqual(self.mempool(), [incoming, payment_in(bumped)])
        self.mine()
        merged = self.mia("merge", *PASSWORD)
        self.assertIn("from 2 coins back to this wallet", merged.stdout)
        self.assertEqual(self.mempool(), [payment_in(merged)])
        self.assertIn("a server's mempool", self.mia("bump", incoming, *PASSWORD, code=INPUT).stderr)

    def test_a_watch_only_wallet_sends_what_was_signed_offline(self):
        self.run_good("wallet", "export", "mia.bzw", "online.bzw")
        online = {"wallet": "online.bzw"}
        self.assertIn("watch-only", self.mia("send", STRANGER, 1, "--server", self.url, code=INPUT, **online).stderr)
        self.mia("prepare", STRANGER, 1.5, "payment.bzu", "--server", self.url, **online)
        self.run_good("wallet", "sign", "mia.bzw", "payment.bzu", "signed.hex", "--yes", *PASSWORD)
        self.assertIn("not a whole signed transaction", self.mia("submit", "payment.bzu", code=INPUT, **online).stderr)
        sent = self.mia("submit", "signed.hex", **online)
        self.assertEqual(self.mempool(), [payment_in(sent)])

    def test_wrong_orders_pay_nothing(self):
        (self.folder / "wrong").write_text("wrong\n")
        self.assertRegex(self.mia("balance", code=USAGE).stderr, "(?s)has no server yet.*start that node again.*--server")
        self.assertIn("not the URL of a server", self.mia("balance", "--server", "ftp://127.0.0.1", code=USAGE).stderr)
        self.assert_refused(USAGE, "--wallet", "wallet", "balance", "--server", self.url)
        self.mia("balance", "--server", self.url)
        for code, message, words in ((INPUT, "at most 4.99", [STRANGER, 6]), (USAGE, "no amount is named", [STRANGER]),
                                     (INPUT, "copy the whole address", [STRANGER[:-1], 1]),
                                     (INPUT, "--max-fee", [STRANGER, 1, "--fee-rate", 1_000_000]),
                                     (USAGE, "control characters", [STRANGER, 1, "--note", "\x1b[2J"])):
            self.assertIn(message, self.mia("send", *words, *PASSWORD, code=code).stderr)
        self.mia("send", STRANGER, 1, "--password-file", "wrong", code=INPUT)
        self.assertEqual((self.mempool(), self.spendable()), ([], 5))

    def test_commands_at_once_pay_each_order_once(self):
        commands = [self.begin("send", STRANGER, 1, "--idempotency-key", key, "--server", self.url, *PASSWORD) for key in "abab"]
        printed = [command.communicate() for command in commands]
        self.assertEqual([command.returncode for command in commands], [GOOD] * 4, printed)
        self.assertEqual([out for out, _ in printed[:2]], [out for out, _ in printed[2:]])
        self.assertEqual((len(self.mempool()), len(self.history())), (2, 3))
        self.assertIn("use a new key", self.mia("send", STRANGER, 2, "--idempotency-key", "a", *PASSWORD, code=INPUT).stderr)

    def test_the_words_bring_back_money_beyond_the_first_keys_and_no_used_address(self):
        shutil.copy(self.folder / "mia.bzw", self.folder / "list.bzw")
        self.run_good("wallet", "gap-limit", "list.bzw", 1000, *PASSWORD)
        lister = self.start("list")
        addresses = [self.address] + [self.ask(lister, "getnewaddress") for _ in range(902)]
        for address in addresses[100:901:100]:
            self.ask(self.ada, "sendtoaddress", address, 1)
        self.mine()
        self.ask(self.ada, "sendtoaddress", addresses[901], 1)
        restored = self.restore("again.bzw", invitation_of(self.ada))
        self.assertEqual(restored.returncode, GOOD, restored.stderr)
        self.assertEqual(self.run_good("wallet", "address", "again.bzw").strip(), addresses[902])
        self.assertEqual(self.spendable(wallet="again.bzw"), 14)

        short = self.mia("balance", "--server", self.url, code=ENVIRONMENT)
        self.assertIn("used up its keys", short.stderr)
        self.assertEqual(self.spendable(*PASSWORD), 14)

    def test_a_wrong_light_file_is_refused_and_kept(self):
        self.mia("balance", "--server", self.url)
        self.run_good("wallet", "create", "bob.bzw", "--server", self.url, *PASSWORD)
        file = self.folder / "mia.bzw.light"
        good = file.read_bytes()
        for content, message in ((good[:-1], "is damaged"), (good[:60] + bytes([good[60] ^ 1]) + good[61:], "is damaged"),
                                 (b"", "is damaged"), ((self.folder / "bob.bzw.light").read_bytes(), "another wallet")):
            file.write_bytes(content)
            self.assertRegex(self.mia("balance", "--server", self.url, code=INPUT).stderr, message + "(.|\n)*move it away")
            self.assertEqual(file.read_bytes(), content)
        file.unlink()
        self.assertEqual(self.spendable("--server", self.url), 5)
        (self.folder / "mia.bzw").unlink()
        self.assert_refused(INPUT, "left from another wallet", "wallet", "create", "mia.bzw", "--server", self.url, *PASSWORD)

    def test_a_server_of_another_network_is_refused(self):
        other = self.start("other", *SERVING, network="classroom")
        for _ in ("before the wallet has a server", "and afterwards"):
            for server in (url_of(other), invitation_of(other)):
                self.assertRegex(self.mia("balance", "--server", server, code=INPUT).stderr, "another")
            self.assertEqual(self.mia("servers", "--server", self.url).stdout, f"{self.url}  ok\n")
        self.assertEqual(self.restore("class.bzw", url_of(other)).returncode, GOOD)
        os.replace(self.folder / "class.bzw.light", self.folder / "mia.bzw.light")
        self.assertIn("is for network classroom", self.mia("balance", code=INPUT).stderr)

    def test_a_backup_keeps_notes_and_idempotency_keys(self):
        order = ("send", STRANGER, 1, "--idempotency-key", "rent-1", "--note", "rent", *PASSWORD)
        paid = self.mia(*order, "--server", self.url)
        self.assertIn("idempotency keys  1", self.run_good("wallet", "backup", "mia.bzw", "monday.backup"))
        self.run_good("wallet", "recover", "new.bzw", "monday.backup")
        self.assertEqual(self.mia(*order, wallet="new.bzw").stdout, paid.stdout)
        self.assertEqual((len(self.mempool()), self.history(wallet="new.bzw")[0]["comment"]), (1, "rent"))
        later = ("send", STRANGER, 2, "--idempotency-key", "rent-2", *PASSWORD)
        paid = self.mia(*later)
        self.run_good("wallet", "recover", "mia.bzw", "monday.backup")
        self.assertEqual(self.mia(*later).stdout, paid.stdout)


if __name__ == "__main__":
    unittest.main()
