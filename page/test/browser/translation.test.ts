// SPDX-License-Identifier: Apache-2.0
// The page while the browser translates it.
import assert from "node:assert/strict";
import { visits } from "./visit";

const visit = visits();

/** Runs in the page. As Chrome's translator does, it joins adjacent texts and puts a <font> in the place of each. */
function translate(): void {
  for (const parent of Array.from(document.querySelectorAll<HTMLElement>("#page *:not(font, option, textarea)"))) {
    if (!parent.translate) continue;
    parent.normalize();
    for (const text of Array.from(parent.childNodes)) {
      if (!(text instanceof Text)) continue;
      const font = document.createElement("font");
      font.append(text.data);
      text.replaceWith(font);
    }
  }
}

visit("a translated page says the same as one that is not, at each moment and in each view", async (visitor) => {
  const { page } = visitor;
  const walk = async (afterStep: () => void): Promise<(string | null)[]> => {
    const texts = [];
    for (const place of ["view=network", "view=network&participant=2", "view=chain"]) {
      await page.goto("about:blank");
      await visitor.open(`#scenario=classroom&set=seed=1&at=0&${place}`);
      await visitor.run();
      for (const key of ["r", "ArrowRight", "r", "r", "End", "Home"]) {
        await page.evaluate(afterStep);
        await page.keyboard.press(key);
        // The tree of blocks follows its scrolling a frame later.
        await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
        texts.push(await page.getByRole("main").textContent());
      }
    }
    return texts;
  };
  const plain = await walk(() => undefined);
  assert.deepEqual(await walk(translate), plain);
  assert.ok((await page.locator("main font").count()) > 0, "what has not changed stays translated");
});

visit("names and hashes are not translated", async (visitor) => {
  const { page } = visitor;
  const translated = async (): Promise<string> => {
    await page.evaluate(translate);
    return (await page.locator("main font").allTextContents()).join(" ");
  };
  await visitor.open("#scenario=classroom&set=seed=1&at=0");
  const run = await visitor.goToEnd();
  assert.match(await translated(), /payments waiting/);
  assert.doesNotMatch(await translated(), /Judy/);
  await visitor.press("Chain");
  const hashes = new RegExp(Array.from(run.blocks, ({ hash }) => hash.slice(0, 8)).join("|"));
  assert.match(await page.getByRole("main").innerText(), hashes);
  assert.doesNotMatch(await translated(), hashes);
});
