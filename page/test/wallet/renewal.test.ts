// SPDX-License-Identifier: Apache-2.0
// The page without TLS, which the browser keeps (docs/phone.md, "While a server is off").
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, openBrowser } from "../browser/visit";
import { Founder } from "./founder";
import { Front } from "./front";
import { ChromiumPhone, phoneSize } from "./phone";

void test("the page renews itself when a newer release is served, and opens that one while its server is off", async (context) => {
  const founder = new Founder();
  context.after(() => founder.end());
  await founder.createSigned();
  await founder.serve("127.0.0.1", "--wallet", "ada.bzw", "--sign", "ada.key");
  const [front, browser] = [await Front.start(founder.server), await openBrowser("MAP club.test 127.0.0.1, MAP * ~NOTFOUND")];
  context.after(() => (front.end(), browser.close()));
  const invitation = front.linkOf(founder.invitation).replace("127.0.0.1", "club.test");
  const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "renewal");
  const script = (): Promise<string> => mia.page.evaluate(() => document.scripts[0].src);
  await mia.join(invitation);
  await mia.seesBalance("0.00");

  front.release = "1".repeat(24);
  await mia.open(invitation);
  await mia.seesBalance("0.00");
  assert.ok(!(await script()).endsWith(front.release), "the first start does not wait for the server");
  await eventually(async () => assert.equal(await mia.page.evaluate(() => localStorage.getItem("bezant-wallet-renewed")), `?v=${front.release}`));

  front.end();
  await mia.open(invitation);
  await mia.sees(/0\.00 BZT.*does not answer/s);
  assert.ok((await script()).endsWith(front.release));
  assert.deepEqual(mia.tab.errors, []);
});

void test("a page that cannot read its club's books starts the newer release before it shows the wallet", async (context) => {
  const founder = new Founder();
  context.after(() => founder.end());
  await founder.runClub(["club", "chess", "--name", "Chess Club", "--unit", "Pawn"]);
  const [front, browser] = [await Front.start(founder.server), await openBrowser("MAP club.test 127.0.0.1, MAP * ~NOTFOUND")];
  context.after(() => (front.end(), browser.close()));
  const invitation = front.linkOf(founder.invitation).replace("127.0.0.1", "club.test");
  const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "outdated");
  mia.unit = "Pawn";
  await mia.join(invitation);
  await mia.seesBalance("0.00");
  // No program of today writes a later kind of record, so the worker's news is changed.
  await mia.page.addInitScript(() => {
    const plain = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data");
    Object.defineProperty(MessageEvent.prototype, "data", {
      get(this: MessageEvent) {
        const data = plain?.get?.call(this) as { standing?: { view?: { club?: object } } } | null;
        Object.assign(data?.standing?.view?.club ?? {}, { isOutdated: true });
        return data;
      },
    });
  });
  front.release = "2".repeat(24);
  await mia.open(invitation);
  await mia.seesBalance("0.00");
  assert.ok((await mia.page.evaluate(() => document.scripts[0].src)).endsWith(front.release));
});
