// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { activityOf, isReward, paymentOf, unitsOf, type Transaction } from "../src/explorer/node";
import { linkToAddress, linkToBlock, linkToPayment, readSelection } from "../src/explorer/selection";

void test("a link shows again what it names", () => {
  assert.deepEqual(readSelection(linkToBlock("0a")), { kind: "block", hash: "0a" });
  assert.deepEqual(readSelection(linkToPayment("1b", null)), { kind: "payment", id: "1b", block: null });
  assert.deepEqual(readSelection(linkToPayment("1b", "0a")), { kind: "payment", id: "1b", block: "0a" });
  assert.deepEqual(readSelection(linkToAddress("a&block=1")), { kind: "address", address: "a&block=1" });
  for (const text of ["", "#", "#block=", "#view=chain"]) assert.equal(readSelection(text), null);
});

void test("amounts of the API become exact", () => {
  assert.equal(unitsOf(0.00000001), 1);
  assert.equal(unitsOf(1.1), 110_000_000);
  assert.equal(unitsOf(20_999_999.99999999), 2_099_999_999_999_999);
});

void test("payments have the owners of the coins that they spend", () => {
  const payment: Transaction = {
    txid: "1b",
    size: 200,
    vin: [{ prevout: { value: 2, address: "alice" } }],
    vout: [
      { value: 1.5, address: "bob" },
      { value: 0.4, address: "alice" },
    ],
    fee: 0.1,
  };
  assert.equal(isReward(payment), false);
  assert.deepEqual(paymentOf(payment).inputs, [{ owner: "alice", amount: 200_000_000 }]);
  assert.equal(paymentOf(payment).fee, 10_000_000);
  assert.equal(isReward({ ...payment, vin: [{ coinbase: "00" }] }), true);
});

void test("peers and mining are read from the metrics", () => {
  const metrics = [
    "# TYPE bezant_peers gauge",
    'bezant_peers{direction="in"} 2',
    'bezant_peers{direction="out"} 3',
    "bezant_peers_sent_bytes 999",
    "bezant_mining_threads 1",
    "bezant_hashes_per_second 20.5",
    "",
  ].join("\n");
  assert.deepEqual(activityOf(metrics), { peers: 5, miningThreads: 1, hashesPerSecond: 20.5 });
});
