#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A seed of torture repeats exactly, and a failure says how. Usage: torture_test.py PROGRAM"""
import os
import re
import resource
import subprocess
import sys
import tempfile
import unittest

PROGRAM = sys.argv.pop(1)


def torture(*words, **options):
    return subprocess.run([PROGRAM, *map(str, words)], text=True, capture_output=True, **options)


class Torture(unittest.TestCase):
    def digest(self, *words, **options):
        done = torture(*words, **options)
        self.assertEqual(done.returncode, 0, done.stdout)
        return re.search(r"^digest (\w+)$", done.stdout, re.MULTILINE)[1]

    def test_seeds_repeat_whatever_runs_beside_them_and_whatever_is_printed(self):
        self.assertEqual(self.digest("--seeds", 4), self.digest("--seeds", 4, "--verbose"))
        self.assertNotEqual(self.digest("--seed", 1), self.digest("--seed", 2))

    def test_seeds_repeat_wherever_files_and_objects_lie(self):
        with tempfile.TemporaryDirectory(suffix="-with-a-long-name" * 5) as folder:
            self.assertEqual(self.digest("--seed", 30, "--seeds", 6),
                             self.digest("--seed", 30, "--seeds", 6, env=os.environ | {"TMPDIR": folder}))

    def test_a_failure_prints_the_command_that_repeats_it(self):
        with tempfile.TemporaryDirectory() as folder:
            done = torture("--seed", 7, env=os.environ | {"TMPDIR": folder},
                           preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (20_000, 20_000)))
            self.assertEqual(done.returncode, 1)
            self.assertTrue(done.stdout.endswith("To repeat it:\n  tools/torture --seed 7\n"), done.stdout)
            self.assertEqual(len(os.listdir(folder)), 1, "its files are kept")

    def test_an_interruption_leaves_no_files_and_names_the_next_seed(self):
        with tempfile.TemporaryDirectory() as folder:
            with subprocess.Popen([PROGRAM, "--seed", "010", "--seeds", "1000", "--verbose"], text=True, stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, env=os.environ | {"TMPDIR": folder}) as process:
                self.assertIn("seed 10:", process.stdout.readline())
                process.terminate()
                self.assertRegex(process.stdout.read(), r"the next seed is \d+.\n$")
            self.assertEqual((process.returncode, os.listdir(folder)), (130, []))

    def test_wrong_flags_are_refused(self):
        for words in (("--seed", "x"), ("--seed", "-1"), ("--seconds", "0"), ("--seconds", "1.5"), ("--jobs", "0"),
                      ("--sed", "1")):
            with self.subTest(words):
                done = torture(*words)
                self.assertEqual(done.returncode, 2)
                self.assertIn(words[0], done.stderr)


if __name__ == "__main__":
    unittest.main()
