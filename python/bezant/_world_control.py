# SPDX-License-Identifier: Apache-2.0
"""What a program can do to a world at one moment."""
from __future__ import annotations

import random
from collections.abc import Iterable, Iterator, Set
from typing import Any

from . import _core
from ._ledger import Participant, Roster, Who
from ._values import Amount, is_list, units_of
from .errors import InputError


class WorldControl:
    """A world at one moment: its participants, and what can be done to them. A workload gets one, and a World is one.

    A participant is named by its name or its number: world["Bob"] or world[1].
    """

    def __init__(self, control: _core.Control, roster: Roster, chance: random.Random) -> None:
        self._control, self._roster = control, roster
        self.random = chance
        """Random numbers that follow from the run's seed."""

    def __getitem__(self, who: Who) -> Participant:
        return Participant(self._control, self._roster, self._roster.number_of(who), world=self)

    def __len__(self) -> int:
        return len(self._roster.names)

    def __contains__(self, who: Who) -> bool:
        try:
            return self._roster.number_of(who) >= 0
        except InputError:
            return False

    def __iter__(self) -> Iterator[Participant]:
        return (self[number] for number in range(len(self)))

    @property
    def time(self) -> float:
        """The seconds since the start."""
        return self._control.microseconds() / 1e6

    def pay(self, payer: Who, payee: Who, amount: Amount, fee: Amount = "0.001") -> None:
        """Lets one participant pay another so many BZT. At the end of the run, a warning counts the payments that failed."""
        self._order(payer, payee, amount, fee)

    def _order(self, payer: Who, payee: Who, amount: Amount, fee: Amount) -> int:
        one, other = self[payer], self[payee]
        if one.number == other.number:
            raise InputError(f"{one.name} would pay itself; choose two participants")
        return self._control.pay(one.number, other.number, units_of("amount", amount), units_of("fee", fee))

    def mine(self, who: Who) -> None:
        """Lets a participant mine until its next block, even while the others do not mine. For two blocks, ask again then."""
        miner = self[who]
        if self._control.has_signers():
            raise InputError("nobody mines on a signed network: its signers propose blocks by themselves when a payment waits; "
                             "pay, and let time pass")
        if not self._control.mine(miner._running()):
            raise InputError(f"{miner.name} has no hash rate; give it one with mining.shares")

    def cut(self, one: Who, other: Who) -> None:
        """Cuts the link between two participants."""
        self._set_link(_core.Fault.disconnect, one, other)

    def mend(self, one: Who, other: Who) -> None:
        """Restores a link that was cut."""
        self._set_link(_core.Fault.reconnect, one, other)

    def _set_link(self, fault: _core.Fault, one: Who, other: Who) -> None:
        first, second = self[one], self[other]
        if not self._control.has_link(first.number, second.number):
            raise InputError(f"there is no link between {first.name} and {second.name}; name two participants that are linked")
        self._control.inflict(fault, [first.number], second.number)

    def partition(self, *side: Who | Iterable[Who]) -> None:
        """Cuts these participants off from all others, in place of an earlier partition."""
        items: tuple[Any, ...] = side
        groups = [item if is_list(item) or isinstance(item, Set) else [item] for item in items]
        numbers = sorted({self._roster.number_of(who) for group in groups for who in group})
        if not 0 < len(numbers) < len(self):
            raise InputError("a partition has two sides; name some participants, but not all")
        self._control.inflict(_core.Fault.partition, numbers, None)

    def heal(self) -> None:
        """Ends the partition."""
        self._control.inflict(_core.Fault.heal, [], None)

    def crash(self, who: Who) -> None:
        """Stops a participant at once. It loses what was not yet on its disk."""
        self._control.inflict(_core.Fault.crash, [self[who].number], None)

    def restart(self, who: Who) -> None:
        """Starts a participant that has crashed."""
        self._control.inflict(_core.Fault.restart, [self[who].number], None)
