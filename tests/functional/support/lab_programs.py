# SPDX-License-Identifier: Apache-2.0
"""Writes small programs for `bezant lab test`, and checks that none of their processes stays."""
import json
import os
import shutil
import signal
import subprocess
import sys
import textwrap
from pathlib import Path

from support.nodes import wait_until
from support.program import SOURCE, ProgramTest, bezant

# Each process records its id and that of its group, whose leader is the lab's keeper.
PRELUDE = """\
import json, os, runpy, signal, sys, time
with open("pids", "a") as pids:
    print(os.getpid(), os.getpgrp(), file=pids)
def solve():
    sys.path.insert(0, "solved")
    runpy.run_path("solved/node.py", run_name="__main__")
"""
NODE = (sys.executable, "-E", "-B", "node.py")
PATIENT = ("--timeout", 60)


def is_running(process):
    try:
        return Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()[0] != "Z"
    except OSError:
        return False


class LabProgramTest(ProgramTest):
    def tearDown(self):
        try:
            self.assert_no_process_stays()
        except AssertionError:
            for process in filter(is_running, self.recorded()):
                os.kill(process, signal.SIGKILL)
            raise

    def recorded(self):
        pids = self.folder / "pids"
        return set(map(int, pids.read_text().split())) - {os.getpgrp()} if pids.exists() else set()

    def assert_no_process_stays(self):
        wait_until(lambda: not any(map(is_running, self.recorded())), "all processes of the node end", patience=20)

    def write_node(self, code):
        """Writes node.py. Its code may call solve(), which runs the solution."""
        shutil.copytree(SOURCE / "lab/python", self.folder / "solved", dirs_exist_ok=True)
        shutil.copy(SOURCE / "lab/solutions/node.py", self.folder / "solved")
        (self.folder / "node.py").write_text(PRELUDE + textwrap.dedent(code))

    def lab(self, *flags, command=NODE, **options):
        return bezant("lab", "test", *flags, "--", *command, folder=self.folder, **options)

    def results(self, code, *flags, **options):
        """Runs the lab, which must end with this exit code, and returns its JSON."""
        result = self.lab("--json", "--seed", 1, *flags, **options)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return json.loads(result.stdout)

    def start_lab(self, *flags, command=NODE):
        """Starts the lab in a process group of its own, as a shell does."""
        environment = {name: value for name, value in os.environ.items() if "DISPLAY" not in name}
        process = self.enterContext(subprocess.Popen(
            [os.environ["BEZANT"], "lab", "test", *map(str, flags), "--", *command], cwd=self.folder, env=environment, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, process_group=0,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)))
        self.addCleanup(process.kill)
        return process
