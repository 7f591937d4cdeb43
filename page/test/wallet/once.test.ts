// SPDX-License-Identifier: Apache-2.0
// Whatever the owner does with tabs and buttons, an order is paid once; and nothing is sent that is not stored.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { eventually } from "../browser/visit";
import { honestly, silence } from "./front";
import { holdStore, less, type ChromiumPhone } from "./phone";
import { setUp } from "./setting";

/** Both tabs read the same revision, and sign, before either can store. */
async function payAtOnce(tabs: ChromiumPhone[]): Promise<void> {
  await tabs[0].page.evaluate(holdStore);
  for (const tab of tabs) await tab.press("Pay ");
  await tabs[0].page.evaluate("release()");
}

void test("an order is paid once", async (context) => {
  const { front, phone, member, bill } = await setUp(context);
  const mia = await member("once");
  const other = await phone("once-tab", mia);
  const paid: string[] = [];
  const expectPaid = async (count: number, ...amounts: string[]): Promise<void> => {
    paid.push(...amounts);
    for (const tab of [mia, other]) {
      await tab.open(front.url + "/");
      await tab.seesBalance(less("25", ...paid));
      await eventually(async () => assert.equal((await tab.text()).match(/−[\d.]+\s+today/g)?.length, count));
    }
    assert.equal(front.submitted.size, count);
  };

  await context.test("by a double tap", async () => {
    await mia.open(await bill("amount=1&note=Tap"));
    const fee = await mia.readFee();
    await mia.press("Pay 1.00", 2);
    await mia.sees(/^Paid/);
    await expectPaid(1, "1", fee);
  });

  const link = await bill("amount=2&note=Tabs");
  await context.test("in two tabs", async () => {
    for (const tab of [mia, other]) await tab.open(link);
    const [fee] = await Promise.all([mia.readFee(), other.readFee()]);
    await payAtOnce([mia, other]);
    const titles = await Promise.all([mia, other].map((tab) => tab.sees(/^(Paid|Pay again)/)));
    assert.deepEqual(titles.flat().sort(), ["Paid", "Pay again"]);
    await expectPaid(2, "2", fee);
  });

  await context.test("if its link is opened again, unless the owner wants it twice", async () => {
    await mia.page.goto(link);
    await mia.sees(/^Pay again.*Nothing was paid now/s, "already");
    await mia.press("Pay the same once more");
    await mia.sees(/You have paid this amount to this address before/);
    const fee = await mia.readFee();
    await mia.press("Pay 2.00");
    await mia.sees(/^Paid/);
    await expectPaid(3, "2", fee);
  });

  await context.test("after a reload while the payment is on its way to the server", async () => {
    await mia.open(await bill("amount=3&note=Reload"));
    const fee = await mia.readFee();
    front.conduct = (kind, honest) => (kind === "submit" ? silence : honest());
    await other.open("about:blank");
    await mia.press("Pay 3.00");
    await eventually(() => Promise.resolve(assert.equal(front.submitted.size, 4)));
    front.conduct = honestly;
    await mia.page.reload();
    await mia.sees(/^Already paid/);
    await expectPaid(4, "3", fee);
  });

  await context.test("after a reload before it was stored", async () => {
    await mia.open(await bill("amount=4&note=Early"));
    await mia.readFee();
    await other.page.evaluate(holdStore);
    await mia.press("Pay 4.00");
    await mia.page.reload();
    await other.page.evaluate("release()");
    const fee = await mia.readFee();
    await mia.press("Pay 4.00");
    await mia.sees(/^Paid/);
    await expectPaid(5, "4", fee);
  });

  await context.test("and different orders of two tabs are both paid, also if the server is slow to take the first", async () => {
    await mia.open(await bill("amount=0.5&note=One"));
    await other.open(await bill("amount=0.25&note=Other"));
    const fees = await Promise.all([mia.readFee(), other.readFee()]);
    front.conduct = (kind, honest) => (kind === "submit" ? sleep(2000).then(() => honest()) : honest());
    await payAtOnce([mia, other]);
    for (const tab of [mia, other]) await tab.sees(/^Paid/);
    front.conduct = honestly;
    await expectPaid(7, "0.5", "0.25", ...fees);
  });

  await context.test("but a standing code each time that it is scanned, and not by a reload", async () => {
    const code = await bill("kind=standing&amount=2.5&note=Beer");
    for (const count of [8, 9]) {
      await mia.open(code);
      const fee = await mia.readFee();
      if (count === 9) await mia.sees(/^Check this payment.*before, today/s, "second-beer");
      await mia.press("Pay 2.50");
      await mia.sees(/^Paid/);
      await mia.page.reload();
      await mia.sees(/^Already paid/);
      await expectPaid(count, "2.5", fee);
    }
  });
});

void test("a wallet that cannot store says so, and does not pay", async (context) => {
  const { front, invitation, phone, member, bill } = await setUp(context);
  const mia = await member("full");
  await mia.open(await bill("amount=1"));
  await mia.readFee();
  const [worker] = mia.page.workers();
  await worker.evaluate(() => {
    IDBObjectStore.prototype.put = function (this: IDBObjectStore): IDBRequest<IDBValidKey> {
      Object.defineProperty(this.transaction, "error", { value: new DOMException("", "QuotaExceededError") });
      this.transaction.abort();
      return {} as IDBRequest<IDBValidKey>;
    };
  });
  await mia.press("Pay 1.00");
  await mia.sees(/storage is full, so the wallet cannot save or pay/, "refused");
  await mia.press("Close");
  await mia.seesBalance("25.00");
  await mia.sees(/storage is full.*[3-9] confirmations|storage is full.*\d\d confirmations/s, "home");
  assert.equal(front.submitted.size, 0);

  const ben = await phone("no-storage");
  await ben.page.route("**/worker.js*", async (route) => {
    const script = await (await fetch(route.request().url())).text();
    await route.fulfill({ contentType: "text/javascript", body: `indexedDB.open = () => { throw new DOMException("", "SecurityError"); };${script}` });
  });
  await ben.open(invitation);
  await ben.sees(/The browser refuses storage/, "start");
});
