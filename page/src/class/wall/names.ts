// SPDX-License-Identifier: Apache-2.0

/** The blocks of Unicode whose letters run from right to left. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * A name for plain text, which has no <bdi>. After a name from right to left, an amount would be shown before it. A left-to-right
 * mark prevents that (Unicode Standard Annex 9, rule W7).
 */
export const isolated = (name: string): string => (rightToLeft.test(name) ? `${name}\u200e` : name);
