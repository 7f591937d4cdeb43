#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Ledgers that prove less than others: with sampled work, or with rules to which the genesis block does not commit."""
import json
import sys
import tomllib
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.ledger_reader import sha256  # noqa: E402
from support.program import CHECK_FAILED, GOOD, INPUT, SOURCE, USAGE, ProgramTest, bezant  # noqa: E402

VERSION_AT = 8
NO_WORK = "The work is not proved"
NO_RULES = "The rules are not proved"


def schedule_at(data):
    prefix = 13 + data[12]  # after magic, version and name
    return prefix + 1 + data[prefix]


class SavedLedgersTest(ProgramTest):
    def simulate(self, *words):
        self.run_good("simulate", "--json", "--out", "run", *words)
        return bytearray((self.folder / "run/ledger.bzt").read_bytes())

    def forge(self, data):
        (self.folder / "forged.bzt").write_bytes(data[:-32] + sha256(data[:-32]))
        return "forged.bzt"

    def assert_no_network(self, why, path):
        self.assert_refused(USAGE, why, "node", "--network", path, "--data", "node", "--no-listen", "--no-rpc")
        self.assert_refused(USAGE, why, "wallet", "create", "own.bzw", "--network", path)

    def test_the_ledger_of_every_scenario_verifies(self):
        for path in sorted(SOURCE.glob("scenarios/*.toml")):
            scenario = tomllib.loads(path.read_text())
            if path.name.endswith(".sweep.toml") or scenario.get("model") == "relay":
                continue
            workload = scenario["workload"]
            shorter = {"participants": min(scenario["participants"], 100)}
            if "blocks" in workload:
                shorter["workload.blocks"] = min(workload["blocks"], 5)
            if workload.get("duration", "").endswith("d"):
                shorter |= {"workload.duration": "30min", "workload.payments_max": 20}
            with self.subTest(path.stem):
                self.simulate(path.stem, *(f"--set={key}={value}" for key, value in shorter.items()))
                said = json.loads(self.run_good("verify", "run", "--json"))
                network = scenario["network"]
                work = "none" if "signers" in network else network["proof_of_work"]
                self.assertEqual((said["proof_of_work"], said["commits_to_rules"]), (work, True))
                self.assertGreater(said["height"], 0)

    def test_sampled_work_is_said_first(self):
        self.simulate("majority", "--seed", 7)
        for words in (["verify", "run"], ["show", "run"], ["show", "run", 1], ["show", "run", "--blocks"]):
            text = self.run_good(*words)
            self.assertTrue(text.lstrip().startswith(NO_WORK), text)
            self.assertNotRegex(text, "intact|All checks passed|hashes expected")
            if len(words) == 2:
                self.assertIn("classroom (sampled)", text)
            answer = self.run_good(*words, "--json")
            self.assertEqual(json.loads(answer)["proof_of_work"], "sampled")
            self.assertNotIn("chainwork", answer)
        for words in (["--balances"], [1, "--bytes"]):
            result = bezant("show", "run", *words, folder=self.folder, text=False)
            self.assertEqual(result.returncode, GOOD)
            self.assertIn(NO_WORK.encode(), result.stderr.splitlines()[0])

    def test_nodes_and_wallets_refuse_sampled_work_even_without_the_mark(self):
        data = self.simulate("--pow", "sampled", "--rounds", 1)
        self.assert_no_network("proof of work is sampled", "run/ledger.bzt")
        data[VERSION_AT] = 1
        data[schedule_at(data)] -= 64
        self.assert_no_network("proof of work is sampled", self.forge(data))

    def test_a_real_ledger_cannot_get_the_mark(self):
        data = self.simulate("--rounds", 1)
        data[VERSION_AT] = 3
        data[schedule_at(data)] += 64
        self.assert_refused(INPUT, "genesis block", "verify", self.forge(data))

    def test_an_older_file_without_the_mark_fails_with_a_hint(self):
        for command in ("verify", "show"):
            self.assert_refused(CHECK_FAILED, "simulate with --pow real", command, SOURCE / "tests/samples/unmarked.bzt")

    def test_rules_that_contradict_the_genesis_are_refused(self):
        data = self.simulate("--rounds", 1)
        self.assertIn("intact", self.run_good("verify", "run"))
        data[13] += 1  # a name that is not built in
        self.assert_refused(CHECK_FAILED, "other rules", "verify", self.forge(data))
        self.assert_no_network("other rules", "forged.bzt")

    def test_rules_without_a_commitment_are_said_first(self):
        data = self.simulate("--rounds", 1)
        data[schedule_at(data) + 17] += 1
        for path in (self.forge(data), SOURCE / "tests/samples/becb13a/class/ledger.bzt"):
            for command in ("verify", "show"):
                text = self.run_good(command, path)
                self.assertTrue(text.lstrip().startswith(NO_RULES), text)
                self.assertNotRegex(text, "intact|All checks passed")
                self.assertFalse(json.loads(self.run_good(command, path, "--json"))["commits_to_rules"])
            self.assertIn("its rules are not proved", bezant("network", "show", path, folder=self.folder).stderr)


if __name__ == "__main__":
    unittest.main()
