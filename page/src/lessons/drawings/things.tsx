// SPDX-License-Identifier: Apache-2.0
// The things that the steps share. The text beside a drawing says what it means, so screen readers skip it.
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { Face, type Mood } from "./face";

const [gold, red, wood, white] = ["#f3c63f", "#d9503f", "#d3a56c", "#fff"];

/** Each is 60 units high, and so many wide. */
const things = {
  key: [60, <>
    <path d="M27 26h28l3 4v13h-7v-8h-4v6h-7v-6H27a13 13 0 1 1 0-9z" fill={gold} />
    <circle cx="13" cy="30.5" r="4" fill={white} />
  </>],
  bicycle: [96, <g strokeWidth="2.6">
    <path d="M19 24a17 17 0 1 0 .1 0zM77 24a17 17 0 1 0 .1 0z" stroke="currentColor" />
    <path d="M19 41l16-26h33L44 41zM44 41L33 9M77 41L65 5" stroke={red} />
    <path d="M27 8h13M63 4h11M41 46h7" stroke="currentColor" />
  </g>],
  bank: [60, <g strokeWidth="1">
    <path d="M7 20h46v33H7z" fill="#c9dcea" />
    <path d="M7 20h6v33H7zM20 20h6v33h-6zM34 20h6v33h-6zM47 20h6v33h-6z" fill={white} />
    <path d="M2 21L30 3l28 18zM4 51h52v4H4zM1 55h58v4H1z" fill={wood} />
    <circle cx="30" cy="14" r="4.5" fill={gold} />
  </g>],
  fingerprint: [60, <path stroke="var(--first)" strokeWidth="3" d="M13 12q17-14 34 0M7 34C6 4 54 4 53 34v7M10 46q5-5 5-13c0-19 30-19 30 0q0 13-4 20M17 52q6-8 6-19c0-9 14-9 14 0q0 15-5 23M30 34q0 12-6 22" />],
  pick: [60, <>
    <path d="M5 51l36-39 6 6-36 39z" fill={wood} />
    <path d="M15 7q20-7 32 6t9 31Q44 18 15 7z" fill="#aebbc9" />
  </>],
  scissors: [60, <>
    <path d="M22 41L46 4q2 14-20 39zM38 41L14 4q-2 14 20 39z" fill="#aebbc9" />
    <path d="M18 39a8 8 0 1 0 .1 0zM42 39a8 8 0 1 0 .1 0z" stroke={red} strokeWidth="5" />
  </>],
  chain: [96, <>
    <path d="M15 42l66-24" stroke="var(--first)" strokeWidth="4" />
    <path d="M3 30h24v24H3zM36 18h24v24H36zM69 6h24v24H69z" fill="#9fcdee" />
    <path d="M9 38h12M9 46h8M42 26h12M42 34h8M75 14h12M75 22h8" />
  </>],
  gift: [60, <>
    <path d="M9 28h42v29H9zM5 18h50v11H5z" fill={red} />
    <path d="M25 18h10v39H25zM30 18C6 18 18-8 30 18 42-8 54 18 30 18z" fill={gold} />
  </>],
} satisfies Record<string, [number, ReactNode]>;
export type ThingName = keyof typeof things;

export function Thing({ name }: { name: ThingName }): ReactNode {
  const [width, shapes] = things[name];
  return (
    <svg className={`drawing thing-${name}`} viewBox={`0 0 ${width} 60`} aria-hidden="true">
      {shapes}
    </svg>
  );
}

export function Coin({ amount }: { amount?: string }): ReactNode {
  return <b className="coin">{amount}</b>;
}

/** A flourish whose loops follow the first digits of a real signature. A broken one is torn in two. */
export function Signature({ digits, isBroken }: { digits: string; isBroken: boolean }): ReactNode {
  const loops = Array.from(digits.slice(0, 10), (digit) => -8 - 2.2 * parseInt(digit, 16)).map((top) => `c20 ${top} -8 ${top} 6 -2q3 6 8 2`);
  return (
    <svg className={`drawing flourish ${isBroken ? "refused" : "first"}`} viewBox="0 0 170 54" aria-hidden="true">
      <path pathLength="1" d={`M15 40${loops.slice(0, 5).join("")}`} />
      <path pathLength="1" d={`M85 40${loops.slice(5).join("")}`} />
      {isBroken && <polyline points="89,3 80,18 91,27 80,38 87,51" />}
    </svg>
  );
}

/** A stall with its keeper, and a sign on the counter. */
export function Shop({ keeper, mood, sign }: { keeper: ParticipantNumber; mood: Mood; sign: string }): ReactNode {
  return (
    <div className="shop">
      <svg className="drawing" viewBox="0 0 124 80" aria-hidden="true">
        <path d="M9 15h106v66H9z" fill={white} />
        {[0, 1, 2, 3, 4, 5].map((stripe) => (
          <path key={stripe} d={`M${2 + 20 * stripe} 2h20v15a10 10 0 0 1-20 0z`} fill={stripe % 2 === 0 ? white : red} />
        ))}
      </svg>
      <Face who={keeper} mood={mood} />
      <p>{sign}</p>
    </div>
  );
}

/** Large drawings with a caption. */
export function Actor({ caption, children }: { caption?: string; children: ReactNode }): ReactNode {
  return (
    <div className="actor">
      <div>{children}</div>
      {caption && <p>{caption.replace(" %", "\u00a0%")}</p>}
    </div>
  );
}
