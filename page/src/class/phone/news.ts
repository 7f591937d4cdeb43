// SPDX-License-Identifier: Apache-2.0
// What has just happened to a student, from the difference between two views of the phone.
import type { Ledger, OwnPayment, PhoneView, Seat, Status } from "#messages/class";

export type Turn = "sent" | "confirmed" | "waitsAgain" | "undone";

/** A piece replaces the one before it that has the same `topic`. */
export type News = { topic: string } & (
  | { kind: "found"; height: number; isSecret: boolean }
  | { kind: "stale"; heights: number[] }
  | { kind: "payments"; turn: Turn; isOut: boolean; payments: OwnPayment[] }
  | { kind: "stopped"; refusers: Seat[]; rule: string }
  | { kind: "decided" }
  | { kind: "bank"; gain: number }
  | { kind: "back" }
);

export type Facts = PhoneView & { ledger: Ledger; status: Status };

/** On the clock of the class. A longer gap between two views means that the phone was away. */
const gapMilliseconds = 3000;
const catchUpMilliseconds = 5000;

function turnOf(before: OwnPayment | undefined, now: OwnPayment): Turn | null {
  const wasConfirmed = before !== undefined && before.confirmations > 0;
  if (now.confirmations > 0) return wasConfirmed ? null : "confirmed";
  if (!now.waits) return wasConfirmed || before?.waits ? "undone" : null;
  if (wasConfirmed) return "waitsAgain";
  return now.isOut || before?.waits ? null : "sent";
}

/** What others have done to the ledger. Payments of one turn and direction are one piece. */
function ledgerNews(before: Ledger, now: Ledger, self: Seat): News[] {
  const known = new Map(before.payments.map((payment) => [payment.id, payment]));
  const news = (["sent", "confirmed", "waitsAgain", "undone"] as const).flatMap((turn) =>
    [true, false].flatMap((isOut): News[] => {
      const payments = now.payments.filter((each) => each.isOut === isOut && each.other !== self && turnOf(known.get(each.id), each) === turn);
      return payments.length > 0 ? [{ topic: `${turn} ${isOut}`, kind: "payments", turn, isOut, payments }] : [];
    }),
  );
  const heights = now.deeds.stale.filter(({ hash }) => !before.deeds.stale.some((old) => old.hash === hash)).map(({ height }) => height);
  return heights.length > 0 ? [...news, { topic: "stale", kind: "stale", heights }] : news;
}

const isDecided = (cheat: Facts["cheat"]): boolean => cheat?.name === "twice" && cheat.confirmations.some((count) => count > 0);

/** What never comes from catching up. */
function ownNews(before: Facts, { ledger: { found }, cheat, status: { bank } }: Facts): News[] {
  const news: News[] = [];
  const gain = bank && before.status.bank ? bank.balance - before.status.bank.balance : 0;
  if (gain !== 0) news.push({ topic: "bank", kind: "bank", gain });
  if (found && found.hash !== before.ledger.found?.hash) news.push({ topic: "found", kind: "found", height: found.height, isSecret: found.isSecret });
  const answersOf = (tried: Facts["cheat"]): string => JSON.stringify([tried?.name, tried?.verdicts]);
  // A phone that refuses one payment of a double spend holds the other. So it has stopped nothing.
  if (cheat && cheat.name !== "twice" && cheat.verdicts.length > 0 && answersOf(cheat) !== answersOf(before.cheat))
    news.push({ topic: "cheat", kind: "stopped", refusers: cheat.refusers, rule: cheat.verdicts[0] });
  if (isDecided(cheat) && !isDecided(before.cheat)) news.push({ topic: "cheat", kind: "decided" });
  return news;
}

/**
 * Chooses the payment that a team is after. Its payee keeps it when the team has ended, and its payer until the next payment.
 * Others get their newest own payment, or else the newest of all.
 */
export function watchedPayment(payments: OwnPayment[], { stake, team }: Pick<Status, "stake" | "team">): OwnPayment | undefined {
  return payments.find(({ id, isOut }) => id === stake && (team !== null || !isOut)) ?? payments.find(({ isOut }) => isOut) ?? payments.at(0);
}

/** While a phone catches up, this holds the news of the ledger back, and then tells their sum. After a reload it drops them. */
export class Reporter {
  private last: Facts;
  /** The ledger that the student knows; null while the phone catches up after a reload. */
  private told: Ledger | null;
  private quietUntil: number;

  constructor(first: Facts, isReloaded: boolean) {
    this.last = first;
    this.told = isReloaded ? null : first.ledger;
    this.quietUntil = isReloaded ? first.status.now + catchUpMilliseconds : 0;
  }

  /** The most important piece is the last. */
  next(facts: Facts, self: Seat): News[] {
    const { last, told } = this;
    const { now } = facts.status;
    this.last = facts;
    if (!facts.isConnected || now > last.status.now + gapMilliseconds) this.quietUntil = now + catchUpMilliseconds;
    if (now < this.quietUntil) return ownNews(last, facts);
    this.told = facts.ledger;
    return [...(told ? ledgerNews(told, facts.ledger, self) : []), ...ownNews(last, facts)];
  }
}
