// SPDX-License-Identifier: Apache-2.0
// The ten people. Each has the same look in every step, and a mood.
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";

/** The paths of mouth and eyebrows. A closed path is an open mouth. */
const moods = {
  calm: ["M25 38q5 4 10 0", ""],
  glad: ["M23.5 36.5h13q-1 7-6.5 7t-6.5-7z", ""],
  unsure: ["M26 40l8-1.5", "M21 26h5M33 25q3-3 6 0"],
  shocked: ["M30 36.5a3 3.5 0 1 0 .1 0z", "M21 25q3-2 5-1M34 24q2-1 5 1"],
  sad: ["M25 41q5-5 10 0", "M20 27l6-2M34 25l6 2"],
  angry: ["M25 41q5-3 10 0", "M20 24.5l7 3M33 27.5l7-3"],
  sly: ["M26 40q7 1 10-4", "M21 26l6 1M33 26l6-2"],
};
export type Mood = keyof typeof moods;

const fringe = "M14 29a16 17 0 0 1 32 0q-5-8-16-9-11 1-16 9z";
const parting = "M14 29a16 17 0 0 1 32 0q-7-4-9-10-9 3-18 4z";
/** The paths of the hair behind the head and in front of it. */
const cuts = {
  bun: ["M30 2a6.5 6.5 0 1 0 .1 0z", fringe],
  short: ["", parting],
  long: ["M11 50V29a19 20 0 0 1 38 0v21z", parting],
  bob: ["M10 43V29a20 20 0 0 1 40 0v14z", fringe],
  curls: ["M14 36a7 7 0 0 1-4-13 8 8 0 0 1 7-11 8 8 0 0 1 13-4 8 8 0 0 1 13 4 8 8 0 0 1 7 11 7 7 0 0 1-4 13z", fringe],
  spikes: ["", "M14 28l-1-14 6 1 2-8 6 4 5-7 4 7 7-3v7l5 1-2 12-5-7H19z"],
  plaits: ["M10 26a6 9 0 1 0 .1 0zM50 26a6 9 0 1 0 .1 0z", fringe],
  bald: ["M15 20a5 8 0 1 0 .1 0zM45 20a5 8 0 1 0 .1 0z", ""],
};

const [pale, tan, brown, dark] = ["#f8d7b8", "#e6b183", "#c68a5b", "#9c6844"];
const looks: { skin: string; hair: string; shirt: string; cut: keyof typeof cuts }[] = [
  { skin: pale, hair: "#43322b", shirt: "#3585c0", cut: "bun" },
  { skin: tan, hair: "#b3521f", shirt: "#dd7590", cut: "short" },
  { skin: brown, hair: "#5d6b7c", shirt: "#3aa17e", cut: "long" },
  { skin: dark, hair: "#43322b", shirt: "#f0c341", cut: "curls" },
  { skin: pale, hair: "#d9682b", shirt: "#35a9b5", cut: "plaits" },
  { skin: tan, hair: "#d5d8dc", shirt: "#6c7f99", cut: "bald" },
  { skin: dark, hair: "#e5b53e", shirt: "#8d6cc4", cut: "bob" },
  { skin: brown, hair: "#7d3b55", shirt: "#d9533f", cut: "bun" },
  { skin: pale, hair: "#e5b53e", shirt: "#7fae45", cut: "spikes" },
  { skin: tan, hair: "#43322b", shirt: "#cc6a0a", cut: "short" },
];

/** Head and shoulders. The student, who is the last of the ten, wears a hood. */
export function Face({ who, mood = "calm" }: { who: ParticipantNumber; mood?: Mood }): ReactNode {
  const { skin, hair, shirt, cut } = looks[who];
  const [[back, front], [mouth, brows]] = [cuts[cut], moods[mood]];
  return (
    <svg className="drawing face" viewBox="0 0 60 70" aria-hidden="true" data-mood={mood}>
      {who === looks.length - 1 ? <circle cx="30" cy="29" r="23" fill={shirt} /> : <path d={back} fill={hair} />}
      <path d="M8 68q0-22 22-22t22 22z" fill={shirt} />
      <circle cx="30" cy="31" r="16" fill={skin} />
      <path d={front} fill={hair} />
      <path d="M24 31v.5M36 31v.5" strokeWidth="4" />
      <path d={brows} />
      <path d={mouth} fill={mouth.endsWith("z") ? "#fff" : "none"} />
    </svg>
  );
}

/** People who stand close together, in two rows. */
export function Crowd({ people, mood }: { people: ParticipantNumber[]; mood?: Mood }): ReactNode {
  const half = people.length >> 1;
  return (
    <div className="crowd">
      {[people.slice(0, half), people.slice(half)].map((row, index) => (
        <div key={index}>
          {row.map((who) => (
            <Face key={who} who={who} mood={mood} />
          ))}
        </div>
      ))}
    </div>
  );
}
