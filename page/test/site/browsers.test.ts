// SPDX-License-Identifier: Apache-2.0
// Firefox and WebKitGTK show the same run as the program, and ask for nothing but the site.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { nativeDigest, scratchFolder } from "../browser/program";
import { serveSite, writeSite } from "../browser/site";
import { eventually } from "../browser/visit";
import { type Browser, browsers } from "./browsers";
import { WebKit } from "./webkit";

/** Runs in the page. Waits until the run is over and a chart is drawn. */
async function shownDigest(): Promise<string> {
  while (performance.now() < 60_000 && !document.querySelector("[role=alert]")) {
    const digest = document.querySelector("code[title]")?.getAttribute("title");
    if (digest && document.querySelector<HTMLImageElement>(".charts img")?.naturalWidth) return digest;
    await new Promise((done) => setTimeout(done, 50));
  }
  throw new Error(`the page shows no digest and chart: ${document.body.innerText}`);
}

const forms = [
  ["a sub-path", async () => (await serveSite()).address],
  ["a single file", () => pathToFileURL(writeSite("bezant.html")).href],
] as const;
const folder = scratchFolder();
const [page, picture] = [join(folder, "page.html"), join(folder, "page.png")];

for (const { name, start } of browsers) {
  let started: Promise<Browser> | undefined;
  after(async () => (await started)?.end());

  for (const [form, addressOf] of forms) {
    void test(`${name} simulates the classroom from ${form}`, async () => {
      const browser = await (started ??= start());
      const address = await addressOf();
      await browser.open(`${address}#scenario=classroom&set=seed=3&view=figures&at=0`);
      assert.equal(await browser.evaluate(shownDigest), nativeDigest({ scenario: "classroom", settings: ["seed=3"], actions: [] }));
      if (address.startsWith("http:")) assert.ok(browser.requests.includes(`${address}bezant.wasm.gz`), "requests are seen");
      assert.deepEqual(browser.requests.filter((url) => !/^(data|blob):/.test(url) && !url.startsWith(address)), []);
      assert.deepEqual(browser.errors, []);
    });
  }

  void test(`the driver of ${name} passes values, reports errors and takes screenshots`, async () => {
    const browser = await (started ??= start());
    writeFileSync(page, "<!doctype html><button onclick=\"console.error('logged'); throw new Error('uncaught')\"></button>");
    await browser.open(pathToFileURL(page).href);
    await browser.evaluate(() => Promise.resolve(document.querySelector("button")?.click()));
    // WebKit hides the message of an exception in a file.
    await eventually(() => Promise.resolve(assert.match(browser.errors.join(), /logged,.*(uncaught|Script error)/)));

    const values = ['"é"', 1.5, { list: [null, true] }];
    assert.deepEqual(await browser.evaluate((...given) => Promise.resolve(given), ...values), values);
    await assert.rejects(browser.evaluate(() => Promise.reject(new Error("refused"))), /refused/);

    for (const [width, height] of [[1920, 1080], [600, 800]]) {
      await browser.resize(width, height);
      await browser.screenshot(picture);
      const png = readFileSync(picture);
      assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [width, height]);
    }
  });
}

void test("WebKitGTK reaches a server only as 127.0.0.1", async (context) => {
  const webkit = await WebKit.start();
  context.after(webkit.end);
  const site = await serveSite();
  const byName = site.address.replace("127.0.0.1", "localhost");
  for (const address of [byName, byName.replace("http:", "https:")]) {
    await webkit.open(address).catch(() => undefined);
    assert.ok(webkit.requests.some((url) => url.includes(new URL(address).host)), `the proxy is asked for ${address}`);
  }
  assert.deepEqual(site.asked, []);
});
