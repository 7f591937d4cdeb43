# SPDX-License-Identifier: Apache-2.0
"""Python's values as Bezant reads them: settings, amounts and durations."""
from __future__ import annotations

import json
import numbers
import os
import re
import reprlib
from collections.abc import Iterable, Mapping, Set
from datetime import timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Any, Union

from . import _core
from .errors import InputError

UNITS_PER_BZT = 100_000_000
"""Summaries and tables count money in whole units, of which one BZT has so many."""

Amount = Union[int, float, str, Decimal]
Span = Union[int, float, str, timedelta]
Settings = Mapping[str, Any]

_SPAN_MAX = timedelta(days=3_650)
_MICROSECOND = timedelta(microseconds=1)
_NESTING_MAX = 8


def wrong(name: str, value: object, advice: str) -> InputError:
    """Returns the error of an argument."""
    is_huge = isinstance(value, int) and value.bit_length() > 1_000  # Python refuses to print it
    return InputError(f"{name} is {'a huge number' if is_huge else reprlib.repr(value)}; {advice}")


def encodable(name: str, text: str) -> str:
    """Returns a string that can be written as UTF-8, and refuses any other."""
    if re.search("[\0\ud800-\udfff]", text):
        raise wrong(name, text, "leave out null characters and what is not Unicode")
    return text


def whole_number(name: str, value: object, low: int, high: int) -> int:
    if not _is_number(value) or not isinstance(value, numbers.Integral) or not low <= int(value) <= high:
        raise wrong(name, value, f"give a whole number from {low} to {high}")
    return int(value)


def is_truth(value: object) -> bool:
    """Whether it is True or False, of Python or of NumPy."""
    return type(value).__name__ in ("bool", "bool_")


def _is_number(value: object) -> bool:
    if isinstance(value, Decimal):
        return value.is_finite()
    return isinstance(value, numbers.Real) and not isinstance(value, bool) and type(value).__name__ != "timedelta64"


def _timedelta_of(value: Any) -> timedelta | None:
    """NumPy's durations pass for whole numbers, whatever their unit."""
    if type(value).__name__ == "timedelta64":
        value = value.astype("timedelta64[us]").item()
    return value if isinstance(value, timedelta) else None


def text_of(value: object) -> str:
    """Returns a value as a file writes it."""
    span = _timedelta_of(value)
    return str(value) if span is None else f"{span // _MICROSECOND} us"


def measure_of(name: str, value: Any) -> float | None:
    """Returns None for None, NaN and pandas.NA."""
    is_nan = value.is_nan() if isinstance(value, Decimal) else _is_number(value) and value != value
    if value is None or is_nan or type(value).__name__ == "NAType":
        return None
    if not is_truth(value) and not (_is_number(value) and -1e300 < value < 1e300):
        raise wrong(name, value, "return a finite number, or None if the run has none")
    return float(value)


def share_of(name: str, value: Any) -> float:
    if not _is_number(value) or not 0 <= value <= 1:
        raise wrong(name, value, "give a number from 0 to 1")
    return float(value)


def miners_share_of(value: Any) -> float:
    if not _is_number(value) or not 0 <= value < 1 or float(value) >= 0.5:
        raise wrong("share", value, "give a number from 0 to less than 0.5")
    return float(value)


def is_list(value: object) -> bool:
    """Whether it is a collection with an order. An array of NumPy without dimensions is a number."""
    return isinstance(value, Iterable) and not isinstance(value, (str, bytes, Mapping, Set)) and getattr(value, "ndim", 1) > 0


def toml_of(name: str, value: Any, depth: int = 0) -> str:
    """Returns a value as TOML writes it."""
    if depth > _NESTING_MAX:
        raise InputError(f"{name} has lists or dictionaries in more than {_NESTING_MAX} levels; no key takes that")
    if value is None:
        return '"none"'
    if isinstance(value, (str, os.PathLike)):
        return json.dumps(encodable(name, os.fsdecode(value)), ensure_ascii=False).replace("\x7f", "\\u007f")
    if is_truth(value):
        return "true" if value else "false"
    if _timedelta_of(value) is not None:
        return f'"{text_of(value)}"'
    if isinstance(value, numbers.Integral):
        return str(whole_number(name, value, -2**63, 2**63 - 1))
    if isinstance(value, (numbers.Real, Decimal)):
        return _toml_of_fraction(value)
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{toml_of(name, str(key))} = {toml_of(name, value[key], depth + 1)}" for key in value) + "}"
    if is_list(value) and hasattr(value, "__len__"):
        return "[" + ", ".join(toml_of(name, item, depth + 1) for item in value) + "]"
    raise wrong(name, value, "give a number, a string, a timedelta, a list or a dictionary")


def _toml_of_fraction(value: Any) -> str:
    """TOML reads numbers as floats. So an amount with more digits than a float has becomes a string."""
    if isinstance(value, Decimal) and (not value.is_finite() or Decimal(repr(float(value))) != value):
        return f'"{value}"'
    number = float(value)
    return str(int(number)) if number.is_integer() and abs(number) < 2**63 else repr(number)


def flattened(name: str, settings: object, prefix: str = "") -> dict[str, Any]:
    """Returns settings by their whole keys: {"link": {"loss": 0}} becomes {"link.loss": 0}."""
    if settings is None:
        return {}
    if not isinstance(settings, Mapping) or prefix.count(".") > _NESTING_MAX:
        raise wrong(name, settings, 'give a dictionary such as {"workload.rounds": 3}')
    flat: dict[str, Any] = {}
    for key, value in settings.items():
        if not isinstance(key, str) or not re.fullmatch(r"[\w-]+(\.[\w-]+)*", key, re.ASCII):
            raise wrong(f"a key of {name}", key, 'give a key of scenarios, such as "workload.rounds"')
        found = flattened(name, value, f"{prefix}{key}.") if isinstance(value, Mapping) else {prefix + key: value}
        for twice in flat.keys() & found.keys():
            raise InputError(f"{name} has the key {twice} twice; remove one")
        flat.update(found)
    return flat


def units_of(name: str, amount: object) -> int:
    """Returns an amount of BZT in units. A float counts as the digits with which Python prints it."""
    units = None
    if isinstance(amount, str):
        units = _core.units_of(encodable(name, amount))
    elif isinstance(amount, Fraction):
        scaled = amount * UNITS_PER_BZT
        if scaled.denominator == 1 and 0 <= scaled < 2**64:
            units = _core.units_of(f"{bezants_of(int(scaled)):f}")
    elif _is_number(amount):
        exact = amount if isinstance(amount, Decimal) else Decimal(toml_of(name, amount))
        if exact.is_finite() and (exact == 0 or abs(exact.adjusted()) < 20):
            digits = f"{exact:f}" if exact else "0"
            units = _core.units_of(digits.rstrip("0").rstrip(".") if "." in digits else digits)
    if units is None:
        raise wrong(name, amount, "give an amount of BZT with at most eight decimals, such as 2.5 or round(x, 8)")
    return units


def bezants_of(units: int) -> Decimal:
    """Returns units as BZT, exactly, whatever the precision of the decimal context is."""
    whole, part = divmod(units, UNITS_PER_BZT)
    return Decimal(f"{whole}.{f'{part:08}'.rstrip('0'):0<2}")


def microseconds_of(name: str, span: Any) -> int:
    """Returns a string with a unit, a timedelta or a number of seconds in microseconds. A number is rounded."""
    count = None
    if isinstance(span, str):
        count = _core.microseconds_of(encodable(name, span))
    elif (delta := _timedelta_of(span)) is not None:
        count = delta // _MICROSECOND
    elif _is_number(span) and 0 <= span < 1e12:
        count = round(float(span) * 1e6)
    if count is None or not 0 <= count <= _SPAN_MAX // _MICROSECOND:
        raise wrong(name, span, 'give a duration from 0 to 3650 d: seconds, a timedelta, or a string such as "30 s" or "2 h"')
    return count
