# SPDX-License-Identifier: Apache-2.0
"""Participants and blocks, as a world shows them."""
from __future__ import annotations

import difflib
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property
from typing import Any, Union

from . import _core
from ._values import bezants_of, is_number, whole_number, without_noise, wrong
from .errors import InputError


class Roster:
    """The names of the participants, by their numbers."""

    def __init__(self, names: list[str]) -> None:
        self.names = names

    @cached_property
    def _numbers(self) -> dict[str, int]:
        return {name: number for number, name in enumerate(self.names)}

    def number_of(self, who: object, name: str = "the participant") -> int:
        """A text is always a name, even "5"."""
        if isinstance(who, Participant):
            who = who.name
        if is_number(without_noise(who)):
            return whole_number(name, who, 0, len(self.names) - 1)
        if isinstance(who, str) and who in self._numbers:
            return self._numbers[who]
        near = difflib.get_close_matches(who, self.names[:1_000], 1) if isinstance(who, str) else []
        raise wrong(name, who, f"did you mean {near[0]!r}?" if near else
                    f"give a name such as {self.names[0]!r}, or a number from 0 to {len(self.names) - 1}")

    def block_of(self, fields: dict[str, Any]) -> Block:
        miner = fields.pop("miner")
        return Block(miner=None if miner is None else self.names[miner], **fields)


@dataclass(frozen=True)
class Block:
    """A block of a chain."""

    height: int
    hash: str
    previous: str
    """The hash of the block before."""
    miner: str | None
    """The name of its finder; None for the genesis block."""
    payments: int
    """How many it has, without the reward."""
    timestamp: int
    """Seconds since 1970, as its miner wrote them."""
    nonce: int
    target: int = field(repr=False)
    """With real proof of work, int(hash, 16) is at most this."""
    work: int = field(repr=False)
    """The expected number of hashes for the whole chain up to this block."""
    header: bytes = field(repr=False)
    """The 80 bytes that are hashed. The last four are the nonce."""


class Participant:
    """A participant of a world. Each attribute says what it knows at the moment of the question."""

    def __init__(self, control: _core.Control, roster: Roster, number: int, world: object) -> None:
        self._control, self._roster = control, roster
        self._world = world  # keeps the simulation behind `control` alive
        self.number = number
        self.name: str = self._roster.names[number]

    def __repr__(self) -> str:
        return f"<participant {self.number} {self.name}>"

    @property
    def is_running(self) -> bool:
        """False between a crash and a restart. Then it knows nothing of the ledger."""
        return self._control.is_running(self.number)

    def _running(self) -> int:
        if not self.is_running:
            raise InputError(f"{self.name} does not run; restart it first")
        return self.number

    @property
    def balance(self) -> Decimal:
        """Its coins on its own chain, in BZT."""
        return bezants_of(self._control.balance(self._running()))

    @property
    def spendable(self) -> Decimal:
        """The balance without new rewards, and without coins that a waiting payment spends."""
        return bezants_of(self._control.spendable(self._running()))

    @property
    def pending(self) -> int:
        """How many payments wait in its mempool."""
        return self._control.pending(self._running())

    @property
    def height(self) -> int:
        """The height of its tip."""
        return self._control.height(self._running())

    @property
    def tip(self) -> Block:
        """The last block of its chain."""
        return self.block(self.height)

    def block(self, height: int) -> Block:
        """Returns a block of its chain. The genesis block has the height 0."""
        return self._roster.block_of(self._control.block(self.number, whole_number("height", height, 0, self.height)))

    @property
    def peers(self) -> list[str]:
        """The names of those with whom it is connected."""
        return [self._roster.names[peer] for peer in self._control.peers(self.number)]

    @property
    def public_key(self) -> bytes:
        """Its key of Ed25519."""
        return self._control.public_key(self.number)

    @property
    def address(self) -> str:
        """The hash of its key, as people write it."""
        return self._control.address(self.number)

    def sign(self, message: bytes | str) -> bytes:
        """Signs with its secret key. That follows from the seed, so it protects nothing outside the simulation."""
        return self._control.sign(self.number, _bytes_of("message", message))


Who = Union[str, int, Participant]


def verify(public_key: bytes, message: bytes | str, signature: bytes) -> bool:
    """Whether the owner of this key has signed this message."""
    return _core.verify(_bytes_of("public_key", public_key, 32), _bytes_of("message", message),
                        _bytes_of("signature", signature, 64))


def _bytes_of(name: str, value: object, size: int | None = None) -> bytes:
    if isinstance(value, str) and size is None:
        return value.encode(errors="surrogatepass")
    if isinstance(value, (bytes, bytearray, memoryview)) and size in (None, len(bytes(value))):
        return bytes(value)
    raise wrong(name, value, f"give {size} bytes" if size else "give bytes or a string")
