// SPDX-License-Identifier: Apache-2.0
// A student takes the whole path from the single file, in each browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Program } from "../browser/program";
import { writeSite } from "../browser/site";
import { visits } from "../browser/visit";
import { fixChance, look, operate } from "../lessons/screen";
import { takePath } from "../lessons/script";
import { type Hands, Student } from "../lessons/student";
import { type Browser, browsers } from "./browsers";

const file = pathToFileURL(writeSite("bezant.html")).href;

const handsIn = (browser: Pick<Browser, "evaluate">): Hands => ({
  look: () => browser.evaluate(look),
  press: (name) => browser.evaluate(operate, { name }),
  set: (name, value) => browser.evaluate(operate, { name, value }),
});

visits()(
  "in Chromium, a student takes the lessons from the single file",
  async (visitor) => {
    const { page, program } = visitor;
    await page.goto((visitor.address = file));
    await page.evaluate(fixChance);
    const hands: Hands = { look: () => page.evaluate(look), press: (name) => page.evaluate(operate, { name }), set: (name, value) => page.evaluate(operate, { name, value }) };
    await takePath(new Student(hands, program, 5, true));
  },
  { offline: true, reducedMotion: "reduce" },
);

for (const { name, start } of browsers) {
  void test(`in ${name}, a student takes the lessons from the single file`, async (context) => {
    const [browser, program] = [await start(), await Program.start()];
    context.after(() => Promise.all([browser.end(), program.end()]));
    await browser.resize(1280, 720);
    await browser.open(file);
    await browser.evaluate(fixChance);
    // Playing every scene would take a minute.
    await browser.evaluate(() => {
      const real = matchMedia.bind(window);
      window.matchMedia = (query) => real(query.includes("reduced-motion") ? "all" : query);
    });
    const { PICTURES } = process.env;
    const inspect = PICTURES ? (screen: string) => browser.screenshot(`${PICTURES}/${name}-${screen}.png`) : undefined;
    await takePath(new Student({ ...handsIn(browser), inspect }, program, 6, false));
    assert.deepEqual(browser.errors, []);
  });
}
