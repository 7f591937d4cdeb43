// SPDX-License-Identifier: Apache-2.0
// The one way from the page to the simulator, which is a server or runs in workers of the browser.
import type { Failure } from "#messages/run";
import { phrase, phrasedFailure } from "../language/phrase";

export interface Reply {
  /** As in HTTP. From 400 on the body is a Failure. */
  status: number;
  /** The content type. */
  type: string;
  body: ArrayBuffer;
}

/** Carries the requests of src/web/messages. A request that gets no reply throws a ProgramError. */
export interface Channel {
  /** Sends a request such as "api/start". With a body it is a POST. */
  ask(target: string, body?: string, signal?: AbortSignal): Promise<Reply>;
  /** Starts the run of a Choice in JSON. The reply is a Started. */
  start(choice: string): Promise<Reply>;
  /** Ends a run and frees its memory. */
  cancel(run: number): void;
  /** Ends all runs of this page, also those that are being built. This works while the page is being closed. */
  close(): void;
}

/** The page sets `offersReload` if loading it again may help. */
export type ShownFailure = Failure & { offersReload?: boolean };

/** The simulator refused a request, or did not answer. */
export class ProgramError extends Error {
  readonly failure: ShownFailure;
  /** As in HTTP; 0 if there was no reply. */
  readonly status: number;

  constructor(failure: ShownFailure, status = 0) {
    super(failure.what);
    this.failure = failure;
    this.status = status;
  }
}

export function unfitBrowser(what: ReturnType<typeof phrase>): ProgramError {
  return new ProgramError(phrasedFailure(what, phrase("Use a current Chrome, Edge, Firefox or Safari, and allow WebAssembly in it.")));
}
