// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import type { ParticipantNumber } from "#messages/run";
import type { ViewProps } from "../view";
import { nearest } from "./nearest";

/** Up to this many participants are listed one by one. */
const smallWorld = 30;

/** Cuts a group off from all others, for so many seconds. */
export function GroupForm({ run, act, now, who, duration }: ViewProps & { who: ParticipantNumber; duration: number }): ReactNode {
  const { participants } = run.world;
  const all = participants.length;
  const [group, setGroup] = useState(() => new Set(nearest(run.world, who, Math.ceil(all / 3))));
  const isSplit = group.size > 0 && group.size < all;
  const toggle = (number: ParticipantNumber): void => {
    const changed = new Set(group);
    if (!changed.delete(number)) changed.add(number);
    setGroup(changed);
  };
  return (
    <details className="laboratory-group">
      <summary>Cut off a group</summary>
      {all <= smallWorld ? (
        <div className="laboratory-members">
          {participants.map(({ name }, number) => (
            <label key={number}>
              <input type="checkbox" checked={group.has(number)} onChange={() => toggle(number)} />
              <bdi>{name}</bdi>
            </label>
          ))}
        </div>
      ) : (
        <label>
          {participants[who].name} and those nearest to it, in all
          <input
            type="number"
            min={1}
            max={all - 1}
            value={group.size}
            onChange={(event) => setGroup(new Set(nearest(run.world, who, Number(event.target.value))))}
          />
        </label>
      )}
      <div className="laboratory-buttons">
        <button
          type="button"
          disabled={!isSplit}
          onClick={() => act({ kind: "partition", at: now(), participants: Array.from(group).sort((one, other) => one - other), duration })}
        >
          Cut off {group.size} of {all}
        </button>
      </div>
    </details>
  );
}
