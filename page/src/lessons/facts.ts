// SPDX-License-Identifier: Apache-2.0
// Finds in a run what the lessons speak of.
import { partsOf, payerAndPayee, totalOf } from "../chain/owners";
import { arrivalsOf } from "../chain/spread";
import { fatesOf } from "../fates";
import { amountText, type Run } from "../moment";
import { participantNumber } from "../numbers";
import type { BlockNumber, Event, EventOf, ParticipantNumber, PaymentNumber } from "../protocol";
import type { Scene } from "./lesson";

export function firstOf<Kind extends Event["kind"]>(
  run: Run,
  kind: Kind,
  fits: (event: EventOf<Kind>) => boolean = () => true,
): EventOf<Kind> | undefined {
  return run.events.find((event): event is EventOf<Kind> => event.kind === kind && fits(event as EventOf<Kind>));
}

/** The beginning of the first round, with Alice chosen. */
export function firstRound(run: Run): ReturnType<Scene["find"]> {
  const round = firstOf(run, "round");
  return round ? { at: round.at, selection: { kind: "participant", number: participantNumber(0) } } : null;
}

export const nameOf = (run: Run, who: ParticipantNumber | null): string =>
  who === null ? "Somebody" : run.world.participants[who].name;

/** "Alice pays Bob 1.50 BZT". */
export function paymentText(run: Run, payment: PaymentNumber): string {
  const { from, to } = payerAndPayee(run.world, run.payments[payment]);
  return `${from} pays ${to} ${amountText(totalOf(partsOf(run.payments[payment]).paid))} BZT`;
}

/** Who got a payment last, and how long after the first. Undefined until all have it. */
export function lastToGet(
  run: Run,
  payment: PaymentNumber,
): { who: ParticipantNumber; at: number; delay: number } | undefined {
  const arrivals = arrivalsOf(run, "payment", payment, Infinity);
  if (arrivals.length < run.world.participants.length) return undefined;
  const last = arrivals[arrivals.length - 1];
  return { who: last.who, at: last.at, delay: last.at - arrivals[0].at };
}

/** The block of the main chain that has this payment, and when the last participant took it into its chain. */
export function confirmationOf(run: Run, payment: PaymentNumber): { block: BlockNumber; at: number } | undefined {
  const fates = fatesOf(run);
  const block = run.blocks.findIndex((one, number) => fates[number] === "main" && one.payments.includes(payment));
  const tips = run.events.filter((event) => event.kind === "tip" && event.block === block);
  return block === -1 || tips.length === 0 ? undefined : { block, at: tips[tips.length - 1].at };
}

export interface Fork {
  /** The one that stays, and its rival. */
  winner: BlockNumber;
  loser: BlockNumber;
  /** When both are on their way. */
  at: number;
  /** When nobody follows the loser any more. */
  decided: number;
}

/** The first two valid blocks of the same height that each had followers. */
export function firstFork(run: Run): Fork | undefined {
  const fates = fatesOf(run);
  for (const event of run.events) {
    if (event.kind !== "tip" || fates[event.block] !== "stale") continue;
    const loser = event.block;
    const { height } = run.blocks[loser];
    const winner = run.blocks.findIndex((block, number) => block.height === height && fates[number] === "main");
    if (winner === -1) return undefined;
    const lastFollower = run.events.findLast((one) => one.kind === "tip" && one.block === loser);
    const next = run.events.find(
      (one) => one.kind === "tip" && one.at > (lastFollower?.at ?? 0) && run.blocks[one.block].height > height,
    );
    if (!next || !lastFollower) return undefined;
    return { winner, loser, at: lastFollower.at, decided: next.at + 1 };
  }
  return undefined;
}
