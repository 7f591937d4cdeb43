// SPDX-License-Identifier: Apache-2.0
// The story card while a run plays. The tests move the browser's clock themselves.
import assert from "node:assert/strict";
import { rooms } from "./rooms";
import { visits, type Visitor } from "./visit";

const visit = visits();

/** Plays the run for so many tenths of a second, and looks at the page after each. */
async function looksAt<Look>(visitor: Visitor, fragment: string, tenths: number, look: () => Look): Promise<Look[]> {
  const { page } = visitor;
  await page.clock.install({ time: 0 });
  await visitor.open(fragment);
  await visitor.run();
  await page.clock.pauseAt(3_600_000);
  await page.keyboard.press(" ");
  const looks: Look[] = [];
  while (looks.length < tenths) {
    await page.clock.runFor(100);
    looks.push(await page.evaluate(look));
  }
  return looks;
}

visit("the first card does not vanish before it is read, at five words a second", async (visitor) => {
  const looks = await looksAt(visitor, "#scenario=classroom&set=seed=1&at=0", 70, () => document.querySelector<HTMLElement>(".story")?.innerText ?? "");
  const seconds = looks.findIndex((text) => text !== looks[0]) / 10;
  assert.ok(seconds >= looks[0].split(/\s+/).length / 5, `it stays for ${seconds} s`);
  assert.match(looks[0], /blockchain/);
});

visit("while a run plays, the card counts the mempools that the table shows", async (visitor) => {
  const looks = await looksAt(visitor, "#scenario=classroom&set=seed=1&set=workload.payments_per_round=1&at=0", 85, () => ({
    card: /mempools? of (\d+)/.exec(document.querySelector(".story")?.textContent ?? "")?.[1],
    table: Array.from(document.querySelectorAll(".participants td:last-child")).filter((cell) => cell.textContent !== "0").length,
  }));
  const counts = looks.filter(({ card }) => card !== undefined);
  assert.deepEqual(counts.filter(({ card, table }) => Number(card) !== table), []);
  assert.ok(new Set(counts.map(({ table }) => table)).size >= 3, "the payment spreads meanwhile");
});

visit(
  "on a phone the whole picture is on the first screen, and stays in its place while the card changes",
  async (visitor) => {
    const looks = await looksAt(visitor, "#scenario=classroom&set=seed=1&at=0", 75, () => {
      const [picture, legend, heading, player] = [".card.network", ".legend", ".story h2", ".player"].map((part) => document.querySelector(part)?.getBoundingClientRect());
      return {
        text: document.querySelector(".story")?.textContent,
        top: picture?.top,
        isInSight: [picture, legend, heading].every((part) => part && player && part.bottom <= player.top),
      };
    });
    assert.ok(new Set(looks.map(({ text }) => text)).size > 2);
    assert.equal(new Set(looks.map(({ top }) => top)).size, 1);
    assert.ok(looks.every(({ isInSight }) => isInSight));
  },
  rooms.phone,
);
