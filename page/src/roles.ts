// SPDX-License-Identifier: Apache-2.0
import type { ParticipantNumber, World } from "#messages/run";

/** The word that stands beside a participant's name, if the attack gives it a part. */
export function roleOf(world: World, who: ParticipantNumber): "attacker" | "victim" | null {
  if (world.participants[who].isAttacker) return "attacker";
  return who === world.victim ? "victim" : null;
}
