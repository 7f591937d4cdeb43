// SPDX-License-Identifier: Apache-2.0
// Prints the time from a guest's tap until the bar's screen shows the payment as final. Each beer has a page of its own, as after a scan.
import { setTimeout as sleep } from "node:timers/promises";
import { Club, drinkBeer, openBar } from "./bar";
import { slowed } from "./slowing";

const ends: (() => unknown)[] = [];
const club = await Club.start({ after: (end) => ends.push(end) }, "signed");
try {
  const [mia, bar] = [await club.phone("mia"), await club.phone("bar")];
  const code = await openBar(await club.printVouchers(), mia, bar);
  const times: number[] = [];
  for (let beer = 1; beer <= 15; beer += 1) {
    await mia.open(code);
    await mia.sees(/Pay 1\.50 BZT/);
    await slowed(club.browser, 4, async () => {
      await sleep(1000); // the guest reads the screen
      const began = performance.now();
      await drinkBeer(mia, bar, beer);
      times.push(Math.round(performance.now() - began));
    });
  }
  times.sort((one, other) => one - other);
  console.log(`from the tap to the bar's screen, both slowed four times: median ${times[7]} ms, target 1000; longest ${times[14]} ms`);
} finally {
  for (const end of ends) await end();
}
