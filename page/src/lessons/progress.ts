// SPDX-License-Identifier: Apache-2.0
// Which lesson the visitor takes, and how far it has come. It outlives a reload of the page, but not its tab.
import { useSyncExternalStore } from "react";
import { recall, remember } from "../storage";

export interface Progress {
  lesson: number;
  step: number;
  /** Whether the answer to the step's question is shown. */
  isAnswered: boolean;
  /** Whether the step's scene is still to be shown, because its run has only begun. */
  isWaiting: boolean;
}

const key = "bezant-lesson";
const listeners = new Set<() => void>();
let current = read();

function read(): Progress | null {
  try {
    const saved = JSON.parse(recall("sessionStorage", key) ?? "null") as Partial<Progress> | null;
    if (typeof saved?.lesson !== "number" || typeof saved.step !== "number") return null;
    return { lesson: saved.lesson, step: saved.step, isAnswered: saved.isAnswered === true, isWaiting: false };
  } catch {
    return null;
  }
}

export function setProgress(progress: Progress | null): void {
  current = progress;
  remember("sessionStorage", key, progress && JSON.stringify(progress));
  for (const listener of listeners) listener();
}

export const stepOf = (lesson: number, step: number): Progress => ({
  lesson,
  step,
  isAnswered: false,
  isWaiting: false,
});

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useProgress = (): Progress | null => useSyncExternalStore(subscribe, () => current);
