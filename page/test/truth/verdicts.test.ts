// SPDX-License-Identifier: Apache-2.0
// Each verdict on an attack that spends a coin twice has a condition. Seeded runs check it against the ledgers.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { Action, BlockNumber, PaymentNumber } from "#messages/run";
import { blockNames } from "../../src/branches";
import type { Run } from "../../src/moment";
import { participantNumber } from "../../src/numbers";
import { Program } from "../browser/program";
import { Witness } from "./witness";

const program = await Program.start();
after(() => program.end());
const [attacker, victim] = [9, 5].map(participantNumber);
const seeds = Math.max(30, Math.ceil(Number(process.env.BEZANT_SEEDS ?? 100) / 10));

interface Facts {
  share: number;
  /** Whether somebody crashed before the last step of the attack. */
  hasFaults: boolean;
  /** Which of the two payments the victim's last chain has. */
  isPaid: boolean;
  isBack: boolean;
  /** Whether the attacker has mined the block that pays the victim. */
  isInOwnBlock: boolean;
  /** Whether that chain lacks a block of the attacker. */
  hasLostBlock: boolean;
  /** The most confirmations that the victim has seen. */
  seen: number;
}

/** Nobody but the attacker pays in these runs. */
function factsOf(run: Run): Facts {
  const witness = new Witness(run, blockNames(run)).at(Infinity);
  const paysTo = (payee: number) => (block: BlockNumber): boolean =>
    run.blocks[block].payments.some((payment: PaymentNumber) => run.payments[payment].outputs[0].owner === payee);
  const last = witness.chain(witness.tips.get(victim) ?? assert.fail());
  const depths = witness.all("tip").filter(({ who }) => who === victim).flatMap(({ block: tip }) =>
    witness.chain(tip).filter(paysTo(victim)).map((block) => run.blocks[tip].height - run.blocks[block].height + 1));
  return {
    share: run.world.participants[attacker].hashShare,
    hasFaults: witness.all("stopped").some(({ at }) => at < (run.result?.attack?.story.at(-1)?.at ?? 0)),
    isPaid: last.some(paysTo(victim)),
    isBack: last.some(paysTo(attacker)),
    isInOwnBlock: last.filter(paysTo(victim)).some((block) => run.blocks[block].miner === attacker),
    hasLostBlock: witness.all("mined").some(({ who, block }) => who === attacker && !last.includes(block)),
    seen: Math.max(0, ...depths),
  };
}

/** A condition gets the number that its verdict names. */
const conditions: [RegExp, (facts: Facts, number: number) => boolean][] = [
  [/has the goods and the coin|has its coin back|keeps its coin/, ({ isPaid, isBack }) => isBack && !isPaid],
  [/is paid, and|has its money/, ({ isPaid, isBack }) => isPaid && !isBack],
  [/Neither of the two payments/, ({ isPaid, isBack }) => !isPaid && !isBack],
  [/had seen with (\d+) confirmation/, ({ seen }, number) => seen === number],
  [/had waited for (\d+) confirmation/, ({ seen }, number) => seen < number],
  [/most of the hash rate is honest/, ({ share, hasFaults }) => share > 0.499 && !hasFaults],
  [/A minority needs luck/, ({ share, hasFaults }) => share < 0.5 && !hasFaults],
  [/had (?:only )?([\d.]+) % of the hash rate/, ({ share }, number) => Math.abs(100 * share - number) < 0.1],
  [/secret blocks are lost|lost the reward of its own/, ({ hasLostBlock }) => hasLostBlock],
  [/stayed in the chain/, ({ isInOwnBlock }) => isInOwnBlock],
];

void test("a verdict on a double spend is said only when the ledgers meet its condition", async () => {
  const quiet = ["network.proof_of_work=sampled", "participant.ping_interval=0", "workload.payments_per_round=0", "workload.payments_per_1000_seconds=0", "workload.rounds=2"];
  const attacks = [["double-spend"], ["race"], ["finney"], ["vector76"], ["partition"], ...[0.25, 0.7].map((share) => ["majority", `attack.hash_share=${share}`])];
  const unused = new Set(conditions.map(([pattern]) => pattern));
  for (const [kind, ...more] of attacks) {
    for (let seed = 1; seed <= seeds; seed += 1) {
      const roles = [`attack.kind=${kind}`, `attack.attacker=${attacker}`, `attack.victim=${victim}`, `attack.confirmations=${1 + (seed % 2)}`];
      const participant = seed % 8 === 0 ? participantNumber(0) : attacker;
      const crash: Action[] = [{ kind: "crash", at: 2 * seed, participant }, { kind: "restart", at: 2 * seed + 5, participant }];
      const choice = { scenario: "classroom", settings: [`seed=${seed}`, ...quiet, ...roles, ...more], actions: seed % 4 === 0 ? crash : [] };
      const run = await program.simulate(choice);
      const { detail } = run.result?.attack ?? assert.fail(`${run.failure?.what}: ${JSON.stringify(choice)}`);
      const facts = factsOf(run);
      for (const [pattern, holds] of conditions) {
        const said = pattern.exec(detail);
        if (!said) continue;
        unused.delete(pattern);
        assert.ok(holds(facts, Number(said[1])), JSON.stringify({ said: said[0], detail, facts, choice }));
      }
    }
  }
  assert.deepEqual(Array.from(unused), []);
});
