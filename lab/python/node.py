# SPDX-License-Identifier: Apache-2.0
"""Your node. Read handout.md, and replace each `raise NotImplementedError`, from the top down. Test it with

    bezant lab test -- python3 node.py

plumbing.py describes the data and has the encodings. Print with plumbing.log, not with print.
"""
from __future__ import annotations

from collections.abc import Callable
from hashlib import sha256

import ed25519
import plumbing
from plumbing import Answer, Block, Event, Header, Hex, Output, Transaction, to_hex


def hash_once(message: bytes) -> bytes:
    """Returns the 32 bytes of SHA-256."""
    return sha256(message).digest()


def double_hash(message: bytes) -> bytes:
    """Stage 1: double(m)."""
    raise NotImplementedError("double_hash")


def tagged_hash(tag: str, message: bytes) -> bytes:
    """Stage 1: tagged(tag, m). tag.encode() gives the bytes of the tag."""
    raise NotImplementedError("tagged_hash")


def block_hash(header: Header) -> Hex:
    """Stage 1: `block_hash`. Use plumbing.encode_header, and to_hex for the result."""
    raise NotImplementedError("block_hash")


def owner_of(public_key: Hex) -> Hex:
    """Stage 1: `owner`. plumbing.from_hex gives the bytes of the key."""
    raise NotImplementedError("owner_of")


def id_of(transaction: Transaction) -> Hex:
    """Stage 1: `id`. Use plumbing.encode_unsigned."""
    raise NotImplementedError("id_of")


def merkle_root(transactions: list[Transaction]) -> Hex:
    """Stage 1: `merkle_root`. Use plumbing.encode_transaction."""
    raise NotImplementedError("merkle_root")


def payment_hash(genesis_hash: Hex, payment: Transaction, spent: list[Output]) -> Hex:
    """Stage 1: `payment_hash`. Use plumbing.encode_output for what is spent."""
    raise NotImplementedError("payment_hash")


def coinbase_hash(genesis_hash: Hex, block: Block) -> Hex:
    """Stage 1: `coinbase_hash`. Do not change the block: copy.deepcopy makes a copy."""
    raise NotImplementedError("coinbase_hash")


def sign_payment(private_key: bytes, genesis_hash: Hex, payment: Transaction, spent: list[Output]) -> Hex:
    """Stage 1: `sign`. Use ed25519.sign, which takes and returns bytes."""
    raise NotImplementedError("sign_payment")


def verify_payment(genesis_hash: Hex, payment: Transaction, spent: list[Output]) -> bool:
    """Stage 1: `verify`. Use ed25519.verify, which takes bytes."""
    raise NotImplementedError("verify_payment")


class Node:
    """Each `start` makes a new Node, so keep all your state in it. Each method returns the members of its answer."""

    def __init__(self, private_key: bytes, genesis: Block) -> None:
        self.private_key = private_key
        self.public_key = to_hex(ed25519.public_key(private_key))
        self.genesis = genesis
        # Stage 2 adds the coins and the mempool here, stage 3 the blocks, stage 5 the orphans, and stage 6 the peers.

    def on_compute(self, event: Event) -> Answer:
        """Stage 1. This method is complete: it calls the functions above."""
        genesis_hash = block_hash(self.genesis["header"])
        functions: dict[str, Callable[[], object]] = {
            "block_hash": lambda: block_hash(event["header"]),
            "owner": lambda: owner_of(event["public_key"]),
            "id": lambda: id_of(event["transaction"]),
            "merkle_root": lambda: merkle_root(event["transactions"]),
            "payment_hash": lambda: payment_hash(genesis_hash, event["transaction"], event["spent"]),
            "coinbase_hash": lambda: coinbase_hash(genesis_hash, event["block"]),
            "sign": lambda: sign_payment(self.private_key, genesis_hash, event["transaction"], event["spent"]),
            "verify": lambda: verify_payment(genesis_hash, event["transaction"], event["spent"]),
        }
        return {"value": functions[event["what"]]()}

    def on_status(self, event: Event) -> Answer:
        """Stage 2: returns {"tip": hash, "balances": {owner: amount}, "mempool": [id]}."""
        raise NotImplementedError("on_status")

    def on_payment(self, event: Event) -> Answer:
        """Stage 2: adds event["payment"] to the mempool if it is valid, and returns {}. Stage 6 returns {"send": [message]}.

        Put the rules of a payment into a function of their own, because blocks need them too.
        """
        raise NotImplementedError("on_payment")

    def on_pay(self, event: Event) -> Answer:
        """Stage 2: returns {"payment": transaction} for event["owner"], event["amount"] and event["fee"], or {"payment": None}."""
        raise NotImplementedError("on_pay")

    def on_block(self, event: Event) -> Answer:
        """Stage 3: adds event["block"] if it is valid, and returns {}. Stage 5 adds branches and orphans, and stage 6 `send`."""
        raise NotImplementedError("on_block")

    def on_mine(self, event: Event) -> Answer:
        """Stage 4: returns {"block": block}."""
        raise NotImplementedError("on_mine")

    def on_connected(self, event: Event) -> Answer:
        """Stage 6: remembers event["peer"], and returns {"send": [message]}."""
        raise NotImplementedError("on_connected")

    def on_get_block(self, event: Event) -> Answer:
        """Stage 6: returns {"send": [message]} with the block event["hash"] for event["from"]."""
        raise NotImplementedError("on_get_block")


if __name__ == "__main__":
    plumbing.run(Node)
