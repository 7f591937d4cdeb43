# SPDX-License-Identifier: Apache-2.0
"""Installs missing packages and checks the project. Stops at the first step that fails.

  ./check quick      before each commit: only what has changed
  ./check            builds once, and runs the quick unit tests and the main path of everything else
  ./check gate       what .ci/run does: also `tools`, linters, and each step of the gate whose files have changed since it passed
  ./check all        all steps that have a level; goes on with those that have not passed on these sources
  ./check STEP...    only these steps

Objects, verdicts and the fuzzers' inputs are kept in the user's cache folder for all checkouts. --no-cache does without.
"""
import difflib
import os
import shutil
import sys
from pathlib import Path

from checking.plan import LEVELS, ROOT, STEPS
from checking.run import LOGS, Check

ENVIRONMENT_ERROR, INTERRUPTED = 4, 130


def usage() -> str:
    rows = (f"  {step.name:<11}{step.level or '':<7}{step.about}" for step in STEPS.values())
    return "\n".join([__doc__, f"  {'step':<11}level", *rows])


def run(check: Check, word: str) -> bool:
    """Runs a step or a level, and returns whether it has passed."""
    if word in STEPS:
        return check.run(STEPS[word])
    steps = (step for step in STEPS.values() if step.is_in(word))
    has_passed = all(map(check.run_unless_passed if word == "all" else check.run_if_selected, steps))
    if has_passed and word == "gate":
        if left := [step.name for step in STEPS.values() if step.level == "all" and check.is_selected(step)]:
            print("== left to ./check all, and not yet passed with these files:", *left)
    return has_passed


def cache_folder(is_shared: bool) -> Path:
    if is_shared:
        return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "bezant")
    for folder in (LOGS / "cache", ROOT / "build/fuzz/inputs"):
        shutil.rmtree(folder, ignore_errors=True)
    os.environ["CCACHE_DISABLE"] = "1"
    return LOGS / "cache"


def main(arguments: list[str]) -> int:
    if {"-h", "--help"} & set(arguments):
        print(usage())
        return 0
    words = [word for word in arguments if word != "--no-cache"] or ["check"]
    if unknown := [word for word in words if word not in (*STEPS, *LEVELS)]:
        near = difflib.get_close_matches(unknown[0], [*STEPS, *LEVELS, "--no-cache"])
        advice = f"Did you mean {near[0]}?" if near else "./check --help lists them."
        print(f"check: there is no step or flag '{unknown[0]}'. {advice}", file=sys.stderr)
        return ENVIRONMENT_ERROR
    check = Check(cache_folder("--no-cache" not in arguments))
    try:
        has_passed = all(run(check, word) for word in words)
    except KeyboardInterrupt:
        print("\nStopped." + " `./check all` goes on with the steps that have not passed." * ("all" in words))
        return INTERRUPTED
    check.print_summary()
    return 0 if has_passed else 1


sys.exit(main(sys.argv[1:]))
