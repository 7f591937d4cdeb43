// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { openBrowser } from "../browser/visit";
import { copyClub, sampleOf, storedRecord, type Links, type PhoneSample } from "../samples/samples";
import { Founder } from "./founder";
import { ChromiumPhone, less, phoneSize } from "./phone";

void test("a phone's record and links of 28a4b0d keep their money, notes, orders and keys", async (context) => {
  const [links, { record, password, balance }] = [sampleOf<Links>("links.json"), sampleOf<PhoneSample>("phone.json")];
  const founder = new Founder();
  copyClub(founder);
  await founder.serve("127.0.0.1", "--network", "club.toml", "--data", "node", "--wallet", "ada.bzw", "--mine", "1", "--hash-rate", "1000");
  context.after(founder.end);
  // Record and links name the port that the node had then.
  const { origin, host } = new URL(links.invitation);
  const browser = await openBrowser(`MAP ${host} ${new URL(founder.server).host}, MAP * ~NOTFOUND`);
  context.after(() => browser.close());
  const ben = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "released");
  await ben.open(`${origin}/wallet.css`);
  await storedRecord(ben.page, record);

  for (const link of [`${origin}/`, links.invitation]) {
    await ben.open(link);
    await ben.seesBalance(balance, "home");
    await ben.sees(/Pizza & tea\s+−2\.50.*Welcome\s+\+25\.00/s);
  }
  await ben.open(links.paidByPhone);
  await ben.sees(/^Pay again/);

  await ben.open(links.ofTerminal);
  await ben.sees(/Grüße, 100 %/);
  const fee = await ben.readFee(password);
  await ben.press("Pay 1.25 BZT");
  await ben.press("Done");
  await ben.seesBalance(less(balance, "1.25", fee));
  await founder.pay(links.ofPhone, "--data", "node");
  await ben.sees(/Zoë's ticket\s+\+4\.00/);
  assert.deepEqual(ben.tab.errors, []);
});
