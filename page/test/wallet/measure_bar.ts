// SPDX-License-Identifier: Apache-2.0
// Prints the time from a guest's tap until the bar's screen shows the payment as final: on slow phones, and on a busy evening.
// Each beer has a page of its own, as after a scan. BEERS sets their number.
import { readdirSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Club, drinkBeer, openBar } from "./bar";
import { Crowd } from "./crowd";
import type { ChromiumPhone } from "./phone";
import { slowed } from "./slowing";

const beers = Number(process.env.BEERS ?? 15);
const [openPhones, gapMilliseconds] = [200, 300];

function report(what: string, times: number[], target: number): void {
  const sorted = times.map(Math.round).sort((one, other) => one - other);
  console.log(`from the tap to the bar's screen, ${what}: median ${sorted[sorted.length >> 1]} ms, target ${target}; longest ${sorted.at(-1)} ms`);
}

/** Runs in the page. Gives the time of day at which it first has the text. */
function timeOfText(text: string): Promise<number> {
  return new Promise((done) => {
    const look = (): unknown => document.body.textContent.includes(text) && done(Date.now());
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
}

/** Runs in the page. Gives the time of day of the tap. */
function timeOfTap(name: string): number {
  const button = Array.from(document.querySelectorAll("button")).find((each) => each.textContent.trim().startsWith(name));
  if (!button) throw new Error(`no button "${name}"`);
  const time = Date.now();
  button.click();
  return time;
}

/** The guest taps after four top-ups and sales of others, of which the last is a sale. `sold` counts the bar's sales before. */
async function timeAmongSales(club: Club, mia: ChromiumPhone, bar: ChromiumPhone, code: string, sold: number): Promise<number> {
  const topUp = `#to=${(await club.founder.call("getnewaddress")) as string}&amount=1`;
  await mia.open(code);
  await mia.sees(/Pay 1\.50 BZT/);
  const ticked = bar.page.evaluate(timeOfText, `BZT in ${sold + 3} payment`);
  for (const link of [topUp, code, topUp, code]) await Promise.all([club.founder.call("sendlinks", [link]), sleep(gapMilliseconds)]);
  const tapped = await mia.page.evaluate(timeOfTap, "Pay 1.50 BZT");
  await bar.sees(new RegExp(`BZT in ${sold + 3} payment`));
  return (await ticked) - tapped;
}

const ends: (() => unknown)[] = [];
const club = await Club.start({ after: (end) => ends.push(end) }, "signed");
try {
  const [mia, bar] = [await club.phone("mia"), await club.phone("bar")];
  const code = await openBar(await club.printVouchers(), mia, bar);
  const slow: number[] = [];
  for (let beer = 1; beer <= beers; beer += 1) {
    await mia.open(code);
    await mia.sees(/Pay 1\.50 BZT/);
    await slowed(club.browser, 4, async () => {
      await sleep(1000); // the guest reads the screen
      const began = performance.now();
      await drinkBeer(mia, bar, beer);
      slow.push(performance.now() - began);
    });
  }
  report("both slowed four times", slow, 1000);

  const { founder } = club;
  founder.data = dirname(readdirSync(founder.folder, { recursive: true, encoding: "utf8" }).find((path) => path.endsWith("rpc.address")) ?? "");
  await founder.call("walletpassphrase", "the founder's password", 3600);
  const crowd = new Crowd(founder.server, (await founder.call("getblockhash", 0)) as string, openPhones);
  ends.unshift(() => crowd.end());
  while (crowd.rounds < openPhones) await sleep(100);
  const busy: number[] = [];
  for (let beer = 0; beer < beers; beer += 1) busy.push(await timeAmongSales(club, mia, bar, code, beers + 3 * beer));
  report(`unslowed, sales ${gapMilliseconds / 1000} s apart, ${openPhones} phones open`, busy, 150);
  console.log(`the open phones caught up ${crowd.rounds} times, and were refused ${crowd.refusals} times`);
} finally {
  for (const end of ends) await end();
}
