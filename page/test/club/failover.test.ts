// SPDX-License-Identifier: Apache-2.0
// A phone on plain http outlives each of four signing machines. The times are printed, and never asserted.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { eventually, openBrowser } from "../browser/visit";
import { machinesOf, phonesOf, wholeInvitation, type Machine } from "../wallet/machines";
import { password } from "../wallet/phone";

interface Signing {
  state: string;
  blocks: number;
}

/** Runs in the page. Taps the button that pays, and gives the milliseconds until the page shows the payment as final. */
function payAndWait(): Promise<number> {
  return new Promise((done) => {
    const start = performance.now();
    const look = (): unknown => /\bfinal\b/.test(document.body.innerText) && done(Math.round(performance.now() - start));
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
    Array.from(document.querySelectorAll("button")).find((each) => /^Pay \d/.test(each.textContent))?.click();
  });
}

void test("a phone goes on paying while each machine in turn is frozen, killed, and put back from a backup", { timeout: 600_000 }, async (context) => {
  const machines = await machinesOf(context, ["ada", "ben", "cy", "dee"]);
  const [ada] = machines;
  await Promise.all(machines.map((each) => each.begin()));
  const [invitation, shop] = [await wholeInvitation(ada, machines), await ada.address()];
  const mia = await (await phonesOf(context))("failover");
  await mia.join(invitation);
  await mia.sees(/now also uses these servers of the signers.*ben\.test.*cy\.test.*dee\.test/s, "learnt");
  await mia.press("Got it");
  await ada.pay(await mia.request("500", "Welcome"), "--data", "data");
  await mia.press("Close");
  await mia.seesBalance("500.00");
  await mia.press("Settings");
  await mia.press("Pay with one tap");
  await mia.type("Limit", "500");
  await mia.type("Password", password);
  await mia.press("Set the limit");
  await mia.seesBalance("500.00");

  let paid = 0;
  /** A camera opens a new page, or gives the link to the page that is open. */
  const pay = async (tab: "new" | "same", witness = ada): Promise<string> => {
    const link = `${invitation}&to=${shop}&amount=${(paid += 1)}`;
    const tip = await eventually(() => witness.at("rpc", "getblockhash", `${paid}`));
    const signed = witness.at("rpc", "waitfornewblock", "0", tip.trim()).then(() => Date.now());
    await (tab === "new" ? mia.open(link) : mia.tab.open(link));
    await mia.sees(new RegExp(`Pay ${paid}\\.00 BZT`));
    const [tap, shown] = [Date.now(), await mia.page.evaluate(payAndWait)];
    return `final ${(await signed) - tap} ms after the tap, and shown after ${shown}`;
  };
  const otherThan = (machine: Machine): Machine => machines[machine === ada ? 1 : 0];
  const payWithout = async (machine: Machine, failure: string): Promise<void> => {
    const [start, first] = [Date.now(), await pay("new", otherThan(machine))];
    const sinceFailure = Date.now() - start;
    context.diagnostic(`${machine.name} ${failure}: ${first}, ${sinceFailure} ms after the failure; the next ${await pay("same", otherThan(machine))}`);
  };
  const recover = (machine: Machine, mayResume = false): Promise<void> =>
    eventually(async () => {
      const { state, blocks } = await machine.ask<Signing>("getsigninginfo");
      if (mayResume && state === "stopped") await machine.at("signers", "resume", "--yes");
      assert.deepEqual({ state, blocks }, { state: "up_to_date", blocks: paid + 1 });
    });

  context.diagnostic(`all run: ${await pay("new")}`);
  for (const machine of machines) {
    machine.signal("SIGSTOP");
    await payWithout(machine, "frozen");
    machine.backUp();
    machine.signal("SIGCONT");
    await recover(machine);
    await pay("new");

    await machine.kill();
    await payWithout(machine, "killed");
    await machine.begin();
    await recover(machine);

    await machine.kill();
    machine.putBack();
    await machine.begin();
    context.diagnostic(`${machine.name} put back: ${await pay("new", otherThan(machine))}`);
    await recover(machine, true);
  }
  await mia.press("Done");
  await mia.sees(new RegExp(`✓ up to date\\s+${500 - (paid * (paid + 1)) / 2 - 1}\\.99`), "home");
  assert.doesNotMatch(await mia.text(), /now also uses/);
  assert.deepEqual(mia.tab.errors, []);
});

void test("the explorer says who is reachable, and how many more may fail", { timeout: 120_000 }, async (context) => {
  const machines = await machinesOf(context, ["ada", "ben", "cy", "dee"]);
  const [ada, , , dee] = machines;
  await Promise.all(machines.map((each) => each.begin()));
  const { key } = await dee.ask<{ key: string }>("getsigninginfo");
  await ada.ask("getsigninginfo");
  const browser = await openBrowser();
  context.after(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`http://${readFileSync(join(ada.folder, "data/rpc.address"), "utf8").trim()}/`);
  const sees = (pattern: RegExp): Promise<void> => eventually(async () => assert.match(await page.innerText("body"), pattern));
  await sees(/reachable\s+4 of 4\s+may fail\s+1 more, and payments go on/);
  await dee.kill();
  await sees(new RegExp(`reachable\\s+3 of 4; not ${key.slice(0, 8)}.*may fail\\s+none; payments would wait`, "s"));
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, "explorer-signers.png") });
});
