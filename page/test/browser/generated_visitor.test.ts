// SPDX-License-Identifier: Apache-2.0
// A generated visitor presses whatever the laboratory offers, at random moments. What the page then says must follow from the
// events of the run: those of the participants and links, and not the results that the page itself shows.
import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import type { Action, Choice, ParticipantNumber } from "#messages/run";
import { readAddress, writeAddress } from "../../src/address";
import { blockNames } from "../../src/branches";
import { amountText, type Run } from "../../src/moment";
import { genesis, participantNumber } from "../../src/numbers";
import { timeText } from "../../src/texts";
import { randomOf } from "../random";
import { untrue } from "../truth/claims";
import { Witness } from "../truth/witness";
import { eventually, type Visitor, visits } from "./visit";

const visit = visits();
const seeds = Math.ceil(Number(process.env.BEZANT_SEEDS ?? 100) / 100);
const steps = 12;
const sampled = "network.proof_of_work=sampled";
const worlds: [string, string, ...string[]][] = [
  ["mined", "classroom", "workload.rounds=2", "network.hashes_per_block=256"],
  ["sampled", "classroom", "workload.kind=stream", "workload.blocks=8", "workload.payments_per_1000_seconds=100", sampled],
  ["attacked", "classroom", "workload.rounds=2", "attack.kind=double-spend", sampled],
  ["signed", "signed"],
];

const choiceShown = async ({ page }: Visitor): Promise<Choice> => readAddress(await page.evaluate(() => location.hash)).choice ?? assert.fail();

/** Pauses at a moment, with a participant or with the table of all. */
async function show(visitor: Visitor, at: number, who: ParticipantNumber | null): Promise<void> {
  const selection = who === null ? null : ({ kind: "participant", number: who } as const);
  await visitor.page.goto(visitor.address + writeAddress({ ...readAddress(""), choice: await choiceShown(visitor), at, selection }));
  await eventually(async () => assert.equal(await visitor.time(), Number(at.toFixed(2))));
  await visitor.page.locator(who === null ? ".participants" : ".laboratory:enabled").waitFor();
}

/** Checks that a fault has kept its links unused until the moment that its row names, and gives that moment. */
function endOf(run: Run, fault: Action, said: string): number {
  const repair = run.events.find((event) => event.kind === "fault" && event.at >= fault.at && said.endsWith(`until ${timeText(event.at)}.`));
  const end = repair?.at ?? assert.fail(`nothing was repaired then: ${said}`);
  const isApart = (one: ParticipantNumber, other: ParticipantNumber): boolean => {
    if (fault.kind === "partition") return fault.participants.includes(one) !== fault.participants.includes(other);
    if (fault.kind === "crash") return [one, other].includes(fault.participant);
    return fault.kind === "disconnect" && [one, other].every((who) => who === fault.participant || who === fault.neighbour);
  };
  const witness = new Witness(run, blockNames(run)).at(end - 1e-6);
  if (end > fault.at) for (const [one, other] of run.world.links) assert.ok(!isApart(one, other) || !witness.isLinked(one, other), said);
  assert.ok(!witness.all("connected").some(({ at, who, other }) => at > fault.at && isApart(who, other)), said);
  return end;
}

/** Checks a row that says that its order was carried out. */
function checkDone(run: Run, action: Action, row: string, repairs: number[]): void {
  const later = run.events.filter(({ at }) => at >= action.at);
  if (action.kind === "pay") {
    const [payer, payee] = [action.participant, action.payee].map((who) => run.world.participants[who].name);
    assert.equal(row.replaceAll(",", ""), `${payer} pays ${payee} ${amountText(action.amount).replaceAll(",", "")} BZT.`);
    const paid = later.flatMap((event) => (event.kind === "paid" && event.who === action.participant && event.at < action.at + 1 ? [event.payment] : []));
    assert.ok(paid.some((payment) => run.payments[payment].outputs[0].owner === action.payee && run.payments[payment].outputs[0].amount === action.amount), row);
  } else if (action.kind === "mine") {
    assert.ok(later.some((event) => event.kind === "mined" && event.who === action.participant), row);
  } else if ("duration" in action) {
    const end = endOf(run, action, row);
    assert.ok(end > action.at + (action.duration ?? 0) - 1e-5 || repairs.includes(end), `it ends early, though nobody has repaired it: ${row}`);
  } else {
    assert.ok(later.some((event) => event.kind === "fault" && event.fault === action.kind && event.at === action.at), row);
  }
}

/** An order that was offered is carried out, and a repair brings back the links between participants that run. */
function checkNewest(run: Run, action: Action, row: string): void {
  // A miner may crash before it finds its block.
  assert.doesNotMatch(row, action.kind === "mine" ? /cannot(?!.*is offline)/ : /cannot/);
  if (!/reconnect|heal/.test(action.kind)) return;
  const witness = new Witness(run, blockNames(run)).at(action.at);
  const links = action.kind === "reconnect" ? [[action.participant, action.neighbour]] : run.world.links.filter((link) => link.every((who) => witness.tips.has(who)));
  for (const [one, other] of links) assert.ok(witness.isLinked(one, other), `${one} and ${other} stay apart: ${row}`);
}

async function checkList(visitor: Visitor, run: Run, actions: Action[], newest: Action | undefined): Promise<void> {
  const rows = await visitor.page.locator(".done li > span:nth-child(2)").allInnerTexts();
  assert.equal(rows.length, actions.length);
  const repairs = actions.filter(({ kind }) => /^re|heal/.test(kind)).map(({ at }) => at);
  for (const [index, action] of [...actions].sort((one, other) => one.at - other.at).entries()) {
    if (action === newest) checkNewest(run, action, rows[index]);
    if (!rows[index].includes("cannot")) checkDone(run, action, rows[index], repairs);
  }
}

async function checkHeadingAndBalances(visitor: Visitor, run: Run, at: number): Promise<void> {
  await show(visitor, at, null);
  const witness = new Witness(run, blockNames(run)).at(at);
  const story = await visitor.page.locator(".story > *").allTextContents();
  assert.deepEqual(untrue(witness, { block: genesis, payments: [], who: null, at }, ...story), []);
  const balances = await visitor.page.locator(".participants tbody td:nth-child(2)").allInnerTexts();
  for (const [who, tip] of witness.tips) assert.ok(Math.abs(Number(balances[who]) - witness.balance(who, tip) / 1e8) < 0.01, `the balance of ${who}`);
}

/** Fills in the form at random, and gives the buttons that give an order or take one back. */
async function offersOf({ page }: Visitor, random: (below: number) => number): Promise<Locator[]> {
  await page.getByRole("combobox", { name: "Break something for" }).selectOption({ index: random(3) });
  if (await page.locator(".laboratory-pay").isVisible()) {
    // She often pays as much as the page lets her, and tries all that it shows of her money, and a little less.
    const shown = (await page.locator(".panel .facts dd, #pay-limit").allInnerTexts()).join(" ").match(/\d+\.\d+/g) ?? [];
    const amounts = random(3) === 0 ? [1] : shown.map(Number).flatMap((amount) => [amount, amount - 0.0005]);
    for (const amount of amounts.sort((one, other) => other - one)) {
      await page.getByRole("textbox", { name: "BZT", exact: true }).fill(amount.toFixed(8));
      if (await page.getByRole("button", { name: "Pay", exact: true }).isEnabled()) break;
    }
  }
  await page.locator(".laboratory-group").evaluate((group: HTMLDetailsElement) => (group.open = true));
  const buttons = page.locator(".laboratory button:enabled, .run-ending button");
  const names = await buttons.allInnerTexts();
  // Each kind of button is as likely as any other, except that she likes to cut links and to heal.
  const kindOf = (name: string): string => name.split(" ", 2).join(" ").replace(/ [A-Z].*/, "");
  const kinds = Array.from(new Set(names.map(kindOf))).flatMap((kind) => (kind === "See its" ? [] : /^(Cut|Heal) the/.test(kind) ? [kind, kind] : [kind]));
  const kind = kinds[random(kinds.length)];
  return names.flatMap((name, index) => (kindOf(name) === kind ? [buttons.nth(index)] : []));
}

/** Only a link that she has cut can be mended, and only while both ends run. */
async function checkMending({ page }: Visitor, witness: Witness, who: ParticipantNumber): Promise<void> {
  for (const name of await page.getByRole("button", { name: /^Mend/, disabled: false }).allInnerTexts()) {
    const link = [who, witness.who(name.replace("Mend the link to ", ""))];
    const isCut = witness.all("fault").some(({ fault, participants }) => fault === "disconnect" && link.every((end) => participants?.includes(end)));
    assert.ok(isCut && link.every((end) => witness.tips.has(end)), `${name} is offered at ${page.url()}`);
  }
}

async function wander(visitor: Visitor, seed: number): Promise<void> {
  const random = randomOf(seed);
  let run = await visitor.run();
  let [at, who] = [2, participantNumber(0)];
  for (let step = 0; step < steps; step += 1) {
    // She often stays near her last order, so that orders overlap.
    const next = [at + (random(6000) - 2000) / 1000, at + random(3000) / 1000, random(Math.ceil(run.now * 1000)) / 1000, run.now][random(4)];
    at = Math.min(Math.max(0.001, Number(next.toFixed(3))), run.now);
    if (random(3) === 0) who = participantNumber(random(run.world.participants.length));
    await show(visitor, at, who);
    await checkMending(visitor, new Witness(run, blockNames(run)).at(at), who);
    const before = (await choiceShown(visitor)).actions;
    const offers = await offersOf(visitor, random);
    const button = offers[random(offers.length)];
    await visitor.begin(() => button.click());
    // The second click of a double click comes when the new run is shown already.
    await visitor.page.locator(".laboratory:enabled").waitFor();
    await visitor.page.locator(".laboratory-faults button").first().dispatchEvent("click", { detail: 2 });
    run = await visitor.run();
    const { actions } = await choiceShown(visitor);
    try {
      assert.ok(run.result, run.failure?.what);
      assert.equal(Math.abs(actions.length - before.length), 1);
      await checkList(visitor, run, actions, actions.length > before.length ? actions.at(-1) : undefined);
      await checkHeadingAndBalances(visitor, run, Math.min(Math.ceil(at * 1000 + random(2) * random(3000)) / 1000, run.now));
    } catch (cause) {
      throw new Error(`${String(cause)}\nat ${visitor.page.url()}`, { cause });
    }
  }
}

for (const [index, [kind, scenario, ...settings]] of worlds.entries()) {
  for (let seed = 1; seed <= seeds; seed += 1) {
    visit(`what a generated visitor is told of a ${kind} run is true, seed ${seed}`, async (visitor) => {
      await visitor.open(writeAddress({ ...readAddress(""), choice: { scenario, settings: [`seed=${seed}`, ...settings], actions: [] }, at: 0 }));
      await wander(visitor, 1000 * seed + index);
      assert.equal(await visitor.page.getByRole("alert").count(), 0);
    });
  }
}
