// SPDX-License-Identifier: Apache-2.0
// Follows docs/anywhere.md, and then takes each machine away while a phone on another network pays. Times are printed, and never asserted.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ChromiumPhone, password } from "../wallet/phone";
import { atLast, Machine, Router, World } from "./world";

const steps = readFileSync("../docs/anywhere.md", "utf8").split(/^## /m)[1].split(/^\*\*\d+\.\*\* /m).slice(1);
const secret = "--password-file password";
const allWell = [/^All is well/, /4 of 4 answer; 1 more may fail/];

void test("the guide leads from a laptop to four services, and a phone pays while each is off, boots, or moves", { timeout: 1_200_000 }, async (context) => {
  const world = new World();
  context.after(() => world.end());
  await world.startAuthority();
  const routers = [1, 2, 3].map((number) => new Router(world, `198.18.${number}.1/16`));
  // Both homes have the same private address.
  const [laptop, home] = ["laptop", "home"].map((name, at) => new Machine(world, name, "192.168.1.20/24", routers[at]));
  const [pay, spare] = ["pay", "spare"].map((name, at) => new Machine(world, name, `198.18.10${at}.1/16`));
  const machines = { laptop, home, pay, spare };
  await Promise.all(Object.values(machines).map((each) => each.boot(true)));
  const phoneAt = async (router: Router, name: string): Promise<ChromiumPhone> => Object.assign(await ChromiumPhone.inTab(await world.browser(router, "192.168.1.99/24"), name), { unit: "Pawn" });
  const voucherFor = async (name: string): Promise<string> =>
    (JSON.parse(await laptop.good(`printf 'name,amount\\n${name},100\\n' >members.csv && bezant wallet vouchers members.csv --json ${secret} 2>/dev/null`)) as { link: string }[])[0].link;
  const join = async (phone: ChromiumPhone, name: string): Promise<void> => {
    await phone.join(await voucherFor(name));
    await atLast(() => phone.seesBalance("100.00"));
  };

  await laptop.runClub(`--name 'Chess Club' --unit Pawn ${secret}`);
  await laptop.says(0, /one disk has the only copy/);
  const ben = await phoneAt(routers[0], "ben");
  await join(ben, "Ben");
  await ben.tab.open("about:blank");

  assert.ok(steps.length <= 12);
  const places: [RegExp, Machine[]][] = [[/^On the laptop/, [laptop]], [/^On the first public/, [pay]], [/^On the second public/, [spare]], [/^On the member's/, [home]], [/On both public/, [pay, spare]]];
  const printed = { keys: [] as string[], invitation: "" };
  for (const step of steps) {
    if (step.startsWith("Point two")) for (const name of ["pay", "spare"] as const) world.name(`${name}.example.org`, machines[name].address);
    if (step.includes("signers add")) await laptop.says(1, /If that machine is new, go on with 'bezant signers add'/);
    if (step.includes("Ctrl+C")) await laptop.pressCtrlC();
    const line = /```sh\n(.*)\n```/.exec(step)?.[1].replace("INVITATION", printed.invitation).replace(/KEY1.*/, `${printed.keys.join(" ")} --yes`);
    for (const machine of line ? (places.find(([words]) => words.test(step))?.[1] ?? assert.fail(step)) : []) {
      const text = line === "bezant status" ? await machine.says(0, ...allWell) : await machine.good(line ?? "");
      if (line?.includes("--public")) assert.match(text, /can read the whole ledger/);
      if (line?.includes("--service") && machine !== laptop) printed.keys.push(/signer key (\w+)/.exec(text)?.[1] ?? assert.fail(text));
      printed.invitation ||= /invitation (\S+)/.exec(text)?.[1] ?? "";
      // A person is slower than Caddy.
      if (line?.includes("--public")) await atLast(() => laptop.good(`curl --silent --fail --output /dev/null https://${/--public (\S+)/.exec(line)?.[1]}`));
    }
  }
  for (const machine of [pay, spare]) assert.notEqual((await home.type(`curl --max-time 5 http://${machine.address}:7434`)).code, 0, "the port without TLS is closed");
  assert.match(await atLast(async () => /.*spare.*/.exec(await home.invitation())?.[0] ?? assert.fail()), /^https:\/\/pay\.example\.org\/#.*&servers=https:\/\/spare\.example\.org$/);

  const sign = await atLast(async () => /\S*spare\S*/.exec(await laptop.good(`bezant wallet request --standing --note Beer --name Bar ${secret}`))?.[0] ?? assert.fail());
  let bought = 0;
  const buy = async (phone: ChromiumPhone, when: string, open = (link: string) => phone.open(link)): Promise<void> => {
    const [start, amount] = [Date.now(), `0.${(bought += 1) + 10}`];
    await open(`${sign}&amount=${amount}`);
    await atLast(() => phone.sees(new RegExp(`Pay ${amount} Pawn`)));
    await phone.type("Password", password);
    await phone.press(`Pay ${amount}`);
    await atLast(() => phone.sees(/\bfinal\b/));
    context.diagnostic(`${when}: final after ${((Date.now() - start) / 1000).toFixed(1)} s`);
  };
  await buy(ben, "with a wallet at the laptop's page", async (link) => {
    await ben.open(link);
    await ben.sees(/My wallet is at 192\.168\.1\.20:7434/, "elsewhere");
    await ben.press("My wallet is at 192.168.1.20");
  });

  const mia = await phoneAt(routers[2], "mia");
  await join(mia, "Mia");
  await mia.sees(/now also uses these servers of the signers.*https:\/\/spare\.example\.org/s, "learnt");
  await mia.page.evaluate(async () => void (await navigator.serviceWorker.ready));
  for (const [name, machine] of Object.entries(machines)) {
    const witness = machine === laptop ? spare : laptop;
    await machine.cutPower();
    await buy(mia, `${name} is off`);
    await witness.says(1, /3 of 4 answer/, machine === pay ? /https:\/\/pay\.example\.org is off/ : /./);
    await machine.powerOn();
    await machine.says(0, ...allWell);
    await buy(mia, `${name} has booted`);
    if (machine === pay || machine === spare) {
      machine.move(machine.address.replace(/1$/, "2/16"));
      world.name(`${name}.example.org`, machine.address);
    } else {
      const router = routers[machine === laptop ? 0 : 1];
      router.move(router.address.replace(/1$/, "2/16"));
    }
    await buy(mia, `${name} has a new address`);
    for (const each of [machine, witness]) await each.says(0, ...allWell);
  }

  spare.close(443);
  await laptop.says(1, /members cannot pay while pay\.example\.org is off/, /if one more fails/, /https:\/\/spare\.example\.org .*does not answer/);
  await atLast(async () => assert.doesNotMatch(await laptop.invitation(), /spare/));
  spare.open();
  await laptop.says(0, ...allWell);

  // The first public machine leaves, and runs on. No node hands out its page, not after a boot either.
  const leaving = await pay.key();
  for (const machine of [laptop, home, spare]) await machine.good(`bezant signers remove ${leaving} --yes`);
  const namesSpare = (machine: Machine): Promise<void> => atLast(async () => assert.match(await machine.invitation(), /^https:\/\/spare\.example\.org\//));
  for (const machine of Object.values(machines)) await namesSpare(machine);
  for (const machine of [pay, spare, home]) await machine.cutPower();
  await home.powerOn();
  assert.match(await home.invitation(), /^https:\/\/spare\.example\.org\//);
});
