// SPDX-License-Identifier: Apache-2.0
import { useEffect, useState } from "react";
import { ask, askRun, cancelRun, failureOf, pause } from "./program";
import type { Choice, Failure, Sweep } from "./protocol";

interface Sweeps {
  /** Of the choices that have begun, in their order. */
  sweeps: Sweep[];
  failure: Failure | null;
}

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
  const [state, setState] = useState<Sweeps>({ sweeps: [], failure: null });
  useEffect(() => {
    const fetching = new AbortController();
    const { signal } = fetching;
    const sweeps: Sweep[] = [];
    const all = async (): Promise<void> => {
      for (const [index, choice] of choices.entries()) {
        if (signal.aborted) return;
        await follow(choice, signal, (sweep) => {
          sweeps[index] = sweep;
          setState({ sweeps: [...sweeps], failure: null });
        });
      }
    };
    setState({ sweeps: [], failure: null });
    all().catch((error: unknown) => signal.aborted || setState({ sweeps, failure: failureOf(error) }));
    return () => fetching.abort();
  }, [choices]);
  return state;
}
