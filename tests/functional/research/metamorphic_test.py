#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Relations between two runs that must hold whatever the scenario (docs/method.md, "Four laws").

Keys come from `simulate --keys`, attributes from the exported network, and scenarios from scenarios/, so a new one is tested
by itself. BEZANT_SEEDS is the percentage of the usual number of draws.
"""
import csv
import itertools
import json
import os
import random
import re
import shutil
import sys
import tomllib
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.drawn_scenarios import GRAPHML, toml_of  # noqa: E402
from support.program import CHECK_FAILED, GOOD, SOURCE, ProgramTest, bezant  # noqa: E402

DRAWS = max(1, int(os.environ.get("BEZANT_SEEDS", 100)) // 100)
MODELS = ["ledger", "relay"]
REGIONS = [file.name for file in sorted((SOURCE / "data").glob("*.toml")) if "region_share" in file.read_text()]
LINKS = [{}, {"link.latency": "100 ms"}, {"link.bandwidth_bps": 2_000_000}]
# Pairs of values that lie far apart. The first that the scenario admits is used.
FAR_APART = {"whole number": [[2, 6], [10_000, 100_000], [0, 1]], "duration": [["100 ms", "10 s"], [0, "100 us"], ["1 h", "1 d"]],
             "amount in BZT": [[0.2, 2], [0.0002, 0.002]], "share": [[0.1, 0.6]], "factor": [[0.1, 1], [2, 20]],
             "true or false": [[False, True]], "list of shares": [[[0.5, 0.5], [0.1, 0.9]]], "list of participants": [[[1], [2]]],
             "hash rate law": [["equal", "zipf:2"]], "list of deviations": [[[], ["load"]]],
             "text": [["ring", "star"], REGIONS[:2]], "list of strings, or a file": [[list("ABCDEFGH"), list("abcdefgh")]]}
FAR_APART |= {f"whole number, or {other}": FAR_APART["whole number"]
              for other in ('"auto"', "a list of participants", "a name", "a bit rate", "a duration")}


def drawn_stream(chance, model):
    return {"model": model, "participants": 8, "network.proof_of_work": "sampled", "network.block_interval_seconds": 60,
            "workload.kind": "stream", "workload.blocks": 12, "link.latency_law": chance.choice(["fixed", "pareto"]),
            "topology.generator": chance.choice(["regular:4", "ring", "complete"]),
            **({"workload.payments_per_1000_seconds": 20} if model == "ledger" else {})}


def lines_of(settings, prefix=""):
    return "".join(f"{prefix}{key} = {toml_of(value)}\n" for key, value in settings.items())


def measures_of(summary):
    return {name: value for name, value in summary.items() if name not in ("wall_seconds", "digest", "warnings")}


class RunTest(ProgramTest):
    def run_with(self, settings, *flags):
        (self.folder / "drawn.toml").write_text(lines_of(settings))
        return json.loads(self.run_good("simulate", "drawn.toml", "--json", *flags))

    def sweep(self, settings, plan, *flags):
        shutil.rmtree(self.folder / "out", ignore_errors=True)
        (self.folder / "drawn.toml").write_text(lines_of(settings))
        (self.folder / "plan.toml").write_text(lines_of({"scenario": "drawn.toml", "seeds": 1} | plan))
        return bezant("sweep", "plan.toml", "--threads", 1, "--out", "out", *flags, folder=self.folder)


class KeysTest(RunTest):
    def test_a_great_change_of_any_key_changes_a_measure_or_is_named(self):
        keys = re.findall(r"^(\S+) = .*\n +(.*?)\. ", self.run_good("simulate", "--keys"), re.MULTILINE)
        self.assertGreater(len(keys), 100)
        for (key, kind), model, draw in itertools.product(keys, MODELS, range(DRAWS)):
            chance = random.Random(f"{key} {model} {draw}")
            settings = drawn_stream(chance, model) | chance.choice(LINKS)
            with self.subTest(key=key, settings=settings):
                for pair in FAR_APART.get(kind) or [re.findall(r'"(.*?)"', kind)[:2]]:
                    result = self.sweep(settings, {f"grid.{key}": pair}, "--json")
                    if result.returncode in (GOOD, CHECK_FAILED):
                        break
                means = [{name: each["mean"] for name, each in cell["measures"].items()}
                         for cell in json.loads(result.stdout or '{"cells": []}')["cells"]]
                if means and means[0] != means[1]:
                    self.assertNotIn(f"{key} changed no measure", result.stderr)
                elif result.returncode != CHECK_FAILED:
                    self.assertIn(key, result.stderr)


class Export:
    """A run's network.graphml, to be changed and saved as other programs do."""

    def __init__(self, folder):
        self.folder, self.tree = folder, ElementTree.parse(folder / "first/network.graphml")
        self.names = {key.get("id"): key.get("attr.name") for key in self.tree.iterfind("{*}key")}
        self.values = {name: [data for data in self.tree.iterfind(".//{*}data") if data.get("key") == key]
                       for key, name in self.names.items()}

    def saved(self, names=(), change=None):
        for data in itertools.chain(*map(self.values.get, names)):
            data.text = str(change(float(data.text)))
        self.tree.write(self.folder / "saved.graphml")
        return "saved.graphml"

    def as_edge_list(self):
        rows = [edge.attrib | {self.names[data.get("key")]: data.text for data in edge}
                for edge in self.tree.iterfind(".//{*}edge")]
        with open(self.folder / "saved.csv", "w", newline="") as file:
            table = csv.DictWriter(file, max(rows, key=len))
            table.writeheader()
            table.writerows(rows)
        return "saved.csv"


class NetworksTest(RunTest):
    def exports(self):
        """Yields the settings and the summary of runs that have just exported their networks."""
        for number, (model, regions, links, generator, _) in enumerate(
                itertools.product(MODELS, REGIONS, LINKS, ["geographic", "regular:4"], range(DRAWS))):
            settings = drawn_stream(random.Random(number), model) | {"seed": number, "participants": 24}
            settings |= links | {"topology.regions": regions, "topology.generator": generator}
            shutil.rmtree(self.folder / "first", ignore_errors=True)
            first = self.run_with(settings, "--out", "first")
            yield {key: value for key, value in settings.items() if key not in ("topology.regions", *links)}, first

    def test_every_round_trip_gives_the_same_run(self):
        for settings, first in self.exports():
            export = Export(self.folder)
            ways = {"unchanged": "first/network.graphml", "floats, as of NetworkX": export.saved(export.values, float)}
            if not export.values["upload_bps"]:
                ways["edge list"] = export.as_edge_list()
            for way, file in ways.items():
                with self.subTest(way, settings=settings):
                    self.assertEqual(self.run_with(settings, "--topology", file)["digest"], first["digest"])

    def test_a_great_change_of_any_attribute_changes_a_measure_or_is_named(self):
        for settings, _ in self.exports():
            before = self.run_with(settings, "--topology", "first/network.graphml")
            for name in [name for name, values in Export(self.folder).values.items() if values]:
                factor = random.Random(f"{name} {settings}").choice([0.1, 10])
                file = Export(self.folder).saved([name], lambda value: round(value * factor))
                with self.subTest(name, factor=factor, settings=settings):
                    after = bezant("simulate", "drawn.toml", "--json", "--topology", file, folder=self.folder)
                    if after.returncode != GOOD or measures_of(json.loads(after.stdout)) == measures_of(before):
                        self.assertRegex(after.stderr, f"{name}|topology.regions to")

    def test_both_models_link_several_attackers_alike(self):
        settings = {"participants": 20, "topology.generator": "ring", "seed": 2, "link.latency": "9 ms", "attack.kind": "selfish",
                    "attack.connections": 0.3, "attack.hash_share": 0.2, "attacker": [{"participant": 5}]}
        for model in MODELS:
            self.run_with(drawn_stream(random.Random(0), model) | settings, "--out", model)
        self.assertEqual(*((self.folder / model / "network.graphml").read_text() for model in MODELS))

    def test_a_key_of_links_changes_only_its_own_attribute(self):
        def exported(settings):
            shutil.rmtree(self.folder / "first", ignore_errors=True)
            self.run_with(settings, "--out", "first")
            return {name: [data.text for data in Export(self.folder).values[name]] for name in ("latency_ms", "bandwidth_bps")}

        for model, links in itertools.product(MODELS, LINKS[1:]):
            settings = drawn_stream(random.Random(0), model) | {"topology.generator": "geographic"}
            before, after = exported(settings), exported(settings | links)
            with self.subTest(settings=settings | links):
                self.assertEqual(sum(before[name] != after[name] for name in before), 1)


class NamedInputsTest(RunTest):
    def test_what_is_overridden_or_ambiguous_is_named(self):
        (self.folder / "ring.graphml").write_text(GRAPHML)
        (self.folder / "names.csv").write_text("Ann,Zo\u00eb\nZoe\u0308,Ann\n")
        selfish = ["--set=topology.hash_rate_attribute=power", "--attack=selfish"]
        for flags, words in ((["--seed=2", "--set=seed=3"], "--seed 2 changes nothing"),
                             (["--topology=ring", "--set=topology.generator=star"], "star changes nothing"),
                             (["--topology=ring.graphml"], "'power' is not read"),
                             (["--topology=ring.graphml", *selfish], "not from the network's file"),
                             (["--set=model=relay", "--set=link.latency=1ms", "--set=relay.block_bytes=9"], "limited bandwidth"),
                             (["--set=mining.miners=2", "--set=hash_rate=[{at=1,factor=9,participants=[5]}]"], "no hash rate"),
                             (["--topology=names.csv"], "how accents are encoded")):
            self.assertIn(words, " ".join(self.run_with(drawn_stream(random.Random(0), "ledger"), *flags)["warnings"]))


class LengthTest(RunTest):
    def test_no_limit_of_a_built_in_scenario_keeps_a_longer_run_from_being_longer(self):
        for file in sorted((SOURCE / "scenarios").glob("*.toml")):
            scenario = tomllib.loads(file.read_text())
            workload = scenario.get("workload", {})
            if workload.get("kind") != "stream" or {"attack", "discovery", "chaos"} & set(scenario):
                continue
            if scenario.get("network", {}).get("signers"):  # signers make blocks only for payments
                continue
            # The pace is chosen so that the scenario's own limit comes soon, and the run asks for twice as much.
            small = ["participants=2", "topology.generator=line", "mining.shares=[]", "mining.miners=2", "relay.block_bytes=100",
                     "workload.payments_per_1000_seconds=0", "participant.ping_interval=0", "network.schedule=fixed"]
            if seconds := 20 * workload.get("blocks", 0):
                ways = [f"workload.duration={seconds}"]
                if scenario.get("model") != "relay":
                    ways.append(f'fault=[{{kind="partition",at=1,participants=[0]}},{{kind="heal",at={seconds}}}]')
                wishes = [(["network.block_interval_seconds=10", way], seconds / 10) for way in ways]
            else:
                wishes = [(["network.block_interval_seconds=86400", "workload.blocks=40"], 40)]
            for settings, blocks in wishes:
                with self.subTest(file.stem, settings=settings):
                    self.assertGreater(self.built_in(file.stem, *small, *settings)["blocks"]["mined"], 0.75 * blocks)

    def test_no_limit_of_a_built_in_scenario_cuts_its_rate_of_payments(self):
        for file in sorted((SOURCE / "scenarios").glob("*.toml")):
            workload = tomllib.loads(file.read_text()).get("workload", {})
            if 0 < workload.get("payments_max", 0) <= 100:
                seconds = 300_000 // workload["payments_per_1000_seconds"]
                with self.subTest(file.stem):
                    run = self.built_in(file.stem, f"workload.duration={seconds}", "attack.kind=none")
                    self.assertGreater(run["transactions"]["created"], 200)

    def test_a_limit_of_the_users_own_is_kept_and_named(self):
        settings = drawn_stream(random.Random(0), "ledger") | {"workload.payments_max": 3}
        for setting, limit in (("duration=30d", "blocks"), ("payments_per_1000_seconds=100", "payments_max")):
            run = self.run_with(settings, f"--set=workload.{setting}")
            self.assertIn(f"workload.{limit} ends", run["warnings"][0])
            self.assertEqual(run["transactions"]["created"], 3)

    def test_a_late_event_never_shortens_a_run_and_is_always_reached(self):
        for factor in (0.1, 10):
            run = self.built_in("compact", "participants=4", "topology.generator=line", "workload.payments_per_1000_seconds=0",
                                f"hash_rate=[{{at=100,factor={factor}}},{{at=2500,factor=1}}]")
            self.assertEqual((run["blocks"]["main_chain"] >= 60, run["virtual_seconds"] > 2_500, run["warnings"]), (True, True, []))

    def test_a_run_may_last_more_than_a_year(self):
        run = self.built_in("internet", "participants=2", "workload.duration=400d", "network.block_interval_seconds=86400")
        self.assertGreaterEqual(run["virtual_seconds"], 400 * 86_400)

    def test_the_difficulty_of_a_built_in_scenario_yields_to_an_interval(self):
        settings = ["participants=9", "workload.blocks=60", "workload.payments_per_1000_seconds=0", "network.schedule=asert",
                    "network.block_interval_seconds=60", "hash_rate=[{at=100,factor=0.9}]"]
        self.assertGreater(self.built_in("hundred", *settings)["block_interval_seconds"], 40)
        self.assertIn("first target", self.built_in("hundred", *settings, "network.hashes_per_block=1000000")["warnings"][0])

    def built_in(self, name, *settings):
        return json.loads(self.run_good("simulate", name, "--json", *(f"--set={each}" for each in settings)))


class PopulationTest(RunTest):
    STREAM = drawn_stream(random.Random(0), "ledger") | {"topology.generator": "complete", "link.latency_law": "fixed"}

    def test_absences_do_not_slow_the_network_and_a_long_partition_does(self):
        churn = {"churn.until": "4 h", "churn.online_mean": "20 min", "churn.offline_mean": "10 min"}
        split = {"fault": [{"kind": "partition", "at": 1, "participants": [0, 1, 2, 3]}, {"kind": "heal", "at": "5 h"}]}
        for settings in churn, split:
            run = self.run_with(self.STREAM | settings | {"workload.blocks": 220})
            times = run["propagation"]
            self.assertEqual(times["samples"] + times["left_out"]["offline"], 7 * run["blocks"]["main_chain"])
            self.assertEqual((times["left_out"]["offline"] > 0, times["p90_ms"] < 500), (settings is churn,) * 2)

    def test_arrivals_on_a_branch_that_loses_much_later_do_not_count(self):
        turns = [("leave", 1, [4, 5, 6, 7]), ("leave", 18_000, [0, 1, 2, 3]), ("restart", 18_001, [4, 5, 6, 7]),
                 ("restart", 45_000, [0, 1, 2, 3])]
        faults = [{"kind": kind, "at": at, "participants": who} for kind, at, who in turns]
        run = self.run_with(self.STREAM | {"fault": faults, "workload.blocks": 280, "workload.payments_per_1000_seconds": 0})
        self.assertEqual(run["propagation"]["samples"] + run["propagation"]["left_out"]["offline"], 7 * run["blocks"]["main_chain"])

    def test_the_loser_of_a_conflict_does_not_wait(self):
        times = json.loads(self.run_good("simulate", "--attack=double-spend", "--json"))["confirmation"]
        self.assertEqual((times["censored"], times["left_out"], any(times["more_than"].values())),
                         (0, {"refused": 1, "warm_up": 0}, False))

    def test_an_overloaded_median_is_a_bound_in_every_output(self):
        plan = {"measures": ["confirmation.p50_seconds"], "grid.workload.payments_per_1000_seconds": [20, 1_000]}
        result = self.sweep(self.STREAM | {"network.block_bytes_max": 2_000}, plan, "--report", "report.html")
        with open(self.folder / "out/cells.csv", newline="") as file:
            light, heavy = csv.DictReader(file)
        self.assertEqual((light["more_than"], heavy["more_than"]), ("0", "1"))
        self.assertGreater(int(heavy["censored"]), 3 * int(heavy["samples"]))
        self.assertGreater(float(heavy["mean"]), 5 * float(light["mean"]))
        self.assertIn("confirmation.more_than.p50_seconds", (self.folder / "out/runs.csv").read_text())
        self.assertRegex(result.stdout, r"1000 +1 +> \d")
        self.assertIn("only a lower bound in 1 run", result.stderr)
        report = (self.folder / "report.html").read_text()
        self.assertEqual((report.count('<path class="mark"'), report.count(">more than ")), (1, 1))


if __name__ == "__main__":
    unittest.main()
