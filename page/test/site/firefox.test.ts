// SPDX-License-Identifier: Apache-2.0
// Firefox shows the same run as the program, and asks for nothing but the site.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { nativeDigest } from "../browser/program";
import { serveSite, writeSite } from "../browser/site";
import { Firefox } from "./firefox";

const firefox = await Firefox.start();
after(firefox.end);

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
for (const [form, addressOf] of forms) {
  void test(`Firefox simulates the classroom from ${form}`, async () => {
    const address = await addressOf();
    await firefox.open(`${address}#scenario=classroom&set=seed=3&view=figures&at=0`);
    assert.equal(await firefox.evaluate(shownDigest), nativeDigest({ scenario: "classroom", settings: ["seed=3"], actions: [] }));
    if (address.startsWith("http:")) assert.ok(firefox.requests.includes(`${address}bezant.wasm.gz`), "requests are seen");
    assert.deepEqual(firefox.requests.filter((url) => !/^(data|blob):/.test(url) && !url.startsWith(address)), []);
    assert.deepEqual(firefox.errors, []);
  });
}
