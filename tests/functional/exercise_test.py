#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A student's own exercise, from the command line (docs/exercise.md)."""
import csv
import json
import re
import tomllib
import unittest

from support.program import SOURCE, USAGE, ProgramTest, bezant

EXERCISE = SOURCE / "docs/exercise.toml"
UNITS = 100_000_000
BLOCK = re.compile(r"^  (?:Block|Stale) (\d+) +hash (\w+)\W+ hash pointer (\w+)\W+ nonce [\d,]+\n"
                   r" +miner +(\w+), with the public key", re.M)


def counted_by_hand(text):
    exercise = tomllib.loads(text)
    balances = {name: exercise.get("balances", {}).get(name, 10) for name in exercise["neighbours"]}
    for each in exercise["round"]:
        balances[each["miner"]] += 10
        for payer, payee, amount in each["payments"]:
            balances[payer] -= amount
            balances[payee] += amount
    return [round(balance * UNITS) for balance in balances.values()]


class Exercise(ProgramTest):
    def summary(self, *arguments):
        return json.loads(self.run_good(*arguments, "--json"))

    def test_the_manuals_exercises_are_short_and_their_balances_equal_a_count_by_hand(self):
        short = re.search(r"```toml\n(.*?)```", (SOURCE / "README.md").read_text(), re.S)[1]
        for text in (short, EXERCISE.read_text()):
            (self.folder / "mine.toml").write_text(text)
            summary = self.summary("simulate", "mine.toml")
            self.assertLessEqual(len(text.splitlines()), 35)
            self.assertEqual(summary["ledger"]["by_participant"], counted_by_hand(text))
            self.assertEqual((summary["scenario"], summary["warnings"]), ("mine", []))

    def test_real_nodes_end_with_the_same_balances_and_refuse_the_same_payment(self):
        text = EXERCISE.read_text()
        (self.folder / "mine.toml").write_text(text.replace('["Jon", "Ben", 1]', '["Jon", "Ben", 1], ["Ines", "Ana", 15]'))
        real, simulated = self.summary("up", "mine.toml"), self.summary("simulate", "mine.toml")
        self.assertEqual(real["ledger"]["by_participant"], counted_by_hand(text))
        self.assertEqual([each["reason"] for each in real["refused_orders"]], ["insufficient_funds"])
        self.assertEqual(real["refused_orders"], simulated["refused_orders"])

    def test_the_report_has_every_block_also_stale_ones_and_those_after_the_last_round(self):
        late = 'action=[{kind="mine", at=500, participant="Bob"}, {kind="mine", at=500, participant="Judy"}]'
        for seed in range(1, 7):
            printed = self.run_good("simulate", "--seed", seed, "--save", "plain.toml", "--out", "out",
                                    "--set", "link.latency=300ms")
            if seed % 2:
                printed = self.run_good("simulate", "plain.toml", "--out", "out", "--set", late)
            with open(self.folder / "out/blocks.csv", newline="") as table:
                mined = sorted((row["height"], row["hash"][:12]) for row in csv.DictReader(table) if row["height"] != "0")
            self.assertEqual(sorted(block[:2] for block in BLOCK.findall(printed)), mined, seed)

    def test_a_refused_order_is_named_in_report_warning_summary_and_events(self):
        done = bezant("simulate", EXERCISE, "--set", 'mining.miners=["Ana", "Ben", "Dara", "Ines"]', "--out", "out",
                      folder=self.folder)
        for text in (done.stdout, done.stderr):
            self.assertIn("Femi cannot mine: Femi has no hash rate", " ".join(text.split()))
        events = [json.loads(line) for line in (self.folder / "out/events.jsonl").read_text().splitlines()]
        results = [event for event in events if event["event"] == "order_result"]
        self.assertEqual(len(results), 8 + 5)
        refused = json.loads((self.folder / "out/summary.json").read_text())["refused_orders"]
        self.assertEqual([(each["table"], each["reason"]) for each in results if not each["done"]], [(1, "no_hash_rate")])
        self.assertEqual([(each["table"], each["reason"]) for each in refused], [(1, "no_hash_rate")])

    def test_a_sweep_and_the_html_report_take_it(self):
        self.assertIn("difficulty", self.run_good("sweep", EXERCISE, "--grid", "difficulty=1,2", "--seeds", 2))
        self.run_good("simulate", EXERCISE, "--report", "report.html")
        self.assertEqual(len(re.findall(r"nonce +[\d,]+\n +miner", (self.folder / "report.html").read_text())), 5)

    def test_saving_never_replaces_an_edited_file(self):
        digest = self.summary("simulate", "--seed", 5, "--out", "out")["digest"]
        saved = self.folder / "out/scenario.toml"
        self.assertEqual(self.summary("simulate", saved)["digest"], digest)
        edited = saved.read_text() + "# my note\n"
        saved.write_text(edited)
        self.assert_refused(USAGE, "is not replaced", "simulate", "--save", saved)
        self.assertIn("is not replaced", bezant("simulate", "--out", "out", folder=self.folder).stderr)
        self.assertEqual(bezant("simulate", saved, "--out", "out", folder=self.folder).stderr, "")
        self.assertEqual(saved.read_text(), edited)


if __name__ == "__main__":
    unittest.main()
