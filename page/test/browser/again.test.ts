// SPDX-License-Identifier: Apache-2.0
// Going back in a run, and showing it again.
import assert from "node:assert/strict";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { isConsequence } from "../../src/moment";
import { participantNumber } from "../../src/numbers";
import { nativeDigest, scratchFolder } from "./program";
import { eventually, visits, type Visitor } from "./visit";

const visit = visits();

const participants = ({ page }: Visitor): Promise<string> => page.locator(".participants table").innerText();

visit("steps lead back and forth, and a run that starts again has the same digest", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=3&at=0");
  const run = await visitor.goToEnd();
  const atEnd = await participants(visitor);
  const steps = 40;
  for (let step = 0; step < steps; step += 1) await page.keyboard.press("ArrowLeft");
  const { at } = run.events.filter((event) => !isConsequence(event)).at(-steps - 1) ?? { at: NaN };
  await eventually(async () => assert.equal(await visitor.time(), Number(at.toFixed(2))));
  assert.notEqual(await participants(visitor), atEnd);
  for (let step = 0; step < steps; step += 1) await page.keyboard.press("ArrowRight");
  await eventually(async () => assert.equal(await participants(visitor), atEnd));

  await visitor.seek(run.now / 2);
  assert.ok(Math.abs((await visitor.time()) - run.now / 2) < run.now / 100);
  assert.notEqual(await participants(visitor), atEnd);

  const digest = await visitor.digest();
  assert.equal(digest, run.result?.digest);
  await page.reload();
  await page.getByRole("slider", { name: "Time" }).waitFor();
  assert.notEqual((await visitor.run()).number, run.number);
  assert.equal(await visitor.digest(), digest);
});

visit("a link restores scenario, seed, settings, actions, moment and view", async (visitor) => {
  const { page } = visitor;
  const choice = "scenario=classroom&set=seed=7&set=participants=12&set=topology=ring&do=mine:1.5:3";
  const fragment = `#${choice}&view=chain&at=9.25&participant=11`;
  await visitor.open(fragment);
  await page.getByText("seed 7", { exact: true }).waitFor();
  assert.equal(await visitor.time(), 9.25);
  assert.equal(await page.locator("nav [aria-current]").innerText(), "Chain");
  const { world, events } = await visitor.run();
  assert.deepEqual([world.scenario, world.seed, world.participants.length], ["classroom", 7, 12]);
  assert.ok(events.some((event) => event.kind === "mined" && event.who === 3));
  const last = world.participants[participantNumber(11)];
  await page.getByRole("heading", { name: new RegExp(`^${last.name} has`) }).waitFor();

  // What the visitor does next is in the address, too.
  await visitor.press("Network");
  await visitor.seek(20);
  const time = await visitor.time();
  await page.waitForURL((url) => {
    const values = new URLSearchParams(url.hash.slice(1));
    return Math.abs(Number(values.get("at")) - time) < 0.01 && !values.has("view");
  });
  const shown = (): Promise<string[]> => page.locator(".story, .facts").allInnerTexts();
  const before = await shown();
  const link = page.url();
  await page.goto("about:blank");
  await page.goto(link);
  await eventually(async () => assert.deepEqual(await shown(), before));
});

visit("back and forward lead through runs and views, each at the moment at which it was left", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&at=5");
  await visitor.press("Chain");
  await visitor.press("Try an attack");
  await visitor.begin(() => visitor.press("Run it"));
  await page.getByText("classroom, attack: double-spend").waitFor();
  await visitor.begin(async () => void (await page.goBack()));
  await page.getByText("classroom", { exact: true }).waitFor();
  assert.deepEqual([await visitor.time(), await page.locator("nav [aria-current]").innerText()], [5, "Chain"]);
  await page.goBack();
  await page.locator(".view.network").waitFor();
  await page.goForward();
  await page.locator(".view.chain").waitFor();
  await page.goForward();
  await page.getByText("classroom, attack: double-spend").waitFor();
});

visit("the scenario that Figures names can be saved, and repeats the run", async (visitor) => {
  await visitor.open("#scenario=classroom&set=seed=4&do=pay:2.5:1:2:100000000&do=restart:9:3&do=crash:4:3");
  const digest = await visitor.digest();
  const file = join(scratchFolder(), "scenario.toml");
  copyFileSync((await visitor.save("Save scenario.toml")).path, file);
  assert.equal(nativeDigest({ scenario: file, settings: [], actions: [] }), digest);
});
