// SPDX-License-Identifier: Apache-2.0
// A wallet with so many payments that it stores its history apart.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, openBrowser } from "../browser/visit";
import { Founder } from "./founder";
import { ChromiumPhone, less, phoneSize } from "./phone";

interface Stored {
  base?: string;
  bytes: number;
}

/** Runs in the page. Gives the wallet's record, and then that of its history. */
function storedRecords(): Promise<Stored[]> {
  return new Promise((done) => {
    const opening = indexedDB.open("bezant-wallet");
    opening.onsuccess = () => {
      const reading = opening.result.transaction("wallets").objectStore("wallets").getAll() as IDBRequest<{ base?: string; memory?: Uint8Array; history?: Uint8Array }[]>;
      reading.onsuccess = () => {
        opening.result.close();
        done(reading.result.map(({ base, memory, history }) => ({ base, bytes: (memory ?? history)?.length ?? 0 })));
      };
    };
  });
}

void test("a bar with a long history saves only its news, in two tabs, and crumbs hide nothing", async (context) => {
  const founder = new Founder();
  await founder.serveForMany();
  context.after(founder.end);
  const browser = await openBrowser();
  context.after(() => browser.close());
  const phone = await browser.newContext(phoneSize);
  const [bar, second] = [await ChromiumPhone.inTab(phone, "long"), await ChromiumPhone.inTab(phone, "long-second")];
  await bar.join(founder.invitation);
  await bar.press("Receive");
  await bar.type("Note", "Beer");
  for (const name of ["A standing code", "Show the code"]) await bar.press(name);
  const code = /to=(\w+)/.exec(await eventually(() => bar.scan()))?.[1] ?? "";
  const payCode = (count: number, amount: number): Promise<void> => founder.payEach(Array<string>(count).fill(code), amount);
  await second.open(founder.invitation);
  await bar.press("Close");
  for (const count of [250, 250, 10]) await payCode(count, 0.1);
  for (const tab of [bar, second]) await tab.seesBalance("51.00");
  await second.tab.open("about:blank");

  await payCode(1, 1);
  await bar.seesBalance("52.00");
  const [record, history] = await bar.tab.evaluate(storedRecords);
  assert.ok(record.bytes < history.bytes / 5, JSON.stringify([record, history]));
  await second.open(founder.invitation);
  await second.seesBalance("52.00");
  const bill = `${founder.invitation}&to=${(await founder.call("getnewaddress")) as string}&amount=2&note=Kegs`;
  await bar.open(bill);
  const fee = await bar.readFee();
  await bar.press("Pay 2.00 BZT");
  await bar.press("Done");
  for (const tab of [bar, second]) await tab.seesBalance(less("52", "2", fee));
  assert.equal((await bar.tab.evaluate(storedRecords))[0].base, record.base);
  await second.open(bill);
  await second.sees(/^Pay again/);

  await payCode(40, 0.00001);
  await bar.open(founder.invitation);
  await bar.seesBalance(less("52.0004", "2", fee));
  await bar.sees(/BZT.*Settings(\s+Beer\s+\+0\.00001\s.*?){3}\s+Kegs.*in pieces below 0\.001 BZT are not listed/s, "crumbs");
  assert.equal((await bar.text()).match(/\+0\.00001\b/g)?.length, 3);
  for (const name of ["Receive", "Your requests", "Beer"]) await bar.press(name);
  assert.doesNotMatch((await bar.sees(/(.*)52\.00 BZT in 511 payments/s))[0], /✓ 0\.00001/);
  await bar.open(founder.invitation);

  // The node lists its wallet in several steps.
  const rows = (await founder.call("getstatement")) as { address?: string }[];
  assert.equal(rows.filter(({ address }) => address === code).length, 551);
  const coins = (await founder.call("listunspent")) as { txid: string; vout: number }[];
  assert.ok(new Set(coins.map(({ txid, vout }) => txid + vout)).size > 256);

  for (const name of ["Settings", "Remove this wallet", "I have my seed phrase", "Remove it"]) await bar.press(name);
  await eventually(async () => assert.deepEqual(await bar.tab.evaluate(storedRecords), []));
  assert.deepEqual([...bar.tab.errors, ...second.tab.errors], []);
});
