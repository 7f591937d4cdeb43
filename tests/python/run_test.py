# SPDX-License-Identifier: Apache-2.0
"""`simulate` and its results."""
import io
import pickle
import re
from contextlib import redirect_stderr
from datetime import timedelta
from decimal import Decimal
from unittest import mock
from xml.etree import ElementTree

import networkx
import numpy
import pandas

import bezant
from bezant._tables import frame_of
from common import SHORT, TestCase, program, selfish, summary_of_program


def same_part(summary):
    return {name: value for name, value in summary.items() if name not in ("wall_seconds", "version")}


class SameAsTheProgram(TestCase):
    def test_summaries(self):
        for scenario, settings in [("classroom", {}), ("stormy", {}), ("selfish", SHORT), ("internet", {"workload.blocks": 20}),
                                   ("classroom", {"attack.kind": "double-spend"})]:
            with self.subTest(scenario):
                expected = summary_of_program(scenario, "--seed=7", *(f"--set={key}={settings[key]}" for key in settings))
                for tables in (True, False):
                    run = bezant.simulate(scenario, seed=7, settings=settings, tables=tables)
                    self.assertEqual(same_part(run.summary), same_part(expected))
                    self.assertEqual(run.digest, expected["digest"])

    def test_tables(self):
        for scenario, names in [("stormy", "blocks payments participants messages arrivals"), ("internet", "blocks arrivals")]:
            program("simulate", scenario, "--set=workload.blocks=5", "--arrivals", "--out", self.folder / scenario)
            run = bezant.simulate(scenario, settings={"workload.blocks": 5}, messages=True)
            for name in names.split():
                expected = pandas.read_csv(self.folder / scenario / f"{name}.csv", dtype=str, keep_default_na=False)
                table = getattr(run, name)
                self.assertGreater(len(table), 0)
                for column in table.columns.drop(table.select_dtypes(float).columns):
                    texts = ["" if pandas.isna(value) else value if isinstance(value, str) else str(int(value))
                             for value in table[column]]
                    self.assertEqual(texts, list(expected[column]), f"{name}.{column}")

    def test_a_graph_is_its_file(self):
        graph = networkx.karate_club_graph()
        networkx.write_graphml(graph, self.folder / "karate.graphml")
        with self.warns("weight"):
            run = bezant.simulate(seed=7, network=graph, settings={"workload.rounds": 3})
        expected = summary_of_program("--seed=7", "--rounds=3", "--topology", self.folder / "karate.graphml")
        self.assertEqual(run.digest, expected["digest"])

    def test_an_exported_network_survives_networkx(self):
        first = summary_of_program("gervais", "--participants=100", "--set=workload.blocks=20", "--out", self.folder / "first")
        graph = networkx.read_graphml(self.folder / "first/network.graphml")
        table = networkx.to_pandas_edgelist(graph)
        reordered = networkx.from_pandas_edgelist(table[::-1], edge_attr=True)
        reordered.add_nodes_from(graph.nodes(data=True))
        for network in graph, reordered:
            self.assertEqual(bezant.simulate("gervais", network=network, settings={"workload.blocks": 20}).digest, first["digest"])
        with self.warns("give the nodes upload_bps"):
            bezant.simulate("gervais", network=table, settings={"workload.blocks": 2})


class Arguments(TestCase):
    def test_all_forms_of_a_network_give_the_same_run(self):
        links = [("a, b", 'the "c"', 5), ('the "c"', "=d", 7.5), ("=d", "é", numpy.int64(9))]
        graph = networkx.Graph()
        graph.add_weighted_edges_from(links, weight="latency_ms")
        graph.nodes["é"]["colour"] = ["red"]
        forms = [graph, links, iter(links), graph.edges(data="latency_ms"), networkx.to_pandas_edgelist(graph)]
        runs = [bezant.simulate(network=form, settings={"workload.rounds": 1}) for form in forms]
        self.assertEqual(len({run.digest for run in runs}), 1)
        for run in runs:
            self.assertEqual(list(run.participants["name"]), list(graph))
        self.assertNotEqual(runs[0].digest, bezant.simulate(network=graph.edges, settings={"workload.rounds": 1}).digest)

    def test_all_forms_of_a_value_give_the_same_run(self):
        fault = [{"kind": "crash", "at": "2 s", "participants": [6]}]
        forms = [{"link.latency_max": "250 ms", "workload.rounds": 2, "workload.fee_min": "0.00001", "checkers": True,
                  "fault": fault},
                 {"link": {"latency_max": timedelta(milliseconds=250)}, "checkers": numpy.True_, "fault": tuple(fault),
                  "workload": {"rounds": numpy.int8(2), "fee_min": 1e-5}},
                 {"link.latency_max": numpy.float32(0.25), "workload.rounds": 2.0, "workload.fee_min": Decimal("1E-5"),
                  "fault": [{"kind": "crash", "at": numpy.timedelta64(2_000, "ms"), "participants": numpy.array([6])}]}]
        self.assertEqual(len({bezant.simulate(settings=form).digest for form in forms}), 1)

    def test_errors_have_the_message_of_the_program(self):
        with self.refuses("did you mean 'workload.rounds'"):
            bezant.simulate(settings={"workload.round": 3})
        with self.refuses("did you mean classroom"):
            bezant.simulate("clasroom")
        with self.refuses("cannot reach each other"):
            bezant.simulate(network=[(0, 1), (2, 3)])
        with self.refuses("both network and topology.generator"):
            bezant.simulate(network="ring", settings={"topology.generator": "star"})

    def test_a_warning_names_the_line_of_the_caller(self):
        with self.warns("relay.block_bytes=5 changes nothing") as caught:
            bezant.simulate(settings={"relay.block_bytes": 5, "workload.rounds": 1})
        self.assertEqual(caught.filename, __file__)


class Results(TestCase):
    def test_amounts_beyond_the_digits_of_a_float_stay_exact(self):
        world = bezant.World(automatic=False, settings={"network.allocation": 21_000_000, "network.coinbase_maturity": 1})
        for payer in range(1, 7):
            world.pay(payer, 0, "20000000.00000001")
        world.run_for(30)
        world.mine(0)
        world.run_for("10 min")
        world.pay(0, 1, Decimal("100000000.00000003"))
        self.assertEqual(world[0].balance, Decimal("141000010.00600006"))
        self.assertEqual(int(world.payments["amount"].iloc[-1]), 10**16 + 3)

    def test_a_run_and_its_error_can_be_pickled(self):
        run = bezant.simulate("selfish", settings=SHORT, strategies={9: lambda race: selfish(race)})
        copy = pickle.loads(pickle.dumps(run))
        self.assertEqual((copy.summary, copy._repr_html_()), (run.summary, run._repr_html_()))
        self.assertTrue(copy.blocks.equals(run.blocks))
        with self.refuses("lacks its functions"):
            copy.view()
        with self.assertRaisesRegex(bezant.RunError, "separation.*Dave") as caught:
            bezant.simulate(settings={"fault": [{"kind": "disconnect", "at": "5 s", "participants": [2], "neighbour": 3}]})
        failed = pickle.loads(pickle.dumps(caught.exception)).run
        self.assertEqual(failed.summary["failure"]["check"], "separation")
        self.assertIn("separation", failed._repr_html_())

    def test_a_missing_table_says_what_it_needs(self):
        with self.refuses("tables=True"):
            bezant.simulate(tables=False).blocks
        with self.refuses("messages=True"):
            bezant.simulate().messages
        with self.refuses("ledger"):
            bezant.simulate("internet", settings={"workload.blocks": 1}).payments

    def test_a_notebook_gets_figures_and_charts_and_no_markup_of_the_user(self):
        names = [f"<i>{number}" for number in range(14)]
        run = bezant.simulate("selfish", settings={**SHORT, "name": "<script>", "names": names})
        html = run._repr_html_()
        self.assertNotRegex(html, "<script>|<i>")
        self.assertIn("&lt;i&gt;9 mined", html)
        self.assertIn(run.digest, html)
        self.assertGreater(len(run.charts), 1)
        self.assertEqual(len(re.findall("<img ", html)), len(run.charts))
        for svg in run.charts.values():
            ElementTree.fromstring(svg)

    def test_a_notebook_gets_no_figure_without_samples(self):
        run = bezant.simulate(settings={"workload.rounds": 1})
        run.summary["propagation"].update(samples=0, p50_ms=None, p90_ms=None, p99_ms=None)
        run.summary.update(stale_share=None, block_interval_seconds=None, finality={"samples": 0, "p50_seconds": None})
        self.assertNotRegex(run._repr_html_(), "reaches half|time to finality")

    def test_a_notebook_gets_the_time_to_finality(self):
        run = bezant.simulate(settings={"workload.rounds": 1})
        run.summary["finality"] = {"samples": 3, "p50_seconds": 61.27, "more_than": {"p50_seconds": True}, "censored": 4}
        self.assertRegex(run._repr_html_(), r"time to finality</th><td[^>]*>more than 61.3 s \(3 final, 4 not final at the end\)")

    def test_the_columns_of_finality_have_their_types(self):
        for rows, times, undone in [(b"7,1\n,0\n", [7, pandas.NA], [True, False]), (b"", [], [])]:
            expected = pandas.DataFrame({"finality_us": pandas.array(times, "Int64"), "undone": pandas.Series(undone, dtype=bool)})
            table = frame_of("payments", b"finality_us,undone\n" + rows, [])
            pandas.testing.assert_frame_equal(table, expected, check_index_type=False)

    def test_a_bar_shows_only_where_it_is_wanted(self):
        for wanted in (True, False, None):
            with mock.patch("bezant._waiting._BAR_AFTER_SECONDS", 0), redirect_stderr(io.StringIO()) as shown:
                bezant.simulate(progress=wanted)
            self.assertEqual("simulating" in shown.getvalue(), bool(wanted))
