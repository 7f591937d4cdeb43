// SPDX-License-Identifier: Apache-2.0
import { useEffect, useMemo, useRef, type ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { listed } from "../chain/owners";
import { shareText, timeText } from "../texts";
import { amountText, balancesAt, linkNamed } from "../moment";
import type { ViewProps } from "../view";
import { lastEvents } from "./words";

const mostPeers = 8;

function peersOf({ run, moment }: ViewProps, who: ParticipantNumber): string {
  const peers = Array.from(moment.connected, linkNamed)
    .filter((pair) => pair.includes(who))
    .map(([one, other]) => run.world.participants[one === who ? other : one].name);
  if (peers.length === 0) return "nobody";
  return peers.length > mostPeers ? `${peers.length} peers` : listed(peers);
}

/** One participant: what it has and knows at this moment, what it did last, and what the visitor can let it do. */
export function Panel(props: ViewProps & { who: ParticipantNumber; children: ReactNode }): ReactNode {
  const { run, moment, names, select, move, seek, who } = props;
  const { name, hashShare, isAttacker } = run.world.participants[who];
  const { signers } = run.world;
  const heading = useRef<HTMLHeadingElement>(null);
  const tip = moment.tips[who];
  const balance = useMemo(() => balancesAt(run, tip).get(who) ?? 0, [run, tip, who]);
  const events = lastEvents(run, names, moment.events, who);

  useEffect(() => {
    // The button that was pressed is gone.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, [who]);

  return (
    <section className="card panel" onKeyDown={(event) => event.key === "Escape" && select(null)}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          <bdi>{name}</bdi>
          {isAttacker && <span className="attacker"> attacker</span>}
        </h2>
        <button type="button" className="plain soft" onClick={() => select(null)}>
          All participants
        </button>
      </header>
      <dl className="facts">
        <div>
          <dt>balance</dt>
          <dd>{amountText(balance)} BZT</dd>
        </div>
        <div>
          <dt>newest block</dt>
          <dd>
            <button type="button" className="plain" onClick={() => move({ view: "chain", selection: { kind: "block", number: tip } })}>
              {names[tip]}
            </button>
          </dd>
        </div>
        <div>
          <dt>payments waiting</dt>
          <dd>{moment.pools[who].size}</dd>
        </div>
        <div>
          <dt>{signers > 0 ? "signs" : "hash rate"}</dt>
          <dd>{signers === 0 ? shareText(hashShare) : who < signers ? "yes" : "no"}</dd>
        </div>
      </dl>
      <p className="small soft">{moment.running[who] ? `Connected to ${peersOf(props, who)}.` : "Not running."}</p>
      {props.children}
      <h3>Last events</h3>
      <ol className="events">
        {events.map(({ at, words }, index) => (
          <li key={moment.events - index}>
            <button type="button" className="plain" onClick={() => seek(at)}>
              <span className="soft">{timeText(at)}</span>
              <span>{words}</span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
