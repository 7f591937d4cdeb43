// SPDX-License-Identifier: Apache-2.0
// Makes small runs of Alice, Bob and Carol by hand.
import type { Block, BlockNumber, Event, Part, ParticipantNumber, Payment, Result, Transfer } from "#messages/run";
import { blockNames } from "../src/branches";
import { firstRun, Replay } from "../src/moment";
import { genesis, numbered, participantNumber } from "../src/numbers";
import type { Scene } from "../src/story/stories";

const coin = 100_000_000;
const blank = { hash: "", fees: 0, payments: [], bytes: 0, nonce: 0, target: "", merkleRoot: "" };

export const [alice, bob, carol] = [0, 1, 2].map(participantNumber);

export function block(previous: BlockNumber | null, height: number, miner: ParticipantNumber | null): Block {
  const created = (miner === null ? [alice, bob, carol] : [miner]).map((owner) => ({ owner, amount: 10 * coin }));
  const found = miner === null ? null : height;
  return { ...blank, previous, height, miner, found, created };
}

export function payment(from: ParticipantNumber, to: ParticipantNumber): Payment {
  const inputs = [{ owner: from, amount: 10 * coin }];
  const outputs = [
    { owner: to, amount: 1.5 * coin },
    { owner: from, amount: 8.5 * coin },
  ];
  return { id: "", inputs, outputs, fee: 0, bytes: 0 };
}

export const tip = (at: number, who: ParticipantNumber, number: BlockNumber): Event => ({
  at,
  kind: "tip",
  who,
  block: number,
  removed: [],
  added: [],
});

interface Story {
  events: Event[];
  blocks?: Block[];
  payments?: Payment[];
  transfers?: Transfer[];
  /** The attacker, if there is one. */
  attacker?: ParticipantNumber;
  attack?: string;
  result?: Result;
}

/** The moment after all these events. */
export function sceneOf({ events, attacker, attack = "", result, ...content }: Story): Scene {
  const participants = numbered<ParticipantNumber, string>(["Alice", "Bob", "Carol"]).map((name, who) => ({
    name,
    x: who / 2,
    y: 0,
    hashShare: 1 / 3,
    isAttacker: who === attacker,
  }));
  const started: Event[] = [
    ...[alice, bob, carol].map((who): Event => ({ at: 0, kind: "started", who, block: genesis })),
    ...[alice, carol].map((who): Event => ({ at: 0, kind: "connected", who, other: bob })),
  ];
  const part: Part = {
    world: {
      scenario: "test",
      description: "",
      signers: 0,
      seed: 1,
      participants,
      links: [
        [alice, bob],
        [bob, carol],
      ],
      hashRate: 3,
      hashesPerBlock: 10,
      isSearched: false,
      attack,
    },
    events: [...started, ...events],
    blocks: [block(null, 0, null), ...(content.blocks ?? [])],
    payments: content.payments ?? [],
    transfers: content.transfers ?? [],
    now: events.at(-1)?.at ?? 0,
    isOver: result !== undefined,
    result,
  };
  const run = firstRun(1, part);
  return { run, moment: new Replay(run).after(run.events.length), names: blockNames(run) };
}

export const result: Result = {
  digest: "",
  command: "",
  needsScenarioFile: false,
  warnings: [],
  blocks: { mined: 2, mainChain: 2, stale: 0 },
  payments: { created: 1, confirmed: 1, rejected: 0, pending: 0 },
  balances: numbered([]),
  isBalanced: true,
  tips: 1,
  height: 2,
  figures: [],
};
