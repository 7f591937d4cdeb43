# SPDX-License-Identifier: Apache-2.0
"""One run of a scenario, and its results."""
from __future__ import annotations

import json
import os
import sys
from collections.abc import Callable, Mapping
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from . import _core
from ._behaviour import Behaviour, ForkChoice, Strategy, Workload
from ._display import html_of
from ._graph import PackedNetwork
from ._page import Page
from ._setup import Prepared, Request
from ._tables import frame_of
from ._values import Settings, whole_number
from ._waiting import ProgressBar, in_background, is_notebook
from .errors import InputError, RunError, warn

if TYPE_CHECKING:
    import networkx
    import pandas


class Run:
    """The results of a run. It can be pickled, and shows itself in a notebook.

    Money is counted in whole units, UNITS_PER_BZT to one BZT. docs/output.md explains the summary and the tables.
    """

    def __init__(self, simulation: _core.Simulation, prepared: Prepared) -> None:
        self.summary: dict[str, Any] = json.loads(simulation.summary_json())
        """What `bezant simulate --json` prints."""
        self.names = prepared.roster.names
        """The names of the participants, by their numbers."""
        self._attack_detail = simulation.attack_detail().with_names(self.names)
        self._texts = simulation.tables()
        self._frames: dict[str, pandas.DataFrame] = {}
        self._charts = {name: (caption, svg) for name, caption, svg in simulation.charts()}
        self._network = PackedNetwork(**simulation.network())
        self._request = prepared.request
        self._behaviour = prepared.behaviour
        self._why_no_page = ""

    @property
    def digest(self) -> str:
        """A hash of all events. Runs with the same digest are the same run."""
        return str(self.summary.get("digest", ""))

    @property
    def blocks(self) -> pandas.DataFrame:
        """A row for each block that was found: who mined it, when, and whether it is on the main chain."""
        return self._table("blocks")

    @property
    def payments(self) -> pandas.DataFrame:
        """A row for each payment: payer, payee, amount, fee, and time to confirmation."""
        return self._table("payments")

    @property
    def participants(self) -> pandas.DataFrame:
        """A row for each participant: name, links, hash share, blocks and revenue."""
        return self._table("participants")

    @property
    def messages(self) -> pandas.DataFrame:
        """Messages and bytes by participant and kind. It needs `messages=True`."""
        return self._table("messages")

    @property
    def votes(self) -> pandas.DataFrame:
        """A row for each vote: its time, signer, kind, height, round and block. It needs two or more signers."""
        return self._table("votes")

    @property
    def arrivals(self) -> pandas.DataFrame:
        """When and from which peer each participant first got each block and payment. It needs `messages=True`."""
        return self._table("arrivals")

    @cached_property
    def graph(self) -> networkx.Graph:
        """The network at the start, with the values that the run used, also drawn ones. It needs NetworkX.

        Nodes are the participants' numbers, with `name` and `hash_share`, and perhaps `region_number`, `upload_bps` and
        `download_bps`. A link has `latency_ms` and, unless it is unlimited, `bandwidth_bps`. If the way from the higher number to
        the lower has another bandwidth, that is `bandwidth_back_bps`. With discovery a link has only the values that its file or
        its regions gave it.
        """
        if not hasattr(self, "_network"):
            raise InputError("an earlier release pickled this run without its network; simulate it again")
        return self._network.graph(self.names)

    def _table(self, name: str) -> pandas.DataFrame:
        if name not in self._frames:
            if f"{name}.csv" not in self._texts:
                raise InputError(f"this run has no table of {name}; {self._need_of(name)}")
            self._frames[name] = frame_of(name, self._texts[f"{name}.csv"], self.names)
        return self._frames[name]

    def _need_of(self, table: str) -> str:
        if self._texts and "payments.csv" not in self._texts and table != "arrivals":
            return 'it needs model = "ledger"'
        if self._texts and table == "votes":
            return "it needs two or more signers"
        return "simulate with messages=True" if table in ("messages", "arrivals") else "simulate with tables=True"

    @property
    def charts(self) -> dict[str, str]:
        """The charts of the run by their names, each as the text of an SVG file."""
        return {name: svg for name, (_, svg) in self._charts.items()}

    def view(self, port: int | None = None) -> Page:
        """Shows the run in the page of `bezant simulate --view`: in the notebook, or else in a browser.

        The page simulates the run again in another process, with copies of your functions. They must still behave as they did.
        """
        if self._why_no_page:
            raise InputError(f"the page cannot repeat this run: {self._why_no_page}")
        page = Page(self._request, self._behaviour, partial(_repeats, self.digest), 0 if port is None else
                    whole_number("port", port, 1, 65_535))
        if not is_notebook():
            print(f"Bezant shows the run at {page.url}", file=sys.stderr)
            if sys.platform in ("darwin", "win32") or os.environ.keys() & {"DISPLAY", "WAYLAND_DISPLAY"}:
                import webbrowser

                webbrowser.open(page.url)
        return page

    def __getstate__(self) -> dict[str, Any]:
        state = {name: value for name, value in self.__dict__.items() if name != "graph"}  # it must open without NetworkX
        if not self._behaviour:
            return state
        return {**state, "_behaviour": Behaviour({}, None, None), "_why_no_page": "a copy lacks its functions; simulate it again"}

    def __repr__(self) -> str:
        return f"<run of {self.summary['scenario']!r}, seed {self.summary['seed']}, digest {self.digest or 'none'}>"

    def _repr_html_(self) -> str:
        attack = self.summary.get("attack")
        # A run that commit becb13a pickled has only the text with numbers.
        return html_of(self.summary, getattr(self, "_attack_detail", attack["detail"]) if attack else "", self._charts)


class Running:
    """A simulation with the user's functions, from its start to its results."""

    def __init__(self, prepared: Prepared, tables: bool, messages: bool) -> None:
        self.prepared = prepared
        self._callbacks = prepared.callbacks()
        self.simulation = _core.Simulation(prepared.setup, self._callbacks.weak(), bool(tables), bool(messages))

    @staticmethod
    def start(request: Request, behaviour: Behaviour, tables: bool, messages: bool) -> Running:
        prepared = in_background(lambda: Prepared(request, behaviour))
        warn(*prepared.setup.warnings())
        return in_background(lambda: Running(prepared, tables, messages))

    def warnings(self) -> list[str]:
        """Returns what went wrong with the user's functions, after the run."""
        return self._callbacks.warnings()

    def error_of(self, check: _core.Sentence) -> RunError:
        return RunError(f"the run with seed {self.prepared.setup.seed()} failed its check "
                        f"{check.with_names(self.prepared.roster.names)}")

    def finish(self, tick: Callable[[float, int], None] | None) -> Run:
        self.simulation.finish(tick)
        run = in_background(lambda: Run(self.simulation, self.prepared))
        warn(*self.warnings(), *(each.with_names(self.prepared.roster.names) for each in self.simulation.deviations()))
        if self.simulation.error():
            error = self.error_of(self.simulation.failure())
            error.run = run
            raise error
        return run


def _repeats(digest: str, request: Request, behaviour: Behaviour) -> bool:
    running = Running(Prepared(request, behaviour), tables=False, messages=False)
    running.simulation.finish(None)
    return bool(json.loads(running.simulation.summary_json()).get("digest", "") == digest)


def simulate(scenario: str | os.PathLike[str] = "classroom", *, seed: int | None = None, network: Any = None,
             settings: Settings | None = None, strategies: Mapping[Any, Strategy] | None = None,
             fork_choice: ForkChoice | None = None, workload: Workload | None = None, tables: bool = True,
             messages: bool = False, progress: bool | None = None) -> Run:
    """Runs a scenario to its end, as `bezant simulate` does.

    Args:
        scenario: The name of a built-in scenario, or a file.
        seed: Decides the whole run. By default it is the scenario's.
        network: A graph of NetworkX, a DataFrame or a list of links, a square matrix of latencies in milliseconds, a file,
            or a generator such as "regular:8".
        settings: Keys of the scenario with their values, such as {"link.latency_max": "2 s"}.
        strategies: For each of some miners, a function that gets a Race and returns an Action.
        fork_choice: Gets a Fork, and returns whether the participant follows the rival chain.
        workload: A generator function that gets a WorldControl, pays, and yields how long it waits.
        tables: False does without tables and charts. A long run then needs much less memory.
        messages: True adds the tables of messages and arrivals.
        progress: Whether long work shows a bar. By default it does on a terminal and in a notebook.

    Raises:
        InputError: An argument is wrong.
        RunError: The run has failed a check.
    """
    behaviour = Behaviour.checked(strategies, fork_choice, workload)
    with ProgressBar(progress, "simulating") as bar:
        running = Running.start(Request.of_run(scenario, seed, network, settings), behaviour, tables, messages)
        return running.finish(lambda share, _: bar.show(share))
