#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Follows README.md like a new user: pastes its commands in order into a new shell, in a new copy of the project.
tests/documents.py explains how their output is compared.

Two commands are replaced, because `./check all` runs this test: `./check` itself does nothing, and `ctest --preset release`
runs only one test. `./run --view` would wait for a visitor, so it only builds.
"""
import os
import shutil
import signal
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from documents import Command, commands_of, first_mismatch
from project_copy import ROOT, copy_project

TIMEOUT_SECONDS = 1200
INSTEAD = {"./check": "true", "./run --view": "./run --view --help",
           "ctest --preset release": "ctest --preset release -R '^unit.base$'"}


class Shell:
    """A bash with an environment of its own, except for the settings of the compiler cache."""

    def __init__(self, folder: Path, home: Path) -> None:
        environment = {"HOME": str(home), "PATH": "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin", "COLUMNS": "100"}
        environment |= {name: value for name, value in os.environ.items() if name.startswith("CCACHE_")}
        if shutil.which("ccache"):
            environment["CCACHE_DIR"] = subprocess.run(["ccache", "--get-config", "cache_dir"], check=True, text=True,
                                                       stdout=subprocess.PIPE).stdout.strip()
        self.pasted = home / "pasted"
        self.process = subprocess.Popen(["bash"], cwd=folder, env=environment, text=True, start_new_session=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def run(self, command: str) -> tuple[int, list[str]]:
        """Runs a command, and returns its exit status and the lines that it printed."""
        assert self.process.stdin and self.process.stdout
        self.pasted.write_text(command + "\n")
        self.process.stdin.write(f"source '{self.pasted}' </dev/null; echo \"\n== status $?\"\n")
        self.process.stdin.flush()
        timer = threading.Timer(TIMEOUT_SECONDS, self.end)
        timer.start()
        printed: list[str] = []
        for line in self.process.stdout:
            if line.startswith("== status "):
                timer.cancel()
                return int(line.split()[-1]), printed
            printed.append(line.rstrip("\n"))
        timer.cancel()
        return -1, [*printed, f"the shell ended, or the command took more than {TIMEOUT_SECONDS} s"]

    def end(self) -> None:
        """Kills the shell and all processes that it started."""
        try:
            os.killpg(self.process.pid, signal.SIGKILL)
        except ProcessLookupError:
            pass


class Readme(unittest.TestCase):
    def test_every_command_works_in_order(self) -> None:
        with tempfile.TemporaryDirectory() as name:
            project, home = Path(name, "bezant"), Path(name, "home")
            project.mkdir()
            home.mkdir()
            copy_project(project)
            shell = Shell(project, home)
            self.addCleanup(shell.end)
            for command in commands_of((ROOT / "README.md").read_text(), marks=("console", "sh")):
                self.paste(shell, command)

    def paste(self, shell: Shell, command: Command) -> None:
        """Runs a command and checks its output. The test stops at the first failure, because later commands depend on
        it."""
        status, printed = shell.run(INSTEAD.get(command.text.split("  #")[0].strip(), command.text))
        place = f"README.md:{command.line}: {command.text}\nprinted:\n" + "\n".join(printed[-60:])
        self.assertEqual(status, 0, place)
        self.assertIsNone(first_mismatch(command.shown, printed), "not printed where it is shown: " + place)


if __name__ == "__main__":
    unittest.main()
