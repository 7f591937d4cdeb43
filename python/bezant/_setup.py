# SPDX-License-Identifier: Apache-2.0
"""From the arguments of a call to a scenario that is ready to run."""
from __future__ import annotations

import os
from dataclasses import dataclass, replace
from typing import Any

from . import _core
from ._behaviour import Behaviour, Callbacks
from ._ledger import Roster
from ._network import network_of
from ._values import SHARES, Settings, encodable, flattened, is_labelled, share_of, toml_of, wrong
from .errors import InputError

_NETWORK_KEYS = ("topology", "topology.generator", "topology.file")


@dataclass(frozen=True)
class Request:
    """All that a run is loaded from."""

    scenario: str
    settings: tuple[str, ...]
    """KEY=VALUE; a later one overrides an earlier one."""
    files: dict[str, bytes]
    """Those that exist only in memory."""
    is_steered: bool = False
    """Whether Python may pay and cause faults."""
    shares: tuple[tuple[Any, float], ...] = ()
    """The miners' shares by number or name, if they have labels. Only the loaded scenario has the names."""

    @staticmethod
    def of(scenario: object, network: object, keys: list[str]) -> Request:
        """`keys` are those that the user sets."""
        if not isinstance(scenario, (str, os.PathLike)):
            raise wrong("scenario", scenario, 'give the name of a built-in one, such as "classroom", or of a file')
        name = encodable("scenario", os.fsdecode(scenario))
        if isinstance(scenario, os.PathLike) or name.endswith(".toml") and os.path.isfile(name):
            name = os.path.abspath(name)
        if network is None:
            return Request(name, (), {})
        for key in keys:
            if key in _NETWORK_KEYS:
                raise InputError(f"both network and {key} are given; remove one")
        topology, files = network_of(network)
        return Request(name, (f"topology={topology}",), files)

    @staticmethod
    def of_run(scenario: object, seed: object, network: object, settings: Settings | None) -> Request:
        values: dict[str, Any] = flattened("settings", settings)
        if seed is not None and values.setdefault("seed", seed) is not seed:
            raise InputError("both seed and the setting seed are given; remove one")
        request = replace(Request.of(scenario, network, list(values)), shares=_take_labelled_shares(values))
        return request.then(*(f"{key}={toml_of(key, values[key])}" for key in values))

    def then(self, *settings: str) -> Request:
        return replace(self, settings=self.settings + settings)

    def after(self, *settings: str) -> Request:
        return replace(self, settings=settings + self.settings)

    def steered(self) -> Request:
        return replace(self, is_steered=True)

    def load(self) -> _core.Setup:
        def load_with(*settings: str) -> _core.Setup:
            return _core.Setup(self.scenario, [*self.settings, *settings], self.files, self.is_steered)

        if not self.shares:
            return load_with()
        return load_with(f"{SHARES}={_in_order(self.shares, Roster(load_with(f'{SHARES}=[]').names()))}")


def _take_labelled_shares(values: dict[str, Any]) -> tuple[tuple[Any, float], ...]:
    """Removes shares that have labels from the settings, and returns them. Names from the same table give their order."""
    shares: Any = values.get(SHARES)
    if not is_labelled(shares):
        return ()
    names: Any = values.get("names")
    if type(names) is type(shares) and hasattr(names, "index") and names.index.equals(shares.index):
        values[SHARES] = list(shares)
        return ()
    del values[SHARES]
    return tuple((who, share_of(f"the share of {who} in {SHARES}", share)) for who, share in shares.items())


def _in_order(shares: tuple[tuple[Any, float], ...], roster: Roster) -> list[float]:
    """Returns the share of each participant. Refuses numbers that may as well be the names of other participants."""
    if {str(who) for who, _ in shares} <= set(roster.names):
        for who, _ in shares:
            if not isinstance(who, str) and (number := roster.number_of(str(who))) != who:
                raise wrong(f"a label of {SHARES}", who, f"the node {who} is participant {number}; give names, such as '{who}'")
    by_number: dict[int, float] = {}
    for who, share in shares:
        number = roster.number_of(who, f"a label of {SHARES}")
        if number in by_number:
            raise InputError(f"{SHARES} names participant {number} ({roster.names[number]}) twice; remove one")
        by_number[number] = share
    return [by_number.get(number, 0) for number in range(len(roster.names))]


class Prepared:
    """A scenario with what the user's functions need of it."""

    def __init__(self, request: Request, behaviour: Behaviour) -> None:
        if behaviour.workload is not None:
            request = request.steered().after('workload.kind="stream"', "workload.payments_per_1000_seconds=0")
        setup = request.load()
        self.roster = Roster(setup.names())
        miners = list(behaviour.strategies_by_number(self.roster))
        if miners and not setup.attackers():
            further = ", ".join(f"{{participant = {who}}}" for who in miners[1:])
            request = request.then('attack.kind="selfish"', f"attack.attacker={miners[0]}", f"attacker=[{further}]")
            setup = request.load()
        self.request, self.setup, self.behaviour = request, setup, behaviour
        self._check(miners)

    def _check(self, miners: list[int]) -> None:
        if miners and not self.setup.has_mining_strategy():
            raise InputError('strategies cannot be combined with this attack; set attack.kind to "none" or "selfish"')
        for who in miners:
            if who not in self.setup.attackers():
                attackers = ", ".join(f"{each} ({self.roster.names[each]})" for each in self.setup.attackers())
                raise InputError(f"strategies names participant {who}, but the scenario's attackers are {attackers}; "
                                 f'set attack.attacker to {who}, or add it with the setting "attacker": [{{"participant": {who}}}]')
        if self.behaviour.fork_choice is not None or self.behaviour.workload is not None:
            self.need_ledger("a fork_choice or a workload")

    def need_ledger(self, what: str) -> None:
        if self.setup.is_relay():
            raise InputError(f'{what} needs whole participants, and these only relay blocks; use model = "ledger"')

    def callbacks(self) -> Callbacks:
        return Callbacks(self.behaviour, self.setup.seed(), self.roster)
