# SPDX-License-Identifier: Apache-2.0
"""Runs the program under test as a person would run it.

Environment: BEZANT, the program; BEZANT_SOURCE_DIR, the project's folder.
"""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(os.environ.get("BEZANT_SOURCE_DIR", Path(__file__).resolve().parents[3]))
TIMEOUT_SECONDS = 300

# The documented exit codes.
GOOD, CHECK_FAILED, USAGE, INPUT, ENVIRONMENT = range(5)


def bezant(*arguments, folder=None, text=True, timeout=TIMEOUT_SECONDS, **options):
    """Runs `bezant ARGUMENTS`. The result has returncode, stdout and stderr."""
    return subprocess.run([os.environ["BEZANT"], *map(str, arguments)], cwd=folder, text=text,
                          stdin=subprocess.DEVNULL, capture_output=True, timeout=timeout,
                          check=False, **options)


class ProgramTest(unittest.TestCase):
    """A test with an empty temporary folder, `self.folder`."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def run_good(self, *arguments, **options):
        """Runs the program, which must succeed, and returns its output."""
        result = bezant(*arguments, folder=self.folder, **options)
        self.assertEqual(result.returncode, GOOD, result.stderr)
        return result.stdout

    def assert_refused(self, code, message, *arguments):
        """Runs the program, which must end with this exit code and this message on standard error."""
        result = bezant(*arguments, folder=self.folder)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        self.assertIn(message, result.stderr)
