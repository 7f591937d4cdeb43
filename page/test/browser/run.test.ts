// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import type { PaymentNumber } from "#messages/run";
import { blockNames } from "../../src/branches";
import type { Run } from "../../src/moment";
import { finalChainOf } from "../../src/standings";
import { eventually, visits, type Visitor } from "./visit";

const visit = visits();

/** "1,234.5 BZT" in the smallest unit. */
function unitsOf(text: string): number {
  const [whole, decimals] = text.replace(/,| BZT/g, "").split(".");
  return Number(whole) * 100_000_000 + Number(decimals.padEnd(8, "0"));
}

/** Balance, tip and waiting payments of each participant, as their cards show them. */
async function shownParticipants(visitor: Visitor, run: Run): Promise<unknown[]> {
  const shown: unknown[] = [];
  for (const { name } of run.world.participants) {
    await visitor.choose(name);
    const [balance, tip, waiting] = await visitor.page.locator(".facts dd").allInnerTexts();
    shown.push({ balance: unitsOf(balance), tip, waiting });
    await visitor.press("All participants");
  }
  return shown;
}

visit("the run plays to its end, where all that is shown equals what the program says", async (visitor) => {
  const { page } = visitor;
  await visitor.open();
  await visitor.press("20×");
  const run = await visitor.run();
  await eventually(async () => assert.equal(await visitor.time(), Number(run.now.toFixed(2))));
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();

  const { result } = run;
  assert.ok(result);
  const expected = result.balances.map((balance) => ({ balance, tip: blockNames(run)[Array.from(finalChainOf(run))[0]], waiting: "0" }));
  assert.deepEqual(await shownParticipants(visitor, run), expected);

  await visitor.press("Figures");
  const { blocks, payments } = result;
  const rows = await page.locator("aside tbody tr").allInnerTexts();
  const counts = [blocks.mined, blocks.mainChain, blocks.stale, payments.created, payments.confirmed];
  assert.deepEqual(
    rows.map((row) => parseInt(row.split("\t")[1])),
    [...counts, payments.rejected, payments.pending],
  );

  await visitor.press("Chain");
  for (const block of run.blocks) {
    if (block.previous === null) continue;
    await page.getByRole("searchbox").fill(block.hash);
    await page.keyboard.press("Enter");
    await page.locator(`code[title="${block.hash}"]`).first().waitFor();
    const amounts = await page.locator("ul.payments li > span").allInnerTexts();
    assert.deepEqual(
      amounts.map((amount) => unitsOf(amount)),
      block.payments.map((payment) => paidToOthers(run, payment)),
    );
  }
});

function paidToOthers(run: Run, payment: PaymentNumber): number {
  const { inputs, outputs } = run.payments[payment];
  return outputs.reduce((sum, { owner, amount }) => (owner === inputs[0].owner ? sum : sum + amount), 0);
}
