#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`--report` and `--plot` of `bezant simulate` and `bezant sweep`: one page that needs no other file, and from which the
run can be repeated."""
import csv
import io
import json
import re
import shlex
import unittest
import urllib.parse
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

    def charts(self):
        """The rows of each chart's CSV file, by the chart's name."""
        links = re.findall(r'download="([^"]*)\.csv" href="data:[^,]*,([^"]*)"', self.source)
        return {name: list(csv.DictReader(io.StringIO(urllib.parse.unquote(data)))) for name, data in links}

    def unit_of(self, label):
        """How many seconds the unit of the axis with this label has."""
        unit = re.search(rf">{label} \((\w+)\)", self.source)[1]
        return {"milliseconds": 0.001, "seconds": 1, "minutes": 60, "hours": 3600, "days": 86400}[unit]


def points(rows, series=None):
    return [(float(row["x"]), float(row["y"])) for row in rows if row["series"] == (series or rows[0]["series"])]


SELFISH_PLAN = """
scenario = "selfish"
seeds = 3
measures = ["attack.figures.revenue_share"]
[set]
workload.blocks = 40
[grid]
attack.hash_share = [0.2, 0.4]
attack.gamma = [0, 1]
"""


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
        _chain, command, scenario = page.texts["pre"]
        self.assertEqual(self.digest(*shlex.split(command)[1:]), digest)
        (self.folder / "scenario.toml").write_text(scenario)
        self.assertEqual(self.digest("simulate", "scenario.toml"), digest)

    def test_key_figures_are_those_of_the_summary(self):
        page = self.page("simulate", "hundred", "--set", "workload.blocks=30")
        summary = json.loads(self.run_good("simulate", "hundred", "--set", "workload.blocks=30", "--json"))
        cells = dict(re.findall(r"<tr><td>(.*?)</td><td>(.*?)</td></tr>", page.source))
        self.assertEqual(cells["Blocks found"], str(summary["blocks"]["mined"]))
        self.assertEqual(cells["Stale blocks"], str(summary["blocks"]["stale"]))
        self.assertEqual(cells["Simulated events"], f"{summary['events']:,}")

    def test_one_is_singular_and_a_certainty_has_no_decimals(self):
        for run, expected in ((["--rounds", 1, "--set", "workload.payments_per_round=1"], "1 is confirmed"),
                              (["majority", "--seed", 7], "1 was refused"),
                              (["majority", "--seed", 7], "<td>100 %</td>"),
                              (["internet", "--set", "workload.blocks=1"], "1 block was found")):
            source = self.page("simulate", *run).source
            self.assertIn(expected, source)
            self.assertNotRegex(source, r"\b(?<![,.])1 (\w+ )?(are|were|wait)\b")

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
        texts = [text.text for text in ElementTree.parse(self.folder / "propagation.p50_ms.svg").iterfind(".//{*}text")]
        self.assertIn("Highest latency of a link (s), log scale", texts)
        self.assertIn("Median propagation time of a block (ms)", " ".join(texts))
        self.assertNotIn("_", " ".join(texts), "no name of a key or measure is drawn")

    def test_a_plot_is_not_svg_under_the_name_of_another_format(self):
        page = self.page("simulate", "--plot", "propagation.csv")
        with (self.folder / "propagation.csv").open(newline="") as file:
            self.assertEqual(list(csv.DictReader(file)), page.charts()["propagation"])
        for command, name in (("simulate", "propagation.pdf"), ("simulate", "propagation.png"), ("sweep", "blocks.stale.pdf")):
            self.assert_refused(USAGE, f"a chart cannot be written as {name[-4:]}", command, "--plot", name)
            self.assertFalse((self.folder / name).exists())
        self.assertFalse((self.folder / "latency.sweep").exists())

    def test_a_chart_that_a_sweep_cannot_have_is_refused_before_the_runs(self):
        self.assert_refused(USAGE, "write the name of a measure", "sweep", "--plot", "figure.svg")
        for plan, name, message in (("seeds = 1", "events.svg", "only one cell"),
                                    ("grid.participants = [3, 4]", "event.svg", "as in events.svg"),
                                    ("[grid]\nlink.loss = [0, 0.1]\nparticipants = { from = 3, to = 11, step = 1 }", "events.svg",
                                     "more than 8 series")):
            (self.folder / "p.toml").write_text(plan)
            self.assert_refused(USAGE, message, "sweep", "p.toml", "--plot", name)
        self.assertEqual(list(self.folder.glob("*.sweep")), [])

    def test_charts_of_a_run_do_not_differ_from_its_summary(self):
        for run in (["classroom"], ["stormy"], ["--attack", "double-spend"], ["--attack", "tamper"],
                    ["hundred", "--set", "workload.blocks=20", "--set", "participants=20"],
                    ["selfish", "--set", "workload.blocks=60"], ["internet", "--set", "workload.blocks=50"]):
            with self.subTest(run=run):
                summary = json.loads(self.run_good("simulate", *run, "--json", "--report", "run.html"))
                page = Page(self.folder / "run.html")
                self.check_blocks(page, summary)
                if summary.get("transactions", {}).get("created"):
                    self.check_payments(page, summary)

    def test_the_fees_of_a_long_run_are_not_those_of_some_blocks(self):
        summary = json.loads(self.run_good("simulate", "hundred", "--set", "participants=12", "--set", "workload.blocks=800",
                                           "--json", "--report", "run.html"))
        means, blocks = points(Page(self.folder / "run.html").charts()["fees"]), summary["blocks"]["main_chain"]
        sizes = [(i + 1) * blocks // len(means) - i * blocks // len(means) for i in range(len(means))]
        self.assertLess(len(means), blocks)
        self.assertAlmostEqual(sum(size * y for size, (_, y) in zip(sizes, means)), summary["ledger"]["fees"] / 1e8)

    def check_blocks(self, page, summary):
        charts = page.charts()
        unit = page.unit_of("Time since the block was found")
        times = {round(100 * y): 1000 * x * unit for x, y in points(charts["propagation"])}
        for percent in (50, 90, 99):
            self.assertAlmostEqual(times[percent], summary["propagation"][f"p{percent}_ms"])
        if "intervals" in charts:
            intervals = [x * page.unit_of("Time since the block before") for x, y in points(charts["intervals"]) if y > 0]
            self.assertEqual(len(intervals), summary["blocks"]["main_chain"])
            self.assertLessEqual(sum(intervals), summary["virtual_seconds"] + 1e-6)
        figures = (summary.get("attack") or {}).get("figures", {})
        if "revenue_share" in figures:
            self.assertIn((round(figures["hash_share"], 4), figures["revenue_share"]),
                          [(round(x, 4), y) for x, y in points(charts["revenue"])])

    def check_payments(self, page, summary):
        charts, payments = page.charts(), summary["transactions"]
        fees = points(charts["fees"])
        self.assertEqual(len(fees), summary["blocks"]["main_chain"])
        self.assertAlmostEqual(sum(y for _, y in fees), summary["ledger"]["fees"] / 1e8)
        end, waiting = points(charts["waiting"])[-1] if "waiting" in charts else (None, 0)
        self.assertEqual(waiting, payments["pending"] + payments["rejected"])
        if end is not None:
            self.assertAlmostEqual(end * page.unit_of("Time since the start"), summary["virtual_seconds"])

    def test_chart_table_and_json_of_a_sweep_do_not_differ(self):
        (self.folder / "p.toml").write_text(SELFISH_PLAN)
        cells = json.loads(self.run_good("sweep", "p.toml", "--json", "--report", "run.html"))["cells"]
        page = Page(self.folder / "run.html")
        chart = page.charts()["attack.figures.revenue_share"]
        table = [re.findall(r"<td>(.*?)</td>", row) for row in re.findall(r"<tr><td>.*", page.source)]
        for cell, row in zip(cells, table):
            (share, gamma), measure = cell["keys"].values(), cell["measures"]["attack.figures.revenue_share"]
            series = f"Others' hash rate on the attacker's block in a tie: {100 * gamma:g} %"
            self.assertIn((share, measure["mean"]), points(chart, series))
            self.assertIn((share, measure["theory"]), points(chart, series + " (theory)"))
            for shown, exact in zip((row[3], *row[4].split(" to "), row[5]), ("mean", "low", "high", "theory")):
                self.assertRegex(shown, r"^\d+(\.\d)?$")
                self.assertAlmostEqual(float(shown), 100 * measure[exact], delta=0.5)

    def test_cells_without_numbers_have_a_chart(self):
        (self.folder / "p.toml").write_text('seeds = 2\nset.workload.rounds = 1\ngrid.link.latency_law = ["fixed", "pareto"]\n')
        self.run_good("sweep", "p.toml", "--plot", "participants.csv")
        self.assertEqual((self.folder / "participants.csv").read_text().splitlines()[1:],
                         ["Simulated,fixed,10,10,10", "Simulated,pareto,10,10,10"])

    def test_what_cannot_be_written_is_said_before_the_run(self):
        self.assert_refused(USAGE, "name the file as one of: propagation.svg", "simulate", "--plot", "chart.svg")
        self.assert_refused(ENVIRONMENT, "cannot write missing/run.html", "simulate", "--report", "missing/run.html")
        self.assert_refused(ENVIRONMENT, "cannot write missing/run.html", "sweep", "--report", "missing/run.html")


if __name__ == "__main__":
    unittest.main()
