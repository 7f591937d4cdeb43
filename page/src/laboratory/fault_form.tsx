// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import type { ParticipantNumber, PossibleOrders } from "#messages/run";
import { sentence } from "../texts";
import type { ViewProps } from "../view";
import { GroupForm } from "./group_form";

const durations = [
  { seconds: 5, text: "5 seconds" },
  { seconds: 15, text: "15 seconds" },
  { seconds: 60, text: "a minute" },
  { seconds: 600, text: "10 minutes" },
  { seconds: 3600, text: "an hour" },
];
/** Outlives the run, which begins again with each action. */
let lastDuration = 15;

/** Crashes, cuts of links and of the whole network, and their repairs. */
export function FaultForm(props: ViewProps & { who: ParticipantNumber; links: PossibleOrders["links"] }): ReactNode {
  const { run, moment, act, now, who, links } = props;
  const [duration, setDuration] = useState(lastDuration);
  const { participants } = run.world;
  const obstacles = new Set(links.map(({ obstacle }) => sentence(obstacle)).filter((text) => text !== ""));
  const choose = (seconds: number): void => {
    lastDuration = seconds;
    setDuration(seconds);
  };
  return (
    <section className="laboratory-faults">
      <label>
        Break something for
        <select value={duration} onChange={(event) => choose(Number(event.target.value))}>
          {durations.map(({ seconds, text }) => (
            <option key={seconds} value={seconds}>
              {text}
            </option>
          ))}
        </select>
      </label>
      <div className="laboratory-buttons">
        {moment.running[who] ? (
          <button type="button" onClick={() => act({ kind: "crash", at: now(), participant: who, duration })}>
            Crash {participants[who].name}
          </button>
        ) : (
          <button type="button" onClick={() => act({ kind: "restart", at: now(), participant: who })}>
            Restart {participants[who].name}
          </button>
        )}
        {links.map(({ neighbour, obstacle, canBeMended }) => {
          if (obstacle && !canBeMended) return null;
          const link = { participant: who, neighbour };
          const give = (): void => act(obstacle ? { kind: "reconnect", at: now(), ...link } : { kind: "disconnect", at: now(), ...link, duration });
          return (
            <button key={neighbour} type="button" onClick={give}>
              {obstacle ? "Mend" : "Cut"} the link to {participants[neighbour].name}
            </button>
          );
        })}
        {moment.hasCuts && (
          <button type="button" onClick={() => act({ kind: "reconnect_all", at: now() })}>
            Heal the network
          </button>
        )}
      </div>
      {obstacles.size > 0 && <p className="soft small">{Array.from(obstacles).join(" ")}</p>}
      <GroupForm key={who} {...props} duration={duration} />
    </section>
  );
}
