// SPDX-License-Identifier: Apache-2.0
// From nothing: the founder types three commands, and the members none. Their phones are on another host, without TLS.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { browserOnOtherHost, otherHost } from "../class/other_host";
import { Club, firstEvening } from "./bar";
import { Founder } from "./founder";
import { ChromiumPhone, less, phoneSize, webKitPhone, type Phone } from "./phone";

async function liveInClub(context: TestContext, mia: Phone, ben: Phone): Promise<void> {
  const founder = await Founder.start(otherHost()?.host ?? "127.0.0.1");
  context.after(founder.end);
  await Promise.all([mia, ben].map((phone) => phone.join(founder.invitation)));
  await mia.seesBalance("0.00", "empty");
  assert.equal(await mia.tab.evaluate(() => isSecureContext), otherHost() === null);

  await founder.pay(await mia.request("25", "Welcome"));
  await mia.sees(/Welcome\s+\+25\.00\s+today .* confirmation/, "requested");

  await mia.open(await ben.request("2,5", "Pizza & tea"));
  await mia.sees(/Amount\s+2\.50 BZT\s+To\s+tbzt1\w+\s+Note.*\s+Pizza & tea/);
  const fee = await mia.readFee();
  await mia.press("Pay 2.50 BZT");
  await mia.sees(/^Paid/, "paid");
  await ben.press("Close");
  await ben.seesBalance("2.50");
  await ben.press("Pizza & tea");
  await ben.sees(/the payment is in block \d+\s+the work of .* headers/, "home");

  const rest = less("25", "2.5", fee);
  assert.ok((await founder.balanceOfWords(mia.words)).includes(rest));
  await mia.clearStorage();
  await mia.open(founder.invitation);
  await mia.press("Restore from seed phrase");
  await mia.restore(mia.words);
  await mia.seesBalance(rest, "restored");
  await mia.sees(/−2\.50.*\+25\.00/s);
  assert.deepEqual([...mia.tab.errors, ...ben.tab.errors], []);
}

void test("two phones with Chromium join and pay, and the words bring the money back", async (context) => {
  const { browser } = await browserOnOtherHost();
  context.after(() => browser.close());
  const [mia, ben] = await Promise.all(["mia", "ben"].map(async (name) => ChromiumPhone.inTab(await browser.newContext(phoneSize), name)));
  await liveInClub(context, mia, ben);
});

void test("two phones with WebKitGTK do the same", async (context) => {
  await liveInClub(context, await webKitPhone(context, "mia"), await webKitPhone(context, "ben"));
});

void test("vouchers and the bar work on a mined network, with WebKitGTK", async (context) => {
  await firstEvening(await Club.start(context, "mined"), await webKitPhone(context, "mia"), await webKitPhone(context, "bar"));
});
