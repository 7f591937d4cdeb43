// SPDX-License-Identifier: Apache-2.0
// Asks the program that serves this page.
import { phrase, phrasedFailure } from "../language/phrase";
import { type Channel, ProgramError, type Reply } from "./channel";

const silence = phrasedFailure(
  phrase("The program does not answer."),
  phrase("It may have ended. The page keeps what it has of this run. For more, start the program again in the terminal."),
);

const newProgram = {
  ...phrasedFailure(
    phrase("The program was started again."),
    phrase("It does not know this page's runs. Reload the page: its address holds the run and the moment."),
  ),
  offersReload: true,
};

function cancel(which: string): void {
  fetch(`api/cancel?${which}`, { method: "POST", keepalive: true }).catch(() => undefined);
}

let authorization: { Authorization: string } | null = null;

/** Sends this header with each request from now on. */
export function authorize(value: string): void {
  authorization = { Authorization: value };
}

export class Server implements Channel {
  /** Tells this page's runs from those of other pages. */
  private readonly page = 1 + Math.floor(Math.random() * 2 ** 48);
  private hasRuns = false;
  /** What the program called itself in its first reply. Another program gives the same numbers to other runs. */
  private instance: string | null = null;
  private isReplaced = false;

  async ask(target: string, body?: string, signal?: AbortSignal): Promise<Reply> {
    const post = body === undefined ? {} : { method: "POST", body };
    const headers = { ...(body !== undefined && { "Content-Type": "application/json" }), ...authorization };
    if (this.isReplaced) throw new ProgramError(newProgram);
    try {
      const response = await fetch(target, { ...post, headers, signal });
      const instance = response.headers.get("Bezant-Instance") ?? this.instance;
      this.isReplaced ||= instance !== (this.instance ??= instance);
      if (this.isReplaced) throw new ProgramError(newProgram);
      const type = response.headers.get("Content-Type") ?? "";
      return { status: response.status, type, body: await response.arrayBuffer() };
    } catch (error) {
      throw signal?.aborted || this.isReplaced ? error : new ProgramError(silence);
    }
  }

  start(choice: string): Promise<Reply> {
    this.hasRuns = true;
    return this.ask(`api/run?page=${this.page}`, choice);
  }

  cancel(run: number): void {
    if (!this.isReplaced) cancel(`run=${run}`);
  }

  close(): void {
    if (this.hasRuns) cancel(`page=${this.page}`);
  }
}
