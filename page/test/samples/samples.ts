// SPDX-License-Identifier: Apache-2.0
// The samples that the scripts make*.ts have written with the programs of 28a4b0d, 50e74a1, 5295e556 and 61000c81 (tests/samples/README.md).
import { chmodSync, cpSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import type { Founder } from "../wallet/founder";
import type { ChromiumPhone } from "../wallet/phone";

export const samples = resolve("../tests/samples/28a4b0d");
export const signedSamples = resolve("../tests/samples/50e74a1");
export const roundsSamples = resolve("../tests/samples/5295e556");
export const cardSamples = resolve("../tests/samples/61000c81");
export const sampleOf = <Value>(name: string, folder = samples): Value => JSON.parse(readFileSync(join(folder, name), "utf8")) as Value;

/** A record of IndexedDB, with `file` and `memory` in Base64. */
export type PhoneRecord = Record<string, unknown> & { file: string; memory: string };

export interface PhoneSample {
  record: PhoneRecord;
  words: string;
  password: string;
  balance: string;
}

export type Links = Record<"invitation" | "paidByPhone" | "ofPhone" | "ofTerminal", string>;

export interface SignedPhoneSample extends PhoneSample {
  statement: string;
  /** The entry of the browser's history for a payment that the phone has made. It has the order's idempotency key. */
  paidOrder: unknown;
}

export interface SignedLinks {
  /** Of the epoch that the forced handover began. */
  invitation: string;
  vouchers: Record<"usedByPhone" | "takenBack" | "openOfFirstEpoch" | "openOfLastEpoch", string>;
  requests: Record<"paidByPhone" | "paidByMia" | "openOfPhone" | "openOfMia" | "openOfAda" | "standingOfAda", string>;
}

export interface RoundsLinks {
  invitation: string;
  vouchers: Record<"usedByMia" | "usedByPhone" | "open", string>;
  requests: Record<"paidByPhone" | "anyAmountOfMia" | "openOfPhone" | "standingOfPhone" | "bar" | "duesOfMia" | "duesOfZoe" | "duesOfJoerg", string>;
}

export interface CardLinks {
  invitation: string;
  desk: string;
  /** As they were printed. */
  cards: Record<"mia" | "bar" | "joerg" | "lostByZoe" | "zoe" | "blank", Record<"publicLink" | "secretLink" | "code" | "words", string>>;
  signs: Record<"oldBeer" | "beer" | "cola", string>;
  voucher: string;
}

/** All that a browser stores for an origin. In the records of IndexedDB, each array of bytes is `{ base64 }`. */
export interface BrowserStorage {
  records: unknown[];
  local: Record<string, string>;
}

export interface BrowserSample {
  storage: BrowserStorage;
  /** The entry of the browser's history for an order that was carried out. */
  paidOrder: unknown;
}

export interface CardSample extends BrowserSample {
  statement: string;
}

export interface DeskSample extends BrowserSample {
  password: string;
  report: string;
}

/** Gives the founder the sample's network and chain. Git does not keep the modes of keys. */
export function copyClub({ folder }: Founder, source = samples): void {
  cpSync(source, folder, { recursive: true });
  const folders = readdirSync(folder, { withFileTypes: true }).filter((each) => each.isDirectory());
  for (const place of [folder, ...folders.map(({ name }) => join(folder, name))]) {
    for (const key of readdirSync(place).filter((name) => name.endsWith(".key"))) chmodSync(join(place, key), 0o600);
  }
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

/** As `storedRecord`, for all records and `localStorage`. */
export function storageOf(page: Page, storage?: BrowserStorage): Promise<BrowserStorage> {
  return page.evaluate(async (given) => {
    const result = <Value>(request: IDBRequest<Value>): Promise<Value> => new Promise((done) => (request.onsuccess = () => done(request.result)));
    const withBytes = (_: string, value: { base64?: string } | null): unknown =>
      value?.base64 === undefined ? value : Uint8Array.from(atob(value.base64), (letter) => letter.charCodeAt(0));
    const withText = (_: string, value: unknown): unknown =>
      value instanceof Uint8Array ? { base64: btoa(Array.from(value, (byte) => String.fromCharCode(byte)).join("")) } : value;
    const opening = indexedDB.open("bezant-wallet", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("wallets", { keyPath: "network" });
    const database = await result(opening);
    for (const record of given?.records ?? []) database.transaction("wallets", "readwrite").objectStore("wallets").put(JSON.parse(JSON.stringify(record), withBytes));
    Object.assign(localStorage, given?.local);
    const stored = await result(database.transaction("wallets").objectStore("wallets").getAll());
    database.close();
    return { records: JSON.parse(JSON.stringify(stored, withText)) as unknown[], local: { ...localStorage } };
  }, storage);
}

/** Goes from the desk's first screen to the report and back, and gives that text file. */
export async function reportOf(desk: ChromiumPhone): Promise<string> {
  await desk.press("Report");
  const [download] = await Promise.all([desk.page.waitForEvent("download"), desk.press("Save the report")]);
  const text = readFileSync(await download.path(), "utf8");
  await desk.press("Close");
  return text;
}

/** Goes from home to the statement and back, and gives that CSV file. */
export async function statementOf(phone: ChromiumPhone): Promise<string> {
  await phone.press("Settings");
  const download = phone.page.waitForEvent("download");
  await phone.press("Save the statement");
  const text = readFileSync(await (await download).path(), "utf8");
  await phone.press("Close");
  return text;
}

/** Gives these columns of a statement, whose cells have no commas. Later releases may add columns. */
export function columnsOf(statement: string, names: string[]): string[][] {
  const [head, ...rows] = statement.trim().split(/\r?\n/).map((line) => line.split(","));
  return rows.map((row) => names.map((name) => row[head.indexOf(name)]));
}
