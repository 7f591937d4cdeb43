// SPDX-License-Identifier: Apache-2.0
// The samples that make.ts has written with the program of commit 28a4b0d (tests/samples/README.md).
import { chmodSync, cpSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import type { Founder } from "../wallet/founder";

export const samples = resolve("../tests/samples/28a4b0d");
export const sampleOf = <Value>(name: string): Value => JSON.parse(readFileSync(join(samples, name), "utf8")) as Value;

/** A record of IndexedDB, with `file` and `memory` in Base64. */
export type PhoneRecord = Record<string, unknown> & { file: string; memory: string };

export interface PhoneSample {
  record: PhoneRecord;
  words: string;
  password: string;
  balance: string;
}

export type Links = Record<"invitation" | "paidByPhone" | "ofPhone" | "ofTerminal", string>;

/** Gives the founder the sample's network and chain. */
export function copyClub({ folder }: Founder): void {
  cpSync(samples, folder, { recursive: true });
  for (const key of ["identity", "miner"]) chmodSync(join(folder, `node/${key}.key`), 0o600);
}

/** Stores the record if there is one, and gives the stored one. It knows only the released database, and none of the page's code. */
export function storedRecord(page: Page, record?: PhoneRecord): Promise<PhoneRecord> {
  return page.evaluate(async (given) => {
    const result = <Value>(request: IDBRequest<Value>): Promise<Value> => new Promise((done) => (request.onsuccess = () => done(request.result)));
    const bytesOf = (text: string): Uint8Array => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
    const textOf = (bytes: Uint8Array): string => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    const opening = indexedDB.open("bezant-wallet", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("wallets", { keyPath: "network" });
    const database = await result(opening);
    if (given) database.transaction("wallets", "readwrite").objectStore("wallets").put({ ...given, file: bytesOf(given.file), memory: bytesOf(given.memory) });
    const [stored] = (await result(database.transaction("wallets").objectStore("wallets").getAll())) as Record<string, Uint8Array>[];
    database.close();
    return { ...stored, file: textOf(stored.file), memory: textOf(stored.memory) };
  }, record);
}
