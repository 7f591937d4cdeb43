// SPDX-License-Identifier: Apache-2.0
// The simulator as WebAssembly gives the same digest as the program, for a short form of every built-in scenario.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { Simulator } from "../../src/worker/simulator";
import { nativeDigest } from "../browser/program";
import { writeSite } from "../browser/site";
import "../browser_globals";

const folder = "../scenarios";

/** A short form cuts each of these keys of the scenario to its limit, and hours or days to 15 minutes. */
const limits = [
  { key: "participants", most: 300 },
  { key: "workload.blocks", most: 300 },
  { key: "workload.rounds", most: 5 },
];

/** The short forms of scenarios for which these limits are too wide. */
const shorter: Record<string, string[] | undefined> = {
  compact: ["workload.blocks=15"],
  // This limit does not fit in 32 bits.
  hundred: ["workload.blocks=60", "participant.mempool_bytes_max=4294967296"],
  "ten-thousand": ["participants=300", "workload.duration=30min"],
};

function shortForm(scenario: string): string[] {
  const text = readFileSync(join(folder, `${scenario}.toml`), "utf8");
  const valueOf = (key: string): number =>
    Number(new RegExp(`^${key.split(".").at(-1)} = ([\\d_]+)`, "m").exec(text)?.[1].replaceAll("_", ""));
  const settings = limits.filter(({ key, most }) => valueOf(key) > most).map(({ key, most }) => `${key}=${most}`);
  if (/^duration = "[\d.]+ ?[hd]"/m.test(text)) settings.push("workload.duration=15min");
  return settings;
}

const scenarios = readdirSync(folder).flatMap((file) => /^([^.]+)\.toml$/.exec(file)?.[1] ?? []);
assert.ok(scenarios.includes("classroom"), "the scenarios were not found");
const module = new WebAssembly.Module(new Uint8Array(gunzipSync(readFileSync(join(writeSite(), "bezant.wasm.gz")))));

for (const scenario of scenarios) {
  const choice = { scenario, settings: shorter[scenario] ?? shortForm(scenario), actions: [] };
  void test([scenario, ...choice.settings].join(" --set "), () => {
    const { body } = Simulator.of(module).answer("/api/digest", JSON.stringify(choice));
    assert.deepEqual(JSON.parse(new TextDecoder().decode(body)), { digest: nativeDigest(choice) });
  });
}
