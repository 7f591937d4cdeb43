#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Blocks that are dated into a night are cheap. Node, light wallet and the manual's shop weigh them by their work."""
import json
import os
import re
import subprocess
import sys
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, SERVING, url_of  # noqa: E402
from support.program import bezant  # noqa: E402
from support.wallet_nodes import STRANGER, WalletNodesTest  # noqa: E402

MANUAL = Path(__file__).resolve().parents[3] / "docs/wallet.md"


class CheapConfirmationsTest(WalletNodesTest):
    def found(self, schedule, age):
        file, self.time = self.folder / "club.toml", int(time.time()) - age
        self.run_good("network", "create", file, "--hash-rate", 100, "--maturity-blocks", 1, "--schedule", schedule)
        start = time.strftime("start = %Y-%m-%dT%H:%M:%SZ", time.gmtime(self.time))
        file.write_text(re.sub(r"(?m)^start = .*", start, re.sub(r"(?m)^genesis = .*\n", "", file.read_text())))
        self.ben = self.start("ben", network=file)
        self.shop = self.start("ada", *SERVING, "--connect", self.ben.address, network=file)
        (self.folder / "shop").symlink_to(self.shop.folder / "data")
        self.run_good("wallet", "create", "mia.bzw", "--server", url_of(self.shop), *PASSWORD)

    def mine(self, gaps, to=STRANGER):
        for gap in gaps:
            self.time += gap
            self.ask(self.ben, "setmocktime", self.time)
            self.ask(self.ben, "generatetoaddress", 1, to)
        self.ask(self.ben, "setmocktime", 0)
        self.agree(self.ben, self.shop)

    def run_shop(self, *words):
        code = re.search(r"```python\n(.*?)```", MANUAL.read_text(), re.DOTALL)[1]
        path = f"{Path(os.environ['BEZANT']).parent}:{os.environ['PATH']}"
        return subprocess.run([sys.executable, "-c", code, *words], cwd=self.folder, env={**os.environ, "PATH": path}, text=True,
                              capture_output=True, check=True).stdout.strip()

    def expect(self, confirmations, is_cheap):
        weights = set()
        for wallet in ("--data", "shop"), ("--wallet", "mia.bzw"):
            shown = bezant("wallet", "history", *wallet, folder=self.folder)
            self.assertEqual((shown.returncode, "less work than usual" in shown.stderr, "counted as" in shown.stdout),
                             (0, is_cheap, is_cheap), shown.stdout + shown.stderr)
            [item] = json.loads(bezant("wallet", "history", "--json", *wallet, folder=self.folder).stdout)
            self.assertEqual(item["confirmations"], confirmations)
            weights.add(item["weighed_confirmations"])
        self.assertEqual(len(weights), 1)
        self.assertEqual(self.run_shop(), "order 1 seen" if is_cheap else "order 1 paid")
        self.assertEqual(self.ask(self.shop, "getreceivedbyaddress", self.order, 6), 2)
        self.assertEqual(self.ask(self.shop, "getreceivedbyaddress", self.order, 6, False, True), 0 if is_cheap else 2)
        last = self.ask(self.shop, "listsinceblock", "", 6, False, True, True)["lastblock"]
        self.assertEqual(len(self.ask(self.shop, "listsinceblock", last)["transactions"]), 1 if is_cheap else 0)

    def pay_after(self, schedule, gaps):
        self.found(schedule, sum(gaps))
        self.mine(gaps, self.ask(self.ben, "getnewaddress"))
        self.order = self.run_shop("1", "2")
        self.ask(self.ben, "walletpassphrase", "correct horse", 600)
        self.ask(self.ben, "sendmany", "", {self.order: 2, self.run_good("wallet", "address", "mia.bzw").strip(): 3})

    def test_blocks_at_the_floor_count_by_their_work(self):
        self.pay_after("bounded", [3600] * 10)
        self.mine([0] * 6)
        self.expect(6, is_cheap=True)
        self.mine([0] * 30)
        self.expect(36, is_cheap=False)

    def test_free_blocks_of_an_older_network_count_for_nothing(self):
        self.pay_after("realtime", [43 * 60] * 8 + [375 * 60])
        self.mine([0] * 6)
        self.expect(6, is_cheap=True)

    def test_an_honest_night_brings_no_warning(self):
        self.pay_after("bounded", [60, 60, 36_000])
        self.mine([0] * 6)
        self.expect(6, is_cheap=False)


if __name__ == "__main__":
    unittest.main()
