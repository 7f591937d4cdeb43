// SPDX-License-Identifier: Apache-2.0
// A file of the visitor, and what it is taken for.
import type { SentFile } from "#messages/run";

/** "spare": the file counts only where the scenario or a setting names it. */
export type Role = "scenario" | "network" | "names" | "regions" | "spare";

export interface OwnFile extends SentFile {
  bytes: number;
  role: Role;
  /** Of a TOML file, the names of the files that it may name. */
  mentions: string[];
}

const filesMax = 8;
const bytesMax = 8_000_000;

export const withoutFolder = (path: string): string => path.replace(/^.*[/\\]/, "");

/** The encoding that a byte order mark names, or else UTF-8. */
export const markedEncoding = (bytes: Uint8Array): string => ({ "255,254": "utf-16le", "254,255": "utf-16be" })[bytes.subarray(0, 2).join()] ?? "utf-8";

/** Only for the guess of a file's role. The simulator gets the bytes as they are. */
function textOf(bytes: Uint8Array): string {
  return new TextDecoder(markedEncoding(bytes)).decode(bytes);
}

function base64Of(bytes: Uint8Array): string {
  const step = 8192;
  let text = "";
  for (let at = 0; at < bytes.length; at += step) text += String.fromCharCode(...bytes.subarray(at, at + step));
  return btoa(text);
}

/** A connected network has at most one participant more than links. First names and surnames give far more words. */
function isEdgeList(text: string): boolean {
  const lines = text.split(/[\r\n]+/).map((line) => line.replace(/#.*/, "").trim());
  const rows = lines.filter((line) => line !== "").map((line) => line.split(/[\s,;]+/, 2));
  const ends = new Set(rows.flat()).size;
  // A row of titles adds one row and two words.
  return rows.every((row) => row.length === 2) && ends <= rows.length + 2 && ends < 2 * rows.length;
}

function guessRole(name: string, text: string): Role {
  if (/\.toml(\.txt)?$/i.test(name)) return /^[ \t]*region_share[ \t]*=/m.test(text) ? "regions" : "scenario";
  // The simulator says how to convert the formats of networks that it does not read.
  if (/\.(graphml|edges|edgelist|adjlist|gexf|gml|dot|net|json)$/i.test(name) || text.trimStart().startsWith("<")) return "network";
  return isEdgeList(text) || /^[^#\n]+?(: |->|→)/m.test(text) ? "network" : "names";
}

function mentionsIn(text: string): string[] {
  const values = text.replace(/^[ \t]*#.*/gm, "").matchAll(/\b(?:file|names|regions|payments)[ \t]*=[ \t]*(["'])(.{1,1000}?)\1/g);
  return Array.from(values, (value) => withoutFolder(value[2]));
}

export function ownFile(name: string, bytes: Uint8Array): OwnFile {
  const text = textOf(bytes);
  const role = guessRole(name, text);
  return { name, base64: base64Of(bytes), bytes: bytes.length, role, mentions: role === "scenario" ? mentionsIn(text) : [] };
}

/** Why these files cannot be added, or null if they can. Their sizes decide, so none needs to be read. */
export function refusalOf(files: OwnFile[], added: { name: string; size: number }[]): string | null {
  const kept = files.filter((file) => !added.some(({ name }) => name === file.name));
  const sizes = [...kept.map(({ bytes }) => bytes), ...added.map(({ size }) => size)];
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  const advice = `Choose fewer or smaller files${kept.length > 0 ? ", or remove some" : ""}.`;
  if (sizes.length > filesMax) return `That would be ${sizes.length} files, and the page takes ${filesMax}. ${advice}`;
  if (bytes <= bytesMax) return null;
  return `That would be ${bytes.toLocaleString("en")} bytes, and the page takes ${bytesMax.toLocaleString("en")}. ${advice}`;
}

/** Why this file is not taken, if it is in one of Bezant's binary formats (docs/spec/formats.md); otherwise null. */
export function binaryRefusalOf(name: string, bytes: Uint8Array): string | null {
  const magic = String.fromCharCode(...bytes.subarray(0, 4));
  if (!magic.startsWith("\x89BZ")) return null;
  const takes = "The page takes a scenario, a network or a list of names.";
  if (!magic.endsWith("T")) return `“${name}” is a file of Bezant's wallet. ${takes}`;
  return `“${name}” is a ledger, which the command “bezant verify” checks. ${takes} To see a saved run again, drop its scenario.toml.`;
}

/** Gives one file this role. The file that had the role becomes spare. */
export function withRole(files: OwnFile[], name: string, role: Role): OwnFile[] {
  return files.map((file) => (file.name === name ? { ...file, role } : file.role === role ? { ...file, role: "spare" } : file));
}

/**
 * A file replaces the one of its name, and keeps that one's role. What the scenario names comes with the scenario. A new
 * scenario has its own participants, so earlier files become spare.
 */
export function withFiles(files: OwnFile[], added: OwnFile[]): OwnFile[] {
  const isOld = (file: OwnFile): boolean => !added.some(({ name }) => name === file.name);
  if (added.some((file) => file.role === "scenario" && files.every(({ name }) => name !== file.name)))
    files = files.map((file) => (isOld(file) ? { ...file, role: "spare" } : file));
  for (const file of added) {
    const index = files.findIndex(({ name }) => name === file.name);
    if (index === -1) files = withRole([...files, file], file.name, file.role);
    else files = files.map((old, at) => (at === index ? { ...file, role: old.role } : old));
  }
  const mentions = files.find(({ role }) => role === "scenario")?.mentions ?? [];
  return files.map((file) => (file.role !== "scenario" && mentions.includes(file.name) ? { ...file, role: "spare" } : file));
}
