#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A wallet as a shop uses it: the program of docs/wallet.md, polling, labels, history, events and fees."""
import base64
import csv
import io
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import unittest
from contextlib import closing
from decimal import Decimal

from support.miners import RpcMiner
from support.nodes import PATIENCE_SECONDS, wait_until
from support.program import GOOD, SOURCE, USAGE, bezant
from support.wallet_nodes import WalletNodesTest

NOBODY = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"


class ShopTest(WalletNodesTest):
    def start_rich(self, name, coins=3):
        node = self.start(name, "--outbound", 0)
        self.call(node, "walletpassphrase", "correct horse", 100_000)
        self.mine(node, coins, self.call(node, "getnewaddress"))
        self.mine(node, 10)
        return node

    def mine(self, node, blocks=1, to=NOBODY):
        self.call(node, "generatetoaddress", blocks, to)

    def copy_chain(self, source, target):
        for height in range(1, self.call(source, "getblockcount") + 1):
            block = self.call(source, "getblock", self.call(source, "getblockhash", height), 0)
            self.call(target, "submitblock", block)

    def rpc(self, node, *words):
        return bezant("rpc", "--data", node.folder / "data", *words, folder=self.folder)

    def wallet(self, node, *words):
        return self.run_good("wallet", *words, "--data", node.folder / "data")

    def run_shop(self, *words):
        code = re.search(r"```python\n(.*?)```", (SOURCE / "docs/wallet.md").read_text(), re.DOTALL)[1]
        self.assertLessEqual(len(code.splitlines()), 20)
        return subprocess.check_output([sys.executable, "-c", code, *words], cwd=self.folder / "till", text=True,
                                       env=os.environ | {"PATH": str(self.folder / "till")}).splitlines()

    def test_the_shop_of_the_manual_survives_a_reorganisation(self):
        customer, shop = self.start_rich("customer", 1), self.start("shop", "--outbound", 0)
        self.copy_chain(customer, shop)
        (self.folder / "till").mkdir()
        (self.folder / "till/bezant").symlink_to(os.environ["BEZANT"])
        (self.folder / "till/shop").symlink_to(shop.folder / "data")
        [address], _ = self.run_shop("hat", "1.5"), self.run_shop("scarf", "2")
        self.assertEqual(self.run_shop("hat", "1.50"), [address])
        self.call(shop, "getnewaddress", "shipping costs May")
        self.assertEqual(self.run_shop(), ["order hat open", "order scarf open"])
        self.wallet(customer, "prepare", address, "1.5", "hat.bzu")
        self.run_good("wallet", "sign", "customer.bzw", "hat.bzu", "hat.hex", "--yes", "--password-file", "password")
        deposit = self.call(shop, "sendrawtransaction", (self.folder / "hat.hex").read_text().strip())
        self.mine(shop, 2)
        self.assertEqual(self.run_shop(), ["order hat seen", "order scarf open"])
        self.mine(shop)
        self.assertEqual(self.run_shop(), ["order hat paid", "order scarf open"])
        last = self.call(shop, "listsinceblock", "")["lastblock"]
        rival = self.call(customer, "sendtoaddress", NOBODY, "all")
        self.mine(customer, 4)
        self.copy_chain(customer, shop)
        shop.wait_for(f"PAYMENT LOST: {deposit}")
        shop.kill()
        shop = self.start("shop", "--outbound", 0)
        news = self.call(shop, "listsinceblock", last)
        self.assertEqual(self.run_shop(), ["order hat open", "order scarf open"])
        self.assertEqual([(entry["txid"], entry["confirmations"], entry["walletconflicts"], entry["label"])
                          for entry in news["removed"]], [(deposit, -1, [rival], "order hat costs 1.50000000")])
        self.assertEqual(self.call(shop, "listsinceblock", news["lastblock"])["transactions"], [])
        shop.kill()
        shutil.rmtree(shop.folder / "data/store")
        shop = self.start("shop", "--outbound", 0)
        self.assertIn("call again later (-4)", self.rpc(shop, "listsinceblock", news["lastblock"]).stderr)

    def test_no_argument_is_dropped_in_silence(self):
        node = self.start_rich("node")
        for words, message in (
                (["sendmany", "", f'{{"{NOBODY}": 1, "{NOBODY}": 2}}'], f'"{NOBODY}" twice'),
                (["--named", "sendtoaddress", f"address={NOBODY}", "amount=1", "amount=2"], "given twice"),
                (["--named", "sendtoaddress", f"address={NOBODY}", "amount=1", "fee_rate=9", "conf_target=6"], "one of them"),
                (["listunspent", 1, 99, "[]", "true", '{"minimumamount": 1}'], "'minimumamount' is unknown")):
            refused = self.rpc(node, *words)
            self.assertNotEqual(refused.returncode, GOOD)
            self.assertIn(message, refused.stderr)
        self.assertEqual(self.call(node, "getrawmempool"), [])
        self.assertIn("takes no notice of 'minconf'", self.rpc(node, "sendmany", "", f'{{"{NOBODY}": 1}}', 6).stderr)
        paid = self.call(node, "sendtoaddress", NOBODY, 1, "rent", "Bob", "false", "false", "null", "unset", "null", 25)
        shown = self.call(node, "gettransaction", paid)
        self.assertEqual((shown["comment"], shown["to"], shown["fee"]), ("rent", "Bob", Decimal(-25 * 222) / 10**8))
        self.assertEqual(len(self.call(node, "listunspent", 0, 99, "[]", "true", '{"maximumAmount": 9.5}')), 2)

    def test_sendmany_pays_once_for_a_key_and_with_a_changed_password(self):
        node = self.start_rich("node")
        self.call(node, "walletlock")
        (self.folder / "new").write_text("battery staple\n")
        self.run_good("wallet", "password", "node.bzw", "--password-file", "password", "--new-password-file", "new")
        words = ["--named", "sendmany", f'amounts={{"{NOBODY}": 1}}', "idempotency_key=payout 3"]
        self.assertIn("(-14)", self.rpc(node, *words, "passphrase=correct horse").stderr)
        paid = self.call(node, *words, "passphrase=battery staple")
        self.assertEqual(self.call(node, *words), paid)
        self.assertEqual(self.call(node, "getrawmempool"), [paid])

    def test_rewards_go_to_no_address_of_a_customer(self):
        node = self.start("node", "--mine", 1, "--hash-rate", 100)
        order = self.call(node, "getnewaddress")
        wait_until(lambda: self.call(node, "getbalances")["mine"]["immature"] > 0, "a reward")
        self.assertEqual(self.call(node, "getreceivedbyaddress", order, 0, "true"), 0)

    def test_the_history_is_whole_and_its_texts_stay_texts(self):
        node = self.start("node")
        where = node.folder / "data"
        address = self.call(node, "getnewaddress", "=1+1")
        self.mine(node, 2_050, address)
        self.call(node, "setlabel", NOBODY, "007")
        comment = '"Zoë", said\n\x1b[31m'
        self.wallet(node, "send", NOBODY, 1, "--note", comment, "--password-file", "password")
        rows = list(csv.DictReader(io.StringIO(self.wallet(node, "history", "--csv"))))
        self.assertEqual(len({row["txid"] for row in rows}), 2_051)
        self.assertEqual([rows[0][name] for name in ("amount", "labels", "comment")], ["-1.00", "'007", comment])
        self.assertEqual(rows[-1]["labels"], "'=1+1")
        mine = self.call(node, "getbalances")["mine"]
        self.assertEqual(sum(Decimal(row["amount"]) - Decimal(row["fee"]) for row in rows), sum(mine.values()))
        self.assertNotIn("\x1b", self.wallet(node, "history"))
        moment = rows[900]["time"]
        listed = json.loads(self.wallet(node, "history", "--json", "--since", moment, "--until", moment))
        self.assertEqual([item["txid"] for item in listed], [row["txid"] for row in rows if row["time"] == moment])
        self.assertEqual(json.loads(self.wallet(node, "history", "--json", "--until", "2001-02-03")), [])
        self.assertEqual(bezant("wallet", "history", "--data", where, "--since", "2026-02-30").returncode, USAGE)

    def test_the_fee_follows_the_estimate_and_a_child_speeds_a_payment_up(self):
        node = self.start_rich("node", 60)
        stuck = self.call(node, "sendtoaddress", NOBODY, 1)
        where = node.folder / "data"
        with closing(RpcMiner((where / "rpc.address").read_text().strip(), (where / ".cookie").read_text())) as caller:
            payees = {address: "0.0001" for address in made_up_addresses(2_400)}
            while caller.call("estimatesmartfee", 1)["feerate"] < 0.0001:
                caller.call("sendmany", "", payees, 1, "", [], False, None, None, 10)
        quick = self.wallet(node, "send", NOBODY, 1).split()[-1]
        self.assertEqual(self.call(node, "gettransaction", quick)["fee"], Decimal(-11 * 222) / 10**8)
        self.assertIn("for a rate of 11 units", self.wallet(node, "bump", stuck))
        self.mine(node)
        self.assertIn("from 2 coins", self.wallet(node, "merge", "--max-amount", "9", "--fee-rate", 2))
        [entry] = self.call(node, "listtransactions", "*", 1)
        self.assertEqual((entry["amount"], entry["fee"]), (0, Decimal(-2 * 314) / 10**8))

    def test_a_payment_whose_unseen_parent_was_spent_twice_was_pending_for_ever(self):
        customer, shop = self.start_rich("customer", 1), self.start("shop", "--outbound", 0)
        shutil.copy(self.folder / "customer.bzw", self.folder / "rival.bzw")
        rival = self.start("rival", "--outbound", 0)
        self.copy_chain(customer, rival)
        self.call(customer, "sendtoaddress", NOBODY, 1)
        self.mine(customer)
        self.copy_chain(customer, shop)
        payment = self.call(customer, "sendtoaddress", self.call(shop, "getnewaddress"), 2)
        self.call(shop, "sendrawtransaction", self.call(customer, "getrawtransaction", payment))
        wait_until(lambda: "pending" in self.wallet(shop, "history"), "the shop sees the payment")
        self.assertFalse(json.loads(self.wallet(shop, "history", "--json"))[0]["stuck"])
        shop.stop()
        shutil.rmtree(shop.folder / "data")  # so it cannot read the parent in the block that leaves the chain
        self.call(rival, "walletpassphrase", "correct horse", 100_000)
        wait_until(lambda: self.call(rival, "getbalance") > 3, "the copy has read the blocks")
        self.call(rival, "sendtoaddress", NOBODY, 3)
        self.mine(rival, 2)
        shop = self.start("shop", "--outbound", 0)
        self.copy_chain(rival, shop)
        wait_until(lambda: "stuck: no mempool has it" in self.wallet(shop, "history"), "the history tells")
        [listed] = json.loads(self.wallet(shop, "history", "--json"))
        self.assertEqual((listed["txid"], listed["status"], listed["stuck"], listed["undone"]), (payment, "waiting", True, False))
        self.assertEqual(self.call(shop, "getbalances")["mine"]["untrusted_pending"], 0)

    def test_each_change_of_a_payment_is_an_event(self):
        node = self.start_rich("node")
        where = node.folder / "data"
        host, port = (where / "rpc.address").read_text().strip().rsplit(":", 1)
        cookie = base64.b64encode((where / ".cookie").read_bytes().strip()).decode()
        with socket.create_connection((host, int(port)), PATIENCE_SECONDS) as listener:
            listener.sendall(f"GET /events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic {cookie}\r\nUpgrade: websocket\r\n"
                             "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                             f"Sec-WebSocket-Key: {'A' * 22}==\r\n\r\n".encode())
            heard = listener.recv(4096)
            paid = self.call(node, "sendtoaddress", NOBODY, 1)
            self.mine(node)
            while len(found := re.findall(rb'{"event":"wallet_payment".*?}', heard)) < 2:
                heard += listener.recv(4096) or self.fail("the node has closed the connection")
        self.assertEqual([(event["txid"], event.get("before"), event["status"]) for event in map(json.loads, found)],
                         [(paid, None, "waiting"), (paid, "waiting", "confirmed")])


def made_up_addresses(count):
    """Addresses of nobody, in Bech32m (BIP 350)."""
    for number in range(1, count + 1):
        groups = [0] + [number << 4 >> shift & 31 for shift in range(255, -1, -5)]
        check = 1
        for group in [ord(letter) >> 5 for letter in "tbzt"] + [0] + [ord(letter) & 31 for letter in "tbzt"] + groups + [0] * 6:
            top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ group
            for bit, term in enumerate((0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)):
                check ^= term * (top >> bit & 1)
        groups += [(check ^ 0x2BC830A3) >> shift & 31 for shift in range(25, -1, -5)]
        yield "tbzt1" + "".join("qpzry9x8gf2tvdw0s3jn54khce6mua7l"[group] for group in groups)


if __name__ == "__main__":
    unittest.main()
