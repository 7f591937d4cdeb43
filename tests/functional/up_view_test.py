#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant up --view`: real nodes on the page, and payments that its visitors make."""
import json
import os
import re
import signal
import subprocess
import unittest
import urllib.error
import urllib.request

from support.nodes import PATIENCE_SECONDS, wait_until
from support.program import GOOD, USAGE, ProgramTest
from up_test import ENDLESS, QUICK, nodes_of

COIN = 100_000_000


class Visitor:
    """Asks what the page asks, and keeps the parts of the run as it does."""

    def __init__(self, address):
        self.address = address
        self.run = {"events": [], "blocks": [], "payments": [], "transfers": []}
        self.now = 0

    def ask(self, path, body=None):
        data = None if body is None else json.dumps(body).encode()
        with urllib.request.urlopen(self.address + path, data, PATIENCE_SECONDS) as answer:
            return json.load(answer)

    def look(self):
        """Fetches what is new. Returns the run so far."""
        counts = "&".join(f"{what}={len(known)}" for what, known in self.run.items())
        part = self.ask(f"api/run?run=1&{counts}")
        for what, known in self.run.items():
            known += part[what]
        assert part["now"] >= self.now
        self.now = part["now"]
        return self.run

    def events(self, kind):
        return [event for event in self.look()["events"] if event["kind"] == kind]

    def pay(self, participant, payee, amount):
        action = {"kind": "pay", "at": 0, "participant": participant, "payee": payee, "amount": amount}
        return self.ask("api/run", {"scenario": "ten", "settings": [], "actions": [action]})

    def payments_of(self, participant, payee, amount):
        """The numbers of the payments with this payer, payee and amount."""
        return [number for number, payment in enumerate(self.look()["payments"])
                if payment["inputs"][0]["owner"] == participant
                and {"owner": payee, "amount": amount} in payment["outputs"]]


class UpViewTest(ProgramTest):
    def start(self, *words):
        self.data = self.folder / "nodes"
        self.output = self.folder / "output"
        with self.output.open("wb") as output:
            self.process = subprocess.Popen(
                [os.environ["BEZANT"], "up", "--view", "--view-port", "0", "--data", str(self.data), *words],
                stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.addCleanup(self.process.wait)
        self.addCleanup(self.process.kill)
        wait_until(lambda: self.process.poll() is not None or "Ctrl+C" in self.output.read_text(), "the address")
        return Visitor(re.search(r"http://127\.0\.0\.1:\d+/\w+/", self.output.read_text())[0])

    def end(self):
        self.process.send_signal(signal.SIGINT)
        self.assertEqual(self.process.wait(PATIENCE_SECONDS), GOOD, self.output.read_text())
        self.assertEqual(nodes_of(self.data), {})

    def wait_for_agreement(self, visitor, block):
        """Waits until this block is in everybody's chain."""
        def height(event):
            return visitor.run["blocks"][event["block"]]["height"]

        def all_have_it():
            tips = {event["who"]: height(event) for event in visitor.events("tip")}
            return len(tips) == 10 and min(tips.values()) >= visitor.run["blocks"][block]["height"]
        wait_until(all_have_it, "all have the block")

    def test_a_visitor_s_payment_is_confirmed(self):
        visitor = self.start("--rounds", "1", *QUICK)
        self.assertEqual(visitor.ask("api/start")["kind"], "nodes")
        self.assertEqual(visitor.ask("api/run", visitor.ask("api/start")["choice"]), {"run": 1})
        wait_until(lambda: visitor.events("roundsOver"), "the end of the rounds")
        run = visitor.run
        self.assertEqual(len(visitor.events("started")), 10)
        self.assertEqual(len(visitor.events("paid")), 4)
        self.assertEqual([event["at"] for event in run["events"]], sorted(event["at"] for event in run["events"]))
        self.assertGreaterEqual(len(run["transfers"]), 9)

        amount = 123_456_789
        self.assertEqual(visitor.pay(3, 8, amount), {"run": 1})
        wait_until(lambda: visitor.payments_of(3, 8, amount), "the payment appears")
        [payment] = visitor.payments_of(3, 8, amount)
        wait_until(lambda: any(payment in block["payments"] for block in visitor.look()["blocks"]), "its block")
        block = next(number for number, block in enumerate(run["blocks"]) if payment in block["payments"])
        self.wait_for_agreement(visitor, block)
        self.assertEqual(visitor.payments_of(3, 8, amount), [payment], "it is made only once")
        self.end()
        self.assertIn("balanced, to the last unit", self.output.read_text())

    def test_payments_during_a_round_belong_to_the_report(self):
        visitor = self.start("--rounds", "1", *QUICK)
        visitor.pay(0, 5, COIN)
        visitor.pay(1, 5, 10**15)  # more than there is
        wait_until(lambda: visitor.events("roundsOver"), "the end of the rounds")
        self.assertEqual(len(visitor.payments_of(0, 5, COIN)), 1)
        [refused] = visitor.events("notPaid")
        self.assertEqual(refused["who"], 1)
        self.end()
        self.assertRegex(self.output.read_text(), "5 payments: 5 confirmed, 0 pending, 0 rejected")
        self.assertIn("balanced, to the last unit", self.output.read_text())

    def test_it_ends_well_in_the_middle_of_a_round(self):
        visitor = self.start(*ENDLESS)
        wait_until(lambda: visitor.events("paid"), "a payment")
        with self.assertRaises(urllib.error.HTTPError) as refused:
            visitor.pay(0, 10, COIN)
        refused.exception.close()
        self.end()

    def test_a_summary_has_no_page(self):
        self.assert_refused(USAGE, "--view cannot be used with --json", "up", "--json", "--view")


if __name__ == "__main__":
    unittest.main()
