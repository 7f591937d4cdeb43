// SPDX-License-Identifier: Apache-2.0
// Restoring on a long chain, and with more addresses than a locked wallet knows.
import assert from "node:assert/strict";
import { test } from "node:test";
import { violationsIn } from "../axe";
import { openBrowser } from "../browser/visit";
import { silence } from "./front";
import { serveLongChain } from "./long_chain";
import { ChromiumPhone, password, phoneSize } from "./phone";
import { setUp } from "./setting";

void test("restoring shows its progress, and goes on after a reload", async (context) => {
  const { front, chain, end } = await serveLongChain(20_000);
  context.after(end);
  const browser = await openBrowser();
  context.after(() => browser.close());
  const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "restoring");
  front.conduct = (kind, honest, fields) => (kind === "headers" && fields.readUInt32LE() >= 8000 ? silence : chain.conduct(kind, honest, fields));
  await mia.open(`${front.url}/`);
  await mia.press("Restore from seed phrase");
  await mia.restore(`${"abandon ".repeat(11)}abuot`);
  await mia.sees(/Word 12, "abuot", .* did you mean "about"\?\n/, "mistyped");
  await mia.restore(`${"abandon ".repeat(11)}about`);
  await mia.sees(/catching up.*Checking the chain: block 8,000 of 20,000/s, "progress");
  assert.deepEqual(await violationsIn(mia.page), []);

  const asked: number[] = [];
  await mia.tab.open("about:blank");
  front.conduct = (kind, honest, fields) => {
    if (kind === "headers") asked.push(fields.readUInt32LE());
    return chain.conduct(kind, honest, fields);
  };
  await mia.open(`${front.url}/`);
  await mia.seesBalance("0.00");
  assert.deepEqual(asked, [8000, 12_000, 16_000]);
  assert.deepEqual(mia.tab.errors, []);
});

void test("a locked wallet that has used up its keys asks for the password, and a restored one does not", async (context) => {
  const { founder, invitation, phone } = await setUp(context);
  const mia = await phone("keys");
  await mia.join(invitation);
  // A new wallet has 800 keys for receiving. Each of these devices skips 115 addresses for its request.
  for (let count = 0; count < 7; count += 1) {
    await mia.sees(new RegExp(`\\b${count}\\.00 BZT`));
    await founder.run(["wallet", "restore", `${count}.bzw`, "--server", founder.invitation, "--gap-limit", "230", "--password-file", "password"], mia.words);
    await founder.pay(await founder.run(["wallet", "request", `${count}.bzw`, "--amount", "1"]));
  }
  await mia.sees(/6\.00 BZT.*has used up its keys/s, "locked");
  await mia.type("Password", password);
  await mia.press("Unlock");
  await mia.seesBalance("7.00");

  const again = await phone("keys-again");
  await again.open(invitation);
  await again.press("Restore from seed phrase");
  await again.restore(mia.words);
  await again.seesBalance("7.00");
});

void test("a damaged record is explained, and the words replace it", async (context) => {
  const { invitation, member } = await setUp(context);
  const mia = await member("damaged");
  await mia.page.workers()[0].evaluate(async () => {
    const result = <Value>(request: IDBRequest<Value>): Promise<Value> => new Promise((done) => (request.onsuccess = () => done(request.result)));
    const database = await result(indexedDB.open("bezant-wallet"));
    const store = database.transaction("wallets", "readwrite").objectStore("wallets");
    const [record] = (await result(store.getAll())) as { memory: Uint8Array }[];
    await result(store.put({ ...record, revision: "damaged", memory: record.memory.slice(1) }));
    database.close();
  });
  await mia.sees(/The wallet in this browser is damaged/);
  await mia.open(invitation);
  await mia.sees(/The wallet in this browser is damaged/, "record");
  await mia.press("I have my seed phrase");
  await mia.press("Remove it");
  await mia.press("Restore from seed phrase");
  await mia.restore(mia.words);
  await mia.seesBalance("25.00");
});
