// SPDX-License-Identifier: Apache-2.0
// Each step of each lesson, on a projector and on a phone. With PICTURES=FOLDER it leaves a screenshot of each.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { lessons } from "../../src/lessons/lessons_list";
import type { ViewName } from "../../src/view";
import { rooms } from "./rooms";
import { eventually, visits, type Visitor } from "./visit";

const visit = visits();

/** What a step speaks of, and so must be seen whole. */
const subjects: Partial<Record<ViewName, string>> = {
  network: ".layers, .legend",
  chain: ".chain-picture, .chain-side > .card:first-of-type h2, .tree-block.secret, .tree-block[aria-pressed=true], .tree-block:has(.mark)",
  alter: ".forged-amount input, .verdict, .strip li:first-child dl",
  mining: ".miner, .attempts, .own-nonce button",
  difficulty: ".estimates",
  hash: "textarea, .whole-hash",
  signature: ".fields, .verdict",
  figures: "aside section > h2, aside section b",
  compare: ".outcome, .many-seeds tbody tr:first-child",
};

/** Those of these elements that are missing, or not whole on the screen, or that hide a part of their content. */
function hiddenOf(page: Page, selector: string): Promise<string[]> {
  return page.evaluate((all) => {
    const elements = Array.from(document.querySelectorAll(all));
    const isCut = (element: Element): boolean => {
      const box = element.getBoundingClientRect();
      for (let outer = element.parentElement; outer; outer = outer.parentElement) {
        const edge = outer === document.documentElement ? new DOMRect(0, 0, innerWidth, innerHeight) : outer.getBoundingClientRect();
        const clips = outer === document.documentElement || getComputedStyle(outer).overflow !== "visible";
        const isOut = box.left < edge.left - 1 || box.right > edge.right + 1 || box.top < edge.top - 1 || box.bottom > edge.bottom + 1;
        if (clips && isOut) return true;
      }
      return element.matches(".lesson-text") && element.scrollHeight > element.clientHeight + 1;
    };
    return elements.length === 0 ? [all] : elements.filter(isCut).map((element) => element.className || element.tagName);
  }, selector);
}

const settled = ({ page }: Visitor): Promise<void> => eventually(async () => assert.equal(await page.locator("[aria-busy=true]").count(), 0));

for (const [room, options] of Object.entries(rooms)) {
  lessons.forEach(({ title, steps }, number) =>
    visit(
      `on a ${room}, a clicker leads through “${title}”, and text, buttons and picture are seen together`,
      async (visitor) => {
        const { page } = visitor;
        await visitor.open("#view=lessons&at=0");
        await visitor.press(`Begin “${title}”`);
        const card = page.getByRole("region", { name: `Lesson: ${title}` });
        const hidden: string[] = [];
        for (const [index, { find, view }] of steps.entries()) {
          await card.getByRole("heading", { name: `${title}, step ${index + 1} of ${steps.length}` }).waitFor();
          await settled(visitor);
          await page.locator(`.view.${view}`).locator(subjects[view] ?? "").first().waitFor();
          await settled(visitor);
          const scene = find(await visitor.run());
          assert.ok(scene, `the run of step ${index + 1} has its scene`);
          assert.equal(await visitor.time(), Number(scene.at.toFixed(2)));
          assert.ok((await card.innerText()).includes(scene.facts ?? ""));
          const seen = `.lesson-text, .lesson-card button, .controls, ${(subjects[view] ?? "").replace(/(^|, )/g, "$1.view ")}`;
          hidden.push(...(await hiddenOf(page, seen)).map((what) => `step ${index + 1}: ${what}`));
          if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${room}-${number + 1}.${index + 1}.png` });
          await page.keyboard.press("b");
          await card.locator(".lesson-answer").getByText(scene.answer ?? "").waitFor();
          hidden.push(...(await hiddenOf(page, seen)).map((what) => `answer ${index + 1}: ${what}`));
          await page.keyboard.press("PageDown");
        }
        await page.getByRole("heading", { name: "Six lessons of five minutes" }).waitFor();
        assert.deepEqual(hidden, []);
      },
      options,
    ),
  );
}

visit("a link restores the lesson and its step, and back and forward turn the steps", async (visitor) => {
  const { page } = visitor;
  const step = (number: number): Promise<void> => page.getByRole("heading", { name: `A fork, step ${number} of` }).waitFor();
  await visitor.open("#lesson=3.2");
  await page.getByRole("heading", { name: /^Block 1\w is stale$/ }).waitFor();
  const time = await visitor.time();
  await page.keyboard.press("Home");
  await eventually(async () => assert.doesNotMatch(await page.locator(".lesson-text").innerText(), /is stale/));
  await visitor.press("Show who has won");
  await page.locator(".lesson-text").getByText("is stale").waitFor();
  await visitor.begin(() => visitor.press("Next"));
  await step(3);
  await settled(visitor);
  assert.equal(await page.locator(":focus").innerText(), "Next");
  await visitor.press("Show the answer");
  assert.equal(await page.locator(":focus").innerText(), "Answer");
  const [link, later] = [page.url(), await visitor.time()];
  await page.goBack();
  await step(2);
  assert.equal(await visitor.time(), time);
  await page.goForward();
  await step(3);
  await page.goto("about:blank");
  await page.goto(link);
  await step(3);
  assert.equal(await visitor.time(), later);
});

visit("a lesson keeps the names of the class, and says nothing of its own run beside another", async (visitor) => {
  const { page } = visitor;
  await visitor.open();
  await visitor.drop({ "class.txt": Array.from({ length: 12 }, (_, index) => `Pupil${"ABCDEFGHIJKL"[index]}`).join("\n") });
  await visitor.begin(() => visitor.press("Run it"));
  await visitor.press("Lessons");
  await visitor.press("Begin “A payment”");
  const card = page.locator(".lesson-card");
  await card.getByText(/Pupil\w pays Pupil\w/).waitFor();
  await visitor.begin(() => visitor.press(/^Crash Pupil/));
  await card.getByRole("button", { name: "Back to the lesson's run" }).waitFor();
  assert.doesNotMatch(await card.innerText(), /Pupil/);
  await visitor.begin(() => visitor.press("Back to the lesson's run"));
  await card.getByText(/Pupil\w pays Pupil\w/).waitFor();
});
