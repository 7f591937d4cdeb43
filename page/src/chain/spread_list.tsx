// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo, useState } from "react";
import { delayText } from "../texts";
import type { Traveller, ViewProps } from "../view";
import { arrivalsOf } from "./spread";

const shortList = 10;

/** Who had a block or a payment when, with bars as long as it took. */
export function SpreadList({ run, moment, what, select }: ViewProps & { what: Traveller }): ReactNode {
  const [isWhole, setWhole] = useState(false);
  const arrivals = useMemo(() => arrivalsOf(run, what, moment.events), [run, what, moment.events]);
  if (arrivals.length === 0) return null;
  const { participants } = run.world;
  const start = arrivals[0].at;
  const longest = Math.max(0.001, arrivals[arrivals.length - 1].at - start);
  const shown = isWhole ? arrivals : arrivals.slice(0, shortList);
  return (
    <section>
      <h3>
        {what.kind === "payment" ? "Outside blocks" : "So far"} it has reached {arrivals.length} of {participants.length}
      </h3>
      <ol className="spread">
        {shown.map(({ who, at, refused }) => (
          <li key={who}>
            <button type="button" className="plain" onClick={() => select({ kind: "participant", number: who })}>
              <bdi>{participants[who].name}</bdi>
            </button>
            <span className="spread-bar" aria-hidden="true">
              <i className={refused ? "refused" : ""} style={{ width: `${(100 * (at - start)) / longest}%` }} />
            </span>
            <span className="spread-time">
              {at === start ? "first" : `+${delayText(at - start)}`}
              {refused && ", refused it"}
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
