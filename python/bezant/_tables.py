# SPDX-License-Identifier: Apache-2.0
"""Bezant's tables as DataFrames. docs/output.md explains the columns."""
from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import pandas

_TEXTS = ("hash", "payment", "kind")
_TRUTHS = ("main_chain", "valid", "attacker", "undone")
_FRACTIONS = ("difficulty", "hash_share", "revenue_share", "revenue_per_hour")
# Whole numbers that may be missing. pandas would read them as floats, which have too few digits for amounts.
_WITH_GAPS = {
    "blocks": ("parent", "published_us", "round", "proposer"),
    "votes": ("block",),
    "payments": ("payer", "payee", "amount", "fee", "made_us", "block", "height", "confirmation_us", "finality_us"),
    "arrivals": ("block",),
}


def frame_of(name: str, text: bytes, names: list[str]) -> pandas.DataFrame:
    import pandas

    with_gaps = _WITH_GAPS.get(name, ())
    types: dict[str, Any] = {**dict.fromkeys(_TEXTS + with_gaps + ("name",), str), **dict.fromkeys(_FRACTIONS, float)}
    frame = pandas.read_csv(io.BytesIO(text), dtype=types, float_precision="round_trip")
    for column in frame.columns:
        if column in with_gaps:
            frame[column] = _whole_numbers(frame[column])
        elif column in _TRUTHS:
            frame[column] = frame[column].astype(bool)
        elif column == "name":  # the file has them as a spreadsheet needs them
            frame[column] = names
        elif frame.empty and column not in types:
            frame[column] = frame[column].astype("int64")
    return frame


def _whole_numbers(texts: pandas.Series) -> Any:
    import numpy
    import pandas

    numbers = [int(text) for text in texts.fillna("0")]
    kind = numpy.int64 if max(numbers, default=0) < 2**63 else numpy.uint64
    return pandas.arrays.IntegerArray(numpy.array(numbers, dtype=kind), texts.isna().to_numpy(dtype=bool, copy=True))
