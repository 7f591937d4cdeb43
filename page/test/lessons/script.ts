// SPDX-License-Identifier: Apache-2.0
// What a student does in each step, and what must then be true of the screen. The facts come from the program's own run.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import type { Owner } from "#messages/run";
import { chanceOf } from "../../src/lessons/race/rules";
import { slot } from "../../src/lessons/world";
import { blockNumber, participantNumber, paymentNumber } from "../../src/numbers";
import { shareText } from "../../src/texts";
import type { Witness } from "../truth/witness";
import type { Seen } from "./screen";
import type { Student } from "./student";

const sha256 = (bytes: Buffer | string): Buffer => createHash("sha256").update(bytes).digest();
const bzt = (amount: number): string => `${amount / 1e8}`.replace(/^(\d+)$/, "$1.00").replace(/^[1-9]\d*\.\d{3}$/, "$&0");
const nameIn = (w: Witness, who: Owner): string => w.run.world.participants[participantNumber(Number(who))].name.replace("Judy", "You");
const marked = ({ people }: Seen, meaning: string): string[] => people.filter((one) => one.includes(meaning)).map((one) => one.split(":")[0]);

function says({ title, text, isDone }: Seen, ...phrases: string[]): void {
  assert.ok(isDone, `“${title}” is a reply`);
  for (const phrase of phrases) assert.ok(`${title} ${text}`.includes(phrase), `“${phrase}” is in “${title} ${text}”`);
}

/** The witness just before the first event of this kind. */
function until(w: Witness, kind: "mines" | "mined"): Witness {
  return w.at((w.at(Infinity).all(kind).at(0)?.at ?? NaN) - 0.001);
}

/** The hash of a block's header after `change` has altered its bytes. */
function hashOf(w: Witness, height: number, change: (header: Buffer) => void): string {
  const { miner, found, nonce } = w.run.blocks[blockNumber(height)];
  const header = Buffer.from(w.at(found ?? NaN).all("search").findLast(({ who, previous }) => who === miner && previous === height - 1)?.header ?? "", "hex");
  header.writeUInt32LE(nonce, 76);
  change(header);
  return sha256(sha256(header)).reverse().toString("hex");
}

const shownHashes = ({ picture }: Seen): string[] => picture.match(/[0-9a-f]{10}(?=…)/g) ?? [];

/** The witnesses before and after the cut link is mended. */
async function aroundHeal(s: Student): Promise<[Witness, Witness]> {
  const w = await s.witness();
  const at = w.at(Infinity).all("fault").find(({ fault }) => fault === "reconnect")?.at ?? NaN;
  return [w.at(at - 1), w.at(at + 50)];
}

const stolen = ({ picture }: Seen): number => Number(/Stolen: (\d+)/.exec(picture)?.[1]);

export const script: Record<string, (s: Student, first: Seen) => Promise<void>> = {
  async bank(s) {
    await s.set("Amount", "lots");
    assert.ok(!(await s.see(({ text }) => text.includes("such as 9.50"))).isDone);
    await s.set("Amount", s.pick(["200", "0,5", "999999"]));
    await s.see(({ isDone }) => isDone);
  },
  async guest(s) {
    const moves = [await s.press("Pay Grace"), await s.press("Pay Ivan too"), await s.press("Pay Ivan as the bank")];
    const shown = moves.map(({ picture, bicycles }) => [picture.match(/[✓✕…]/g)?.join(""), bicycles.length]);
    assert.deepEqual(shown, [["✓", 1], ["✓✕", 1], ["✕✓", 2]]);
    // One ledger alone refuses the second payment of a coin.
    const w = until(await s.witness(), "mines");
    assert.ok(w.all("doubleSpend").length > 0 && Array.from(w.pools.values()).every((pool) => pool.size === 1));
    says(moves[2], "Nobody stops the bank");
  },
  async freeze(s, { options }) {
    const name = s.pick(options);
    const seen = await s.press(name);
    says(seen, `${name} can never pay`);
    assert.deepEqual(Array.from(seen.picture.matchAll(/(\w+) → [^✓✕]*✕/g), ([, payer]) => payer), [name]);
  },
  async hash(s) {
    const text = s.pick(["Alice pays Bob 4", "<b>", "ü"]);
    const [old, hash] = ["Alice pays Bob 3", text].map((one) => sha256(one).toString("hex"));
    await s.set("Text", text);
    says(await s.see(({ picture }) => picture.replaceAll(" ", "").includes(hash)), `${Array.from(hash).filter((digit, index) => digit !== old[index]).length} of 64`);
  },
  async alter(s, first) {
    const honest = Array.from((await s.witness()).run.blocks, ({ hash }) => hash.slice(0, 10));
    assert.deepEqual(shownHashes(first), [0, 1, 1, 2, 2, 3].map((height) => honest[height]));
    await s.set("Amount", s.pick(["9", "0.01", "999999"]));
    const hashes = shownHashes(await s.see(({ isDone }) => isDone));
    assert.deepEqual(hashes.map((hash, index) => hash === shownHashes(first)[index]), [true, false, true, true, true, true]);
  },
  async cover(s) {
    const w = await s.witness();
    assert.ok(!(await s.press("Repair block 2")).isDone);
    const [, first, named, second, namedToo, third] = shownHashes(await s.press("Repair block 3"));
    assert.deepEqual([named, namedToo], [first, second]);
    const seen = await s.press("Compare the ten ledgers");
    const last = hashOf(w, 3, () => undefined);
    assert.equal(w.at(Infinity).followers(blockNumber(3)).length, 10);
    assert.deepEqual(seen.picture.match(/\w{4}(?=…)/g), [...Array<string>(9).fill(last.slice(0, 4)), third.slice(0, 4)]);
    assert.deepEqual(seen.ledgers.map((one) => one.includes("Alice → Bob 3.00")), [...Array<boolean>(9).fill(true), false]);
    says(seen, "Nine ledgers");
  },
  async sign(s) {
    const signed = await s.press("Sign with your key");
    for (const [amount, fits] of [["3.01", false], ["3", true], [s.pick(["9", "999999"]), false]] as const) {
      await s.set("Amount", amount);
      const seen = await s.see(({ picture }) => picture.includes(fits ? "It fits" : "It does not fit"));
      assert.deepEqual([seen.isDone, shownHashes(seen)], [!fits, shownHashes(signed)]);
    }
  },
  async pay(s) {
    const [name, seen] = await s.choose();
    const w = until(await s.witness(), "mines");
    const { inputs, outputs } = w.run.payments[w.all("paid")[0].payment];
    assert.deepEqual([inputs, outputs[0]], [[{ owner: w.who("Judy"), amount: 10e8 }], { owner: w.who(name), amount: 3e8 }]);
    const delay = (w.all("held").at(-1)?.at ?? NaN) - w.all("paid")[0].at;
    says(seen, `Sent to ${name}`, delay < 1 ? `${Math.round(delay * 1000)} ms` : `${delay.toFixed(2)} s`, `all ${w.waiting(paymentNumber(0))} had`);
    assert.equal(marked(seen, "has your payment").length, 10);
  },
  async steal(s) {
    const [name, seen] = await s.choose();
    const w = (await s.witness()).at(Infinity);
    const [refusal, ...more] = w.all("paymentRefused");
    assert.deepEqual([refusal.who, refusal.rule, w.run.payments[refusal.payment].inputs[0].owner, more], [w.who(name), "bad_signature", w.who("Alice"), []]);
    says(seen, `${name} refuses`);
  },
  async twice(s) {
    const [seller, offered] = await s.choose();
    assert.deepEqual([offered.isDone, offered.bicycles], [false, [seller]]);
    const [name, seen] = await s.choose();
    assert.deepEqual(seen.bicycles, ["You", "You"]);
    const w = until(await s.witness(), "mines");
    const counts = [0, 1].map((one) => w.waiting(paymentNumber(one)));
    const [a, b] = w.run.payments[paymentNumber(1)].outputs[0].owner === w.who(name) ? counts : counts.reverse();
    assert.ok(a > 0 && b > 0 && a + b === 10 && w.all("doubleSpend").length > 0);
    says(seen, `${a} heard payment A first, and ${b} heard B`);
    assert.equal(marked(seen, `to ${name}`).length, b);
  },
  async vote(s, first) {
    const w = until(await s.witness(), "mines");
    const payeeFor = (who: number): string => nameIn(w, w.run.payments[Array.from(w.pools.get(participantNumber(who)) ?? [])[0]].outputs[0].owner);
    assert.deepEqual(first.ledgers.map((one) => /→ (\w+)/.exec(one)?.[1]), first.ledgers.map((_, who) => payeeFor(who)));
    const letter = /payment (\w) win/.exec(first.text)?.[1] ?? assert.fail();
    const leadIn = ({ picture }: Seen): number => Array.from(picture.matchAll(/([AB]): (\d+)/g), ([, side, votes]) => (side === letter ? 1 : -1) * Number(votes)).reduce((one, other) => one + other);
    assert.equal(0 - leadIn(first), Math.abs(w.waiting(paymentNumber(0)) - w.waiting(paymentNumber(1))));
    let seen = first;
    while (leadIn(seen) <= 0) {
      assert.ok(!seen.isDone);
      seen = await s.press("Invent three voters");
    }
    says(seen, `payment ${letter} win`);
  },
  async nonce(s, first) {
    const w = await s.witness();
    let seen = first;
    while (!seen.isDone) {
      assert.ok(shownHashes(seen).every((hash) => !hash.startsWith("0")));
      seen = await s.press(seen.options[seen.options.length - 1]);
    }
    const { nonce, hash, miner } = w.run.blocks[blockNumber(1)];
    const tried = Array.from({ length: nonce + 1 }, (_, one) => hashOf(w, 1, (header) => header.writeUInt32LE(one, 76)));
    assert.deepEqual([miner, tried.findIndex((one) => one.startsWith("0")), tried[nonce]], [w.who("Judy"), nonce, hash]);
    assert.deepEqual(shownHashes(seen), tried.slice(-4).map((one) => one.slice(0, 10)));
    says(seen, `Nonce ${nonce} succeeded`);
  },
  async settle(s) {
    const seen = await s.press("Send your block");
    const whole = await s.witness();
    const { payments, found } = whole.run.blocks[blockNumber(1)];
    const w = whole.at((found ?? NaN) + 5);
    const lost = paymentNumber(1 - payments[0]);
    assert.deepEqual([w.confirmed(payments[0]), w.waiting(lost), whole.run.payments.length], [10, 0, 2]);
    const [paid, unpaid] = [payments[0], lost].map((one) => nameIn(w, w.run.payments[one].outputs[0].owner));
    says(seen, "All 10", `${paid} is paid, and ${unpaid} is not`, `${unpaid} has lost a bicycle`);
    assert.deepEqual(seen.bicycles, ["You", "You"]);
    assert.equal(marked(seen, `to ${paid}`).length, 10);
  },
  async reward(s) {
    const { created, fees } = (await s.witness()).run.blocks[blockNumber(1)];
    assert.ok(fees > 0);
    says(await s.press("Open your reward"), `${bzt(created[0].amount - fees)} new BZT`);
  },
  async ignore(s, first) {
    const w = await s.witness();
    const count = ({ ledgers }: Seen, state: string): number => ledgers.filter((one) => one.endsWith(state)).length;
    const [own, next] = [1, 2].map((height) => w.run.blocks[blockNumber(height)]);
    const payer = nameIn(w, w.run.payments[paymentNumber(0)].inputs[0].owner);
    const [mined, seen] = [await s.press("Mine without it"), await s.press("Let the others mine")];
    const between = w.at((next.found ?? NaN) - 0.001);
    assert.deepEqual([own.miner, own.payments, between.followers(blockNumber(1)).length, between.confirmed(paymentNumber(0))], [w.who("Judy"), [], 10, 0]);
    assert.deepEqual([count(first, "pending"), count(mined, "pending")], [until(w, "mines").waiting(paymentNumber(0)), 9]);
    assert.deepEqual([count(seen, "in the ledger"), w.at(Infinity).confirmed(paymentNumber(0)), next.payments], [10, 10, [0]]);
    says(seen, `delayed ${payer}`, `${nameIn(w, next.miner ?? "")} put the payment into block 2`);
  },
  async cut(s, { options }) {
    const seen = await s.press(s.pick(options));
    const [w] = await aroundHeal(s);
    const here = w.reachable(w.who("Judy")).length;
    says(seen, `${here} people, and the other has ${10 - here}`);
  },
  async sides(s, first) {
    let seen = first;
    while (!seen.isDone) [, seen] = await s.choose();
    const [w] = await aroundHeal(s);
    const [here, there] = ["Judy", "Grace"].map((name) => w.run.blocks[w.tips.get(w.who(name)) ?? assert.fail()].height);
    assert.equal(w.branches().length, 2);
    says(seen, `length ${here}, and the other has length ${there}`);
    assert.equal(marked(seen, `block ${here} of the chain “Your side”`).length, w.reachable(w.who("Judy")).length);
  },
  async heal(s, first) {
    const [cut, healed] = await aroundHeal(s);
    const [longest] = cut.branches().sort((one, other) => cut.chain(other).length - cut.chain(one).length);
    assert.equal(healed.followers(longest).length, 10);
    const isOwn = cut.tips.get(cut.who("Judy")) === longest;
    const seen = await s.predict(isOwn ? "My side's" : "The other side's");
    says(seen, `All 10 follow ${isOwn ? "your" : "the other"} side's`);
    assert.equal(marked(seen, isOwn ? "Your side" : "Other side").length, 10);
    const shorter = cut.branches().find((tip) => tip !== longest) ?? assert.fail();
    assert.equal(healed.followers(shorter).length, 0);
    // The fork destroys no honest payment: that of the shorter chain waits again, and the next block confirms it.
    const [kept, returned] = [longest, shorter].map((tip) => cut.chain(tip).flatMap((block) => cut.run.blocks[block].payments)[0]);
    assert.deepEqual([healed.confirmed(kept), healed.confirmed(returned), healed.waiting(returned), healed.at(Infinity).confirmed(returned)], [10, 0, 10, 10]);
    const [keeper, payer] = [kept, returned].map((one) => nameIn(cut, cut.run.payments[one].inputs[0].owner));
    const signs = [first, seen].map(({ picture }) => [keeper, payer].map((name) => new RegExp(`${name} →[^✓…]*(.)`).exec(picture)?.[1]));
    assert.deepEqual(signs, [["✓", "✓"], ["✓", "…"]]);
    says(seen, `${payer}'s payment is pending again`);
  },
  rewrite: (s) => mineAgain(s, s.pick([1, 2])),
  async attack(s) {
    const terms = { percent: s.pick([20, 40, 60]), confirmations: s.pick([1, 2]) };
    await s.set("Hash rate", `${terms.percent}`);
    await s.set("Confirmations", `${terms.confirmations}`);
    let seen = await s.press("Pay Grace");
    for (let blocks = 0; blocks < 5 && seen.title !== "You are ahead!"; blocks += 1) {
      const [theirs, own] = seen.tips;
      assert.ok(theirs + own >= blocks && seen.text.includes(shareText(chanceOf(terms, { own, theirs }))), seen.text);
      assert.equal(seen.title.includes("bicycle is yours"), theirs >= terms.confirmations);
      seen = await s.press("Hold to mine");
    }
    const ended = await s.press(seen.options.includes("Publish") ? "Publish" : "Give up");
    const w = (await s.witness()).at(Infinity);
    const paid = Array.from(w.run.payments.keys()).find((one) => w.run.payments[one].outputs[0].owner === w.who("Grace")) ?? assert.fail();
    for (const hash of seen.picture.match(/\w{4}(?=…)/g) ?? []) assert.ok(w.run.blocks.find((block) => block.hash.startsWith(hash)), hash);
    assert.equal(ended.picture.includes("Not paid"), w.confirmed(paid) === 0);
    assert.equal(ended.title === "You took it back", w.confirmed(paid) === 0 && ended.tips[0] >= terms.confirmations);
  },
  async wait(s, first) {
    await s.set("Confirmations", "6");
    const seen = await s.see(({ picture }) => picture.includes(shareText(chanceOf({ percent: 20, confirmations: 6 }))));
    says(seen, `from ${stolen(first)} to ${stolen(seen)}`);
  },
  async majority(s) {
    await s.set("Hash rate", "50");
    assert.deepEqual((await s.see((seen) => stolen(seen) > 50)).options, []);
    await s.set("Hash rate", s.pick(["55", "60", "70"]));
    await s.see(({ options }) => options.includes("Pay Grace"));
    let seen = await s.press("Pay Grace");
    while (seen.title !== "You are ahead!") seen = await s.press("Hold to mine");
    says(await s.press("Publish"), "A majority takes it back");
    const w = (await s.witness()).at(Infinity);
    assert.ok(seen.tips[0] >= 6);
    assert.deepEqual(Array.from(w.run.payments.keys(), (one) => [nameIn(w, w.run.payments[one].outputs[0].owner), w.confirmed(one)]).sort(), [["Grace", 0], ["You", 10]]);
  },
  async signers(s, first) {
    let seen = first;
    for (const off of [0, 1, 2]) {
      if (off > 0) [, seen] = await s.choose();
      const w = (await s.witness()).at(slot(3) - 1);
      const certificates = w.all("certified").map(({ signers }) => signers.map((who) => nameIn(w, who)));
      assert.deepEqual([w.all("mines"), w.all("stopped").length, certificates.length, seen.isDone], [[], off, Math.min(off + 1, 2), off === 2]);
      assert.deepEqual(marked(seen, "has signed"), certificates.at(off) ?? []);
      assert.ok(certificates.every(({ length }) => length === 3));
    }
    says(seen, "The chain waits");
  },
};

/** Alters a block, and mines all three again at this difficulty. Hashes and tries are those of the run. */
export async function mineAgain(s: Student, zeros: number): Promise<void> {
  await s.set("Difficulty", `${zeros}`);
  let seen = await s.see(({ laboratory }) => laboratory.includes(`hashes_per_block=${16 ** zeros}&`));
  const { blocks } = (await s.witness()).run;
  assert.deepEqual((await s.press("Alter block 1")).tips, [3, 0]);
  let tries = 0;
  for (const height of [1, 2, 3]) {
    seen = await s.press(`Mine block ${height}`);
    const { hash, nonce } = blocks[blockNumber(height)];
    tries += nonce + 1;
    assert.ok(hash.startsWith("0".repeat(zeros)) && seen.picture.includes(`${hash.slice(0, 4)}…`) && seen.picture.endsWith(`Tries: ${tries.toLocaleString("en")}`), seen.picture);
  }
  assert.ok(Math.abs(seen.tips[0] - 30) <= 3, `the others add about nine blocks for each of the student's: ${seen.tips[0]}`);
  says(seen, `theirs has length ${seen.tips[0]}`);
}

const payeeIn = (text: string): string => /You → (\w+)/.exec(text)?.[1] ?? assert.fail(text);

/** What the first screen of a step must keep from the last screen of the step before, if the student has done that step. */
export const sequels: Partial<Record<string, (before: Seen, first: Seen) => void>> = {
  vote: ({ people }, { ledgers }) => assert.deepEqual(ledgers.map(payeeIn), people.map((one) => one.split(" to ")[1])),
  nonce({ text, picture }, first) {
    const letter = /payment (\w) win/.exec(text)?.[1] ?? assert.fail(text);
    assert.ok(picture.includes(`→ ${payeeIn(first.picture)} 8.00 ${letter}`), `the block “${first.picture}” holds payment ${letter} of “${picture}”`);
  },
  settle({ picture }, first) {
    const letter = /holds payment (\w)/.exec(first.text)?.[1] ?? assert.fail(first.text);
    assert.ok(first.picture.includes(`${letter}: to ${payeeIn(picture)}`) && marked(first, `to ${payeeIn(picture)}`).includes("You"), first.picture);
  },
  reward: ({ text }, { picture }) => assert.ok(text.includes(`${payeeIn(picture)} is paid`), text),
  heal: (before, first) => assert.deepEqual([first.people, first.picture], [before.people, before.picture]),
};

export const stepNames = Object.keys(script);

/** Takes the whole path from its opening. Where `skips` holds, the student only reads the hint. */
export async function takePath(s: Student, skips: (step: string) => boolean = () => false): Promise<void> {
  assert.deepEqual((await s.see()).options, ["Start"]);
  let seen = await s.press("Start");
  let before: Seen | undefined;
  const skipped: string[] = [];
  for (const [name, act] of Object.entries(script)) {
    assert.deepEqual([seen.step, seen.isDone], [name, false]);
    if (before?.isDone) sequels[name]?.(before, seen);
    const isSkipped = skips(name);
    if (isSkipped) {
      skipped.push(name);
      assert.notEqual((await s.press("Hint")).text, seen.text);
    } else {
      await act(s, seen);
    }
    before = s.last;
    seen = await s.press(isSkipped ? "Skip" : "Next");
  }
  assert.equal(seen.title, "Why not a bank?");
  const [past, twice, freeze, cost] = seen.summary;
  const results = { bank: past[1], guest: twice[1], freeze: freeze[1], nonce: cost[2], signers: freeze[3], ...(skipped.includes("attack") || !skipped.includes("majority") ? { majority: twice[2] } : {}) };
  for (const [name, cell] of Object.entries(results)) assert.equal(/You (did it$|tried \d+ hash|did it with (55|60|70) %)/.test(cell), !skipped.includes(name), `${name} in ${cell}`);
  const { picture, text } = await s.press("What you did");
  const race: Record<string, RegExp> = skipped.includes("majority") ? { attack: /race|early|Gave up/ } : { majority: /Won with/ };
  const deeds = { bank: /Forged/, cover: /Relinked/, sign: /signature/, twice: /Promised/, nonce: /Mined/, sides: /Forked/, rewrite: /Rewrote/, ...race };
  for (const [name, deed] of Object.entries(deeds)) assert.equal(deed.test(picture), !skipped.includes(name), `${name} in ${picture}`);
  assert.match(text, /forge/);
  assert.ok(s.predictions <= 5);
  assert.deepEqual(Array.from(new Set(s.faults)), []);
}
