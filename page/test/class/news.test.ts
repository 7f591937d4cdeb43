// SPDX-License-Identifier: Apache-2.0
// Which news a phone derives from its views.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cheat, Ledger, OwnPayment } from "#messages/class";
import { Reporter, watchedPayment, type Facts } from "../../src/class/phone/news";

const self = 0;
const deeds = { mined: 0, stale: [], paid: 0, received: 0 };

/** Has only the members that news depend on. */
const factsAt = (seconds: number, ledger: Partial<Ledger> = {}, more: Partial<Facts> = {}): Facts =>
  ({ isConnected: true, status: { now: seconds * 1000 }, ledger: { payments: [], found: null, deeds, ...ledger }, ...more }) as Facts;

const waiting = (id: string, isOut = false): OwnPayment => ({ id, isOut, other: 1, amount: 1, confirmations: 0, waits: true });
const confirmed = (id: string, confirmations = 1): OwnPayment => ({ ...waiting(id), confirmations, waits: false });

function told(reporter: Reporter, ...views: Facts[]): string[] {
  return views.flatMap((facts) => reporter.next(facts, self)).map((news) => (news.kind === "payments" ? `${news.payments.length} ${news.turn}` : news.kind));
}

void test("a payment does not come, count and go without a word, and each turn is told once", () => {
  const life = [waiting("a"), waiting("a"), confirmed("a"), confirmed("a", 2), waiting("a"), confirmed("a"), confirmed("a", 0), confirmed("a", 0)];
  const views = life.map((payment, second) => factsAt(second, { payments: [payment] }));
  assert.deepEqual(told(new Reporter(factsAt(0), false), ...views), ["1 sent", "1 confirmed", "1 waitsAgain", "1 confirmed", "1 undone"]);
  assert.deepEqual(told(new Reporter(factsAt(0), false), factsAt(1, { payments: [waiting("own", true), { ...confirmed("back"), other: self }] })), []);
});

void test("a block is not found or lost without a word", () => {
  const found = { hash: "a", height: 1, isSecret: false };
  const lost = { found, deeds: { ...deeds, stale: [found] } };
  assert.deepEqual(told(new Reporter(factsAt(0), false), factsAt(1, { found }), factsAt(2, { found }), factsAt(3, lost), factsAt(4, lost)), ["found", "stale"]);
});

void test("a cheat that is stopped for the second time is not silent", () => {
  const views = [[], [1], [1], [], [1]].map((refusers, second) =>
    factsAt(second, {}, { cheat: { name: "forge", refusers, verdicts: refusers.map(() => "bad_signature") } as Cheat }));
  assert.deepEqual(told(new Reporter(factsAt(0), false), ...views), ["stopped", "stopped"]);
});

void test("a double spend is decided by a block, and not stopped by a neighbour", () => {
  const after = (...confirmations: number[]): Facts => factsAt(1, {}, { cheat: { name: "twice", refusers: [1], verdicts: ["conflict"], confirmations } as Cheat });
  const reporter = new Reporter(factsAt(0), false);
  assert.deepEqual(told(reporter, after(0, 0)), []);
  assert.deepEqual(told(reporter, after(0, 1), after(0, 2)), ["decided"]);
});

void test("when a team has ended, its victim keeps seeing the payment, and its leader sees the next one", () => {
  const status = { stake: "stolen", team: null };
  assert.equal(watchedPayment([waiting("own", true), confirmed("stolen", 0)], status)?.id, "stolen");
  assert.equal(watchedPayment([waiting("next", true), waiting("stolen", true)], status)?.id, "next");
});

void test("the bank's word of a gain does not outlast the money", () => {
  const [first, ...views] = [10, 14, 14, 0].map((balance) => factsAt(0, {}, { status: { now: 0, bank: { balance } } as Facts["status"] }));
  assert.deepEqual(told(new Reporter(first, false), ...views), ["bank", "bank"]);
});

void test("catching up brings no flood, and a reload no old news", () => {
  const payments = Array.from({ length: 20 }, (_, index) => confirmed(`${index}`));
  const views = Array.from({ length: 40 }, (_, step) => factsAt(60 + step / 5, { payments: payments.slice(0, step) }));
  assert.deepEqual(told(new Reporter(factsAt(0), false), ...views), ["20 confirmed"]);
  const reloaded = new Reporter(views[0], true);
  assert.deepEqual(told(reloaded, ...views), []);
  assert.deepEqual(told(reloaded, factsAt(68, { payments: [waiting("new"), ...payments] })), ["1 sent"]);
});
