// SPDX-License-Identifier: Apache-2.0
// What the node tells everyone (docs/api.md), in the page's terms: amounts are in the smallest unit.
import type { Coin, Payment } from "#messages/run";

/** The node refused a request, or did not answer. */
export class NodeError extends Error {
  /** HTTP status; 0 if there was no answer. */
  readonly status: number;
  /** Only a node with an index could answer, and this one keeps none. */
  readonly needsIndex: boolean;

  constructor(status: number, message: string, needsIndex = false) {
    super(message);
    this.status = status;
    this.needsIndex = needsIndex;
  }
}

async function read(path: string): Promise<Response> {
  const response = await fetch(path).catch(() => {
    throw new NodeError(0, "the node does not answer");
  });
  if (response.ok) return response;
  const needsIndex = response.headers.get("Bezant-Needs") === "index";
  throw new NodeError(response.status, (await response.text()).trim(), needsIndex);
}

/** Gives the answer to a path under /rest/, which is written without ".json". */
export async function askNode<Answer>(path: string): Promise<Answer> {
  return (await (await read(`rest/${path}.json`)).json()) as Answer;
}

/** An amount of the API, which is in BZT. Exact up to 22 million BZT. */
export const unitsOf = (bezants: number): number => Math.round(bezants * 100_000_000);

/** /rest/chaininfo */
export interface ChainInfo {
  chain: string;
  blocks: number;
  headers: number;
  bestblockhash: string;
  difficulty: number;
  time: number;
  supply: number;
  state: "up_to_date" | "catching_up" | "alone" | "old_tip" | "clock_differs" | "stopped";
  /** These three are only on a signed network. */
  signers?: string[];
  reachable?: string[];
  /** How many more machines may fail; negative if payments would wait. */
  may_fail?: number;
  /** These are only on a network with a unit of its own. */
  title?: string;
  unit?: string;
  reserve?: string;
  advice: string;
  conditions: Condition[];
}

/** What an operator should know for as long as it lasts. One that is no problem is only a note. */
export interface Condition {
  name: string;
  problem: boolean;
  advice: string;
}

/** On the networks for tests, a lone node is usual. */
export const lacksPeers = ({ chain, state }: ChainInfo): boolean =>
  state === "alone" && chain !== "local" && chain !== "classroom";

interface BlockFacts {
  hash: string;
  /** -1 if the block is not on the best chain. */
  confirmations: number;
  height: number;
  time: number;
  previousblockhash?: string;
  nextblockhash?: string;
  size: number;
  miner: string;
  signed_by?: string[];
  /** These two are missing if the block was never on the best chain. */
  fees?: number;
  issued?: number;
}

/** /rest/block/notxdetails/HASH */
export interface BlockWithIds extends BlockFacts {
  tx: string[];
}

/** /rest/block/HASH */
export interface WholeBlock extends BlockFacts {
  tx: Transaction[];
}

/** /rest/tx/ID */
export interface Transaction {
  txid: string;
  size: number;
  vin: { coinbase?: string; prevout?: { value: number; address: string } }[];
  /** A reference has no address. */
  vout: { value: number; address?: string }[];
  fee?: number;
  blockhash?: string;
  confirmations?: number;
  blocktime?: number;
}

/** /rest/addresshistory/COUNT/ADDRESS */
export interface History {
  transactions: {
    txid: string;
    received: number;
    spent: number;
    balance: number;
    blockheight: number;
    blockhash: string;
    blocktime: number;
  }[];
  next?: string;
}

const coinOf = ({ value, address }: { value: number; address: string }): Coin => ({
  owner: address,
  amount: unitsOf(value),
});

/** Whether the transaction creates a block's reward, or the genesis block's coins. */
export const isReward = ({ vin }: Transaction): boolean => vin.every(({ coinbase }) => coinbase !== undefined);

/** The payment as simulations have it. Its inputs are empty if the node cannot tell them. */
export function paymentOf(transaction: Transaction): Payment {
  const { txid, size, vin, vout, fee } = transaction;
  return {
    id: txid,
    inputs: vin.flatMap(({ prevout }) => (prevout ? [coinOf(prevout)] : [])),
    outputs: vout.flatMap(({ value, address }) => (address ? [coinOf({ value, address })] : [])),
    fee: unitsOf(fee ?? 0),
    bytes: size,
  };
}

export interface WaitingPayment {
  id: string;
  fee: number;
  bytes: number;
}

/** The pool's payments, the highest fee for each byte first. */
export async function askWaiting(): Promise<WaitingPayment[]> {
  const all = await askNode<Record<string, { size: number; fees: { base: number } }>>("mempool/contents");
  return Object.entries(all)
    .map(([id, { size, fees }]) => ({ id, fee: unitsOf(fees.base), bytes: size }))
    .sort((one, other) => other.fee / other.bytes - one.fee / one.bytes);
}

/** Connections and mining, which only the metrics tell. */
export interface Activity {
  peers: number;
  miningThreads: number;
  hashesPerSecond: number;
}

export function activityOf(metrics: string): Activity {
  const sum = (name: string): number =>
    Array.from(metrics.matchAll(new RegExp(`^bezant_${name}(?:\\{.*\\})? (\\S+)$`, "gm"))).reduce(
      (total, [, value]) => total + Number(value),
      0,
    );
  return { peers: sum("peers"), miningThreads: sum("mining_threads"), hashesPerSecond: sum("hashes_per_second") };
}

export async function askActivity(): Promise<Activity> {
  return activityOf(await (await read("metrics")).text());
}
