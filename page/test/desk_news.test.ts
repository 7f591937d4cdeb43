// SPDX-License-Identifier: Apache-2.0
// When the desk asks for the books again. Each answer costs as much as the history is long.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { View } from "#messages/wallet";
import { newsOf } from "../src/wallet/desk/news";

const newsAt = (state: View["state"], step: number): string =>
  newsOf({ state, progress: { checked: step }, history: [{ id: `${step}`, status: "confirmed" }] } as View);

void test("opening the desk does not ask for the books at each step of the scan", () => {
  for (const state of ["catching_up", "scanning"] as const) {
    assert.equal(newsAt(state, 1), newsAt(state, 2));
    assert.notEqual(newsAt(state, 2), newsAt("up_to_date", 2));
  }
  for (const state of ["up_to_date", "unsure"] as const) assert.notEqual(newsAt(state, 1), newsAt(state, 2));
});
