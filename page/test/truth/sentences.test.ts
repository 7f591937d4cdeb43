// SPDX-License-Identifier: Apache-2.0
// Goes through the cards at each event of many runs, and checks each sentence against the events.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { after, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Action, Choice, Start } from "#messages/run";
import { blockNames } from "../../src/branches";
import { blockText, blockTitle, paymentState, paymentTitle } from "../../src/chain/sentences";
import { aimText, movedText, verdictText } from "../../src/compare/differences";
import { searchesIn } from "../../src/mining/searches";
import { isConsequence, Replay, type Run } from "../../src/moment";
import { trailsAt } from "../../src/network/trails";
import { genesis, participantNumber, paymentNumber } from "../../src/numbers";
import { standingsAt } from "../../src/standings";
import type { Story } from "../../src/story/stories";
import { tell } from "../../src/story/tell";
import type { Traveller } from "../../src/view";
import { Program } from "../browser/program";
import { randomOf } from "../random";
import { type Subject, untrue, unused } from "./claims";
import { Witness } from "./witness";

const program = await Program.start();
after(() => program.end());
const start = await program.ask<Start>("api/start");
const seeds = Array.from({ length: Math.ceil(Number(process.env.BEZANT_SEEDS ?? 100) / 10) }, (_, index) => index + 1);

/** What a visitor might do in the classroom. */
function actionsOf(seed: number): Action[] {
  const random = randomOf(seed);
  const who = (): ReturnType<typeof participantNumber> => participantNumber(random(10));
  const [participant, neighbour] = [random(4), 0].map((first, index, all) => participantNumber(index === 0 ? first : all[0] + 1));
  const [crashed, crash, cut, split] = [who(), 1 + random(20), 1 + random(20), 1 + random(30)] as const;
  return [
    { kind: "pay", at: 1 + random(20), participant, payee: neighbour, amount: 1e8 * (1 + random(15)) },
    { kind: "mine", at: 1 + random(20), participant: who() },
    { kind: "crash", at: crash, participant: crashed },
    { kind: "restart", at: crash + 15, participant: crashed },
    { kind: "disconnect", at: cut, participant, neighbour },
    { kind: "reconnect", at: cut + 5, participant, neighbour },
    { kind: "partition", at: split, participants: Array.from(new Set([who(), who(), who()])) },
    { kind: "heal", at: split + 15 },
  ];
}

const eventsMax = 2000;

/** Checks the story card after each event, and the cards of a block or a payment that the event is about. */
function checkCards(run: Run, what: string): void {
  assert.ok(run.result, `${what}: ${run.failure?.what}`);
  const names = blockNames(run);
  const replay = new Replay(run);
  const unfinished = { ...run, isOver: false, result: undefined };
  const witness = new Witness(run, names);
  const random = randomOf(run.events.length);
  let retell: Story["retell"];
  for (const [index, event] of run.events.slice(0, eventsMax).entries()) {
    witness.see(event);
    if (run.events.slice(index + 1, index + 2).some(isConsequence) || event.at === 0) continue;
    // A visitor also pauses between two events.
    const at = event.at + (random(2) * ((run.events.at(index + 1)?.at ?? event.at) - event.at) * 3) / 4;
    const moment = { ...replay.after(index + 1), at };
    const scene = { run, moment, names, ...standingsAt(run, moment) };
    const check = (subject: Partial<Subject>, ...texts: string[]): void =>
      assert.deepEqual(untrue(witness, { block: genesis, payments: [], who: null, at, ...subject }, ...texts), [], `${what} at ${at}: ${texts.join(" | ")}`);
    const told = tell(scene);
    check({}, told.title, told.text);
    // While the run plays, the card may keep to an earlier subject.
    const kept = retell?.(scene);
    if (kept) check({}, kept.title, kept.text);
    retell = told.retell ?? retell;
    // While the run is still simulated, the page does not know the attack's own story.
    const early = tell({ ...scene, run: unfinished });
    check({}, early.title, early.text);
    const known = Array.from(moment.known);
    const block = known[Math.max(0, known.length - 1 - random(4))];
    check({ block }, blockTitle(scene, block), blockText(scene, block));
    if (run.payments.length === 0 || random(3) > 0) continue;
    const payment = ("payment" in event ? event.payment : undefined) ?? paymentNumber(random(run.payments.length));
    check({ payments: [payment] }, paymentTitle(run, payment), paymentState(scene, payment));
    const followed: Traveller = random(2) === 0 && block !== genesis ? { kind: "block", number: block } : { kind: "payment", number: payment };
    const story = tell({ ...scene, followed });
    check({}, story.title, story.text);
    const holders = followed.kind === "block" ? witness.holders(block).length : witness.waiting(payment) + witness.confirmed(payment);
    assert.equal(trailsAt(run, moment, names, followed)[0].holders.size, holders, `${what} at ${at}: the marks of the ${followed.kind}`);
  }
}

async function simulate(choice: Choice): Promise<[Run, string]> {
  // Lets Node notice a connection that the program has closed during a long check.
  await setTimeout(1);
  return [await program.simulate(choice), JSON.stringify(choice)];
}

void test("the cards are true of the classroom, also with what visitors do", async () => {
  for (const seed of seeds) {
    checkCards(...(await simulate({ scenario: "classroom", settings: [`seed=${seed}`], actions: [] })));
    checkCards(...(await simulate({ scenario: "classroom", settings: [`seed=${seed}`], actions: actionsOf(seed) })));
  }
});

void test("the cards are true in a storm, with fast blocks, and where participants find each other", async () => {
  const worlds = [
    ["stormy", "participants=12", "workload.duration=3min"],
    ["classroom", "seed=1", "network.hashes_per_block=1000"],
    ["classroom", "seed=1", "workload.payments_per_round=0"],
    ["classroom", "seed=1", "attack.kind=inflate", "topology=star", "attack.attacker=0"],
    ["signed"],
    ["double-sign", "workload.duration=45s", "workload.payments_per_1000_seconds=300"],
    ["discovery", "participants=12", "workload.duration=10min"],
  ];
  for (const [scenario, ...settings] of worlds) checkCards(...(await simulate({ scenario, settings, actions: [] })));
});

for (const { name } of start.attacks) {
  void test(`the cards are true of the attack ${name}`, async () => {
    for (const seed of seeds.filter((one) => one % 5 === 1)) {
      const isLong = /selfish|stubborn|time-warp|empty|withholding/.test(name);
      const short = isLong ? ["workload.kind=stream", "workload.blocks=25", "workload.payments_per_1000_seconds=100"] : [];
      const settings = [`seed=${seed}`, `attack.kind=${name}`, ...short];
      const [run, what] = await simulate({ scenario: name === "eclipse" ? name : "classroom", settings, actions: [] });
      checkCards(run, what);
      const subject = { block: genesis, payments: [], who: null, at: run.now };
      assert.ok(run.result?.attack);
      assert.doesNotMatch(run.result.attack.detail, /[a-z]_[a-z]/, "a verdict has words, and no names for programs");
      const verdict = [aimText(run, start.attacks), verdictText(run.result.attack)];
      assert.deepEqual(untrue(new Witness(run, blockNames(run)), subject, ...verdict), [], what);
      const isTakenBack = run.result.attack.succeeded && /race|finney|vector76|majority|partition/.test(name);
      if (isTakenBack) assert.deepEqual(untrue(new Witness(run, blockNames(run)), subject, movedText(run)), [], what);
      else assert.equal(movedText(run), "The attack took nobody's coins", what);
    }
  });
}

void test("each block is the header of its finder's last search, with its nonce, at the time that the hash rate gives", async () => {
  const sha256 = (bytes: Buffer): Buffer => createHash("sha256").update(bytes).digest();
  for (const attack of ["none", "majority", "inflate", "finney", "vector76"]) {
    const [run] = await simulate({ scenario: "classroom", settings: [`attack.kind=${attack}`], actions: [] });
    const lucky = searchesIn(run).flatMap((searches) => searches.flatMap((search) => (search.block === null ? [] : [{ ...search, block: search.block }])));
    assert.equal(lucky.length, run.result?.blocks.mined, attack);
    for (const { who, from, end, header, block } of lucky) {
      const { hash, nonce, miner } = run.blocks[block];
      const bytes = Buffer.from(header, "hex");
      bytes.writeUInt32LE(nonce, 76);
      assert.deepEqual([sha256(sha256(bytes)).reverse().toString("hex"), who], [hash, miner], attack);
      assert.ok(Math.abs((end - from) * run.world.hashRate * run.world.participants[who].hashShare - (nonce + 1)) < 3, attack);
    }
  }
});

void test("these runs have made nearly every claim", () => {
  assert.deepEqual(Array.from(unused), ["The run ends with {*} different tips"]);
});
