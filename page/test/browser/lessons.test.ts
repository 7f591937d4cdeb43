// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { lessons } from "../../src/lessons/lessons_list";
import { eventually, visits } from "./visit";

const visit = visits();

for (const { title, steps } of lessons) {
  visit(`the lesson “${title}” leads from its first step to its last`, async (visitor) => {
    const { page } = visitor;
    await visitor.open("#view=lessons");
    await visitor.press(`Begin “${title}”`);
    const card = page.getByRole("region", { name: `Lesson: ${title}` });
    for (const [index, { scene, question }] of steps.entries()) {
      await card.getByRole("heading", { name: `${title}, step ${index + 1} of ${steps.length}` }).waitFor();
      if (scene) {
        const button = card.getByRole("button", { name: scene.label });
        await button.waitFor();
        // The first click may begin another run.
        await button.click();
        await button.waitFor();
        const run = await visitor.run();
        await button.click();
        const at = scene.find(run)?.at ?? run.now;
        await eventually(async () => assert.equal(await visitor.time(), Number(at.toFixed(2))));
        await page.locator(`.view.${scene.view}`).waitFor();
      }
      await card.getByText(question).waitFor();
      await card.getByRole("button", { name: "Show the answer" }).click();
      assert.notEqual(await card.locator(".lesson-answer").innerText(), "");
      assert.doesNotMatch(await card.innerText(), /undefined|NaN|null/);
      await card.getByRole("button", { name: index < steps.length - 1 ? "Next" : "Finish" }).click();
    }
    await page.getByRole("heading", { name: "Six lessons of five minutes" }).waitFor();
    await eventually(async () => assert.equal(await card.count(), 0));
  });
}

visit(
  "on a phone the last lesson begins on the screen",
  async (visitor) => {
    const { title } = lessons[lessons.length - 1];
    await visitor.open("#view=lessons");
    await visitor.press(`Begin “${title}”`);
    const heading = visitor.page.getByRole("heading", { name: `${title}, step 1 of` });
    await eventually(async () => {
      const top = (await heading.boundingBox())?.y ?? -1;
      assert.ok(top >= 0 && top < 667, `its heading is at ${top}`);
    });
  },
  { viewport: { width: 375, height: 667 } },
);
