// SPDX-License-Identifier: Apache-2.0
// A run with very many participants, made without the program: what counts is only how fast the page shows it.
import type { Block, Event, Link, Part, ParticipantNumber, Transfer } from "#messages/run";
import { blockNumber, numbered, participantNumber } from "../../src/numbers";

const side = 100;
const participants = side * side;
const seconds = 30;
export const secondsBetweenBlocks = 3;
const hop = 0.04;
const everybody = Array.from({ length: participants }, (_, index) => participantNumber(index));
const miner = everybody[0];

const placeOf = (who: number): { x: number; y: number } => ({
  x: ((who % side) + 0.4 * Math.sin(who)) / side,
  y: (Math.floor(who / side) + 0.4 * Math.cos(who)) / side,
});

/** Each participant has links to four others nearby. */
function links(): Link[] {
  const steps = [1, side, side + 1, side - 1];
  return everybody.flatMap((who) => steps.map((step): Link => [who, everybody[(who + step) % participants]]));
}

function block(number: number): Block {
  const text = number.toString(16).padStart(64, "0");
  return {
    hash: text,
    previous: number === 0 ? null : blockNumber(number - 1),
    height: number,
    miner: number === 0 ? null : miner,
    found: number === 0 ? null : number * secondsBetweenBlocks,
    created: [{ owner: miner, amount: 1_000_000_000 }],
    fees: 0,
    payments: [],
    bytes: 200,
    nonce: 0,
    target: text,
    merkleRoot: text,
  };
}

/** Blocks go from row to row, so that about a thousand are on their way at any time. */
export function largeRun(): Part {
  const events: Event[] = everybody.map((who) => ({ at: 0, kind: "started", who, block: blockNumber(0) }));
  events.push(...links().map(([who, other]): Event => ({ at: 0, kind: "connected", who, other })));
  const blocks = Array.from({ length: Math.floor(seconds / secondsBetweenBlocks) }, (_, number) => block(number));
  const transfers: Transfer[] = [];
  for (let number = blockNumber(1); number < blocks.length; number = blockNumber(number + 1)) {
    const found = number * secondsBetweenBlocks;
    events.push({ at: found, kind: "mined", who: miner, block: number });
    for (const who of everybody) {
      const arrives = found + Math.floor(who / side) * (hop / 2) + hop * 5;
      const from = who < side ? miner : everybody[who - side];
      if (who > 0) transfers.push({ from, to: who, leaves: arrives - hop * 5, arrives, what: "block", number });
      events.push({ at: arrives, kind: "tip", who, block: number, removed: [], added: [] });
    }
  }
  return {
    world: {
      scenario: "ten thousand",
      description: "",
      signers: 0,
      seed: 1,
      participants: numbered<ParticipantNumber, ParticipantNumber>(everybody).map((who) => ({
        name: `${who}`,
        ...placeOf(who),
        hashShare: 1 / participants,
        isAttacker: false,
      })),
      links: links(),
      hashRate: 1,
      hashesPerBlock: secondsBetweenBlocks,
      isSearched: false,
      attack: "",
    },
    events: events.sort((one, other) => one.at - other.at),
    blocks,
    payments: [],
    transfers: transfers.sort((one, other) => one.leaves - other.leaves),
    now: seconds,
    isOver: true,
  };
}
