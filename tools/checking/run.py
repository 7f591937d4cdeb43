# SPDX-License-Identifier: Apache-2.0
"""Runs steps, remembers which have passed, and prints what they cost."""
import os
import shutil
import statistics
import subprocess
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from checking import costs, plan, results
from checking.plan import BUDGETS, ROOT, STEPS, Step

LOGS = ROOT / "build/logs"
# With one of these a step may run fewer tests, so its pass is not remembered.
NARROWING_VARIABLES = {"BEZANT_KILLS", "BEZANT_SEEDS", "GTEST_FILTER", "RC_PARAMS"}


@dataclass(frozen=True)
class Timing:
    """What a step took, and the processor time that caches spared it, in seconds."""
    step: Step
    has_passed: bool
    elapsed: float
    processor: float
    spared: float


def minutes(seconds: float) -> str:
    return "{}:{:02}".format(*divmod(round(seconds), 60))


def print_row(name: str, has_passed: bool, elapsed: float, cold: float, budget: int) -> None:
    warning = f"   <<<<<< OVER BUDGET by {minutes(cold - budget)}" if 0 < budget < round(cold) else ""
    verdict, estimate = ("good", minutes(cold)) if has_passed else ("FAILED", "")
    print(f"   {name:<11}{verdict:<7}{minutes(elapsed):>7}{estimate:>14}{minutes(budget) if budget else '':>8}{warning}")


class Check:
    """One run of ./check."""

    def __init__(self, cache: Path) -> None:
        self.cache = cache
        self.timings: list[Timing] = []
        self.counts: Counter[str] = Counter()
        self.slowness = [costs.slowness()]
        self.left_out: list[Step] = []

    def mark_of(self, step: Step, files: list[str]) -> Path:
        """The file that exists if the step has passed with these sources as they are now."""
        return self.cache / "steps" / f"{step.name}-{plan.digest_of(files)}"

    def failure_of(self, step: Step) -> Path:
        """The file that exists if the step failed when it last ran, in any checkout."""
        return self.cache / "steps" / f"{step.name}-failed"

    def marks_of(self, step: Step) -> set[Path]:
        files = plan.source_files()
        return {self.mark_of(step, files), self.mark_of(step, step.files_among(files))}

    def spared_seconds(self, step: Step, needed: Path, began: float) -> float:
        """The processor time that caches spared a step, less the time that it spent on the work of the steps above it."""
        above = list(STEPS)[:list(STEPS).index(step.name)] if step.level else []
        files = costs.listed_in([Path(shutil.copy(needed, self.cache / "steps"))])
        own = files - costs.listed_in(self.cache / "steps" / f"{name}.costs" for name in above)
        return costs.seconds_in(own) - costs.seconds_in(files, since=began)

    def run(self, step: Step) -> bool:
        """Runs a step, and returns whether it has passed."""
        print(f"== {step.name}: {step.about}")
        log, junit, needed = (LOGS / f"{step.name}.{end}" for end in ("log", "xml", "costs"))
        marks = self.marks_of(step)
        for file in (log, junit, needed, *marks):
            file.parent.mkdir(parents=True, exist_ok=True)
            file.unlink(missing_ok=True)
        log.touch()
        needed.touch()
        began, processor = time.time(), costs.processor_seconds()
        status = subprocess.run(["bash", Path(__file__).with_name("steps.sh"), step.name, log, junit, needed, self.cache,
                                 step.packages, "|".join(step.tests)], check=False).returncode
        self.timings.append(Timing(step, status == 0, time.time() - began, costs.processor_seconds() - processor,
                                   self.spared_seconds(step, needed, began)))
        self.slowness.append(costs.slowness())
        counts = results.report_on(junit) if junit.exists() else Counter()
        if status == 0 and not NARROWING_VARIABLES & set(os.environ):
            self.failure_of(step).unlink(missing_ok=True)
            for mark in marks & self.marks_of(step):  # not if the sources were changed meanwhile
                mark.touch()
        elif status != 0:
            self.failure_of(step).touch()
            if not counts["failed"]:
                counts["failed"] = 1
                print(*log.read_text(errors="replace").splitlines()[-60:], sep="\n")
            print(f"FAILED at step '{step.name}'; the whole output is in {log}")
        self.counts += counts or Counter(passed=1)
        return status == 0

    def run_unless_passed(self, step: Step) -> bool:
        if self.mark_of(step, plan.source_files()).exists():
            print(f"== {step.name}: has passed on these sources")
            return True
        return self.run(step)

    def run_further(self, step: Step) -> bool:
        """Runs a step whose paths the change touches, if the gate has time for it."""
        elapsed = sum(timing.elapsed for timing in self.timings)
        if self.mark_of(step, step.files_among(plan.source_files())).exists() and not self.failure_of(step).exists():
            print(f"== {step.name}: has passed with these files in its paths")
        elif elapsed > BUDGETS["gate"] or elapsed + step.budget * statistics.median(self.slowness) > BUDGETS["gate_limit"]:
            self.left_out.append(step)
            self.counts["skipped"] += 1
        else:
            return self.run(step)
        return True

    def print_summary(self, budget: int) -> None:
        slower = statistics.median(self.slowness)
        cold = [costs.from_nothing(each.elapsed, each.processor, each.spared, slower) for each in self.timings]
        print(f"{'== summary, in minutes':<23}{'took':>5}{'from nothing':>14}{'budget':>8}")
        for timing, seconds in zip(self.timings, cold):
            print_row(timing.step.name, timing.has_passed, timing.elapsed, seconds, timing.step.budget)
        has_passed = all(timing.has_passed for timing in self.timings)
        print_row("in all", has_passed, sum(timing.elapsed for timing in self.timings), sum(cold), budget)
        print(f"   The last two columns are for two cores of a Zen 3. A core of this machine takes {slower:.1f} times as long.")
        if self.left_out:
            print(f"   <<<<<< NOT RUN, to end within {BUDGETS['gate_limit'] // 60} minutes. Run: ./check",
                  *(step.name for step in self.left_out))
        print(", ".join(f"{self.counts[word]} {word}" for word in ("passed", "failed", "skipped")))
