// SPDX-License-Identifier: Apache-2.0
import type { CSSProperties, ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { linkNamed } from "../../../moment";
import { namedMax, type PictureProps, type Tile } from "./parts";

/** A tile for each student at its place in the network, and a line for each connection. */
export function LinkedCrowd({ run, moment, wall, tileOf }: PictureProps & { tileOf: (who: ParticipantNumber) => Tile }): ReactNode {
  const { participants } = run.world;
  const students = Array.from(participants.keys()).filter((who) => !wall.state.students.at(who)?.isRemoved);
  const isNamed = students.length <= namedMax;
  const x = (who: ParticipantNumber): string => `${100 * participants[who].x}%`;
  const y = (who: ParticipantNumber): string => `${100 * participants[who].y}%`;
  return (
    <div className="linked-crowd" style={{ "--students": students.length } as CSSProperties}>
      <svg aria-hidden="true">
        {Array.from(moment.connected, linkNamed).map(([one, other]) => (
          <line key={`${one} ${other}`} x1={x(one)} y1={y(one)} x2={x(other)} y2={y(other)} />
        ))}
      </svg>
      <ul>
        {students.map((who) => (
          <li key={who} title={participants[who].name} className={moment.running[who] ? tileOf(who).look : "away"} style={{ left: x(who), top: y(who) }}>
            <bdi className={isNamed ? undefined : "unseen"}>{participants[who].name}</bdi>
          </li>
        ))}
      </ul>
    </div>
  );
}
