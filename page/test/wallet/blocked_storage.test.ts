// SPDX-License-Identifier: Apache-2.0
// All pages of a wallet share one store, so a transaction that does not end blocks them all.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../browser/visit";
import { otherHost } from "../class/other_host";
import { Founder } from "./founder";
import { holdStore, less, webKitPhone } from "./phone";
import { setUp } from "./setting";

/** Runs in the page. Each event lets the wallet read its record, so it is within a transaction most of the time. */
function keepStoreBusy(): void {
  for (let count = 0; count < 2000; count += 1) dispatchEvent(new Event("online"));
}

/** Runs in the page. Only a page that comes back from the cache sees `pageshow` again. */
function noteComingBack(): void {
  Object.assign(window, { isOldPage: true });
  addEventListener("pageshow", () => sessionStorage.setItem("cached", document.body.innerText));
}

void test("in WebKitGTK a page that is left within a transaction does not block the next", async (context) => {
  const founder = await Founder.start(otherHost()?.host ?? "127.0.0.1");
  context.after(founder.end);
  const mia = await webKitPhone(context, "left");
  const stores = async (note: string): Promise<void> => {
    await mia.press("Receive");
    await mia.type("Note", note);
    await mia.press("Show the code");
    await mia.sees(/Scan to pay/);
    await mia.press("Close");
    await mia.seesBalance("0.00");
  };
  await mia.join(founder.invitation);
  await stores("First");
  for (let round = 0; round < 10; round += 1) {
    await mia.tab.evaluate(keepStoreBusy);
    await mia.open(founder.invitation);
    await stores(`Round ${round}`);
  }

  await mia.tab.evaluate(noteComingBack);
  await mia.tab.evaluate(keepStoreBusy);
  await mia.tab.open(`${founder.server}/?another`);
  await mia.tab.evaluate(() => void setTimeout(() => history.back()));
  await eventually(async () => assert.ok(await mia.tab.evaluate(() => location.search === "" && !("isOldPage" in window)), "Back loads the page again"));
  assert.match(await mia.tab.evaluate(() => sessionStorage.getItem("cached") ?? "it was not cached"), /The wallet loads/);
  await stores("Back");
  assert.deepEqual(mia.tab.errors, []);
});

void test("a wallet says that another tab holds the store, and goes on when that is closed", async (context) => {
  const { front, phone, member, bill } = await setUp(context);
  const mia = await member("stalled");
  const [holder, late] = [await phone("holder", mia), await phone("stalled-start", mia)];
  await holder.open(`${front.url}/`);
  await mia.open(await bill("amount=1&note=Stalled"));
  const fee = await mia.readFee();

  await holder.page.evaluate(holdStore);
  await mia.press("Pay 1.00");
  await late.open(`${front.url}/`);
  await mia.sees(/waits for the browser's storage.*Close the other tabs.*may still be made/s, "paying");
  await late.sees(/waits for the browser's storage.*The wallet loads/s, "loading");
  assert.equal(front.submitted.size, 0);

  await holder.page.close();
  await mia.sees(/^Paid/);
  await late.seesBalance(less("25", "1", fee));
  for (const tab of [mia, late]) await eventually(async () => assert.doesNotMatch(await tab.text(), /waits for the browser's storage/));
  assert.equal(front.submitted.size, 1);
});
