// SPDX-License-Identifier: Apache-2.0
// The run to compare with: the same seed with an honest attacker, or without what the visitor has done.
import { useEffect, useState } from "react";
import type { Choice, Failure } from "#messages/run";
import { firstRun, longerRun, type Run } from "../moment";
import { askPart, askRun, cancelRun, failureOf, pause } from "../program";

/** Null if there is nothing to leave out, and until the length of an attacked run is known. */
export function controlOf(run: Run, choice: Choice): Choice | null {
  if (run.world.attack !== "") return run.result ? { ...choice, control: run.result.height } : null;
  return choice.actions.length > 0 ? { ...choice, actions: [] } : null;
}

interface OtherRun {
  run: Run | null;
  failure: Failure | null;
}

/** Lets the program simulate this choice, and fetches it while it grows. */
export function useOtherRun(choice: Choice | null): OtherRun {
  const [other, setOther] = useState<OtherRun>({ run: null, failure: null });
  // Files may have megabytes.
  const text = choice === null ? null : JSON.stringify({ ...choice, files: undefined });
  const files = choice?.files;
  useEffect(() => {
    setOther({ run: null, failure: null });
    if (text === null) return undefined;
    const fetching = new AbortController();
    const { signal } = fetching;
    const fetchAll = async (): Promise<void> => {
      const { run: number } = await askRun({ ...(JSON.parse(text) as Choice), files });
      if (signal.aborted) return cancelRun(number);
      signal.addEventListener("abort", () => cancelRun(number));
      let run = firstRun(number, await askPart(number, null, signal));
      for (;;) {
        if (signal.aborted) return;
        setOther({ run, failure: null });
        if (run.isOver) return cancelRun(number);
        const part = await askPart(number, run, signal);
        if (part.events.length === 0 && !part.isOver) await pause(250);
        run = longerRun(run, part);
      }
    };
    fetchAll().catch((error: unknown) => {
      if (!signal.aborted) setOther({ run: null, failure: failureOf(error) });
    });
    return () => fetching.abort();
  }, [text, files]);
  return other;
}
