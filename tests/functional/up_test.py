#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant up`: the real nodes of a scenario agree in every round, and leave no process or file behind."""
import json
import os
import re
import shlex
import signal
import subprocess
import unittest
from pathlib import Path

from support.nodes import PATIENCE_SECONDS, wait_until
from support.program import ENVIRONMENT, GOOD, INPUT, USAGE, ProgramTest

# A hash rate that gives a block about every second.
QUICK = ["--set", "mining.hash_rate=10000"]
# No block is found, so the first round does not end.
ENDLESS = ["--set", "mining.hash_rate=1", "--set", f"network.hashes_per_block={10**15}"]


def nodes_of(folder):
    """The process ids of the nodes whose data are in this folder, by the name of their own folder."""
    found = {}
    for entry in Path("/proc").iterdir():
        if not entry.name.isdigit():
            continue
        try:
            words = (entry / "cmdline").read_bytes().split(b"\0")
            state = (entry / "stat").read_text().rpartition(")")[2].split()[0]
        except OSError:  # the process has ended meanwhile
            continue
        if state == "Z" or b"node" not in words[1:2] or b"--data" not in words:
            continue
        data = Path(os.fsdecode(words[words.index(b"--data") + 1]))
        if data.parent == folder:
            found[data.name] = int(entry.name)
    return found


class UpTest(ProgramTest):
    def start(self, *words, folder="nodes"):
        """Starts `bezant up` with this folder for the data of its nodes."""
        self.data = self.folder / folder
        self.output = self.folder / "output"
        with self.output.open("wb") as output:
            process = subprocess.Popen([os.environ["BEZANT"], "up", "--data", str(self.data), *words],
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def wait_for_output(self, process, text):
        def is_printed():
            if process.poll() is not None and text not in self.output.read_text():
                raise AssertionError(f"the process has ended: {self.output.read_text()}")
            return text in self.output.read_text()
        wait_until(is_printed, text)

    def test_signers_wait_without_a_quorum_and_go_on_with_it(self):
        for away, back in (("partition", "heal"), ("crash", "restart")):
            with self.subTest(away):
                faults = f'fault=[{{kind="{away}", at=0.5, participants=[0, 1]}}, {{kind="{back}", at=6, participants=[0, 1]}}]'
                run = json.loads(self.run_good("up", "signed", "--participants=5", "--topology=complete", "--rounds=1", "--json",
                                               "--set", faults))
                self.assertEqual((run["agreement"]["tips"], run["transactions"]["pending"], run["ledger"]["balanced"]),
                                 (1, 0, True))
                self.assertEqual(run["finality"]["samples"], run["transactions"]["created"])
                # A busy machine may make the payments late, and the repair too, but never early.
                self.assertGreater(run["virtual_seconds"], 6)
                self.assertGreater(run["finality"]["samples"], 0)
                load, arrivals, made = run["throughput"], run["payment_propagation"], run["transactions"]["created"]
                self.assertAlmostEqual(load["offered_per_second"] * load["window_seconds"], made, places=3)
                self.assertEqual(arrivals["samples"] + sum(arrivals["left_out"].values()), 4 * made)
                self.assertGreater(arrivals["samples"], 0)

    def test_a_repair_is_made_although_miners_have_diverged_again(self):
        faults = ('fault=[{kind="partition", at=0.2, participants=[3]}, {kind="leave", at=2.5, participants=[3]}, '
                  '{kind="partition", at=2.5, participants=[0]}, {kind="heal", at=4}]')
        run = json.loads(self.run_good("up", "--participants=4", "--topology=complete", "--rounds=1", "--json", "--set", faults,
                                       "--set", "workload.spread_time=1s", "--set", "network.hashes_per_block=20"))
        self.assertEqual((run["agreement"]["tips"], run["ledger"]["balanced"]), (1, True))

    def test_payments_count_although_all_nodes_that_have_them_are_off(self):
        faults = 'fault=[{kind="partition", at=0, participants=[0, 1]}, {kind="crash", at=5, participants=[2, 3, 4]}]'
        run = json.loads(self.run_good("up", "signed", "--participants=5", "--topology=complete", "--rounds=1", "--json",
                                       "--set", faults))
        self.assertEqual(run["finality"]["censored"], run["transactions"]["created"])

    def test_without_a_quorum_for_good_payments_stay_pending(self):
        run = json.loads(self.run_good("up", "signed", "--participants=5", "--topology=complete", "--rounds=1", "--json",
                                       "--set", 'fault=[{kind="partition", at=0, participants=[0, 1]}]'))
        self.assertEqual((run["blocks"]["main_chain"], run["finality"]["censored"], run["ledger"]["balanced"]), (0, 4, True))

    def test_ten_nodes_agree_in_every_round(self):
        report = self.run_good("up", "--rounds", "2", *QUICK)
        self.assertIn("(0 Alice)", report)
        rounds = re.findall(r"^  (\d+) of 10 agree on block (\d+)$", report, re.MULTILINE)
        self.assertEqual([count for count, _ in rounds], ["10", "10"])
        self.assertIn("8 payments: 8 confirmed, 0 pending, 0 rejected", report)
        self.assertIn("balanced, to the last unit", report)
        # The payments follow from the scenario's seed, so they are the same as in a simulation.
        simulated = self.run_good("simulate", "--rounds", "1")
        story = re.compile(r"(\w+) +→ (\w+) +(\d+\.\d+) BZT   fee")
        self.assertEqual(story.findall(report)[:4], story.findall(simulated))

    def test_nothing_is_left_behind(self):
        temporary = self.folder / "temporary"
        temporary.mkdir()
        os.environ["TMPDIR"] = str(temporary)
        self.addCleanup(os.environ.pop, "TMPDIR")
        self.run_good("up", "--rounds", "1", "--participants", "3", *QUICK)
        self.assertEqual(list(temporary.iterdir()), [])

    def test_kept_nodes_answer_calls_and_end_together(self):
        process = self.start("--rounds", "1", "--keep", *QUICK)
        self.wait_for_output(process, "Ctrl-C")
        self.assertEqual(len(nodes_of(self.data)), 10)
        for name in ("0-alice", "9-judy"):
            folder = self.data / name
            self.assertEqual(self.run_good("rpc", "--data", folder, "getconnectioncount"),
                             {"0-alice": "3\n", "9-judy": "1\n"}[name])
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(PATIENCE_SECONDS), GOOD)
        self.assertEqual(nodes_of(self.data), {})
        for name in ("0-alice", "9-judy"):
            self.assertIn("intact", self.run_good("verify", self.data / name))

    def test_a_shell_split_the_printed_folder_of_a_node(self):
        process = self.start("--rounds", "1", "--participants", "3", "--keep", *QUICK, folder="Ben's nodes")
        self.wait_for_output(process, "Ctrl-C")
        flags = shlex.split(re.search(r"--data .*0-alice.*", self.output.read_text())[0])
        self.assertNotEqual(self.run_good("rpc", *flags, "getblockcount"), "0\n")
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(PATIENCE_SECONDS), GOOD)

    def test_the_summary_has_the_form_of_a_simulation_s(self):
        real = json.loads(self.run_good("up", "--rounds", 1, "--json", *QUICK))
        simulated = json.loads(self.run_good("simulate", "--rounds", 1, "--json", *QUICK))
        self.assertEqual(list(real), list(simulated))
        self.assertEqual((real["agreement"]["tips"], real["ledger"]["balanced"], real["digest"]), (1, True, ""))
        for counted in ("participants", "seed"):
            self.assertEqual(real[counted], simulated[counted])
        self.assertEqual(real["transactions"]["created"], simulated["transactions"]["created"])
        self.assertEqual(real["transactions"]["confirmed"], real["transactions"]["created"])
        self.assert_refused(USAGE, "--keep cannot be used with --json", "up", "--json", "--keep")

    def test_an_interrupt_stops_all_nodes(self):
        process = self.start(*ENDLESS)
        wait_until(lambda: len(nodes_of(self.data)) == 10, "ten nodes")
        self.wait_for_output(process, "Round 1")
        process.send_signal(signal.SIGTERM)
        self.assertEqual(process.wait(PATIENCE_SECONDS), ENVIRONMENT)
        self.assertIn("interrupted; all nodes were stopped", self.output.read_text())
        self.assertEqual(nodes_of(self.data), {})

    def test_nodes_never_outlive_it(self):
        process = self.start(*ENDLESS)
        self.wait_for_output(process, "Round 1")
        process.kill()
        process.wait()
        wait_until(lambda: nodes_of(self.data) == {}, "the end of all nodes")

    def test_a_node_that_ends_is_named(self):
        process = self.start(*ENDLESS)
        self.wait_for_output(process, "Round 1")
        os.kill(nodes_of(self.data)["4-erin"], signal.SIGKILL)
        self.assertEqual(process.wait(PATIENCE_SECONDS), ENVIRONMENT)
        self.assertRegex(self.output.read_text(), r"4-erin|node at 127\.0\.0\.1")
        self.assertEqual(nodes_of(self.data), {})

    def test_unsuitable_scenarios_are_refused(self):
        for words, why in [(["--set", "network.proof_of_work=sampled"], "proof of work is sampled"),
                           (["--set", "attack.kind=forge"], "has an attack"),
                           (["--set", "chaos.until=5s"], "has random faults"),
                           (["--set", "churn.until=5s"], "has random faults"),
                           (["--participants", "500"], "each is a process"),
                           (["--set", "nonsense=3"], "unknown key")]:
            self.assert_refused(USAGE, why, "up", *words)
        self.assert_refused(INPUT, "workload is a stream", "up", "stormy", "--seed", 2)

    def test_a_folder_in_use_is_not_changed(self):
        (self.folder / "mine").mkdir()
        (self.folder / "mine" / "thesis").write_text("x")
        self.assert_refused(INPUT, "mine is not an empty folder", "up", "--data", "mine")
        self.assertEqual([entry.name for entry in (self.folder / "mine").iterdir()], ["thesis"])


if __name__ == "__main__":
    unittest.main()
