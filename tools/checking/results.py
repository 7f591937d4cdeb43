# SPDX-License-Identifier: Apache-2.0
"""Counts test cases in CTest's JUnit file. One test of CTest is a whole program, whose output ends with its own counts."""
import re
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

from checking.plan import reason_to_skip

# The lines in which GoogleTest and unittest report that a case has passed.
PROGRESS = r"(?m)^(\[ RUN +\] .*\n\[ +OK \] .*|\[-+\] .*|.* \.\.\. ok|)\n"


def last_number(pattern: str, output: str) -> int:
    return int(["0", *re.findall(pattern, output, re.MULTILINE)][-1])


def cases_in(output: str) -> Counter[str]:
    """The counts that GoogleTest, unittest or Node.js (as TAP) has printed."""
    if ran := last_number(r"^\[=+\] (\d+) tests? .* ran", output):
        passed, skipped = (last_number(rf"^\[ +{word} +\] (\d+) test", output) for word in ("PASSED", "SKIPPED"))
        return Counter(passed=passed, failed=ran - passed - skipped, skipped=skipped)
    if ran := last_number(r"^Ran (\d+) tests? in ", output):
        failures, errors, skipped = (last_number(rf"^(?:OK|FAILED) \((?:.*, )?{word}=(\d+)", output)
                                     for word in ("failures", "errors", "skipped"))
        return Counter(passed=max(0, ran - failures - errors - skipped), failed=failures + errors, skipped=skipped)
    passed, failed, skipped = (last_number(rf"^# {word} (\d+)$", output) for word in ("pass", "fail", "skipped"))
    not_chosen = output.count("# SKIP test name does not match pattern")
    return Counter(passed=passed, failed=failed, skipped=skipped - not_chosen)


def skipped_in(output: str) -> list[str]:
    """The names of the cases that a program has skipped. unittest prints them only with -v."""
    of_gtest = re.findall(r"(?m)^\[  SKIPPED \] (\S+\.\S+)$", output)
    of_node = re.findall(r"(?m)^ *ok \d+ - (.*) # SKIP(?! test name does not match pattern)", output)
    # The text from one case's name to the next has its docstring, what it printed, and its result.
    parts = re.split(r"(?m)^ *\w+ \(\w+\.([\w.]+)\)", output)
    of_unittest = [name for name, text in zip(parts[1::2], parts[2::2])
                   for _ in re.findall(r"(?m)(?:^|\.\.\. )skipped ['\"]", text)]
    names = of_gtest + of_node + of_unittest
    is_switched_off = re.search(r"(?m)YOU HAVE \d+ DISABLED|^# todo [1-9]|expected failures=|^Ran 0 tests", output)
    return names + ["a case that the output does not name"] * (cases_in(output)["skipped"] - len(names) + bool(is_switched_off))


def report_on(junit: Path) -> Counter[str]:
    """Prints the end of each failed program's output and each skipped case, and returns the counts of all. `unlisted` counts
    the skipped cases that skips.toml does not allow."""
    counts: Counter[str] = Counter()
    for test in ElementTree.parse(junit).iter("testcase"):
        output = test.findtext("system-out", "")
        cases = cases_in(output)
        if test.get("status") != "run":
            cases["failed"] = max(1, cases["failed"])
            print(f"-- {test.get('name')} FAILED", *re.sub(PROGRESS, "", output).splitlines()[-60:], sep="\n")
        else:
            for name in skipped_in(output):
                reason = reason_to_skip(name)
                cases["unlisted"] += reason is None
                print(f"   {test.get('name')} skipped {name}" + (f": {reason}" if reason else ", which is not in skips.toml"))
        counts += cases if cases.total() else Counter(passed=1)
    return counts
