# SPDX-License-Identifier: Apache-2.0
"""The user's functions, and what they get."""
from __future__ import annotations

import copy
import random
import weakref
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, Optional, cast

from . import _core
from ._ledger import Block, Roster, Who
from ._values import Span, is_truth, microseconds_of, wrong
from ._world_control import WorldControl
from .errors import InputError

Action = Literal["adopt", "override", "match", "wait"]
"""What a miner does in a race (Sapirshtein, Sompolinsky, Zohar 2016)."""

# In the orders of sim::RaceAction and sim::RaceFork.
ACTIONS: tuple[Action, ...] = ("adopt", "override", "match", "wait")
FORKS = ("irrelevant", "relevant", "active")
_POSSIBLE = [tuple(action for bit, action in enumerate(ACTIONS) if bits >> bit & 1) for bits in range(1 << len(ACTIONS))]

RaceFields = tuple[int, int, int, int, int, int]
"""Ours, theirs, fork, settled, won, and a bit for each possible action."""


@dataclass(frozen=True)
class Race:
    """What a mining strategy knows when somebody has found a block."""

    ours: int
    """The blocks of its own branch since the fork."""
    theirs: int
    """The blocks of the public branch since the fork."""
    fork: str
    """"relevant" if the others have found the last block, "active" during a tie, and else "irrelevant"."""
    actions: tuple[Action, ...]
    """What it can do now."""
    settled: int
    """The height of the fork: the blocks that both sides have."""
    won: int
    """How many of those it has found."""
    time: float
    """The seconds since the start."""
    random: random.Random = field(repr=False, compare=False)
    """Random numbers that follow from the run's seed."""


@dataclass(frozen=True)
class Fork:
    """The choice of an honest participant between its chain and a rival one with at least as much work."""

    participant: str
    tip: Block
    """The last block of its chain."""
    candidate: Block
    """The last block of the rival chain."""
    depth: int
    """How many blocks it would undo."""
    time: float
    """The seconds since the start."""
    random: random.Random = field(repr=False, compare=False)
    """Random numbers that follow from the run's seed."""


Strategy = Callable[[Race], str]
ForkChoice = Callable[[Fork], bool]
Workload = Callable[[WorldControl], Optional[Iterable[Span]]]


@dataclass(frozen=True)
class Behaviour:
    """The functions that the user has given."""

    strategies: Mapping[Who, Strategy]
    fork_choice: ForkChoice | None
    workload: Workload | None

    @staticmethod
    def checked(strategies: Mapping[Any, Strategy] | None, fork_choice: ForkChoice | None, workload: Workload | None) -> Behaviour:
        if strategies is not None and not (isinstance(strategies, Mapping) and all(map(callable, strategies.values()))):
            raise wrong("strategies", strategies, "give a dictionary with a function for each miner, such as {9: strategy}")
        for name, function in (("fork_choice", fork_choice), ("workload", workload)):
            if function is not None and not callable(function):
                raise wrong(name, function, "give a function, and do not call it")
        return Behaviour(dict(strategies or {}), fork_choice, workload)

    def __bool__(self) -> bool:
        return bool(self.strategies) or self.fork_choice is not None or self.workload is not None

    def strategies_by_number(self, roster: Roster) -> dict[int, Strategy]:
        strategies = {roster.number_of(who): strategy for who, strategy in self.strategies.items()}
        if len(strategies) < len(self.strategies):
            raise InputError("strategies names a participant twice; remove one")
        return strategies


class Callbacks:
    """The functions that the compiled module calls in one run."""

    def __init__(self, behaviour: Behaviour, seed: int, roster: Roster) -> None:
        def chance(purpose: str) -> random.Random:
            return random.Random(f"{seed} {purpose}")

        self.strategies = {who: _Strategist(strategy, roster.names[who], chance(f"strategy {who}"))
                           for who, strategy in behaviour.strategies_by_number(roster).items()}
        rule, workload = behaviour.fork_choice, behaviour.workload
        self.fork_choice = None if rule is None else _fork_choice(rule, roster, chance("fork choice"))
        self.workload = None if workload is None else _workload(workload, roster, chance("workload"))

    def weak(self) -> Callbacks:
        """Returns a copy that does not keep the functions alive: Python cannot collect a cycle through the compiled module."""
        weak: Any = copy.copy(self)
        weak.strategies = {who: weakref.proxy(strategist) for who, strategist in self.strategies.items()}
        weak.fork_choice = self.fork_choice and weakref.proxy(self.fork_choice)
        weak.workload = self.workload and weakref.proxy(self.workload)
        return cast(Callbacks, weak)

    def warnings(self) -> list[str]:
        return [warning for strategist in self.strategies.values() for warning in strategist.warnings()]


class _Strategist:
    _HOPELESS = 100

    def __init__(self, strategy: Strategy, name: str, chance: random.Random) -> None:
        self._strategy, self._name, self._chance = strategy, name, chance
        self._behind = 0

    def __call__(self, fields: RaceFields, microseconds: int) -> int:
        ours, theirs, fork, settled, won, possible = fields
        race = Race(ours, theirs, FORKS[fork], _POSSIBLE[possible], settled, won, microseconds / 1e6, self._chance)
        action = self._strategy(race)
        if not isinstance(action, str) or action not in race.actions:
            raise wrong(f"the answer of {self._name}'s strategy", action,
                        f"with ours = {ours}, theirs = {theirs} and fork = {race.fork!r}, return one of {race.actions}")
        self._behind = theirs - ours
        return ACTIONS.index(action)

    def warnings(self) -> Iterator[str]:
        if self._behind > self._HOPELESS:
            yield f'the strategy of {self._name} ended {self._behind} blocks behind; to give up a race, return "adopt"'


def _fork_choice(rule: ForkChoice, roster: Roster, chance: random.Random) -> Callable[..., bool]:
    def choose(who: int, microseconds: int, tip: dict[str, Any], candidate: dict[str, Any], fork_height: int) -> bool:
        answer = rule(Fork(roster.names[who], roster.block_of(tip), roster.block_of(candidate), tip["height"] - fork_height,
                           microseconds / 1e6, chance))
        if not is_truth(answer):
            raise wrong("the answer of fork_choice", answer, "return True to follow the candidate, or False to stay")
        return bool(answer)

    return choose


def _workload(workload: Workload, roster: Roster, chance: random.Random) -> Callable[[_core.Control], int | None]:
    waits: Iterator[Span] | None = None

    def act(control: _core.Control) -> int | None:
        nonlocal waits
        if waits is None:
            returned = workload(WorldControl(control, roster, chance))
            if returned is not None and not isinstance(returned, Iterator):
                raise wrong("the answer of workload", returned, "let it call world.pay, and yield how long it waits")
            waits = iter(returned or ())
        for wait in waits:
            return microseconds_of("what workload has yielded", wait)
        return None

    return act
