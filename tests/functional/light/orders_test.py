#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Seeded lives of a treasurer with real programs: a node's wallet, a terminal with the same words, restarts, backups and forced
handovers. No order is final twice, and none is dropped in silence. orders_test.cpp has many more lives, without disks."""
import os
import random
import re
import shutil
import sys
import unittest
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.own_money import OwnMoneyTest  # noqa: E402
from support.program import GOOD, INPUT, bezant  # noqa: E402

DEVICES = ("ada/ada", "second")


class Orders(OwnMoneyTest):
    """Each order has its own payee's link, so the payee's wallet shows how often it was paid."""

    def setUp(self):
        super().setUp()
        self.signed = {}
        self.join("payee")
        # With many coins, an order and its repeat need not share one.
        own = self.wallet(DEVICES[0], "address").stdout.strip()
        self.rpc("sendlinks", str([f"#to={own}&amount={9_000 + number}" for number in range(11)]).replace("'", '"'))
        self.settle()
        self.restore("second", DEVICES[0])

    def order(self, kind, number):
        link = self.wallet("payee", "request", "--amount", 1, "--note", f"order {number}").stdout.strip()
        return {"kind": kind, "name": f"order {number}", "link": link, "address": re.search(r"to=(\w+)", link)[1],
                "amount": Decimal(1)}

    def pay(self, order, device):
        self.write("address,amount", f"{order['address']},{order['amount']}")
        words = {"key": (order["address"], order["amount"], "--idempotency-key", order["name"]),
                 "request": (order["link"], order["amount"]), "table": ("--table", "t.csv", "--run", order["name"])}
        result = self.wallet(device, "send", *words[order["kind"]], code=None)
        self.settle()
        for txid in re.findall(r"^payment (\w{64})", result.stdout, re.MULTILINE):
            found = bezant("rpc", "--data", "ada/data", "getrawtransaction", txid, folder=self.folder)
            if found.returncode == GOOD:
                self.signed[txid] = found.stdout.strip()
        return result

    def restart(self, between=lambda: None):
        self.node.stop()
        between()
        self.start()

    def back_up(self):
        self.restart(lambda: shutil.copytree(self.folder / "ada", self.folder / "backup"))
        self.restore("second", DEVICES[0])

    def put_backup_back(self):
        """The disk of the only signer dies, and the second device is lost with it."""
        self.restart(lambda: (shutil.rmtree(self.folder / "ada"), shutil.move(self.folder / "backup", self.folder / "ada")))
        forced = self.run_good("signers", "force", "--yes", "--signer", "ada/ada.key", "--data", "ada/data")
        self.invitation = re.sub(r"&epoch=\w+", "", self.invitation) + "&epoch=" + re.search(r"accept (\w{32})", forced)[1]
        self.restore("second", DEVICES[0])

    def bring_old_payments_back(self):
        for payment in self.signed.values():
            bezant("rpc", "--data", "ada/data", "sendrawtransaction", payment, folder=self.folder)
            self.settle()

    def paid(self, orders):
        rows = [row for row in self.listed(DEVICES[0], "statement") if row["status"] == "confirmed"]
        return [[-Decimal(row["amount"]) for row in rows if row.get("address") == order["address"]] for order in orders]

    def live(self, draws, orders):
        def pay_some():
            for order in draws.sample(orders, draws.randint(1, len(orders))):
                self.pay(order, draws.choice(DEVICES))

        self.back_up()
        for order in orders:
            self.pay(order, draws.choice(DEVICES))
        self.put_backup_back()
        draws.choice(orders)["amount"] += Decimal("0.5")
        pay_some()
        self.restart()
        self.bring_old_payments_back()
        self.restore("second", DEVICES[0])
        results = [self.pay(order, draws.choice(DEVICES)) for order in orders]
        for order, result, amounts in zip(orders, results, self.paid(orders), strict=True):
            self.assertEqual(len(amounts), 1, order)
            self.assertEqual(result.returncode, GOOD if amounts == [order["amount"]] else INPUT, (order, result))

    def test_no_order_is_final_twice_or_dropped_in_silence(self):
        seeds = range(max(1, int(os.environ.get("BEZANT_SEEDS", "100")) // 50))
        lives = [[self.order(kind, f"{seed} {kind}") for kind in ("key", "request", "table")] for seed in seeds]
        for seed in seeds:
            with self.subTest(seed=seed):
                self.live(random.Random(seed), lives[seed])


if __name__ == "__main__":
    unittest.main()
