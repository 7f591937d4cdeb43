// SPDX-License-Identifier: Apache-2.0
// A browser keeps a wallet for one origin, and a club has several servers. Ada signs alone; Ben's links name her page, and Cy's his own.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { violationsIn } from "../axe";
import { machinesOf, phonesOf, wholeInvitation } from "./machines";

void test("a club with three servers", async (context) => {
  const machines = await machinesOf(context, ["ada", "ben", "cy"], 1);
  const [ada, ben, cy] = machines;
  ben.flags.push("--wallets-page", ada.url);
  await Promise.all(machines.map((each) => each.begin()));
  const [ofAda, ofBen, ofCy] = await Promise.all(machines.map((each) => wholeInvitation(each, [ada, each])));
  const [phone, shop] = [await phonesOf(context), await ada.address()];
  const mia = await phone("origins");
  await mia.join(ofAda);
  await mia.seesBalance("0.00");

  await context.test("a server that does not sign is used only after a tap", async () => {
    await mia.press("Settings");
    await mia.sees(/ada\.test\S+\s+✓ has.*(\.test\S+\s+is not used yet.*){2}/s, "offered");
    await mia.press("Use it");
    await mia.sees(/(✓ has this wallet's chain.*){2}is not used yet/s);
  });

  await context.test("a voucher that names another page goes to the wallet's only by a tap, and later links by themselves", async () => {
    writeFileSync(join(ada.folder, "list.csv"), "name,amount\nMia,5\n");
    const [{ link }] = JSON.parse(await ada.at("wallet", "vouchers", "list.csv", "--wallet", "ada.bzw", "--json", "--password-file", "password")) as { link: string }[];
    assert.doesNotMatch(link, /(ben|cy)\.test/, "any stranger could be such a peer");
    await mia.open(`${ofCy}&${link.slice(link.indexOf("amount="))}`);
    await mia.sees(/This voucher has 5\.00 BZT.*My wallet is at ada\.test/s, "elsewhere");
    assert.deepEqual(await violationsIn(mia.page), []);
    assert.equal(new URL(mia.page.url()).origin, cy.url);
    await mia.press("My wallet is at ada");
    await mia.seesBalance("5.00");
    await mia.open(`${ofCy}&to=${shop}&amount=2`);
    await mia.sees(/Pay 2\.00 BZT/);
  });

  await context.test("a wrong choice can be taken back", async () => {
    const lea = await phone("wrong");
    await lea.open(`${ofCy}&to=${shop}&amount=2`);
    await lea.press("My wallet is at ada");
    await lea.press("My wallet is at cy");
    await lea.sees(/My wallet is at ada.*comes from cy\.test/s);
  });

  await context.test("while the page's server is off, another's code opens the wallet, and a newcomer joins", async () => {
    const zoe = await phone("stand-in");
    await zoe.open(ofAda);
    await zoe.sees(/A wallet on this phone/);
    await ada.kill();
    assert.ok(ofBen.startsWith(`${ada.url}/#`), ofBen);
    for (const invitation of [ofBen, ofCy]) {
      await mia.open(`${invitation}&to=${shop}&amount=1`);
      await mia.sees(/Pay 1\.00 BZT/);
    }
    await zoe.open(ofBen);
    await zoe.sees(/ada\.test\S+ does not answer, so a wallet made now also uses http:..ben\.test/, "welcome-off");
    await zoe.join(ofBen);
    await zoe.seesBalance("0.00");
    assert.deepEqual([...mia.tab.errors, ...zoe.tab.errors], []);
  });
});
