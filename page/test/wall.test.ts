// SPDX-License-Identifier: Apache-2.0
// What the pictures of a class's wall say of small runs that are made by hand. Alice and Carol are linked through Bob.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClassState, Team, Wall } from "#messages/class";
import type { BlockNumber, Event, FaultKind, ParticipantNumber } from "#messages/run";
import { blockNames } from "../src/branches";
import { drawnBlocks, rowsOf } from "../src/chain/tree";
import { endTask } from "../src/class/tasks";
import { commonChain, type Scene } from "../src/class/wall/facts/chains";
import { attemptsOf, contestsIn } from "../src/class/wall/facts/cheats";
import { cutOf } from "../src/class/wall/facts/cut";
import { hintOf, patienceSeconds } from "../src/class/wall/facts/hints";
import { isTakenBack, publicationsOf, raceOf } from "../src/class/wall/facts/race";
import { followedSeconds, spreadOf } from "../src/class/wall/facts/spread";
import { summaryOf } from "../src/class/wall/facts/summary";
import { isolated } from "../src/class/wall/names";
import { blockNumber, genesis, paymentNumber } from "../src/numbers";
import { standingsAt } from "../src/standings";
import { marksOf } from "../src/timeline/marks";
import { alice, block, bob, carol, payment, sceneOf, tip } from "./world";

const [one, two, three, four] = [1, 2, 3, 4].map(blockNumber);
const [first, second] = [0, 1].map(paymentNumber);
const payments = [payment(alice, carol), payment(alice, alice)];

const fault = (at: number, kind: FaultKind, ...participants: ParticipantNumber[]): Event => ({ at, kind: "fault", fault: kind, participants, detail: "" });
const allFollow = (at: number, number: BlockNumber): Event[] => [alice, bob, carol].map((who) => tip(at, who, number));
const refusal = (who: ParticipantNumber, number: BlockNumber, rule: string): Event => ({ at: 1, kind: "blockRefused", who, block: number, rule, detail: "" });
const later = ({ run, moment }: Scene, now: number): Scene => ({ run: { ...run, now }, moment });

void test("the spread keeps to a payment for a while, and then takes the newest", () => {
  assert.equal(spreadOf(sceneOf({ events: [] }), []), null);
  const events: Event[] = [
    { at: 1, kind: "paid", who: alice, payment: first },
    { at: 1.5, kind: "held", who: bob, payment: first },
    { at: 2, kind: "paid", who: alice, payment: second },
  ];
  const scene = sceneOf({ events, payments });
  assert.deepEqual(spreadOf(scene, []), { payment: first, heard: new Map([[alice, 0], [bob, 0.5]]), fate: "waiting" });
  assert.equal(spreadOf(later(scene, 1 + followedSeconds), [])?.payment, second);
});

void test("a simulated payment never takes the place of a person's", () => {
  const students = [{ isSimulated: false }, { isSimulated: true }];
  const own: Event = { at: 20, kind: "paid", who: alice, payment: first };
  for (let at = 1; at < 40; at += 1) {
    const simulated: Event = { at, kind: "paid", who: bob, payment: second };
    assert.equal(spreadOf(sceneOf({ events: [simulated], payments }), students)?.payment, second);
    assert.equal(spreadOf(sceneOf({ events: at < own.at ? [simulated, own] : [own, simulated], payments }), students)?.payment, first);
  }
});

void test("a double spend is decided only when most ledgers have one payment, and nobody has the other", () => {
  const blocks = [first, second].map((each) => ({ ...block(genesis, 1, bob), payments: [each] }));
  const states = ["none", "pool 0", "pool 1", "chain 0", "chain 1"];
  for (const all of states.flatMap((a) => states.flatMap((b) => states.map((c) => [a, b, c])))) {
    const held = [alice, bob, carol].flatMap((who): Event[] => {
      const which = Number(all[who].at(-1));
      if (all[who] === "none") return [];
      return [all[who].startsWith("pool") ? { at: 1, kind: "held", who, payment: paymentNumber(which) } : tip(1, who, blockNumber(which + 1))];
    });
    const refused: Event = { at: 1, kind: "paymentRefused", who: bob, payment: second, rule: "conflict", detail: "" };
    const scene = sceneOf({ events: [{ at: 1, kind: "cheat", who: alice, cheat: "twice", payment: second, rival: first }, refused, ...held], blocks, payments });
    const [attempt] = attemptsOf(scene.run);
    const { stage, camps } = contestsIn(scene)(attempt);
    const count = (ending: string): number => all.filter((state) => state.endsWith(ending)).length;
    const isDecided = [0, 1].some((which) => count(`chain ${which}`) >= 2 && count(`${1 - which}`) === 0);
    assert.deepEqual([attempt.rule, stage], [null, isDecided ? "decided" : count("none") === 3 ? "gone" : "open"], all.join());
    assert.deepEqual(camps.map(({ students }) => students.length), [count("0"), count("1")], all.join());
    assert.equal(hintOf(later(scene, 100), wallAt(4), 0), stage === "open" ? "mine" : "cheat");
  }
});

void test("the common chain stays when the students leave", () => {
  const leaving = [alice, bob, carol].map((who): Event => ({ at: 2, kind: "stopped", who }));
  assert.deepEqual(commonChain(sceneOf({ events: [...allFollow(1, one), ...leaving], blocks: [block(genesis, 1, bob)] })), [genesis, one]);
});

void test("each cheat has the refusals that follow it", () => {
  const events: Event[] = [
    { at: 1, kind: "cheat", who: alice, cheat: "tamper", block: one },
    refusal(bob, one, "insufficient_work"),
    { at: 1, kind: "cheat", who: bob, cheat: "tamper", block: one },
    refusal(carol, one, "insufficient_work"),
    { at: 1, kind: "cheat", who: alice, cheat: "twice", payment: second },
    { at: 1, kind: "doubleSpend", who: bob, payment: second, refused: first },
    { at: 1, kind: "cheat", who: carol, cheat: "tamper", block: one },
  ];
  assert.deepEqual(attemptsOf(sceneOf({ events, payments, blocks: [block(genesis, 1, null)] }).run), [
    { who: alice, cheat: "tamper", rule: "insufficient_work", refusers: [bob], rivals: [] },
    { who: bob, cheat: "tamper", rule: "insufficient_work", refusers: [carol], rivals: [] },
    { who: alice, cheat: "twice", rule: null, refusers: [], rivals: [second, first] },
    { who: carol, cheat: "tamper", rule: null, refusers: [], rivals: [] },
  ]);
});

void test("the invalid blocks of a class take no letter, row or mark from its chain", () => {
  const events: Event[] = [{ at: 1, kind: "mined", who: alice, block: one }, refusal(bob, one, "coinbase_overclaims"), ...allFollow(2, two)];
  const { run: simulated, moment, names } = sceneOf({ events, blocks: [block(genesis, 1, alice), block(genesis, 1, bob)] });
  assert.deepEqual(Array.from(names), ["0", "1a", "1b"]);
  const run = { ...simulated, world: { ...simulated.world, edition: 1 } };
  const { standings } = standingsAt(run, moment);
  assert.deepEqual(Array.from(blockNames(run)), ["0", "1✕", "1"]);
  assert.deepEqual(Array.from(rowsOf(run)), [0, 1, 0]);
  assert.deepEqual(drawnBlocks({ run, standings, selection: null }), [genesis, two]);
  assert.ok(drawnBlocks({ run, standings, selection: { kind: "block", number: one } }).includes(one));
  assert.deepEqual(marksOf(run, blockNames(run), 100).blocks.map((mark) => mark.block), [two]);
});

/** Carol is cut off and mines block two, which has a payment. The others mine blocks one and three. */
const cutBlocks = [block(genesis, 1, alice), { ...block(genesis, 1, carol), payments: [first] }, block(one, 2, bob)];
const cutting: Event[] = [fault(1, "split"), { at: 1, kind: "disconnected", who: bob, other: carol }];
const bothMine = [...cutting, tip(2, alice, one), tip(2, bob, one), tip(2, carol, two)];
const healing = (): Event[] => [fault(3, "heal"), { at: 3, kind: "connected", who: bob, other: carol }];
const cutScene = (...events: Event[]): Scene => sceneOf({ events, blocks: cutBlocks, payments });

void test("a cut has two ledgers, which stay after the healing until one is longer", () => {
  assert.equal(cutOf(cutScene(), false), null);
  const sides = [
    { students: [alice, bob], blocks: [one], isUndone: false },
    { students: [carol], blocks: [two], isUndone: false },
  ];
  assert.deepEqual(cutOf(cutScene(...bothMine), true), { stage: "cut", sides, waiting: [], gone: [] });
  const tied = [...bothMine, ...healing()];
  assert.deepEqual(cutOf(cutScene(...tied), false), { stage: "tied", sides, waiting: [], gone: [] });
  assert.equal(cutOf(cutScene(...tied, tip(4, bob, three)), false)?.stage, "healing");
  const healed = cutScene(...tied, ...allFollow(4, three), { at: 4, kind: "held", who: carol, payment: first });
  assert.deepEqual(cutOf(healed, false), {
    stage: "healed",
    sides: [
      { students: [alice, bob, carol], blocks: [one, three], isUndone: false },
      { students: [], blocks: [two], isUndone: true },
    ],
    waiting: [first],
    gone: [],
  });
  assert.deepEqual(summaryOf(healed), { payments: 0, blocks: 2, miners: 2, cheats: 0, undone: 1, takenBack: 0, longest: 1 });
  assert.equal(summaryOf(cutScene(...tied)).longest, 2);
});

void test("a healing undoes nothing if only one side has mined", () => {
  const cut = cutOf(cutScene(...cutting, tip(2, carol, two), ...healing(), ...allFollow(4, two)), false);
  assert.equal(cut?.stage, "healed");
  assert.ok(cut.sides.every(({ isUndone }) => !isUndone));
});

/** Alice's payment is in block one. Her team's blocks two and three have its rival; block four has the payment itself. */
const raceBlocks = [{ ...block(genesis, 1, bob), payments: [first] }, { ...block(genesis, 1, alice), payments: [second] }, block(two, 2, alice), { ...block(three, 3, bob), payments: [first] }];
const raceScene = (...events: Event[]): Scene => sceneOf({ events: [...allFollow(1, one), ...events], blocks: raceBlocks, payments });
const team: Team = { leader: alice, size: 1, share: 333, height: 1, forkHeight: 0, members: [alice], payment: first };

void test("a payment is taken back only when the class follows a chain without it", () => {
  assert.deepEqual(raceOf(raceScene(), team), { leader: alice, payment: first, ofClass: [one], secretBlocks: 1 });
  const published = [fault(2, "publication", alice), tip(2, alice, three)];
  assert.deepEqual(publicationsOf(raceScene(...published)), [{ leader: alice, payment: first, ofClass: [one], ofTeam: [two, three], hasWon: false, fate: "confirmed" }]);
  const won = [...published, ...allFollow(3, three)];
  assert.equal(summaryOf(raceScene(...won)).takenBack, 1);
  assert.ok(!publicationsOf(raceScene(...won, { at: 3, kind: "held", who: bob, payment: first })).some(isTakenBack));
  assert.ok(!publicationsOf(raceScene(...won, ...allFollow(4, four))).some(isTakenBack));
});

void test("a block of the class that only the leader has yet is not taken for the team's", () => {
  const events = [tip(1, alice, one), fault(2, "publication", alice), ...allFollow(2, three)];
  const [publication] = publicationsOf(sceneOf({ events, blocks: raceBlocks, payments }));
  assert.deepEqual([publication.ofClass, publication.ofTeam, isTakenBack(publication)], [[one], [two, three], true]);
});

function wallAt(task: number, state: Partial<ClassState> = {}, racing: Team | null = null): Wall {
  return { state: { task, isPaused: false, cuts: [], students: [], bankPayments: [], ...state } as ClassState, team: racing } as Wall;
}

void test("a hint names what is missing, once nothing has happened for a while", () => {
  const hint = (scene: Scene, wall: Wall): string | null => hintOf(later(scene, 100), wall, 0);
  const mines = (who: ParticipantNumber): Event => ({ at: 4, kind: "mines", who });
  const tasks = [1, 2, 3, 4, 5, 6, endTask];
  assert.deepEqual(tasks.map((task) => hint(cutScene(), wallAt(task))), ["bank", "pay", "mine", "cheat", "mine", "mine", null]);
  assert.deepEqual(tasks.map((task) => hint(cutScene(mines(bob)), wallAt(task))), ["bank", "pay", null, "cheat", "cut", "lead", null]);
  for (const task of tasks) {
    assert.equal(hint(cutScene(), wallAt(task, { isPaused: true })), null);
    assert.equal(hintOf(later(cutScene(), 100), wallAt(task), 101 - patienceSeconds), null);
  }
  assert.equal(hint(cutScene({ at: 90, kind: "paid", who: alice, payment: first }), wallAt(2)), null);
  const isCut = wallAt(5, { cuts: [{ low: bob, high: carol }] });
  assert.equal(hint(cutScene(...cutting, mines(bob)), isCut), "side");
  assert.equal(hint(cutScene(...bothMine, mines(bob)), isCut), "heal");
  assert.equal(hint(raceScene(mines(bob)), wallAt(6, {}, team)), "join");
  assert.equal(hint(raceScene(mines(bob)), wallAt(6, {}, { ...team, height: 2 })), "publish");
  assert.equal(hint(raceScene(mines(bob), fault(5, "publication", alice), ...allFollow(6, three)), wallAt(6)), null);
});

void test("only a name from right to left gets a mark", () => {
  assert.deepEqual(["Zoë", "Лиза", "שרה", "عمر"].map(isolated), ["Zoë", "Лиза", "שרה\u200e", "عمر\u200e"]);
});
