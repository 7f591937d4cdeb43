// SPDX-License-Identifier: Apache-2.0
// The page's types are those that the program sends.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Choice, Part, Settings, Start, Started } from "#messages/run";
import { Program } from "../browser/program";
import { alice } from "../world";
import { assertTypes } from "./shapes";

const program = await Program.start();
after(() => program.end());

async function partsOf(choice: Choice): Promise<Part[]> {
  const { run } = await program.ask<Started>("api/run", choice);
  const seen = (count: number): string => ["events", "blocks", "payments", "transfers"].map((list) => `&${list}=${count}`).join("");
  for (;;) {
    const last = await program.ask<Part>(`api/run?run=${run}${seen(4e9)}`);
    if (last.isOver) return [await program.ask<Part>(`api/run?run=${run}${seen(0)}`), last];
    await setTimeout(20);
  }
}

void test("the program's answers have the members and kinds of their types, and no others", async () => {
  const start = await program.ask<Start>("api/start");
  const parts = await partsOf({ scenario: "stormy", settings: ["participants=12", "workload.duration=3min"], actions: [{ kind: "crash", at: 1, participant: alice, duration: 1 }] });
  const settings = await program.ask<Settings>("api/settings?run=1");
  for (const { name } of start.attacks) {
    const isLong = /selfish|stubborn|time-warp|empty|withholding/.test(name);
    const keys = [`attack.kind=${name}`, ...(isLong ? ["workload.kind=stream", "workload.blocks=25"] : [])];
    parts.push(...(await partsOf({ scenario: name === "eclipse" ? name : "classroom", settings: keys, actions: [] })));
    assert.doesNotMatch(JSON.stringify(parts.at(-1)?.result?.attack), /participants? \d/, `${name} has lost a name`);
  }
  for (const event of parts.flatMap(({ events }) => events))
    if (event.kind === "blockRefused") assert.ok(event.detail !== "" && !event.detail.includes(event.rule), `no plain finding: ${event.detail}`);
  assertTypes("build/messages/run", { Start: [start], Part: parts, Settings: [settings] });
});
