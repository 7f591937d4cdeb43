// SPDX-License-Identifier: Apache-2.0
// Who has tried which cheat, and who has stopped it by which rule.
import { cached } from "../../../cached";
import type { Run } from "../../../moment";
import type { Event, EventOf, ParticipantNumber } from "../../../protocol";

export interface Attempt {
  who: ParticipantNumber;
  cheat: EventOf<"cheat">["cheat"];
  /** The rule that the first refusal has named; null while there is none. */
  rule: string | null;
  refusers: ParticipantNumber[];
}

/** The blocks and payments that an event refuses, as keys, and the rule. */
function refusalIn(event: Event): { who: ParticipantNumber; keys: string[]; rule: string } | null {
  if (event.kind === "blockRefused") return { who: event.who, keys: [`block ${event.block}`], rule: event.rule };
  if (event.kind === "paymentRefused") return { who: event.who, keys: [`payment ${event.payment}`], rule: event.rule };
  if (event.kind === "doubleSpend") return { who: event.who, keys: [`payment ${event.payment}`, `payment ${event.refused}`], rule: "conflict" };
  return null;
}

/** All cheats, the oldest first. Two cheats can be the same block. A refusal then counts for the newest, and for those without one. */
export const attemptsOf = cached((run: Run): Attempt[] => {
  const attempts: Attempt[] = [];
  const byKey = new Map<string, Attempt[]>();
  for (const event of run.events) {
    if (event.kind === "cheat") {
      const key = event.block === undefined ? `payment ${event.payment}` : `block ${event.block}`;
      const attempt: Attempt = { who: event.who, cheat: event.cheat, rule: null, refusers: [] };
      attempts.push(attempt);
      byKey.set(key, [...(byKey.get(key) ?? []).filter(({ rule }) => rule === null), attempt]);
    }
    const refusal = refusalIn(event);
    if (!refusal) continue;
    for (const attempt of refusal.keys.flatMap((key) => byKey.get(key) ?? [])) {
      attempt.rule ??= refusal.rule;
      if (refusal.who !== attempt.who && !attempt.refusers.includes(refusal.who)) attempt.refusers.push(refusal.who);
    }
  }
  return attempts;
});
