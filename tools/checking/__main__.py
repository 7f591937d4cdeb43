# SPDX-License-Identifier: Apache-2.0
"""Installs missing packages and checks the project.

  ./check quick      before each commit: only what has changed
  ./check            builds once, and runs the quick unit tests and the main path of everything else
  ./check gate       what .ci/run does: the main paths, and each other step of the gate whose inputs have changed since it passed
  ./check all        each step with a level whose inputs have changed since it passed; ends with a list of what has passed
  ./check --list     only that list
  ./check STEP...    only these steps, even if they have passed

./check and the gate stop at the first step that fails; the others go on. With --job=NAME, `all` and --list have only the steps of
that job. A step of the gate fails for a skipped test that tools/checking/skips.toml does not name; a plain ./check only reports it.
Objects, verdicts and the fuzzers' inputs are kept in the user's cache folder for all checkouts. --no-cache does without.
"""
import difflib
import os
import shutil
import sys
from pathlib import Path

from checking.plan import BUDGETS, JOBS, LEVELS, ROOT, STEPS, Step
from checking.run import LOGS, Check

ENVIRONMENT_ERROR, INTERRUPTED = 4, 130


def usage() -> str:
    rows = (f"  {step.name:<11}{step.level or '':<7}{step.job or '':<12}{step.about}" for step in STEPS.values())
    return "\n".join([__doc__, f"  {'step':<11}{'level':<7}job", *rows])


def run(check: Check, word: str, chosen: list[Step]) -> bool:
    """Runs a step or a level, and returns whether no step has failed. The level `all` has only the chosen steps."""
    if word in STEPS:
        return check.run(STEPS[word])
    if word == "all":
        return all([check.run_unless_passed(step) for step in chosen])
    steps = [step for step in STEPS.values() if step.is_in(word)]
    with check.building_ahead(steps):
        has_passed = all(check.run(step) if step.always or word == "check" else check.run_unless_passed(step) for step in steps)
    if has_passed and word == "gate":
        if left := [step.name for step in STEPS.values() if step.level == "all" and not check.has_passed(step)]:
            print("== left to ./check all, and not yet passed with these inputs:", *left)
    return has_passed


def cache_folder(is_shared: bool) -> Path:
    if is_shared:
        return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "bezant")
    for folder in (LOGS / "cache", ROOT / "build/fuzz/inputs"):
        shutil.rmtree(folder, ignore_errors=True)
    os.environ["CCACHE_DISABLE"] = "1"
    return LOGS / "cache"


def refuse(reason: str) -> int:
    print(f"check: {reason}", file=sys.stderr)
    return ENVIRONMENT_ERROR


def main(arguments: list[str]) -> int:
    if {"-h", "--help"} & set(arguments):
        print(usage())
        return 0
    jobs = {f"--job={job}": job for job in JOBS}
    if "--job" in arguments:
        return refuse(f"write --job=NAME. The jobs are: {', '.join(JOBS)}.")
    known = [*STEPS, *LEVELS, *jobs, "--list", "--no-cache"]
    if unknown := [word for word in arguments if word not in known]:
        near = difflib.get_close_matches(unknown[0], known)
        return refuse(f"there is no step or flag '{unknown[0]}'. "
                      + (f"Did you mean {near[0]}?" if near else "./check --help lists them."))
    words = [word for word in arguments if not word.startswith("--")]
    named_jobs = {jobs[word] for word in arguments if word in jobs}
    is_listing = "--list" in arguments
    if (named_jobs or is_listing) and words != ["all"] and (words or not is_listing):
        return refuse("--job and --list take no step or other level. Write ./check all --job=NAME, or ./check --list.")
    chosen = [step for step in STEPS.values() if step.level and (step.job in named_jobs or not named_jobs)]
    check = Check(cache_folder("--no-cache" not in arguments), allows_skips=words in ([], ["check"]))
    if is_listing:
        return 0 if check.print_passes(chosen) else 1
    try:
        status = 0 if all([run(check, word, chosen) for word in words or ["check"]]) else 1
    except KeyboardInterrupt:
        print("\nStopped." + " `./check all` goes on with the steps that have not passed." * ("all" in words))
        status = INTERRUPTED
    check.print_timings(BUDGETS.get(" ".join(words) or "check", 0))
    if "all" in words:
        check.print_passes(chosen)
    check.print_counts()
    return status


sys.exit(main(sys.argv[1:]))
