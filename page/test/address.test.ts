// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { readAddress, writeAddress, type Address } from "../src/address";
import { genesis } from "../src/numbers";
import { alice, bob, carol } from "./world";

const shown: Address = {
  choice: {
    scenario: "classroom",
    settings: ["seed=7", "network.allocation=10.00", "description=a & b = c"],
    actions: [
      { kind: "pay", at: 8.5, participant: bob, payee: carol, amount: 150_000_000 },
      { kind: "hand", at: 9, participant: bob, payee: carol, amount: 1, owner: alice },
      { kind: "partition", at: 10, participants: [alice, carol] },
      { kind: "heal", at: 12 },
      { kind: "disconnect", at: 13, participant: alice, neighbour: bob, duration: 15 },
      { kind: "reconnect_all", at: 14 },
    ],
  },
  view: "alter",
  effort: "work",
  followed: { kind: "block", number: genesis },
  step: null,
  at: 12.250001,
  selection: { kind: "participant", number: carol },
};

void test("a link shows again what was shown", () => {
  assert.deepEqual(readAddress(writeAddress(shown)), shown);
  const address: Address = { ...shown, selection: { kind: "address", owner: "bzc1 + x" } };
  assert.deepEqual(readAddress(writeAddress(address)), address);
});

void test("an empty or a wrong address shows the beginning", () => {
  const nothing: Address = { choice: null, view: "network", at: null, selection: null, followed: null, effort: "payment", step: null };
  assert.deepEqual(readAddress(""), nothing);
  assert.deepEqual(readAddress("#view=nowhere&at=-1&participant=x&follow=block:x&effort=no"), nothing);
  const actions = "do=toString:1&do=pay:1:2&do=mine:x:1&do=crash:1:2";
  assert.deepEqual(readAddress(`#scenario=race&${actions}`).choice?.actions, [{ kind: "crash", at: 1, participant: 2 }]);
});
