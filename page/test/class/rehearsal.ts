// SPDX-License-Identifier: Apache-2.0
// Plays a lesson with phones that have no browser, and saves a screenshot of the wall at each step, for two projectors.
// Arguments: the number of students, and a folder.
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { PhoneAction } from "#messages/class";
import type { Device } from "../../src/class/device";
import { endTask } from "../../src/class/tasks";
import { eventually, openBrowser } from "../browser/visit";
import { nodePhones, tipsOf } from "./node_phones";
import { sleep, Teacher } from "./teacher";

const [count, folder] = [Number(process.argv[2]), process.argv[3]];
assert.ok(count >= 12 && folder, "give the number of students, at least 12, and a folder");
mkdirSync(folder, { recursive: true });

const firstNames = "Mina,Jonas,Maximiliane-Josefine,שרה,Aiko,Sam,Zoë,Omar,Лиза,Priya,Tom,Fatima,Alexander,Charlotte,Noah,Yusuf,Hannah,Mateo,Lea,Finn".split(",");
const nameOf = (index: number): string => (index < firstNames.length ? firstNames[index] : `${firstNames[4 + (index % 16)]} ${index}`);
/** 1280 × 720 pixels at 150 %, and 1920 × 1080. */
const projectors = [
  { name: "small", viewport: { width: 853, height: 480 }, deviceScaleFactor: 1.5 },
  { name: "large", viewport: { width: 1920, height: 1080 }, deviceScaleFactor: 1 },
];

const teacher = await new Teacher().start();
const browser = await openBrowser();
const phones = await nodePhones(teacher, count, nameOf);
const walls = await Promise.all(projectors.map(({ viewport, deviceScaleFactor }) => browser.newPage({ viewport, deviceScaleFactor })));
let shots = 0;

async function shoot(name: string, awaited: string | RegExp, tab?: string): Promise<void> {
  shots += 1;
  for (const [index, wall] of walls.entries()) {
    if (tab) await wall.getByRole("navigation").getByRole("button", { name: tab }).click();
    await wall.getByText(awaited).first().waitFor({ timeout: 40_000 }).catch(() => console.log(`${name}: the wall does not say ${awaited}`));
    await wall.screenshot({ path: join(folder, `${count}-${projectors[index].name}-${`${shots}`.padStart(2, "0")}-${name}.png`), animations: "disabled" });
    if (tab) await wall.getByRole("navigation").getByRole("button", { name: "Task" }).click();
  }
}

const until = (holds: () => boolean): Promise<void> => eventually(() => Promise.resolve(assert.ok(holds(), holds.toString())));
const heightOf = (phone: Device): number => phone.view().ledger?.height ?? 0;
const act = (phone: Device, action: PhoneAction): Promise<void> => eventually(() => Promise.resolve(assert.equal(phone.act(action), null)));
const mine = (miners: Device[], isOn: boolean): void => miners.forEach((phone) => phone.act({ kind: "mine", isOn }));
const pay = (phone: Device, to: number): Promise<void> => act(phone, { kind: "pay", to, amount: "2.5", fee: "0.01" });

async function turnTo(task: number): Promise<void> {
  await teacher.ask({ kind: "task", task });
  await until(() => phones.every((phone) => phone.view().status?.task === task));
}

async function mineTo(phone: Device, height: number): Promise<void> {
  if (heightOf(phone) >= height) return;
  mine([phone], true);
  await until(() => heightOf(phone) >= height);
  mine([phone], false);
}

async function settle(): Promise<void> {
  mine(phones, false);
  await sleep(1000);
  await mineTo(phones[0], Math.max(...phones.map(heightOf)) + 1);
  await until(() => tipsOf(phones).size === 1);
}

async function bankAndPayments(): Promise<void> {
  await turnTo(1);
  for (const [seat, phone] of phones.entries()) await act(phone, { kind: "bank", to: (seat * 7 + 3) % count === seat ? 0 : (seat * 7 + 3) % count, amount: `${1 + (seat % 5) * 1.25}` });
  await teacher.ask({ kind: "freeze", student: phones[5].view().key, isOn: true });
  await teacher.ask({ kind: "balance", student: phones[1].view().key, amount: 1e14 });
  await shoot("bank", /1,000,\d+/);
  await turnTo(2);
  await pay(phones[2], 3);
  await shoot("spread", /have heard of it: first/);
  for (const [seat, phone] of phones.slice(4, 12).entries()) await pay(phone, seat);
}

async function miningAndCheats(): Promise<void> {
  await turnTo(3);
  await teacher.ask({ kind: "pace", seconds: 2 });
  mine(phones.filter((_, seat) => seat % 5 > 0), true);
  await until(() => heightOf(phones[0]) >= 7);
  await shoot("mining", /found block/);
  await settle();
  await turnTo(4);
  for (const [seat, phone] of phones.entries()) {
    const [to, also] = [(seat + 1) % count, (seat + 2) % count];
    const cheats: PhoneAction[] = [{ kind: "twice", to, also }, { kind: "forge", to }, { kind: "inflate" }, { kind: "tamper" }];
    if (seat > 1) phone.act(cheats[seat % cheats.length]);
    await sleep(10_000 / count);
  }
  await sleep(4000);
  await settle();
  await shoot("cheats", /stopped/);
  await shoot("chain", "not drawn", "Chain");
  await shoot("network", "its newest block", "Network");
  await shoot("students", "Save report", "Students");
}

async function cut(): Promise<void> {
  await turnTo(5);
  await shoot("hint", "Nobody is mining");
  const { students } = (await teacher.ask({ kind: "split" })).state;
  const [near, far] = [false, true].map((side) => phones[students.findIndex(({ isBeyondSplit }) => isBeyondSplit === side)]);
  let height = heightOf(near) + 3;
  await shoot("just-cut", "is cut in two");
  await pay(far, 6);
  // A phone may find one block more before it stops.
  do {
    height = Math.max(height, heightOf(near), heightOf(far));
    await Promise.all([mineTo(near, height), mineTo(far, height)]);
  } while (heightOf(near) !== heightOf(far));
  height = heightOf(near);
  await until(() => phones.every((phone) => heightOf(phone) === height));
  await shoot("cut", "two ledgers");
  await teacher.ask({ kind: "heal" });
  await shoot("tied", "both ledgers stay");
  await mineTo(near, height + 1);
  await shoot("healed", "ledger undid");
}

async function race(): Promise<void> {
  await turnTo(6);
  await settle();
  const [leader, ...others] = phones;
  await pay(leader, 3);
  await mineTo(leader, heightOf(leader) + 2);
  await until(() => tipsOf(phones).size === 1);
  await teacher.ask({ kind: "pace", seconds: 60 });
  await act(leader, { kind: "lead" });
  await until(() => others.every((phone) => phone.view().status?.team));
  for (const phone of others.slice(0, count * 0.8)) await act(phone, { kind: "follow" });
  mine(phones, true);
  await shoot("behind", "behind");
  await teacher.ask({ kind: "pace", seconds: 3 });
  await until(() => (leader.view().status?.team?.height ?? 0) > heightOf(leader) + 1);
  await teacher.ask({ kind: "pace", seconds: 60 });
  await shoot("ahead", "ahead");
  await act(leader, { kind: "publish" });
  await shoot("taken-back", "took the payment back");
}

try {
  await eventually(async () => assert.equal((await teacher.ask()).present.filter(Boolean).length, count));
  const { students } = (await teacher.ask()).state;
  const seats = new Map(phones.map((phone) => [phone, students.findIndex(({ key }) => key === phone.view().key)]));
  phones.sort((one, other) => (seats.get(one) ?? 0) - (seats.get(other) ?? 0));
  for (const wall of walls) await wall.goto(teacher.wall);
  await shoot("lobby", "Start the class");
  await teacher.ask({ kind: "start" });
  await until(() => phones.every((phone) => phone.view().ledger));
  for (const part of [bankAndPayments, miningAndCheats, cut, race]) await part();
  await turnTo(endTask);
  await shoot("ending", "without a bank");
} finally {
  for (const phone of phones) phone.end();
  await browser.close();
  await teacher.end();
}
