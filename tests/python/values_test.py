# SPDX-License-Identifier: Apache-2.0
"""The ordinary values of NumPy, pandas and NetworkX are read as they are meant, or refused by name."""
import re
import warnings
from decimal import Decimal

import networkx
import numpy
import pandas

import bezant
from bezant._setup import Request
from common import TestCase

QUICK = {"workload.rounds": 1, "network.proof_of_work": "sampled"}


def run_of(network=None, settings={}):
    return bezant.simulate(network=network, settings={**QUICK, **settings})


def setting_of(key, value):
    """Returns the text that the simulator gets and accepts for a value."""
    request = Request.of_run("classroom", None, None, {key: value})
    request.load()
    return request.settings[0].removeprefix(f"{key}=")


class Numbers(TestCase):
    def test_what_linspace_logspace_and_arange_give_is_accepted(self):
        for key, values, step in [("link.latency", numpy.linspace(0, 1, 11), 0), ("link.latency", numpy.logspace(-4, 0, 9), 1e-6),
                                  ("link.latency", numpy.arange(1, -0.05, -0.1), 0),
                                  ("link.jitter", numpy.linspace(0, 1, 7, dtype="float32"), 1e-6),
                                  ("link.loss", numpy.arange(0.3, -0.05, -0.1), 0),
                                  ("mining.switch_off_above", numpy.logspace(0.5, 2, 4), 0),
                                  ("link.bandwidth_bps", numpy.logspace(5, 9, 9), 1),
                                  ("workload.payments_per_1000_seconds", numpy.logspace(2, 4, 5), 1),
                                  ("workload.rounds", numpy.geomspace(1, 1_024, 11), 0),
                                  ("workload.amount_max", numpy.arange(1, 2, 0.007), 0)]:
            for value in values:
                with self.subTest(key=key, value=value):
                    self.assertAlmostEqual(float(setting_of(key, value)), float(value), delta=step / 2 + 1e-11)

    def test_scalars_arrays_without_dimensions_and_durations_are_their_values(self):
        for key, value, text in [("workload.rounds", numpy.array(3), "3"), ("workload.rounds", numpy.array(1e4), "10000"),
                                 ("checkers", numpy.array(False), "false"), ("workload.amount_min", numpy.float32(0.1), "0.1"),
                                 ("link.jitter", pandas.Timedelta(299_999_999, "ns"), '"300000 us"'),
                                 ("link.jitter", numpy.array(numpy.timedelta64(2, "s")), '"2000000 us"'),
                                 ("fault", [{"kind": "heal", "at": 1 / 3}], '[{"kind" = "heal", "at" = 0.333333}]')]:
            self.assertEqual(setting_of(key, value), text)
        self.assertEqual(bezant.theory.selfish_revenue(numpy.array(0.25), 0.1 * 3 / 0.3), bezant.theory.selfish_revenue(0.25, 1))

    def test_a_world_takes_them_too(self):
        world = bezant.World(automatic=False, seed=numpy.float64(3))
        world.pay(numpy.float64(0), numpy.array(1), 0.1 + 0.2, fee=numpy.array(0.001))
        world.run_for(numpy.array(0.5))
        self.assertEqual(list(world.payments[["payer", "payee", "amount", "fee"]].iloc[0]), [0, 1, 30_000_000, 100_000])

    def test_counts_and_money_are_not_rounded_and_the_error_names_the_value(self):
        for key, value in [("participants", 31.5), ("seed", 1_000_000.5), ("workload.amount_max", 1.000000001),
                           ("workload.amount_max", 20_000.123456781), ("workload.amount_max", Decimal("0.30000000000000004")),
                           ("link.latency", -0.5), ("link.latency", numpy.nan), ("link.bandwidth_bps", numpy.inf)]:
            with self.subTest(key=key), self.refuses(f"{key}.*{re.escape(str(value))}"):
                setting_of(key, value)

    def test_coarse_rounding_is_not_silent(self):
        for key, value in [("workload.duration", 1e-7), ("link.loss", 1e-7), ("workload.payments_per_1000_seconds", 1.5)]:
            with self.warns(f"{key} is {value}, which is rounded to"):
                setting_of(key, value)


class Shares(TestCase):
    def test_labelled_shares_go_to_their_miners(self):
        by_number = pandas.Series([0, 0, 0, 0.6, 0, 0.4])
        for shares in (by_number, by_number.sort_values(), by_number[by_number > 0], {5: 0.4, 3: 0.6}, {"Frank": 0.4, 3: 0.6},
                       pandas.Series({"Frank": 0.4, "Dave": 0.6})):
            self.assertEqual(list(run_of(settings={"mining.shares": shares}).participants["hash_share"]), [*by_number, 0, 0, 0, 0])

    def test_names_and_shares_of_one_table_stay_together(self):
        table = pandas.DataFrame({"name": ["a", "b", "c"], "share": [0.5, 0.2, 0.3]}).sort_values("share")
        run = run_of("ring", {"names": table["name"], "mining.shares": table["share"]})
        self.assertEqual(dict(zip(run.names, run.participants["hash_share"])), {"a": 0.5, "b": 0.2, "c": 0.3})

    def test_labels_that_are_unknown_or_may_mean_others_are_refused(self):
        for shares, pattern in [({"Dav": 1}, "mining.shares is 'Dav'; did you mean 'Dave'"), ({10: 1}, "mining.shares is 10"),
                                ({3: 0.5, "Dave": 0.5}, r"3 \(Dave\) twice"), ({"Bob": numpy.nan}, "Bob in mining.shares is nan")]:
            with self.refuses(pattern):
                run_of(settings={"mining.shares": shares})
        with self.refuses("a sweep takes no labels"):
            bezant.sweep(settings={"mining.shares": pandas.Series({3: 0.6, 5: 0.4})})
        warnings.filterwarnings("ignore", ".*renumbered")
        graph = networkx.cycle_graph([1, 2, 3])
        with self.refuses("the node 1 is participant 0; give names"):
            run_of(graph, {"mining.shares": {1: 0.6, 2: 0.4}})
        self.assertEqual(list(run_of(graph, {"mining.shares": {"1": 0.6, "2": 0.4}}).participants["hash_share"]), [0.6, 0.4, 0])


class Networks(TestCase):
    def test_three_links_are_no_matrix_and_a_labelled_matrix_is_no_list(self):
        self.assertEqual(run_of([(0, 1, 5), (2, 0, 5), (1, 2, 0)]).digest, run_of([(0, 1, 5), (0, 2, 5), (1, 2, 0)]).digest)
        frame = pandas.DataFrame([[1, 5, 6], [5, 1, 7], [6, 7, 1]], index=[10, 20, 30], columns=[10, 20, 30])
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # of the diagonal
            self.assertEqual(list(run_of(frame).names), ["10", "20", "30"])

    def test_the_keys_of_a_multigraph_are_no_latencies(self):
        graph = networkx.MultiGraph(networkx.cycle_graph(5))
        for form in (graph, graph.edges, graph.edges(), graph.edges(keys=True)):
            self.assertEqual(run_of(form).digest, run_of(networkx.cycle_graph(5)).digest)
        for form in (list(graph.edges), set(graph.edges), numpy.array(list(graph.edges)), pandas.DataFrame(list(graph.edges))):
            with self.warns("keys of a MultiGraph"):
                run_of(form)
        with self.refuses("keys of a MultiGraph"):
            run_of(list(networkx.MultiGraph([(0, 1), (0, 1), (1, 2)]).edges))
        networkx.set_edge_attributes(graph, 7, "latency_ms")
        self.assertEqual(run_of(graph.edges(keys=True, data="latency_ms")).digest, run_of(graph).digest)

    def test_parallel_links_are_not_dropped_in_silence(self):
        graph = networkx.MultiGraph([(0, 1), (0, 1), (1, 2)])
        for form in (graph, graph.edges):
            with self.warns("merged 1 link"):
                run_of(form)

    def test_a_matrix_is_its_links(self):
        for count in (2, 3, 4, 6):
            links = [(one, one + 1, 10.5 + one) for one in range(count - 1)]
            upper = numpy.diag([latency for _, _, latency in links], 1)
            full = upper + upper.T
            for form in (full, upper, upper.T, full.tolist(), pandas.DataFrame(full), numpy.where(full > 0, full, numpy.nan),
                         numpy.where(full > 0, full, numpy.inf), (full * 1_000).astype("timedelta64[us]")):
                if count > 2 or form is full:
                    with self.subTest(form=form):
                        self.assertEqual(run_of(form).digest, run_of(links).digest)
            self.assertEqual(run_of(full > 0).digest, run_of([link[:2] for link in links]).digest)

    def test_a_matrix_goes_by_its_labels(self):
        frame = pandas.DataFrame([[0, 5, 0], [5, 0, 9], [0, 9, 0]], index=["x", "<y>", "z"], columns=["x", "<y>", "z"])
        run = run_of(frame[["z", "x", "<y>"]])
        self.assertEqual((run.names, run.digest), (["x", "<y>", "z"], run_of([("x", "<y>", 5), ("<y>", "z", 9)]).digest))
        with self.refuses("rows are 0, 1, 2 and whose columns are x, <y>, z"):
            run_of(frame.reset_index(drop=True))

    def test_a_doubtful_matrix_is_not_read_in_silence(self):
        with self.warns("1 of 3 pairs.* 10 from 0 to 1, and 30 back"):
            self.assertEqual(run_of([[0, 10, 0], [30, 0, 5], [0, 5, 0]]).digest, run_of([(0, 1, 20), (1, 2, 5)]).digest)
        with self.warns("matrix of 0 and 1"):
            run_of(networkx.to_numpy_array(networkx.cycle_graph(5)))
        with self.refuses("from 0 to 1 in network is -1.0"):
            run_of(numpy.eye(5) - 1)

    def test_links_that_form_a_square_stay_links(self):
        for links in ([(0, 1), (2, 0)], [(0, 1, 5), (1, 2, 7.5), (2, 0, 9)], [(one, one + 1, 5, 1e6 / 3) for one in range(4)]):
            titles = ["source", "target", "latency_ms", "bandwidth_bps"][:len(links)]
            runs = [run_of(form) for form in (links, numpy.array(links), pandas.DataFrame(links, columns=titles))]
            self.assertEqual({(run.digest, run.participants["links"].sum()) for run in runs}, {(runs[0].digest, 2 * len(links))})

    def test_no_links_are_not_a_network_of_two(self):
        with self.refuses("no links"):
            run_of([])

    def test_a_column_of_durations_is_a_latency(self):
        frame = pandas.DataFrame({"source": [0, 1], "target": [1, 2], "latency": pandas.to_timedelta([0.5, 0.25], unit="s")})
        self.assertEqual(run_of(frame).digest, run_of([(0, 1, 500), (1, 2, 250)]).digest)

    def test_names_that_differ_only_in_case_or_spaces_get_a_warning(self):
        for twin in ("new york", "New York ", "NewYork", "New\N{NO-BREAK SPACE}York"):
            links = [("New York", "Paris"), ("Paris", twin)]
            (self.folder / "links.csv").write_text("".join(f'"{one}","{other}"\n' for one, other in links), "utf-8")
            for form in (links, networkx.Graph(links), self.folder / "links.csv"):
                with self.subTest(twin=twin, form=form), self.warns(f"case or spaces.*; the first is '{twin}' beside 'New York'"):
                    self.assertEqual(len(run_of(form).names), 3)
