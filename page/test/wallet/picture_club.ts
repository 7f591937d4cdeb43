// SPDX-License-Identifier: Apache-2.0
// Makes the pictures of docs/club.md: a card, the desk, and the bar.
import type { Locator, Page } from "playwright-core";
import { savePicture } from "../browser/png";
import { buy, CardClub, scanNewCard } from "./card_club";

const viewport = { width: 380, height: 680 };
const ends: (() => unknown)[] = [];
const shotOf = async (part: Page | Locator): Promise<string> => `<img src="data:image/png;base64,${(await part.screenshot()).toString("base64")}">`;
try {
  const club = await CardClub.found({ after: (end) => ends.push(end) }, "http");
  const { treasurer } = club;
  const desk = treasurer.at;
  const save = async (name: string, shots: string[], size = { ...viewport, width: 3 * viewport.width + 12 }): Promise<void> => {
    const all = await club.browser.newPage({ viewport: size });
    await all.setContent(`<body style="display: flex; align-items: start; gap: 6px; margin: 0; background: ${shots.length > 1 ? "#16202c" : "white"}">${shots.join("").replaceAll("<img", `<img style="height: ${size.height}px"`)}`);
    await savePicture(all, `../docs/${name}.png`);
  };
  await desk.page.setViewportSize(viewport);
  const cards = await treasurer.printCards();
  for (const [index, name] of ["Mia", "Ben"].entries()) await treasurer.add(name, cards[index], `${20 + 15 * index}`);
  await treasurer.openBar(cards[3]);
  const signs = await treasurer.printSigns();
  await treasurer.order(["Dues", "Charge dues"], { "For which period": "May", "Amount for each member": "5" }, /2 members owe/);

  const [mia, bar] = [await club.phone("mia", { viewport }), await club.phone("bar", { viewport })];
  await scanNewCard(bar, cards[3]);
  await scanNewCard(mia, cards[0]);
  await mia.seesBalance("20.00");
  await buy(mia, signs[1], "1.50");
  await mia.open(signs[0]);
  await mia.sees(/Pay 2\.50/);
  const sign = await shotOf(mia.page);
  await mia.press("Pay ");
  await bar.sees(/4\.00 Pawn in 2 payments/);
  await mia.press("Done");
  await mia.sees(/16\.00.*May/s);
  await save("bar", [sign, await shotOf(bar.page), await shotOf(mia.page)]);

  await desk.sees(/Mia\s+16\.00/);
  const shots = [await shotOf(desk.page)];
  await desk.press("Mia");
  await desk.sees(/Top-up/);
  shots.push(await shotOf(desk.page));
  await treasurer.ask(["Top up"], { "Cash that you get": "10" });
  await desk.sees(/Yes, do it/);
  await save("desk", [...shots, await shotOf(desk.page)]);

  await treasurer.ask(["Close", "Print blank cards", "Make the cards"]);
  await Promise.all([desk.page.emulateMedia({ media: "print" }), desk.page.setViewportSize({ width: 718, height: 1047 })]);
  const card = desk.page.locator(".printed-card").first();
  const box = await card.boundingBox();
  await save("card", [await shotOf(card)], { width: Math.round(box?.width ?? 0), height: Math.round(box?.height ?? 0) });
} finally {
  for (const end of ends) await end();
}
