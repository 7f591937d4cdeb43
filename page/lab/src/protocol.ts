// SPDX-License-Identifier: Apache-2.0
// What the page, its workers and the judge (src/wasm/lab.cpp) send each other.
//
//   api/test?stage=N&seed=N   tests the node, and gives a Verdict
//   api/view?stage=N&seed=N   puts the node into the run that the requests of ../../src/protocol.ts are then about
import type { WorkerParts } from "../../src/worker/messages";

/** The time for each answer, as in the terminal. */
export const answerSeconds = 5;

/** The page keeps this much of the end of a log. */
export const logCharactersShown = 8000;

/** How many cases test a rule, and how many of them the node has passed and failed so far. */
export interface Rule {
  name: string;
  /** Whether it is a rule of an earlier stage. */
  isEarlier: boolean;
  cases: number;
  passed: number;
  failed: number;
}

export interface Mistake {
  name: string;
  what: string;
  rule: string;
  /** A line that begins with spaces belongs to the one before. */
  history: string[];
  log: string;
}

export interface Verdict {
  summary: string;
  rules: Rule[];
  failure?: Mistake;
}

/** A line of node.py, from 1, and what has happened there. */
export interface Spot {
  line: number;
  message: string;
}

/** Why a copy of the node has ended. After a fatal end, Python runs no copy any more. */
export type End = ({ kind: "exit"; code: number } | { kind: "stopped" | "fatal" }) & { spot: Spot | null };

/** What a copy has done on one event, for which it had so many seconds. */
export interface Turn {
  output: string;
  log: string;
  end: End | null;
  seconds: number;
}

/** What the judge asks its worker. It gets the number of a copy for "launch", a Turn for "event", and otherwise null. */
export type HostRequest =
  | { type: "launch" }
  | { type: "event"; copy: number; line: string }
  | { type: "end"; copy: number }
  | { type: "progress"; rules: Rule[] };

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
