// SPDX-License-Identifier: Apache-2.0
// The cards, the signs, a phone and the desk of the club that 61000c81 has written. tests/samples/README.md tells its story.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, openBrowser } from "../browser/visit";
import { cardSamples, columnsOf, copyClub, reportOf, sampleOf, statementOf, storageOf } from "../samples/samples";
import type { BrowserStorage, CardLinks, CardSample, DeskSample } from "../samples/samples";
import { buy, Treasurer } from "./card_club";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize } from "./phone";

/** Gives what the club owes, its cash box, and the other cash. The words of a report may change, and its last day is today. */
const amountsIn = (report: string): string[] =>
  report.split("\n\n").filter((part) => /^(What the club owes|What the cash box|Other cash)/.test(part)).join().match(/-?\d+\.\d\d/g) ?? assert.fail(report);

async function repeatOrder({ page }: ChromiumPhone, order: unknown): Promise<void> {
  await page.evaluate((state) => history.replaceState(state, ""), order);
  await page.reload();
}

void test("cards, signs, a phone and the desk of 61000c81", async (context) => {
  const { invitation, desk: deskLink, cards, signs } = sampleOf<CardLinks>("links.json", cardSamples);
  const [ofMia, ofNora] = [sampleOf<CardSample>("phone.json", cardSamples), sampleOf<DeskSample>("desk.json", cardSamples)];
  const ada = new Founder();
  copyClub(ada, cardSamples);
  context.after(() => ada.end());
  await ada.runClub(["club", "node", "--copy", "stick"]);
  await eventually(() => ada.run(["signers", "resume", "--yes"]));
  // Records and links name the port that the node had then.
  const { host, origin } = new URL(invitation);
  const browser = await openBrowser(`MAP ${host} ${new URL(ada.server).host}, MAP * ~NOTFOUND`);
  context.after(() => browser.close());
  const phoneWith = async (storage?: BrowserStorage): Promise<ChromiumPhone> => {
    const phone = Object.assign(await ChromiumPhone.inTab(await browser.newContext(phoneSize), "released-card"), { unit: "Pawn" });
    await phone.open(`${origin}/wallet.css`);
    await storageOf(phone.page, storage);
    return phone;
  };
  const [mia, joerg, bar] = [await phoneWith(ofMia.storage), await phoneWith(), await phoneWith()];
  const nora = new Treasurer(await phoneWith(ofNora.storage), ada.folder);

  await context.test("the desk has its members, debts and report, and repeats no order", async () => {
    await nora.at.open(deskLink);
    await nora.at.sees(/Password\s+Unlock/);
    await repeatOrder(nora.at, ofNora.paidOrder);
    await nora.at.type("Password", ofNora.password);
    await nora.at.press("Unlock");
    await nora.at.sees(/This was done already/);
    await nora.at.press("Close");
    await nora.at.sees(/Jörg\s+40\.00\s+owes 3\.00.*Lea.*Mia\s+18\.50\s+Zoë\s+11\.20\s+owes 5\.00/s);
    assert.deepEqual(amountsIn(await reportOf(nora.at)), amountsIn(ofNora.report));
  });

  await context.test("the phone has its card and statement, repeats no order, and pays a sign", async () => {
    await mia.open(invitation);
    await mia.seesBalance("18.50");
    const names = ofMia.statement.split(/\r?\n/)[0].split(",");
    assert.deepEqual(columnsOf(await statementOf(mia), names), columnsOf(ofMia.statement, names));
    await repeatOrder(mia, ofMia.paidOrder);
    await mia.sees(/Already paid/);
    await mia.open(signs.oldBeer);
    await mia.sees(/This sign is out of date: Beer now costs 3\.00/);
    await buy(mia, signs.cola, "1.50");
  });

  await context.test("printed cards open on new phones, and pay dues", async () => {
    await bar.open(cards.bar.secretLink);
    await bar.sees(/^The bar.*The bar has 4\.50.*Cola\s+✓ 1\.50/s);
    await joerg.open(cards.joerg.secretLink);
    await joerg.seesBalance("40.00");
    await joerg.press("Pay these dues");
    await joerg.press("Pay 3.00 Pawn");
    await joerg.sees(/✓ 3\.00/);
  });

  await context.test("the desk knows a replaced card, gives out a blank one, and pays", async () => {
    await nora.ask(["Add a member"], { Name: "Eli", "The card's public code": cards.lostByZoe.code });
    await nora.at.sees(/This card is or was that of Zoë/);
    await nora.order([], { "The card's public code": cards.blank.publicLink }, /Eli becomes a member/);
    await nora.order(["Eli", "Top up"], { "Cash that you get": "8" }, /Eli gets 8\.00/);
    await nora.at.sees(/Eli\s+8\.00\s+Jörg\s+37\.00\s+Lea.*Mia\s+17\.00/s);
  });
  assert.deepEqual([mia, joerg, bar, nora.at].flatMap(({ tab }) => tab.errors), []);
});
