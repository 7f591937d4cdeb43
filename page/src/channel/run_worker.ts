// SPDX-License-Identifier: Apache-2.0
// The page's side of a worker, which holds at most one run.
import type { Failure } from "#messages/run";
import { phrase, phrasedFailure } from "../language/phrase";
import type { FromWorker, ToWorker } from "../worker/messages";
import { ProgramError, type Reply, type ShownFailure } from "./channel";
import type { Code } from "./parts";

export const runIsGone: ShownFailure = { ...phrasedFailure(phrase("This run is no longer kept."), phrase("Reload the page.")), offersReload: true };

const workerFailed = (error: string | undefined): Failure =>
  phrasedFailure(
    error ? phrase("The browser's worker for the simulation failed: {error}", { error }) : phrase("The browser's worker for the simulation did not start."),
    phrase("Start another run, or reload the page."),
  );

export class RunWorker {
  protected readonly worker: Worker;
  /** The requests that wait for their replies, which come in the same order. */
  private readonly waiting: { resolve: (reply: Reply) => void; reject: (error: ProgramError) => void }[] = [];
  /** Why the worker has ended; null while it works. */
  private failure: Failure | null = null;

  constructor({ script, ...parts }: Code) {
    this.worker = new Worker(script);
    this.worker.onmessage = ({ data }: MessageEvent<FromWorker>) => this.receive(data);
    this.worker.onerror = (event) => this.end(workerFailed(event.message));
    this.send(parts);
  }

  /** Throws a ProgramError if the worker has ended, or ends before it replies. */
  ask(target: string, body = ""): Promise<Reply> {
    if (this.failure) return Promise.reject(new ProgramError(this.failure));
    this.send({ target: `/${target}`, body });
    return new Promise((resolve, reject) => this.waiting.push({ resolve, reject }));
  }

  /** Ends the worker at any point of its run. */
  end(failure = runIsGone): void {
    this.failure ??= failure;
    this.worker.terminate();
    for (const { reject } of this.waiting.splice(0)) reject(new ProgramError(this.failure));
  }

  protected receive(message: FromWorker): void {
    if ("failure" in message) this.end(message.failure);
    else this.waiting.shift()?.resolve(message);
  }

  private send(message: ToWorker): void {
    this.worker.postMessage(message);
  }
}
