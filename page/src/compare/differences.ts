// SPDX-License-Identifier: Apache-2.0
// In what two runs of one seed differ.
import type { Action, AttackRow, Block, ParticipantNumber, Result } from "#messages/run";
import { shortAmount } from "../amounts";
import { ownerName, totalOf } from "../chain/owners";
import { amountText, type Run } from "../moment";
import { finalChainOf } from "../standings";

const mostSubjects = 3;

/** The time of the first event that is not the same in both; null if there is none so far. */
export function firstDifference(plain: Run, changed: Run): number | null {
  const [ones, others] = [plain, changed].map(({ events }) => events.filter(({ kind }) => kind !== "possible"));
  const length = Math.min(ones.length, others.length);
  for (let index = 0; index < length; index += 1) {
    const [one, other] = [ones[index], others[index]];
    if (JSON.stringify(one) !== JSON.stringify(other)) return Math.min(one.at, other.at);
  }
  const next = (ones.length > length ? ones : others).at(length);
  return next?.at ?? null;
}

const attackerName = ({ participants }: Run["world"]): string => participants.find(({ isAttacker }) => isAttacker)?.name ?? "The attacker";

/** What the attack of this run sets out to do; empty if it is not among these. */
export function aimText({ world }: Run, attacks: AttackRow[]): string {
  const attack = attacks.find(({ name }) => name === world.attack);
  return attack ? `${attackerName(world)} tries to ${attack.meaning}.` : "";
}

export const verdictText = ({ succeeded }: NonNullable<Result["attack"]>): string => `The attack ${succeeded ? "succeeded" : "failed"} in this run`;

/** The money that an attack has moved, in a run that is over. The rewards of miners do not count. */
export function movedText({ world, result }: Run): string {
  const loss = result?.attack?.loss;
  if (!loss) return "The attack took nobody's coins";
  return `${attackerName(world)} took back ${amountText(loss.amount)} BZT from ${ownerName(world, loss.victim)}`;
}

/** Those whom the visitor has let do something. */
function subjectsOf(actions: Action[]): ParticipantNumber[] {
  const named = actions.flatMap((action) => {
    if ("payee" in action) return [action.participant, action.payee];
    return "participant" in action ? [action.participant] : "participants" in action ? action.participants : [];
  });
  return Array.from(new Set(named)).slice(0, mostSubjects);
}

/** What both runs came to: a name, the control's value, and the run's. Both must have a result. */
export function rowsOf(control: Run, changed: Run, actions: Action[]): [string, string, string][] {
  const row = (what: string, value: (run: Run) => string): [string, string, string] => [what, value(control), value(changed)];
  const count = (what: string, value: (run: Run) => number | undefined): [string, string, string] =>
    row(what, (run) => (value(run) ?? 0).toLocaleString("en"));
  const subjects = subjectsOf(actions).flatMap((who) => {
    const name = ownerName(changed.world, who);
    const mined = (run: Run): Block[] => run.blocks.filter(({ miner }, block) => miner === who && finalChainOf(run).has(block));
    return [
      count(`${name}'s blocks`, (run) => mined(run).length),
      row(`${name}'s rewards`, (run) => `${shortAmount(totalOf(mined(run).flatMap(({ created }) => created)))} BZT`),
      row(`${name}'s balance`, (run) => `${shortAmount(run.result?.balances[who] ?? 0)} BZT`),
    ];
  });
  return [
    ...subjects,
    count("length of the main chain", (run) => run.result?.height),
    count("stale blocks", (run) => run.result?.blocks.stale),
    count("payments without a block", (run) => run.result?.payments.pending),
  ];
}
