// SPDX-License-Identifier: Apache-2.0
// The first drink takes two scans, a PIN and a tap in both engines, with and without TLS. wallet/cards.test.ts has Chromium without it.
import { test } from "node:test";
import { CardClub, firstDrinks } from "../wallet/card_club";
import { webKitPhone } from "../wallet/phone";

void test("in Chromium with https", async (context) => {
  const club = await CardClub.found(context, "https");
  await firstDrinks(club, await club.phone("mia"), await club.phone("bar"));
  club.assertNoErrors();
});

for (const kind of ["http", "https"] as const) {
  void test(`in WebKitGTK with ${kind}`, async (context) => {
    const club = await CardClub.found(context, kind);
    await firstDrinks(club, await webKitPhone(context, "mia"), await webKitPhone(context, "bar"));
  });
}
