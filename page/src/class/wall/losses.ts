// SPDX-License-Identifier: Apache-2.0
// What a reorganisation has cost the class.
import { listed, ownerName, paymentText } from "../../chain/owners";
import { chainTo, type Moment, type Run } from "../../moment";
import type { BlockNumber, Event, EventOf, PaymentNumber } from "../../protocol";
import { topicsBefore } from "../../story/topics";
import { counted } from "../../texts";

/** How long the wall reports a reorganisation. */
const shownSeconds = 60;
/** The wall compares this many of the newest reorganisations, and reports the one that undid most. */
const candidatesMax = 40;
/** The most names or payments that a sentence lists. */
const namedMax = 4;

interface Loss {
  blocks: BlockNumber[];
  /** They were in those blocks, and are neither in the new chain nor back in the pool. */
  undone: PaymentNumber[];
}

const losses = new WeakMap<Event, Loss>();

function lossOf(run: Run, change: EventOf<"tip">): Loss {
  const known = losses.get(change);
  if (known) return known;
  const position = run.events.lastIndexOf(change);
  const before = run.events.findLast(
    (event, index): event is EventOf<"tip" | "started"> => index < position && (event.kind === "tip" || event.kind === "started") && event.who === change.who,
  );
  const chain = chainTo(run.blocks, change.block);
  const blocks = chainTo(run.blocks, before?.block ?? change.block).filter((block, height) => chain[height] !== block);
  const kept = new Set([...change.added, ...chain.flatMap((block) => run.blocks[block].payments)]);
  const loss = { blocks, undone: blocks.flatMap((block) => run.blocks[block].payments).filter((payment) => !kept.has(payment)) };
  losses.set(change, loss);
  return loss;
}

const few = (names: string[], rest: string): string =>
  listed(names.length > namedMax ? [...names.slice(0, namedMax - 1), `${names.length - namedMax + 1} ${rest}`] : names);

/** Empty if nobody has changed to another branch lately. */
export function lossText(run: Run, moment: Moment): string {
  const since = moment.at - shownSeconds;
  const deepest = topicsBefore(run, moment.events, since)
    .filter((topic): topic is EventOf<"tip"> => topic.kind === "tip" && topic.at >= since)
    .slice(0, candidatesMax)
    .map((change) => lossOf(run, change))
    .sort((one, other) => other.undone.length - one.undone.length || other.blocks.length - one.blocks.length)
    .at(0);
  if (!deepest || deepest.blocks.length === 0) return "";
  const miners = new Set(deepest.blocks.map((block) => ownerName(run.world, run.blocks[block].miner ?? "a stranger")));
  const undone = deepest.undone.map((payment) => `“${paymentText(run, payment)}”`);
  const payments = undone.length > 0 ? ` It undid ${few(undone, "more payments")}.` : "";
  return `A longer chain has replaced ${counted(deepest.blocks.length, "block")}, and the rewards of ${few(Array.from(miners), "others")}.${payments}`;
}
