// SPDX-License-Identifier: Apache-2.0
import type { ParticipantNumber, World } from "#messages/run";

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
