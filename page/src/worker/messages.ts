// SPDX-License-Identifier: Apache-2.0
// What the page and a worker send each other.
import type { Failure } from "#messages/run";
import type { Reply } from "../channel/channel";

export interface WorkerParts {
  module: WebAssembly.Module;
}

export interface WorkerRequest {
  /** Starts with a slash. */
  target: string;
  body: string;
}

/** First the parts, then requests. */
export type ToWorker = WorkerParts | WorkerRequest;

/** One reply to each request, in their order. A failure may come at any time, and is the last message. */
export type FromWorker = Reply | { failure: Failure };
