# SPDX-License-Identifier: Apache-2.0
"""Many runs, with different settings and seeds."""
from __future__ import annotations

import itertools
import numbers
import os
import re
import tempfile
import threading
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Literal, Optional, Union

from . import _core
from ._behaviour import ForkChoice, Strategy, Workload
from ._fingerprint import fingerprint_of
from ._run import Run, Running
from ._setup import Prepared
from ._values import Settings, flattened, is_list, measure_of, toml_of, whole_number, wrong
from ._variants import Label, Labelled, Variants, functions_of, is_own, with_labelled
from ._waiting import ProgressBar, in_background
from .errors import InputError, warn

if TYPE_CHECKING:
    import pandas

Measure = Callable[[Run], Optional[float]]
Measures = Iterable[Union[str, Measure, Mapping[str, Measure]]]

_SEEDS_MAX = 1_000_000

# By folder. After Ctrl+C a sweep holds its lock until the functions that it has called return.
_turns: dict[str, threading.Lock] = {}


class _Stopped(Exception):
    """Ends the runs of a sweep whose caller has left."""


class Runner:
    """Loads and does the runs that the compiled module asks for. Several threads call it."""

    def __init__(self, variants: Variants, measures: dict[str, Measure]) -> None:
        self._variants, self._measures = variants, measures
        self._is_stopped = False
        self.progress = (0, 0)
        self.first_warning = ""
        self._is_kept = False
        self._fingerprints: dict[str, str] = {}

    def sweep(self, plan: str, folder: str, threads: int | None, is_kept: bool) -> list[str]:
        """Returns the warnings."""
        self._is_kept = is_kept
        with _turns.setdefault(folder, threading.Lock()) if is_kept else threading.Lock():
            return _core.sweep(plan, list(self._measures), os.fsencode(folder), threads, self)

    def fingerprint(self, labels: dict[str, Label]) -> str:
        """Returns a hash of a cell's functions, as they were before the first run; empty if it has none or is not kept."""
        cell = repr(labels)
        if cell not in self._fingerprints:
            functions = functions_of(self._variants.of_cell(labels)[1]) | self._measures
            own = sorted((key, label) for key, label in labels.items() if key != "network")  # an object may hide its state
            self._fingerprints[cell] = fingerprint_of((sorted(functions.items()), own)) if functions and self._is_kept else ""
        return self._fingerprints[cell]

    def stop(self) -> None:
        self._is_stopped = True

    def _check_stop(self, *_: object) -> None:
        if self._is_stopped:
            raise _Stopped

    def report(self, done: int, total: int) -> None:
        self.progress = (done, total)

    def load(self, settings: list[str], seed: int, labels: dict[str, Label]) -> Prepared | str:
        """Returns the message of the error if the run cannot be loaded."""
        self._check_stop()
        request, behaviour = self._variants.of_cell(labels)
        try:
            return Prepared(request.then(*settings, f"seed={seed}"), behaviour)
        except InputError as error:
            return str(error)

    def run(self, prepared: Prepared) -> tuple[_core.Simulation, list[tuple[str, float]]]:
        try:
            running = Running(prepared, tables=bool(self._measures), messages=False)
            running.simulation.finish(self._check_stop)
            for warning in running.warnings():
                self.first_warning = self.first_warning or f"with seed {prepared.setup.seed()}, {warning}"
            is_measured = self._measures and not running.simulation.error()
            return running.simulation, self._measured(Run(running.simulation, prepared)) if is_measured else []
        except BaseException as error:
            if hasattr(error, "add_note"):
                with suppress(AttributeError):  # it may be frozen
                    error.add_note(f"in the run with {', '.join(prepared.request.settings)}")
            raise

    def _measured(self, run: Run) -> list[tuple[str, float]]:
        values = [(name, measure_of(f"the measure {name}", measure(run))) for name, measure in self._measures.items()]
        return [(name, value) for name, value in values if value is not None]


def _split(measures: Any) -> tuple[list[str], dict[str, Measure]]:
    """Returns the names of built-in measures, and the user's functions by the names of their columns."""
    names: list[str] = []
    own: dict[str, Measure] = {}
    for item in measures if is_list(measures) else [] if measures is None else [measures]:
        if isinstance(item, str):
            names.append(item)
            continue
        for name, function in item.items() if isinstance(item, Mapping) else [(getattr(item, "__name__", ""), item)]:
            if not callable(function) or not re.fullmatch(r"[A-Za-z_]\w*", str(name), re.ASCII):
                raise wrong("a measure", item, 'give the name of a built-in one, a function with a name, or {"name": function}; '
                            "a name has only ASCII letters, digits and underscores")
            if f"own.{name}".lower() in map(str.lower, own):
                raise InputError(f"two measures have the name {name}; rename one")
            own[f"own.{name}"] = function
    return names, own


def _written(keys: Mapping[str, Any]) -> dict[str, str]:
    return {key: toml_of(key, value) for key, value in keys.items()}


def _cell_of(cell: Settings, variants: Variants) -> dict[str, str]:
    return {key: variants.add(key, value, value) if is_own(key) else toml_of(key, value)
            for key, value in flattened("a cell", cell).items()}


def _axis_of(key: str, values: Any, variants: Variants) -> str:
    if isinstance(values, Labelled):
        return f"[{', '.join(variants.add(key, value, label) for label, value in values.values.items())}]"
    if not is_list(values):
        raise wrong(f"{key} in grid", values, "give a list of values, or move it to settings")
    if is_own(key):
        return f"[{', '.join(variants.add(key, value, value) for value in values)}]"
    return toml_of(key, values if hasattr(values, "__len__") else list(values))


def _plan_of(tables: list[tuple[str, dict[str, str]]]) -> str:
    """Returns the text of a plan (docs/sweeps.md) with these headings and their keys."""
    lines = []
    for heading, keys in tables:
        lines.append(heading)
        for key, value in keys.items():
            # Without quotes, TOML could not have both network and network.subsidy.
            lines.append(f'"{key}" = {value}\n' if "." in key and key.split(".")[0] in keys else f"{key} = {value}\n")
    return "".join(lines)


def _seeds_of(seeds: Any) -> dict[str, Any]:
    if isinstance(seeds, range) and seeds.step == 1:
        return {"first_seed": seeds.start, "seeds": seeds.stop - seeds.start}
    if is_list(seeds):
        return {"seeds": [whole_number("a seed", seed, 0, 2**62) for seed in itertools.islice(seeds, _SEEDS_MAX + 1)]}
    if not isinstance(seeds, numbers.Integral):
        raise wrong("seeds", seeds, "give their number, or a list or range of them")
    return {"seeds": seeds}


def _with_numbers(column: pandas.Series) -> pandas.Series:
    """Beside "none", pandas reads the numbers of a key as strings."""
    import pandas

    values = pandas.to_numeric(column, errors="coerce")
    is_none = column == "none"
    is_mixed = is_none.any() and (values.notna() | is_none | column.isna()).all()
    return values.astype(object).mask(is_none, "none") if is_mixed else column


def _read(folder: str, table: str, keys: list[str]) -> pandas.DataFrame:
    import pandas

    def read(name: str) -> pandas.DataFrame:
        texts = dict.fromkeys(("digest", "error", "deviations", "no_theory"), str)
        frame = pandas.read_csv(os.path.join(folder, f"{name}.csv"), dtype=texts, low_memory=False,
                                float_precision="round_trip", keep_default_na=False, na_values=[""])
        return frame.assign(**{key: _with_numbers(frame[key]) for key in keys if key in frame})

    runs = read("runs")
    failed = runs[runs["error"].notna()]
    if len(failed):
        first = failed.iloc[0]
        warn(f"{len(failed)} of {len(runs)} runs failed and have no measures; the first: cell {first['cell']}, "
             f"seed {first['seed']}: {first['error']}")
    return runs if table == "runs" else read(table)


def sweep(scenario: str | os.PathLike[str] = "classroom", *, grid: Settings | None = None,
          cells: Iterable[Settings] | None = None, seeds: int | Iterable[int] = 10, network: Any = None,
          settings: Settings | None = None, measures: Measures | Mapping[str, Measure] | None = None,
          strategies: Mapping[Any, Strategy] | None = None, fork_choice: ForkChoice | None = None,
          workload: Workload | None = None, table: Literal["runs", "cells", "differences"] = "runs",
          out: str | os.PathLike[str] | None = None, threads: int | None = None, progress: bool | None = None) -> pandas.DataFrame:
    """Runs a scenario with many settings and seeds on all processors, as `bezant sweep` does.

    Args:
        grid: For each of some keys a list of values. Each combination is a cell. "network", "strategies", "fork_choice"
            and "workload" take a dictionary from labels to what these arguments take. The values of "own.NAME" go to
            each of these functions that has a parameter NAME.
        cells: A list of settings, each of which is combined with each cell of the grid.
        seeds: How many runs each cell has, with the seeds from 1 on; or a list, an array or a range of seeds.
        measures: The columns: names such as "stale_share", and functions that get a Run and return a number. The column
            of a function f is "own.f". By default they are all built-in measures.
        table: "runs" has a row for each run. "cells" has the mean, the 95 % interval and the theory of each measure in each cell.
            "differences" has those of each cell's difference from the first.
        out: A folder for the results. It keeps all runs, so a later call does only those that are missing.
        threads: How many runs are done at a time. It does not change the results.

    The other arguments are those of `simulate`. Several threads call your functions, so these must keep no state.
    A run that fails a check has its reason in the column "error", and gives a warning. Runs that were not as asked give
    one warning for each kind of deviation, and the column "deviations" has the kinds.
    """
    if not isinstance(table, str) or table not in ("runs", "cells", "differences"):
        raise wrong("table", table, 'give "runs", "cells" or "differences"')
    if cells is not None and not is_list(cells):
        raise wrong("cells", cells, "give a list of dictionaries")
    if out is not None and (not isinstance(out, (str, os.PathLike)) or not os.fspath(out) or b"\0" in os.fsencode(out)):
        raise wrong("out", out, "give the name of a folder")
    variants = Variants({"network": network, "strategies": strategies, "fork_choice": fork_choice, "workload": workload})
    names, own = _split(measures)
    listed = [] if cells is None else [("[[cell]]\n", _cell_of(cell, variants)) for cell in cells]
    axes = {key: _axis_of(key, values, variants) for key, values in flattened("grid", with_labelled(grid)).items()}
    tables = [("[set]\n", _written(flattened("settings", settings))), *listed, ("[grid]\n", axes)]
    keys = list(dict.fromkeys(key for _, written in tables for key in written))
    for key in keys:
        if key.lower() in map(str.lower, own):
            raise InputError(f"a measure and a parameter both have the column {key}; rename one")
    head: dict[str, Any] = {"scenario": variants.prepare(scenario, keys), **_seeds_of(seeds)}
    if names:
        head["measures"] = names
    plan = _plan_of([("", _written(head)), *tables])
    count = None if threads is None else whole_number("threads", threads, 1, 1_024)
    runner = Runner(variants, own)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch, ProgressBar(progress, "sweeping", "run") as bar:
        folder = scratch if out is None else os.path.abspath(out)
        warn(*in_background(lambda: runner.sweep(plan, folder, count, out is not None),
                            lambda: bar.show(*runner.progress), runner.stop))
        if runner.first_warning:
            warn(runner.first_warning)
        return _read(folder, table, keys)
