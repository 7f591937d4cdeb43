// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import typescript from "typescript";

// No test runs Chrome 97, which docs/phone.md promises, and the bundler converts only syntax.
void test("the wallet uses none of the common features that Chrome 97 lacks", () => {
  const later = /:has\(|color-mix\(|@container|@layer|\d[dsl]vh|AbortSignal\.(timeout|any)\(|structuredClone\(|\.(toSorted|toReversed|toSpliced|groupBy|withResolvers)\(/;
  const files = [...typescript.sys.readDirectory("src/wallet", [".ts", ".tsx", ".css"]), "src/style.css"];
  assert.deepEqual(files.filter((file) => later.test(readFileSync(file, "utf8"))), []);
});
