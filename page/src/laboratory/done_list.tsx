// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo } from "react";
import type { Action } from "#messages/run";
import type { EventOf, Run } from "../moment";
import { sentence, timeText } from "../texts";
import type { ViewProps } from "../view";

/** What the run reports of each action, in the order of time. */
function rowsOf({ events, isOver }: Run, actions: Action[]): { index: number; at: number; text: string; isRefused: boolean }[] {
  const [results, ends] = [new Map<number, EventOf<"result">>(), new Map<number, number>()];
  for (const event of events) {
    if (event.kind === "result") results.set(event.action, event);
    if (event.kind === "repaired") ends.set(event.action, event.at);
  }
  const open = isOver ? "the run broke off before this order had a result" : "the result is being simulated";
  const rows = actions.map(({ at }, index) => {
    const [result, end] = [results.get(index), ends.get(index)];
    const text = (result?.detail ?? open) + (end === undefined ? "" : `, until ${timeText(end)}`);
    return { index, at, text: sentence(text), isRefused: result?.isDone === false };
  });
  return rows.sort((one, other) => one.at - other.at);
}

/** What came of the visitor's orders. Each can be taken back: then the run is repeated without it. */
export function DoneList({ run, choice, restart, now }: ViewProps): ReactNode {
  const { actions } = choice;
  const rows = useMemo(() => rowsOf(run, actions), [run, actions]);
  if (rows.length === 0) return null;
  const takeBack = (index: number): void => restart({ ...choice, actions: actions.filter((_, other) => other !== index) }, now());
  return (
    <section className="done">
      <h3>What came of your orders</h3>
      <ol>
        {rows.map(({ index, at, text, isRefused }) => (
          <li key={index}>
            <span className="soft">{timeText(at)}</span>
            <span className={isRefused ? "impossible" : undefined}>{text}</span>
            <button type="button" className="plain" onClick={() => takeBack(index)} aria-label={`Take back: ${text}`}>
              Take back
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
