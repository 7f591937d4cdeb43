// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BlockNumber, Event, ParticipantNumber } from "#messages/run";
import { blockNumber, genesis, paymentNumber } from "../src/numbers";
import { tell } from "../src/story/tell";
import { alice, block, bob, carol, payment, result, sceneOf, tip } from "./world";

const [block1, block2, block3] = [1, 2, 3].map(blockNumber);
const [payment0, payment1] = [0, 1].map(paymentNumber);
const round: Event = { at: 0, kind: "round", round: 1 };
const paid: Event = { at: 1, kind: "paid", who: alice, payment: payment0 };
const mined = (at: number, who: ParticipantNumber, block: BlockNumber): Event => ({ at, kind: "mined", who, block });
const found = (...what: Parameters<typeof mined>): Event[] => [mined(...what), tip(...what)];
const fault = (at: number, kind: "partition" | "heal" | "crash", detail: string): Event => ({ at, kind: "fault", fault: kind, detail });

function titleOf(story: Parameters<typeof sceneOf>[0]): string {
  return tell(sceneOf(story)).title;
}

const fork = {
  events: [round, ...found(5, alice, block1), ...found(5.1, carol, block2), tip(5.2, bob, block1)],
  blocks: [{ ...block(genesis, 1, alice), found: 5 }, { ...block(genesis, 1, carol), found: 5.1 }],
};

void test("begins with who takes part", () => {
  const story = tell(sceneOf({ events: [] }));
  assert.equal(story.title, "Three participants, one ledger");
  assert.match(story.text, /^Each has 10\.00 BZT/);
});

void test("names payer, payee and amount of a payment", () => {
  assert.equal(titleOf({ events: [round, paid], payments: [payment(alice, bob)] }), "Alice pays Bob 1.50 BZT");
});

void test("tells who found a block while it spreads, and that all agree when it has", () => {
  const events = [round, ...found(5, bob, block1)];
  const blocks = [block(genesis, 1, bob)];
  assert.equal(titleOf({ events, blocks }), "Bob found block 1");
  events.push(tip(5.1, alice, block1), tip(5.2, carol, block1));
  assert.equal(titleOf({ events, blocks }), "All agree on block 1");
});

void test("explains a fork, and the block that ends it", () => {
  const story = tell(sceneOf(fork));
  assert.equal(story.title, "Two blocks compete");
  assert.match(story.text, /^Alice found block 1a\. Carol found block 1b 100 ms later, before block 1a had reached Carol\./);
  const events = [...fork.events, ...found(9, alice, block3)];
  assert.equal(titleOf({ events, blocks: [...fork.blocks, block(block1, 2, alice)] }), "The branch of block 2a is ahead");
});

void test("gives the broken rule of a refused block in words", () => {
  const rule = "coinbase_overclaims";
  const refused: Event = { at: 6, kind: "blockRefused", who: bob, block: block1, rule, detail: "" };
  const events = [round, mined(5, carol, block1), refused];
  const story = tell(sceneOf({ events, blocks: [block(genesis, 1, carol)], attacker: carol }));
  assert.equal(story.title, "Block 1 is refused");
  assert.match(story.text, /only the subsidy and the fees/);
});

void test("reports a refused payment and a double spend", () => {
  const payments = [payment(alice, bob), payment(alice, carol)];
  const refused = (rule: string): Event =>
    ({ at: 2, kind: "paymentRefused", who: bob, payment: payment1, rule, detail: "" });
  assert.equal(titleOf({ events: [round, paid, refused("bad_signature")], payments }), "A payment of Alice's coin is refused");
  assert.equal(titleOf({ events: [round, paid, refused("conflict")], payments }), "Alice has signed two payments of one coin");
  const seen: Event = { at: 2, kind: "doubleSpend", who: bob, payment: payment0, refused: payment1 };
  assert.equal(titleOf({ events: [round, paid, seen], payments }), "Alice has signed two payments of one coin");
});

void test("stays with a partition until it is healed", () => {
  const cut = fault(2, "partition", "a partition cuts Alice off from the others");
  const events: Event[] = [round, { at: 2, kind: "disconnected", who: alice, other: bob }, cut, { ...paid, at: 9 }];
  const payments = [payment(alice, bob)];
  assert.equal(titleOf({ events, payments }), "The network is cut in two");
  assert.equal(titleOf({ events: [...events, fault(12, "heal", "the partition is healed")], payments }), "The partition is healed");
});

void test("tells who stopped and who is back", () => {
  const stopped: Event[] = [round, fault(2, "crash", "Bob crashes"), { at: 2, kind: "stopped", who: bob }];
  assert.equal(titleOf({ events: stopped }), "Bob has stopped");
  assert.equal(titleOf({ events: [...stopped, { at: 4, kind: "started", who: bob, block: genesis }] }), "Bob is back");
});

void test("does not give away a block that an attacker keeps", () => {
  const events = [round, ...found(5, carol, block1)];
  const blocks = [block(genesis, 1, carol)];
  assert.equal(titleOf({ events, blocks, attacker: carol }), "Carol keeps block 1 secret");
  const sent = [{ from: carol, to: bob, leaves: 5, arrives: 5.1, what: "block" as const, number: block1 }];
  assert.equal(titleOf({ events, blocks, attacker: carol, transfers: sent }), "Carol found block 1");
});

void test("ends with the result, or with the outcome of the attack", () => {
  const events = [round, ...found(5, bob, block1)];
  const blocks = [block(genesis, 1, bob)];
  assert.equal(titleOf({ events, blocks, result }), "All three have the same ledger");
  const attack = { name: "race", succeeded: false, detail: "Bob waited. A. B. C. D.", story: [], figures: [] };
  const story = tell(sceneOf({ events, blocks, attack: "race", result: { ...result, attack } }));
  assert.equal(story.title, "The attack failed");
  assert.equal(story.text, "Bob waited. A. B.");
});
