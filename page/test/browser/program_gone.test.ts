// SPDX-License-Identifier: Apache-2.0
// The page keeps its run, and says when the program is gone or new.
import assert from "node:assert/strict";
import { Program } from "./program";
import { eventually, isSite, visits } from "./visit";

const visit = isSite ? () => undefined : visits();

visit("a run that the program has given up for other pages comes back by itself", async (visitor) => {
  await visitor.open("#scenario=classroom&set=seed=3&at=7");
  const { number, result } = await visitor.run();
  await visitor.begin(() => visitor.program.ask(`api/cancel?run=${number}`, {}));
  assert.equal(await visitor.time(), 7);
  assert.equal(await visitor.digest(), result?.digest);
  await eventually(async () => assert.equal(await visitor.page.locator(".charts img").count(), result?.figures.length));
  assert.equal(await visitor.page.getByRole("alert").count(), 0);
  visitor.forget("status of 404");
});

visit("the page says that the program is gone, and then that it is new", async (visitor) => {
  const { page } = visitor;
  const first = await Program.start();
  visitor.address = first.address;
  await visitor.open("#scenario=classroom&set=seed=3&at=7").finally(first.end);
  await page.getByRole("alert").getByText("The program does not answer.").waitFor();
  const second = await Program.startAt(Number(new URL(first.address).port));
  try {
    await second.simulate({ scenario: "race", settings: [], actions: [] });
    await page.getByRole("alert").getByText("The program was started again.").waitFor();
    await Promise.all([page.waitForEvent("load"), visitor.press("Reload")]);
    await page.getByText("seed 3", { exact: true }).waitFor();
    assert.equal(await visitor.time(), 7);
    await page.goto("about:blank");
  } finally {
    await second.end();
  }
  visitor.forget("net::ERR_");
});

visit("going back to a run that cannot be loaded keeps its address, and no action is taken while a run loads", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=3&at=7&participant=1");
  let release = (): void => undefined;
  const held = new Promise<void>((done) => (release = done));
  await page.route(/api\/run\?page/, (route) => held.then(() => route.continue()), { times: 1 });
  await visitor.begin(async () => {
    await visitor.press("Pay");
    await eventually(async () => assert.ok(await page.getByRole("button", { name: "Crash Bob" }).isDisabled()));
    release();
  });
  await page.route(/api\/run\?page/, (route) => route.abort());
  await page.goBack();
  await page.getByRole("alert").waitFor();
  await page.locator(".panel").getByRole("button", { name: "All participants" }).click();
  assert.doesNotMatch(page.url(), /do=pay/);
  visitor.forget("net::ERR_");
});

visit("a page whose translation does not come is English throughout, and the language can be chosen again", async (visitor) => {
  const { page } = visitor;
  await page.route("**/languages/*", (route) => route.fulfill({ status: 404, json: { what: "gone" } }));
  await page.goto(`${visitor.address}#step=start&lang=de`);
  assert.equal(await page.getByLabel("Language").inputValue(), "en");
  assert.equal(await page.locator("html").getAttribute("lang"), "en");
  await page.unrouteAll();
  await page.getByLabel("Language").selectOption("de");
  await page.getByLabel("Sprache").waitFor();
  visitor.forget("status of 404");
});
