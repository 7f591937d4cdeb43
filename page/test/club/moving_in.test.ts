// SPDX-License-Identifier: Apache-2.0
// A club of 60 moves in from its spreadsheet, and lives a month with bank transfers (docs/club.md).
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { CardClub, scanNewCard } from "../wallet/card_club";

const firstNames = ["Björn", "Mia", "Zoë", "Иван", "Cy <b>", "美玲"];
const lastNames = ["Adler", "Berg", "Çelik", "Dorn", "Eck", "Funk", "Gómez", "Holm", "Ito", "Jung"];
/** In hundredths. Three members pay no dues. */
const members = lastNames.flatMap((last) => firstNames.map((first) => ({ first, last }))).map((names, index) => ({
  ...names,
  name: `${names.first} ${names.last}`,
  balance: [1250, 0, -830, 4005][index % 4],
  rate: index >= 57 ? 0 : [2000, 1000, 3500][index % 3],
}));
const sumOf = (amounts: number[]): number => amounts.reduce((sum, each) => sum + each, 0);
const [credits, debts, dues] = [members.map(({ balance }) => Math.max(balance, 0)), members.map(({ balance }) => Math.max(-balance, 0)), members.map(({ rate }) => rate)].map(sumOf);
const german = (cents: number): string => `${(cents / 100).toFixed(2).replace(".", ",")} €`;
const sheetOf = (rows: typeof members, heading = "Saldo"): string =>
  [`Nr.\tName\tVorname\t${heading}\tBeitrag`, ...rows.map((each, index) => [index + 1, each.last, each.first, german(each.balance), german(each.rate)].join("\t")), `\tSumme\t\t1,00 €`].join("\r\n");

void test("60 members move in, and pay a month by bank", { timeout: 1_200_000 }, async (context) => {
  const club = await CardClub.found(context, "moving clock");
  const { treasurer } = club;
  const { at } = treasurer;
  let taps = 0;
  const tap = async (...names: string[]): Promise<void> => {
    for (const name of names) await at.press(name);
    taps += names.length;
  };
  const paste = async (text: string): Promise<void> => {
    await tap("Move in from a spreadsheet");
    await at.page.getByLabel("Paste the cells here").fill(text);
    taps += 2;
    await at.inspect("paste");
    await tap("Continue");
  };
  const saved = async (button: string): Promise<string> => {
    const [download] = await Promise.all([at.page.waitForEvent("download"), at.press(button)]);
    return readFileSync(await download.path(), "utf8");
  };
  const assertBooks = async (wanted: Record<string, [string, number]>): Promise<void> => {
    await at.press("Report");
    await at.sees(/net worth/, "report");
    const [report, input] = [await saved("Save the report"), await saved("Save the journal for hledger")];
    for (const [label, [account, cents]] of Object.entries(wanted)) {
      const balance = execFileSync("hledger", ["-f-", "balance", "--depth=2", "--empty", account], { input, encoding: "utf8", env: { ...process.env, LC_ALL: "C.UTF-8" } });
      const figures = [new RegExp(`(-?[\\d.]+)  .*${label}`).exec(report)?.[1], balance.trim().split("\n").at(-1)];
      assert.deepEqual(figures.map((each) => Math.abs(Math.round(100 * Number(each)))), [cents, cents], label);
    }
    await at.press("Close");
  };
  const books = (owed: number, bank: number): Parameters<typeof assertBooks>[0] => ({
    "money in wallets": ["liabilities", credits],
    "dues that members owe": ["assets:dues", owed],
    "the cash box": ["assets:cash box", 0],
    ...(bank > 0 && { "the bank account": ["assets:bank", bank] }),
  });

  await context.test("a column that is not clear is asked for, and cards that nobody confirms enter nothing", async () => {
    await paste(sheetOf(members.slice(0, 2), "Deckel").replace("Beitrag", "Betrag"));
    await at.sees(/not clear what each column has/, "unclear");
    await at.page.getByLabel(/^Deckel/).selectOption("balance");
    await at.page.getByLabel(/^Betrag/).selectOption("rate");
    await at.sees(/Björn Adler\s+12\.50\s+20\.00.*add up to 12\.50, and not to/s);
    await at.press("Make 2 cards");
    await at.sees(/Print the cards/);
    await at.press("Close");
    await at.sees(/Members have\s+0\.00.*Print blank cards: one for each/s);
  });

  const mia = await club.phone("mia");
  await context.test("moving in takes at most 15 taps, and the report equals the sheet", async () => {
    taps = 0;
    await paste(sheetOf(members));
    await at.sees(new RegExp(`60 members\\s+${credits / 100}\\s+${debts / 100}0`), "sheet");
    await tap("Make 60 cards");
    await at.page.waitForSelector(".printed-card", { timeout: 600_000 });
    if (process.env.PICTURES) await at.page.pdf({ path: join(process.env.PICTURES, "named-cards.pdf"), format: "A4" });
    const card = at.page.locator(".printed-card", { hasText: "Zoë Adler" });
    const path = join(club.founder.folder, "code.png");
    await at.page.emulateMedia({ media: "print" });
    await card.locator(".qr").last().screenshot({ path });
    await at.page.emulateMedia({ media: null });
    const secretLink = execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", path], { encoding: "utf8" }).trim();
    const pin = await card.locator(".pin b").innerText();
    await tap("Print");
    taps += 1; // the browser's own button
    await at.sees(/I hold all 60 cards/, "printed");
    await tap("I hold all");
    await at.sees(/60 members get their cards.*Yes, do it/s, "move-in");
    assert.doesNotMatch(await at.page.evaluate(() => JSON.stringify(history.state)), /Adler|tbzt1/);
    await tap("Yes, do it");
    await at.sees(/It is final/, "move-in-done");
    await tap("Go on");
    context.diagnostic(`${taps} taps`);
    assert.ok(taps <= 15);
    await assertBooks(books(debts, 0));
    await scanNewCard(mia, { secretLink, pin, publicLink: "", code: "", words: "" });
    await mia.sees(/You owe 8\.30 Pawn: Opening balance/, "opening-debt");
  });

  await context.test("a sheet that is pasted again counts once", async () => {
    await paste(sheetOf(members.map((each) => ({ ...each, balance: 2 * each.balance }))));
    await at.sees(/Björn Adler\s+keeps the card · balance booked before\s+12\.50.*The sheet has 25\.00 for Björn Adler, which is not booked/s, "sheet-again");
    await at.press("Continue");
    await at.sees(/This was done already/);
    await at.press("Close");
  });

  await context.test("a month with 57 transfers takes at most 70 taps", async () => {
    taps = 0;
    await tap("Dues", "Charge dues", "Continue");
    await at.sees(/19 members owe 10\.00 Pawn each.*19 members owe 20\.00.*19 members owe 35\.00/s, "rates");
    await tap("Yes, do it", "Go on");
    await at.sees(/0 of 57 have paid/);
    await mia.sees(/You owe 35\.00 Pawn: Dues, /);
    await tap(...members.slice(0, 57).map(({ name }) => name));
    await at.inspect("ticked");
    await tap("Book the ticked dues");
    await at.sees(new RegExp(`57 members have paid ${dues / 100}\\.00 in all`), "tick-off");
    await tap("Yes, do it", "Go on");
    await at.sees(/Charge \w+ \d{4}\s+Charge other dues.*57 of 57 have paid/s, "dues-next");
    context.diagnostic(`${taps} taps`);
    assert.ok(taps <= 70);
    await at.press("Charge other dues");
    await at.press("Leave somebody out");
    await at.sees(/19 members with the rate 35\.00/, "rates-form");
    await at.press("Close");
    await assertBooks(books(debts, dues));
    await mia.sees(/^(?!.*Dues, ).*Opening balance/s);
  });

  await context.test("a member's page has every booking, and a wrong one is taken back", async () => {
    await at.press("Zoë Adler");
    await at.press("Book dues or a charge");
    await at.page.getByLabel("Day, unless").fill(new Date(Date.now() - 9 * 86_400_000).toISOString().slice(0, 10));
    await treasurer.ask([], { "The member pays dues by bank": null, "Amount in Pawn": "100", "What for": "A year" }, "book");
    await at.sees(/owes only 8\.30, so 91\.70 counts for the next dues/, "ahead");
    await at.press("No, go back");
    await at.sees(/Book for Zoë/);
    await at.press("Continue");
    await treasurer.agree(/has paid 100\.00.*It counts for/);
    await at.press("Go on");
    await at.sees(/Paid too much\s+91\.70.*A year.*entered:.*Dues by bank.*Dues charged.*Opening debt/s, "member");
    await treasurer.order(["This was a mistake"], {}, /100\.00 for Zoë Adler is reversed/);
    await assertBooks(books(debts, dues));
    await at.type("Find a member", "bjorn h");
    await at.sees(/Members\s+Find[^\n]*\s+Björn Holm\s+\S+\s+(owes \S+\s+)?Payments/, "found");
  });
  club.assertNoErrors();
});
