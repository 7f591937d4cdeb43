// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo, useState } from "react";
import type { ViewProps } from "../view";
import { arrivalsOf, type NumberOf, type Subject } from "./spread";
import { delayText } from "./texts";

interface Props<What extends Subject> extends ViewProps {
  what: What;
  number: NumberOf[What];
}

const shortList = 10;

/** Who had a block or a payment when, with bars as long as it took. */
export function SpreadList<What extends Subject>({ run, moment, what, number, select }: Props<What>): ReactNode {
  const [isWhole, setWhole] = useState(false);
  const arrivals = useMemo(() => arrivalsOf(run, what, number, moment.at), [run, what, number, moment.at]);
  if (arrivals.length === 0) return null;
  const { participants } = run.world;
  const start = arrivals[0].at;
  const longest = Math.max(0.001, arrivals[arrivals.length - 1].at - start);
  const shown = isWhole ? arrivals : arrivals.slice(0, shortList);
  return (
    <section>
      <h3>
        How it spread: {arrivals.length} of {participants.length} have it
      </h3>
      <ol className="spread">
        {shown.map(({ who, at, from, refused }) => (
          <li key={who}>
            <button type="button" className="plain" onClick={() => select({ kind: "participant", number: who })}>
              {participants[who].name}
            </button>
            <span className="spread-bar" aria-hidden="true">
              <i className={refused ? "refused" : ""} style={{ width: `${(100 * (at - start)) / longest}%` }} />
            </span>
            <span className="spread-time">
              {at === start ? "first" : `+${delayText(at - start)}`}
              {refused && ", refused it"}
              {from !== null && <span className="unseen"> from {participants[from].name}</span>}
            </span>
          </li>
        ))}
      </ol>
      {arrivals.length > shown.length && (
        <button type="button" className="plain" onClick={() => setWhole(true)}>
          Show all {arrivals.length.toLocaleString("en")}
        </button>
      )}
    </section>
  );
}
