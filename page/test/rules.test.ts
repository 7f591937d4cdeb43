// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ruleOf } from "../src/chain/rules";

/** The names of all rules that the program can report, from the sources that spell them. */
function reportedRules(): string[] {
  const sources = ["../src/core/rules/reason.cpp", "../src/core/mempool/refusal.cpp"].map((path) => readFileSync(path, "utf8"));
  return Array.from(sources.join("").matchAll(/"([a-z]+(?:_[a-z]+)+|locked|conflict)"/g), (match) => match[1]);
}

void test("every rule that the program reports is explained", () => {
  const rules = reportedRules();
  assert.ok(rules.length >= 39, `only ${rules.length} rules were found`);
  assert.deepEqual(
    rules.filter((rule) => ruleOf(rule).meaning === ""),
    [],
  );
});
