// SPDX-License-Identifier: Apache-2.0
// A class whose phones and wall speak different languages.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test, type TestContext } from "node:test";
import type { Locator, Page } from "playwright-core";
import type { PhoneAction } from "#messages/class";
import table from "../../../data/rules.json";
import { checksUntil } from "../../src/chain/rules";
import { fragmentOf } from "../../src/class/phone/moving";
import { checksOf, ruleTitle } from "../../src/class/rules";
import { endTask, firstTaskOf, tasks } from "../../src/class/tasks";
import { eventually, openBrowser } from "../browser/visit";
import { cutOffIn, englishIn, pseudoTag, pseudoText } from "../pseudo_language";
import { nodePhones } from "./node_phones";
import { School } from "./school";
import { Teacher } from "./teacher";

const smallPhone = { width: 320, height: 568 };
/** 1280 × 720 pixels at 150 %. */
const projector = { width: 853, height: 480 };
const browser = await openBrowser();
after(() => browser.close());

async function open(context: TestContext, address: string, locale: string, viewport = smallPhone): Promise<Page> {
  const page = await browser.newPage({ locale, viewport });
  context.after(() => page.close());
  page.setDefaultTimeout(60_000);
  await page.goto(address);
  return page;
}

async function enter(phone: Page, name: string): Promise<void> {
  await phone.locator("input").first().fill(name);
  await phone.keyboard.press("Enter");
}

/** Without an amount it pays the one that the form offers. */
async function pay(phone: Page, seat: number, amount?: string): Promise<void> {
  await phone.locator("form select").selectOption(`${seat}`);
  if (amount) await phone.locator("input").first().fill(amount);
  await phone.locator("form button").click();
}

const press = (page: Page, id: string): Promise<void> => page.getByRole("button", { name: pseudoText(id) }).first().click();

/** Finds a message in the pseudo-language, with any values. */
const said = (page: Page, id: string): Locator => page.getByText(new RegExp(pseudoText(id).replace(/[?()]/g, "\\$&").replace(/\{\w+\}/g, ".+")));

/** Collects what is English or cut off, so that one run lists all of it. */
class Inspector {
  readonly faults = new Set<string>();
  private readonly names: string[];
  private pictures = 0;

  constructor(...names: string[]) {
    this.names = ["Ann", "Ben", "Cem", "http", ...names];
  }

  /** Waits for a message or an element, and then looks at the whole page. PICTURES names a folder for a screenshot. */
  readonly sees = async (page: Page, awaited: string | Locator): Promise<void> => {
    await (typeof awaited === "string" ? said(page, awaited) : awaited).first().waitFor({ state: "attached" });
    for (const text of await englishIn(page, this.names)) this.faults.add(`English: ${text}`);
    for (const text of await cutOffIn(page)) this.faults.add(`cut off: ${text}`);
    const overfull = await page.locator(".wall-picture, .tally li, .entrance bdi").evaluateAll((boxes) =>
      boxes.filter((box) => box.scrollHeight > box.clientHeight + 4 || box.scrollWidth > box.clientWidth + 1).map(({ textContent }) => textContent));
    for (const text of overfull) this.faults.add(`overfull: ${text}`);
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `class-${this.names.at(-1)}-${(this.pictures += 1)}.png`) });
  };
}

void test("the class's rules and checks are those of data/rules.json", () => {
  for (const { name, title } of [...table.steps.flatMap(({ rules }) => rules), ...table.others]) {
    assert.equal(ruleTitle(name), title);
    assert.deepEqual(checksOf(name), checksUntil(name));
  }
});

void test("a lesson in the pseudo-language shows no English and cuts nothing off", async (context) => {
  const teacher = await new Teacher().start();
  context.after(() => teacher.end());
  const { sees, faults } = new Inspector(teacher.code);
  const wall = await open(context, teacher.wall, pseudoTag, projector);
  const ann = await open(context, `${teacher.address}#${teacher.code}`, pseudoTag);
  await ann.clock.install();
  await sees(wall, "Nobody has joined yet");
  await enter(ann, "you");
  await sees(ann, ann.getByRole("alert"));
  await enter(ann, "Ann");
  await sees(ann, "You are in");
  const [ben, cem] = await nodePhones(teacher, 2, (index) => ["Ben", "Cem"][index]);
  context.after(() => [ben, cem].forEach((phone) => phone.end()));
  const until = (holds: () => unknown): Promise<void> => eventually(() => Promise.resolve(assert.ok(holds())));
  const act = (action: PhoneAction): Promise<void> => until(() => ben.act(action) === null);
  const begin = async (task: number): Promise<void> => {
    await teacher.ask({ kind: "task", task });
    for (const page of [ann, wall]) await sees(page, tasks.at(task - 1)?.text ?? "The lesson is over");
  };
  await until(() => ben.view().status && cem.view().status);
  await press(wall, "Start the class");
  await pay(ann, 1);
  await sees(ann, "says the bank");
  await teacher.ask({ kind: "pace", seconds: 2 });
  await pay(ann, 1, "99");
  await sees(ann, ann.getByRole("alert"));
  await sees(wall, wall.locator(".desk li"));
  await press(wall, "Students");
  await sees(wall, "Save report");

  await begin(firstTaskOf.wallet);
  await pay(ann, 1);
  await pay(ann, 1, "99");
  await act({ kind: "pay", to: 0, amount: "2", fee: "0" });
  await sees(ann, "{amount} more wait for a block.");
  await sees(wall, wall.locator(".lead bdi"));

  await begin(firstTaskOf.mining);
  await press(ann, "Mine steadily");
  await sees(ann, "You found block {height}!");
  await press(ann, "Stop mining");
  await sees(wall, wall.locator(".crowd .tinted"));

  await begin(firstTaskOf.cheats);
  for (const summary of await ann.locator("summary").all()) await summary.click();
  await act({ kind: "inflate" });
  await sees(ann, "{count} refused");
  await ann.locator("details select").last().selectOption("1");
  await ann.locator("details button").nth(1).click();
  await sees(ann, "Refused by {names}.");
  await press(ann, "Chain");
  await sees(ann, "Your phone refused a block");
  await sees(wall, "Newest: {names} stopped {name}.");
  await act({ kind: "twice", to: 0, also: ben.view().students.findIndex(({ name }) => name === "Cem") });
  await sees(wall, wall.locator(".camps"));

  await begin(firstTaskOf.cut);
  await press(wall, "Cut in two");
  await sees(ann, ann.locator(".own-side"));
  await sees(wall, wall.locator(".lane"));
  await press(wall, "Heal all links");
  await sees(wall, "Healed, and no block is undone");

  await begin(firstTaskOf.team);
  await press(ann, "Take my last payment back");
  await sees(ann, "Give up");
  await sees(wall, "The longer chain wins.");
  await press(wall, "Pause the class");
  await sees(ann, "The teacher has paused the class.");
  await sees(wall, "(paused)");
  await press(wall, "Let the class go on");
  await sees(ann, "You are ahead, and can publish.");
  await press(ann, "Publish our chain");
  await sees(wall, "The team of {name} took the payment back");
  await begin(endTask);

  await begin(firstTaskOf.wallet);
  const ticket = fragmentOf({ code: teacher.code, name: "Ann", seed: "1".repeat(64) });
  await sees(await open(context, `${teacher.address}${ticket}&lang=${pseudoTag}`, "en"), "Go on as {name}?");
  await teacher.end();
  await sees(wall, "The teacher's program does not answer");
  // The menu would reload a page that cannot be loaded.
  await ann.locator(".language-menu").waitFor({ state: "detached" });
  await ann.clock.fastForward(10_000);
  await sees(ann, "new address");
  assert.deepEqual([...faults], []);
});

void test("a code of wide letters does not cut off the address on the wall", async (context) => {
  const teacher = await new Teacher().start();
  context.after(() => teacher.end());
  const { sees, faults } = new Inspector("W".repeat(teacher.code.length));
  const wall = await open(context, teacher.wall, pseudoTag, projector);
  const phones = await nodePhones(teacher, 2, (index) => ["Ben", "Cem"][index]);
  context.after(() => phones.forEach((phone) => phone.end()));
  await eventually(() => Promise.resolve(assert.ok(phones.every((phone) => phone.view().status))));
  await press(wall, "Start the class");
  // The program draws its code by chance, and has the address of this host.
  await wall.locator(".entrance code").evaluate((box, length) => box.replaceChildren("W".repeat(length)), teacher.code.length);
  for (const address of ["127.0.0.1:40503", "192.168.178.100:40503"]) {
    await wall.locator(".entrance bdi").evaluate((box, text) => box.replaceChildren(text), address);
    for (const width of [projector.width, 1024, 1280]) {
      await wall.setViewportSize({ width, height: Math.round((width * 9) / 16) });
      await sees(wall, wall.locator(".entrance"));
    }
  }
  assert.deepEqual([...faults], []);
});

void test("a school's pages show no English, and its wall keeps its secret through a change of language", async (context) => {
  const school = await new School().start();
  context.after(school.end);
  const page = await open(context, school.address, pseudoTag, projector);
  const make = async (password: string): Promise<void> => {
    await page.locator("[type=password]").fill(password);
    await press(page, "New class");
  };
  await make(school.password());
  const { sees, faults } = new Inspector(await page.innerText(".invitation .code"));
  await sees(page, page.locator("time"));
  await page.locator("[name=language]").selectOption("en");
  await page.getByText("Start the class").waitFor();
  await page.setViewportSize(smallPhone);
  await page.goto(`${school.address}#lang=${pseudoTag}`);
  await make("mistyped");
  await sees(page, page.getByRole("alert"));
  assert.deepEqual([...faults], []);
});

void test("each page has its own language, and names and amounts mean the same in all", async (context) => {
  const teacher = await new Teacher().start();
  context.after(() => teacher.end());
  const shows = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
  const ann = await open(context, `${teacher.address}#${teacher.code}`, "de-AT");
  await enter(ann, "Ann");
  await shows(ann, "Du bist dabei");
  const du = await open(context, `${teacher.address}#${teacher.code}&lang=en`, "de");
  await enter(du, "Du");
  await shows(du, "You are in");
  const wall = await open(context, teacher.wall, "es", projector);
  await teacher.ask({ kind: "start" });
  await pay(ann, 1);
  await shows(du, "1.00 from Ann");
  await pay(du, 0, "2.1250");
  await shows(ann, /^2,1250 von „Du“ \(\w{4}\)$/);

  const balance = wall.locator(".customer > input");
  await eventually(async () => assert.equal(await balance.inputValue(), "11,1250"));
  for (const typed of ["1,500", "1.500"]) {
    await balance.fill(typed);
    await balance.press("Enter");
    await wall.getByRole("alert").getByText(typed).waitFor();
    await pay(ann, 1, typed);
    await ann.getByRole("alert").waitFor();
  }
  await ann.locator("[name=language]").selectOption("zh");
  await shows(ann, /^11\.1250 BZT/);
  await balance.fill("1500,5");
  await balance.press("Enter");
  await shows(ann, /^1500\.50 BZT/);
  assert.deepEqual(await Promise.all([ann, du, wall].map((page) => page.getAttribute("html", "lang"))), ["zh", "en", "es"]);
  await wall.locator("nav button").nth(1).click();
  await wall.locator(".view.network[lang=en]").waitFor();
});
