#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`--report` and `--plot` of `bezant simulate` and `bezant sweep`: one page that needs no other file, and from which the
run can be repeated."""
import json
import re
import shlex
import unittest
import xml.etree.ElementTree as ElementTree
from html.parser import HTMLParser

from support.program import ENVIRONMENT, USAGE, ProgramTest


class Page(HTMLParser):
    """What a browser makes of a page, as far as the tests need it."""

    def __init__(self, path):
        super().__init__()
        self.elements, self.texts, self.addresses = [], {}, []
        self.source = path.read_text(encoding="utf-8")
        self.feed(self.source)

    def handle_starttag(self, tag, attrs):
        self.elements.append(tag)
        self.addresses += [value for name, value in attrs if name in ("href", "src")]

    def handle_endtag(self, tag):
        self.elements.append("")  # what follows belongs to no element of its own

    def handle_data(self, data):
        self.texts.setdefault(self.elements[-1] if self.elements else "", []).append(data)


class ReportTest(ProgramTest):
    def page(self, *arguments):
        self.run_good(*arguments, "--report", "run.html")
        return Page(self.folder / "run.html")

    def digest(self, *arguments):
        return json.loads(self.run_good(*arguments, "--json"))["digest"]

    def test_a_page_needs_no_other_file_and_no_script(self):
        for run in (["simulate"], ["simulate", "internet", "--set", "workload.blocks=50"],
                    ["simulate", "selfish", "--set", "workload.blocks=50"],
                    ["sweep", "latency", "--seeds", 2, "--set", "workload.rounds=1"]):
            page = self.page(*run)
            self.assertNotIn("script", page.elements)
            self.assertEqual([address for address in page.addresses if not address.startswith("data:")], [], run)
            self.assertIn("svg", page.elements, run)

    def test_a_run_can_be_repeated_from_its_page(self):
        page = self.page("simulate", "--seed", 7, "--rounds", 2, "--set", 'workload.amount_min="0.2"')
        digest = self.digest("simulate", "--seed", 7, "--rounds", 2, "--set", 'workload.amount_min="0.2"')
        self.assertIn(digest, page.source)
        command, scenario = page.texts["pre"]
        self.assertEqual(self.digest(*shlex.split(command)[1:]), digest)
        (self.folder / "scenario.toml").write_text(scenario)
        self.assertEqual(self.digest("simulate", "scenario.toml"), digest)

    def test_key_figures_are_those_of_the_summary(self):
        page = self.page("simulate", "hundred", "--set", "workload.blocks=30")
        summary = json.loads(self.run_good("simulate", "hundred", "--set", "workload.blocks=30", "--json"))
        cells = dict(re.findall(r"<tr><td>(.*?)</td><td>(.*?)</td></tr>", page.source))
        self.assertEqual(cells["Blocks found"], str(summary["blocks"]["mined"]))
        self.assertEqual(cells["… stale"], str(summary["blocks"]["stale"]))
        self.assertEqual(cells["Events"], f"{summary['events']:,}")

    def test_names_of_users_stay_text(self):
        (self.folder / "two.graphml").write_text(
            '<graphml><graph edgedefault="undirected"><node id="&lt;b&gt;A"/><node id="B"/>'
            '<edge source="&lt;b&gt;A" target="B"/></graph></graphml>')
        page = self.page("simulate", "--topology", "two.graphml", "--rounds", 1)
        self.assertNotIn("b", page.elements)
        self.assertIn("&lt;b&gt;A", page.source)

    def test_a_chart_is_written_under_its_name(self):
        self.run_good("simulate", "internet", "--set", "workload.blocks=50", "--plot", "propagation.svg", "--plot", "intervals.svg")
        for name in ("propagation.svg", "intervals.svg"):
            self.assertEqual(ElementTree.parse(self.folder / name).getroot().tag, "{http://www.w3.org/2000/svg}svg")
        self.run_good("sweep", "latency", "--seeds", 2, "--set", "workload.rounds=1", "--plot", "propagation.p50_ms.svg")
        self.assertIn("link.latency_max", (self.folder / "propagation.p50_ms.svg").read_text())

    def test_what_cannot_be_written_is_said_before_the_run(self):
        self.assert_refused(USAGE, "name the file as one of: propagation.svg", "simulate", "--plot", "chart.svg")
        self.assert_refused(ENVIRONMENT, "cannot write missing/run.html", "simulate", "--report", "missing/run.html")
        self.assert_refused(ENVIRONMENT, "cannot write missing/run.html", "sweep", "--report", "missing/run.html")


if __name__ == "__main__":
    unittest.main()
