// SPDX-License-Identifier: Apache-2.0
// What the page and a worker send each other.
import type { Reply } from "../channel/channel";
import type { Failure } from "../protocol";

/** First the module, then requests. A target starts with a slash. */
export type ToWorker = { module: WebAssembly.Module } | { target: string; body: string };

/** One reply to each request, in their order. A failure may come at any time, and is the last message. */
export type FromWorker = Reply | { failure: Failure };
