// SPDX-License-Identifier: Apache-2.0
// Asks the program that serves this page.
import { type Channel, ProgramError, type Reply } from "./channel";

const silence = {
  what: "The program does not answer.",
  advice: "It may have ended. Start it again in the terminal, and open the address that it prints.",
};

function cancel(which: string): void {
  fetch(`api/cancel?${which}`, { method: "POST", keepalive: true }).catch(() => undefined);
}

export class Server implements Channel {
  /** Tells this page's runs from those of other pages. */
  private readonly page = 1 + Math.floor(Math.random() * 2 ** 48);
  private hasRuns = false;

  async ask(target: string, body?: string, signal?: AbortSignal): Promise<Reply> {
    const post = body === undefined ? {} : { method: "POST", headers: { "Content-Type": "application/json" }, body };
    try {
      const response = await fetch(target, { ...post, signal });
      const type = response.headers.get("Content-Type") ?? "";
      return { status: response.status, type, body: await response.arrayBuffer() };
    } catch (error) {
      throw signal?.aborted ? error : new ProgramError(silence);
    }
  }

  start(choice: string): Promise<Reply> {
    this.hasRuns = true;
    return this.ask(`api/run?page=${this.page}`, choice);
  }

  cancel(run: number): void {
    cancel(`run=${run}`);
  }

  close(): void {
    if (this.hasRuns) cancel(`page=${this.page}`);
  }
}
