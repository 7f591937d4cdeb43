#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Marks follow merit, earned marks are not lost, and a hint fits the mistake."""
import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from changed_solution import changed, stages_of, wrong_node  # noqa: E402
from mistakes import BLOCK_FEES, MISTAKES  # noqa: E402
from support.lab_programs import LabProgramTest  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import CHECK_FAILED, SOURCE, ProgramTest  # noqa: E402


def mistakes(*abouts):
    rows = {row.about: row for row in MISTAKES}
    return [change for about in abouts for change in rows[about].changes]


def lost_rules(stage):
    return {rule["name"] for rule in stage["rules"] if rule["status"] != "passed"}


class MeritTest(ProgramTest):
    def stages(self, changes, stages, seed=1, flags=("--keep-going",)):
        command = wrong_node(self.folder / str(len(os.listdir(self.folder))), changed(changes))
        return stages_of(command, seed, "--stage", stages, "--timeout", 60, *flags)

    def test_one_slip_costs_less_than_many_missing_checks(self):
        rules = {"insufficient_work", "wrong_target", "oversized_block", "time_too_early", "coinbase_bad_signature"}
        careless = self.stages(mistakes(*(f"{rule} is left out" for rule in rules)), "2,3,8")
        slipped = self.stages([('payment["version"] == 1', 'payment["version"] <= 1')], "2,3,8")
        self.assertEqual(list(map(lost_rules, careless)), [set(), rules, rules])
        self.assertEqual(list(map(lost_rules, slipped)), [{"unknown_transaction_version"}] * 3)
        self.assertGreater(sum(each["score"] for each in slipped), sum(each["score"] for each in careless) + 0.75)

    def test_to_accept_or_refuse_everything_earns_no_rule(self):
        accepts = [("        self.fees += apply_payment(self.genesis_hash, payment, self.coins, self.height)", "        pass")]
        for changes in accepts, [("if not condition:", "if True:")]:
            lost = lost_rules(self.stages(changes, 2)[0])
            self.assertLessEqual({"bad_signature", "wrong_owner", "locked", "no_inputs", "coin_already_spent"}, lost)
        for condition in "False", "True":
            self.assertLess(self.stages([("if not condition:", f"if {condition}:")], 3)[0]["score"], 0.05)

    def test_a_slip_that_shows_in_many_histories_costs_one_rule(self):
        for about, stage, rule in (("a balance is the last coin", 2, "balances"),
                                   ("the mempool changes the balances", 2, "balances"),
                                   ("the fees are forgotten in the check", 3, "coinbase_overclaims"),
                                   ("a block must be later than its parent", 3, "time_too_early")):
            self.assertEqual(lost_rules(self.stages(mistakes(about), stage)[0]), {rule}, about)

    def test_a_node_may_drop_the_orphans_of_a_block_that_came_too_early(self):
        drop = '                self.orphans.pop(str(rule) == "time_too_late" and block_hash(block["header"]), None)\n'
        self.assertEqual(self.stages([("                continue\n", drop + "                continue\n")], 5)[0]["score"], 1)

    def test_a_node_without_orphans_keeps_the_rules_that_it_checks(self):
        stage, = self.stages(mistakes("a block before its parent is dropped"), 5)
        self.assertEqual(lost_rules(stage), {"orphans", "waiting_orphans", "pay", "mine", "mixed_histories"})

    def test_a_node_without_branches_fails_ten_copies_on_every_seed(self):
        for seed in range(1, 4):
            self.assertEqual(self.stages(mistakes("a block beside the tip is dropped"), 7, seed)[0]["score"], 0)

    def test_the_hint_for_a_lost_fee_is_about_fees(self):
        last_fee = "fees = ([0] + [apply_payment(genesis_hash, each, coins, height) for each in payments])[-1]"
        hint = self.stages([(BLOCK_FEES, last_fee)], 3, flags=())[0]["failure"]["rule"]
        self.assertIn("The fees of all payments of a block add up", hint)
        self.assertNotIn("20,000", hint)

    def test_a_simulation_names_blocks_by_their_miners_as_the_picture_shows_them(self):
        failure = self.stages(mistakes("blocks are not relayed"), 7, flags=())[0]["failure"]
        self.assertIn("its new tip, your block 1,", failure["what"])


class KeptMarksTest(LabProgramTest):
    # It answers nothing from the first order to pay on, which comes late in stage 2.
    HANGS = """
        def lines(source):
            for line in source:
                if json.loads(line)["type"] == "pay":
                    open("hangs", "w").close()
                    time.sleep(600)
                yield line
        sys.stdin = lines(sys.stdin)
        solve()
    """

    def test_a_killed_test_keeps_what_was_earned(self):
        self.write_node(self.HANGS)
        lab = self.start_lab("--stage", "1-3", "--keep-going", "--timeout", 600, "--gradescope", "results.json", "--points", 10)
        wait_until((self.folder / "hangs").exists, "the node hangs")
        lab.kill()
        first, second, third = (test["score"] for test in json.loads((self.folder / "results.json").read_text())["tests"])
        self.assertEqual((first, 5 < second < 10, third), (10, True, 0))

    def test_the_time_limit_does_not_wait_for_an_answer(self):
        self.write_node("time.sleep(600)")
        stages = self.results(CHECK_FAILED, "--keep-going", "--timeout", 600, "--time-limit", 0.5)["stages"]
        self.assertEqual([(each["failure"]["name"], each["score"]) for each in stages], [("out_of_time", 0)] * 8)

    def test_a_pipe_gets_the_results_once(self):
        self.write_node("solve()")
        self.assertEqual(len(json.loads(self.lab("--stage", 1, "--gradescope", "/dev/stderr").stderr)["tests"]), 1)


@unittest.skipUnless(os.geteuid() == 0, "an autograder runs as root")
class GradescopeTest(ProgramTest):
    def graded(self, files):
        """Runs the autograder's script on stage 1, with this folder as its machine."""
        script = (SOURCE / "deploy/gradescope/run_autograder").read_text()
        script = script.replace("/opt/bezant/bin/bezant", os.environ["BEZANT"]).replace("/autograder", str(self.folder))
        self.folder.chmod(0o755)
        (self.folder / "results").mkdir()
        for name, text in files.items():
            (self.folder / "submission" / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / "submission" / name).write_text(text)
        subprocess.run(["bash", "-c", script.replace("--stage 1-6", "--stage 1")], check=True, capture_output=True,
                       env={**os.environ, "TMPDIR": str(self.folder)})
        return json.loads((self.folder / "results/results.json").read_text())

    def test_old_attempts_are_not_graded_and_the_node_is_not_root(self):
        node = changed([("SUBSIDY = ", "import os\nassert os.getuid() != 0\nSUBSIDY = ")])
        files = {"my node/a/node.py": "", "my node/node.py": node, "my node/z/node.py": ""}
        self.assertEqual(self.graded(files)["tests"][0]["score"], 10)

    def test_two_nodes_side_by_side_are_refused_with_a_reason(self):
        self.assertIn("one node.py", self.graded({"a/node.py": "", "b/node.py": ""})["output"])


if __name__ == "__main__":
    unittest.main()
