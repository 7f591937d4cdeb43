#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Networks, scenarios, plans and configurations as other programs, spreadsheets and people write them."""
import codecs
import json
import unittest

from support.program import INPUT, USAGE, ProgramTest, bezant

RING = 'name = "Ringstraße"\nparticipants = 5\ntopology.generator = "ring"\nworkload.rounds = 1\n'
OWN_RATES = ("--topology", "m.graphml", "--set", "topology.hash_rate_attribute=TH/s", "--set", "topology.largest_part=true")


def miners(rates):
    """A line of nodes with these hash rates as GraphML, and a last node without links."""
    nodes = "".join(f'<node id="n{i}"><data key="h">{rate}</data></node>\n' for i, rate in enumerate([*rates, 99]))
    edges = "".join(f'<edge source="n{i - 1}" target="n{i}"/>\n' for i in range(1, len(rates)))
    return ('<graphml><key id="h" for="node" attr.name="TH/s" attr.type="double"/><graph edgedefault="undirected">\n'
            f"{nodes}{edges}</graph></graphml>\n")


def encodings(text):
    """The text as editors save it."""
    return {"plain": text.encode(), "marked": codecs.BOM_UTF8 + text.encode(),
            "windows lines": text.replace("\n", "\r\n").encode(), "utf-16": text.encode("utf-16"),
            "big utf-16": codecs.BOM_UTF16_BE + text.encode("utf-16-be")}


class ForeignFilesTest(ProgramTest):
    def summary(self, *arguments):
        return json.loads(self.run_good("simulate", "--json", "--pow", "sampled", *arguments))

    def write(self, name, content):
        (self.folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return name

    def test_a_scenario_is_the_same_in_every_encoding(self):
        digests = {name: self.summary(self.write("x.toml", content))["digest"]
                   for name, content in encodings(RING).items()}
        self.assertEqual(len(set(digests.values())), 1, digests)

    def test_a_plan_and_its_network_may_be_in_utf_16(self):
        self.write("net.csv", "von;nach\r\nKöln;Bonn\r\nBonn;Aachen\r\n".encode("utf-16"))
        self.write("own.toml", "workload.rounds = 1\ntopology.file = 'net.csv'\n")
        self.write("p.toml", "scenario = 'own.toml'\nseeds = 1\nmeasures = ['participants']\n".encode("utf-16"))
        result = json.loads(self.run_good("sweep", "p.toml", "--json"))
        self.assertEqual(result["cells"][0]["measures"]["participants"]["mean"], 3)

    def test_another_encoding_is_named(self):
        self.write("x.toml", RING.encode("latin-1"))
        self.assert_refused(INPUT, "x.toml:1: this text is not in UTF-8; save it as UTF-8", "simulate", "x.toml")
        self.write("x.csv", "0,1\nKöln,1\n".encode("latin-1"))
        self.assert_refused(INPUT, "x.csv:2: this text is not in UTF-8", "simulate", "--topology", "x.csv")

    def test_empty_files_are_called_empty(self):
        for text in ("", "# later\n"):
            self.write("x.toml", text)
            self.assertIn("warning: x.toml is empty: this runs the scenario classroom 1 times",
                          bezant("sweep", "x.toml", "--seeds", 1, folder=self.folder).stderr)
            started = bezant("node", "--config", "x.toml", "--data", "/proc/none", "--no-listen", folder=self.folder)
            self.assertIn("warning: x.toml is empty: it sets no flag", started.stderr)

    def test_durations_and_amounts_may_have_fractions(self):
        plain = self.summary("--set", "link.latency_max=1500 ms", "--set", 'workload.amount_max="2.5"')
        for latency, amount in (("1.5 s", "2.5"), ("1.5", '"2.50"'), ("0.025 min", "2.5"), ("1500 MS", "2.5")):
            other = self.summary("--set", f"link.latency_max={latency}", "--set", f"workload.amount_max={amount}")
            self.assertEqual(other["digest"], plain["digest"], latency)
        self.assert_refused(USAGE, "write a duration", "simulate", "--set", "link.latency_max=0.0000001 s")

    def test_a_latency_without_a_unit_is_doubted(self):
        def said(latency):
            return bezant("simulate", "--set", "virtual_time_max=1", "--set", f"link.latency_max={latency}").stderr
        self.assertIn('--set link.latency_max=200: link.latency_max is 200 seconds', said("200"))
        self.assertIn('write "200 ms"', said("200"))
        self.assertNotIn("warning", said("200 s"))

    def test_two_participants_are_enough(self):
        self.assertEqual(self.summary("--participants", 2, "--rounds", 1)["participants"], 2)

    def test_weights_are_latencies_only_where_the_user_says_so(self):
        self.write("g.graphml", '<graphml><key id="w" for="edge" attr.name="weight"/><graph edgedefault="directed">'
                   '<node id="a"/><node id="b"/><edge source="a" target="b"><data key="w">900</data></edge></graph></graphml>')
        result = bezant("simulate", "--json", "--topology", "g.graphml", folder=self.folder)
        self.assertIn("g.graphml: the links' 'weight' is not read", result.stderr)
        self.assertIn("topology.latency_attribute=weight", json.loads(result.stdout)["warnings"][0])
        self.assertLess(json.loads(result.stdout)["propagation"]["p50_ms"], 500)
        named = self.summary("--topology", "g.graphml", "--set", "topology.latency_attribute=weight")
        self.assertEqual(named["warnings"], [])
        self.assertGreater(named["propagation"]["p50_ms"], 900)

    def test_what_was_merged_and_renumbered_is_among_the_warnings(self):
        self.write("snap.txt", "# FromNodeId\tToNodeId\n10\t20\n20\t10\n20\t35\n35\t35\n")
        run = self.summary("--topology", "snap.txt", "--rounds", 1)
        self.assertEqual(run["participants"], 3)
        self.assertEqual([" ".join(warning.split()[:3]) for warning in run["warnings"]],
                         ["snap.txt:3: merged 1", "snap.txt:5: dropped 1", "snap.txt:2: renumbered 3"])

    def test_a_misspelt_key_of_regions_is_not_ignored_in_silence(self):
        self.write("r.toml", "pool_region = ['a']\nregions = ['a']\nregion_share = [1]\nlatency_ms = [[10]]\n"
                             "download_bps = [1e7]\nupload_bps = [1e7]\noutbound_degree_cdf = [0, 0, 1]\n")
        self.write("x.toml", RING.replace('"ring"', '"geographic"') + "topology.regions = 'r.toml'\n")
        self.write("p.toml", "scenario = 'x.toml'\nseeds = 2\n")
        warning = "r.toml:1: unknown key 'pool_region' is ignored; did you mean 'pool_regions'?"
        self.assertEqual(self.summary("x.toml")["warnings"], [warning])
        for command in (("simulate", "x.toml"), ("sweep", "p.toml")):
            done = bezant(*command, folder=self.folder)
            self.assertEqual((done.returncode, done.stderr.count(warning)), (0, 1), done.stderr)

    def test_the_largest_part_is_advised_and_kept(self):
        self.write("parts.edges", "0 1\n2 3\n3 4\n")
        self.assert_refused(INPUT, "with topology.largest_part=true", "simulate", "--topology", "parts.edges")
        keep = ("--rounds", 1, "--set", "topology.largest_part=true")
        self.assertEqual(self.summary("--topology", "parts.edges", *keep)["participants"], 3)
        self.assertEqual(self.summary(*keep)["warnings"],
                         ["--set topology.largest_part=true changes nothing: the network is connected"])

    def test_hash_rates_of_nodes_give_the_run_of_the_same_shares(self):
        self.write("line.edges", "0 1\n1 2\n")
        self.write("m.graphml", miners([1, 0, 3]))
        own = self.summary(*OWN_RATES, "--out", "whole")
        shares = self.summary("--topology", "line.edges", "--set", "mining.shares=[0.25, 0, 0.75]")
        again = self.summary(*OWN_RATES[2:4], "--topology", "whole/network.graphml")
        self.assertEqual([own["digest"]] * 2, [shares["digest"], again["digest"]])

    def test_other_keys_for_hash_rates_do_not_lose_in_silence(self):
        self.write("m.graphml", miners([0, 1, 3]))
        plain = self.summary(*OWN_RATES)
        for setting in ("mining.shares=[1]", "mining.law=normal:0.25"):
            run = self.summary(*OWN_RATES, "--set", setting)
            self.assertEqual(run["digest"], plain["digest"])
            self.assertIn(f"--set {setting} changes nothing: topology.hash_rate_attribute", run["warnings"][-1])
        self.assertIn("mining.miners = 2 drops the hash rates",
                      self.summary(*OWN_RATES, "--set", "mining.miners=2")["warnings"][0])
        self.assert_refused(USAGE, "gives no hash rate to the first 1 participant", "simulate", *OWN_RATES,
                            "--set", "mining.miners=1")

    def test_names_leave_the_network_of_a_scenario_as_it_is(self):
        self.write("three.edges", "0 1 700\n1 2 700\n")
        own = 'topology.file = "three.edges"\nworkload.rounds = 1\n'
        plain = self.summary(self.write("own.toml", own))
        named = self.summary(self.write("named.toml", 'names = ["Ann", "Ben", "Eva"]\n' + own))
        by_flag = self.summary("own.toml", "--set", 'names=["Ann", "Ben", "Eva"]')
        self.assertEqual([plain["digest"]] * 2, [named["digest"], by_flag["digest"]])

    def test_a_class_has_its_own_names(self):
        names = [f"Schülerin {number}" for number in range(30)]
        for name, content in encodings("\n".join(["", *names, ""])).items():
            self.write("class.txt", content)
            text = self.run_good("simulate", "--pow", "sampled", "--rounds", 1, "--set", "names=class.txt")
            self.assertIn("30 participants", text, name)
            self.assertIn("Schülerin 29", text, name)
        text = self.run_good("simulate", "--pow", "sampled", "--rounds", 1, "--set", 'names=["Ann", "Ben", "Ann"]')
        for name in ("0 Ann (0)", "1 Ben", "2 Ann (2)"):
            self.assertIn(name, text)
        self.assert_refused(USAGE, "names: 2 names for 3 participants", "simulate", "--participants", 3, "--set",
                            'names=["Ann", "Ben"]')
        self.write("class.txt", "Ann\nB\x1b[31men\n")
        self.assert_refused(INPUT, "class.txt:2: 'B?[31men' cannot be a name", "simulate", "--set", "names=class.txt")


if __name__ == "__main__":
    unittest.main()
