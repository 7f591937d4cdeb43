// SPDX-License-Identifier: Apache-2.0
/** Gives whole numbers below a limit, the same ones for the same seed. */
export function randomOf(seed: number): (below: number) => number {
  let state = seed;
  return (below) => (state = (state * 48_271 + 11) % 2_147_483_647) % below;
}
