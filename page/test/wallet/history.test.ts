// SPDX-License-Identifier: Apache-2.0
// What a browser's history and session files keep. These browsers have a profile on the disk, as real ones do.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { chromium } from "playwright-core";
import { scratchFolder } from "../browser/program";
import { CardClub, scanNewCard, secretOf, Treasurer } from "./card_club";
import { ChromiumPhone, password, phoneSize } from "./phone";

/** `quit` gives the files of history and tabs as text. It leaves out zeros, so UTF-16 is found, too. */
async function usualBrowser(context: TestContext, name: string): Promise<{ at: ChromiumPhone; quit: () => Promise<string> }> {
  const folder = scratchFolder();
  const browser = await chromium.launchPersistentContext(folder, { ...phoneSize, executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: ["--no-proxy-server"] });
  context.after(() => browser.close());
  const filesIn = (part: string): string[] => readdirSync(join(folder, "Default", part)).map((file) => join(part, file));
  const quit = async (): Promise<string> => {
    await browser.close();
    const files = ["History", ...filesIn("Sessions"), ...filesIn("Session Storage")];
    return files.map((file) => readFileSync(join(folder, "Default", file), "latin1").replaceAll("\0", "")).join();
  };
  return { at: Object.assign(await ChromiumPhone.inTab(browser, name), { unit: "Pawn" }), quit };
}

const foundIn = (files: string, texts: string[]): string[] => texts.filter((text) => files.toLowerCase().includes(text.toLowerCase()));

void test("a browser's history", async (context) => {
  const club = await CardClub.found(context, "http");
  const { founder } = club;
  const [card, other] = await club.treasurer.printCards();

  await context.test("has no name that the desk has seen, and still keeps an order across a reload", async (step) => {
    const { at, quit } = await usualBrowser(step, "usual-desk");
    const treasurer = new Treasurer(at, founder.folder);
    await at.open(founder.desk);
    await at.type("Your seed phrase", /^(\w+ ){11}\w+$/m.exec(founder.printed)?.[0] ?? assert.fail());
    await at.choosePassword("Open the desk");
    await treasurer.add("Wilhelmina", card, "20");
    await treasurer.order(["Wilhelmina", "Rename"], { Name: "Philippa" }, /Philippa/);
    await treasurer.ask(["Cash and bank"], { "Into the cash box": null, "Amount in Pawn": "5", "What for": "From Bartholomew" });
    await at.sees(/Is this right/);
    await at.page.reload();
    await at.type("Password", password);
    await at.press("Unlock");
    await treasurer.order([], {}, /5\.00 in cash/);
    await at.press("Report");
    await at.sees(/From Bartholomew/);
    assert.deepEqual(foundIn(await quit(), ["sealedText", "Wilhelmina", "Philippa", "Bartholomew"]), ["sealedText"]);
  });

  await context.test("does not open a card that was removed, and has no name of a pasted link", async (step) => {
    const { at, quit } = await usualBrowser(step, "friend");
    await at.open(card.secretLink);
    await at.type("PIN", other.pin);
    await at.press("Open the card");
    await at.sees(/The PIN is wrong/, "wrong-pin");
    await scanNewCard(at, { ...card, pin: card.pin.toLowerCase().replace("-", " ") });
    await at.seesBalance("20.00");
    await at.open(card.secretLink);
    await at.seesBalance("20.00");
    await at.press("Pay");
    await at.type("Link or address", `${other.publicLink}&amount=1&name=Cornelius`);
    await at.press("Continue");
    await at.sees(/Cornelius/);
    await at.page.goBack();
    await at.press("Continue");
    await at.sees(/Cornelius/);
    for (const name of ["Close", "Settings", "Remove this wallet"]) await at.press(name);
    await at.sees(/If your card has no PIN/, "remove-card");
    for (const name of ["I have the printed card", "Remove it"]) await at.press(name);
    await at.sees(/Scan your card/);
    const files = await quit();
    assert.deepEqual(foundIn(files, ["claimedName", "Cornelius", secretOf(card), card.pin, card.pin.replace("-", " ")]), ["claimedName"]);
    const kept = new Set(files.match(/#network=\w{16}(&card=[0-9a-f]{48}|&wallet=[0-9a-f]{16})?/g));
    assert.ok([...kept].some((fragment) => card.secretLink.endsWith(fragment)));
    for (const fragment of kept) {
      const thief = await club.phone("thief");
      await thief.open(card.secretLink.replace(/#.*/, fragment));
      await thief.sees(/Type the PIN|Scan your card/);
      await thief.page.close();
    }
  });
  club.assertNoErrors();
});
