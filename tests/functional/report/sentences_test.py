#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Every sentence in the report of a run follows from that run's events, and the first run is a short story."""
import os
import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from claims import CLAIMS, Place  # noqa: E402
from recorded_run import RecordedRun  # noqa: E402
from support.program import SOURCE, ProgramTest  # noqa: E402

SEEDS = range(1, 2 * int(os.environ.get("BEZANT_SEEDS", 100)) + 1)
# Of these attacks, a sentence without a claim fails. The others also tell what their attackers plan.
SIMPLE = ["double-spend", "forge", "tamper", "inflate"]
# A paragraph begins with a label or a time, and so does each row of a table.
NEW_PARAGRAPH = r"\n(?= {2,4}\S| +[\d.]+ s  | +(?:hop \d|and so on|target +0|nonce \d|✓|All check|[0-9a-f]{12}…  ))"


def sections_of(report):
    """Pairs of a heading and its paragraphs."""
    parts = re.split(r"(?m)^(\S.*?) ─{3,}$", report)
    return [(title, [" ".join(each.split()) for each in re.split(NEW_PARAGRAPH, text) if each.strip()])
            for title, text in zip(parts[1::2], parts[2::2])]


class SentencesTest(ProgramTest):
    def check(self, part, at, paragraph, needs_claim=True):
        for sentence in re.split(r"(?<=\w)\.(?: |$)", paragraph):
            claims = [(found, is_true) for pattern, is_true in CLAIMS[part] if (found := pattern.fullmatch(sentence))]
            self.assertTrue(claims or not sentence or not needs_claim, f"claims.py has no claim for: {sentence}")
            for found, is_true in claims:
                self.assertTrue(is_true(at, *found.groups()), f"false: {sentence}")

    def check_run(self, *words):
        """Checks the sentences of a run, and returns its report."""
        report = self.run_good("simulate", *words, "--out", "run", "--arrivals")
        at = Place(RecordedRun(self.folder / "run"))
        for title, paragraphs in sections_of(report):
            if title.startswith("Round "):
                at.round = int(title.split()[1].rstrip(",")) - 1
                for paragraph in paragraphs:
                    self.check("rounds", at, paragraph)
                    at.round += " agree on block " in paragraph  # what follows has happened after the last round
            elif title.startswith(("What if", "What this run")):
                for paragraph in paragraphs:
                    self.check("story", at, paragraph)
            elif title.startswith("Attack: "):
                for step in filter(None, (re.fullmatch(r"([\d.]+) s (.*)", each) for each in paragraphs)):
                    at.seconds = float(step[1])
                    self.check("attack", at, step[2], needs_claim=title.split()[1] in SIMPLE)
        return report

    def test_the_story_is_true_for_every_seed_and_size(self):
        sizes = [["--participants", 3], ["--participants", 26, "--topology", "line"], ["--participants", 40], ["--rounds", 2],
                 ["--topology", "complete"], ["--set", "participant.block_relay=compact"], ["--set", "link.latency_max=400ms"]]
        for seed in SEEDS:
            words = ["--seed", seed, *(sizes[seed // 4 % len(sizes)] if seed % 4 == 0 else [])]
            with self.subTest(words):
                report = self.check_run(*words)
                self.assertEqual(len(re.findall("(?m)^What if", report)), 2)
                self.assertLessEqual(max(map(len, report.splitlines())), 80)

    def test_what_is_told_of_every_attack_is_true(self):
        listed = self.run_good("simulate", "--list").split("--attack NAME\n")[1]
        others = [name for name in re.findall(r"(?m)^  (\S+)", listed) if name not in SIMPLE]
        for seed in SEEDS:
            name = SIMPLE[seed // 2 % len(SIMPLE)] if seed % 2 else others[seed // 2 % len(others)]
            words = [name] if name in SIMPLE else ["--attack", name]
            if name not in (*SIMPLE, "race", "censor"):
                words += ["--pow", "sampled", "--set", "workload.blocks=12"]
            with self.subTest(words + ["--seed", seed]):
                report = self.check_run(*words, "--seed", seed)
                self.assertIn(f"\nAttack: {name} ", report)
                if name in SIMPLE:
                    self.assertNotRegex(report.partition("written to")[0] + report.partition("\nAttack: ")[2],
                                        r"[a-z]_[a-z]|the link of| crashes")

    def test_the_first_run_is_short_and_has_one_fork_after_round_one(self):
        report = self.run_good("simulate")
        lines = report.splitlines()
        self.assertLessEqual(len(lines), 150)
        forks = [sum(each.startswith("Fork") for each in paragraphs)
                 for title, paragraphs in sections_of(report) if "Round" in title]
        self.assertEqual((forks[0], sum(forks), len(forks)), (0, 1, 5))
        self.assertNotRegex(report, "percentile|digest|The main chain|Stale blocks")
        self.assertRegex("\n".join(lines[-24:]), r"(?s)What this run has shown.*It adds up.*Try next")

    def test_the_commands_to_try_next_work_and_are_written_as_the_user_has_started_the_run(self):
        self.assertIn("BEZANT_SIMULATE_COMMAND=./run ", (SOURCE / "run").read_text())
        report = self.run_good("simulate", env=os.environ | {"BEZANT_SIMULATE_COMMAND": "./run"})
        view, attack, verbose = re.findall(r"(?m)^  \./run (--\w+(?: \w+)?)  ", report)
        self.assertIn(f"\n  {view} ", self.run_good("simulate", "--help"))
        self.assertIn("The attack SUCCEEDED", self.run_good("simulate", *attack.split()))
        self.assertRegex(self.run_good("simulate", verbose), "(?s)The main chain.*Stale blocks.*digest")

    def test_the_cheats_leave_no_trace_in_the_files(self):
        self.run_good("simulate", "--out", "story")
        self.run_good("simulate", "--out", "plain", "--json")
        for name in ("ledger.bzt", "events.jsonl", "blocks.csv", "payments.csv"):
            self.assertEqual((self.folder / "story" / name).read_bytes(), (self.folder / "plain" / name).read_bytes(), name)

    def test_a_refusal_between_two_rounds_is_not_lost(self):
        for seed in range(1, 6):
            rounds = self.run_good("simulate", "forge", "--seed", seed).partition("\nBalances")[0]
            self.assertEqual(rounds.count("  Refused  "), 4)

    def test_the_story_is_not_told_where_its_conclusions_are_wrong(self):
        for setting in (f"mining.shares={[0.82] + [0.02] * 9}", "mining.miners=3",
                        "network.hashes_per_block=500", "workload.rounds=1"):
            self.assertNotIn("What if", self.run_good("simulate", "--set", setting), setting)

    def test_a_cheat_that_has_not_reached_everybody_is_neither_told_nor_claimed(self):
        self.assertNotRegex(self.run_good("simulate", "--set", "link.bandwidth_bps=300"), "twice|Safety")

    def test_an_attack_needs_no_tenth_participant(self):
        self.assertIn("Erin tries to", self.check_run("forge", "--participants", 5))

    def test_a_file_keeps_its_name_although_an_attack_has_it(self):
        (self.folder / "forge").write_text('name = "mine"\nparticipants = 4\ntopology.generator = "ring"\n')
        self.assertNotIn("Attack", self.run_good("simulate", "forge"))
        self.assert_refused(3, "did you mean double-spend?", "simulate", "double-spent")


if __name__ == "__main__":
    unittest.main()
