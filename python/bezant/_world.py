# SPDX-License-Identifier: Apache-2.0
"""A world that a program runs step by step."""
from __future__ import annotations

import os
import random
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ._behaviour import Behaviour, ForkChoice, Strategy, Workload
from ._ledger import Who
from ._run import Run, Running
from ._setup import Prepared, Request
from ._tables import frame_of
from ._values import Amount, Settings, Span, microseconds_of, whole_number, wrong
from ._waiting import ProgressBar, in_background
from ._world_control import WorldControl
from .errors import InputError, RunError, warn

if TYPE_CHECKING:
    import pandas

_NOBODY_ACTS = ('workload.kind="stream"', 'workload.duration="1 us"', "workload.blocks=0", "workload.payments_per_1000_seconds=0")
_NO_PAGE = "it was made step by step; simulate with the settings action and fault, or with a workload"


class World(WorldControl):
    """A simulation that runs only when it is told to, and for as long as it is told to.

    The arguments are those of `simulate`. Participants pay and mine as the scenario says, also beyond its end. With
    `automatic=False` they do only what `pay` and `mine` tell them.
    """

    def __init__(self, scenario: str | os.PathLike[str] = "classroom", *, seed: int | None = None, network: Any = None,
                 settings: Settings | None = None, strategies: Mapping[Any, Strategy] | None = None,
                 fork_choice: ForkChoice | None = None, workload: Workload | None = None, automatic: bool = True,
                 messages: bool = False, progress: bool | None = None) -> None:
        behaviour = Behaviour.checked(strategies, fork_choice, workload)
        request = Request.of_run(scenario, seed, network, settings).steered()
        if not automatic and (strategies or workload is not None):
            raise InputError("strategies and a workload need participants that mine by themselves; remove automatic=False")
        prepared = in_background(lambda: Prepared(request if automatic else request.then(*_NOBODY_ACTS), behaviour))
        prepared.need_ledger("a World")
        warn(*prepared.setup.warnings())
        self._running = in_background(lambda: Running(prepared, tables=True, messages=messages))
        self._has_arrivals = bool(messages)
        self._simulation = self._running.simulation
        self._progress = progress
        self._stepping = threading.Lock()
        super().__init__(self._simulation.control(), prepared.roster, random.Random(f"{prepared.setup.seed()} world"))
        self._simulation.hold(bool(automatic))
        self._advance(0)

    def __repr__(self) -> str:
        return f"<world of {len(self)} participants, seed {self._running.prepared.setup.seed()}>"

    @contextmanager
    def _alone(self) -> Iterator[None]:
        if not self._stepping.acquire(blocking=False):
            raise InputError("this world is in the middle of a step; use it between its steps")
        try:
            yield
        finally:
            self._stepping.release()

    def run_for(self, span: Span) -> None:
        """Lets time pass: a number of seconds, a timedelta, or a string such as "30 s"."""
        count = microseconds_of("span", span)
        start = self._control.microseconds()
        with self._alone(), ProgressBar(self._progress, "simulating") as bar:
            self._advance(count, lambda _, now: bar.show(now - start, count))

    def _advance(self, microseconds: int, tick: Callable[[float, int], None] | None = None) -> None:
        failed_check = self._simulation.run_for(microseconds, tick)
        if failed_check is not None:
            raise self._running.error_of(failed_check)

    def pay(self, payer: Who, payee: Who, amount: Amount, fee: Amount = "0.001") -> None:
        """Lets one participant pay another so many BZT. It returns when the payer has signed, which takes microseconds.

        Raises:
            InputError: The payer cannot pay that.
        """
        who = self[payer]
        if not self._control.is_honest(who._running()):
            raise InputError(f"{who.name} is an attacker, and keeps its coins; let another participant pay")
        with self._alone():
            order = self._order(payer, payee, amount, fee)
            wait = 1
            while (answer := self._control.take_answer(order)) is None and who.is_running:
                self._advance(wait)
                wait *= 2
        if answer is None:
            raise InputError(f"{who.name} has stopped before it could pay; restart it first")
        if refusal := answer[1]:
            raise InputError(f"{who.name} cannot pay {amount} BZT and a fee of {fee}: {refusal}; its balance is {who.balance}")

    def add_link(self, one: Who, other: Who, latency: Span | None = None, bandwidth_bps: int | None = None) -> None:
        """Links two participants. The latency is one way, such as "30 ms".

        A value may be left out if the network's links take theirs from the keys of `link`.
        """
        given = {"latency": latency, "bandwidth_bps": bandwidth_bps}
        for (name, value), is_needed in zip(given.items(), self._control.links_have_values()):
            if is_needed and value is None:
                raise InputError(f"the links of this network have their own values; give the new one its {name}")
        delay = None if latency is None else microseconds_of("latency", latency)
        if delay is not None and delay > 3_600 * 10**6:
            raise wrong("latency", latency, 'give at most an hour; a number means seconds, so write "30 ms" for milliseconds')
        bandwidth = None if bandwidth_bps is None else whole_number("bandwidth_bps", bandwidth_bps, 1, 10**15)
        with self._alone():
            self._control.add_link(*self._pair(one, other, is_linked=False), delay, bandwidth)

    def remove_link(self, one: Who, other: Who) -> None:
        """Removes the link between two participants. Messages on their way over it are lost."""
        with self._alone():
            self._control.remove_link(*self._pair(one, other, is_linked=True))

    def _pair(self, one: Who, other: Who, is_linked: bool) -> tuple[int, int]:
        first, second = self[one], self[other]
        if self._control.has_discovery():
            raise InputError("with discovery.on participants choose their links; use cut and mend, or switch it off")
        if first.number == second.number:
            raise InputError(f"both ends are {first.name}; name two participants")
        if self._control.has_link(first.number, second.number) != is_linked:
            advice = "no link; name two that are linked" if is_linked else "a link already; remove it first, or mend it"
            raise InputError(f"{first.name} and {second.name} have {advice}")
        return first.number, second.number

    @property
    def blocks(self) -> pandas.DataFrame:
        """Run.blocks so far. The main chain is the one that most participants have."""
        return self._table("blocks")

    @property
    def payments(self) -> pandas.DataFrame:
        """Run.payments so far."""
        return self._table("payments")

    @property
    def participants(self) -> pandas.DataFrame:
        """Run.participants so far."""
        return self._table("participants")

    @property
    def arrivals(self) -> pandas.DataFrame:
        """Run.arrivals so far. It needs `messages=True`."""
        if not self._has_arrivals:
            raise InputError("this world has no table of arrivals; make it with messages=True")
        return self._table("arrivals")

    def _table(self, name: str) -> pandas.DataFrame:
        return frame_of(name, self._simulation.table_so_far(name), self._roster.names)

    def finish(self) -> Run:
        """Runs the rest of the scenario, and until all agree. Afterwards only the results are left.

        Raises:
            RunError: The run has failed a check, for example because a link is still cut.
        """
        try:
            with self._alone(), ProgressBar(self._progress, "simulating") as bar:
                run = self._running.finish(lambda share, _: bar.show(share))
        except RunError as error:
            if error.run is not None:
                error.run._why_no_page = _NO_PAGE
            raise
        run._why_no_page = _NO_PAGE
        return run
