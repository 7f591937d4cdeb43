// SPDX-License-Identifier: Apache-2.0
// Who has heard of the newest payment.
import type { Student } from "#messages/class";
import type { ParticipantNumber, PaymentNumber } from "#messages/run";
import type { EventOf } from "../../../moment";
import { fatesIn, type Fate, type Scene } from "./chains";

/** The picture keeps to a payment for this long while newer ones come, so that the class sees it spread. */
export const followedSeconds = 8;

export interface Spread {
  payment: PaymentNumber;
  /** After how many seconds each student had it in the mempool: the payer first, and the others in the order of time. */
  heard: Map<ParticipantNumber, number>;
  fate: Fate;
}

type Payer = Pick<Student, "isSimulated">;

/** Simulated students are followed only until a person has paid. */
function followedPayment({ run }: Scene, students: Payer[]): EventOf<"paid"> | undefined {
  const paid = run.events.filter((event) => event.kind === "paid");
  const ofPeople = paid.filter(({ who }) => !students.at(who)?.isSimulated);
  const all = ofPeople.length > 0 ? ofPeople : paid;
  if (all.length === 0) return undefined;
  const followed = all.reduce((kept, next) => (next.at >= kept.at + followedSeconds ? next : kept));
  return run.now < followed.at + followedSeconds ? followed : all.at(-1);
}

/** Null until somebody has paid. */
export function spreadOf(scene: Scene, students: Payer[]): Spread | null {
  const paid = followedPayment(scene, students);
  if (!paid) return null;
  const { payment } = paid;
  const heard = new Map([[paid.who, 0]]);
  for (const event of scene.run.events) {
    const isNews = (event.kind === "held" && event.payment === payment) || (event.kind === "tip" && event.added.includes(payment));
    if (isNews && !heard.has(event.who)) heard.set(event.who, Math.max(0, event.at - paid.at));
  }
  return { payment, heard, fate: fatesIn(scene)(payment) };
}
