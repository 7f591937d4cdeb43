# SPDX-License-Identifier: Apache-2.0
"""The network of a run as a graph."""
import pickle
import sys
import warnings
from itertools import product
from unittest import mock

import networkx

import bezant
from common import TestCase, program

SMALL = {"participants": 12, "workload.blocks": 8}
LEDGER = {"participants": 12, "workload.rounds": 1}
GENERATORS = "ring", "regular:3", "erdos-renyi:0.6", "barabasi-albert:2", "watts-strogatz:4:0.3", "geographic"


def links_of(graph):
    return {frozenset(map(int, ends)): values for *ends, values in graph.edges(data=True)}


class GivenBack(TestCase):
    def assert_repeats(self, scenario, network, settings):
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", bezant.BezantWarning)
            run = bezant.simulate(scenario, seed=5, network=network, settings=settings, tables=False)
            again = bezant.simulate(scenario, seed=5, network=run.graph, settings=settings)
        self.assertEqual((again.digest, again.names), (run.digest, run.names))
        self.assertTrue(networkx.utils.graphs_equal(again.graph, run.graph))

    def test_it_gives_the_same_run_with_each_generator_and_model(self):
        links = [{}, {"link.latency_min": "5 ms", "link.latency_max": "300 ms", "link.bandwidth_bps": 3_000_000}]
        for (scenario, size), generator, link in product([("classroom", LEDGER), ("internet", SMALL), ("gervais", SMALL)],
                                                         GENERATORS, links):
            with self.subTest(scenario=scenario, generator=generator, link=link):
                self.assert_repeats(scenario, generator, size | link | ({"participants": 40} if scenario == "gervais" else {}))

    def test_it_gives_the_same_run_with_attacks_signers_and_discovery(self):
        blocks = {"workload.blocks": 30}
        linked = {"attack.kind": "selfish", "attack.connections": 0.5, "participants": 30}
        for scenario, settings in [("selfish", blocks), ("internet", blocks | linked), ("signed", {}), ("discovery", {})]:
            with self.subTest(scenario):
                self.assert_repeats(scenario, None, settings)

    def test_it_keeps_the_names_and_hash_rates_of_a_file(self):
        for attribute in "power", "hash_share":
            graph = networkx.cycle_graph("cab")
            networkx.set_node_attributes(graph, {"a": 1, "b": 2, "c": 4}, attribute)
            self.assert_repeats("classroom", graph, {"topology.hash_rate_attribute": attribute, "workload.rounds": 2})

    def test_its_latencies_count_in_place_of_those_that_another_seed_draws(self):
        first = bezant.simulate(seed=1, settings={"workload.rounds": 1}).graph
        with self.warns("'hash_share' is not read"):
            second = bezant.simulate(seed=2, network=first, settings={"workload.rounds": 1}).graph
        self.assertEqual(links_of(second), links_of(first))
        self.assertNotEqual(links_of(bezant.simulate(seed=2, settings={"workload.rounds": 1}).graph), links_of(first))


class Values(TestCase):
    def test_they_are_those_that_the_program_exports(self):
        program("simulate", "gervais", "--participants=100", "--set=workload.blocks=2", "--out", self.folder / "run")
        exported = networkx.read_graphml(self.folder / "run/network.graphml", node_type=int)
        graph = bezant.simulate("gervais", settings={"participants": 100, "workload.blocks": 2}, tables=False).graph
        self.assertEqual(links_of(graph), links_of(exported))
        self.assertTrue(networkx.get_edge_attributes(graph, "bandwidth_back_bps"))
        for attribute in "region_number", "upload_bps", "download_bps":
            self.assertEqual(dict(graph.nodes(data=attribute)), {node: exported.nodes[node][attribute] for node in range(100)})

    def test_a_pushed_block_takes_the_latency_and_the_bandwidth_of_its_way(self):
        pair = networkx.Graph([(0, 1, {"bandwidth_bps": 8_000_000, "bandwidth_back_bps": 2_000_000})])
        run = bezant.simulate("internet", network=pair, messages=True, settings={
            "workload.blocks": 10, "link.latency_law": "fixed", "link.latency_min": "1 ms", "link.latency_max": "1 s",
            "relay": {"push": "all", "compact_share": 0, "send_time": 0, "message_time": 0, "block_bytes": 1000}})
        link = run.graph.edges[0, 1]
        rows = run.arrivals.merge(run.blocks, on="block")
        self.assertEqual(set(zip(rows["from"], rows.time_us - rows.found_us)),
                         {(sender, round(link["latency_ms"] * 1000 + 8e9 / link[way]))
                          for sender, way in enumerate(["bandwidth_bps", "bandwidth_back_bps"])})

    def test_nodes_have_the_names_and_shares_of_the_table_also_with_an_attacker(self):
        warnings.simplefilter("ignore", bezant.BezantWarning)
        for scenario, settings in [("selfish", {"workload.blocks": 20}), ("internet", SMALL | {"attack.kind": "selfish"})]:
            run = bezant.simulate(scenario, settings=settings)
            for column in "name", "hash_share":
                self.assertEqual(dict(run.graph.nodes(data=column)), dict(run.participants[column]))
            self.assertEqual(dict(run.graph.degree), dict(run.participants["links"]))

    def test_what_a_run_lacks_is_left_out(self):
        graph = bezant.simulate(settings={"workload.rounds": 1}).graph
        self.assertEqual({tuple(values) for values in links_of(graph).values()}, {("latency_ms",)})
        self.assertEqual(graph.nodes[1], {"name": "Bob", "hash_share": 0.1})

    def test_a_failed_run_has_it(self):
        with self.assertRaises(bezant.RunError) as caught:
            bezant.simulate(tables=False, settings={"fault": [{"kind": "partition", "at": "1 s", "participants": [0]}]})
        self.assertEqual(len(caught.exception.run.graph), 10)


class WithoutNetworkx(TestCase):
    def test_a_run_is_made_and_unpickled_and_only_its_graph_fails(self):
        run = bezant.simulate("internet", settings=SMALL)
        graph, pickled = run.graph, pickle.dumps(run)
        with mock.patch.dict(sys.modules, {name: None for name in sys.modules if name.partition(".")[0] == "networkx"}):
            copy = pickle.loads(pickled)
            for each in copy, bezant.simulate("internet", settings=SMALL):
                with self.assertRaisesRegex(ImportError, "pip install networkx"):
                    each.graph
        self.assertTrue(networkx.utils.graphs_equal(copy.graph, graph))
