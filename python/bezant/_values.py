# SPDX-License-Identifier: Apache-2.0
"""Python's values as Bezant reads them: settings, amounts and durations."""
from __future__ import annotations

import json
import math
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
from .errors import InputError, warn

UNITS_PER_BZT = 100_000_000
"""Summaries and tables count money in whole units, of which one BZT has so many."""

Amount = Union[int, float, str, Decimal]
Span = Union[int, float, str, timedelta]
Settings = Mapping[str, Any]

SHARES = "mining.shares"
"""The key whose values belong to participants, and may have these as labels."""

_SPAN_MAX = timedelta(days=3_650)
_MICROSECOND = timedelta(microseconds=1)
_NESTING_MAX = 8
_KEY_TYPES = _core.key_types()
_RATE_OR_SIZE = re.compile(r"_bps$|hash_rate$|hashes_per|bytes|_seconds$")
"""The keys whose whole numbers measure something, and do not count or name it."""


def wrong(name: str, value: object, advice: str) -> InputError:
    """Returns the error of an argument."""
    value = _scalar_of(value)
    is_huge = isinstance(value, int) and value.bit_length() > 1_000  # Python refuses to print it
    return InputError(f"{name} is {'a huge number' if is_huge else value if is_number(value) else reprlib.repr(value)}; {advice}")


def _scalar_of(value: Any) -> Any:
    """Returns the content of an array of NumPy without dimensions, and any other value as it is."""
    return value[()] if type(value).__name__ == "ndarray" and value.ndim == 0 else value


def _float_of(number: Any) -> float:
    """A float32 of 0.1 counts as 0.1, which is how it prints."""
    is_short = type(number).__name__ in ("float16", "float32") and not float(number).is_integer()
    return float(str(number) if is_short else number)


def without_noise(value: Any, decimals: int = 0) -> Any:
    """Rounds a float that has more decimals only by the errors of arithmetic, such as 0.1 + 0.2 or 10 ** math.log10(300).

    Returns an int for a whole float, and what is no float as it is.
    """
    value = _scalar_of(value)
    if not is_number(value) or isinstance(value, (numbers.Rational, Decimal)) or not abs(float(value)) < 2**63:
        return value
    number = _float_of(value)
    if math.isclose(number, rounded := round(number, decimals), rel_tol=1e-14, abs_tol=1e-11):
        number = rounded
    return int(number) if number.is_integer() else number


def encodable(name: str, text: str) -> str:
    """Returns a string that can be written as UTF-8, and refuses any other."""
    if re.search("[\0\ud800-\udfff]", text):
        raise wrong(name, text, "leave out null characters and what is not Unicode")
    return text


def whole_number(name: str, value: object, low: int, high: int) -> int:
    number = without_noise(value)
    if not is_number(number) or not isinstance(number, numbers.Integral) or not low <= int(number) <= high:
        raise wrong(name, value, f"give a whole number from {low} to {high}")
    return int(number)


def is_truth(value: object) -> bool:
    """Whether it is True or False, of Python or of NumPy."""
    return type(_scalar_of(value)).__name__ in ("bool", "bool_")


def is_number(value: object) -> bool:
    if isinstance(value, Decimal):
        return value.is_finite()
    return isinstance(value, numbers.Real) and not isinstance(value, bool) and type(value).__name__ != "timedelta64"


def timedelta_of(value: Any) -> timedelta | None:
    """Returns a duration of Python, NumPy or pandas to the nearest microsecond, and None for any other value."""
    value = value.to_timedelta64() if type(value).__name__ == "Timedelta" else _scalar_of(value)
    if type(value).__name__ == "timedelta64":
        half_a_microsecond = type(value)(500, "ns")
        value = (value + half_a_microsecond if value.dtype == half_a_microsecond.dtype else value).astype("timedelta64[us]").item()
    return value if isinstance(value, timedelta) else None


def text_of(value: object) -> str:
    """Returns a value as a file writes it."""
    span = timedelta_of(value)
    return str(value) if span is None else f"{span // _MICROSECOND} us"


def measure_of(name: str, value: Any) -> float | None:
    """Returns None for None, NaN and pandas.NA."""
    value = _scalar_of(value)
    is_nan = value.is_nan() if isinstance(value, Decimal) else is_number(value) and value != value
    if value is None or is_nan or type(value).__name__ == "NAType":
        return None
    if not is_truth(value) and not (is_number(value) and -1e300 < value < 1e300):
        raise wrong(name, value, "return a finite number, or None if the run has none")
    return float(value)


def share_of(name: str, value: Any) -> float:
    share = without_noise(value)
    if not is_number(share) or not 0 <= share <= 1:
        raise wrong(name, value, "give a number from 0 to 1")
    return float(share)


def miners_share_of(value: Any) -> float:
    share = without_noise(value)
    if not is_number(share) or not 0 <= share < 1 or float(share) >= 0.5:
        raise wrong("share", value, "give a number from 0 to less than 0.5")
    return float(share)


def is_list(value: object) -> bool:
    """Whether it is a collection with an order. An array of NumPy without dimensions is a number."""
    return isinstance(value, Iterable) and not isinstance(value, (str, bytes, Mapping, Set)) and getattr(value, "ndim", 1) > 0


def is_labelled(value: Any) -> bool:
    """Whether it is a dictionary, or a Series whose labels are not just its positions."""
    return isinstance(value, Mapping) or type(value).__name__ == "Series" and list(value.index) != list(range(len(value)))


def toml_of(name: str, value: Any, depth: int = 0) -> str:
    """Returns a value as TOML writes it. If `name` is a key of scenarios, a number is rounded as its type asks."""
    value = _scalar_of(value)
    if depth > _NESTING_MAX:
        raise InputError(f"{name} has lists or dictionaries in more than {_NESTING_MAX} levels; no key takes that")
    if value is None:
        return '"none"'
    if isinstance(value, (str, os.PathLike)):
        return json.dumps(encodable(name, os.fsdecode(value)), ensure_ascii=False).replace("\x7f", "\\u007f")
    if is_truth(value):
        return "true" if value else "false"
    if timedelta_of(value) is not None:
        return f'"{text_of(value)}"'
    if isinstance(value, numbers.Integral):
        return str(whole_number(name, value, -2**63, 2**63 - 1))
    if isinstance(value, (numbers.Real, Decimal)):
        return _toml_of_fraction(_fitted(name, value))
    if name == SHARES and is_labelled(value):
        raise wrong(name, dict(value), "a sweep takes no labels here; give a list in the order of the participants")
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{toml_of(name, str(key))} = {toml_of(f'{name}.{key}', value[key], depth + 1)}"
                               for key in value) + "}"
    if is_list(value) and hasattr(value, "__len__"):
        return "[" + ", ".join(toml_of(name, item, depth + 1) for item in value) + "]"
    raise wrong(name, value, "give a number, a string, a timedelta, a list or a dictionary")


def _fitted(key: str, value: Any) -> Any:
    """Returns a number as this key takes it. Warns if the run's value differs by more than 1 %."""
    kind = _KEY_TYPES.get(key, "")
    number = without_noise(value, 8 if kind == "amount in BZT" else 0)
    if not is_number(number) or not 0 < number < 2**53:
        return number
    if kind.startswith("whole number") and _RATE_OR_SIZE.search(key):
        used = fitted = round(number)
    elif kind == "duration":
        used = fitted = round(number, 6)
    elif kind in ("share", "factor"):  # The simulator rounds these itself.
        used, fitted = round(number, 6), number
    else:
        return number
    if abs(used - number) * 100 > number:
        warn(f"{key} is {value}, which is rounded to {used}")
    return fitted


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
        is_table = isinstance(value, Mapping) and prefix + key != SHARES
        found = flattened(name, value, f"{prefix}{key}.") if is_table else {prefix + key: value}
        for twice in flat.keys() & found.keys():
            raise InputError(f"{name} has the key {twice} twice; remove one")
        flat.update(found)
    return flat


def units_of(name: str, amount: object) -> int:
    """Returns an amount of BZT in units. A float counts as the digits with which Python prints it, without noise."""
    units = None
    amount = without_noise(amount, 8)
    if isinstance(amount, str):
        units = _core.units_of(encodable(name, amount))
    elif isinstance(amount, Fraction):
        scaled = amount * UNITS_PER_BZT
        if scaled.denominator == 1 and 0 <= scaled < 2**64:
            units = _core.units_of(f"{bezants_of(int(scaled)):f}")
    elif is_number(amount):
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
    span = without_noise(span)
    if isinstance(span, str):
        count = _core.microseconds_of(encodable(name, span))
    elif (delta := timedelta_of(span)) is not None:
        count = delta // _MICROSECOND
    elif is_number(span) and 0 <= span < 1e12:
        count = round(float(span) * 1e6)
    if count is None or not 0 <= count <= _SPAN_MAX // _MICROSECOND:
        raise wrong(name, span, 'give a duration from 0 to 3650 d: seconds, a timedelta, or a string such as "30 s" or "2 h"')
    return count
