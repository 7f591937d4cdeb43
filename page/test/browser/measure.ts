// SPDX-License-Identifier: Apache-2.0
// Measures how large and how fast the page is, served by the program and as a site. Only sizes must keep to their limits:
// the rest depends on the machine and on what else it does.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import type { Browser, Page } from "playwright-core";
import { poFilesIn, readPoFile } from "../../languages/po_file";
import { blockNumber } from "../../src/numbers";
import { largeRun, secondsBetweenBlocks } from "./large_run";
import { notePlaying, playingSince } from "./playing";
import { Program } from "./program";
import { serveSite, writeSite } from "./site";
import { eventually, openBrowser, Visitor } from "./visit";

const mostBytes = 150_000;
const mostSiteBytes = { site: 1_500_000, "single file": 1_700_000 };
const frames = 120;

/** Compressed bytes of the page itself, and milliseconds until it can be used. */
async function firstLoad({ page, program }: Visitor): Promise<{ bytes: number; milliseconds: number }> {
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      if (!document.querySelector("[role=slider]")) return;
      performance.mark("usable");
      observer.disconnect();
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto(program.address);
  await page.getByRole("slider").waitFor();
  return page.evaluate(() => {
    const loaded = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")];
    const files = (loaded as PerformanceResourceTiming[]).filter(({ name }) => !name.includes("/api/"));
    return {
      bytes: files.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0),
      milliseconds: performance.getEntriesByName("usable")[0].startTime,
    };
  });
}

async function largestTranslatedLoad(browser: Browser, program: Program): Promise<number> {
  let largest = 0;
  for (const { tag } of poFilesIn("languages").map(readPoFile)) {
    const page = await browser.newPage({ locale: tag });
    largest = Math.max(largest, (await firstLoad(new Visitor(page, program))).bytes);
    await page.close();
  }
  return largest;
}

/** Frames a second while the page plays and blocks are on their way. */
async function frameRate(visitor: Visitor, firstBlock: number): Promise<number> {
  await eventually(async () => assert.ok((await visitor.time()) > firstBlock));
  return visitor.page.evaluate(async (count) => {
    const frame = (): Promise<number> => new Promise(requestAnimationFrame);
    const start = await frame();
    let last = start;
    for (let number = 0; number < count; number += 1) last = await frame();
    return (count * 1000) / (last - start);
  }, frames);
}

async function showLargeRun(page: Page): Promise<void> {
  const run = JSON.stringify(largeRun());
  await page.route("**/api/run*", (route) =>
    route.fulfill({ contentType: "application/json", body: route.request().method() === "POST" ? '{"run":1}' : run }),
  );
  await page.reload();
  await page.getByText("10,000 participants", { exact: true }).waitFor();
}

/** Prints the size of one form of the site, and when its classroom plays. Returns the size. */
async function measureSite(browser: Browser, form: keyof typeof mostSiteBytes, address: string, files: Buffer[]): Promise<number> {
  const bytes = files.reduce((sum, file) => sum + Math.min(file.length, gzipSync(file).length), 0);
  console.log(`${form}: ${bytes} bytes compressed (at most ${mostSiteBytes[form]})`);
  const page = await browser.newPage();
  await page.addInitScript(notePlaying);
  await page.goto(`${address}#view=network`);
  console.log(`${form}: the classroom plays after ${(await page.evaluate(playingSince)).toFixed(0)} ms (2000)`);
  await page.close();
  return bytes;
}

const program = await Program.start();
const browser = await openBrowser();
try {
  const visitor = new Visitor(await browser.newPage({ viewport: { width: 1280, height: 720 } }), program);
  const { bytes, milliseconds } = await firstLoad(visitor);
  console.log(`first load: ${bytes} bytes (fewer than ${mostBytes})`);
  const translatedBytes = await largestTranslatedLoad(browser, program);
  console.log(`first load in the largest translation: ${translatedBytes} bytes (fewer than ${mostBytes})`);
  console.log(`usable after ${milliseconds.toFixed(0)} ms (1000)`);
  const firstBlock = (await visitor.run()).blocks[blockNumber(1)].found ?? 0;
  console.log(`ten participants: ${(await frameRate(visitor, firstBlock)).toFixed(0)} frames a second (60)`);
  await showLargeRun(visitor.page);
  console.log(`10,000 participants: ${(await frameRate(visitor, secondsBetweenBlocks)).toFixed(0)} frames a second (30)`);
  await visitor.page.close();
  const [site, file] = [await serveSite(), writeSite("bezant.html")];
  const siteBytes = await measureSite(browser, "site", site.address, Array.from(site.parts.values()));
  const fileBytes = await measureSite(browser, "single file", pathToFileURL(file).href, [readFileSync(file)]);
  if (Math.max(bytes, translatedBytes) >= mostBytes) throw new Error("the page is too large");
  if (siteBytes > mostSiteBytes.site || fileBytes > mostSiteBytes["single file"]) throw new Error("the site is too large");
} finally {
  await browser.close();
  await program.end();
}
