// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { TimeLaw, type Span } from "../src/timeline/law";

const transfer = (leaves: number, arrives: number): Span => ({ leaves, arrives });
const transfers = [transfer(4, 4.02), transfer(4.01, 4.07), transfer(4.5, 4.56), transfer(20, 20.05)];

void test("shows each transfer long enough to be seen", () => {
  const law = new TimeLaw();
  law.extend(transfers, 30);
  for (const { leaves, arrives } of transfers) {
    assert.ok(law.shownAt(arrives) - law.shownAt(leaves) >= 0.349);
  }
});

void test("shortens times in which nothing is on its way", () => {
  const law = new TimeLaw();
  law.extend(transfers, 30);
  assert.ok(law.shownAt(20) - law.shownAt(5) <= 4);
});

void test("maps back and forth, and never runs backwards", () => {
  const law = new TimeLaw();
  law.extend(transfers, 30);
  let last = -1;
  for (let time = 0; time <= 30; time += 0.037) {
    const shown = law.shownAt(time);
    assert.ok(shown > last);
    assert.ok(Math.abs(law.timeAt(shown) - time) < 1e-9);
    last = shown;
  }
});

void test("is the same whether a run comes at once or in parts", () => {
  const whole = new TimeLaw();
  whole.extend(transfers, 30);
  const grown = new TimeLaw();
  for (const now of [1, 4.015, 4.3, 4.55, 10, 20.01, 30]) {
    grown.extend(
      transfers.filter(({ leaves }) => leaves < now),
      now,
    );
  }
  for (const time of [3, 4.05, 4.4, 12, 20.02, 30]) {
    assert.ok(Math.abs(whole.shownAt(time) - grown.shownAt(time)) < 1e-9, `at ${time}`);
  }
});
