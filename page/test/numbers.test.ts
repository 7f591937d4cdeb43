// SPDX-License-Identifier: Apache-2.0
// `npm run check` fails if the compiler accepts one of the marked lines.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BlockNumber, ParticipantNumber, PaymentNumber } from "#messages/run";
import { chainTo } from "../src/moment";
import { genesis, paymentNumber, type ByBlock } from "../src/numbers";
import { alice, bob, payment, sceneOf } from "./world";

const first = paymentNumber(0);

void test("participants, blocks and payments are not interchangeable", () => {
  const mixed: [ParticipantNumber[], BlockNumber[], PaymentNumber[]] = [[alice], [genesis], [first]];
  // @ts-expect-error A block is no participant.
  mixed[0].push(genesis);
  // @ts-expect-error A payment is no block.
  mixed[1].push(first);
  // @ts-expect-error A participant is no payment.
  mixed[2].push(alice);
  // @ts-expect-error A height or a count is no block.
  mixed[1].push(0);
  // In JSON they are plain numbers.
  assert.equal(JSON.stringify(mixed), "[[0,0],[0,0,0],[0,0]]");
});

void test("a list takes and gives only its own kind of number", () => {
  const { run, moment } = sceneOf({ events: [], payments: [payment(alice, bob)] });
  // @ts-expect-error Blocks are not listed by participant.
  assert.ok(run.blocks[alice]);
  // @ts-expect-error Payments are not listed by block.
  assert.ok(run.payments[genesis]);
  // @ts-expect-error Participants are not listed by payment.
  assert.ok(run.world.participants[first]);
  // @ts-expect-error The list enumerates participants, which are no blocks.
  moment.tips.forEach((_, who) => who === genesis);
  // @ts-expect-error What is made from a list by participant is not by block.
  const chains: ByBlock<BlockNumber[]> = moment.tips.map((tip) => chainTo(run.blocks, tip));
  assert.deepEqual(chains, [[0], [0], [0]]);
});
