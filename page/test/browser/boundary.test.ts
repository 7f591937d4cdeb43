// SPDX-License-Identifier: Apache-2.0
// An error in one part of the page leaves the others as they are.
import assert from "node:assert/strict";
import { visits } from "./visit";

const visit = visits();

visit("a panel that fails says so, the others go on, and it can be tried again", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&view=chain&at=0");
  await visitor.run();
  const canvas = await page.evaluateHandle(() => Object.getOwnPropertyDescriptors(HTMLCanvasElement.prototype));
  await page.evaluate(() => {
    HTMLCanvasElement.prototype.getContext = () => {
      throw new Error("broken on purpose");
    };
  });
  await visitor.press("Network");
  assert.match(await page.getByRole("alert").innerText(), /^The network cannot be shown\s.*broken on purpose/s);
  await visitor.goToEnd();
  await page.getByRole("heading", { name: "All ten have the same ledger" }).waitFor();

  await canvas.evaluate((members) => void Object.defineProperties(HTMLCanvasElement.prototype, members));
  await visitor.press("Try again");
  await page.getByRole("img", { name: /^Network of 10 participants/ }).waitFor();
  assert.equal(await page.getByRole("alert").count(), 0);
  visitor.forget("broken on purpose");
});

visit("a view or a window that fails leaves the way to the others", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&at=0");
  await page.evaluate(() => {
    const create = document.createElement.bind(document);
    document.createElement = (tag: string) => {
      if (tag === "input" || tag === "textarea") throw new Error("broken on purpose");
      return create(tag);
    };
  });
  await visitor.press("By hand");
  await page.getByRole("heading", { name: "This view cannot be shown" }).waitFor();
  await visitor.press("Try an attack");
  await page.getByRole("heading", { name: "This window cannot be shown" }).waitFor();
  await visitor.press("Close");
  await visitor.press("Network");
  await page.getByRole("img", { name: /^Network of 10 participants/ }).waitFor();
  assert.equal(await page.getByRole("alert").count(), 0);
  visitor.forget("broken on purpose");
});
