#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Tests the parts of tools/mutate on a small program. Usage: mutate_test.py [COMPILER]"""
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
from mutation import build, trials  # noqa: E402
from mutation.sites import sites_of, with_switches  # noqa: E402

COMPILER = sys.argv.pop(1) if len(sys.argv) > 1 and not sys.argv[1].startswith("-") else "c++"
PROGRAM = """#include <cstdlib>
#include <vector>
#define CHECK(condition) if (!(condition)) std::abort()
constexpr int after(int number) { return number + 1; }
static_assert(after(1) == 2);
struct Counter {
    explicit Counter(int start);
    int count = 0;
};
// a < b in a comment
int sum_below(int end) {
    std::vector<int> numbers;
    const char* text = "a == b"; numbers.reserve(9); constexpr int two = 1 + 1;
    if (end == 99) return *text;
    for (int i = 0; i < end; ++i) numbers.push_back(i);
    int sum = 0;
    for (; numbers.empty();) return 0;
    for (const int each : numbers)
        sum += each;
    CHECK(sum >= 0);
    return sum;
}
int main(int, char** words) {
    return sum_below(std::atoi(words[1])) - std::atoi(words[2]);
}
"""
SITES = dict(enumerate(sites_of("a.cpp", PROGRAM), start=1))


class Mutants(unittest.TestCase):
    def test_each_rule_finds_its_places_and_no_others(self):
        self.assertEqual([str(site) for site in SITES.values()], [
            "a.cpp:4: bound: number + 1  becomes  number + 0",
            "a.cpp:14: comparison: end == 99  becomes  end != 99",
            "a.cpp:14: dropped statement: return *text;",
            "a.cpp:15: comparison: i < end  becomes  i >= end",
            "a.cpp:15: bound: i < end  becomes  i <= end",
            "a.cpp:15: dropped statement: numbers.push_back(i);",
            "a.cpp:19: dropped statement: sum += each;"])

    def test_one_build_has_all_mutants_and_tests_catch_those_that_they_notice(self):
        if not trials.passes(trials.Test("true", ("true",)), "A=1", 60):
            self.skipTest("this system allows no namespaces")
        with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor() as pool:
            program = os.path.join(folder, "program")
            subprocess.run([COMPILER, "-w", "-std=c++20", "-xc++", "-", "-o", program], text=True, check=True,
                           input=with_switches(PROGRAM, SITES))
            tests = [trials.Test(name, (program, *words)) for name, *words in
                     (("none", "0", "0"), ("four", "4", "6"), ("broken", "4", "7"))]
            reaches = trials.survey(tests, len(SITES), Path(folder, "kept"), pool)
            self.assertEqual({each.test.name: each.mutants for each in reaches}, {"none": {2, 4, 5}, "four": {2, 4, 5, 6, 7}})
            verdicts = {number: trials.try_mutant(number, reaches[1:], 600).caught_by for number in SITES}
            self.assertEqual(verdicts, {1: None, 2: "four", 3: None, 4: "four", 5: "four", 6: "four", 7: "four"})
            self.assertEqual(trials.try_mutant(7, reaches, 0), trials.Verdict(None, 0, 1))
            broken_since = trials.Reach(tests[2], 0.01, frozenset(SITES))
            self.assertIsNone(trials.try_mutant(3, [broken_since], 600).caught_by)


class CopyTest(unittest.TestCase):
    def test_every_mutant_is_compiled_without_warnings_whatever_its_target_is_called(self):
        root, copy = Path(__file__).resolve().parents[1], Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        if not (root / ".git").exists():
            self.skipTest("needs a clone")
        sites = build.all_sites(root, ["node/wallet", "system/os", "cli/verify"])
        build.write_copy(root, copy, sites)
        options = (f"-DCMAKE_CXX_COMPILER={COMPILER}", "-DBUILD_TESTING=OFF")
        subprocess.run(["cmake", "--preset", "release", *options], cwd=copy, stdout=subprocess.DEVNULL, check=True)
        quiet = set()
        for entry in json.loads((copy / "build/release/compile_commands.json").read_text()):
            if "-w" in entry["command"].split() and (unit := Path(entry["file"])).exists():
                quiet |= {unit, *(copy / "src" / name for name in re.findall(r'#include "(.+)"', unit.read_text()))}
        self.assertEqual({copy / site.path for site in sites.values()} - quiet, set())
        self.assertFalse(any(path.is_relative_to(copy / "src/sim") and path.suffix == ".cpp" for path in quiet))


if __name__ == "__main__":
    unittest.main()
