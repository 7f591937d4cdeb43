# SPDX-License-Identifier: Apache-2.0
"""What differs between the cells of a sweep and is no key of the scenario: networks, functions and their parameters."""
from __future__ import annotations

import functools
import inspect
import math
import numbers
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Union

from . import _core
from ._behaviour import Behaviour
from ._setup import Request
from ._values import is_truth, toml_of, wrong
from .errors import InputError

Label = Union[int, float, str]
"""What stands for a value in the plan and in the tables."""

_FUNCTIONS = ("strategies", "fork_choice", "workload")
_PARAMETER = "own."


@dataclass(frozen=True)
class Labelled:
    """The values of a key of the grid that the user has given by their labels."""

    values: Mapping[Any, Any]


def is_own(key: str) -> bool:
    return key == "network" or key in _FUNCTIONS or key.startswith(_PARAMETER)


def with_labelled(grid: Any) -> Any:
    """Tells dictionaries of labels from nested keys, such as {"network": {"subsidy": [1, 2]}}."""
    def has_labels(key: object, values: object) -> bool:
        if not isinstance(key, str) or not is_own(key) or not isinstance(values, Mapping):
            return False
        if key == "workload":
            return any(map(callable, values.values()))
        return not any(_core.is_scenario_key(f"{key}.{label}") for label in values)

    if not isinstance(grid, Mapping):
        return grid
    return {key: Labelled(values) if has_labels(key, values) else values for key, values in grid.items()}


def _label_of(key: str, value: object) -> Label:
    if value is None or is_truth(value) or isinstance(value, str) and value:
        return str(value)
    if isinstance(value, numbers.Integral):
        return int(value)
    if isinstance(value, numbers.Real) and math.isfinite(value):
        return float(value)
    raise wrong(f"a label of {key}", value,
                f'label each value with a number or a string, as in grid={{"{key}": {{"one": …, "other": …}}}}')


def _takes(function: Callable[..., Any], name: str) -> bool:
    """The first parameter is for what Bezant gives."""
    try:
        parameters = list(inspect.signature(function).parameters.values())[1:]
    except (TypeError, ValueError):
        return False
    return any(each.kind is each.VAR_KEYWORD or each.name == name for each in parameters)


def functions_of(behaviour: Behaviour) -> dict[str, Callable[..., Any]]:
    every: dict[str, Any] = {"fork_choice": behaviour.fork_choice, "workload": behaviour.workload}
    every.update((f"the strategy of {who}", strategy) for who, strategy in behaviour.strategies.items())
    return {name: function for name, function in every.items() if function is not None}


class Variants:
    """Gives each cell its network and its functions."""

    def __init__(self, arguments: dict[str, Any]) -> None:
        """`arguments` has the network and the functions that are given for all cells, or None."""
        self._arguments = arguments
        self._common = self._behaviour_with({})
        self._values: dict[str, dict[Label, Any]] = {}
        self._requests: dict[Label | None, Request] = {}

    def _behaviour_with(self, values: Mapping[str, Any]) -> Behaviour:
        return Behaviour.checked(*(values.get(key, self._arguments[key]) for key in _FUNCTIONS))

    def add(self, key: str, value: object, label: object) -> str:
        """Notes a value of a key, and returns its label as a plan writes it."""
        if self._arguments.get(key) is not None:
            raise InputError(f"{key} is given as an argument, and also differs between cells; remove one")
        plain = _label_of(key, label)
        self._values.setdefault(key, {})[plain] = value
        return repr(plain) if isinstance(plain, float) else toml_of(key, plain)

    def prepare(self, scenario: object, keys: list[str]) -> str:
        """Checks all values, and returns the scenario as a plan names it. `keys` are those that the user sets."""
        self._requests[None] = Request.of(scenario, self._arguments["network"], keys)
        for label, network in self._values.get("network", {}).items():
            try:
                self._requests[label] = Request.of(scenario, network, keys)
            except InputError as error:
                raise InputError(f"the network {label!r}: {error}") from None
        behaviours = [self._behaviour_with({key: value}) for key in _FUNCTIONS for value in self._values.get(key, {}).values()]
        functions = [function for each in (self._common, *behaviours) for function in functions_of(each).values()]
        for key in self._values:
            name = key.removeprefix(_PARAMETER)
            if name != key and not any(_takes(function, name) for function in functions):
                raise InputError(f"no function takes {key}; give a strategy, fork_choice or workload the parameter {name}, "
                                 "after its first one")
        return self._requests[None].scenario

    def of_cell(self, labels: Mapping[str, Label]) -> tuple[Request, Behaviour]:
        values = {key: self._values[key][label] for key, label in labels.items()}
        parameters = {key.removeprefix(_PARAMETER): value for key, value in values.items() if key.startswith(_PARAMETER)}

        def bound(function: Any) -> Any:
            taken = {name: value for name, value in parameters.items() if _takes(function, name)}
            return functools.partial(function, **taken) if taken else function

        plain = self._behaviour_with(values)
        strategies = {who: bound(strategy) for who, strategy in plain.strategies.items()}
        return self._requests[labels.get("network")], Behaviour(strategies, bound(plain.fork_choice), bound(plain.workload))
