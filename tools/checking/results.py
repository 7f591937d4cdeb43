# SPDX-License-Identifier: Apache-2.0
"""Counts test cases in CTest's JUnit file. One test of CTest is a whole program, whose output ends with its own counts."""
import re
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree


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


def report_on(junit: Path) -> Counter[str]:
    """Prints the end of each failed program's output and which programs skipped cases, and returns the counts of all."""
    counts: Counter[str] = Counter()
    for test in ElementTree.parse(junit).iter("testcase"):
        output = test.findtext("system-out", "")
        cases = cases_in(output)
        if test.get("status") != "run":
            cases["failed"] = max(1, cases["failed"])
            print(f"-- {test.get('name')} FAILED", *output.splitlines()[-60:], sep="\n")
        elif cases["skipped"]:
            print(f"   {test.get('name')}: {cases['skipped']} skipped")
        counts += cases if cases.total() else Counter(passed=1)
    return counts
