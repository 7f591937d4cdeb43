// SPDX-License-Identifier: Apache-2.0
// Who can reach whom.
import type { ParticipantNumber, World } from "#messages/run";
import { linkNamed, type Moment, type Run } from "../moment";
import { linkChanges } from "../network/links";

/** The running participants in groups that are connected among themselves, the largest first. */
export function groupsOf(moment: Moment): ParticipantNumber[][] {
  const peers = moment.running.map((): ParticipantNumber[] => []);
  for (const [one, other] of Array.from(moment.connected, linkNamed)) {
    peers[one].push(other);
    peers[other].push(one);
  }
  const seen = new Set<ParticipantNumber>();
  const groups = moment.running.flatMap((runs, first) => {
    if (!runs || seen.has(first)) return [];
    const group = new Set([first]);
    for (const member of group) for (const peer of peers[member]) group.add(peer);
    for (const member of group) seen.add(member);
    return [Array.from(group)];
  });
  return groups.sort((one, other) => other.length - one.length);
}

const last = new WeakMap<World, { key: string; parts: ParticipantNumber[][] }>();

/** The groups in which somebody is honest. They are worked out again only when a connection or a participant changes. */
export function partsAt(run: Run, moment: Moment): ParticipantNumber[][] {
  const key = `${linkChanges(run, moment)} ${moment.running.join()}`;
  const known = last.get(run.world);
  if (known?.key === key) return known.parts;
  const parts = groupsOf(moment).filter((group) => group.some((who) => !run.world.participants[who].isAttacker));
  last.set(run.world, { key, parts });
  return parts;
}
