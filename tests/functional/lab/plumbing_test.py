#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The starters replay a file of events, and leave standard input to a debugger."""
import json
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from changed_solution import stages_of  # noqa: E402
from solutions_test import LabTest, needs_cpp  # noqa: E402
from support.program import SOURCE  # noqa: E402

STARTER = SOURCE / "lab/python"
PYTHON = [sys.executable, "-E", "-B"]


class ReplayTest(LabTest):
    def setUp(self):
        super().setUp()
        self.events = self.folder / "events"
        stages_of([*PYTHON, STARTER / "node.py"], 1, "--timeout", 60, "--events", self.events)

    def start(self, *command, typed=b""):
        return subprocess.run(command, input=typed, cwd=STARTER, capture_output=True, check=False)

    def assert_answers(self, result):
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertNotIn(b"\r", result.stdout)
        self.assertEqual([json.loads(line)["number"] for line in result.stdout.splitlines()],
                         [json.loads(line)["number"] for line in self.events.read_text().splitlines()])

    def assert_replays(self, command):
        self.assert_answers(self.start(*command, self.events, typed=b"no event\n"))
        for wrong in (self.folder / "missing", self.folder):
            result = self.start(*command, wrong)
            self.assertEqual(result.returncode, 1)
            self.assertIn(f"cannot read the events in {wrong};", result.stderr.decode())


class PlumbingTest(ReplayTest):
    def test_python_replays_a_file(self):
        self.assert_replays([*PYTHON, "node.py"])

    @needs_cpp
    def test_cpp_replays_a_file(self):
        self.assert_replays(self.cpp_node())

    def test_pdb_keeps_standard_input(self):
        typed = b"break block_hash\ncontinue\np 'version', header['version']\nquit\n"
        self.assertIn(b"('version', 1)", self.start(*PYTHON, "-m", "pdb", "node.py", self.events, typed=typed).stdout)

    def test_a_breakpoint_keeps_standard_input(self):
        code = "import node\ndef make(key, genesis):\n breakpoint()\n return node.Node(key, genesis)\nnode.plumbing.run(make)"
        self.assertIn(b"(Pdb) 32\n", self.start(*PYTHON, "-c", code, self.events, typed=b"p len(key)\ncontinue\n").stdout)

    def test_lines_end_alike_with_the_settings_of_windows(self):
        code = r"import node, os, sys; os.linesep = '\r\n'; sys.stdout.reconfigure(newline='\r\n'); node.plumbing.run(node.Node)"
        self.assert_answers(self.start(*PYTHON, "-c", code, self.events))


if __name__ == "__main__":
    unittest.main()
