// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { readAddress, writeAddress, type Shown } from "../src/address";
import { alice, bob, carol } from "./world";

const shown: Shown = {
  choice: {
    scenario: "classroom",
    settings: ["seed=7", "network.allocation=10.00", "description=a & b = c"],
    actions: [
      { kind: "pay", at: 8.5, participant: bob, payee: carol, amount: 150_000_000 },
      { kind: "partition", at: 10, participants: [alice, carol] },
      { kind: "heal", at: 12 },
    ],
  },
  view: "chain",
  at: 12.25,
  selection: { kind: "participant", number: carol },
};

void test("a link shows again what was shown", () => {
  assert.deepEqual(readAddress(writeAddress(shown, "")), shown);
  const address: Shown = { ...shown, selection: { kind: "address", owner: "bzc1 + x" } };
  assert.deepEqual(readAddress(writeAddress(address, "")), address);
});

void test("an empty or a wrong address shows the beginning", () => {
  const nothing: Shown = { choice: null, view: "network", at: null, selection: null };
  assert.deepEqual(readAddress(""), nothing);
  assert.deepEqual(readAddress("#view=nowhere&at=-1&participant=x"), nothing);
  const actions = "do=toString:1&do=pay:1:2&do=mine:x:1&do=crash:1:2";
  assert.deepEqual(readAddress(`#scenario=race&${actions}`).choice?.actions, [{ kind: "crash", at: 1, participant: 2 }]);
});

void test("keeps what others have written into the address", () => {
  assert.match(writeAddress(shown, "#lesson=2&at=3"), /^#lesson=2&scenario=classroom/);
});
