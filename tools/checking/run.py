# SPDX-License-Identifier: Apache-2.0
"""Runs steps, remembers which have passed, and prints what they took."""
import os
import signal
import subprocess
import sys
import textwrap
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from checking import plan, results
from checking.plan import ROOT, Step

LOGS = ROOT / "build/logs"
# With one of these a step may run fewer tests, so its pass is not remembered.
NARROWING_VARIABLES = {"BEZANT_KILLS", "BEZANT_SEEDS", "GTEST_FILTER", "RC_PARAMS"}


def in_minutes(seconds: float) -> str:
    return "{:>4}:{:02}".format(*divmod(round(seconds), 60))


@dataclass(frozen=True)
class Timing:
    """A row of the summary. A budget of 0 means none."""
    name: str
    result: str
    seconds: float
    budget: int

    def __str__(self) -> str:
        row = f"   {self.name:<11}{self.result:<7}{in_minutes(self.seconds)}"
        if self.budget:
            row += f"  of{in_minutes(self.budget)}" + "  over its budget" * (round(self.seconds) > self.budget)
        return row


class Check:
    """One run of ./check. If it `allows_skips`, a step of the gate may skip any test, and then only loses its pass."""

    def __init__(self, cache: Path, allows_skips: bool) -> None:
        self.cache = cache
        self.allows_skips = allows_skips
        self.timings: list[Timing] = []
        self.counts: Counter[str] = Counter()

    def mark_of(self, step: Step) -> Path:
        """The file that exists if the step has passed with its inputs as they are now."""
        return self.cache / "steps" / f"{step.name}-{plan.digest_of(step)}"

    def has_passed(self, step: Step) -> bool:
        return self.mark_of(step).exists()

    def command_of(self, step: Step, log: Path) -> list[str | Path]:
        return ["bash", Path(__file__).with_name("steps.sh"), step.name, log, log.with_suffix(".xml"), self.cache,
                step.packages, step.build, "|".join(step.tests), "|".join(step.without)]

    @contextmanager
    def building_ahead(self, steps: list[Step]) -> Iterator[None]:
        """Makes the build of the step that is `ahead`, if it is due, in the time that the other steps leave idle.

        A new package makes every build start again, so those of all due steps are installed first. A failure of either is
        left to the step that it concerns.
        """
        due = [step for step in steps if step.always or not self.has_passed(step)]
        build = next((step.build for step in due if step.ahead), None)
        if build is None:
            yield
            return
        log = LOGS / "ahead.log"
        LOGS.mkdir(parents=True, exist_ok=True)
        log.write_text("")
        began = time.monotonic()
        groups = sorted({group for step in due for group in step.packages.split()})
        subprocess.run(self.command_of(Step("packages", "", packages=" ".join(groups)), log), check=False)
        self.timings.append(Timing("packages", "good", time.monotonic() - began, 0))
        with subprocess.Popen(["nice", "-n", "19", *self.command_of(Step("build", "", build=build), log)], process_group=0,
                              stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as builder:
            for number in (signal.SIGHUP, signal.SIGTERM):
                if signal.getsignal(number) == signal.SIG_DFL:
                    signal.signal(number, lambda number, _: sys.exit(128 + number))
            try:
                yield
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(builder.pid, signal.SIGTERM)

    def run(self, step: Step) -> bool:
        """Runs a step, and returns whether it has passed."""
        print(f"== {step.name}: {step.about}")
        log, junit, missing = (LOGS / f"{step.name}.{end}" for end in ("log", "xml", "missing"))
        mark = self.mark_of(step)
        for file in (log, junit, missing, mark):
            file.parent.mkdir(parents=True, exist_ok=True)
            file.unlink(missing_ok=True)
        log.touch()
        began = time.monotonic()
        self.timings.append(Timing(step.name, "stopped", 0, step.budget))
        status = subprocess.run(self.command_of(step, log), check=False).returncode
        counts = results.report_on(junit) if junit.exists() else Counter()
        has_unlisted_skips = step.is_in("gate") and counts["unlisted"] > 0
        if has_unlisted_skips and not self.allows_skips:
            print("   Install what the skipped tests need, or name them in tools/checking/skips.toml with the reason.")
            status = 1
            counts.update(failed=counts["unlisted"], skipped=-counts["unlisted"])
        self.timings[-1] = Timing(step.name, "FAILED" if status else "good", time.monotonic() - began, step.budget)
        if status == 0:
            if missing.exists() or has_unlisted_skips or NARROWING_VARIABLES & set(os.environ):
                print("   This pass is not kept, because tests may have been left out.")
            elif mark != self.mark_of(step):
                print("   This pass is not kept, because the step's inputs have changed meanwhile.")
            else:
                mark.touch()
        else:
            if not counts["failed"]:
                counts["failed"] = 1
                print(*log.read_text(errors="replace").splitlines()[-60:], sep="\n")
            print(f"FAILED at step '{step.name}'; the whole output is in {log}")
        self.counts += counts or Counter(passed=1)
        return status == 0

    def run_unless_passed(self, step: Step) -> bool:
        if not self.has_passed(step):
            return self.run(step)
        print(f"== {step.name}: has passed with these inputs")
        return True

    def print_passes(self, steps: list[Step]) -> bool:
        """Prints which of the steps have passed on the sources as they are now, and returns whether all have."""
        passed = [step.name for step in steps if self.has_passed(step)]
        left = [step.name for step in steps if step.name not in passed]
        for title, names in (("passed", passed), ("not passed", left)):
            print(f"== {title} on these sources: {len(names)} of {len(steps)}")
            if names:
                print(textwrap.fill(" ".join(names), 80, initial_indent="   ", subsequent_indent="   "))
        return not left

    def print_timings(self, budget: int) -> None:
        result = next((each.result for each in self.timings if each.result != "good"), "good")
        total = Timing("in all", result, sum(each.seconds for each in self.timings), budget)
        if self.timings:
            print("== what each step took, and its budget on a Zen 3, in minutes", *self.timings, total, sep="\n")

    def print_counts(self) -> None:
        print(", ".join(f"{self.counts[word]} {word}" for word in ("passed", "failed", "skipped")))
