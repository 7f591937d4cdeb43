// SPDX-License-Identifier: Apache-2.0
// A club lives a year by docs/club.md, and nobody uses a terminal after the founding. The test keeps its own cash box and balances.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { buy, CardClub, firstDrinks, scanNewCard, type Card } from "../wallet/card_club";
import type { Founder } from "../wallet/founder";
import { password, type ChromiumPhone } from "../wallet/phone";

/** Gives the hundredths that these cards hold, by the node's blocks alone. */
async function recount(founder: Founder, cards: Card[]): Promise<number> {
  interface Block {
    nextblockhash?: string;
    tx: { txid: string; vin: { txid?: string; vout?: number }[]; vout: { value: number; address?: string }[] }[];
  }
  const owners = cards.map(({ code }) => code.replaceAll(" ", "").slice("tbzt1q".length).slice(0, 51));
  const coins = new Map<string, number>();
  for (let hash: string | undefined = (await founder.run(["rpc", "getblockhash", "0"])).trim(); hash; ) {
    const block = JSON.parse(await founder.run(["rpc", "getblock", hash, "2"])) as Block;
    for (const { txid, vin, vout } of block.tx) {
      for (const spent of vin) coins.delete(`${spent.txid}:${spent.vout}`);
      vout.forEach(({ value, address = "" }, index) => owners.some((owner) => address.includes(owner)) && coins.set(`${txid}:${index}`, Math.round(100 * value)));
    }
    hash = block.nextblockhash;
  }
  return [...coins.values()].reduce((sum, value) => sum + value, 0);
}

void test("a club lives a year without a terminal", async (context) => {
  const club = await CardClub.found(context, "moving clock");
  const { founder } = club;
  let { treasurer } = club;
  const [mia, ben, cy, bar] = [await club.phone("mia"), await club.phone("ben"), await club.phone("cy"), await club.phone("bar")];
  const first = await firstDrinks(club, mia, bar);
  const cards = [...first.cards, ...(await treasurer.printCards())];
  let [beer, cola] = first.signs;
  const money = { cashBox: 20, takings: 4, dues: 0 };
  const month = async (title: string, days: number, steps: (today: string) => Promise<void>): Promise<void> => {
    let hasPassed = false;
    await context.test(title, async () => {
      await Promise.all([mia, ben, cy, bar].map(({ tab }) => tab.open("about:blank")));
      const today = club.pass(days);
      await treasurer.unlock(founder.desk);
      await steps(today);
      hasPassed = true;
    });
    assert.ok(hasPassed);
  };
  const drink = async (guest: ChromiumPhone, sign: string, price: number): Promise<void> => {
    await buy(guest, sign, price.toFixed(2));
    money.takings += price;
  };
  const payDues = async (member: ChromiumPhone, amount: number): Promise<void> => {
    await member.open(founder.invitation);
    await member.sees(new RegExp(`You owe ${amount.toFixed(2)} Pawn: Dues`), "owing");
    await member.press("Pay these dues");
    await member.sees(/✓ Chess Club\s+Dues.*Pay \d/s, "dues");
    await member.press(`Pay ${amount.toFixed(2)} Pawn`, 2);
    await member.sees(/✓ \d/);
    await member.press("Done");
    assert.doesNotMatch(await member.text(), /You owe/);
    money.dues += amount;
  };

  await month("new members, one of them by the camera, and a round of drinks", 20, async () => {
    await treasurer.add("Ben", cards[2], "30");
    await treasurer.unlock(founder.desk.replace(/#.*/, cards[3].publicLink.replace(/.*#/, "#")));
    await treasurer.at.sees(/Who gets this card/, "scanned");
    await treasurer.ask(["A new member"], { Name: "ben" });
    await treasurer.at.sees(/There is a member called ben/, "taken");
    await treasurer.order([], { Name: "Cy <b>Ørsted" }, /Cy <b>Ørsted becomes a member/);
    await treasurer.order(["Cy", "Top up"], { "Cash that you get": "25" }, /gets 25\.00 Pawn/);
    money.cashBox += 55;
    await scanNewCard(cy, cards[3]);
    await cy.seesBalance("25.00");
    await ben.open(beer);
    await ben.sees(/Scan your card/, "welcome");
    await scanNewCard(ben, cards[2]);
    await ben.seesBalance("30.00");
    await ben.open(beer);
    for (const more of [2, 3]) await ben.page.getByRole("button", { name: "One more" }).click().then(() => ben.sees(new RegExp(`Pay ${(2.5 * more).toFixed(2)}`)));
    await ben.press("Pay 7.50");
    await ben.sees(/3 × Beer\s+✓ 7\.50/, "round");
    await ben.press("The same again");
    await ben.sees(/You last bought this.*Pay 7\.50/s, "again");
    await ben.press("Pay 7.50");
    await ben.sees(/✓ 7\.50/);
    money.takings += 15;
  });

  await month("dues: one pays by phone, one partly in cash, and one is let off", 40, async () => {
    await treasurer.order(["Dues", "Charge dues"], { "For which period": "Spring", "Amount for each": "5" }, /3 members owe 5\.00 Pawn each/, "charge");
    await payDues(mia, 5);
    await treasurer.order(["Ben", "Book dues or a charge"], { "Amount in Pawn": "2", "The member pays dues in cash": null }, /Ben pays 2\.00 of dues/, "dues-in-cash");
    money.cashBox += 2;
    await treasurer.at.sees(/Ben\s+15\.00\s+owes 3\.00\s+Cy.*owes 5\.00\s+Mia\s+11\.00\s+Payments/s, "home");
    await treasurer.ask(["Dues"]);
    await treasurer.at.sees(/1 of 3 have paid/, "dues");
    await treasurer.ask(["Close", "Cy"]);
    await treasurer.at.sees(/Owes 5\.00 for Spring.*Top-up/s, "member");
    await treasurer.order(["Cancel these dues"], {}, /no longer owes/);
    await payDues(ben, 3);
  });

  await month("a price rises, and the old sign is refused", 60, async () => {
    await treasurer.order(["Bar and prices", "Change"], { "Price of Beer": "3" }, /Beer costs 3\.00.*refuse its old sign/);
    await mia.open(beer);
    await mia.sees(/This sign is out of date: Beer now costs 3\.00/, "old-sign");
    assert.doesNotMatch(await mia.text(), /Pay \d/);
    [beer, cola] = await treasurer.printSigns();
    await drink(mia, beer, 3);
    await bar.open(founder.invitation);
    await bar.sees(/Beer\s+✓ 3\.00.*3 × Beer/s);
    assert.doesNotMatch(await bar.text(), /check the amount/);
  });

  await month("a cleared browser, and a second phone of the bar", 45, async () => {
    await mia.open(founder.invitation);
    await mia.clearStorage();
    await scanNewCard(mia, cards[0]);
    await mia.sees(/8\.00 Pawn.*The bar: Beer.*Dues, Spring.*The bar: Cola.*Top-up/s, "restored");
    await drink(cy, cola, 1.5);
    const second = await club.phone("second-bar");
    await Promise.all([scanNewCard(second, cards[1]), bar.open(founder.invitation)]);
    for (const till of [bar, second]) await till.sees(/up to date.*The bar has 23\.50.*Cola\s+✓ 1\.50/s);
    assert.equal(await second.text(), await bar.text());
    await second.page.close();
  });

  await month("two cards are lost: one member moves her money, and the other is refunded on her new card", 50, async () => {
    await treasurer.order(["Mia", "Replace the card"], { "The card's public code": cards[4].code }, /The old card has 8\.00/, "replace");
    await mia.open(founder.invitation);
    await mia.sees(/no longer pays into this wallet/, "replaced");
    await scanNewCard(mia, cards[4]);
    await mia.sees(/Your new card/, "new-card");
    await mia.press("Move 8.00 Pawn");
    await mia.sees(/up to date\s+8\.00 Pawn.*From the former card/s);
    await treasurer.order(["Cy", "The card is lost"], {}, /nothing until there is a new card/, "lost");
    await bar.open(founder.invitation);
    await bar.press("Give it back");
    await bar.press("Yes, give");
    await bar.sees(/The wallet that has paid this is lost/);
    await treasurer.ask(["Cy", "Give a new card"], { "The card's public code": cards[3].code });
    await treasurer.at.sees(/This card is or was that of Cy/);
    await treasurer.order([], { "The card's public code": cards[5].code }, /on the new card/);
    await bar.open(founder.invitation);
    await bar.press("Give it back");
    await bar.press("Yes, give", 2);
    await bar.sees(/refunded/, "refunded");
    money.takings -= 1.5;
    await treasurer.order(["Cy", "Pay an expense"], { Amount: "10", "What for": "Lost card" }, /gets 10\.00 Pawn from the club/, "expense");
    await cy.open(founder.invitation);
    await cy.clearStorage();
    await scanNewCard(cy, cards[5]);
    await cy.seesBalance("11.50");
  });

  await month("a member cashes out and leaves, but the bar's card gets no cash", 70, async () => {
    await treasurer.ask(["Ben", "Cash out"], { "Cash to pay out": "12" }, "cash-out");
    await treasurer.at.sees(/Let Ben scan this/, "cash-out");
    await bar.open(await treasurer.at.scan());
    await bar.press("Pay 12.00");
    await treasurer.at.sees(/has come from another wallet, or has gone back: The bar\. Give no cash/, "cash-out-wrong");
    await treasurer.order(["Give it back"], {}, /12\.00 Pawn goes back/);
    await treasurer.ask(["Ben", "Cash out"], { "Cash to pay out": "12" });
    await treasurer.at.sees(/Let Ben scan this/);
    await ben.open(await treasurer.at.scan());
    await ben.sees(/Cash out.*gives you this in cash.*Pay 12/s, "cash-out");
    await ben.press("Pay 12.00");
    await treasurer.at.sees(/Ben has paid 12\.00/, "cash-out-paid");
    await treasurer.order(["Pay out the cash"], {}, /Ben has paid, and gets 12\.00 in cash/, "cash-out-booked");
    await treasurer.order(["Ben", "Leaves the club"], {}, /Ben leaves the club/, "leave");
    await treasurer.order(["Cash and bank"], { "Out of the cash box": null, "Amount in Pawn": "18,40", "What for": "Crate of beer" }, /18\.40 in cash goes out/, "cash");
    money.cashBox -= 12 + 18.4;
    await treasurer.order(["Dues", "Charge dues"], { "For which period": "Autumn" }, /2 members owe 5\.00/);
    await payDues(cy, 5);
    await bar.open(founder.invitation);
    await bar.press("Hand in the takings");
    await bar.press("Continue");
    await bar.sees(/The club's treasurer.*Pay 22\.00/s, "takings");
    await bar.press("Pay 22.00");
    await treasurer.ask(["Payments"]);
    await treasurer.at.sees(/Transfer\s+\+22\.00.*The bar/s, "payments");
  });

  await month("a new treasurer takes over with only her own words", 70, async () => {
    const nora = await club.newDesk("nora", { viewport: { width: 1100, height: 700 } });
    await nora.at.open(founder.desk);
    await nora.at.press("I am to be the new treasurer");
    await nora.at.sees(/Choose a password/); // the screen before has fields of the same names
    await nora.at.choosePassword("Create the wallet");
    await nora.at.writeWords();
    await nora.at.sees(/You are not the treasurer yet/, "successor");
    await treasurer.unlock(await nora.at.scan());
    await treasurer.at.sees(/successor's code/, "hand-over-form");
    await treasurer.at.press("Continue");
    await treasurer.at.type("Password", password);
    await treasurer.order([], {}, /You cannot take this back/, "hand-over");
    await treasurer.at.sees(/You have handed over/, "former");
    assert.doesNotMatch(await treasurer.at.text(), /Mia|Pass /);
    await nora.at.sees(/The club's machine is well.*Cy <b>Ørsted\s+6\.50\s+23\.50 on former cards\s+Mia\s+8\.00\s+owes 5\.00/s, "home");
    treasurer = nora;
    await payDues(mia, 5);
    await nora.order(["Mia", "Top up"], { "Cash that you get": "10" }, /Mia gets 10\.00/);
    money.cashBox += 10;
    await drink(mia, beer, 3);
  });

  await month("the annual report equals a recount and the cash box", 10, async (today) => {
    const { at } = treasurer;
    const saved = async (button = "Save the report"): Promise<string> => {
      const [download] = await Promise.all([at.page.waitForEvent("download"), at.press(button)]);
      return readFileSync(await download.path(), "utf8");
    };
    const figures = (text: string, label: string): number[] => [...text.matchAll(new RegExp(`(-?[\\d.]+)  .*${label}`, "gm"))].map(([, amount]) => Math.round(100 * Number(amount)));
    await at.press("Report");
    await at.sees(new RegExp(`from its founding to ${today}.*Crate of beer`, "s"), "report");
    const whole = await saved();
    const held = await recount(founder, cards.filter((_, index) => index !== 1));
    assert.deepEqual(figures(whole, "= at the end"), [held, Math.round(100 * money.cashBox)]);
    assert.deepEqual(["the bar's takings", "- dues$", "in lost or replaced", "- unexplained"].map((label) => figures(whole, label)[0]), [100 * money.takings, 100 * money.dues, 2350, 0]);
    assert.match(await saved("Save the journal as CSV"), /^[\d :-]+,expense,Cy <b>Ørsted,Lost card,10\.00,/m);
    const options = { input: await saved("Save the journal for hledger"), encoding: "utf8", env: { ...process.env, LC_ALL: "C.UTF-8" } } as const;
    assert.equal(parseFloat(execFileSync("hledger", ["-f-", "balance", "assets:cash box"], options)), Math.round(100 * money.cashBox) / 100);
    await at.page.getByLabel("First day").fill(club.pass(-30));
    await at.sees(/at the start\s+[1-9]/);
    const last = await saved();
    assert.deepEqual([figures(last, "top-ups")[0], figures(last, "= at the end")], [1000, figures(whole, "= at the end")]);
  });
  club.assertNoErrors();
});
