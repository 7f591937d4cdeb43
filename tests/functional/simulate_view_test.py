#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant simulate --view`: what a request can read, how much it can ask for, and that every run can be ended."""
import http.client
import json
import os
import re
import signal
import subprocess
import unittest
from pathlib import Path

from support.nodes import PATIENCE_SECONDS, wait_until
from support.program import GOOD, ProgramTest

NO_NONCE = ["network.hashes_per_block=1000000000000000", "mining.hash_rate=1000000000000"]
SECRET = "swordfish marlin"


def state_and_parent(process):
    try:
        return Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()[:2]
    except OSError:
        return ["Z", "0"]


def is_running(process):
    return state_and_parent(process)[0] != "Z"


class SimulateViewTest(ProgramTest):
    def start(self, *words, typed=None):
        """Without `typed`, standard input stays open and silent."""
        environment = {name: value for name, value in os.environ.items() if "DISPLAY" not in name}
        self.process = self.enterContext(subprocess.Popen(
            [os.environ["BEZANT"], "simulate", "--view", "--view-port", "0", *words],
            cwd=self.folder, env=environment, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        self.addCleanup(self.process.kill)
        if typed is not None:
            self.process.stdin.write(typed)
            self.process.stdin.close()
        self.port = int(re.search(r"127\.0\.0\.1:(\d+)", self.process.stdout.readline())[1])

    def ask(self, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS)
        self.addCleanup(connection.close)
        connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body))
        answer = connection.getresponse()
        return answer.status, json.load(answer)

    def choose(self, *settings, scenario="classroom"):
        return self.ask("/api/run", {"scenario": scenario, "settings": settings, "actions": []})

    def refusal(self, *settings, **choice):
        status, answer = self.choose(*settings, **choice)
        self.assertEqual(status, 400, answer)
        return answer["what"]

    def names(self, *settings, **choice):
        status, answer = self.choose(*settings, **choice)
        self.assertEqual(status, 200, answer)
        world = self.ask(f"/api/run?run={answer['run']}")[1]["world"]
        return [participant["name"] for participant in world["participants"]]

    def runs(self):
        """The processes of the runs."""
        return [name for name in os.listdir("/proc") if name.isdigit() and state_and_parent(name)[1] == str(self.process.pid)]

    def test_no_key_reads_a_file_or_tells_whether_it_exists(self):
        private = self.folder / "private"
        self.start()
        settings = self.ask(f"/api/settings?run={self.choose()[1]['run']}")[1]
        keys = ["topology"] + [key["name"] for key in settings["keys"]]
        before = [], ["topology.generator=''"], ["topology=geographic"]
        choices = [(*others, f"{key}={private}") for key in keys for others in before
                   if not others or key.startswith("topology")]

        def answers():
            return [self.choose(*choice)[1].get("what") for choice in choices] + [self.refusal(scenario=str(private))]
        without_file = answers()
        private.write_text(SECRET + "\n")
        self.assertEqual(answers(), without_file)
        self.assertEqual(without_file.count(f"the page may not read the file '{private}'"), 8)
        self.assertIn("may not read", self.refusal("names=/dev/stdin"))

    def test_the_files_of_the_command_line_and_its_scenario_work(self):
        (self.folder / "own").mkdir()
        (self.folder / "own/x.toml").write_text("names = 'class.txt'\ntopology.file = 'three.edges'\n")
        (self.folder / "own/class.txt").write_text("Anna\nBen\nCarl\n")
        (self.folder / "own/three.edges").write_text("0 1\n1 2\n")
        (self.folder / "two.edges").write_text("0 1\n")
        self.start("own/x.toml", "--topology", "two.edges", "--set", "names=/dev/stdin", typed="Xia\nYan\n")
        first = self.ask("/api/start")[1]["choice"]
        self.assertEqual(self.names(*first["settings"], "seed=2", scenario=first["scenario"]), ["Xia", "Yan"])
        self.assertEqual(self.names(scenario="own/x.toml"), ["Anna", "Ben", "Carl"])
        self.assertEqual(len(self.names()), 10)

    def test_requests_beyond_the_limits_are_refused(self):
        self.start()
        self.assertIn("1,000,000 participants, and the page allows 10,000", self.refusal("participants=1000000"))
        self.assertIn("499,500 links, and the page allows 200,000", self.refusal("participants=1000", "topology=complete"))
        self.assertIn("more than 16 dotted parts", self.refusal("a." * 200_000 + "a=1"))
        self.assertEqual(self.runs(), [])

    def test_a_refusal_names_the_setting(self):
        self.start()
        for setting in ("link.loss=2", "seed=x", "topology=regular:99", "loss"):
            self.assertRegex(self.refusal(setting), f"^{setting}: (?!.*--)")

    def test_the_command_line_raises_the_limits(self):
        self.start("--participants", "700", "--topology", "complete")
        self.assertIn("the page allows 244,650", self.refusal("participants=701", "topology=complete"))

    def test_a_search_that_never_ends_is_cancelled(self):
        self.start()
        run = self.choose(*NO_NONCE)[1]["run"]
        self.assertEqual(len(self.runs()), 1)
        self.assertEqual(self.ask(f"/api/cancel?run={run}", {}), (200, {}))
        self.assertEqual(self.runs(), [])
        self.assertEqual(self.ask(f"/api/run?run={run}")[0], 404)

    def test_a_page_cancels_its_runs_without_knowing_their_numbers(self):
        self.start()
        choice = {"scenario": "classroom", "settings": NO_NONCE, "actions": []}
        runs = [self.ask(f"/api/run?page={page}", choice)[1]["run"] for page in (5, 6, 5)]
        self.assertEqual(self.ask("/api/cancel?page=5", {}), (200, {}))
        self.assertEqual(len(self.runs()), 1)
        self.assertEqual([self.ask(f"/api/run?run={run}")[0] for run in runs[::2]], [404, 404])

    def test_a_refused_choice_ends_no_run(self):
        self.start()
        runs = [self.choose(f"seed={seed}")[1]["run"] for seed in range(8)]
        self.refusal("participants=1000000")
        self.assertEqual(self.ask(f"/api/run?run={runs[0]}")[0], 200)

    def test_ctrl_c_ends_the_program_and_its_runs(self):
        self.start()
        for _ in range(9):
            self.assertEqual(self.choose(*NO_NONCE)[0], 200)
        runs = self.runs()
        self.assertEqual(len(runs), 8)
        self.process.send_signal(signal.SIGINT)
        self.assertEqual(self.process.wait(PATIENCE_SECONDS), GOOD)
        self.assertFalse(any(map(is_running, runs)))

    def test_no_run_outlives_a_program_that_is_killed(self):
        self.start()
        self.choose(*NO_NONCE)
        [run] = self.runs()
        self.process.kill()
        wait_until(lambda: not is_running(run), "the end of the run")


if __name__ == "__main__":
    unittest.main()
