# SPDX-License-Identifier: Apache-2.0
"""Installs missing packages and checks the project. Stops at the first step that fails.

  ./check            builds once, and runs the quick unit tests and the main path of everything else
  ./check gate       what .ci/run does: also linters, sanitizer, and the steps whose paths the change touches
  ./check all        all steps that have a level; goes on with those that have not passed on these sources
  ./check STEP...    only these steps

Objects, verdicts and the fuzzers' inputs are kept in the user's cache folder for all checkouts. --no-cache does without.
"""
import difflib
import os
import shutil
import sys
from pathlib import Path

from checking import plan
from checking.plan import BUDGETS, LEVELS, ROOT, STEPS
from checking.run import LOGS, Check

ENVIRONMENT_ERROR, INTERRUPTED = 4, 130


def usage() -> str:
    rows = (f"  {step.name:<11}{step.level or '':<7}{step.about}" for step in STEPS.values())
    return "\n".join([__doc__, f"  {'step':<11}level", *rows])


def run_further_steps(check: Check) -> bool:
    base = plan.base_commit()
    changed = plan.changed_files(base)
    steps = [step for step in STEPS.values() if step.files_among(changed) or step.paths and check.failure_of(step).exists()]
    print(f"== further steps for {f'the changes since {base[:10]}' if base else 'all files, since no earlier commit is known'}:",
          " ".join(step.name for step in steps) or "none")
    return all(map(check.run_further, steps))


def run(check: Check, word: str) -> bool:
    """Runs a step or a level, and returns whether it has passed."""
    if word in STEPS:
        return check.run(STEPS[word])
    steps = (step for step in STEPS.values() if step.is_in(word))
    has_passed = all(map(check.run_unless_passed if word == "all" else check.run, steps))
    return has_passed and (word != "gate" or run_further_steps(check))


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
    has_further_steps = words == ["gate"] and any(timing.step.paths for timing in check.timings)
    check.print_summary(BUDGETS.get("gate_limit" if has_further_steps else " ".join(words), 0))
    return 0 if has_passed else 1


sys.exit(main(sys.argv[1:]))
