// SPDX-License-Identifier: Apache-2.0
// What the page offers, and what it compares.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Choice, Measure, Part, Settings, Start, Started, Sweep } from "#messages/run";
import { firstDifference } from "../../src/compare/differences";
import { attackChoice } from "../../src/laboratory/settings";
import { experimentOf } from "../../src/mining/experiment";
import { command, Program, programPath, scratchFolder } from "../browser/program";

const program = await Program.start();
after(() => program.end());

/** Runs a choice, and gives the last answer about it, without its events. */
async function endOf<Answer extends { isOver: boolean }>(choice: Choice): Promise<Answer & Started> {
  const { run } = await program.ask<Started>("api/run", choice);
  const seen = ["events", "blocks", "payments", "transfers"].map((list) => `&${list}=4000000000`).join("");
  for (;;) {
    const answer = await program.ask<Answer>(`api/run?run=${run}${seen}`);
    if (answer.isOver) return { ...answer, run };
    await setTimeout(50);
  }
}

async function sweep(choice: Choice): Promise<(name: string) => Measure> {
  const { measures, failed } = await endOf<Sweep>(choice);
  assert.equal(failed, 0);
  return (name) => measures.find((measure) => measure.name === name) ?? assert.fail(`${name} is not measured`);
}

const covers = ({ interval = [NaN, NaN] }: Measure["shown"], value = NaN): boolean => interval[0] <= value && value <= interval[1];

/** Saves a file of a run, and gives its path and its text. */
async function saved(what: string, run: number): Promise<[string, string]> {
  const bytes = Buffer.from(await (await fetch(new URL(`api/${what}?run=${run}`, program.address))).arrayBuffer());
  const path = join(scratchFolder(), what);
  writeFileSync(path, bytes);
  return [path, bytes.toString()];
}

void test("each scenario of the list is shown to its end, its saved files hold, and Settings has its values", async () => {
  const { scenarios } = await program.ask<Start>("api/start");
  assert.ok(scenarios.length >= 20);
  for (const { name } of scenarios) {
    const { failure, result, run } = await endOf<Part>({ scenario: name, settings: [], actions: [] });
    assert.equal(failure, undefined, name);
    const { keys } = await program.ask<Settings>(`api/settings?run=${run}`);
    const [[ledger], [scenario, text]] = [await saved("ledger", run), await saved("scenario", run)];
    for (const [, key, value] of text.split(/^\[/m)[0].matchAll(/^([a-z_.]+) = (.*)$/gm)) {
      // A saved file has its network inside, and accepts the length that an attack needs.
      if (!/^(topology\.|accept_deviations)/.test(key)) assert.equal(keys.find((each) => each.name === key)?.value, value, `${name}: ${key}`);
    }
    command("verify", ledger);
    const again = spawnSync(programPath(), ["simulate", scenario, "--json"], { encoding: "utf8", maxBuffer: Infinity });
    assert.equal((JSON.parse(again.stdout) as { digest: string }).digest, result?.digest, name);
    if (result?.warnings?.length === 0) assert.doesNotMatch(again.stderr, /warning/i, name);
    // Lets Node notice a connection that the program has closed meanwhile.
    await setTimeout(1);
  }
});

void test("each attack that is offered starts from each kind of scenario, also with the visitor's names", async () => {
  const { attacks } = await program.ask<Start>("api/start");
  const files = [{ name: "class.txt", base64: btoa(Array.from({ length: 30 }, (_, who) => `Pupil ${who + 1}\n`).join("")) }];
  const worldOf = async (choice: Choice): Promise<Part["world"]> => {
    const { run } = await program.ask<Started>("api/run", choice);
    const { world } = await program.ask<Part>(`api/run?run=${run}`);
    await program.ask(`api/cancel?run=${run}`, {});
    return world;
  };
  for (const scenario of ["classroom", "signed", "discovery", "majority", "stormy"]) {
    for (const settings of [[], ["names=class.txt"]]) {
      const choice = { scenario, settings, actions: [], files };
      const world = (await worldOf(choice)) ?? assert.fail();
      for (const { name } of attacks) {
        const attacked = await worldOf(attackChoice(world, choice, name)).catch(() => assert.fail(`${name} after ${scenario} ${settings.join()}`));
        assert.equal(attacked?.attack, name);
        assert.equal(attacked.participants.filter((who) => who.name.startsWith("Pupil")).length > 20, settings.length > 0);
      }
    }
  }
});

void test("a control has the hash rates, links and length of its run, and no attacker", async () => {
  for (const settings of [["attack.kind=majority"], ["attack.kind=vector76"], ["attack.kind=selfish", "workload.kind=stream", "workload.blocks=40"]]) {
    const choice = { scenario: "classroom", settings, actions: [] };
    const run = await program.simulate(choice);
    const height = run.result?.height ?? NaN;
    const control = await program.simulate({ ...choice, control: height });
    const honest = run.world.participants.map((participant) => ({ ...participant, isAttacker: false }));
    assert.deepEqual(control.world, { ...run.world, participants: honest, attack: "" });
    assert.ok([0, 1, 2].includes((control.result?.height ?? NaN) - height), settings[0]);
    assert.equal(control.result?.attack, undefined);
    if (settings[0].endsWith("majority")) assert.ok((firstDifference(control, run) ?? 0) > 0, "they begin alike");
  }
});

void test("over many seeds an honest miner earns its share, and attacks give what theory says", async () => {
  const selfish = (await sweep({ scenario: "selfish", settings: ["workload.blocks=300"], actions: [], seeds: 100 }))("revenue_share");
  assert.ok(selfish.control && covers(selfish.control, 0.35) && covers(selfish.shown, selfish.theory), JSON.stringify(selfish));
  assert.ok(!covers(selfish.shown, 0.35));
  const majority = await sweep({ scenario: "majority", settings: ["attack.hash_share=0.3"], actions: [], seeds: 300 });
  assert.ok(covers(majority("success").shown, majority("success").theory), JSON.stringify(majority("success")));
  assert.ok(covers(majority("revenue_share").control ?? { mean: NaN }, 0.3), JSON.stringify(majority("revenue_share")));
});

void test("optimal selfish mining in a network of unknown ties expects no less than honest mining", async () => {
  const settings = ["attack.kind=optimal-selfish", "network.proof_of_work=sampled", "network.block_interval_seconds=600", "participant.ping_interval=0"];
  const { result } = await program.simulate({ scenario: "classroom", settings, actions: [] });
  assert.ok(parseFloat(result?.attack?.figures.find(({ meaning }) => meaning.includes("share of the main chain"))?.theory ?? "") >= 35);
});

void test("a harder target gives slower blocks and fewer forks", async () => {
  const at = (hashes: number): ReturnType<typeof sweep> => sweep({ ...experimentOf({ scenario: "classroom", settings: [], actions: [] }, hashes), seeds: 100 });
  const [easy, hard] = [await at(3000), await at(30_000)];
  assert.ok(Math.abs(hard("block_seconds").shown.mean / 12 - 1) < 0.03 && Math.abs(easy("block_seconds").shown.mean / 1.2 - 1) < 0.03);
  assert.ok(easy("stale_share").shown.mean > 4 * hard("stale_share").shown.mean);
});
