// SPDX-License-Identifier: Apache-2.0
// Text from outside stays text, wherever the page shows it.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { scratchFolder } from "./program";
import { isSite, visits } from "./visit";

const names = ["<img src=x>", "<script>throw 1</script>", "\"'&amp;<b>"];
const file = join(scratchFolder(), "names.graphml");
const escaped = names.map((name) => name.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;"));
writeFileSync(
  file,
  `<graphml xmlns="http://graphml.graphdrawing.org/xmlns"><graph edgedefault="undirected">
  ${escaped.map((name) => `<node id="${name}" />`).join("")}
  <edge source="${escaped[0]}" target="${escaped[1]}" /><edge source="${escaped[1]}" target="${escaped[2]}" />
  </graph></graphml>`,
);

const visit = visits("--topology", file);

visit("names that look like elements are shown as they are", async (visitor) => {
  const { page } = visitor;
  await visitor.open();
  if (isSite) {
    await visitor.drop({ "names.graphml": readFileSync(file) });
    await visitor.begin(() => visitor.press("Run it"));
  }
  const run = await visitor.goToEnd();
  assert.deepEqual(
    run.world.participants.map(({ name }) => name),
    names,
  );
  const elements = page.locator("img[src=x], #page script");
  for (const name of names) {
    await visitor.choose(name);
    assert.equal(await elements.count(), 0);
    await visitor.press("All participants");
  }
  for (const view of ["Chain", "Mining", "By hand", "A signature", "Figures", "Compare"]) {
    await visitor.press(view);
    assert.equal(await elements.count(), 0, view);
  }
  await visitor.press("Save");
  const report = readFileSync((await visitor.save("Report")).path, "utf8");
  assert.ok(report.includes("&lt;img src=x&gt;"));
  for (const name of names) assert.ok(!report.includes(name));
});

visit("an address with a wrong scenario shows its text", async (visitor) => {
  await visitor.page.goto(`${visitor.address}#scenario=${encodeURIComponent(names[0])}`);
  await visitor.page.getByRole("alert").getByText(names[0]).waitFor();
  assert.equal(await visitor.page.locator("img").count(), 0);
  // The browser reports the refusal by itself.
  visitor.forget("status of 400");
});
