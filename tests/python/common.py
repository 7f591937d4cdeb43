# SPDX-License-Identifier: Apache-2.0
"""What the tests of the package share. They import the installed package, and compare it with the program $BEZANT."""
import json
import os
import subprocess
import sys
import tempfile
import textwrap
import unittest
import warnings
from importlib.util import find_spec
from pathlib import Path

import bezant

ROOT = Path(__file__).resolve().parents[2]
SHORT = {"workload.blocks": 300}


def needs(*modules):
    missing = [name for name in modules if find_spec(name) is None]
    return unittest.skipIf(missing, f"needs {', '.join(missing)}; the step package of ./check has that with micromamba")


def program(*words):
    return subprocess.run([os.environ["BEZANT"], *map(str, words)], check=True, capture_output=True, text=True).stdout


def summary_of_program(*words):
    return json.loads(program("simulate", "--json", *words))


def python(code):
    """Starts another interpreter, whose standard streams are pipes."""
    return subprocess.Popen([sys.executable, "-u", "-c", textwrap.dedent(code)], text=True, stdin=subprocess.PIPE,
                            stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def selfish(race):
    if race.theirs > race.ours:
        return "adopt"
    if race.ours == race.theirs + 1 > 1:
        return "override"
    return "match" if "match" in race.actions else "wait"


def honest(race):
    return "override" if race.ours > race.theirs else "adopt" if race.theirs > race.ours else "wait"


class TestCase(unittest.TestCase):
    """Fails at a warning of Bezant that the test does not expect."""

    def setUp(self):
        self.enterContext(warnings.catch_warnings())
        warnings.simplefilter("error", bezant.BezantWarning)
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def refuses(self, pattern):
        return self.assertRaisesRegex(bezant.InputError, pattern)

    def warns(self, pattern):
        return self.assertWarnsRegex(bezant.BezantWarning, pattern)
