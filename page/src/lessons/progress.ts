// SPDX-License-Identifier: Apache-2.0
// The student's progress, which the browser keeps.
import { useEffect, useState } from "react";
import { recall, remember } from "../storage";
import { currentAnswers, currentStep } from "./old_steps";
import type { Answers } from "./step";

interface Progress {
  /** The name of the step that was shown last; empty before the first. */
  step: string;
  answers: Answers;
}

export const noProgress: Progress = { step: "", answers: {} };

const key = "bezant-lessons";

/** What cannot be read counts as no progress. */
function recallProgress(): Progress {
  const { step = "", ...answers } = Object.fromEntries(new URLSearchParams(recall("localStorage", key) ?? ""));
  return { step: currentStep(step), answers: currentAnswers(answers) };
}

function rememberProgress({ step, answers }: Progress): void {
  remember("localStorage", key, new URLSearchParams({ ...answers, step }).toString());
}

/** The progress, which follows that of other tabs, and a function that changes it. `step` is the one that is shown. */
export function useProgress(step: string | undefined): [Progress, (progress: Progress) => void] {
  const [progress, setProgress] = useState(recallProgress);
  const [lastStep, setLastStep] = useState(step);
  if (step !== undefined && step !== lastStep) setLastStep(step);
  useEffect(() => {
    if (step !== undefined) rememberProgress({ ...recallProgress(), step });
  }, [step]);
  useEffect(() => {
    const follow = (): void => setProgress(recallProgress());
    window.addEventListener("storage", follow);
    return () => window.removeEventListener("storage", follow);
  }, []);
  const change = (changed: Progress): void => {
    rememberProgress(changed);
    setProgress(changed);
  };
  return [{ ...progress, step: lastStep ?? progress.step }, change];
}
