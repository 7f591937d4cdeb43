// SPDX-License-Identifier: Apache-2.0
// A club's screens say no more than they know, and lead to all money. wallet/evening.test.ts generates the same faults without a browser.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { chromium } from "playwright-core";
import { violationsIn } from "../axe";
import { Firefox } from "../site/firefox";
import { buy, CardClub, firstDrinks, scanNewCard } from "../wallet/card_club";
import { ChromiumPhone, password, Phone, phoneSize } from "../wallet/phone";

const submit = 4;

/** Lets the payments of a phone hang, until the result is called. */
async function hang({ page }: ChromiumPhone): Promise<() => Promise<void>> {
  await page.context().route("**/light", (route) => (route.request().postDataBuffer()?.[33] === submit ? undefined : route.continue()));
  return async () => {
    await page.context().unrouteAll({ behavior: "ignoreErrors" });
    await page.evaluate(() => dispatchEvent(new Event("online")));
  };
}

void test("a club's screens", async (context) => {
  const club = await CardClub.found(context, "http");
  const { treasurer, founder } = club;
  const [desk, mia, bar, second] = [treasurer.at, await club.phone("mia"), await club.phone("bar"), await club.phone("second")];
  const { cards, signs } = await firstDrinks(club, mia, bar);
  /** Waits for a text, and checks its screen on a small phone. */
  const shows = async (phone: ChromiumPhone, pattern: RegExp, screen: string): Promise<void> => {
    const { page, tab } = phone;
    await page.setViewportSize({ width: 320, height: 568 });
    await phone.sees(pattern);
    assert.deepEqual(await violationsIn(page), [], screen);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${screen} is too wide`);
    if (process.env.PICTURES) await tab.screenshot(`${process.env.PICTURES}/${screen}.png`);
  };

  /** Browsers offer the camera on loopback, and Firefox reaches nothing else. */
  const onLoopback = (link: string): string => founder.desk.replace(/#.*/, link.replace(/.*#/, "#"));

  await context.test("a payment that is not sent is not called paid, and says not to pay again", async () => {
    await mia.open(signs[0]);
    await mia.sees(/Pay 2\.50/);
    const release = await hang(mia);
    await mia.press("Pay 2.50");
    await shows(mia, /^Not sent yet.*Do not pay again/s, "not-sent");
    assert.doesNotMatch(await mia.text(), /✓|Paid/);
    await release();
    await mia.sees(/^Paid.*✓ 2\.50/s);
  });

  await context.test("a button pays the sum that it shows, or nothing", async () => {
    await mia.open(signs[1]);
    await mia.sees(/Pay 1\.50/);
    // The worker's answer cannot come between these two taps.
    const label = await mia.page.evaluate(async () => {
      document.querySelector<HTMLElement>("[aria-label='One more']")?.click();
      while (document.querySelector("output")?.textContent !== "2") await Promise.resolve();
      const button = document.querySelector<HTMLElement>("form button");
      return [button?.textContent, button?.click()][0];
    });
    assert.equal(label, "One moment …");
    await mia.sees(/Pay 3\.00/);
    await treasurer.order(["Dues", "Charge dues"], { "For which period": "Spring", "Amount for each": "5" }, /5\.00/);
    await mia.press("Close");
    await mia.seesBalance("13.50");
    await mia.press("Pay these dues");
    await mia.sees(/Pay 5\.00/);
    await treasurer.order(["Mia", "Book dues or a charge"], { "Amount in Pawn": "2", "The member pays dues in cash": null }, /Mia pays 2\.00/);
    await mia.press("Pay 3.00");
    await mia.sees(/✓ 3\.00/);
  });

  await context.test("a refund that another phone spoils is never called refunded, and stays in view", async () => {
    await scanNewCard(second, cards[1]);
    await shows(bar, /Hand in the takings.*Beer\s+✓ 2\.50.*Cola\s+✓ 1\.50.*Beer\s+✓ 2\.50/s, "till");
    const release = await hang(bar);
    for (const name of ["Give it back", "Yes, give"]) await bar.press(name);
    await shows(bar, /6\.50 Pawn in 3 payments.*refund: not sent yet/s, "refund-not-sent");
    await second.press("Hand in the takings");
    await shows(second, /The club's treasurer.*last hour should stay/s, "hand-in");
    assert.equal(await second.page.inputValue("[name=amount]"), "");
    await second.type("Amount", "6.50");
    await second.press("Continue");
    await shows(second, /The club's treasurer.*Pay 6\.50/s, "hand-in-confirm");
    await second.press("Pay 6.50");
    await second.sees(/^Paid/);
    await release();
    await bar.sees(/refund: failed/);
    await bar.open(founder.invitation);
    await shows(bar, /1 payment has failed.*6\.50 Pawn in 3 payments.*refund: failed\s+Give it back/s, "refund-failed");
    await bar.press("Got it");
    await bar.sees(/^The bar\s+✓ up to date(?!.*has failed)/s);
    await bar.open(founder.invitation);
    await bar.sees(/^The bar\s+✓ up to date(?!.*has failed)/s);
    await second.page.close();
  });

  await context.test("a new card that was chosen too early leads to the money on the old one", async () => {
    await scanNewCard(mia, cards[2]);
    await mia.press("Use this card");
    await mia.seesBalance("0.00");
    await treasurer.order(["Mia", "Replace the card"], { "The card's public code": cards[2].code }, /The old card has 10\.50/);
    await shows(mia, /A former card on this phone still has 10\.50/, "former-card");
    await mia.press("Move it here");
    await shows(mia, /Move 10\.50 Pawn to the new card/, "move");
    await mia.press("Move 10.50");
    await shows(mia, /Other wallets.*To the new card\s+−10\.50\s+today/s, "moved");
    await mia.press("Card");
    await mia.sees(/10\.50 Pawn.*From the former card\s+\+10\.50/s);
    await founder.run(["wallet", "send", cards[0].code.replace(/\s/g, ""), "1", "--despite", "lost-wallet", "--password-file", "password", "--data", "chess"]);
    await mia.sees(/A former card on this phone still has 1\.00/);
  });

  await context.test("the bar moves its takings to its new card, and the wallets have different names", async () => {
    await mia.open(signs[0]);
    await mia.press("Pay 2.50");
    await mia.sees(/^Paid/);
    await treasurer.order(["Bar and prices", "Replace the bar's card"], { "The card's public code": cards[3].code }, /gets the takings/);
    await shows(bar, /Scan the new card to move 2\.50 Pawn/, "move-needs-scan");
    assert.doesNotMatch(await bar.text(), /Move 2/);
    await scanNewCard(bar, cards[3]);
    await bar.press("Move 2.50");
    await bar.sees(/The bar has 2\.50/);
    await scanNewCard(mia, cards[3]);
    await mia.press("Open the till");
    await mia.sees(/The bar has 2\.50/);
    await mia.open(founder.invitation);
    await mia.press("Settings");
    await shows(mia, /Other wallets in this browser(?=.*\sTill\s)(?=.*\sFormer card\s)/s, "wallets");
  });

  await context.test("a cancelled print is repeated, and the page's scanner reads the card", async () => {
    await desk.page.evaluate(() => void (window.print = () => void (document.title += "+")));
    for (const name of ["Print blank cards", "Make the cards"]) await desk.press(name);
    await desk.sees(/Print them once/);
    for (const name of ["Print", "Nothing was printed"]) await desk.press(name);
    assert.match(await desk.page.title(), /\w\+\+$/);
    const [photo, pin] = [join(founder.folder, "camera.mjpeg"), await desk.page.locator(".pin b").first().innerText()];
    await desk.page.locator(".sheet").evaluate(({ style }: HTMLElement) => void Object.assign(style, { rotate: "5deg", filter: "blur(0.2px)" }));
    await desk.page.locator(".printed-card > :last-child").first().screenshot({ path: photo, type: "jpeg" });
    await desk.press("Close");
    const args = ["--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${photo}`, "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
    const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args });
    try {
      const phone = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "camera");
      await scanNewCard(phone, { ...cards[2], secretLink: onLoopback(cards[2].secretLink) });
      await phone.press("Scan");
      await phone.type("PIN", pin);
      await phone.press("Open the card");
      await phone.sees(/^Another card/);
    } finally {
      await browser.close();
    }
  });

  await context.test("a card buys a drink in Firefox", async () => {
    const [sign] = await treasurer.printSigns();
    const firefox = await Firefox.start();
    try {
      const phone = new Phone(firefox, "firefox");
      await scanNewCard(phone, { ...cards[2], secretLink: onLoopback(cards[2].secretLink) });
      await buy(phone, onLoopback(sign), "2.50");
    } finally {
      await firefox.end();
    }
  });

  await context.test("the only server stays", async () => {
    await mia.page.getByRole("button", { name: "Remove", exact: true }).click();
    await mia.sees(/has this wallet's chain.*cannot work without a server/s);
  });

  await context.test("the desk locks only after 15 minutes without a touch", async () => {
    const [worker] = desk.page.workers();
    const pass = (minutes: number): Promise<void> =>
      worker.evaluate((later) => {
        const now = Date.now.bind(Date);
        Date.now = () => now() + later;
      }, 60_000 * minutes);
    await treasurer.ask(["Bar and prices"]);
    for (const name of ["Close", "Payments"]) await pass(10).then(() => desk.press(name));
    await desk.sees(/^Payments.*Top-up/s);
    await pass(16);
    await desk.press("Close");
    await desk.sees(/Password\s+Unlock/);
  });

  await context.test("after a handover in one browser, the desk's link opens the successor's", async () => {
    await treasurer.unlock(founder.desk);
    await treasurer.ask(["Hand over", "My successor will use this browser", "I am to be the new treasurer"]);
    await desk.sees(/Choose a password/);
    await desk.choosePassword("Create the wallet", "the successor's password");
    await desk.writeWords();
    await desk.press("Take it to the treasurer's desk");
    await desk.type("Password", password);
    await treasurer.ask(["Unlock", "Continue"]);
    await desk.sees(/Is this right/);
    await desk.type("Password", password);
    await treasurer.order([], {}, /You cannot take this back/);
    await desk.sees(/You have handed over/);
    await desk.open(founder.desk);
    await shows(desk, /Unlock.*Other wallets in this browser\s+Treasurer's desk/s, "locked");
    await desk.type("Password", "the successor's password");
    await desk.press("Unlock");
    await desk.sees(/The cash box should hold/);
  });
  club.assertNoErrors();
});
