// SPDX-License-Identifier: Apache-2.0
// What the page and its workers send each other. The judge's messages are in src/wasm/lab_messages.hpp.
import type { End, Rule, Spot } from "#messages/lab";
import type { WorkerParts } from "../../src/worker/messages";

/** The time for each answer, as in the terminal. */
export const answerSeconds = 5;

/** The page keeps this much of the end of a log. */
export const logCharactersShown = 8000;

/** A worker's first message. When it is ready, it gets the Sources, and then requests. */
export interface LabParts extends WorkerParts {
  python: WebAssembly.Module;
  library: ArrayBuffer;
}

/** The text of node.py. With `lines` the worker only runs these after it, and tells "ran". */
export interface Sources {
  source: string;
  lines?: string;
}

/** What a worker tells the page besides its replies. It repeats "busy" as long as the node answers events. */
export type Notice =
  | { notice: "ready" | "busy" | "idle" }
  | { notice: "progress"; rules: Rule[] }
  | { notice: "end"; spot: Spot | null }
  | { notice: "log"; text: string }
  | { notice: "ran"; end: End | null };
