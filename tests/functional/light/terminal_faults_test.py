#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Uses a light wallet from the command line, with servers that lie, lag or fail, and with TLS."""
import itertools
import os
import re
import shutil
import subprocess
import sys
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.ledger_reader import HEADER_BYTES, double_sha256  # noqa: E402
from support.light_wallets import PASSWORD, SERVING, LightWalletTest, amounts_in, invitation_of, payment_in, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD, INPUT  # noqa: E402
from support.wallet_nodes import STRANGER  # noqa: E402
from support.wallet_proxy import (BUSY, FEE_TOO_LOW, HEADERS, NETWORK, NO_PAYMENTS, PAYMENTS, STATUS, SUBMIT,  # noqa: E402
                                  WalletProxy, proven_payments, reply_of)


def units(amount):
    return (amount * 100_000_000).to_bytes(8, "little")


class LyingServerTest(LightWalletTest):
    def assert_exposed(self, changes, message, name):
        """The liar alone shows no money, and gets none paid. With an honest server beside it, the balance is right."""
        liar = WalletProxy(self, self.url, changes)
        alone = self.mia("balance", "--server", liar.url, code=CHECK_FAILED)
        self.assertEqual(amounts_in(alone.stdout), [0, 0, 0, 0])
        self.assertIn(f"{liar.url} sent {message}", alone.stderr)
        self.assertIn("nothing was paid", self.mia("send", STRANGER, 1, *PASSWORD, code=CHECK_FAILED).stderr)
        self.assertEqual(self.mia("servers").stdout, f"{liar.url}  {name}\n")
        self.assertEqual(self.spendable("--server", self.url), 5)

    def test_a_changed_amount(self):
        self.assert_exposed({PAYMENTS: lambda ask: ask().replace(units(5), units(50))}, "a payment with a false proof",
                            "false_proof")

    def test_an_invented_payment(self):
        def invent(ask):
            (block, transaction, proof), = proven_payments(ask())
            return reply_of([[block, transaction[:5] + bytes([7] * 32) + transaction[37:], proof]])

        self.assert_exposed({PAYMENTS: invent}, "a payment with a false proof", "false_proof")

    def test_a_proof_from_a_stale_block(self):
        replies = []
        recorder = WalletProxy(self, self.url, {PAYMENTS: lambda ask: replies.append(ask()) or replies[-1]})
        self.assertEqual(self.spendable("--server", recorder.url), 5)
        (self.folder / "mia.bzw.light").unlink()
        self.ask(self.ada, "invalidateblock", self.ask(self.ada, "getbestblockhash"))
        self.ask(self.ada, "generatetoaddress", 2, self.ask(self.ada, "getnewaddress"))
        self.assert_exposed({PAYMENTS: lambda _: replies[0]}, "a payment from a block that is not on the chain", "stale_proof")

    def test_too_little_work(self):
        def weaken(ask):
            reply = ask()
            headers = (reply[-HEADER_BYTES:-4] + nonce.to_bytes(4, "little") for nonce in itertools.count())
            return reply[:-HEADER_BYTES] + next(header for header in headers if double_sha256(header)[-1] == 0xff)

        self.assert_exposed({HEADERS: weaken}, "a block with too little work", "too_little_work")

    def test_another_network_than_the_invitation_names(self):
        liar = WalletProxy(self, url_of(self.start("other", *SERVING, network="classroom")))
        invitation = invitation_of(self.ada).replace(self.url, liar.url)
        self.assert_refused(ENVIRONMENT, "serves another network", "wallet", "create", "bob.bzw", "--server", invitation, *PASSWORD)
        self.assertEqual(list(self.folder.glob("bob*")), [])

    def test_a_second_server_that_leaves_a_payment_out_is_named(self):
        omitting = WalletProxy(self, self.url, {PAYMENTS: lambda _: NO_PAYMENTS})
        both = self.mia("balance", "--server", omitting.url, "--server", self.url)
        self.assertEqual(amounts_in(both.stdout)[0], 5)
        self.assertIn(f"{omitting.url} has left out a payment of block 16", both.stderr)
        self.assertEqual(self.mia("servers", "--remove", omitting.url).stdout, f"{self.url}  ok\n")
        self.assertEqual(self.mia("balance").stderr, "")

    def second_node(self, blocks):
        """Returns a node with Ada's first blocks, which is not her peer."""
        node = self.start("second", *SERVING)
        for height in range(1, blocks + 1):
            self.ask(node, "submitblock", self.ask(self.ada, "getblock", self.ask(self.ada, "getblockhash", height), 0))
        return node

    def test_a_payment_that_one_server_holds_and_another_refuses_can_be_given_up(self):
        refusing = WalletProxy(self, url_of(self.second_node(16)), {SUBMIT: lambda _: FEE_TOO_LOW})
        paid = self.mia("send", STRANGER, 1, "--server", refusing.url, "--server", self.url, *PASSWORD)
        self.assertIn("refuses a payment (fee_too_low)", paid.stderr)
        self.assertIn("is abandoned", self.mia("abandon", payment_in(paid)).stdout)
        self.assertEqual(self.spendable(), 5)

    def test_no_address_is_beyond_the_gap_limit_after_a_reorganisation(self):
        (self.folder / "mia.bzw").unlink()
        self.run_good("wallet", "create", "mia.bzw", "--network", "local", "--gap-limit", 5, *PASSWORD)
        self.mia("balance", "--server", self.url)
        address = [self.run_good("wallet", "address", "mia.bzw").strip() for _ in range(5)][-1]
        self.ask(self.ada, "generatetoaddress", 1, address)
        self.mia("balance")
        self.ask(self.ada, "invalidateblock", self.ask(self.ada, "getbestblockhash"))
        self.ask(self.ada, "generatetoaddress", 2, STRANGER)
        self.mia("balance")
        self.assert_refused(INPUT, "the gap limit is reached", "wallet", "address", "mia.bzw")

    def test_a_second_server_that_lags_is_named(self):
        late = self.second_node(10)
        both = self.mia("balance", "--server", url_of(late), "--server", self.url)
        self.assertEqual(amounts_in(both.stdout)[0], 5)
        self.assertIn(f"{url_of(late)} is 6 blocks behind", both.stderr)


class FailingServerTest(LightWalletTest):
    def setUp(self):
        super().setUp()
        self.proxy = WalletProxy(self, self.url, path="/club")

    def test_silence_ends_with_the_last_known_balance(self):
        self.mia("balance", "--server", self.proxy.url)
        self.proxy.changes = {STATUS: self.proxy.stay_silent}
        result = self.mia("balance", code=ENVIRONMENT)
        self.assertEqual(amounts_in(result.stdout)[0], 5)
        self.assertRegex(result.stderr, r"does not answer \(silent for 10 s\)(.|\n)*not up to date(.|\n)*up to block 16")

    def test_a_silent_server_does_not_hold_up_the_other(self):
        self.proxy.changes = dict.fromkeys((NETWORK, STATUS), self.proxy.stay_silent)
        paid = self.mia("send", STRANGER, 1, "--server", self.proxy.url, "--server", self.url, *PASSWORD)
        self.assertIn(f"{self.proxy.url} does not answer (silent for 2 s)", paid.stderr)
        self.assertEqual(len(self.mempool()), 1)

    def test_the_only_server_keeps_its_whole_time_once_it_is_synced(self):
        self.proxy.changes = {SUBMIT: lambda ask: time.sleep(3) or ask()}
        paid = self.mia("send", STRANGER, 1, "--server", self.proxy.url, *PASSWORD)
        self.assertNotIn("silent", paid.stderr)
        self.assertEqual(len(self.mempool()), 1)

    def test_replies_that_are_none(self):
        self.assertIn("HTTP status 404", self.mia("balance", "--server", self.proxy.url + "s", code=ENVIRONMENT).stderr)
        for reply, message in ((bytes(1_000_001), "its reply is too long"), (b"<html>", "does not answer as a server of wallets"),
                               (None, "it closed the connection")):
            self.proxy.changes = {STATUS: lambda _: reply}
            self.assertIn(message, self.mia("balance", "--server", self.proxy.url, code=ENVIRONMENT).stderr)
        self.proxy.changes = {PAYMENTS: lambda _: bytes(1_000_001)}
        self.assertIn("its reply is too long", self.mia("balance", code=ENVIRONMENT).stderr)

    def test_a_busy_server_is_asked_again(self):
        self.proxy.changes = {PAYMENTS: lambda ask: BUSY if self.proxy.kinds.count(PAYMENTS) == 1 else ask()}
        self.assertEqual(self.spendable("--server", self.proxy.url), 5)

    def test_a_payment_that_no_server_took_is_kept_and_offered_again(self):
        self.proxy.changes = {SUBMIT: lambda _: None}
        kept = self.mia("send", STRANGER, 1, "--server", self.proxy.url, *PASSWORD, code=ENVIRONMENT)
        self.assertIn("the wallet keeps it", kept.stderr)
        self.assertEqual(self.mempool(), [])
        self.proxy.changes = {}
        self.mia("balance")
        self.assertEqual(self.mempool(), kept.stdout.split()[-1:])
        key = re.search(r"--idempotency-key (\S+)", kept.stderr).group(1)
        self.assertEqual(self.mia("send", STRANGER, 1, "--idempotency-key", key).stdout, kept.stdout)

    def test_giving_up_does_not_send_the_payment(self):
        self.proxy.changes = {SUBMIT: lambda _: None}
        kept = self.mia("send", STRANGER, 1, "--server", self.proxy.url, *PASSWORD, code=ENVIRONMENT)
        self.proxy.changes = {}
        self.mia("abandon", kept.stdout.split()[-1])
        self.assertEqual((self.spendable(), self.mempool()), (5, []))

    def test_a_kill_while_paying_pays_once(self):
        for number, reaches_node in enumerate((False, True), 1):
            held = []
            self.proxy.changes = {SUBMIT: lambda ask: held.append(reaches_node and ask()) or self.proxy.stay_silent(ask)}
            order = ("send", STRANGER, 1, "--idempotency-key", number, "--server", self.proxy.url, *PASSWORD)
            command = self.begin(*order)
            wait_until(lambda: held, "the payment is offered")
            command.kill()
            self.proxy.changes = {}
            self.assertIn("was paid before", self.mia(*order).stderr)
            self.assertEqual(len(self.mempool()), number)

    def test_an_interrupted_restore_shows_its_progress_and_keeps_its_headers(self):
        self.proxy.changes = {PAYMENTS: self.proxy.stay_silent}
        screen, terminal = os.openpty()
        self.addCleanup(os.close, screen)
        command = self.begin("balance", "--server", self.proxy.url, stderr=terminal)
        os.close(terminal)
        shown = b""
        while b"\r\x1b[Klooking for payments after block 0 of 16" not in shown:
            shown += os.read(screen, 4096)
        file, tip = self.folder / "mia.bzw.light", bytes.fromhex(self.ask(self.ada, "getbestblockhash"))[::-1]
        wait_until(lambda: file.exists() and tip in file.read_bytes(), "the headers are saved")
        self.assertIsNone(command.poll())
        command.kill()
        self.proxy.changes = {STATUS: lambda _: None}
        self.assert_refused(GOOD, "may have been used", "wallet", "address", "mia.bzw")
        self.proxy.changes = {}
        self.assertEqual(self.spendable(), 5)

    @unittest.skipUnless(shutil.which("openssl"), "needs openssl")
    def test_tls_checks_the_authority_and_the_host(self):
        for names, good, bad in (("DNS:localhost", "localhost", "127.0.0.1"), ("IP:127.0.0.1", "127.0.0.1", "localhost")):
            pem = self.folder / "server.pem"
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=club", "-addext",
                            f"subjectAltName={names}", "-keyout", pem, "-out", pem], check=True, capture_output=True)
            port = WalletProxy(self, self.url, certificate=pem).server_port
            trusting = {**os.environ, "SSL_CERT_FILE": str(pem)}
            for host, environment, why in ((good, None, "self.signed"), (bad, trusting, "matches target")):
                refused = self.mia("balance", "--server", f"https://{host}:{port}", env=environment, code=ENVIRONMENT)
                self.assertRegex(refused.stderr, "its certificate is refused: .*" + why)
            self.assertEqual(self.spendable("--server", f"https://{good}:{port}", env=trusting), 5)
            (self.folder / "mia.bzw.light").unlink()


if __name__ == "__main__":
    unittest.main()
