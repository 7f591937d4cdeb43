// SPDX-License-Identifier: Apache-2.0
// What the browser keeps of a wallet: one record in IndexedDB (docs/wallet-reference.md, "What a phone stores").
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import type { WalletFiles } from "./module";

/** Its `history` is long and seldom changes, so it is stored apart, under the key `[network]`. Its club's books are under `[network, "books"]`. */
export interface WalletRecord extends WalletFiles {
  /** The record's key: the fingerprint of the network, and for a card or a desk "/" and its slot. */
  network: string;
  /** Drawn anew whenever the owner changes something. News from servers do not change it. */
  revision: string;
  /** The URL of the page that made the wallet, and when, in milliseconds since 1970. */
  page: string;
  madeAt: number;
  areWordsWritten: boolean;
  /** The name in the links of its requests. */
  ownName?: string;
  /** How much it pays in 24 hours without the password, and the secret for that. */
  oneTap?: { limit: string; seed: string };
  /** The secret of a card, in hexadecimal. Its `file` has none. */
  card?: string;
  /** The id of the card whose words have restored this wallet, once a scan has shown that. */
  cardId?: string;
  /** When the owner chose it among several wallets; without that, when it was made. */
  chosenAt?: number;
  /** The ids of the lost payments that the owner has seen. */
  seenFailures?: string[];
}

/** WebKit can keep the connection of a worker that has ended. A higher version would wait for it until the browser is restarted. */
const database = { name: "bezant-wallet", version: 1, store: "wallets" };
const stallMilliseconds = 5000;
let tellStall: (isStalled: boolean) => void = () => undefined;

/**
 * Tells when a transaction has waited long, and when it ends. A tab that the phone has suspended can hold the store. The
 * transaction is not given up, because it could still be committed.
 */
export function watchStalls(listener: typeof tellStall): void {
  tellStall = listener;
}

function storageError(error: unknown): ProgramError {
  const name = error instanceof Error ? error.name : "";
  if (name === "VersionError")
    return new ProgramError(phrasedFailure(phrase("a later version of this page has stored the wallet"), phrase("ask for an update of the server")));
  if (name === "QuotaExceededError")
    return new ProgramError(phrasedFailure(phrase("the browser's storage is full, so the wallet cannot save or pay"), phrase("free some space")));
  return new ProgramError(phrasedFailure(phrase("the browser refuses storage, so the wallet cannot save or pay"), phrase("allow this site to store data, and use no private tab")));
}

function connect(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(database.name, database.version);
    opening.onupgradeneeded = () => opening.result.createObjectStore(database.store, { keyPath: "network" });
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error ?? new Error());
  });
}

/**
 * Reads the records of some keys, lets `goOn` read or write more, and gives those records once all is committed. Each transaction has a
 * connection of its own, so it does not matter that a browser closes those of a sleeping page.
 */
async function transact(
  keys: string | string[] | IDBKeyRange,
  access: "readonly" | IDBTransactionDurability,
  goOn?: (records: WalletRecord[], store: IDBObjectStore) => void,
): Promise<WalletRecord[]> {
  let connection: IDBDatabase | undefined;
  const timer = setTimeout(() => tellStall(true), stallMilliseconds);
  try {
    connection = await connect();
    const transaction = access === "readonly" ? connection.transaction(database.store) : connection.transaction(database.store, "readwrite", { durability: access });
    const store = transaction.objectStore(database.store);
    const reading = store.getAll(keys) as IDBRequest<WalletRecord[]>;
    reading.onsuccess = () => goOn?.(reading.result, store);
    return await new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(reading.result);
      transaction.onabort = () => reject(transaction.error ?? new Error());
    });
  } catch (error) {
    throw storageError(error);
  } finally {
    connection?.close();
    clearTimeout(timer);
    tellStall(false);
  }
}

/** Gives them without their histories. Arrays come after all other keys. */
export const allRecords = (): Promise<WalletRecord[]> => transact(IDBKeyRange.upperBound([], true), "readonly");

/** Gives the record of a network. It has its history unless it has the revision that the caller knows. */
export async function readRecord(network: string, knownRevision: string | undefined): Promise<WalletRecord | undefined> {
  const records = await transact(network, "readonly", (found, store) => {
    const record = found.at(0);
    if (!record?.base || record.revision === knownRevision) return;
    const reading = store.get([network]) as IDBRequest<Pick<WalletRecord, "history"> | undefined>;
    reading.onsuccess = () => (record.history = reading.result?.history);
  });
  return records.at(0);
}

/** The books are only a cache, so a failure is none. */
export function readBooks(network: string): Promise<Uint8Array | undefined> {
  return transact([network, "books"], "readonly").then((found) => found.at(0)?.history, () => undefined);
}

export async function writeBooks(network: string, books: Uint8Array): Promise<void> {
  await transact(network, "relaxed", (found, store) => found.length > 0 && store.put({ network: [network, "books"], history: books })).catch(() => undefined);
}

/** What a writer believes to be stored. Both are undefined if that is no record. */
export type Expected = Partial<Pick<WalletRecord, "revision" | "base">>;

/**
 * Replaces or removes the record of a network if the stored one is as expected, and gives what that was. The history is written only
 * if the base changes. It waits for the disk unless the revision stays the same. That needs Firefox 126: earlier versions ignore the
 * durability.
 */
export async function swapRecord(network: string, expected: Expected, next: WalletRecord | null): Promise<Expected> {
  const records = await transact(network, next?.revision === expected.revision ? "relaxed" : "strict", (found, store) => {
    if (found.at(0)?.revision !== expected.revision || found.at(0)?.base !== expected.base) return;
    if (!next?.base) store.delete([network]);
    if (!next) store.delete([network, "books"]);
    if (!next) return void store.delete(network);
    const { history, base, ...rest } = next;
    if (base && base !== expected.base) store.put({ network: [network], history });
    store.put(base ? { ...rest, base } : rest);
  });
  return records.at(0) ?? {};
}
