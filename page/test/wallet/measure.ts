// SPDX-License-Identifier: Apache-2.0
// Measures the wallet's first load, and its speed on a long chain in a slow browser. Only the size must hold: the rest depends on
// the machine. With the argument `restore` it also checks the whole chain.
import assert from "node:assert/strict";
import { loadavg } from "node:os";
import { openBrowser } from "../browser/visit";
import { serveLongChain } from "./long_chain";
import { ChromiumPhone, phoneSize } from "./phone";
import { pageSecondsOf, slowed } from "./slowing";

const mostBytes = 700_000;
const blocks = 500_000;
const week = 10_080;
const factor = 4;
const visits = 3;

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

const median = (values: number[]): string => values.sort((one, other) => one - other)[values.length >> 1].toFixed(1);

/** Runs in the page. Playwright's own waiting looks only twice a second, which would count as the wallet's time. */
function appearance(text: string): Promise<void> {
  return new Promise((done) => {
    const look = (): unknown => document.body.textContent.includes(text) && requestAnimationFrame(() => done());
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
    look();
  });
}

const shows = (phone: ChromiumPhone, text: string): Promise<void> => phone.tab.evaluate(appearance, text);

/** Gives the seconds for which a member waits until a new wallet is up to date: for the page, the keys, and the home screen. */
async function joinAnew(phone: ChromiumPhone, link: string): Promise<number> {
  let waited = await secondsOf(() => phone.tab.open(link).then(() => shows(phone, "A wallet on this phone")));
  await phone.press("Create a wallet");
  waited += await secondsOf(() => phone.choosePassword("Create the wallet").then(() => shows(phone, "on paper")));
  // This test writes the words down faster than a person, so what the wallet does meanwhile counts, too.
  return waited + (await secondsOf(() => phone.writeWords().then(() => shows(phone, "✓ up to date"))));
}

/** Runs in the wallet's worker. */
function spin(): number {
  const start = performance.now();
  let sum = 1;
  for (let turn = 0; turn < 1e8; turn += 1) sum = Math.imul(sum, 31) + turn;
  return performance.now() - start + Math.min(0, Math.abs(sum));
}

const { front, chain, end } = await serveLongChain(blocks);
const browser = await openBrowser();
try {
  const link = `${front.url}/`;
  const newPhone = async (): Promise<ChromiumPhone> => ChromiumPhone.inTab(await browser.newContext(phoneSize), "measure");
  const [fresh, freshWork, slept, sleptWork, slowings]: number[][] = [[], [], [], [], []];
  const note = async (times: number[], works: number[], wait: () => Promise<number>): Promise<unknown> =>
    works.push(await pageSecondsOf(browser, async () => times.push(await slowed(browser, factor, wait))));
  for (let visit = 0; visit < visits; visit += 1) {
    const [mia, ben] = [await newPhone(), await newPhone()];
    chain.tip = blocks - week;
    await ben.join(link);
    await shows(ben, "The newest block is");
    await ben.tab.open("about:blank");
    chain.tip = blocks;
    await note(fresh, freshWork, () => joinAnew(mia, link));
    await note(slept, sleptWork, () => secondsOf(() => ben.tab.open(link).then(() => shows(ben, "✓ up to date"))));
    const [worker] = ben.page.workers();
    slowings.push((await slowed(browser, factor, () => worker.evaluate(spin))) / (await worker.evaluate(spin)));
    for (const { page } of [mia, ben]) await page.context().close();
  }
  const bytes = [...front.fileBytes.values()].reduce((sum, size) => sum + size);
  console.log(`first load: ${Math.round(bytes / 1000)} kB compressed (at most ${mostBytes / 1000})`);
  console.log(`${blocks} headers from a stand-in server; the browser runs 1 part in ${factor}, which slows its worker ${median(slowings)} times; load ${loadavg()[0].toFixed(1)}`);
  console.log(`a new wallet is ready in ${median(fresh)} s (at most 5), with ${median(freshWork)} s of processor time`);
  console.log(`one that slept for ${week} blocks is ready in ${median(slept)} s (at most 3), with ${median(sleptWork)} s of processor time`);
  if (process.argv[2] === "restore") {
    const mia = await newPhone();
    await mia.open(link);
    await mia.press("Restore from seed phrase");
    await mia.restore(`${"abandon ".repeat(11)}about`);
    console.log(`a restored one in ${median([await slowed(browser, factor, () => secondsOf(() => shows(mia, "✓ up to date")))])} s`);
  }
  assert.ok(bytes <= mostBytes, "the first load is too large");
} finally {
  await browser.close();
  await end();
}
