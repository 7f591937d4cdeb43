// SPDX-License-Identifier: Apache-2.0
// Cards and the desk on plain http, and what they must never do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../browser/visit";
import { otherHost } from "../class/other_host";
import { buy, CardClub, firstDrinks, scanNewCard, secretOf, storedBy, Treasurer } from "./card_club";
import { Founder } from "./founder";
import { ChromiumPhone, password } from "./phone";

void test("a club has cards", async (context) => {
  const club = await CardClub.found(context, "http");
  const { treasurer, founder } = club;
  const [desk, mia, bar] = [treasurer.at, await club.phone("mia"), await club.phone("bar")];
  const sent: string[] = [];
  for (const { page } of [mia, desk]) page.on("request", (request) => sent.push(request.url().split("#")[0], request.postDataBuffer()?.toString("hex") ?? ""));
  const { cards, signs } = await firstDrinks(club, mia, bar);

  await context.test("neither the printer nor a server gets a card's secret, and the desk stores no name", async () => {
    await treasurer.ask(["Add a member"], { Name: "Ben", "The card's public code": cards[2].secretLink });
    await desk.sees(/secret code, which the desk must not get/);
    await desk.press("Close");
    const stored = await storedBy(desk);
    const secrets = cards.flatMap((card) => [secretOf(card), card.pin, card.secretLink.replace(/.*card=/, "")]);
    assert.deepEqual(secrets.filter((secret) => (stored + sent.join()).includes(secret)), []);
    assert.doesNotMatch(stored, /"seed"|Mia/);
    assert.ok((await storedBy(mia)).includes(secretOf(cards[0])));
    await desk.open(founder.desk.replace(/#.*/, cards[2].secretLink.replace(/.*#/, "#")));
    await desk.sees(/The desk needs only its public code/);
    await desk.press("Close");
    await desk.sees(/Password\s+Unlock/);
    assert.ok(!(await storedBy(desk)).includes(cards[2].secretLink.replace(/.*card=/, "")));
  });

  await context.test("a sticker cannot raise a sign's price, or pass for the bar", async () => {
    await buy(mia, signs[0].replace("amount=2.50", "amount=15.00").replace("Beer", "Wine"), "2.50");
    await mia.page.reload();
    await mia.sees(/Already paid/);
    await mia.open(`${cards[2].publicLink.replace("kind=card", "kind=standing")}&amount=2.50&note=Beer&name=The%20bar`);
    await mia.sees(/“The bar”, says the link.*knows that name at another address/s);
  });

  await context.test("a wallet in use asks before another card, whatever the link says, and is kept", async () => {
    await scanNewCard(mia, cards[2]);
    await mia.sees(/Another card.*already has a wallet with 13\.50/s);
    await mia.press("Use this card");
    await mia.seesBalance("0.00");
    const slot = /wallet=(\w+)/.exec(mia.page.url())?.[1];
    await mia.open(cards[0].secretLink);
    await mia.press("Use this card");
    await mia.seesBalance("13.50");
    await mia.open(`${cards[2].secretLink}&wallet=${slot}`);
    await mia.sees(/Another card/);
    assert.doesNotMatch(await mia.text(), /Move /);
    await buy(mia, `${signs[1]}&wallet=${slot}`, "1.50");
  });

  await context.test("a barkeeper opens the till beside her own card", async () => {
    await scanNewCard(mia, cards[1]);
    await mia.press("Open the till");
    await mia.sees(/^The bar.*8\.00 Pawn in 4 payments.*Beer/s);
    await buy(mia, signs[1], "1.50");
    await mia.press("Done");
    await mia.seesBalance("10.50");
  });

  await context.test("a card of 0.4.0 opens without a PIN", async () => {
    const phone = await club.phone("old-card");
    await phone.open(cards[0].secretLink.replace(/card=\w+/, `card=${secretOf(cards[0])}`));
    await phone.seesBalance("10.50");
    await phone.page.close();
  });

  await context.test("the words alone restore a card, whose scan then asks for the PIN once", async () => {
    const phone = await club.phone("words");
    await phone.open(founder.invitation);
    await phone.press("Restore from seed phrase");
    await phone.restore(cards[0].words);
    await phone.seesBalance("10.50");
    await scanNewCard(phone, cards[0]);
    await phone.seesBalance("10.50");
    await phone.open(cards[0].secretLink);
    await phone.seesBalance("10.50");
    await phone.page.close();
  });

  await context.test("the desk refuses a short password", async () => {
    const { at } = await club.newDesk("short");
    await at.open(founder.desk);
    await at.press("I am to be the new treasurer");
    await at.sees(/Choose a password/); // the screen before has fields of the same names
    await at.choosePassword("Create the wallet", "ä".repeat(9));
    await at.sees(/needs at least ten characters/, "short-password");
    await at.choosePassword("Create the wallet", "ä".repeat(10));
    await at.sees(/on paper/);
    await at.page.close();
  });

  await context.test("only the treasurer gets the node's conditions, and her desk needs TLS or loopback", async () => {
    assert.ok((await founder.run(["status"])).includes(founder.desk));
    const status = `${new URL(founder.desk).origin}/status`;
    const challenge = Buffer.from(await (await fetch(status, { method: "POST" })).arrayBuffer());
    assert.equal((await fetch(status, { method: "POST", body: Buffer.concat([Buffer.alloc(96, 1), challenge]) })).status, 403);
    const hers = sent.findLast((body, index) => sent[index - 1] === status && body !== "") ?? assert.fail();
    assert.match(await (await fetch(status, { method: "POST", body: Buffer.from(hers, "hex") })).text(), /lone_signer/);
    if (otherHost() === null) return;
    await mia.open(`${founder.invitation}&wallet=desk`);
    await mia.sees(/does not open on a connection without TLS/);
  });

  await context.test("an order from the browser's history is not done twice, and overrules no later one", async () => {
    await treasurer.unlock(founder.desk);
    await treasurer.ask(["Mia", "Top up"], { "Cash that you get": "20" });
    await desk.sees(/has got the same amount within the last hour/);
    const asked: unknown = await desk.page.evaluate(() => history.state as unknown);
    await treasurer.agree(/Mia gets 20\.00/);
    await desk.page.evaluate((state) => (history.replaceState(state, ""), location.reload()), asked).catch(() => undefined);
    await desk.type("Password", password);
    await desk.press("Unlock");
    await desk.sees(/This was done already/);
    await desk.press("Close");
    await desk.sees(/Mia\s+30\.50/);

    const other = await desk.page.context().newPage();
    await other.goto(founder.desk);
    await other.fill("[name=password]", password);
    await other.keyboard.press("Enter");
    await treasurer.ask(["Bar and prices", "Change"], { "Price of Beer": "9" });
    await desk.sees(/Beer costs 9\.00/);
    for (const name of ["Bar and prices", "Remove", "Yes, do it"]) await other.getByRole("button", { name }).first().click();
    await other.getByText("It is final").waitFor();
    await desk.press("Yes, do it");
    await desk.sees(/The books have changed meanwhile/);
    await mia.open(signs[0]);
    await mia.sees(/The club has withdrawn this sign/);
  });

  await context.test("a top-up that the treasurer abandons is not signed again", async () => {
    const [submit, refusal] = [4, { body: Buffer.from("\x01\x05\x06\x0bfee_too_low"), headers: { "access-control-allow-origin": "*" } }];
    await desk.page.context().route("**/light", (route) => (route.request().postDataBuffer()?.[33] === submit ? route.fulfill(refusal) : route.continue()));
    await treasurer.ask(["Close", "Mia", "Top up"], { "Cash that you get": "7" });
    await desk.press("Yes, do it");
    await desk.sees(/This is not final yet\. Do not enter it again/);
    assert.ok(await desk.page.evaluate(() => (history.state as { isSent?: boolean }).isSent), "a reload would call it an earlier payment");
    await treasurer.ask(["Close", "Abandon it"]);
    await eventually(async () => assert.doesNotMatch((await desk.page.textContent("body")) ?? "", /−7\.00/));
    await desk.page.context().unrouteAll();
    await treasurer.order(["Mia", "Top up"], { "Cash that you get": "1" }, /Mia gets 1\.00/);
    await desk.sees(/Mia\s+31\.50/);
  });

  await context.test("an equal order of another tab is not paid before its warning is read", async () => {
    const other = new Treasurer(await ChromiumPhone.inTab(desk.page.context(), "other"), founder.folder);
    await other.unlock(founder.desk);
    await treasurer.ask(["Mia", "Top up"], { "Cash that you get": "2" });
    await desk.sees(/Mia gets 2\.00/);
    await other.order(["Mia", "Top up"], { "Cash that you get": "2" }, /Mia gets 2\.00/);
    await desk.press("Yes, do it");
    await desk.sees(/The books have changed meanwhile.*within the last hour/s);
  });

  await context.test("four cards fit on a page of A4 and of US Letter, also in the languages with the longest words", async () => {
    for (const locale of ["en-US", "de-DE", "es-ES"]) {
      const { page } = await club.phone(locale, { locale });
      await page.goto(founder.invitation);
      await page.waitForSelector("h2");
      await page.evaluate(() => (history.replaceState({ name: "cards" }, ""), dispatchEvent(new PopStateEvent("popstate", { state: { name: "cards" } }))));
      await page.fill("[name=pages]", "2");
      await page.keyboard.press("Enter");
      await page.waitForSelector(".printed-card");
      for (const format of ["A4", "Letter"]) assert.equal((await page.pdf({ format })).toString("latin1").match(/\/Type\s*\/Page\b/g)?.length, 2, `${locale}, ${format}`);
    }
  });

  await context.test("a sticker with the card of another club does not hide the wallet", async () => {
    const stranger = new Founder();
    context.after(() => stranger.end());
    await stranger.runClub(["club", "chess", "--name", "Chess Club", "--unit", "Pawn"], new URL(founder.invitation).hostname);
    const page = founder.invitation.split("#")[0];
    await mia.open(`${page}#${stranger.invitation.split("#")[1]}&servers=${stranger.server}&card=${"7".repeat(32)}`);
    await mia.sees(/not of the club whose wallet you have here/);
    await mia.press("Close");
    await mia.seesBalance("33.50");
  });
  club.assertNoErrors();
});
