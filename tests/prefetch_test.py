# SPDX-License-Identifier: Apache-2.0
"""The optimiser keeps prefetches. No result shows that they are gone: large simulations only take longer.

Usage: prefetch_test.py COMPILER
"""
import subprocess
import sys
import unittest
from pathlib import Path

COMPILER = sys.argv.pop(1)
SOURCES = Path(__file__).resolve().parent.parent / "src"
PROGRAM = """
#include "core/base/prefetch.hpp"
struct State { char bytes[200]; };
[[gnu::noinline]] static void load(const State* state) { bezant::prefetch(state); }
void handle(const State* state) { load(state); }
"""


class Prefetch(unittest.TestCase):
    def test_a_function_that_only_prefetches_is_not_removed(self):
        assembly = subprocess.run([COMPILER, "-std=c++23", "-O3", f"-I{SOURCES}", "-S", "-o-", "-xc++", "-"],
                                  input=PROGRAM, text=True, stdout=subprocess.PIPE, check=True).stdout
        self.assertRegex(assembly, r"\b(prefetcht0|prfm)\b")


if __name__ == "__main__":
    unittest.main()
