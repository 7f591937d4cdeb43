#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant bench` from its command line: it prints what it measures, and the targets. No test depends on a speed."""
import json
import unittest

from support.program import TIMEOUT_SECONDS, USAGE, ProgramTest, bezant


class BenchTest(ProgramTest):
    def figures(self, *words):
        return json.loads(self.run_good("bench", *words, "--json"))

    def test_verifiers_stand_beside_libsodium_and_their_targets(self):
        libsodium, *kernels = self.figures("signatures", "--seconds", 0.01)
        self.assertEqual((libsodium["verifier"], libsodium["limit"]), ("libsodium", None))
        for row in kernels:
            self.assertEqual(row["limit"], {"scalar": None, "avx2": 2, "avx512": 6}[row["verifier"]])
            self.assertAlmostEqual(row["times_libsodium"],
                                   row["signatures_per_second"] / libsodium["signatures_per_second"])
            self.assertGreater(row["frequent_key_signatures_per_second"], 0)

    def test_a_run_stands_beside_its_target(self):
        [row] = self.figures("sim", "--only", "relay-10000")
        self.assertEqual(row["limit"], {"cpu_seconds": 0.9, "peak_rss_bytes": 400_000_000})
        table = self.run_good("bench", "sim", "--only", "relay-600")
        self.assertRegex(table, r"\n  target +0\.400\n  median propagation")
        self.assertRegex(table, r"\nus/p/b +microseconds")

    def test_a_run_of_another_size_has_no_target(self):
        for flag in ("--blocks", "--participants"):
            [row] = self.figures("sim", "--only", "relay-600", flag, 20)
            self.assertIsNone(row["limit"])
            self.assertNotIn("  target", self.run_good("bench", "sim", "--only", "relay-600", flag, 20))

    def test_json_may_come_before_the_subcommand(self):
        rows = json.loads(self.run_good("bench", "--json", "mine", "--seconds", 0.01))
        self.assertEqual(rows[0]["kernel"], "scalar")

    def test_a_mistyped_subcommand_measures_nothing(self):
        result = bezant("bench", "signature")
        self.assertEqual((result.returncode, result.stdout), (USAGE, ""))
        self.assertIn("did you mean signatures?", result.stderr)


class GrowthTest(ProgramTest):
    def allowed(self, *words):
        """Returns the values that the program offers in place of a wrong one."""
        result = bezant(*words)
        self.assertEqual(result.returncode, USAGE)
        return set(result.stderr.split("write one of:")[1].splitlines()[0].replace('"', "").split())

    def test_it_has_rows_for_each_fault_and_attack(self):
        repairs = {"heal", "restart", "reconnect"}
        faults = self.allowed("simulate", "--set", "fault=[{kind='???',at=1}]") - repairs | {"chaos", "churn"}
        attacks = self.allowed("simulate", "--attack", "???") - {"none"}
        kinds = attacks | {f"{blocks}-{fault}" for blocks in ("mined", "signed") for fault in faults}
        self.assertEqual(self.allowed("bench", "growth", "--only", "???"),
                         {"blocks", "payments", "coins", "participants"} | kinds | {f"{kind}-out" for kind in kinds})

    def test_a_row_compares_a_run_with_one_of_ten_times_the_length(self):
        [row] = json.loads(self.run_good("bench", "growth", "--only", "mined-partition", "--json"))
        self.assertEqual((row["limit"], row["size"]), (13, 1500))
        self.assertEqual([round(row[run]["virtual_seconds"], -2) for run in ("small", "large")], [1500, 15000])
        small, large = (row[run]["cpu_seconds"] + row[run]["setup_cpu_seconds"] - row["fixed_cpu_seconds"]
                        for run in ("small", "large"))
        self.assertAlmostEqual(row["growth"], large / small)


class WholeBenchTest(ProgramTest):
    """Runs every benchmark at its full size, which takes a minute or more."""

    def test_without_a_subcommand_all_speeds_are_measured(self):
        # A build for debugging takes minutes.
        figures = json.loads(self.run_good("bench", "--json", timeout=3 * TIMEOUT_SECONDS))
        self.assertEqual(list(figures), ["signatures", "mine", "sim", "growth"])
        self.assertEqual([row["name"] for row in figures["growth"]], ["blocks", "payments", "coins", "participants"])
        for row in figures["sim"]:
            self.assertGreater(row["limit"]["cpu_seconds"], 0, row["name"])
        for row in figures["growth"]:
            self.assertEqual(row["limit"], 11)


if __name__ == "__main__":
    unittest.main()
