# SPDX-License-Identifier: Apache-2.0
"""A square matrix of latencies in milliseconds as a network."""
from __future__ import annotations

from collections.abc import Sequence
from typing import Any
from xml.sax.saxutils import quoteattr

from ._values import is_list, is_number, is_truth, timedelta_of, wrong
from .errors import InputError, warn

_LINK_FIELDS_MAX = 4
"""A link has two ends, a latency and a bandwidth. So a square with more columns is no list of links."""

_HEAD = ('<graphml xmlns="http://graphml.graphdrawing.org/xmlns">'
         '<key id="ms" for="edge" attr.name="latency_ms" attr.type="double"/><graph edgedefault="undirected">')


def is_matrix(rows: Sequence[Any]) -> bool:
    """Whether the rows are a matrix, and not a list of links. A small matrix is told by its empty diagonal."""
    count = len(rows)
    if count < 2 or not all(is_list(row) and hasattr(row, "__len__") and len(row) == count for row in rows):
        return False
    if count > _LINK_FIELDS_MAX:
        return True
    cells = [[_milliseconds_of(cell) for cell in row] for row in rows]
    if any(None in row or row[number] != 0 for number, row in enumerate(cells)):
        return False
    # Three links with latencies may have zeros there too. They are tuples, and hardly symmetric.
    pairs = [(cells[one][other], cells[other][one]) for one in range(count) for other in range(one + 1, count)]
    is_one_half = not any(there for there, _ in pairs) or not any(back for _, back in pairs)
    could_be_links = count == 2 or all(isinstance(row, tuple) for row in rows)
    return all(there == back for there, back in pairs) or (count > 2 and is_one_half) or not could_be_links


def graphml_of_matrix(rows: Sequence[Any], names: list[str]) -> str:
    """Returns the network in which each name has a row and a column. An edge list could not keep their order."""
    cells = [[_checked(cell, one, other) for other, cell in zip(names, row)] for one, row in zip(names, rows)]
    _warn_of_asymmetry(cells, names)
    has_latencies = not all(is_truth(cell) for row in rows for cell in row)
    if has_latencies and {cell for row in cells for cell in row} == {0, 1}:
        warn("network is a matrix of 0 and 1, so each link has a latency of 1 ms; "
             "for the scenario's latencies give True and False, as matrix > 0 does")
    ids = [quoteattr(name) for name in names]
    lines = [_HEAD, *(f"<node id={each}/>" for each in ids)]
    for one, row in enumerate(cells):
        for other in range(one, len(row)):
            there, back = row[other], cells[other][one]
            if there or back:
                latency = f'<data key="ms">{(there + back) / 2 if there and back else there or back}</data>'
                lines.append(f"<edge source={ids[one]} target={ids[other]}>{latency if has_latencies else ''}</edge>")
    return "\n".join([*lines, "</graph></graphml>"])


def _milliseconds_of(cell: Any) -> float | None:
    """Returns 0 where there is no link, and None for what is no latency."""
    if isinstance(cell, float) or is_number(cell) or is_truth(cell):
        return None if cell < 0 else float(cell) if cell < 1e300 else 0
    if (span := timedelta_of(cell)) is not None:
        return _milliseconds_of(span.total_seconds() * 1_000)
    return 0 if cell is None or str(cell) in ("<NA>", "NaT") else None


def _checked(cell: object, one: str, other: str) -> float:
    milliseconds = _milliseconds_of(cell)
    if milliseconds is None:
        raise wrong(f"the latency from {one} to {other} in network", cell, "give milliseconds, or 0, NaN or inf for no link")
    return milliseconds


def _warn_of_asymmetry(cells: list[list[float]], names: list[str]) -> None:
    """One half of a matrix may be empty."""
    pairs = [(one, other) for one, row in enumerate(cells) for other in range(one + 1, len(row))]
    if not any(cells[one][other] for one, other in pairs) or not any(cells[other][one] for one, other in pairs):
        return
    differing = [(one, other) for one, other in pairs if abs(cells[one][other] - cells[other][one]) > 1e-6]
    if differing:
        one, other = differing[0]
        warn(f"network is not symmetric in {len(differing)} of {len(pairs)} pairs; a link has the mean of its directions, or the "
             f"one that is given; the first has {cells[one][other]:g} from {names[one]} to {names[other]}, "
             f"and {cells[other][one]:g} back")


def graphml_of_frame(frame: Any) -> str | None:
    """Returns the network of a square DataFrame whose rows and columns have the same labels; None for a table of links."""
    names, titles = [str(label) for label in frame.index], [str(label) for label in frame.columns]
    if len(names) != len(titles):
        return None
    rows = frame.to_numpy(dtype=object)
    if sorted(names) == sorted(titles) and len(set(names)) == len(names):
        places = {title: place for place, title in enumerate(titles)}
        rows = rows[:, [places[name] for name in names]]
        has_names = list(frame.columns) != list(range(len(names)))
        return graphml_of_matrix(rows, names) if has_names or is_matrix(rows) else None
    if "source" in titles or not is_matrix(rows) or any(_milliseconds_of(row[number]) != 0 for number, row in enumerate(rows)):
        return None
    raise InputError(f"network is a matrix whose rows are {', '.join(names[:5])} and whose columns are {', '.join(titles[:5])}; "
                     "give both the same labels, each once")
