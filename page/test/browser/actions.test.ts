// SPDX-License-Identifier: Apache-2.0
// What visitors do to a run.
import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import type { Altered, BlockNumber } from "#messages/run";
import { blockNames } from "../../src/branches";
import { chainTo, type Run } from "../../src/moment";
import { blockNumber, genesis } from "../../src/numbers";
import { alice, bob } from "../world";
import { eventually, visits } from "./visit";

const visit = visits();

/** The blocks that all have in the end. */
function mainChain(run: Run): BlockNumber[] {
  const tip = run.events.findLast((event) => event.kind === "tip");
  assert.ok(tip?.kind === "tip");
  return chainTo(run.blocks, tip.block);
}

visit("a payment is made and confirmed", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=5&at=1&participant=0");
  await page.getByRole("combobox", { name: "pay", exact: true }).selectOption("Bob");
  await page.getByRole("textbox", { name: "BZT", exact: true }).fill("1.2345");
  await visitor.begin(() => visitor.press("Pay"));
  await page.getByText("Alice pays Bob 1.2345 BZT").first().waitFor();

  const run = await visitor.goToEnd();
  const payment = run.payments.findIndex(
    ({ inputs, outputs }) =>
      inputs[0].owner === alice && outputs.some(({ owner, amount }) => owner === bob && amount === 123_450_000),
  );
  assert.ok(payment !== -1, "the payment is made");
  const chain = mainChain(run);
  const height = chain.findIndex((block) => run.blocks[block].payments.includes(payment));
  assert.ok(height > 0, "the payment is in a block");

  await visitor.press("Chain");
  await page.getByRole("searchbox").fill(run.payments[payment].id.slice(0, 12));
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Alice pays Bob 1.2345 BZT" }).waitFor();
  const confirmations = chain.length - height;
  await page.getByText(new RegExp(`^It is in block ${height}\\w? and has ${confirmations} confirmations? in the chain`)).waitFor();
});

/** When two participants follow blocks of which none builds on the other. */
function firstFork(run: Run): number {
  const tips = run.world.participants.map(() => genesis);
  const isOn = (block: BlockNumber, tip: BlockNumber): boolean => chainTo(run.blocks, tip).includes(block);
  const fork = run.events.find((event) => {
    if (event.kind !== "tip") return false;
    tips[event.who] = event.block;
    return Array.from(tips).some((tip) => !isOn(tip, event.block) && !isOn(event.block, tip));
  });
  assert.ok(fork, "two branches compete");
  return fork.at;
}

visit("a group that was cut off changes to the chain of the others when the network is healed", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&at=1&participant=0");
  await page.getByRole("combobox", { name: "Break something for" }).selectOption("a minute");
  await page.getByText("Cut off a group").click();
  for (const name of ["Alice", "Bob", "Grace", "Heidi"]) await page.getByRole("checkbox", { name }).check();
  await visitor.begin(() => visitor.press("Cut off 4 of 10"));
  await page.getByRole("heading", { name: "The network is cut in two" }).waitFor();

  const fork = firstFork(await visitor.run());
  await visitor.seek(fork + 1);
  await page.getByText("so there are two ledgers now").waitFor();
  await visitor.begin(() => visitor.press("Heal the network"));

  const run = await visitor.run();
  const chain = new Set(mainChain(run));
  const isStale = (block: BlockNumber): boolean => !chain.has(block);
  const last = run.events.findLast((event) => event.kind === "tip" && isStale(event.block));
  assert.ok(last?.kind === "tip" && last.at >= fork);
  await visitor.seek(last.at);
  await eventually(async () => {
    await page.keyboard.press("ArrowRight");
    assert.match(await page.locator(".story").innerText(), /That is a reorganisation/);
  });

  await visitor.goToEnd();
  await visitor.press("All participants");
  const tips = await page.locator(".participants tbody td:nth-child(3)").allInnerTexts();
  assert.equal(new Set(tips).size, 1);
  await visitor.press("Chain");
  const name = blockNames(run)[last.block];
  await page.getByRole("searchbox").fill(name);
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: `Block ${name} is stale` }).waitFor();
});

visit("altering a payment makes all later blocks invalid", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=5&view=chain&block=1");
  const run = await visitor.goToEnd();
  await page.getByRole("button", { name: /^Alter the payment/ }).first().click();
  const later = mainChain(run).length - 1;
  const payment = run.blocks[blockNumber(1)].payments[0];
  for (const [title, effort] of [
    ["Change the payment", "payment"],
    ["and the merkle root", "root"],
    ["and mine it again", "work"],
    ["and sign as its miner", "miner"],
  ]) {
    await page.getByRole("radio", { name: title }).check();
    const { outputs } = run.payments[payment];
    const amount = outputs[0].amount * 10;
    const request = { run: run.number, block: 1, payment, output: 0, amount, effort };
    const altered = await visitor.program.ask<Altered>("api/alter", request);
    await page.getByText(altered.conclusion).waitFor();
    assert.equal(await page.locator(".strip li.broken").count(), later);
    assert.ok(altered.blocks.every(({ isValid }) => !isValid));
  }
  await page.locator(".verdict").getByText("The owners of the coins have signed").waitFor();
});

visit("a forger is not told to mine again where the payer's signature fails", async ({ program }) => {
  const run = await program.simulate({ scenario: "classroom", settings: ["seed=5"], actions: [] });
  const [payment] = run.blocks[blockNumber(1)].payments;
  const conclusion = async (effort: string): Promise<string> =>
    (await program.ask<Altered>("api/alter", { run: run.number, block: 1, payment, output: 0, amount: 1, effort })).conclusion;
  assert.match(await conclusion("root"), /proves no work\. All \d blocks after it would have to be mined again/);
  assert.match(await conclusion("work"), /the miner has signed.*Bitcoin's miners do not sign their blocks\.$/);
  assert.match(await conclusion("miner"), /the payer has signed[^.]*\. No amount of mining helps\.$/);
});

visit("where no hash proves work, Alter says that this check is not made", async (visitor) => {
  for (const [choice, conclusion] of [
    ["classroom&set=network.proof_of_work=sampled", /^With real work the block would already fail/],
    ["signed", /the signers have voted for the old hash/],
  ] as const) {
    await visitor.page.goto("about:blank");
    await visitor.open(`#scenario=${choice}&view=alter&payment=0&effort=root`);
    await visitor.goToEnd();
    await visitor.page.getByText(conclusion).waitFor();
    assert.match(await visitor.page.locator(".checks li.soft").innerText(), /The hash proves the work: not checked/);
  }
});

visit("an action happens at the moment that is shown, also between two events of a run that plays", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&at=7&participant=1");
  await visitor.press("¼×");
  await visitor.press("Play");
  await eventually(async () => assert.ok((await visitor.time()) > 7.2));
  let shown = NaN;
  await visitor.begin(async () => {
    shown = await page.getByRole("button", { name: "Pay", exact: true }).evaluate((button: HTMLElement) => {
      const time = Number(document.querySelector("[role=slider]")?.getAttribute("aria-valuenow"));
      button.click();
      return time;
    });
  });
  await page.waitForURL(/do=pay/);
  assert.ok(Math.abs(Number(/do=pay:([\d.]+)/.exec(page.url())?.[1]) - shown) < 0.01);
});

visit("a payment at the end of a run waits for the miner that the page offers", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=workload.rounds=1&at=0&participant=0");
  await visitor.goToEnd();
  await visitor.begin(() => visitor.press("Pay"));
  const unconfirmed = await visitor.goToEnd();
  assert.equal(unconfirmed.events.filter((event) => event.kind === "held" && event.payment === unconfirmed.payments.length - 1).length, 9);
  await page.getByText("1 payment waits for a block. Somebody must mine.").waitFor();
  await visitor.begin(() => visitor.press("Let Alice mine"));
  assert.equal((await visitor.goToEnd()).result?.payments.pending, 0);
  assert.equal(await page.locator(".run-ending").count(), 0);
});

visit("Settings shows the run's values, and keeps what was typed if one value is wrong", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=majority&at=0");
  await visitor.press("Try an attack");
  await visitor.press("Settings");
  const field = (name: string): Locator => page.getByRole("textbox", { name, exact: true });
  const shown = ["participants", "network.proof_of_work", "attack.kind"].map((name) => field(name).getAttribute("placeholder"));
  assert.deepEqual(await Promise.all(shown), ["3", "sampled", "majority"]);
  await field("attack.confirmations").fill("2");
  await field("link.loss").fill("much");
  await visitor.press("Run it");
  assert.match(await page.getByRole("dialog").getByRole("alert").innerText(), /^link\.loss=much: /);
  visitor.forget("status of 400");
  await field("link.loss").fill("0.01");
  await visitor.begin(() => visitor.press("Run it"));
  await page.waitForURL(/set=attack.confirmations=2&set=link.loss=0.01/);
});
