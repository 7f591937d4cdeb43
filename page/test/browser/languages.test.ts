// SPDX-License-Identifier: Apache-2.0
// The lessons in other languages. With PICTURES=FOLDER the tests leave screenshots.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { nameOf, others } from "../../src/lessons/world";
import { viewNames } from "../../src/view";
import { look } from "../lessons/screen";
import { stepNames } from "../lessons/script";
import type { Hands } from "../lessons/student";
import { cutOffIn, englishIn, pseudoTag, pseudoText } from "../pseudo_language";
import { rooms } from "./rooms";
import { button, mouse, still, studentAt } from "./student_at";
import { eventually, isSite, visits } from "./visit";

const visit = visits();

visit(
  "on a short phone in German, the race has no text below 10 px",
  async (visitor) => {
    const student = await studentAt(visitor, "#step=attack");
    await student.see();
    for (const name of ["Grace bezahlen", "Zum Schürfen gedrückt halten"]) {
      assert.deepEqual((await student.press(name)).hidden, []);
      const sizes = await visitor.page.locator(".task-picture :is(p, code, b)").evaluateAll((all) => all.map((each) => parseFloat(getComputedStyle(each).fontSize)));
      assert.ok(Math.min(...sizes) >= 10, sizes.join());
    }
    if (process.env.PICTURES) await visitor.page.screenshot({ path: `${process.env.PICTURES}/short-phone.png` });
  },
  { ...still, viewport: { width: 375, height: 600 }, locale: "de" },
);

/** Saved answers for the screens that a clicker does not reach. */
const rareAnswers = {
  bank: ["x", "999999"],
  twice: ["6,"],
  vote: ["9 4&twice=3,4"],
  nonce: ["8"],
  sides: ["9", "0", "90"],
  heal: ["2", "1&sides=990"],
  attack: ["10 1 1 200", "70 1 1 20", "70 1 1 20 published", "70 6 1 5 published", "10 1 1 20 published", "30 1 1 0 published", "30 1 1 2 abandoned"],
  report: [""],
};

/** Notes in `faults` what is English or cut off on each screen. Its `press` takes a key. */
function proofreader(page: Page, room: string, faults: string[]): Hands {
  const inspect = async (name: string): Promise<void> => {
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/pseudo-${room}-${name}.png` });
    faults.push(...(await englishIn(page, others.map(nameOf))).map((text) => `${name}: “${text}” is English`));
    const { hidden, choosable } = await page.evaluate(look);
    // A participant's name stands below its button. `hidden` has it if it leaves the picture.
    const cut = (await cutOffIn(page)).filter((text) => !choosable.includes(text));
    faults.push(...[...cut, ...hidden].map((text) => `${name}: “${text}” is cut off`));
  };
  return { ...mouse(page), press: (key) => page.keyboard.press(key), inspect };
}

for (const [room, options] of Object.entries(rooms)) {
  visit(
    `in the pseudo-language on a ${room}, no screen is English or cut off`,
    async (visitor) => {
      const { page } = visitor;
      const faults: string[] = [];
      const student = await studentAt(visitor, `#step=start&lang=${pseudoTag}`, proofreader(page, room, faults));
      await student.see();
      for (const name of stepNames) {
        let seen = await student.press("PageDown");
        assert.equal(seen.step, name);
        await button(page, pseudoText("Hint")).press("Enter");
        await student.see(({ text }) => text !== seen.text);
        await page.keyboard.press("Enter");
        while (!seen.isDone) seen = await student.press("PageDown");
      }
      for (const title of ["Why not a bank?", "What you did"]) assert.equal((await student.press("PageDown")).title, pseudoText(title));
      await page.locator("header select").selectOption("start");
      await student.see(({ options }) => options.includes(pseudoText("Go on")));
      for (const [name, answers] of Object.entries(rareAnswers)) {
        await page.goto(`${visitor.address}#step=${name}`);
        for (const answer of answers) {
          await page.evaluate((saved) => {
            localStorage.setItem("bezant-lessons", saved);
            dispatchEvent(new Event("storage"));
            return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
          }, `${name}=${answer}`);
          await student.see();
        }
      }
      assert.deepEqual(faults, []);
    },
    { ...options, ...still },
  );
}

visit(
  "the browser chooses the language, menu and link override it, and a saved amount stays the same",
  async (visitor) => {
    const { page, address } = visitor;
    const student = await studentAt(visitor, "#step=bank");
    assert.ok(!(await student.see()).isDone);
    assert.equal(await page.getByLabel("Betrag").inputValue(), "2,00");
    for (const ambiguous of ["1.500", "1,500"]) {
      await student.set("Betrag", ambiguous);
      assert.match((await student.see()).text, /wie 9,50/);
    }
    await student.set("Betrag", "1234,5");
    await student.see(({ isDone }) => isDone);
    await page.locator("header select").selectOption("🌐 Sprache");
    await page.getByLabel("Sprache").selectOption("English");
    await student.see(({ title }) => title === "Money without a bank");
    await studentAt(visitor, "#step=report");
    await student.see(({ picture }) => picture.includes("Forged 1,234.50"));
    await page.goto(`${address}#step=bank&lang=zh`);
    await student.see(({ picture }) => picture.includes("你"));
    await page.locator(".sheet input").fill("９。5");
    await page.goto(`${address}#step=report&lang=zh`);
    await student.see(({ picture }) => picture.includes("9.50"));
  },
  { ...still, locale: "de-AT" },
);

visit(
  "the laboratory says the same in every language, also after a lesson",
  async (visitor) => {
    const { page, address } = visitor;
    await (await studentAt(visitor, "#step=bank")).see();
    const english = await page.context().newPage();
    await english.goto(`${address}#step=start&lang=en`);
    for (const view of viewNames) {
      const link = `#scenario=classroom&set=seed=1&at=30&participant=2&view=${view}`;
      await Promise.all([visitor.open(link), english.goto(address + link)]);
      await eventually(async () => assert.equal(await page.locator("#page").innerText(), await english.locator("#page").innerText()));
    }
    assert.equal(await page.locator("html").getAttribute("lang"), "en");
    await visitor.press("Lessons");
    await page.getByLabel("Betrag").waitFor();
    await page.goto(`${address}#scenario=nowhere`);
    await page.getByRole("alert").getByText("nowhere").waitFor();
    visitor.forget("status of 4");
  },
  { ...still, locale: "de" },
);

visit(
  "a lesson's failure is in its language, and has no sentence for the laboratory",
  async (visitor) => {
    const { page, address } = visitor;
    const fails = async (what: string): Promise<void> => {
      await page.goto("about:blank");
      await page.goto(`${address}#step=hash&lang=${pseudoTag}`);
      await page.getByRole("alert").getByText(what).waitFor();
      assert.deepEqual([await englishIn(page, ["worker.js"]), await cutOffIn(page)], [[], []]);
    };
    // The simulator refuses a setting that it does not know.
    await page.addInitScript(() => {
      const { stringify } = JSON;
      JSON.stringify = (value: unknown) => stringify(value)?.replace("seed=1", "nonsense=1");
    });
    await fails(pseudoText("The simulator cannot run this step."));
    await page.route(/worker\.js|api\/start/, (route) => route.abort());
    await fails(isSite ? "worker.js" : pseudoText("The program does not answer."));
    visitor.forget("Failed to load resource");
  },
  rooms.phone,
);
