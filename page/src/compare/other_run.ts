// SPDX-License-Identifier: Apache-2.0
// The run to compare with: the same seed without the attack, or without what the visitor has done.
import { useEffect, useState } from "react";
import { settingOf, without, withSetting } from "../laboratory/settings";
import { firstRun, longerRun, type Run } from "../moment";
import { askPart, askRun, cancelRun, failureOf, pause } from "../program";
import type { Choice, Failure } from "../protocol";

interface Difference {
  what: "attack" | "actions";
  /** What the plain run is made of. */
  choice: Choice;
}

/** Null if there is nothing that could be left out. */
export function differenceOf(run: Run, choice: Choice): Difference | null {
  const attack = settingOf(choice.settings, "attack.kind") ?? run.world.attack;
  if (attack !== "" && attack !== "none") {
    const others = without(choice.settings, (key) => key.startsWith("attack."));
    return { what: "attack", choice: { ...choice, settings: withSetting(others, "attack.kind", "none") } };
  }
  return choice.actions.length > 0 ? { what: "actions", choice: { ...choice, actions: [] } } : null;
}

interface OtherRun {
  run: Run | null;
  failure: Failure | null;
}

/** Lets the program simulate this choice, and fetches it while it grows. */
export function useOtherRun(choice: Choice | null): OtherRun {
  const [other, setOther] = useState<OtherRun>({ run: null, failure: null });
  // This runs for each frame, and files may have megabytes.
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
        if (run.isOver) return;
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
