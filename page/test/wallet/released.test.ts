// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Browser } from "playwright-core";
import { eventually, openBrowser } from "../browser/visit";
import { columnsOf, copyClub, roundsSamples, sampleOf, signedSamples, statementOf, storedRecord } from "../samples/samples";
import type { Links, PhoneRecord, PhoneSample, RoundsLinks, SignedLinks, SignedPhoneSample } from "../samples/samples";
import { Founder } from "./founder";
import { ChromiumPhone, less, phoneSize } from "./phone";

/** Records and links name the port that the node had then. This browser finds the founder's node there. */
async function browserFor(context: TestContext, founder: Founder, origin: string): Promise<Browser> {
  const browser = await openBrowser(`MAP ${new URL(origin).host} ${new URL(founder.server).host}, MAP * ~NOTFOUND`);
  context.after(() => browser.close());
  return browser;
}

async function phoneWith(record: PhoneRecord, browser: Browser, origin: string): Promise<ChromiumPhone> {
  const phone = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "released");
  await phone.open(`${origin}/wallet.css`);
  await storedRecord(phone.page, record);
  return phone;
}

async function assertStatementAndWords(phone: ChromiumPhone, sample: SignedPhoneSample): Promise<void> {
  const names = sample.statement.split(/\r?\n/)[0].split(",");
  assert.deepEqual(columnsOf(await statementOf(phone), names), columnsOf(sample.statement, names));
  await phone.press("Settings");
  await phone.press("Show my seed phrase");
  await phone.type("Password", sample.password);
  await phone.page.keyboard.press("Enter");
  await eventually(async () => assert.equal((await phone.page.locator("ol li").allTextContents()).join(" "), sample.words));
}

void test("a phone's record and links of 28a4b0d keep their money, notes, orders and keys", async (context) => {
  const [links, { record, password, balance }] = [sampleOf<Links>("links.json"), sampleOf<PhoneSample>("phone.json")];
  const founder = new Founder();
  copyClub(founder);
  await founder.serve("127.0.0.1", "--network", "club.toml", "--data", "node", "--wallet", "ada.bzw", "--mine", "1", "--hash-rate", "1000");
  context.after(founder.end);
  const { origin } = new URL(links.invitation);
  const ben = await phoneWith(record, await browserFor(context, founder, origin), origin);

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

void test("a phone's record, vouchers and requests of 50e74a1", async (context) => {
  const { invitation, vouchers, requests } = sampleOf<SignedLinks>("links.json", signedSamples);
  const sample = sampleOf<SignedPhoneSample>("phone.json", signedSamples);
  const founder = new Founder();
  copyClub(founder, signedSamples);
  await founder.serve("127.0.0.1", "--network", "club.toml", "--data", "node", "--wallet", "ada.bzw", "--sign", "ada.key", "--only-node");
  context.after(founder.end);
  const { origin } = new URL(invitation);
  const browser = await browserFor(context, founder, origin);
  const zoe = await phoneWith(sample.record, browser, origin);
  let { balance } = sample;
  const seesBalance = async (...spent: string[]): Promise<void> => {
    await zoe.open(`${origin}/`);
    await zoe.seesBalance((balance = less(balance, ...spent)));
  };

  await context.test("the phone has its epoch, money, history, notes and words", async () => {
    await seesBalance();
    await assertStatementAndWords(zoe, sample);
  });

  await context.test("it repeats neither an order nor a request for one payment", async () => {
    await zoe.page.evaluate((order) => history.replaceState(order, ""), sample.paidOrder);
    await zoe.page.reload();
    await zoe.sees(/^Already paid/);
    await zoe.open(requests.paidByPhone);
    await zoe.sees(/^Pay again/);
    await seesBalance();
  });

  await context.test("it pays within its limit with one tap, and beyond it with its password", async () => {
    await zoe.open(requests.openOfMia);
    const [fee] = await zoe.sees(/Grüße, 100 %.*Fee\s+([\d.]+) BZT/s);
    await zoe.press("Pay 1.25 BZT");
    await zoe.press("Done");
    await seesBalance("1.25", fee);
    await zoe.open(requests.standingOfAda);
    const secondFee = await zoe.readFee(sample.password);
    await zoe.press("Pay 9.00 BZT");
    await zoe.press("Done");
    await seesBalance("9", secondFee);
  });

  await context.test("it has its name and its requests, and the open one is paid", async () => {
    await zoe.press("Receive");
    assert.equal(await zoe.page.locator("[name=own]").inputValue(), "Zoë");
    await zoe.press("Your requests");
    await zoe.sees(/Cake\s+✓ 5\.00/);
    await zoe.sees(/Zoë's ticket\s+4\.00/);
    await founder.pay(requests.openOfPhone, "--data", "node");
    await zoe.sees(/Zoë's ticket\s+✓ 4\.00/);
    await seesBalance("-4");
  });

  await context.test("used vouchers are known as used, and one from before both handovers is redeemed", async () => {
    await zoe.open(vouchers.usedByPhone);
    await zoe.sees(/has used this voucher already/);
    await zoe.open(vouchers.takenBack);
    await zoe.press("The voucher is mine");
    await zoe.sees(/was used or taken back/);
    await zoe.open(vouchers.openOfFirstEpoch);
    await zoe.press("The voucher is mine");
    await zoe.seesBalance(less(balance, "-15"));
    assert.deepEqual(zoe.tab.errors, []);
  });

  await context.test("a new phone joins by a voucher of the last epoch", async () => {
    const lea = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "released-voucher");
    await lea.join(vouchers.openOfLastEpoch);
    await lea.seesBalance("12.00");
    assert.deepEqual(lea.tab.errors, []);
  });
});

void test("a phone's record, vouchers and requests of 5295e556", async (context) => {
  const { invitation, vouchers, requests } = sampleOf<RoundsLinks>("links.json", roundsSamples);
  const sample = sampleOf<SignedPhoneSample>("phone.json", roundsSamples);
  const [ada, cy, dee] = [new Founder(), new Founder(), new Founder()];
  for (const [name, machine] of Object.entries({ node: ada, cy, dee })) {
    copyClub(machine, roundsSamples);
    context.after(() => machine.end());
    await machine.runClub(["club", name, ...(machine === ada ? [] : ["--join", ada.invitation])]);
  }
  const { origin } = new URL(invitation);
  const browser = await browserFor(context, ada, origin);
  const zoe = Object.assign(await phoneWith(sample.record, browser, origin), { unit: "Pawn" });
  let { balance } = sample;
  const seesBalance = async (...spent: string[]): Promise<void> => {
    await zoe.open(invitation);
    await zoe.seesBalance((balance = less(balance, ...spent)));
  };

  await context.test("the phone has its money, history, notes and words", async () => {
    await seesBalance();
    await assertStatementAndWords(zoe, sample);
  });

  await context.test("it repeats neither an order nor a request for one payment", async () => {
    await zoe.page.evaluate((order) => history.replaceState(order, ""), sample.paidOrder);
    await zoe.page.reload();
    await zoe.sees(/^Already paid/);
    await zoe.open(requests.paidByPhone);
    await zoe.sees(/^Pay again/);
    await seesBalance();
  });

  await context.test("it pays its dues and the bar", async () => {
    for (const [link, text, amount] of [[requests.duesOfZoe, /Treasurer.*Dues, May: Zoë/s, "5.00"], [requests.bar, /Treasurer.*paid this address before.*Beer/s, "1.50"]] as const) {
      await zoe.open(link);
      await zoe.sees(text);
      await zoe.type("Password", sample.password);
      await zoe.press(`Pay ${amount} Pawn`);
      await zoe.press("Done");
      await seesBalance(amount);
    }
  });

  await context.test("it has its name, and its request and its standing code are paid", async () => {
    for (const link of [requests.openOfPhone, requests.standingOfPhone]) await ada.pay(link);
    await seesBalance("-4", "-2");
    await zoe.press("Receive");
    assert.equal(await zoe.page.locator("[name=own]").inputValue(), "Zoë");
    await zoe.press("Your requests");
    await zoe.sees(/Zoë's ticket\s+✓ 4\.00/);
    await zoe.sees(/Cake\s+2\.00\s.*standing · 4\.00 received/);
  });

  await context.test("used vouchers are known as used, and a new phone joins by the open one", async () => {
    await zoe.open(vouchers.usedByPhone);
    await zoe.sees(/has used this voucher already/);
    await zoe.open(vouchers.usedByMia);
    await zoe.sees(/This voucher has 20\.00 Pawn for Mia.*already in use/s, "voucher-in-use");
    await zoe.press("The voucher is mine");
    await zoe.sees(/was used or taken back/);
    const joerg = Object.assign(await ChromiumPhone.inTab(await browser.newContext(phoneSize), "released-voucher"), { unit: "Pawn" });
    await joerg.open(vouchers.usedByMia);
    await joerg.sees(/This voucher was used or taken back.*Get my money with my seed phrase/s, "voucher-used");
    await joerg.join(vouchers.open);
    await joerg.seesBalance("15.00");
    assert.deepEqual([...zoe.tab.errors, ...joerg.tab.errors], []);
  });
});
