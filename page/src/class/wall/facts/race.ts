// SPDX-License-Identifier: Apache-2.0
// The race between a team's secret chain and that of the class.
import type { Team } from "#messages/class";
import type { BlockNumber, ParticipantNumber, PaymentNumber } from "#messages/run";
import { partsOf } from "../../../chain/owners";
import type { EventOf, Run } from "../../../moment";
import { participantNumber, paymentNumber } from "../../../numbers";
import { branchesOf, commonChain, fatesIn, paymentsOf, sceneBefore, type Fate, type Scene } from "./chains";

export interface Race {
  leader: ParticipantNumber;
  /** What the leader wants back, if the wall knows a payment. */
  payment: PaymentNumber | undefined;
  /** The blocks of the class since the fork. */
  ofClass: BlockNumber[];
}

export interface Publication extends Race {
  ofTeam: BlockNumber[];
  /** Whether most students follow the team's chain now. */
  hasWon: boolean;
  fate: Fate | undefined;
}

/**
 * Guesses the payment at stake, which a class that commit 28a4b0d saved does not name. A team forks just before the block with
 * the payment. If that block has none of the leader, the payment was still waiting.
 */
function targetOf({ run, moment }: Scene, leader: ParticipantNumber, ofClass: BlockNumber[]): PaymentNumber | undefined {
  const isOfLeader = (payment: PaymentNumber): boolean => {
    const { payer, paid } = partsOf(run.payments[payment]);
    return payer === leader && paid.some(({ owner }) => owner !== leader);
  };
  return paymentsOf(run, ofClass.slice(0, 1)).findLast(isOfLeader) ?? [...paymentsOf(run, ofClass), ...moment.pools[leader]].find(isOfLeader);
}

/** The race of a team that still mines in secret. */
export function raceOf(scene: Scene, team: Team): Race & { secretBlocks: number } {
  const leader = participantNumber(team.leader);
  const ofClass = commonChain(scene).slice(team.forkHeight + 1);
  // The team may be newer than the run.
  const payment = team.payment < scene.run.payments.length ? paymentNumber(team.payment) : undefined;
  return { leader, payment, ofClass, secretBlocks: Math.max(0, team.height - team.forkHeight) };
}

/** The room records a publication first, and then the new tip of the leader. */
function publishedTip({ run, moment }: Scene, leader: ParticipantNumber): BlockNumber | undefined {
  const later = run.events.slice(moment.events).flatMap((event) => (event.kind === "tip" && event.who === leader ? [event.block] : []));
  return later.find((tip) => run.blocks[tip].height > run.blocks[moment.tips[leader]].height);
}

function publicationOf(scene: Scene, event: EventOf<"fault">): Publication[] {
  const { run } = scene;
  const leader = event.participants?.at(0);
  if (leader === undefined) return [];
  const before = sceneBefore(run, event);
  const teamTip = publishedTip(before, leader);
  if (teamTip === undefined) return [];
  const [ofClass, ofTeam] = branchesOf(run, before.moment.tips[leader], teamTip);
  const payment = event.payment ?? targetOf(before, leader, ofClass);
  const hasWon = commonChain(scene).includes(ofTeam[0]);
  return [{ leader, payment, ofClass, ofTeam, hasWon, fate: payment === undefined ? undefined : fatesIn(scene)(payment) }];
}

const publicationsIn = (run: Run): EventOf<"fault">[] => run.events.filter((event) => event.kind === "fault").filter(({ fault }) => fault === "publication");

/** All races that ended with a publication, the oldest first. */
export const publicationsOf = (scene: Scene): Publication[] => publicationsIn(scene.run).flatMap((event) => publicationOf(scene, event));

export const isTakenBack = ({ hasWon, fate }: Publication): boolean => hasWon && fate === "gone";
