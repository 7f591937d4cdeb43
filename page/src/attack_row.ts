// SPDX-License-Identifier: Apache-2.0

/** A built-in attack, from the table in src/sim/attacks/make_attack.cpp. */
export interface AttackRow {
  name: string;
  meaning: string;
  /** Its heading in the list of attacks. */
  group: string;
  /** Whether it reads the key attack.hash_share. */
  usesHashShare: boolean;
  /** Whether it is selfish mining or a variant, which needs less than half of the hash rate. */
  isStrategy: boolean;
}
