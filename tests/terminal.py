# SPDX-License-Identifier: Apache-2.0
"""A command in a terminal of its own, for tests that act as a person."""
import os
import pty
import re
import select
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

SILENCE_SECONDS = 1200


def next_output(screen: int) -> bytes:
    """Waits for more output on a pseudo-terminal. Returns no bytes once its writers have gone and all is read.

    If the last writer writes and leaves during a read, Linux may report the end too early. A second read gets the rest."""
    for _ in range(2):
        with suppress(OSError):
            return os.read(screen, 65_536)
    return b""


class Terminal:
    def __init__(self, command: str, folder: Path, environment: dict[str, str], patience: int = SILENCE_SECONDS) -> None:
        self.patience = patience
        self.command = command
        self.output = b""
        self.screen, terminal = pty.openpty()
        # A node outlives its terminal, and must not outlive the test.
        words = ["setsid", "--ctty", "setpriv", "--pdeathsig", "KILL", "bash", "-ec", command]
        self.process = subprocess.Popen(words, cwd=folder, env=environment, stdin=terminal, stdout=terminal, stderr=terminal)
        os.close(terminal)

    def lines(self) -> list[str]:
        """What it has shown, without colours and overwritten text."""
        text = re.sub(r"\x1b\[[\d;?]*[A-Za-z]", "", self.output.decode(errors="replace"))
        return [line.rpartition("\r")[2] for line in text.split("\r\n")]

    def failure(self, what: str) -> AssertionError:
        return AssertionError("\n".join([f"{self.command}: {what}. It has shown:", *self.lines()[-60:]]))

    def read(self) -> bool:
        """Waits for more output. Returns False at its end."""
        if not select.select([self.screen], [], [], self.patience)[0]:
            raise self.failure(f"it was silent for {self.patience} s")
        piece = next_output(self.screen)
        self.output += piece
        return bool(piece)

    def wait_for(self, pattern: str) -> re.Match[str]:
        while not (found := re.search(pattern, "\n".join(self.lines()))):
            if not self.read():
                raise self.failure(f"it ended without showing {pattern}")
        return found

    def answer(self, prompt: str, text: str) -> None:
        self.wait_for(prompt)
        os.write(self.screen, f"{text}\n".encode())

    def finish(self) -> list[str]:
        """Waits until the command has ended with success, and returns its lines."""
        while self.read():
            pass
        if status := self.process.wait():
            raise self.failure(f"it ended with {status}")
        return self.lines()

    def close(self) -> None:
        """Kills the command and all processes that it started."""
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        os.close(self.screen)
