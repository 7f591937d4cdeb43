// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from "react";
import type { Calculations, Failure } from "#messages/run";
import type { Run } from "./moment";
import { ask, failureOf } from "./program";

export interface Calculated<Answer> {
  /** The last answer. It stays while the next one is calculated. */
  answer: Answer | null;
  failure: Failure | null;
  /** Whether they belong to the present request. */
  isCurrent: boolean;
}

/** Lets Bezant's own code answer a request, and again whenever that changes. Only one request is under way at a time. */
export function useCalculation<Name extends keyof Calculations>(
  run: Run,
  name: Name,
  request: Calculations[Name][0] | null,
): Calculated<Calculations[Name][1]> {
  type Answer = Calculations[Name][1];
  const wanted = request && JSON.stringify({ ...request, run: run.number });
  const [done, setDone] = useState<{ request: string | null; answer: Answer | null; failure: Failure | null }>({
    request: null,
    answer: null,
    failure: null,
  });
  const isAsking = useRef(false);
  useEffect(() => {
    if (wanted === null || wanted === done.request || isAsking.current) return;
    isAsking.current = true;
    const end = (answer: Answer | null, failure: Failure | null): void => {
      isAsking.current = false;
      setDone({ request: wanted, answer, failure });
    };
    ask<Answer>(`api/${name}`, JSON.parse(wanted)).then(
      (answer) => end(answer, null),
      (error: unknown) => end(null, failureOf(error)),
    );
  }, [name, wanted, done]);
  if (wanted === null) return { answer: null, failure: null, isCurrent: false };
  return { answer: done.answer, failure: done.failure, isCurrent: wanted === done.request };
}
