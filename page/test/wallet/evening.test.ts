// SPDX-License-Identifier: Apache-2.0
// Generated evenings at the bar, and the faults that they have found.
import assert from "node:assert/strict";
import { test } from "node:test";
import { post } from "../../src/wallet/worker/post";
import { randomOf } from "../random";
import { cents, Evening, sum, type Phone } from "./evening";
import { kindAt, kinds, refusal } from "./front";

void test("an evening at the bar", async (context) => {
  const evening = new Evening();
  context.after(() => evening.founder.end());
  await evening.found(context);
  const [first, second, mia, ben] = evening.phones;

  for (const seed of [1, 2, 3]) {
    await context.test(`no view says more than the blocks, with the seed ${seed}`, async () => {
      const random = randomOf(seed);
      for (let step = 0; step < 60; step += 1) {
        await evening.step(random);
        if (step === 30) await evening.crashNode();
        await evening.check();
      }
      await evening.settle();
      await evening.check();
      for (const phone of evening.phones) {
        const { balance, club } = phone.view();
        assert.equal(cents(club?.former?.holds ?? balance.own), evening.heldBy(phone));
        evening.move(phone);
      }
      await evening.settle();
      for (const phone of evening.phones) if (phone.view().club?.former) assert.equal(evening.heldBy(phone), 0);
    });
  }
  assert.ok([first, second, mia, ben].some((phone) => phone.view().club?.former), "the evenings replace no card");

  const present = (role: string): Phone[] => evening.phones.filter((phone) => phone.view().club?.role === role);
  await context.test("a refund hangs while the other phone hands in the takings", async () => {
    const [[one, other], [guest]] = [present("bar"), present("member")];
    evening.buy(guest);
    await evening.settle();
    const before = one.view().till;
    evening.refund(one, before.sales[0]);
    const shown = (): unknown[] => [one.view().till.sales[0].refund, one.view().till.sales[0].canRefund, sum([one.view().till.today.sum, one.view().till.yesterday.sum])];
    const total = sum([before.today.sum, before.yesterday.sum]);
    assert.deepEqual(shown(), ["not_sent", false, total]);
    evening.handIn(other);
    await evening.settle([other]);
    await evening.settle();
    assert.deepEqual(shown(), ["failed", true, total]);
    assert.equal(one.view().failures.at(-1)?.id, one.made.at(-1));
    evening.buy(guest);
    await evening.settle();
    evening.refund(one, before.sales[0]);
    await evening.settle();
    assert.equal(other.view().till.sales[1].refund, "final");
  });

  await context.test("a refund that the other phone has made is no failure", async () => {
    const [[one, other], [guest]] = [present("bar"), present("member")];
    evening.buy(guest);
    await evening.settle();
    const { till, failures } = one.view();
    evening.refund(one, till.sales[0]);
    evening.handIn(other); // or both phones would sign the same payment
    evening.buy(guest);
    await evening.settle([other, guest]);
    evening.refund(other, till.sales[0]);
    await evening.settle([other]);
    await evening.settle();
    assert.equal(one.view().history.find(({ id }) => id === one.made.at(-1))?.state, "failed");
    assert.deepEqual(one.view().failures, failures);
  });

  await context.test("an abandoned refund is not called failed while a server can confirm it", async () => {
    const [[one], [guest]] = [present("bar"), present("member")];
    evening.buy(guest);
    await evening.settle();
    evening.refund(one, one.view().till.sales[0]);
    const kept: Parameters<typeof post>[0][] = [];
    await one.sync(async (request) => (kinds[Buffer.from(request.body, "hex")[kindAt]] === "submit" ? (kept.push(request), refusal("fee_too_low")) : post(request)));
    one.module.ask("abandon", { id: one.made.at(-1) });
    assert.deepEqual([one.view().till.sales[0].refund, one.view().history[0].state], ["abandoned", "abandoned"]);
    await post(kept[0]);
    await evening.readChain();
    await evening.settle();
    assert.equal(one.view().till.sales[0].refund, "final");
  });

  await context.test("no card is paid by an old register", async () => {
    const [payer, payee] = present("member");
    evening.buy(payee);
    await evening.settle([payee]);
    const isForRegister = ({ number }: { number: number }): boolean => number >= 2 ** 40;
    await payer.sync(async (request) => (isForRegister(request) ? "silence" : post(request)));
    assert.throws(() => payer.pay({ address: payee.address(), amount: "1" }), /does not tell the club's payments/);
    payer.pay({ address: payer.view().club?.treasurer, amount: "1" });
    await payer.sync(async (request) => (isForRegister(request) ? "silence" : post(request)));
    evening.buy(payer);
    await evening.settle();
  });

  await context.test("nobody pays a replaced card, and its move has a name", async () => {
    const [payer, payee] = present("member");
    const request = payee.module.ask("receive", { amount: "1", key: "1" });
    await evening.replace(payee);
    await evening.settle();
    for (const address of [request.address, payee.address()]) assert.throws(() => payer.pay({ address, amount: "1" }), /card is lost or replaced/);
    evening.move(payee);
    await evening.settle();
    assert.deepEqual([payee, evening.phones.at(-1)].map((phone) => phone?.view().history[0].purpose), ["move", "move"]);
  });
});
