#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A run is as it was asked for, or it warns. BEZANT_SEEDS is the percentage of the usual number of drawn scenarios."""
import json
import os
import random
import shutil
import sys
import unittest
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.drawn_scenarios import VALUES, drawn_settings, write_scenario  # noqa: E402
from support.measured_run import MeasuredRun  # noqa: E402
from support.program import GOOD, ProgramTest, bezant  # noqa: E402

KINDS = ["load", "block_interval", "hash_share", "gamma", "partition", "length"]
SCENARIOS = 2 * int(os.environ.get("BEZANT_SEEDS", 100))
STREAM = ["workload.kind=stream", "network.proof_of_work=sampled"]


class DrawnScenariosTest(ProgramTest):
    def test_the_draw_knows_every_key(self):
        keys = {line.split()[0] for line in self.run_good("simulate", "--keys").splitlines() if " = " in line and line[0] != " "}
        self.assertEqual(keys - set(VALUES), set())

    def test_each_quantity_is_as_asked_or_warned_of(self):
        seen, ran = Counter(), 0
        for number in range(SCENARIOS):
            settings = drawn_settings(random.Random(number))
            write_scenario(settings, self.folder)
            shutil.rmtree(self.folder / "out", ignore_errors=True)
            result = bezant("simulate", "drawn.toml", "--json", "--out", "out", folder=self.folder)
            self.assertGreaterEqual(result.returncode, 0, (number, settings, result.stderr))
            if result.returncode != GOOD:
                continue
            ran += 1
            run = MeasuredRun(settings, self.folder / "out")
            warned = {deviation["kind"] for deviation in run.summary["deviations"]}
            for kind in KINDS:
                is_as_asked = getattr(run, f"{kind}_is_as_asked")()
                seen[kind, is_as_asked, kind in warned] += 1
                if is_as_asked is not None:
                    with self.subTest(number=number, kind=kind):
                        self.assertEqual(kind in warned, not is_as_asked, (settings, run.summary["deviations"]))
        for kind in KINDS:
            print(f"{kind}: {seen[kind, True, False]} as asked, {seen[kind, False, True]} not as asked and warned of, "
                  f"{seen[kind, None, True]} more warnings, in {ran} runs")
        self.assertGreater(ran, 0.8 * SCENARIOS)
        if SCENARIOS >= 200:
            self.assertEqual([kind for kind in KINDS if not seen[kind, False, True]], [], "each kind is seen to go wrong")


class WarningsTest(ProgramTest):
    def summary(self, scenario, *settings):
        return json.loads(self.run_good("simulate", scenario, "--json", *(f"--set={setting}" for setting in settings)))

    def assert_warns(self, kind, cause, *arguments):
        summary = self.summary(*arguments)
        [deviation] = [each for each in summary["deviations"] if each["kind"] == kind]
        self.assertIn(cause, deviation["warning"])
        self.assertIn(deviation["warning"], summary["warnings"])
        return summary, deviation

    def test_a_workload_delivers_its_rate_by_default(self):
        for rate in (1_000, 4_000):
            summary = self.summary("classroom", *STREAM, "workload.duration=1h", "network.block_interval_seconds=600",
                                   f"workload.payments_per_1000_seconds={rate}")
            self.assertAlmostEqual(summary["transactions"]["created"] / (3.6 * rate), 1, delta=0.05)
            self.assertEqual(summary["warnings"], [])
        self.assertEqual(self.summary("classroom", "workload.payments_per_round=100")["transactions"]["created"], 500)

    def test_the_allocation_of_a_built_in_scenario_does_not_limit_the_rate(self):
        summary = self.summary("empty-blocks", "workload.payments_per_1000_seconds=10000", "workload.blocks=5")
        self.assertEqual(summary["warnings"], [])

    def test_the_allocation_leaves_room_for_mining(self):
        self.summary("classroom", "network.proof_of_work=sampled", "network.subsidy=21000000", "network.halving_blocks=4390",
                     "workload.amount_max=21000000", "workload.payments_per_round=100")

    def test_a_generator_is_not_dropped_for_the_scenarios_file(self):
        self.run_good("simulate", "--participants", 5, "--rounds", 1, "--set", "topology.generator=complete", "--out", "out")
        self.assertEqual((self.folder / "out" / "network.graphml").read_text().count("<edge "), 10)

    def test_churn_that_splits_the_network(self):
        churn = [*STREAM, "workload.duration=10min", "churn.until=10min", "churn.online_mean=2min", "churn.offline_mean=30s"]
        self.assert_warns("partition", "churn split", "classroom", *churn)
        kinds = [each["kind"] for each in self.summary("classroom", *churn, "topology.generator=complete")["deviations"]]
        self.assertNotIn("partition", kinds)

    def test_theory_does_not_follow_the_luck_of_ties(self):
        theories = {self.summary("selfish", "model=relay", "relay.block_bytes=1000", "workload.blocks=100", f"seed={seed}")
                    ["attack"]["theory"]["revenue_share"] for seed in range(4)}
        self.assertEqual([round(theory, 3) for theory in theories], [0.416])

    def test_an_attacker_does_not_swallow_payments(self):
        summary = self.summary("classroom", "attack.kind=forge", "workload.payments_per_round=10")
        self.assertEqual((summary["transactions"]["confirmed"], summary["warnings"]), (50, []))

    def test_too_few_coins_are_named(self):
        summary, deviation = self.assert_warns("load", "network.allocation", "classroom", *STREAM, "workload.duration=1h",
                                               "network.block_interval_seconds=600", "workload.payments_per_1000_seconds=1000",
                                               "network.allocation=10")
        self.assertEqual(deviation["happened"], summary["transactions"]["created"])

    def test_an_effect_that_was_asked_for_is_no_deviation(self):
        base = ["classroom", *STREAM, "topology.generator=complete", "workload.blocks=300"]
        for settings in (["churn.until=1d", "churn.online_mean=10min", "churn.offline_mean=10min"],
                         ["network.schedule=asert", "network.block_interval_seconds=60", "hash_rate=[{at=60,factor=0.3}]"]):
            self.assertEqual(self.summary(*base, *settings)["warnings"], [], settings)

    def test_a_deviation_can_be_accepted_by_name(self):
        for accepted, left in (("hash_share", []), ('["load"]', ["hash_share"])):
            summary = self.summary("majority", "attack.hash_share=0.001", f"accept_deviations={accepted}")
            self.assertEqual(([each["kind"] for each in summary["deviations"]], len(summary["warnings"])), (left, len(left)))

    def test_a_share_that_the_attack_cannot_have(self):
        _, deviation = self.assert_warns("hash_share", "another share", "majority", "attack.hash_share=0.001")
        self.assertEqual((deviation["asked"], deviation["happened"]), (0.001, 0.01))

    def test_gamma_under_asert_has_a_warning_and_no_theory(self):
        summary, _ = self.assert_warns("gamma", "work decided", "stubborn", "attack.gamma=0", "workload.blocks=500",
                                       "network.schedule=asert", "network.block_interval_seconds=600")
        self.assertEqual(summary["attack"]["theory"], {})
        self.assertIn("differed in work", summary["attack"]["no_theory"])
        self.assertNotIn("theory expects", summary["attack"]["detail"])

    def test_gamma_with_long_delays(self):
        summary, _ = self.assert_warns("gamma", "to spread", "selfish", "model=relay", "network.hashes_per_block=60000",
                                       "workload.blocks=500")
        self.assertIn("no delays", summary["attack"]["no_theory"])

    def test_theory_names_the_assumption_that_failed(self):
        crash = 'fault=[{kind="crash",at=5,participants=[1]},{kind="restart",at=60,participants=[1]}]'
        for scenario, setting, words in [("majority", crash, "participant 1 crashes"), ("finney", "link.latency=10s", "no delays"),
                                         ("majority", "hash_rate=[{at=1,participants=[0],factor=2}]", "steady hash rates"),
                                         ("empty-blocks", "network.block_bytes_max=1000", "room for all payments")]:
            with self.subTest(scenario=scenario, setting=setting):
                self.assertIsNone(self.summary(scenario)["attack"]["no_theory"])
                attack = self.summary(scenario, setting)["attack"]
                self.assertIn(words, attack["no_theory"])
                self.assertEqual((attack["theory_odds"], attack["theory"]), (None, {}))
                self.assertNotIn("In theory", attack["detail"])

    def test_the_partition_attack_leaves_two_parts_in_a_tree(self):
        for seed in range(20):
            summary = self.summary("partition", "topology.generator=barabasi-albert:1", f"seed={seed}")
            self.assertEqual(summary["deviations"], [], seed)

    def test_honest_mining_is_measured_by_the_miners_that_ran(self):
        others = [who for who in range(1, 9)]
        gone = f'fault=[{{kind="leave",at=1,participants={others}}},{{kind="restart",at="9 d",participants={others}}}]'
        figures = self.summary("selfish", "attack.hash_share=0.1", "workload.blocks=300", gone)["attack"]["figures"]
        self.assertGreater(figures["hash_share"], 0.2)
        self.assertAlmostEqual(figures["honest_share"], figures["hash_share"], delta=0.02)

    def test_luck_is_no_success(self):
        # At the threshold, selfish mining earns what honest mining does, and more than that in half of all runs.
        attacks = [self.summary("selfish", "model=relay", "relay.block_bytes=1000", "attack.hash_share=0.25",
                                "workload.blocks=1000", f"seed={seed}")["attack"] for seed in range(30)]
        self.assertGreater(sum(attack["figures"]["revenue_share"] > 0.25 for attack in attacks), 9)
        self.assertLess(sum(attack["succeeded"] for attack in attacks), 5)

    def test_the_warning_is_in_the_terminal_the_report_and_the_charts(self):
        result = bezant("simulate", "--set", 'fault=[{kind="partition",at=1,participants=[3]},{kind="heal",at=2}]',
                        "--report", "run.html", folder=self.folder)
        self.assertIn("warning: the partition at 1.00 s left the network in 4 parts, not 2", result.stderr)
        report = (self.folder / "run.html").read_text()
        self.assertIn("Warning: the partition at 1.00 s", report)
        self.assertIn("Not as asked: parts of a partition", report)


if __name__ == "__main__":
    unittest.main()
