# SPDX-License-Identifier: Apache-2.0
"""A node for all stages with one set of coins, which moves between branches by means of an undo record for each block."""
from collections import namedtuple
from hashlib import sha256

import ed25519
import plumbing
from plumbing import encode_block, encode_header, encode_output, encode_transaction, encode_unsigned, from_hex

MAX_SIZE = 20_000
REWARD = 1_000_000_000
MATURITY = 3
COINBASE_INDEX = 0xFFFFFFFF
ZERO = "00" * 32

Coin = namedtuple("Coin", "output height is_reward")


def double(data):
    return sha256(sha256(data).digest()).digest()


def tagged(tag, data):
    return sha256(sha256(tag.encode()).digest() * 2 + data).digest()


def block_hash(header):
    return double(encode_header(header)).hex()


def owner_of(public_key):
    return tagged("bezant/public-key", from_hex(public_key)).hex()


def id_of(transaction):
    return tagged("bezant/transaction-id", encode_unsigned(transaction)).hex()


def merkle_root(transactions):
    level = [double(encode_transaction(each)) for each in transactions]
    while len(level) > 1:
        parents = []
        for left in range(0, len(level) - 1, 2):
            parents.append(double(level[left] + level[left + 1]))
        if len(level) % 2:
            parents.append(level[-1])
        level = parents
    return level[0].hex() if level else ZERO


def name_of(each):
    return each["transaction"], each["index"]


def total(outputs):
    return sum(output["amount"] for output in outputs)


def is_coinbase(transaction):
    return len(transaction["inputs"]) == 1 and transaction["inputs"][0]["index"] == COINBASE_INDEX


def is_mature(coin, height):
    return not coin.is_reward or height >= coin.height + MATURITY


def is_signed(each, digest):
    return ed25519.verify(from_hex(each["public_key"]), digest, from_hex(each["signature"]))


def is_well_formed(transaction):
    for output in transaction["outputs"]:
        if output["amount"] == 0:
            return False
    return transaction["version"] == 1


def has_work(header):
    target = (header["target"] & 0xFFFFFF) * 256 ** ((header["target"] >> 24) - 3)
    return int.from_bytes(double(encode_header(header)), "little") <= target


def add_coins(coins, transaction, height, is_reward):
    identity = id_of(transaction)
    for index, output in enumerate(transaction["outputs"]):
        coins[identity, index] = Coin(output, height, is_reward)


class Entry:
    """A block and its place in the tree."""

    def __init__(self, block, parent):
        self.block = block
        self.parent = parent
        self.hash = block_hash(block["header"])
        self.height = parent.height + 1 if parent else 0
        self.undo = []  # while connected: each transaction, with the coins that it has spent


def median_time(entry):
    times = []
    while entry and len(times) < 11:
        times.append(entry.block["header"]["time"])
        entry = entry.parent
    return sorted(times)[len(times) // 2]


def route(source, goal):
    """Returns the blocks to leave, newest first, and those to enter, oldest first."""
    leave, enter = [], []
    while source is not goal:
        if source.height >= goal.height:
            leave.append(source)
            source = source.parent
        else:
            enter.append(goal)
            goal = goal.parent
    return leave, enter[::-1]


class Node:
    def __init__(self, private_key, genesis):
        self.private_key = private_key
        self.public_key = ed25519.public_key(private_key).hex()
        self.owner = owner_of(self.public_key)
        self.target = genesis["header"]["target"]
        self.genesis = self.tip = self.cursor = Entry(genesis, None)
        self.entries = {self.genesis.hash: self.genesis}
        self.coins = {}  # those after the block `cursor`, which is the tip between events
        add_coins(self.coins, genesis["transactions"][0], 0, False)
        self.orphans = {}
        self.peers = []
        self.mempool, self.pool_coins, self.pool_spent, self.fees = {}, {}, {}, {}

    def payment_hash(self, transaction, spent):
        data = from_hex(self.genesis.hash) + encode_unsigned(transaction)
        for output in spent:
            data += encode_output(output)
        return tagged("bezant/signature", data)

    def coinbase_hash(self, block):
        first = block["transactions"][0]
        blank = {**first, "inputs": [{**first["inputs"][0], "transaction": ZERO}]}
        data = from_hex(self.genesis.hash + block["header"]["previous"]) + encode_unsigned(blank)
        return tagged("bezant/coinbase", data + from_hex(merkle_root(block["transactions"][1:])))

    def sign(self, digest):
        return ed25519.sign(self.private_key, digest).hex()

    def verify(self, transaction, spent):
        digest = self.payment_hash(transaction, spent)
        for each in transaction["inputs"]:
            if not is_signed(each, digest):
                return False
        return True

    def on_compute(self, event):
        ways = {
            "block_hash": lambda: block_hash(event["header"]),
            "owner": lambda: owner_of(event["public_key"]),
            "id": lambda: id_of(event["transaction"]),
            "merkle_root": lambda: merkle_root(event["transactions"]),
            "payment_hash": lambda: self.payment_hash(event["transaction"], event["spent"]).hex(),
            "coinbase_hash": lambda: self.coinbase_hash(event["block"]).hex(),
            "sign": lambda: self.sign(self.payment_hash(event["transaction"], event["spent"])),
            "verify": lambda: self.verify(event["transaction"], event["spent"]),
        }
        return {"value": ways[event["what"]]()}

    def on_status(self, event):
        balances = {}
        for coin in self.coins.values():
            owner = coin.output["owner"]
            balances[owner] = balances.get(owner, 0) + coin.output["amount"]
        return {"tip": self.tip.hash, "balances": balances, "mempool": list(self.mempool)}

    def check_payment(self, payment, height, find):
        """Returns the fee, or None if the payment is invalid."""
        if len(encode_transaction(payment)) > MAX_SIZE or not is_well_formed(payment):
            return None
        if not payment["inputs"] or not payment["outputs"] or payment["lock_height"] > height:
            return None
        names, spent = [], []
        for each in payment["inputs"]:
            name = name_of(each)
            if name in names:
                return None
            coin = find(name)
            if coin is None or not is_mature(coin, height):
                return None
            if owner_of(each["public_key"]) != coin.output["owner"]:
                return None
            names.append(name)
            spent.append(coin.output)
        fee = total(spent) - total(payment["outputs"])
        if fee < 0 or not self.verify(payment, spent):
            return None
        return fee

    def find_free(self, name):
        if name in self.pool_spent:
            return None
        return self.coins.get(name) or self.pool_coins.get(name)

    def admit(self, payment):
        identity = id_of(payment)
        fee = self.check_payment(payment, self.tip.height + 1, self.find_free)
        if fee is None:
            return False
        self.mempool[identity] = payment
        self.fees[identity] = fee
        for each in payment["inputs"]:
            self.pool_spent[name_of(each)] = identity
        add_coins(self.pool_coins, payment, self.tip.height + 1, False)
        return True

    def refill(self, old_tip):
        candidates = []
        left, _ = route(old_tip, self.tip)
        for entry in reversed(left):
            candidates += entry.block["transactions"][1:]
        candidates += self.mempool.values()
        self.mempool.clear()
        self.pool_coins.clear()
        self.pool_spent.clear()
        self.fees.clear()
        for payment in candidates:
            self.admit(payment)

    def on_payment(self, event):
        if self.admit(event["payment"]):
            return self.broadcast("payment", event["payment"], event["from"])
        return {}

    def on_pay(self, event):
        needed = event["amount"] + event["fee"]
        own = []
        for name, coin in {**self.coins, **self.pool_coins}.items():
            if coin.output["owner"] != self.owner or name in self.pool_spent:
                continue
            if is_mature(coin, self.tip.height + 1):
                own.append((name, coin.output))
        own.sort(key=lambda pair: -pair[1]["amount"])
        inputs, spent = [], []
        for name, output in own:
            inputs.append({"transaction": name[0], "index": name[1], "public_key": self.public_key})
            spent.append(output)
            if total(spent) >= needed:
                break
        change = total(spent) - needed
        if change < 0:
            return {"payment": None}
        outputs = [{"amount": event["amount"], "owner": event["owner"]}]
        if change > 0:
            outputs.append({"amount": change, "owner": self.owner})
        payment = {"version": 1, "inputs": inputs, "outputs": outputs, "lock_height": 0}
        signature = self.sign(self.payment_hash(payment, spent))
        for each in inputs:
            each["signature"] = signature
        return {"payment": payment}

    def check_alone(self, block):
        """Checks the rules that need neither the parent nor the clock."""
        header, transactions = block["header"], block["transactions"]
        if len(encode_block(block)) > MAX_SIZE or header["version"] != 1:
            return False
        if header["target"] != self.target or not has_work(header):
            return False
        if header["merkle_root"] != merkle_root(transactions):
            return False
        if not transactions or not is_coinbase(transactions[0]) or not is_well_formed(transactions[0]):
            return False
        return is_signed(transactions[0]["inputs"][0], self.coinbase_hash(block))

    def apply(self, entry, transaction, is_reward):
        taken = {}
        if not is_reward:
            for each in transaction["inputs"]:
                taken[name_of(each)] = self.coins.pop(name_of(each))
        add_coins(self.coins, transaction, entry.height, is_reward)
        entry.undo.append((transaction, taken))

    def disconnect(self, entry):
        for transaction, taken in reversed(entry.undo):
            identity = id_of(transaction)
            for index in range(len(transaction["outputs"])):
                self.coins.pop((identity, index), None)
            for name, coin in taken.items():
                self.coins[name] = coin
        entry.undo.clear()
        self.cursor = entry.parent

    def connect(self, entry):
        """Checks and applies a new child of the cursor. An invalid one changes nothing."""
        coinbase, *payments = entry.block["transactions"]
        fees = 0
        for payment in payments:
            fee = self.check_payment(payment, entry.height, self.coins.get)
            if fee is None:
                self.disconnect(entry)
                return False
            fees += fee
            self.apply(entry, payment, False)
        if total(coinbase["outputs"]) > REWARD + fees:
            self.disconnect(entry)
            return False
        self.apply(entry, coinbase, True)
        self.cursor = entry
        return True

    def move_to(self, goal):
        leave, enter = route(self.cursor, goal)
        for entry in leave:
            self.disconnect(entry)
        for entry in enter:
            for position, transaction in enumerate(entry.block["transactions"]):
                self.apply(entry, transaction, position == 0)
            self.cursor = entry

    def accept(self, block, now):
        parent = self.entries[block["header"]["previous"]]
        entry = Entry(block, parent)
        if not median_time(parent) < block["header"]["time"] <= now + 7200:
            return False
        if block["transactions"][0]["lock_height"] != entry.height:
            return False
        self.move_to(parent)
        valid = self.connect(entry)
        if valid:
            self.entries[entry.hash] = entry
            if entry.height > self.tip.height:
                self.tip = entry
        self.move_to(self.tip)
        return valid

    def on_block(self, event):
        block, sender = event["block"], event["from"]
        arrived, previous = block_hash(block["header"]), block["header"]["previous"]
        if arrived in self.entries or not self.check_alone(block):
            return {}
        if previous not in self.entries:
            self.orphans.setdefault(previous, {})[arrived] = block
            if sender is None:
                return {}
            return {"send": [{"to": sender, "type": "get_block", "hash": previous}]}
        old_tip = self.tip
        queue = [block]
        for candidate in queue:
            if not self.accept(candidate, event["time"]):
                continue
            queue.extend(self.orphans.pop(block_hash(candidate["header"]), {}).values())
        if self.tip is old_tip:
            return {}
        self.refill(old_tip)
        return self.broadcast("block", self.tip.block, sender if self.tip.hash == arrived else None)

    def on_mine(self, event):
        miner = {"transaction": ZERO, "index": COINBASE_INDEX, "public_key": self.public_key}
        reward = {"amount": REWARD + sum(self.fees.values()), "owner": self.owner}
        coinbase = {"version": 1, "inputs": [miner], "outputs": [reward], "lock_height": self.tip.height + 1}
        time = max(event["time"], median_time(self.tip) + 1)
        header = {"version": 1, "previous": self.tip.hash, "time": time, "target": self.target, "nonce": 0}
        block = {"header": header, "transactions": [coinbase, *self.mempool.values()]}
        miner["signature"] = self.sign(self.coinbase_hash(block))
        header["merkle_root"] = merkle_root(block["transactions"])
        while not has_work(header):
            header["nonce"] += 1
        return {"block": block}

    def broadcast(self, kind, item, source):
        messages = []
        for peer in self.peers:
            if peer != source:
                messages.append({"to": peer, "type": kind, kind: item})
        return {"send": messages} if messages else {}

    def on_connected(self, event):
        if event["peer"] not in self.peers:
            self.peers.append(event["peer"])
        if self.tip is self.genesis:
            return {}
        return {"send": [{"to": event["peer"], "type": "block", "block": self.tip.block}]}

    def on_get_block(self, event):
        entry = self.entries.get(event["hash"])
        if entry is None:
            return {}
        return {"send": [{"to": event["from"], "type": "block", "block": entry.block}]}


if __name__ == "__main__":
    plumbing.run(Node)
