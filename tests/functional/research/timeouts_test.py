#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Rounds of signers can be studied (docs/method.md, "Rounds of signers")."""
import csv
import json
import shlex
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support.program import USAGE, ProgramTest  # noqa: E402

SIGNERS, LATENCY = 7, 0.02


class TimeoutsTest(ProgramTest):
    def test_one_sweep_gives_the_closed_form_for_crashed_proposers(self):
        idle = json.loads(self.run_good("simulate", "crashed-proposers", "--json", "--set", "action=[]"))
        at_start = next(each["count"] for each in idle["messages"] if each["kind"] == "signing")
        for crashed in ([1], [1, 2]):
            count, running = len(crashed), SIGNERS - len(crashed)
            sweep = json.loads(self.run_good(
                "sweep", "crashed-proposers", "--grid", "participant.round_timeout=200ms,500ms,1s,4s", "--seeds", 3, "--json",
                "--set", f'fault=[{{kind="crash", at=9, participants={crashed}}}]', "--out", f"sweep{count}"))
            for cell, timeout in zip(sweep["cells"], (0.2, 0.5, 1, 4)):
                with self.subTest(crashed=crashed, timeout=timeout):
                    mean = {name: each["mean"] for name, each in cell["measures"].items()}
                    # Disks and signatures add a few milliseconds.
                    self.assertAlmostEqual(mean["finality.mean_seconds"], timeout * count * (count + 1) / 2 + (7 + count) * LATENCY,
                                           delta=0.015)
                    self.assertEqual([mean[f"votes.{kind}"] for kind in ("wish", "proposal", "prepare", "commit", "seal")],
                                     [count * running, 1, running - 1, running, running])
                    to_each_peer = (count + 3) * running * (running - 1)
                    self.assertTrue(to_each_peer < mean["messages.signing"] - at_start < 2 * to_each_peer, mean["messages.signing"])

    def test_tables_and_events_have_rounds_proposers_and_votes(self):
        summary = json.loads(self.run_good("simulate", "crashed-proposers", "--json", "--out", "out"))
        blocks, votes = (list(csv.DictReader((self.folder / "out" / name).read_text().splitlines()))
                         for name in ("blocks.csv", "votes.csv"))
        events = [json.loads(line) for line in (self.folder / "out/events.jsonl").read_text().splitlines()]
        self.assertEqual([(row["round"], row["proposer"]) for row in blocks], [("2", "3")])
        self.assertEqual({(each["round"], each["proposer"]) for each in events if each["event"] == "tip_moved"}, {(2, 3)})
        self.assertEqual([(row["participant"], row["kind"], row["round"]) for row in votes],
                         [(str(each["participant"]), each["kind"], str(each["round"]))
                          for each in events if each["event"] == "vote"])
        for each in summary["votes"]:
            self.assertEqual(sum(row["kind"] == each["kind"] for row in votes), each["count"])
        self.run_good("simulate", "--rounds", 1, "--out", "out")
        self.assertFalse((self.folder / "out/votes.csv").exists(), "an earlier run's table passes for this one's")

    def test_a_key_or_measure_that_lacks_a_part_is_completed(self):
        self.assert_refused(USAGE, "participant.round_timeout", "simulate", "signed", "--set", "round_timeout=1s")
        self.assert_refused(USAGE, "finality.mean_seconds", "sweep", "signed", "--measure", "finality.mean")

    def test_the_command_that_a_sweep_advises_prints_a_measure(self):
        printed = self.run_good("sweep", "crashed-proposers", "--grid", "participant.round_timeout=1s,2s", "--out", "my runs")
        for _ in range(2):
            advised = shlex.split(next(line for line in printed.splitlines() if line.startswith("bezant sweep --show")))
            self.assertRegex(self.run_good(*advised[1:-1], "votes.wish"), r"votes.wish\n.*\n.* 10 +10")
            printed = self.run_good("sweep", "--show", "my runs")
        self.assert_refused(USAGE, "did you mean votes.wish", *advised[1:-1], "votes.wsh")


if __name__ == "__main__":
    unittest.main()
