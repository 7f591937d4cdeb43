// SPDX-License-Identifier: Apache-2.0
// A link that asks for too much is refused in words, and a run that nobody looks at any more is cancelled.
import assert from "node:assert/strict";
import { eventually, isSite, visits } from "./visit";

const visit = visits();

const refusals = [
  ["participants=1000000", "this run has 1,000,000 participants, and the page allows 10,000"],
  ["names=class.txt", "the page may not read the file 'class.txt'"],
];
for (const [setting, refusal] of refusals) {
  visit(`a link with ${setting} shows the refusal`, async (visitor) => {
    await visitor.page.goto(`${visitor.address}#scenario=classroom&set=${setting}`);
    await visitor.page.getByRole("alert").getByText(refusal).waitFor();
    // The browser reports the refusal by itself.
    visitor.forget("status of 400");
  });
}

visit("a run that never ends shows its beginning, cannot be saved, and is cancelled when another is shown", async (visitor) => {
  await visitor.open("#scenario=classroom&set=network.hashes_per_block=1000000000000000");
  const endless = await visitor.number();
  await eventually(async () => assert.ok((await visitor.time()) > 0, "its beginning plays"));
  const workers = visitor.page.workers();
  assert.equal(workers.length, isSite ? 1 : 0);
  await visitor.press("Save");
  await visitor.page.getByRole("status").getByText("The run is not over yet").waitFor();
  assert.equal(await visitor.page.locator(".offers button:enabled").count(), 0);
  await visitor.begin(() => visitor.open("#scenario=classroom&set=seed=2"));
  await eventually(async () => {
    if (isSite) return assert.ok(!visitor.page.workers().includes(workers[0]), "its worker has ended");
    const answer = await fetch(`${visitor.program.address}api/run?run=${endless}`);
    assert.equal(answer.status, 404);
  });
});
