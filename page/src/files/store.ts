// SPDX-License-Identifier: Apache-2.0
// The files that the visitor has given the page. They outlive a reload if the browser has room, but not the tab.
import { useSyncExternalStore } from "react";
import { recall, remember } from "../storage";
import { binaryRefusalOf, type OwnFile, ownFile, refusalOf, withFiles } from "./own_file";

interface State {
  files: OwnFile[];
  /** Why the files that came last were not taken. */
  refusal: string | null;
}

const key = "bezant-files";
const listeners = new Set<() => void>();
let current: State = { files: read(), refusal: null };

function read(): OwnFile[] {
  try {
    const files = JSON.parse(recall("sessionStorage", key) ?? "[]") as OwnFile[];
    return files.filter(({ name, base64, mentions }) => name && typeof base64 === "string" && Array.isArray(mentions));
  } catch {
    return [];
  }
}

function change(state: State): void {
  current = state;
  for (const listener of listeners) listener();
}

export const ownFiles = (): OwnFile[] => current.files;

export function setFiles(files: OwnFile[]): void {
  remember("sessionStorage", key, JSON.stringify(files));
  change({ files, refusal: null });
}

/** Takes all of these files or none, and returns whether it has taken them. */
export async function addFiles(added: File[]): Promise<boolean> {
  let refusal = refusalOf(current.files, added);
  const loaded: OwnFile[] = [];
  for (const file of refusal === null ? added : []) {
    const content = await file.arrayBuffer().catch(() => null);
    const bytes = content && new Uint8Array(content);
    refusal ??= bytes ? binaryRefusalOf(file.name, bytes) : `The browser cannot read “${file.name}”. If it is a folder, choose the files in it.`;
    if (bytes && refusal === null) loaded.push(ownFile(file.name, bytes));
  }
  if (refusal === null) setFiles(withFiles(current.files, loaded));
  else change({ ...current, refusal });
  return refusal === null;
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useFiles = (): State => useSyncExternalStore(subscribe, () => current);
