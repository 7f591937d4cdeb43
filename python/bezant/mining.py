# SPDX-License-Identifier: Apache-2.0
"""The environment "bezant/Mining-v0" of Gymnasium, in which an agent is a miner that may keep its blocks secret."""
from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

import gymnasium
import numpy

from . import _core
from ._behaviour import ACTIONS, RaceFields
from ._played_race import PlayedRace
from ._setup import Request
from ._values import Settings, flattened, miners_share_of, share_of, whole_number, wrong
from .errors import InputError, warn

__all__ = ["ACTIONS", "MiningEnv"]

_ADOPT, _OVERRIDE, _MATCH, _WAIT = range(len(ACTIONS))
_KEYS = {"share": "attack.hash_share", "gamma": "attack.gamma", "blocks": "workload.blocks"}
_MASKS = [numpy.array([bits >> action & 1 for action in range(len(ACTIONS))], dtype=numpy.int8) for bits in range(16)]


def _action_or_fallback(action: int, possible: int) -> int:
    """Returns the action if its bit is set in `possible`, and otherwise the possible action with the highest number.

    That is "wait", except at `race_max`, where only the action that ends the race is possible.
    """
    return action if possible & (1 << action) else possible.bit_length() - 1


class _Terms:
    """What an episode is played under. MiningEnv explains the arguments."""

    def __init__(self, share: object, gamma: object, scenario: object, network: object, settings: Settings | None,
                 blocks: object, baseline: object) -> None:
        self.blocks = 10_000 if blocks is None else whole_number("blocks", blocks, 1, 10**9)
        self._share = miners_share_of(0.35 if share is None else share)
        self._gamma = share_of("gamma", 0.5 if gamma is None else gamma)
        self.request: Request | None = None
        if scenario is not None:
            self._choose(scenario, network, settings, {"share": share, "gamma": gamma, "blocks": blocks})
        elif network is not None or settings is not None:
            raise InputError('network and settings need a scenario; add scenario="selfish"')
        self.baseline = self._share if baseline is None else share_of("baseline", baseline)

    def _choose(self, scenario: object, network: object, settings: Settings | None, arguments: dict[str, Any]) -> None:
        keys = flattened("settings", settings)
        for name, value in arguments.items():
            if value is not None and keys.setdefault(_KEYS[name], value) is not value:
                raise InputError(f"{_KEYS[name]} is given in settings and as an argument; remove one")
        if "seed" in keys:
            raise InputError("settings has a seed; give it to reset")
        request = Request.of_run(scenario, None, network, keys)
        if not request.load().has_mining_strategy():
            request = request.after('attack.kind="selfish"')
        setup = request.load()
        if not setup.has_mining_strategy():
            raise InputError("the agent is the attacker; remove attack.kind from settings")
        warn(*setup.warnings())
        self.request, self._miner, self._share = request, setup.attackers()[0], setup.attackers_share()

    def races_of(self, seed: int) -> _core.IdealRace | PlayedRace:
        if self.request is None:
            return _core.IdealRace(self._share, self._gamma, seed)
        return PlayedRace(self.request.then(f"seed={seed}"), self._miner)


class MiningEnv(gymnasium.Env):  # type: ignore[misc]
    """One step is one decision: after each block that the agent finds, or hears of.

    Observation: [ours, theirs, fork], as in Race. Fork is 0 for "irrelevant", 1 for "relevant", and 2 for "active".
    Action: 0 adopt, 1 override, 2 match, 3 wait. One that is not possible counts as wait; where a race has reached
        `race_max`, as the one that ends it.
    Reward: the agent's blocks that were settled, less `baseline` times all blocks that were settled.
    Info: "won" and "settled" count both since the start, so their ratio is the revenue. "action_mask" has 1 for each
        possible action.

    Args:
        share: The agent's share of the hash rate. By default it is the scenario's, or 0.35.
        gamma: The share of the others that mines on its block in a tie. By default it is the scenario's; without one, 0.5.
        scenario: Without one, messages take no time. With one, the agent is its attacker, and each episode is a run.
        network, settings: As for `simulate`.
        blocks: An episode is truncated after so many blocks. By default it is the scenario's length; without one, 10,000.
        race_max: When a branch is this long, the agent must end the race unless it is a tie.
        baseline: The revenue at which the rewards add up to 0. By default it is the share.
        render_mode: Only None.
    """

    metadata: dict[str, Any] = {"render_modes": []}

    def __init__(self, share: float | None = None, gamma: float | None = None, scenario: str | os.PathLike[str] | None = None,
                 network: Any = None, settings: Settings | None = None, blocks: int | None = None, race_max: int = 20,
                 baseline: float | None = None, render_mode: None = None) -> None:
        if render_mode is not None:
            raise wrong("render_mode", render_mode, "this environment draws nothing; give None")
        self._race_max = whole_number("race_max", race_max, 1, 1_000)
        self._arguments: dict[str, Any] = {"share": share, "gamma": gamma, "scenario": scenario, "network": network,
                                           "settings": settings, "blocks": blocks, "baseline": baseline}
        self._usual_terms = self._terms = _Terms(**self._arguments)
        self.observation_space = gymnasium.spaces.MultiDiscrete([self._race_max + 2, self._race_max + 2, 3])
        self.action_space = gymnasium.spaces.Discrete(len(ACTIONS))
        self._races: _core.IdealRace | PlayedRace | None = None
        self._possible = self._settled = self._won = self._steps = 0

    def reset(self, *, seed: int | None = None, options: dict[str, Any] | None = None) -> tuple[Any, dict[str, Any]]:
        """Begins an episode. With a scenario and a seed, it is the run with that seed.

        `options` replaces arguments of the environment for this episode, such as {"share": 0.2}; all but `race_max`.
        """
        seed = None if seed is None else whole_number("seed", seed, 0, 2**128 - 1)
        terms = self._usual_terms if options is None else self._terms_with(options)
        super().reset(seed=seed)
        self.close()
        run_seed = int(self.np_random.integers(2**62)) if seed is None else seed % 2**63
        self._terms, self._races, self._steps = terms, terms.races_of(run_seed), 0
        return self._see(self._races.race())

    def _terms_with(self, options: object) -> _Terms:
        if not isinstance(options, Mapping):
            raise wrong("options", options, 'give a dictionary such as {"share": 0.2}')
        for name in options:
            if name not in self._arguments:
                raise wrong("a key of options", name, f"give one of {', '.join(self._arguments)}")
        if not options:
            return self._usual_terms
        arguments = dict(self._arguments)
        if arguments["settings"] is not None:
            replaced = {key for name, key in _KEYS.items() if name in options}
            arguments["settings"] = {key: value for key, value in flattened("settings", arguments["settings"]).items()
                                     if key not in replaced}
        return _Terms(**{**arguments, **options})

    def step(self, action: int) -> tuple[Any, float, bool, bool, dict[str, Any]]:
        """Takes an action, and goes on until the next block."""
        if self._races is None or not self._possible:
            raise InputError("no episode is under way; call reset")
        if type(action) is not int or not 0 <= action < len(ACTIONS):
            action = whole_number("action", action, 0, len(ACTIONS) - 1)
        action = _action_or_fallback(action, self._possible)
        won, settled = self._won, self._settled
        observation, info = self._see(self._races.act(action))
        self._steps += 1
        is_over = self._steps >= self._terms.blocks if self._terms.request is None else not self._possible
        return observation, self._won - won - self._terms.baseline * (self._settled - settled), False, is_over, info

    def _see(self, race: RaceFields) -> tuple[Any, dict[str, Any]]:
        ours, theirs, fork, self._settled, self._won, self._possible = race
        if ours != theirs and max(ours, theirs) >= self._race_max:
            self._possible = 1 << (_OVERRIDE if ours > theirs else _ADOPT)
        limit = self._race_max + 1
        observation = numpy.array((min(ours, limit), min(theirs, limit), fork), dtype=numpy.int64)
        return observation, {"won": self._won, "settled": self._settled, "action_mask": _MASKS[self._possible].copy()}

    def close(self) -> None:
        """Ends the episode's simulation."""
        if isinstance(self._races, PlayedRace):
            self._races.close()
        self._races = None
