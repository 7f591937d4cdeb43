// SPDX-License-Identifier: Apache-2.0
// Prints the time from the first scan of a card in a new club until the phone shows its money. The browser has cached nothing, and the PIN is typed at once.
import { buy, CardClub, firstDrinks } from "./card_club";
import { slowed } from "./slowing";

const visits = 7;
const ends: (() => unknown)[] = [];
try {
  const club = await CardClub.found({ after: (end) => ends.push(end) }, "http");
  const [mia, bar] = [await club.phone("mia"), await club.phone("bar")];
  const { cards, signs } = await firstDrinks(club, mia, bar);
  await Promise.all([mia, bar, club.treasurer.at].map(({ page }) => page.close()));
  const times: number[] = [];
  for (let visit = 0; visit < visits; visit += 1) {
    const phone = await club.phone("new");
    await slowed(club.browser, 4, async () => {
      const began = performance.now();
      await phone.page.goto(cards[0].secretLink, { waitUntil: "commit" });
      await phone.page.fill("[name=pin]", cards[0].pin);
      await phone.page.keyboard.press("Enter");
      await phone.page.waitForFunction((balance) => document.body?.textContent.includes(balance), (16 - 1.5 * visit).toFixed(2));
      times.push(Math.round(performance.now() - began));
    });
    await buy(phone, signs[1], "1.50");
    await phone.page.context().close();
  }
  times.sort((one, other) => one - other);
  console.log(`a card opens, slowed four times: median ${times[visits >> 1]} ms, target 2500; longest ${times[visits - 1]} ms`);
} finally {
  for (const end of ends) await end();
}
