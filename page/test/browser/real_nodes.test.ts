// SPDX-License-Identifier: Apache-2.0
// The page of real nodes, each a process of this machine.
import assert from "node:assert/strict";
import type { Part } from "#messages/run";
import { paymentNumber } from "../../src/numbers";
import { eventually, visits } from "./visit";

const visit = visits("up", "--rounds", "1", "--set", "mining.hash_rate=10000");
const amount = 123_000_000;

visit("a payment between real nodes is made and confirmed", async (visitor) => {
  const { page, program } = visitor;
  await visitor.open();
  await page.getByRole("heading", { name: "The rounds are over" }).waitFor();
  await visitor.choose("Carol");
  await page.getByRole("combobox", { name: "pay", exact: true }).selectOption("Frank");
  await page.getByRole("textbox", { name: "BZT", exact: true }).fill("1.23");
  await visitor.press("Pay");
  await eventually(async () => {
    const { payments, blocks } = await program.ask<Part>("api/run?run=1");
    const payment = payments.findIndex(({ outputs }) => outputs.some((coin) => coin.amount === amount));
    assert.ok(blocks.some((one) => one.payments.includes(paymentNumber(payment))), "the payment is in a block");
    // Further blocks may be found before the nodes stop mining.
    const name = new RegExp(`^All agree on block ${Math.max(...blocks.map(({ height }) => height))}[a-z]?$`);
    assert.ok(await page.getByRole("heading", { name }).isVisible(), name.source);
  });
});

visit("a link to a lesson orders nothing from real nodes", async (visitor) => {
  const orders: string[] = [];
  visitor.page.on("request", (request) => orders.push(request.postData() ?? ""));
  await visitor.open("#step=pay");
  assert.doesNotMatch(orders.join(), /"kind"/);
});
