// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { checksUntil, ruleOf } from "../src/chain/rules";

void test("a payment that is refused as dust is explained", () => {
  assert.notEqual(ruleOf("dust").meaning, "");
});

void test("no check is shown as passed that a participant has not reached", () => {
  const passed = (rule: string): boolean[] => checksUntil(rule).map((check) => check.passed);
  assert.deepEqual(passed("malformed_block"), []);
  assert.deepEqual(passed("invalid_parent"), [false]);
  assert.deepEqual(passed("insufficient_work"), [true, false]);
  assert.ok(passed("merkle_root_mismatch").length < passed("oversized_block").length);
});
