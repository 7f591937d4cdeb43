# SPDX-License-Identifier: Apache-2.0
"""Sweeps."""
import re
import textwrap
import threading
import warnings

import networkx
import numpy
import pandas

import bezant
from bezant._fingerprint import fingerprint_of
from common import TestCase, honest, program, python, selfish

GRID = {"link.latency_max": ["80 ms", "2 s"]}
QUICK = {"workload.rounds": 1, "workload.spread_time": "1 min"}
POOR = {"network.allocation": 10, "workload.amount_min": 100, "workload.amount_max": 100}


class Sweeps(TestCase):
    def setUp(self):
        super().setUp()
        warnings.filterwarnings("ignore", "the folder had other results")

    def test_the_results_are_those_of_the_program(self):
        bezant.sweep(grid=GRID, settings=QUICK, seeds=3, out=self.folder / "python")
        program("sweep", self.folder / "python/plan.sweep.toml", "--out", self.folder / "program")
        for table in ("runs", "cells", "differences"):
            self.assertEqual(*((self.folder / side / f"{table}.csv").read_text() for side in ("python", "program")))
            frame = bezant.sweep(grid=GRID, settings=QUICK, seeds=3, table=table, threads=1)
            self.assertEqual(frame.shape, pandas.read_csv(self.folder / "program" / f"{table}.csv").shape)

    def test_each_run_is_that_of_simulate_with_the_same_functions(self):
        def lost(run):
            return (~run.blocks["main_chain"]).sum() if run.summary["seed"] == 5 else None

        shared = {"settings": {"workload.blocks": 50}, "strategies": {9: lambda race: race.random.choice(race.actions)}}
        table = bezant.sweep("selfish", cells=[{}, {"attack.gamma": 0}], grid={"attack.hash_share": numpy.linspace(0.1, 0.4, 2)},
                             seeds=range(5, 7), measures=["blocks.stale", lost, {"seed": lambda run: run.summary["seed"]}],
                             **shared)
        self.assertEqual(list(table["own.seed"]), [5, 6] * 4)
        self.assertEqual(list(table["own.lost"].fillna(-1)), list(table["blocks.stale"].where(table["seed"] == 5, -1)))
        shared["settings"] |= {"attack.gamma": 0, "attack.hash_share": 0.4}
        self.assertEqual(table["digest"].iloc[-1], bezant.simulate("selfish", seed=6, **shared).digest)

    def test_runs_are_done_at_the_same_time(self):
        both = threading.Barrier(2, timeout=600)
        self.assertEqual(set(bezant.sweep(seeds=2, threads=2, measures={"place": lambda run: both.wait()})["own.place"]), {0, 1})

    def test_an_interrupted_sweep_goes_on_with_the_missing_runs(self):
        log = self.folder / "log"

        def seed(run):
            with log.open("a") as file:
                print(run.summary["seed"], file=file)
            if log.read_text().split() == list("123"):
                raise KeyboardInterrupt
            return run.summary["seed"]

        arguments = {"settings": QUICK, "seeds": 4, "threads": 1, "out": self.folder, "measures": [seed]}
        with self.assertRaises(KeyboardInterrupt):
            bezant.sweep(**arguments)
        self.assertEqual(list(bezant.sweep(**arguments)["own.seed"]), [1, 2, 3, 4])
        self.assertEqual(log.read_text().split(), list("12334"))

    def test_a_folder_reuses_no_run_of_other_functions_or_networks(self):
        arguments = {"settings": {"workload.blocks": 20, "attack.gamma": None}, "seeds": 1}
        usual = {"strategies": {9: selfish}, "network": "ring"}
        for change in ({}, {"network": "line"}, {"network": networkx.cycle_graph(10)}, {"network": networkx.path_graph(10)},
                       {"strategies": {9: honest}}, {"measures": {"one": lambda run: 1}}, {"measures": {"one": lambda run: 2}}):
            kept, fresh = (bezant.sweep("selfish", out=out, **arguments, **usual | change) for out in (self.folder, None))
            pandas.testing.assert_frame_equal(kept, fresh)

    def test_other_seeds_and_cells_repeat_no_run(self):
        log = self.folder / "log"

        def seed(run):
            with log.open("a") as file:
                print(run.summary["seed"], file=file)

        arguments = {"settings": QUICK, "threads": 1, "measures": ["events", {"seed": lambda run: seed(run) or 1}]}
        for seeds in (2, numpy.array([1, 2, 9]), [1, 2, 9, 4]):
            table = bezant.sweep(seeds=seeds, out=self.folder, **arguments)
        self.assertEqual(log.read_text().split(), list("1294"))
        pandas.testing.assert_frame_equal(table, bezant.sweep(seeds=iter([1, 2, 9, 4]), **arguments))
        self.assertEqual(table["digest"][2], bezant.simulate(seed=9, settings=QUICK).digest)
        log.unlink()
        for grid in ({}, {"network": ["ring"]}, {"network": ["line", "ring"]}):
            bezant.sweep(seeds=[4], grid=grid, out=self.folder, **arguments)
        self.assertEqual(log.read_text().split(), list("44"))

    def test_none_is_a_value_of_a_grid_and_its_numbers_stay_numbers(self):
        short = {"workload.blocks": 20, "attack.trail": None}
        table = bezant.sweep("selfish", grid={"attack.gamma": [None, 0.5]}, cells=[{"attack.branch_max": None}], settings=short,
                             seeds=1)
        self.assertEqual(list(table["attack.gamma"]), ["none", 0.5])
        self.assertEqual(table["digest"][0], bezant.simulate("selfish", seed=1, settings=short | {"attack.gamma": None}).digest)

    def test_each_cell_has_its_own_graph_and_a_folder_notices_a_change_of_any(self):
        graphs = {"ring": networkx.cycle_graph(5), "star": networkx.star_graph(3), "made": "line"}
        arguments = {"settings": QUICK, "seeds": 1, "out": self.folder}
        for _ in range(2):
            table = bezant.sweep(grid={"network": graphs, "network.subsidy": [50]}, **arguments)
        self.assertEqual(dict(zip(table["network"], table["digest"])),
                         {label: bezant.simulate(seed=1, network=graph, settings=QUICK | {"network.subsidy": 50}).digest
                          for label, graph in graphs.items()})
        for change in ({"star": networkx.star_graph(4)}, {"made": "complete"}):
            changed = bezant.sweep(grid={"network": graphs | change, "network.subsidy": [50]}, **arguments)
            self.assertEqual(list(changed["digest"] != table["digest"]), [label in change for label in graphs])

    def test_nested_keys_are_not_taken_for_labels(self):
        table = bezant.sweep(grid={"network": {"subsidy": [1, 2]}, "workload": {"rounds": [1]}}, seeds=1)
        self.assertEqual(table[["network.subsidy", "workload.rounds"]].values.tolist(), [[1, 1], [2, 1]])

    def test_each_cell_has_its_own_strategy_and_parameters(self):
        def sometimes(race, chance):
            return selfish(race) if race.random.random() < chance else honest(race)

        def digest(strategy):
            return bezant.simulate("selfish", seed=1, settings=arguments["settings"], strategies={9: strategy}).digest

        arguments = {"settings": {"workload.blocks": 60}, "seeds": 1, "out": self.folder}
        grid = {"strategies": {"mixed": {9: sometimes}, "honest": {9: honest}}, "own.chance": numpy.linspace(1, 1 / 3, 2)}
        table = bezant.sweep("selfish", grid=grid, **arguments)
        self.assertEqual(table[["strategies", "own.chance"]].values.tolist(),
                         [[label, chance] for label in grid["strategies"] for chance in grid["own.chance"]])
        self.assertEqual(list(table["digest"]),
                         [digest(selfish), digest(lambda race: sometimes(race, 1 / 3)), *[digest(honest)] * 2])
        grid["strategies"]["honest"] = {9: selfish}
        self.assertEqual(list(bezant.sweep("selfish", grid=grid, **arguments)["digest"][2:]), [digest(selfish)] * 2)

    def test_a_deviation_is_one_warning_and_a_column_also_when_nothing_is_run(self):
        arguments = {"cells": [{}, POOR], "settings": QUICK, "seeds": 2, "out": self.folder, "measures": "events"}
        for table, kinds in (("runs", ["", "", "load", "load"]), ("cells", ["", "load"])):
            with warnings.catch_warnings(record=True) as said:
                warnings.simplefilter("always", bezant.BezantWarning)
                frame = bezant.sweep(table=table, **arguments)
            self.assertEqual([str(each.message).split("\n")[0] for each in said], ["not as asked in 2 of 4 runs: load"])
            self.assertEqual(list(frame["deviations"].fillna("")), kinds)
        self.assertEqual(list(frame["not_as_asked"]), [0, 2])

    def test_the_table_of_cells_has_the_theory(self):
        cells = bezant.sweep("selfish", settings={"workload.blocks": 50, "attack.gamma": 0, "attack.hash_share": 0.3}, seeds=2,
                             measures="attack.figures.revenue_share", table="cells")
        self.assertAlmostEqual(cells["theory"][0], bezant.theory.selfish_revenue(0.3, 0))

    def test_failed_runs_are_rows_and_a_warning(self):
        cut = [{"kind": "disconnect", "at": "2 s", "participants": [2], "neighbour": 3}]
        with self.warns("2 of 4 runs failed.*separation"):
            table = bezant.sweep(cells=[{}, {"fault": cut}], seeds=2, measures=[len_of_chain])
        self.assertEqual(list(table["own.len_of_chain"].isna()), [False, False, True, True])

    def test_wrong_plans_are_refused_before_the_first_run(self):
        for pattern, arguments in [("did you mean", {"grid": {"link.los": [0]}}), ("list of values", {"grid": {"link.loss": 0.1}}),
                                   ("cell 1.*no message would", {"grid": {"link.loss": [0, 1]}}), ("seeds", {"seeds": 0}),
                                   ("a seed is 1.5", {"seeds": [1.5]}), ("seed 2 is listed twice", {"seeds": [2, 2]}),
                                   ("label each value", {"grid": {"network": [networkx.path_graph(3)]}}),
                                   ("the network 'a'", {"grid": {"network": {"a": 5}}}),
                                   ("remove one", {"network": "ring", "grid": {"network": ["line"]}}),
                                   ("no function takes own.lead", {"strategies": {1: selfish}, "grid": {"own.lead": [1]}}),
                                   ("stale_share", {"measures": ["stale_shar"]}), ("with a name", {"measures": [lambda run: 1]})]:
            with self.subTest(pattern), self.refuses(pattern):
                bezant.sweep(**arguments)


def len_of_chain(run):
    return len(run.blocks)


class Fingerprints(TestCase):
    SOURCE = """
        import functools, numpy
        LIMIT, TABLE = 3, numpy.arange(5)
        def helper(race): return race.ours > LIMIT and race.fork in {"active", "relevant"}
        class Rule:
            def __init__(self): self.lead = 4
            def __call__(self, race): return helper(race) + self.lead + TABLE[6]
        def make(bias):
            rule = functools.partial(Rule(), 7)
            return lambda race, extra=8: rule() + bias + extra
        function = make(9)
    """

    def fingerprint(self, source):
        ending = "    from bezant._fingerprint import fingerprint_of; print(fingerprint_of(function))"
        printed, errors = python(source + ending).communicate()
        self.assertEqual(errors, "")
        return printed

    def test_another_process_gets_the_same(self):
        self.assertEqual(self.fingerprint(self.SOURCE), self.fingerprint("\n" + self.SOURCE))

    def test_every_change_counts(self):
        sources = [self.SOURCE, self.SOURCE.replace(">", ">="), *(self.SOURCE.replace(digit, "1") for digit in "3456789")]
        prints = set()
        for source in sources:
            names = {"__name__": "__main__"}
            exec(textwrap.dedent(source), names)
            prints.add(fingerprint_of(names["function"]))
        self.assertEqual(len(prints), len(sources))

    def test_a_change_counts_wherever_a_value_hides(self):
        head = "import collections, dataclasses, functools, numpy, types, typing\n"
        for source in ["@dataclasses.dataclass(slots=True)\nclass S: k: int\nf = S(N)", "a = [[], []]; f = [*a, a[N]]",
                       "f = types.SimpleNamespace(k=N, g=lambda: 0)", "f = numpy.vectorize(lambda: N)", "f = lambda: 0; f.k = N",
                       "class S(typing.NamedTuple):\n  def g(self): return N\nf = S()", "f = collections.defaultdict(lambda: N)",
                       "f = functools.wraps(numpy.mean)(lambda: N)", "f = functools.cache(lambda: N)", "f = lambda aN: 0",
                       "class S: pass\nf = S(); f.peers = {f}; f.k = N", "f = types.ModuleType('own'); f.k = N",
                       "class S:\n  @functools.cached_property\n  def g(self): return N\nf = S()", "f = numpy.float64(N)",
                       "exec(compile('def make(k): return lambda: k', 'x-packages/lab.py', 'exec')); f = make(N)"]:
            prints = []
            for digit in "001":
                names = {"__name__": "__main__"}
                exec(head + "pass\n" + re.sub(r"N\b", digit, source), names)
                prints.append(fingerprint_of(names["f"]))
            with self.subTest(source):
                self.assertEqual([prints[0] == other for other in prints], [True, True, False])

    def test_looking_at_a_graph_does_not_change_it(self):
        graph = networkx.path_graph(4)
        before = fingerprint_of(graph)
        self.assertEqual((len(graph.edges), graph.degree[0]), (3, 1))
        self.assertEqual(fingerprint_of(graph), before)
