// SPDX-License-Identifier: Apache-2.0
// Measures what a phone and a terminal need with 1,000 and with 10,000 payments in their history, on a signed network with a real
// node. All are paid to one standing code, or with the argument `fresh` each to a request of its own.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { programPath } from "../browser/program";
import { openBrowser } from "../browser/visit";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize } from "./phone";
import { pageSecondsOf } from "./slowing";

const sizes = [1_000, 10_000];
const batch = 250;
const runs = 7;
const words = `${"abandon ".repeat(11)}about`;
const password = ["--password-file", "password"];
const bar = ["--wallet", "bar.bzw"];
const founder = new Founder();
const browser = await openBrowser();
/** Of the bar, in hundredths of a BZT. */
let money = 0;

/** Pays each address a hundredth in a payment of its own, and waits for the blocks. */
async function pay(addresses: string[]): Promise<void> {
  await founder.payEach(addresses, 0.01);
  money += addresses.length;
}

async function requests(count: number, ...flags: string[]): Promise<string[]> {
  writeFileSync(join(founder.folder, "guests.csv"), ["name", ...Array.from({ length: count }, (_, index) => `guest ${money + index}`)].join("\n"));
  const printed = await founder.run(["wallet", "request", ...(flags.length > 0 ? flags : ["--table", "guests.csv", "--note", "Beer", "--amount", "0.01"]), ...bar, ...password]);
  return [...new Set(printed.match(/(?<=[=\s])\w+1\w{59}/g))];
}

async function median(measure: () => number | Promise<number>): Promise<number> {
  const times: number[] = [];
  while (times.length < runs) times.push(await measure());
  return times.sort((one, other) => one - other)[runs >> 1];
}

/** Gives the processor time of a command of the wallet. */
function secondsOf(...command: string[]): number {
  const script = ["-c", 'TIMEFORMAT="%3U %3S"; time "$@" 2>&1', "bash", resolve(programPath()), "wallet", ...command, ...bar];
  const { status, stdout, stderr } = spawnSync("bash", script, { cwd: founder.folder, encoding: "utf8" });
  assert.equal(status, 0, stdout);
  return stderr.split(" ").reduce((sum, each) => sum + Number(each), 0);
}

/** Runs in the page. It looks only when the page changes, because polling would count as the page's work. */
function untilShown(pattern: string): Promise<void> {
  return new Promise((done, fail) => {
    const look = (): unknown => new RegExp(pattern).test(document.body.innerText) && (observer.disconnect(), done());
    const observer = new MutationObserver(look);
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    setTimeout(() => fail(new Error(`no ${pattern} in: ${document.body.innerText}`)), 120_000);
    look();
  });
}

async function measurePhone(nextAddress: () => Promise<string[]>): Promise<Record<string, number>> {
  const phone = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "measure");
  const showsAll = (): Promise<void> => phone.page.evaluate(untilShown, `✓ up to date\\s+${(money / 100).toFixed(2)}`);
  await phone.open(founder.invitation);
  await phone.press("Restore from seed phrase");
  await phone.restore(words);
  await showsAll();
  const opens = await median(() => pageSecondsOf(browser, () => phone.page.reload().then(showsAll)));
  // The browser counts in hundredths of a second, so each run has five payments.
  const shows = await median(async () => {
    const addresses: string[][] = [];
    while (addresses.length < 5) addresses.push(await nextAddress());
    const payAll = async (): Promise<void> => {
      for (const address of addresses) await pay(address).then(showsAll);
    };
    return (await pageSecondsOf(browser, payAll)) / addresses.length;
  });
  await phone.page.context().close();
  return { "a phone opens": opens, "it shows a new payment": shows };
}

async function measureTerminal(): Promise<Record<string, number>> {
  // It pays itself, so its sum changes only by the fees.
  const own = await founder.address("bar.bzw");
  secondsOf("balance");
  return {
    "wallet balance": await median(() => secondsOf("balance")),
    "wallet send": await median(() => secondsOf("send", own, "0.01", ...password)),
  };
}

try {
  await founder.serveForMany();
  await founder.run(["wallet", "restore", "bar.bzw", "--server", founder.invitation, ...password], `${words}\n`);
  const [code] = await requests(0, "--standing");
  const addresses = (count: number): Promise<string[]> => (process.argv[2] === "fresh" ? requests(count) : Promise.resolve(Array<string>(count).fill(code)));
  const figures: Record<string, number>[] = [];
  let paid = 0;
  for (const size of sizes) {
    for (; paid < size; paid += batch) await pay(await addresses(batch));
    // Covers the fees of `wallet send`.
    await founder.payEach([code], 0.001);
    figures.push({ ...(await measurePhone(() => addresses(1))), ...(await measureTerminal()) });
  }
  const [few, many] = figures;
  for (const name of Object.keys(few))
    console.log(`${name}: ${(1000 * few[name]).toFixed(0)} ms and ${(1000 * many[name]).toFixed(0)} ms of processor time, ${(many[name] / few[name]).toFixed(1)} times (at most 2)`);
} finally {
  await browser.close();
  await founder.end();
}
