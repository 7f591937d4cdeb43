// SPDX-License-Identifier: Apache-2.0
import { useEffect, useState } from "react";
import type { Choice, Failure, Sweep } from "#messages/run";
import { ask, askRun, cancelRun, failureOf, pause } from "./program";

interface Sweeps {
  /** For each choice; undefined until it has begun. */
  sweeps: (Sweep | undefined)[];
  failure: Failure | null;
}

/** The finished sweeps of the choices that were asked for last. They outlast their view, which begins anew with each run. */
const finished = new Map<string, Sweep>();

const keyOf = ({ scenario, settings, actions, seeds, files }: Choice): string => JSON.stringify([scenario, settings, actions, seeds, files]);

async function follow(choice: Choice, signal: AbortSignal, show: (sweep: Sweep) => void): Promise<void> {
  const { run } = await askRun(choice);
  const cancel = (): void => cancelRun(run);
  signal.addEventListener("abort", cancel);
  try {
    for (let wait = 40; !signal.aborted; wait = Math.min(400, 2 * wait)) {
      await pause(wait);
      signal.throwIfAborted();
      const sweep = await ask<Sweep>(`api/run?run=${run}`, undefined, signal);
      if (!signal.aborted) show(sweep);
      if (sweep.isOver) return;
    }
  } finally {
    signal.removeEventListener("abort", cancel);
    cancel();
  }
}

/** Runs each choice with many seeds, one choice after the other. The list must stay the same object. */
export function useSweeps(choices: Choice[]): Sweeps {
  const [state, setState] = useState<Sweeps>(() => ({ sweeps: choices.map((choice) => finished.get(keyOf(choice))), failure: null }));
  useEffect(() => {
    const fetching = new AbortController();
    const { signal } = fetching;
    const keys = choices.map(keyOf);
    for (const key of finished.keys()) if (!keys.includes(key)) finished.delete(key);
    const sweeps = keys.map((key) => finished.get(key));
    const all = async (): Promise<void> => {
      for (const [index, choice] of choices.entries()) {
        if (signal.aborted) return;
        if (sweeps[index]) continue;
        await follow(choice, signal, (sweep) => {
          if (sweep.isOver) finished.set(keys[index], sweep);
          sweeps[index] = sweep;
          setState({ sweeps: [...sweeps], failure: null });
        });
      }
    };
    setState({ sweeps: [...sweeps], failure: null });
    all().catch((error: unknown) => signal.aborted || setState({ sweeps, failure: failureOf(error) }));
    return () => fetching.abort();
  }, [choices]);
  return state;
}
