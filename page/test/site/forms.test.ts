// SPDX-License-Identifier: Apache-2.0
// The site works in each form in which a visitor may get it, or says why it cannot.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { partsOf, serveSite, writeSite } from "../browser/site";
import { visits } from "../browser/visit";

const visit = visits();

visit(
  "the single file plays from a disk, without a network, and has its licences",
  async (visitor) => {
    visitor.address = pathToFileURL(writeSite("bezant.html")).href;
    await visitor.open();
    assert.equal(await visitor.digest(), (await visitor.run()).result?.digest);
    await visitor.page.locator(".charts img").first().evaluate((image: HTMLImageElement) => image.decode());
    await visitor.press("Save");
    assert.deepEqual(readFileSync((await visitor.save("Licences")).path), partsOf(writeSite()).get("licences.txt"));
  },
  { offline: true },
);

visit("a folder on a disk advises the single file", async (visitor) => {
  const folder = writeSite();
  visitor.address = pathToFileURL(folder).href;
  await visitor.page.goto(pathToFileURL(join(folder, "index.html")).href);
  await visitor.page.getByRole("alert").getByText("bezant site FILE.html").waitFor();
});

visit("a web server may unpack the module, but not lose it", async (visitor) => {
  const { address, parts } = await serveSite();
  parts.set("bezant.wasm.gz", gunzipSync(parts.get("bezant.wasm.gz") ?? ""));
  visitor.address = address;
  await visitor.open();
  parts.delete("bezant.wasm.gz");
  await visitor.page.reload();
  await visitor.page.getByRole("alert").getByText("The page cannot load bezant.wasm.gz").waitFor();
  visitor.forget("status of 404");
});

for (const feature of ["WebAssembly", "DecompressionStream"]) {
  visit(`a browser without ${feature} is told so`, async ({ page, address }) => {
    await page.addInitScript(`delete window.${feature}`);
    await page.goto(address);
    const reason = page.getByRole("alert").getByText(`This browser cannot run the simulator: it has no ${feature}.`);
    await reason.waitFor();
    await page.getByRole("button", { name: "Start", exact: true }).click();
    await page.getByLabel("Steps done").waitFor();
    assert.deepEqual([await reason.count(), await page.getByText("The simulation starts").count()], [1, 0]);
  });
}

visit("the page can reach no other server", async (visitor) => {
  const other = await serveSite();
  await visitor.open();
  await assert.rejects(visitor.page.evaluate((address) => fetch(address, { mode: "no-cors" }), other.address));
  assert.deepEqual(other.asked, []);
  visitor.forget(other.address);
});
