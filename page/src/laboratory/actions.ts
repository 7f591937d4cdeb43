// SPDX-License-Identifier: Apache-2.0
// What the visitor can do: in words, and what is possible at a moment.
import { listed } from "../chain/owners";
import { amountText, balancesAt, linkName, type Moment, type Run } from "../moment";
import type { Action, ParticipantNumber, World } from "../protocol";

/** "Alice pays Bob 1.50 BZT". */
export function actionText(world: World, action: Action): string {
  const name = (number: ParticipantNumber): string => world.participants[number]?.name ?? `participant ${number}`;
  switch (action.kind) {
    case "pay":
      return `${name(action.participant)} pays ${name(action.payee)} ${amountText(action.amount)} BZT`;
    case "hand":
      return `${name(action.participant)} hands ${name(action.payee)} a payment of ${amountText(action.amount)} BZT from ${name(action.owner)}'s coin`;
    case "mine":
      return `${name(action.participant)} mines until it finds a block`;
    case "crash":
      return `${name(action.participant)} crashes`;
    case "restart":
      return `${name(action.participant)} restarts`;
    case "disconnect":
      return `the link between ${name(action.participant)} and ${name(action.neighbour)} is cut`;
    case "reconnect":
      return `the link between ${name(action.participant)} and ${name(action.neighbour)} is mended`;
    case "partition": {
      const { participants } = action;
      const group = participants.length > 5 ? `${participants.length} participants` : listed(participants.map(name));
      return `${group} cut off`;
    }
    case "heal":
      return "the network is whole again";
  }
}

/** What a participant can spend at most: its balance without what it has paid already and no block has yet. */
export function spendable(run: Run, moment: Moment, who: ParticipantNumber): number {
  let balance = balancesAt(run, moment.tips[who]).get(who) ?? 0;
  for (const payment of moment.pools[who]) {
    const { inputs, outputs } = run.payments[payment];
    if (inputs[0]?.owner !== who) continue;
    for (const coin of inputs) balance -= coin.amount;
    for (const coin of outputs) if (coin.owner === who) balance += coin.amount;
  }
  return balance;
}

export function neighboursOf(world: World, who: ParticipantNumber): ParticipantNumber[] {
  return world.links.filter((link) => link.includes(who)).map(([one, other]) => (one === who ? other : one));
}

/** Whether two that both run cannot reach each other over their link. */
export function isCutSomewhere(world: World, moment: Moment): boolean {
  return world.links.some(
    ([one, other]) => moment.running[one] && moment.running[other] && !moment.connected.has(linkName(one, other)),
  );
}

/** The participant and those nearest to it, `size` in all. */
export function nearest(world: World, who: ParticipantNumber, size: number): ParticipantNumber[] {
  const neighbours = world.participants.map((): ParticipantNumber[] => []);
  for (const [one, other] of world.links) {
    neighbours[one].push(other);
    neighbours[other].push(one);
  }
  const group = new Set([who]);
  for (const member of group) {
    for (const neighbour of neighbours[member]) if (group.size < size) group.add(neighbour);
  }
  return Array.from(group);
}
