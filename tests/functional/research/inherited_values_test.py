#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Searches every built-in scenario for an inherited value that beats the user's in silence (docs/method.md, "Four laws").

Scenarios, networks and keys come from the program, so a new one is searched by itself. With BEZANT_SEEDS=2000 the search tries
all of them; the usual 100 draws a twentieth.
"""
import itertools
import json
import os
import random
import re
import sys
import tomllib
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.drawn_scenarios import toml_of  # noqa: E402
from support.program import GOOD, SOURCE, ProgramTest, bezant  # noqa: E402

SHARE = int(os.environ.get("BEZANT_SEEDS", 100)) / 2000
# Values across the range of each type. A key admits only some of them.
LADDERS = {"whole number": [1, 3, 9, 20, 36, 2_000, 200_000, 20_000_000], "duration": ["1 ms", "50 ms", "2 s", "1 min", "30 min"],
           "amount in BZT": [0.00001, 0.001, 0.1, 10], "share": [0, 0.2, 0.45, 1], "factor": [0.5, 1, 4],
           "true or false": [False, True], "hash rate law": ["equal", "zipf:2"]}


def is_drawn(*names):
    return random.Random(" ".join(names)).random() < SHARE


def is_slow(key, value):
    """Real hashes take long, and so do thousands of blocks or pings a second."""
    if key == "difficulty":
        return value > 3
    if key == "network.hashes_per_block":
        return value < 2_000
    is_periodic = key in ("participant.ping_interval", "participant.fee_floor_interval")
    return (key, value) == ("network.proof_of_work", "real") or (is_periodic and value.endswith(" ms"))


def flat(table, prefix=""):
    """Returns the keys of a scenario by their full names."""
    keys = {}
    for name, value in table.items():
        keys |= flat(value, f"{prefix}{name}.") if isinstance(value, dict) else {prefix + name: value}
    return keys


def shrinking(keys):
    """Returns the settings that make a run of this scenario take some milliseconds."""
    is_relay, is_signed = keys.get("model") == "relay", keys.get("network.signers", 0) > 0
    participants = min(keys["participants"], 40 if is_relay else 12)
    settings = {"participants": participants, "virtual_time_max": "1 d"}
    if keys.get("mining.miners", 0) > participants:
        settings["mining.miners"] = participants
    if not is_relay:
        settings |= {"participant.ping_interval": 0, "participant.fee_floor_interval": 0, "checkers": False}
    if not is_relay and not is_signed:
        settings["network.proof_of_work"] = "sampled"
    if keys["workload.kind"] == "rounds":
        return settings | {"workload.rounds": 2}
    return settings | {"workload.payments_max": 6} | ({"workload.duration": "20 s"} if is_signed else {"workload.blocks": 6})


class InheritedValuesTest(ProgramTest):
    def listed(self, heading):
        """Returns the names under a heading of `simulate --list`."""
        [part] = [part for part in self.run_good("simulate", "--list").split("\n\n") if part.startswith(heading)]
        return re.findall(r"^  (\S+)", part, re.MULTILINE)

    def scenarios(self):
        return {name: flat(tomllib.loads((SOURCE / "scenarios" / f"{name}.toml").read_text())) for name in self.listed("Scenarios")}

    def own_file(self, keys):
        (self.folder / "own.toml").write_text("".join(f"{key} = {toml_of(value)}\n" for key, value in keys.items()))
        return "own.toml"

    def simulate(self, scenario, settings, *flags):
        """Returns the summary, or None if the run is refused or fails."""
        words = [f"--set={key}={toml_of(value)}" for key, value in settings.items()]
        result = bezant("simulate", scenario, "--json", *words, *flags, folder=self.folder)
        self.assertGreaterEqual(result.returncode, 0, (scenario, settings, result.stderr))
        return json.loads(result.stdout) if result.returncode == GOOD else None

    def test_a_users_value_counts_as_it_would_without_the_scenarios_related_values(self):
        kinds = dict(re.findall(r"^(\S+) = .*\n +(.*?)\. ", self.run_good("simulate", "--keys"), re.MULTILINE))
        for (name, keys), (key, kind) in itertools.product(self.scenarios().items(), kinds.items()):
            table = key.rpartition(".")[0] + "."
            # Another attacker has other luck, which may reach a limit; that is no override.
            related = [other for other in keys if other.startswith(table) and other not in (key, "attack.attacker")]
            # LengthTest searches the limits of the workload. Two strategies may play a few blocks alike by chance, and in a small
            # network with much churn nobody may stay.
            is_exempt = table == "workload." or key == "attack.kind" or key.endswith("_staying")
            if not related or is_exempt or not is_drawn(name, key):
                continue
            small = shrinking(keys)
            runs = [(value, self.simulate(name, small | {key: value}))
                    for value in LADDERS.get(kind.split(", or ")[0]) or re.findall(r'"(.*?)"', kind)
                    if not is_slow(key, value)]
            for (low, one), (high, other) in itertools.pairwise((value, run) for value, run in runs if run):
                if one["digest"] != other["digest"] or any(key in warning for warning in one["warnings"] + other["warnings"]):
                    continue
                # Without all related values a scenario may not run at all, so each is also left out alone.
                for left_out in {tuple(related), *((each,) for each in related)}:
                    own = self.own_file({each: value for each, value in keys.items() if each not in left_out})
                    freed = [self.simulate(own, small | {key: value}) for value in (low, high)]
                    with self.subTest(name, key=key, values=(low, high)):
                        self.assertFalse(all(freed) and freed[0]["digest"] != freed[1]["digest"], f"{left_out} overrides it")

    def exported(self, scenario, settings, network):
        """Returns the values of each attribute of a run's network, and the run's warnings."""
        summary = self.simulate(scenario, settings, "--topology", network, "--out", out := f"out{len(os.listdir(self.folder))}")
        if not summary:
            return None, []
        tree = ElementTree.parse(self.folder / out / "network.graphml")
        names = {key.get("id"): key.get("attr.name") for key in tree.iterfind("{*}key")}
        return {name: [data.text for data in tree.iterfind(f".//{{*}}data[@key='{key}']")]
                for key, name in names.items()}, summary["warnings"]

    def test_a_network_with_values_of_its_own_has_them_in_every_scenario(self):
        bare = {"workload.kind": "stream", "workload.blocks": 1, "network.proof_of_work": "sampled"}
        plain, _ = self.exported(self.own_file(bare), {"participants": 12}, "ring")
        for network in self.listed("Networks"):
            values, _ = self.exported(self.own_file(bare), {"participants": 12}, network)
            if not values or all(bool(values[name]) == bool(plain[name]) for name in values):
                continue
            for name, keys in self.scenarios().items():
                if not is_drawn(name, network) and name != "classroom":
                    continue
                small = shrinking(keys)
                own = bare | {key: keys[key] for key in ("seed", "model", "topology.regions") if key in keys}
                expected, _ = self.exported(self.own_file(own), {"participants": small["participants"]}, network)
                found, warnings = self.exported(name, small, network)
                with self.subTest(name, network=network):
                    is_named = any("--topology" in warning or "latency" in warning for warning in warnings)
                    self.assertTrue(not found or found == expected or is_named, "its links have other values")

    def test_more_miners_are_not_cut_to_the_scenarios_shares(self):
        run = self.simulate("gervais", {"participants": 40, "workload.blocks": 2, "mining.miners": 20})
        self.assertEqual([each["hash_share"] for each in run["revenue"].values()], [0.05] * 20)

    def test_settings_that_count_less_than_they_seem_are_named(self):
        ring = {"participants": 8, "workload.blocks": 2}
        for scenario, settings, words in [
                ("internet", {"relay.push": "all", "relay.message_time": "20 s"}, "relay.message_time counts only"),
                ("discovery", {"topology.generator": "geographic", "participants": 40}, "gives them no latency"),
                ("vector76", {"topology.generator": "geographic", "participants": 20}, "a latency of its own"),
                ("classroom", {"topology.generator": "ring", "mining.shares": [0.5, 0.5], "mining.miners": 4}, "to fewer")]:
            self.assertIn(words, " ".join(self.simulate(scenario, ring | settings)["warnings"]))


if __name__ == "__main__":
    unittest.main()
