// SPDX-License-Identifier: Apache-2.0
// Compares the wallets' statements with the chain.
import assert from "node:assert/strict";
import type { Founder } from "../wallet/founder";

const units = (amount: string | number): number => Math.round(1e8 * Number(amount));

/** Gives the letters of an address that spell its owner, without a topic. */
const ownerIn = (address: string): string => address.slice("tbzt1q".length).slice(0, 51);

/** The last columns are counted from the end, because a note may have a comma. */
function rowsOf(statement: string): { amount: string; fee: string; address: string; txid: string; output: string; isEntry: boolean }[] {
  return statement.trim().split("\n").slice(1).map((line) => {
    const cells = line.trim().split(",");
    const [address, , txid, output] = cells.slice(-5);
    return { amount: cells[2], fee: cells[3], address, txid, output, isEntry: cells.includes("entry in the register") };
  });
}

/** Each row must be an output of the chain, and all wallets together must have this money. */
export async function assertRecount(founder: Founder, statements: string[], money: number): Promise<void> {
  const outputs = new Map<string, { value: number; address: string }[]>();
  for (let hash: string | undefined = (await founder.run(["rpc", "getbestblockhash"])).trim(); hash; ) {
    const block = JSON.parse(await founder.run(["rpc", "getblock", hash, "2"])) as { previousblockhash?: string; tx: { txid: string; vout: never }[] };
    for (const { txid, vout } of block.tx) outputs.set(txid, vout);
    hash = block.previousblockhash;
  }
  let sum = 0;
  for (const { amount, fee, address, txid, output, isEntry } of statements.flatMap(rowsOf).filter((row) => row.amount)) {
    // An entry of the register has one row for all its outputs, and that money leaves the wallets.
    if (isEntry) {
      const rows = outputs.get(txid)?.filter((each) => each.value > 0 && ownerIn(each.address) === ownerIn(address)) ?? [];
      assert.equal(rows.reduce((total, each) => total + units(each.value), 0), -units(amount));
      continue;
    }
    const paid = outputs.get(txid)?.[Number(output)];
    assert.deepEqual([units(paid?.value ?? 0), ownerIn(paid?.address ?? "")], [Math.abs(units(amount)), ownerIn(address)]);
    sum += units(amount) - units(fee);
  }
  assert.equal(sum, units(money));
}
