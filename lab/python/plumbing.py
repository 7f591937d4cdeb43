# SPDX-License-Identifier: Apache-2.0
"""What every node needs, and what teaches little: the shape of the data, its encoding, and the loop over lines.

You need not change this file. Blocks and transactions are plain dictionaries, as they come from JSON. Hashes, keys and
signatures in them are hexadecimal text: from_hex and to_hex convert between such text and bytes.
"""
from __future__ import annotations

import io
import json
import os
import struct
import sys
from typing import Any, Callable, Optional, TypedDict

Hex = str


class Output(TypedDict):
    amount: int
    owner: Hex


class Input(TypedDict):
    transaction: Hex  # the id of the transaction that has made the coin
    index: int  # the coin's position among the outputs of that transaction
    public_key: Hex
    signature: Hex


class Transaction(TypedDict):
    version: int
    inputs: list[Input]
    outputs: list[Output]
    lock_height: int


class Header(TypedDict):
    version: int
    previous: Hex
    merkle_root: Hex
    time: int
    target: int
    nonce: int


class Block(TypedDict):
    header: Header
    transactions: list[Transaction]


# Each event has the first three members. The handout says which of the others it has.
Event = TypedDict("Event", {
    "number": int, "type": str, "time": int,
    "from": Optional[str], "payment": Transaction, "block": Block, "peer": str, "hash": Hex,
    "owner": Hex, "amount": int, "fee": int,
    "what": str, "header": Header, "public_key": Hex, "transaction": Transaction, "transactions": list[Transaction],
    "spent": list[Output],
}, total=False)
Answer = dict[str, Any]  # the members of an answer; `answerer` adds the number
Message = dict[str, Any]  # an entry of an answer's `send`


def from_hex(text: Hex) -> bytes:
    return bytes.fromhex(text)


def to_hex(data: bytes) -> Hex:
    return data.hex()


def encode_header(header: Header) -> bytes:
    return (struct.pack("<I", header["version"]) + from_hex(header["previous"]) + from_hex(header["merkle_root"])
            + struct.pack("<III", header["time"], header["target"], header["nonce"]))


def encode_output(output: Output) -> bytes:
    return struct.pack("<Q", output["amount"]) + from_hex(output["owner"])


def encode_transaction(transaction: Transaction) -> bytes:
    """Returns the encoding with signatures."""
    return _encode_with_inputs(transaction, [_encode_input(each) + from_hex(each["signature"]) for each in transaction["inputs"]])


def encode_unsigned(transaction: Transaction) -> bytes:
    """Returns the encoding without signatures, which the handout calls unsigned(t)."""
    return _encode_with_inputs(transaction, [_encode_input(each) for each in transaction["inputs"]])


def encode_block(block: Block) -> bytes:
    return encode_header(block["header"]) + _encode_list([encode_transaction(each) for each in block["transactions"]])


def _encode_input(each: Input) -> bytes:
    return from_hex(each["transaction"]) + struct.pack("<I", each["index"]) + from_hex(each["public_key"])


def _encode_with_inputs(transaction: Transaction, inputs: list[bytes]) -> bytes:
    outputs = [encode_output(each) for each in transaction["outputs"]]
    return (struct.pack("<I", transaction["version"]) + _encode_list(inputs) + _encode_list(outputs)
            + struct.pack("<I", transaction["lock_height"]))


def _encode_list(items: list[bytes]) -> bytes:
    length = bytes([len(items)]) if len(items) < 253 else b"\xfd" + struct.pack("<H", len(items))
    return length + b"".join(items)


def log(*values: object) -> None:
    """Prints to your log. Use it in place of `print`, because standard output is only for answers."""
    print(*values, file=sys.stderr, flush=True)


def answerer(make_node: Callable[[bytes, Block], object]) -> Callable[[str], str]:
    """Returns a function that takes an event's line, and returns the answer's line without a line feed.

    Each `start` makes a new node from private key and genesis block.
    """
    node: object = None

    def answer_line(line: str) -> str:
        nonlocal node
        event = json.loads(line)
        answer: Answer = {}
        if event["type"] == "start":
            node = make_node(from_hex(event["private_key"]), event["genesis"])
        else:
            answer = _answer(node, event)
        try:
            return json.dumps({"number": event["number"], **answer})
        except TypeError as error:
            subject = event.get("what", event["type"])
            raise TypeError(f"your answer to `{subject}` is no JSON; to_hex turns bytes into text. {error}") from None

    return answer_line


def run(make_node: Callable[[bytes, Block], object]) -> None:
    """Answers the events of standard input, or those of the file that the program's first argument names."""
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        if os.linesep != "\n" and isinstance(stream, io.TextIOWrapper):  # Windows has \r\n and a code page
            stream.reconfigure(encoding="utf-8", errors=stream.errors, newline=None if stream is sys.stdin else "\n")
    answer_line = answerer(make_node)
    for line in _lines_of(sys.argv[1]) if len(sys.argv) > 1 else sys.stdin:
        print(answer_line(line), flush=True)


def _lines_of(path: str) -> list[str]:
    try:
        with open(path, encoding="utf-8") as file:
            return file.readlines()
    except OSError:
        sys.exit(f"cannot read the events in {path}; `bezant lab test --events FILE` saves such a file")


def _answer(node: object, event: Event) -> Answer:
    """Calls the node's method for the event: on_status for `status`, and so on."""
    method: Callable[[Event], Optional[Answer]] = getattr(node, "on_" + event["type"])
    try:
        answer = method(event)
    except NotImplementedError as missing:
        log(f"{missing} is not written yet")
        return {"value": None} if event["type"] == "compute" else {}
    if event["type"] == "compute" and (answer or {}).get("value") is None:
        name = _STARTER_NAMES.get(event["what"], event["what"])
        raise MissingReturn(getattr(sys.modules[type(node).__module__], name, method) if answer else method)
    if answer is None and event["type"] in ("status", "mine"):
        raise MissingReturn(method)
    if answer is None and event["type"] == "pay":
        log(MissingReturn(method))  # None is a right answer where the coins are not enough
    return answer or {}


# The starter's function for a `compute`, where it has another name.
_STARTER_NAMES = {"owner": "owner_of", "id": "id_of", "sign": "sign_payment", "verify": "verify_payment"}


class MissingReturn(Exception):
    """A function of the node has ended without a value."""

    def __init__(self, function: Callable[..., object]) -> None:
        code = getattr(getattr(function, "__wrapped__", function), "__code__", None)
        self.line: Optional[int] = code and code.co_firstlineno
        name = f"{code.co_name} in line {self.line}" if code else "your function"
        super().__init__(f"{name} has given None; does it lack a `return`?")
