// SPDX-License-Identifier: Apache-2.0
// What a card's PIN unlocks, for how long, and in which tab.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, openBrowser } from "../browser/visit";
import { scanNewCard, Treasurer } from "./card_club";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize, type Phone } from "./phone";

async function removeWallet(phone: Phone): Promise<void> {
  for (const name of ["Settings", "Remove this wallet", "I have the printed card", "Remove it"]) await phone.press(name);
}

void test("a wallet with cards", async (context) => {
  const founder = new Founder();
  context.after(() => founder.end());
  await founder.runClub(["club", "chess", "--name", "Chess Club", "--unit", "Pawn"]);
  const browser = await openBrowser("MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
  context.after(() => browser.close());
  const newPhone = async (): Promise<ChromiumPhone> => ChromiumPhone.inTab(await browser.newContext({ ...phoneSize, serviceWorkers: "block" }), "pin");
  const printer = await newPhone();
  await eventually(() => printer.open(founder.invitation));
  const [own, guest] = await new Treasurer(printer, founder.folder).printCards();

  /** Gives a phone that has a card, and asks whether to use the one of this link. */
  const askingPhone = async (secretLink = guest.secretLink): Promise<ChromiumPhone> => {
    const phone = await newPhone();
    await scanNewCard(phone, own);
    await phone.sees(/up to date/);
    await scanNewCard(phone, { ...guest, secretLink });
    await phone.sees(/Another card/);
    return phone;
  };

  await context.test("asks for the PIN again after the card was removed in another tab", async () => {
    const older = await askingPhone();
    const newer = await ChromiumPhone.inTab(older.page.context(), "newer");
    await scanNewCard(newer, guest);
    await newer.press("Use this card");
    await removeWallet(newer);
    await newer.sees(/up to date/);
    await older.press("Use this card");
    assert.deepEqual(await older.sees(/(Type the PIN|up to date)/), ["Type the PIN"]);
  });

  await context.test("asks for the PIN again after the question about the card was closed", async () => {
    const phone = await askingPhone();
    for (const name of ["Close", "Pay"]) await phone.press(name);
    await phone.type("Link or address", guest.secretLink);
    await phone.press("Continue");
    assert.deepEqual(await phone.sees(/(Type the PIN|Another card)/), ["Type the PIN"]);
  });

  await context.test("opens a second card while the page's server is off", async () => {
    const phone = await askingPhone(`${guest.secretLink}&servers=${founder.server.replace("127.0.0.1", "localhost")}`);
    await phone.page.context().route(`${founder.server}/light`, (route) => route.abort());
    await phone.press("Use this card");
    assert.deepEqual(await phone.sees(/(Another card.*does not answer|Settings$)/ms), ["Settings"]);
    assert.ok(guest.secretLink.includes(`card=${/wallet=(\w+)/.exec(phone.page.url())?.[1]}`));
  });

  await context.test("leads from an unreadable PIN to the seed phrase", async () => {
    const phone = await newPhone();
    await phone.open(own.secretLink);
    await phone.sees(/Type the PIN/, "way-out");
    assert.match(await phone.text(), /Close/);
    for (const name of ["Close", "Restore from seed phrase"]) await phone.press(name);
    await phone.restore(own.words);
    await phone.sees(/up to date/);
  });

  await context.test("does not call a card that another tab has removed one of another club", async () => {
    const first = await newPhone();
    await scanNewCard(first, own);
    const second = await ChromiumPhone.inTab(first.page.context(), "second");
    await second.open(own.secretLink);
    await second.sees(/up to date/);
    await removeWallet(first);
    assert.deepEqual(await second.sees(/(A wallet on this phone|Another card)/), ["A wallet on this phone"]);
  });
});
