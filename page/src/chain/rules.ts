// SPDX-License-Identifier: Apache-2.0
// The rules that a block or a payment can break, in plain words. docs/spec/rules.md has them exactly.

import table from "../../../data/rules.json";

interface Rule {
  title: string;
  /** What the rule demands, and which fraud it stops. */
  meaning: string;
}

const rules = [...table.steps.flatMap((step) => step.rules), ...table.others];
const blockChecks = [...table.steps].sort((one, other) => one.headersFirst - other.headersFirst);

export function ruleOf(name: string): Rule {
  return rules.find((rule) => rule.name === name) ?? { title: name.replaceAll("_", " "), meaning: "" };
}

/** The checks of a refused block up to the one that failed; none for bytes that are no block. */
export function checksUntil(rule: string): { what: string; passed: boolean }[] {
  const failed = blockChecks.findIndex((check) => check.rules.some(({ name }) => name === rule));
  return blockChecks.slice(0, failed + 1).map(({ what }, index) => ({ what, passed: index < failed }));
}
