# SPDX-License-Identifier: Apache-2.0
"""The races of a simulation, played by its caller."""
from __future__ import annotations

import os
import threading
import weakref
from queue import SimpleQueue
from typing import Union

from ._behaviour import ACTIONS, FORKS, Behaviour, Race, RaceFields
from ._run import Running
from ._setup import Prepared, Request
from .errors import InputError


class _Abandoned(Exception):
    """Ends a simulation that nobody plays any more."""


class _Table:
    """What the player and the simulation's thread share."""

    def __init__(self) -> None:
        self.races: SimpleQueue[Union[RaceFields, BaseException]] = SimpleQueue()
        self.actions: SimpleQueue[int] = SimpleQueue()
        self.is_abandoned = False

    def check(self, *_: object) -> None:
        if self.is_abandoned:
            raise _Abandoned

    def strategy(self, race: Race) -> str:
        possible = sum(1 << ACTIONS.index(action) for action in race.actions)
        self.races.put((race.ours, race.theirs, FORKS.index(race.fork), race.settled, race.won, possible))
        action = self.actions.get()
        self.check()
        return ACTIONS[action]

    def simulate(self, prepared: Prepared, miner: int) -> None:
        try:
            summary = Running(prepared, tables=False, messages=False).finish(self.check).summary
            self.races.put((0, 0, 0, summary["blocks"]["main_chain"], summary["revenue"][str(miner)]["blocks"], 0))
        except BaseException as error:
            self.races.put(error)

    def abandon(self, thread: threading.Thread) -> None:
        self.is_abandoned = True
        self.actions.put(0)
        if thread is not threading.current_thread():
            thread.join()


class PlayedRace:
    """Runs a simulation in another thread, one decision of a miner at a time.

    As in _core.IdealRace, `race` returns the state in which the miner must decide, and `act` takes an action and returns
    the next such state. When the simulation has ended, the state has no possible action.
    """

    def __init__(self, request: Request, miner: int) -> None:
        self._table = _Table()
        prepared = Prepared(request, Behaviour({miner: self._table.strategy}, None, None))
        thread = threading.Thread(target=self._table.simulate, args=(prepared, miner), name="bezant", daemon=True)
        thread.start()
        self.close = weakref.finalize(self, self._table.abandon, thread)
        self._race: RaceFields | None = None
        self._process = os.getpid()
        self._next()

    def race(self) -> RaceFields:
        if self._process != os.getpid():
            raise InputError("this episode belongs to another process; call reset")
        if self._race is None:
            raise InputError("the last step has not ended; call reset")
        return self._race

    def act(self, action: int) -> RaceFields:
        self.race()
        self._race = None
        self._table.actions.put(action)
        return self._next()

    def _next(self) -> RaceFields:
        race = self._table.races.get()
        if isinstance(race, BaseException):
            raise race
        self._race = race
        return race
