# SPDX-License-Identifier: Apache-2.0
"""A node that passes all stages of handout.md. It replaces node.py of the starter for Python.

Each valid block keeps its own copy of the coins that exist after it. So a block on any branch is checked in the same way, and a
reorganisation has nothing to undo. A real node has too many coins for that: it keeps one set, and for each block what it has spent.
"""
from __future__ import annotations

from collections.abc import Callable, Iterator
from copy import deepcopy
from dataclasses import dataclass
from hashlib import sha256
from itertools import islice

import ed25519
import plumbing
from plumbing import (Answer, Block, Event, Header, Hex, Input, Message, Output, Transaction, encode_block, encode_header,
                      encode_output, encode_transaction, encode_unsigned, from_hex, log, to_hex)

SUBSIDY = 10 * 100_000_000
MAX_BYTES = 20_000  # of a transaction, and of a block
MATURITY = 3  # a reward can be spent so many blocks later
MEDIAN_BLOCKS = 11
FUTURE_SECONDS = 7_200
COINBASE_INDEX = 0xFFFFFFFF
NO_HASH = to_hex(bytes(32))
NO_SIGNATURE = to_hex(bytes(64))


# ---- Hashes and signatures

def double_hash(message: bytes) -> bytes:
    return sha256(sha256(message).digest()).digest()


def tagged_hash(tag: str, message: bytes) -> bytes:
    prefix = sha256(tag.encode()).digest()
    return sha256(prefix + prefix + message).digest()


def block_hash(header: Header) -> Hex:
    return to_hex(double_hash(encode_header(header)))


def owner_of(public_key: Hex) -> Hex:
    return to_hex(tagged_hash("bezant/public-key", from_hex(public_key)))


def id_of(transaction: Transaction) -> Hex:
    return to_hex(tagged_hash("bezant/transaction-id", encode_unsigned(transaction)))


def merkle_root(transactions: list[Transaction]) -> Hex:
    level = [double_hash(encode_transaction(each)) for each in transactions]
    while len(level) > 1:
        pairs = [level[i:i + 2] for i in range(0, len(level), 2)]
        level = [double_hash(pair[0] + pair[1]) if len(pair) == 2 else pair[0] for pair in pairs]
    return to_hex(level[0]) if level else NO_HASH


def payment_hash(genesis_hash: Hex, payment: Transaction, spent: list[Output]) -> Hex:
    message = from_hex(genesis_hash) + encode_unsigned(payment) + b"".join(encode_output(each) for each in spent)
    return to_hex(tagged_hash("bezant/signature", message))


def coinbase_hash(genesis_hash: Hex, block: Block) -> Hex:
    coinbase = deepcopy(block["transactions"][0])
    coinbase["inputs"][0]["transaction"] = NO_HASH
    message = from_hex(genesis_hash + block["header"]["previous"]) + encode_unsigned(coinbase)
    return to_hex(tagged_hash("bezant/coinbase", message + from_hex(merkle_root(block["transactions"][1:]))))


def sign(private_key: bytes, message: Hex) -> Hex:
    return to_hex(ed25519.sign(private_key, from_hex(message)))


def are_signed(inputs: list[Input], message: Hex) -> bool:
    return all(ed25519.verify(from_hex(each["public_key"]), from_hex(message), from_hex(each["signature"])) for each in inputs)


# ---- Payments and coins

class Invalid(Exception):
    """A payment or block breaks the rule that the exception names."""


def require(condition: bool, rule: str) -> None:
    if not condition:
        raise Invalid(rule)


@dataclass(frozen=True)
class Coin:
    output: Output
    mature_at: int  # the lowest height of a block that may spend it


CoinName = tuple[Hex, int]  # the id of a transaction, and a position among its outputs
Coins = dict[CoinName, Coin]


def coins_of(transaction: Transaction, mature_at: int = 0) -> Coins:
    transaction_id = id_of(transaction)
    return {(transaction_id, index): Coin(output, mature_at) for index, output in enumerate(transaction["outputs"])}


def total(outputs: list[Output]) -> int:
    return sum(each["amount"] for each in outputs)


def apply_payment(genesis_hash: Hex, payment: Transaction, coins: Coins, height: int) -> int:
    """Spends and makes coins as the payment does in a block of this height, and returns its fee.

    An invalid payment raises Invalid, and leaves the coins as they are.
    """
    inputs, outputs = payment["inputs"], payment["outputs"]
    names = [(each["transaction"], each["index"]) for each in inputs]
    require(len(encode_transaction(payment)) <= MAX_BYTES, "oversized_transaction")
    require(payment["version"] == 1, "unknown_transaction_version")
    require(len(inputs) > 0, "no_inputs")
    require(len(outputs) > 0, "no_outputs")
    require(all(each["amount"] > 0 for each in outputs), "zero_output")
    require(len(set(names)) == len(names), "duplicate_input")
    require(payment["lock_height"] <= height, "locked")
    require(all(name in coins for name in names), "unknown_coin or coin_already_spent")
    require(all(coins[name].mature_at <= height for name in names), "immature_coinbase")
    spent = [coins[name].output for name in names]
    require(all(owner_of(each["public_key"]) == coin["owner"] for each, coin in zip(inputs, spent)), "wrong_owner")
    require(total(outputs) <= total(spent), "outputs_exceed_inputs")
    require(are_signed(inputs, payment_hash(genesis_hash, payment, spent)), "bad_signature")
    for name in names:
        del coins[name]
    coins.update(coins_of(payment))
    return total(spent) - total(outputs)


# ---- Blocks

@dataclass(frozen=True, eq=False)
class Chain:
    """A valid block, and through `parent` all blocks before it."""
    block: Block
    hash: Hex
    height: int
    parent: Chain | None
    coins: Coins  # the unspent coins after this block


def ancestors(chain: Chain | None) -> Iterator[Chain]:
    """Yields the chain, its parent, and so on to genesis."""
    while chain:
        yield chain
        chain = chain.parent


def median_time(chain: Chain) -> int:
    """Returns the median time of the last blocks. The next block must be later."""
    times = [each.block["header"]["time"] for each in islice(ancestors(chain), MEDIAN_BLOCKS)]
    return sorted(times)[len(times) // 2]


def meets_target(header: Header) -> bool:
    exponent, mantissa = divmod(header["target"], 1 << 24)
    return int.from_bytes(from_hex(block_hash(header)), "little") <= (mantissa << 8 * exponent) >> 24


def is_coinbase(transaction: Transaction) -> bool:
    return len(transaction["inputs"]) == 1 and transaction["inputs"][0]["index"] == COINBASE_INDEX


def check_header(header: Header, parent: Chain, now: int) -> None:
    require(header["version"] == 1, "unknown_block_version")
    require(header["target"] == parent.block["header"]["target"], "wrong_target")
    require(meets_target(header), "insufficient_work")
    require(header["time"] > median_time(parent), "time_too_early")
    require(header["time"] <= now + FUTURE_SECONDS, "time_too_late")


def check_coinbase(genesis_hash: Hex, block: Block, height: int) -> None:
    require(len(block["transactions"]) > 0 and is_coinbase(block["transactions"][0]), "missing_coinbase")
    coinbase, *payments = block["transactions"]
    require(not any(is_coinbase(each) for each in payments), "extra_coinbase")
    require(coinbase["version"] == 1, "unknown_transaction_version")
    require(all(each["amount"] > 0 for each in coinbase["outputs"]), "zero_output")
    require(coinbase["lock_height"] == height, "coinbase_wrong_height")
    require(are_signed(coinbase["inputs"], coinbase_hash(genesis_hash, block)), "coinbase_bad_signature")


def extend(genesis_hash: Hex, parent: Chain, block: Block, now: int) -> Chain:
    """Returns the chain that ends with this block, or raises Invalid."""
    header, height = block["header"], parent.height + 1
    check_header(header, parent, now)
    require(len(encode_block(block)) <= MAX_BYTES, "oversized_block")
    require(header["merkle_root"] == merkle_root(block["transactions"]), "merkle_root_mismatch")
    check_coinbase(genesis_hash, block, height)
    coinbase, *payments = block["transactions"]
    coins = dict(parent.coins)
    fees = sum(apply_payment(genesis_hash, each, coins, height) for each in payments)
    require(total(coinbase["outputs"]) <= SUBSIDY + fees, "coinbase_overclaims")
    coins.update(coins_of(coinbase, mature_at=height + MATURITY))
    return Chain(block, block_hash(header), height, parent, coins)


def payments_left(old: Chain, new: Chain) -> list[Transaction]:
    """Returns the payments of the blocks that only the old chain has, oldest first."""
    kept = set(ancestors(new))
    left = [chain for chain in ancestors(old) if chain not in kept]
    return [payment for chain in reversed(left) for payment in chain.block["transactions"][1:]]


# ---- The node

class Mempool:
    """The valid payments that wait for the block after a tip, in an order in which that block may have them."""

    def __init__(self, genesis_hash: Hex, tip: Chain) -> None:
        self.genesis_hash = genesis_hash
        self.height = tip.height + 1
        self.coins = dict(tip.coins)  # the unspent coins after all its payments
        self.payments: list[Transaction] = []
        self.fees = 0

    def add(self, payment: Transaction) -> bool:
        """Adds the payment if it is valid, and returns whether it is. One that is here already finds its coins spent."""
        try:
            self.fees += apply_payment(self.genesis_hash, payment, self.coins, self.height)
        except Invalid as rule:
            log(f"payment {id_of(payment)[:8]} is refused: {rule}")
            return False
        self.payments.append(payment)
        return True


def block_message(peer: str, chain: Chain) -> Message:
    return {"to": peer, "type": "block", "block": chain.block}


class Node:
    def __init__(self, private_key: bytes, genesis: Block) -> None:
        self.private_key = private_key
        self.public_key = to_hex(ed25519.public_key(private_key))
        self.owner = owner_of(self.public_key)
        self.genesis_hash = block_hash(genesis["header"])
        self.tip = Chain(genesis, self.genesis_hash, 0, None, coins_of(genesis["transactions"][0]))
        self.chains = {self.tip.hash: self.tip}  # every valid block, by its hash
        self.orphans: dict[Hex, list[Block]] = {}  # by the hash of the parent that they wait for
        self.mempool = Mempool(self.genesis_hash, self.tip)
        self.peers: list[str] = []

    def on_compute(self, event: Event) -> Answer:
        def signed_hash() -> Hex:
            return payment_hash(self.genesis_hash, event["transaction"], event["spent"])

        functions: dict[str, Callable[[], object]] = {
            "block_hash": lambda: block_hash(event["header"]),
            "owner": lambda: owner_of(event["public_key"]),
            "id": lambda: id_of(event["transaction"]),
            "merkle_root": lambda: merkle_root(event["transactions"]),
            "payment_hash": signed_hash,
            "coinbase_hash": lambda: coinbase_hash(self.genesis_hash, event["block"]),
            "sign": lambda: sign(self.private_key, signed_hash()),
            "verify": lambda: are_signed(event["transaction"]["inputs"], signed_hash()),
        }
        return {"value": functions[event["what"]]()}

    def on_status(self, event: Event) -> Answer:
        balances: dict[Hex, int] = {}
        for coin in self.tip.coins.values():
            owner = coin.output["owner"]
            balances[owner] = balances.get(owner, 0) + coin.output["amount"]
        return {"tip": self.tip.hash, "balances": balances, "mempool": [id_of(each) for each in self.mempool.payments]}

    def on_payment(self, event: Event) -> Answer:
        payment = event["payment"]
        if not self.mempool.add(payment):
            return {}
        return {"send": [{"to": peer, "type": "payment", "payment": payment} for peer in self.peers if peer != event["from"]]}

    def on_pay(self, event: Event) -> Answer:
        needed = event["amount"] + event["fee"]
        chosen = self.choose_coins(needed)
        spent = list(chosen.values())
        change = total(spent) - needed
        if change < 0:
            return {"payment": None}
        outputs: list[Output] = [{"amount": event["amount"], "owner": event["owner"]}]
        if change > 0:
            outputs.append({"amount": change, "owner": self.owner})
        inputs = [self.unsigned_input(name) for name in chosen]
        payment: Transaction = {"version": 1, "inputs": inputs, "outputs": outputs, "lock_height": 0}
        signature = sign(self.private_key, payment_hash(self.genesis_hash, payment, spent))
        for each in inputs:
            each["signature"] = signature
        return {"payment": payment}

    def choose_coins(self, needed: int) -> dict[CoinName, Output]:
        """Returns own coins that cover the amount, or all if they are too few. The largest come first, for a small payment."""
        own = [(name, coin.output) for name, coin in self.mempool.coins.items()
               if coin.output["owner"] == self.owner and coin.mature_at <= self.mempool.height]
        chosen = {}
        for name, output in sorted(own, key=lambda pair: -pair[1]["amount"]):
            if needed > 0:
                chosen[name] = output
                needed -= output["amount"]
        return chosen

    def unsigned_input(self, name: CoinName) -> Input:
        return {"transaction": name[0], "index": name[1], "public_key": self.public_key, "signature": NO_SIGNATURE}

    def on_mine(self, event: Event) -> Answer:
        reward: list[Output] = [{"amount": SUBSIDY + self.mempool.fees, "owner": self.owner}]
        miner = self.unsigned_input((NO_HASH, COINBASE_INDEX))
        coinbase: Transaction = {"version": 1, "inputs": [miner], "outputs": reward, "lock_height": self.tip.height + 1}
        header: Header = {"version": 1, "previous": self.tip.hash, "merkle_root": NO_HASH, "nonce": 0,
                          "time": max(event["time"], median_time(self.tip) + 1), "target": self.tip.block["header"]["target"]}
        block: Block = {"header": header, "transactions": [coinbase, *self.mempool.payments]}
        miner["signature"] = sign(self.private_key, coinbase_hash(self.genesis_hash, block))
        header["merkle_root"] = merkle_root(block["transactions"])  # the root covers the signature, so it comes second
        while not meets_target(header):
            header["nonce"] += 1
        return {"block": block}

    def on_block(self, event: Event) -> Answer:
        block, sender = event["block"], event["from"]
        if block_hash(block["header"]) in self.chains:
            return {}
        if block["header"]["previous"] not in self.chains:
            return self.keep_orphan(block, sender)
        best = max(self.connect(block, event["time"]), key=lambda chain: chain.height, default=self.tip)
        if best.height <= self.tip.height:
            return {}
        self.change_tip(best)
        return {"send": [block_message(peer, best) for peer in self.peers if peer != sender or best.block is not block]}

    def keep_orphan(self, block: Block, sender: str | None) -> Answer:
        """Keeps a block until its parent is there. The hash does not tell a tampered copy from the true block, so both stay."""
        parent_hash = block["header"]["previous"]
        siblings = self.orphans.setdefault(parent_hash, [])
        if block not in siblings:
            siblings.append(block)
        return {} if sender is None else {"send": [{"to": sender, "type": "get_block", "hash": parent_hash}]}

    def connect(self, first: Block, now: int) -> list[Chain]:
        """Adds a block whose parent is there, and the orphans that wait for it. Returns those of them that are valid."""
        added, waiting = [], [first]
        while waiting:
            block = waiting.pop(0)
            try:
                chain = extend(self.genesis_hash, self.chains[block["header"]["previous"]], block, now)
            except Invalid as rule:
                log(f"block {block_hash(block['header'])[:8]} is refused: {rule}")
                continue
            self.chains[chain.hash] = chain
            added.append(chain)
            waiting += self.orphans.pop(chain.hash, [])
        return added

    def change_tip(self, new: Chain) -> None:
        candidates = payments_left(self.tip, new) + self.mempool.payments
        self.tip = new
        self.mempool = Mempool(self.genesis_hash, new)
        for payment in candidates:
            self.mempool.add(payment)

    def on_connected(self, event: Event) -> Answer:
        if event["peer"] not in self.peers:
            self.peers.append(event["peer"])
        return {"send": [block_message(event["peer"], self.tip)]} if self.tip.height > 0 else {}

    def on_get_block(self, event: Event) -> Answer:
        chain, asker = self.chains.get(event["hash"]), event["from"]
        return {"send": [block_message(asker, chain)]} if chain and asker is not None else {}


if __name__ == "__main__":
    plumbing.run(Node)
