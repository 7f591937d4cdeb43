// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import type { Run } from "../../src/moment";
import { eventually, visits } from "./visit";

const visit = visits();

visit("an attack is run, and compared with the same run without it", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&at=0");
  await visitor.press("Try an attack");
  await page.getByRole("radio", { name: /^Majority/ }).check();
  await visitor.begin(() => visitor.press("Run it"));
  await page.getByText("classroom, attack: majority").waitFor();
  const attacked = await visitor.goToEnd();
  const { result } = attacked;
  assert.ok(result?.attack);
  await page.getByRole("heading", { name: result.attack.succeeded ? "The attack succeeded" : "The attack failed" }).waitFor();

  await visitor.press("Compare");
  await page.locator(".outcome").getByText(/^Judy took back [\d.]+ BZT from Grace\.$/).waitFor();
  await page.getByRole("heading", { name: "Over 100 seeds", exact: true }).waitFor();
  assert.match(await page.locator(".many-seeds tbody tr").first().innerText(), /^Chance that the attack succeeds\s+100 %\s+96\.3 to 100 %\s+100 %$/);
  assert.equal(await page.getByRole("img", { name: /^Network of 10 participants/ }).count(), 2);
});

visit(
  "Compare leads with the verdict, and shows no difference that is luck",
  async (visitor) => {
    const { page } = visitor;
    await visitor.open("#scenario=classroom&set=seed=1&set=attack.kind=forge&view=compare&at=0");
    await page.getByRole("heading", { name: "Over 100 seeds", exact: true }).waitFor();
    assert.match(await page.locator(".outcome").innerText(), /^Judy tries to spend coins of others.*\s+The attack failed in this run\s/);
    const [verdict, network, player] = await Promise.all([".outcome", ".half", ".player"].map((part) => page.locator(part).first().boundingBox()));
    assert.ok(verdict && network && player && verdict.y + verdict.height <= Math.min(network.y, player.y));
    assert.match(await page.getByRole("row", { name: /share of the main chain/ }).innerText(), /chain\s+no clear difference\s+both within [\d.]+ to [\d.]+ %\s*$/);
    assert.doesNotMatch(await page.getByRole("main").innerText(), /Judy's (balance|rewards|blocks)/);
  },
  { viewport: { width: 1366, height: 680 } },
);

visit("what the visitor has done is compared with the same run without it", async (visitor) => {
  const { page, program } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&do=pay:3:2:1:700000000&view=compare&at=0");
  const changed = await visitor.run();
  assert.ok(changed.result, changed.failure?.what);
  const plain = await program.simulate({ scenario: "classroom", settings: ["seed=1"], actions: [] });
  const expected = [
    ["stale blocks", (run: Run) => run.result?.blocks.stale],
    ["length of the main chain", (run: Run) => run.result?.height],
    ["payments without a block", (run: Run) => run.result?.payments.pending],
  ] as const;
  await eventually(async () => {
    const rows = await page.locator(".differences tbody tr").allInnerTexts();
    assert.ok(rows.length > 0);
    for (const [what, count] of expected) {
      const [before, after] = [count(plain), count(changed)];
      const shown = rows.find((row) => row.startsWith(what))?.trimEnd();
      assert.equal(shown, `${what}\t${before}\t${after}`);
    }
  });
});

visit("the picture of the control goes on between the events of the run", async (visitor) => {
  const { page } = visitor;
  // In this run nothing happens for some seconds, while the control finds its first block.
  await visitor.open("#scenario=classroom&do=pay:3:2:1:700000000&do=restart:18.291:2&do=crash:3.291:2&view=compare&at=4.5");
  await page.locator(".half .legend").nth(1).waitFor();
  const seen = page.waitForFunction(() => {
    const [control, run] = Array.from(document.querySelectorAll(".half .legend .flag:first-child"), (flag) => flag.textContent);
    return control !== "0" && run === "0";
  });
  await visitor.press("¼×");
  await visitor.press("Play");
  await seen;
});

visit("a clock that is two hours fast is not told in milliseconds", async ({ program }) => {
  const settings = ["attack.kind=time-warp", "workload.kind=stream", "workload.blocks=3"];
  const { events, result } = await program.simulate({ scenario: "classroom", settings, actions: [] });
  assert.equal(events.find((event) => event.kind === "fault")?.detail, "the clock of Judy is 1 h 59 min 59 s fast");
  assert.match(result?.attack?.story[0].what ?? "", /its clock 1 h 59 min 59 s ahead/);
});

visit("a payment does not reach the victim of a double spend unexplained", async (visitor) => {
  await visitor.open("#scenario=classroom&set=attack.kind=double-spend&at=1.2");
  await visitor.page.locator(".story").getByText("Judy hands the first directly to Grace").waitFor();
});

visit("Compare of selfish mining does not go on for minutes, and has no theory where blocks are slow", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=attack.kind=selfish&view=compare&at=0");
  // The number of seeds bounds the work. In the site it takes most of a minute, and more beside other tests.
  await page.locator(".many-seeds[aria-busy=false]").getByRole("heading", { name: /^Over [12]\d seeds$/ }).waitFor({ timeout: 600_000 });
  await page.locator(".many-seeds").getByText(/theory does not apply to these runs/i).waitFor();
  assert.equal((await page.locator(".many-seeds tbody td:last-child").allInnerTexts()).join(""), "");
});

visit("an eclipse does not hide its victim, or give shares as bare numbers", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=eclipse&at=0");
  await page.locator(".participants").getByRole("button", { name: "Frank victim" }).waitFor();
  await visitor.press("Compare");
  const row = page.getByRole("row", { name: /Outbound connections to the attacker, before/ });
  await eventually(async () => assert.match(await row.innerText(), /before\s+[\d.]+ %\s+[\d.]+ to [\d.]+ %\s*$/));
});

visit("balances of different branches do not stand in one table unexplained", async (visitor) => {
  const { page } = visitor;
  const { blocks } = await visitor.program.simulate({ scenario: "classroom", settings: ["attack.kind=partition"], actions: [] });
  const rival = blocks.find((block, number) => blocks.findIndex(({ height }) => height === block.height) < number);
  await visitor.open(`#scenario=classroom&set=attack.kind=partition&at=${(rival?.found ?? 0) + 0.01}`);
  const note = page.getByText("Each balance is of its own branch");
  await note.waitFor();
  await visitor.goToEnd();
  await note.waitFor({ state: "detached" });
});
