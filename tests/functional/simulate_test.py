#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant simulate` from its command line: results of scenarios, and every kind of wrong input."""
import json
import unittest

from support.program import CHECK_FAILED, ENVIRONMENT, INPUT, SOURCE, USAGE, ProgramTest, bezant

DRAWN_MAX = 40  # a larger network is described in figures


class SimulateTest(ProgramTest):
    def summary(self, *arguments):
        return json.loads(self.run_good("simulate", "--json", *arguments))

    def test_ten_agree_and_the_supply_balances(self):
        summary = self.summary()
        self.assertEqual(summary["participants"], 10)
        self.assertEqual(summary["agreement"]["tips"], 1)
        self.assertGreaterEqual(summary["agreement"]["height"], 5)
        ledger = summary["ledger"]
        self.assertTrue(ledger["balanced"])
        self.assertEqual(ledger["issued"], ledger["balances"])
        self.assertEqual(ledger["issued"], ledger["coins"])
        self.assertEqual(ledger["issued"], sum(ledger["by_participant"]))
        self.assertEqual(ledger["issued"],
                         10**10 + summary["blocks"]["main_chain"] * 10**9)
        payments = summary["transactions"]
        self.assertEqual(payments["created"],
                         payments["confirmed"] + payments["rejected"] + payments["pending"])
        self.assertGreater(payments["confirmed"], 0)
        self.assertEqual(summary["blocks"]["mined"],
                         summary["blocks"]["main_chain"] + summary["blocks"]["stale"])

    def test_one_seed_is_one_run(self):
        first, second = self.summary("--seed", 5), self.summary("--seed", 5)
        del first["wall_seconds"], second["wall_seconds"]
        self.assertEqual(first, second)
        self.assertNotEqual(first["digest"], self.summary("--seed", 6)["digest"])

    def test_messages_as_bytes_change_nothing(self):
        plain = self.summary("--rounds", 2)
        through_bytes = self.summary("--rounds", 2, "--set", "encode_messages=true")
        self.assertEqual(plain["digest"], through_bytes["digest"])

    def test_compact_blocks_are_reported_where_they_are_used(self):
        arguments = ["compact", "--set", "workload.blocks=5"]
        compact = self.summary(*arguments)["compact_blocks"]
        self.assertGreater(compact["incomplete"], 0)
        self.assertGreater(compact["arrived"], compact["first"])
        self.assertAlmostEqual(compact["failure_share"], compact["incomplete"] / compact["first"])
        self.assertRegex(self.run_good("simulate", *arguments), rf"that lacked payments +{compact['incomplete']}\n")
        self.assertNotIn("compact_blocks", self.summary("--rounds", 1))
        self.assertNotIn("ompact", self.run_good("simulate", "--rounds", 1))

    def test_rounds_are_reported(self):
        text = self.run_good("simulate", "--rounds", 2, "--pow", "sampled")
        for word in ("Round 2 of 2", "hash ", "previous ", "nonce ", "miner ", "payments ", "spread ",
                     "10 of 10 agree", "balanced, to the last unit", "digest "):
            self.assertIn(word, text)
        self.assertNotIn("\x1b", text, "no colour where it goes to a pipe")

    def test_any_network_and_number_of_participants(self):
        summary = self.summary("--participants", 25, "--rounds", 1)
        self.assertEqual(summary["participants"], 25)
        self.assertEqual(summary["agreement"]["tips"], 1)
        (self.folder / "pair.edges").write_text("0 1\n")
        summary = self.summary("--topology", "pair.edges", "--rounds", 1)
        self.assertEqual(summary["participants"], 2)

    def test_output_folder_holds_ledger_events_and_summary(self):
        text = self.run_good("simulate", "--rounds", 2, "--json", "--out", "run")
        folder = self.folder / "run"
        self.assertEqual(json.loads(text), json.loads((folder / "summary.json").read_text()))
        events = [json.loads(line) for line in (folder / "events.jsonl").read_text().splitlines()]
        times = [event["time_us"] for event in events]
        self.assertEqual(times, sorted(times))
        self.assertEqual(sum(event["event"] == "block_mined" for event in events),
                         json.loads(text)["blocks"]["mined"])
        self.assertIn("intact, from the first byte", self.run_good("verify", "run/ledger.bzt"))

    def test_the_network_that_was_written_gives_the_same_run(self):
        for run in (["--participants", 25], ["--set", "link.bandwidth_bps=100000"], ["--topology", "geographic"]):
            first = self.summary("--rounds", 1, "--out", "run", *run)
            again = self.summary("--rounds", 1, "--topology", "run/network.graphml")
            self.assertEqual(first["digest"], again["digest"], run)
        for run in ([], ["--set", "topology.generator=regular:4"], ["--set", "topology.regions=gervais_2016.toml"],
                    ["--set", "topology.generator=regular:4", "--set", "link.latency_max=1s"]):
            few = ["internet", "--participants", 60, "--set", "workload.blocks=30", *run]
            first = self.summary(*few, "--out", "run")
            again = self.summary(*few, "--topology", "run/network.graphml")
            self.assertEqual(first["digest"], again["digest"], run)

    def test_settings_that_change_nothing_are_named(self):
        warning = "--set relay.block_bytes=5 changes nothing: it counts only with model = \"relay\""
        result = bezant("simulate", "--json", "--set", "relay.block_bytes=5", folder=self.folder)
        self.assertEqual(result.stderr, f"bezant: warning: {warning}\n")
        self.assertEqual(json.loads(result.stdout)["warnings"], [warning])
        (self.folder / "x.toml").write_text('topology.generator = "ring"\nattack.groups = 4\n')
        self.assertIn("x.toml:2: attack.groups changes nothing: there is no attack",
                      bezant("simulate", "x.toml", folder=self.folder).stderr)
        self.assertEqual(bezant("simulate", "compact", "--set", "workload.blocks=2").stderr, "",
                         "built-in scenarios have keys for other models")

    def test_an_attack_may_need_more_rounds_than_the_user_asked_for(self):
        text = self.run_good("simulate", "--attack", "tamper", "--rounds", 2)
        self.assertIn("Round 2 of 2", text)
        self.assertIn("Round 3, which the attack needs", text)

    def listed_attacks(self):
        lines = self.run_good("simulate", "--list").split("--attack NAME\n")[1].split("\n")
        return [line.split()[0] for line in lines if line.startswith("  ") and line[2] != " "]

    def test_every_attack_that_is_listed_runs_by_its_name_alone(self):
        for name in self.listed_attacks():
            self.run_good("simulate", "--attack", name, "--set", "workload.blocks=20")

    def test_the_opening_shows_no_network_that_the_attack_has_replaced(self):
        short = "--set", "workload.blocks=1", "--set", "workload.duration=1s", "--rounds", 1
        scenarios = [[file.stem] for file in sorted(SOURCE.glob("scenarios/*.toml")) if ".sweep" not in file.name]
        attacks = [["--attack", name] for name in self.listed_attacks()]
        rewired = [["selfish", "--participants", 41], ["--attack", "selfish", "--set", "attack.gamma=0.2"],
                   *([name, "--attack", "selfish", "--set", "attack.connections=0.5"] for name in ("classroom", "internet"))]
        for run in scenarios + attacks + rewired:
            with self.subTest(run):
                self.assert_opening_shows_the_written_network(*run, *short)

    def assert_opening_shows_the_written_network(self, *run):
        opening = self.run_good("simulate", *run, "--out", "run").partition("\nParticipants ")[0]
        network = (self.folder / "run/network.graphml").read_text()
        nodes, links = network.count("<node "), network.count("<edge ")
        if nodes > DRAWN_MAX:
            self.assertIn(f"\n{nodes:,} participants, {links:,} links, ", opening)
            return
        unattacked = self.run_good("simulate", "--topology", "run/network.graphml", "--rounds", 1, "--pow", "sampled")
        _title, picture = unattacked.partition("\nParticipants ")[0].split("\n\n", 1)
        self.assertIn(f"\n\n{picture}", opening)

    def test_an_invalid_block_is_not_called_stale(self):
        text = self.run_good("simulate", "--attack", "inflate", "--rounds", 1, "--verbose")
        self.assertIn("by Judy: it is invalid: coinbase_overclaims", text)
        self.assertIn("0 stale, 1 invalid", text)

    def test_labels_of_a_network_are_the_participants_names(self):
        (self.folder / "towns.graphml").write_text(
            '<graphml><graph edgedefault="undirected"><node id="Köln"/><node id="Bonn"/>'
            '<node id="Aachen"/><edge source="Köln" target="Bonn"/>'
            '<edge source="Bonn" target="Aachen"/></graph></graphml>')
        text = self.run_good("simulate", "--topology", "towns.graphml", "--rounds", 2, "--attack",
                             "double-spend", "--set", "attack.attacker=0")
        self.assertIn("(1 Bonn)", text)
        self.assertRegex(text, r"miner     (Köln|Bonn|Aachen), with the public key")
        self.assertRegex(text, r"  2 Aachen +\d+\.\d+ +BZT")
        self.assertIn("Köln signs two payments", text)
        self.assertNotIn("participant 0", text)
        self.assertNotIn("Alice", text)

    def test_amounts_are_aligned_on_the_point(self):
        text = self.run_good("simulate", "--rounds", 3, "--verbose")
        for title, rows in (("Balances", 10), ("Supply audit", 5)):
            lines = text.split(f"\n{title} ")[1].splitlines()[1:rows + 1]
            self.assertEqual(len({line.index(".") for line in lines}), 1, lines)
            self.assertEqual(len({line.index(" BZT") for line in lines}), 1, lines)

    def test_output_fits_eighty_columns(self):
        runs = [["simulate", "--seed", 4], ["simulate", "--list"], ["simulate", "--help"],
                ["simulate", "--participants", 50, "--rounds", 1],
                ["simulate", "hundred", "--set", "workload.blocks=30"], ["simulate", "stormy"]]
        runs += [["simulate", "--rounds", 3, "--attack", name]
                 for name in ("double-spend", "forge", "tamper", "inflate", "majority")]
        runs += [["simulate", name, "--set", "workload.blocks=30", "--set", "workload.rounds=1"]
                 for name in ("race", "finney", "vector76", "selfish", "optimal-selfish", "withholding",
                              "empty-blocks", "flood", "partition", "time-warp", "eclipse")]
        runs += [["simulate", "compact", "--set", "workload.blocks=3"]]
        runs += [["simulate", "discovery", "--set", "workload.duration=600"]]
        for run in runs:
            for line in self.run_good(*run).splitlines():
                self.assertLessEqual(len(line), 80, f"{run}: {line}")
                self.assertEqual(line, line.rstrip(), f"{run}: {line}")

    def test_a_round_of_several_blocks_is_explained(self):
        text = self.run_good("simulate", "--seed", 4)
        self.assertIn("Heidi found another block 4", text)
        self.assertRegex(" ".join(text.split()), r"block grew longer, and won\.")
        self.assertIn("Block 2 was found before block 1 had reached everyone", self.run_good("simulate", "--seed", 3))

    def test_a_split_network_is_reported_at_once(self):
        crash = 'fault=[{kind="crash", at="5 s", participants=[1]}]'
        result = bezant("simulate", "--json", "--set", crash)
        self.assertEqual(result.returncode, CHECK_FAILED)
        self.assertIn("permanently cut off from Carol, Dave, Erin, Frank, Ivan and Judy: Alice, Grace "
                      "and Heidi. Why: Bob is down", result.stderr)
        failure = json.loads(result.stdout)["failure"]
        self.assertEqual(failure["check"], "separation")
        self.assertEqual(failure["parts"], [[0, 6, 7], [2, 3, 4, 5, 8, 9]])
        self.assertEqual(json.loads(result.stdout)["virtual_seconds"], 5)

    def test_a_failed_run_still_reports_its_attack(self):
        crash = 'fault=[{kind="crash", at="40 s", participants=[1]}]'
        result = bezant("simulate", "--attack", "forge", "--set", crash)
        self.assertEqual(result.returncode, CHECK_FAILED)
        self.assertIn("The attack failed. None of 4 forged payments", result.stdout)

    def test_mistakes_are_named(self):
        self.assert_refused(INPUT, "did you mean classroom?", "simulate", "clasroom")
        self.assert_refused(USAGE, "did you mean 'link.loss'?", "simulate", "--set", "link.los=0.1")
        self.assert_refused(USAGE, "KEY=VALUE", "simulate", "--set", "link.loss")
        self.assert_refused(USAGE, "whole number from 2", "simulate", "--participants", 1)
        self.assert_refused(USAGE, "regular:8", "simulate", "--topology", "rin")
        self.assert_refused(USAGE, "double-spend", "simulate", "--attack", "steal")
        self.assert_refused(USAGE, "real", "simulate", "--pow", "fake")
        self.assert_refused(USAGE, "there is no flag --sed", "simulate", "--sed", 1)
        self.assert_refused(USAGE, "did you mean --seed?", "simulate", "--sed", 1)
        self.assert_refused(USAGE, "did you mean simulate?", "simulte")
        self.assert_refused(USAGE, "Start here:\n  simulate")
        self.assert_refused(USAGE, "--color: wrong value 'red'; write one of: auto always never", "simulate",
                            "--color", "red")
        self.assert_refused(USAGE, "name of a folder", "simulate", "--out", "")
        (self.folder / "parts.edges").write_text("0 1\n2 3\n")
        self.assert_refused(INPUT, "2 parts", "simulate", "--topology", "parts.edges")
        (self.folder / "file").write_text("")
        self.assert_refused(ENVIRONMENT, "file", "simulate", "--rounds", 1, "--out", "file/run")
        (self.folder / "bad.toml").write_text("name = 'bad'\n[link]\nlos = 0.5\n")
        self.assert_refused(INPUT, "bad.toml:3", "simulate", "bad.toml")

    def test_a_run_that_cannot_converge_is_reported(self):
        self.assert_refused(CHECK_FAILED, "no_convergence", "simulate", "--set", "virtual_time_max=2s")


if __name__ == "__main__":
    unittest.main()
