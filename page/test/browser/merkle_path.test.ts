// SPDX-License-Identifier: Apache-2.0
// A payment's path to the merkle root. Node's own cryptography says what must be shown.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { blockNumber } from "../../src/numbers";
import { visits } from "./visit";

const visit = visits();
const sha256 = (bytes: Buffer): Buffer => createHash("sha256").update(bytes).digest();
const parentOf = (pair: string[]): string =>
  sha256(sha256(Buffer.concat(pair.map((hash) => Buffer.from(hash, "hex").reverse())))).reverse().toString("hex");

visit("each pair that is drawn hashes to the box above it, up to the block's merkle root", async (visitor) => {
  const { page } = visitor;
  await page.setViewportSize({ width: 360, height: 740 });
  await visitor.open("#scenario=classroom&set=seed=5&view=chain&block=1");
  const { payments, merkleRoot } = (await visitor.goToEnd()).blocks[blockNumber(1)];
  assert.ok(payments.length > 2);
  for (const [index] of payments.entries()) {
    await page.locator(".payments li button:first-child").nth(index).click();
    await page.getByText("Proof that it is in block 1").click();
    await page.locator(".merkle-path").getByText("this payment").waitFor();
    let above = merkleRoot;
    for (const row of (await page.locator(".merkle-path li").all()).slice(1)) {
      const pair = await Promise.all((await row.locator("code").all()).map(async (code) => (await code.getAttribute("title")) ?? ""));
      assert.equal(parentOf(pair), above);
      above = (await row.locator(".path-own code").getAttribute("title")) ?? "";
    }
    assert.equal(await page.locator(".path-root code").getAttribute("title"), merkleRoot);
    assert.ok(await page.locator(".merkle-path").evaluate((box) => box.scrollWidth <= box.clientWidth));
    await visitor.press("Show block 1");
  }
});
