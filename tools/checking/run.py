# SPDX-License-Identifier: Apache-2.0
"""Runs steps, remembers which have passed, and prints what they took."""
import os
import subprocess
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from checking import plan, results
from checking.plan import ROOT, Step

LOGS = ROOT / "build/logs"
# With one of these a step may run fewer tests, so its pass is not remembered.
NARROWING_VARIABLES = {"BEZANT_KILLS", "BEZANT_SEEDS", "GTEST_FILTER", "RC_PARAMS"}


@dataclass(frozen=True)
class Timing:
    """A row of the summary."""
    name: str
    has_passed: bool
    seconds: float

    def __str__(self) -> str:
        minutes, seconds = divmod(round(self.seconds), 60)
        return f"   {self.name:<11}{'good' if self.has_passed else 'FAILED':<7}{minutes:>4}:{seconds:02}"


class Check:
    """One run of ./check."""

    def __init__(self, cache: Path) -> None:
        self.cache = cache
        self.timings: list[Timing] = []
        self.counts: Counter[str] = Counter()

    def mark_of(self, step: Step, files: list[str]) -> Path:
        """The file that exists if the step has passed with these sources as they are now."""
        return self.cache / "steps" / f"{step.name}-{plan.digest_of(files)}"

    def marks_of(self, step: Step) -> set[Path]:
        files = plan.source_files()
        return {self.mark_of(step, files), self.mark_of(step, step.files_among(files))}

    def is_selected(self, step: Step) -> bool:
        """Whether the step has yet to pass with the files of its paths as they are now. One without paths always has."""
        return not step.paths or not self.mark_of(step, step.files_among(plan.source_files())).exists()

    def run(self, step: Step) -> bool:
        """Runs a step, and returns whether it has passed."""
        print(f"== {step.name}: {step.about}")
        log, junit, missing = (LOGS / f"{step.name}.{end}" for end in ("log", "xml", "missing"))
        marks = self.marks_of(step)
        for file in (log, junit, missing, *marks):
            file.parent.mkdir(parents=True, exist_ok=True)
            file.unlink(missing_ok=True)
        log.touch()
        began = time.monotonic()
        status = subprocess.run(["bash", Path(__file__).with_name("steps.sh"), step.name, log, junit, self.cache,
                                 step.packages, "|".join(step.tests)], check=False).returncode
        self.timings.append(Timing(step.name, status == 0, time.monotonic() - began))
        counts = results.report_on(junit) if junit.exists() else Counter()
        if status == 0 and not missing.exists() and not NARROWING_VARIABLES & set(os.environ):
            for mark in marks & self.marks_of(step):  # not if the sources were changed meanwhile
                mark.touch()
        elif status != 0:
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

    def run_if_selected(self, step: Step) -> bool:
        if self.is_selected(step):
            return self.run(step)
        print(f"== {step.name}: has passed with these files in its paths")
        return True

    def print_summary(self) -> None:
        total = Timing("in all", all(each.has_passed for each in self.timings), sum(each.seconds for each in self.timings))
        print("== what each step took, in minutes", *self.timings, total, sep="\n")
        print(", ".join(f"{self.counts[word]} {word}" for word in ("passed", "failed", "skipped")))
