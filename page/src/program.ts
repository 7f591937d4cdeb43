// SPDX-License-Identifier: Apache-2.0
// Asks the program that serves this page.
import type { Run } from "./moment";
import type { Choice, Failure, NodeStart, Part, Start, Started } from "./protocol";

/** The program refused a request, or did not answer. */
class ProgramError extends Error {
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.what);
    this.failure = failure;
  }
}

const silence: Failure = {
  what: "The program does not answer.",
  advice: "It may have ended. Start it again in the terminal, and open the address that it prints.",
};

const tooLong: Failure = {
  what: "This request is larger than the program allows.",
  advice: "Use fewer or shorter settings.",
};

function isFailure(answer: unknown): answer is Failure {
  return typeof answer === "object" && answer !== null && "what" in answer && "advice" in answer;
}

/** Sends GET, or POST if there is a body, and gives the JSON answer. Throws a ProgramError. */
export async function ask<Answer>(path: string, body?: unknown, signal?: AbortSignal): Promise<Answer> {
  const request: RequestInit = { signal };
  if (body !== undefined) {
    request.method = "POST";
    request.headers = { "Content-Type": "application/json" };
    request.body = JSON.stringify(body);
  }
  const response = await fetch(path, request).catch((error: unknown) => {
    throw signal?.aborted ? error : new ProgramError(silence);
  });
  const answer: unknown = await response.json().catch(() => null);
  if (response.ok && answer !== null) return answer as Answer;
  if (isFailure(answer)) throw new ProgramError(answer);
  if (response.status === 413) throw new ProgramError(tooLong);
  throw new ProgramError({
    what: `The program gave an unexpected answer to ${path} (status ${response.status}).`,
    advice: "Reload the page. If it happens again, the program's output in the terminal may say more.",
  });
}

export const askStart = (): Promise<Start | NodeStart> => ask<Start | NodeStart>("api/start");

/** Tells this page's runs from those of other pages. */
const page = 1 + Math.floor(Math.random() * 2 ** 48);
let hasRuns = false;

export function askRun(choice: Choice): Promise<Started> {
  hasRuns = true;
  return ask<Started>(`api/run?page=${page}`, choice);
}

function cancel(which: string): void {
  fetch(`api/cancel?${which}`, { method: "POST", keepalive: true }).catch(() => undefined);
}

/** Ends a simulation that nobody waits for any more. */
export const cancelRun = (run: number): void => cancel(`run=${run}`);

/** Ends all simulations of this page, also those that are being built. This works while the page is being closed. */
export function cancelAllRuns(): void {
  if (hasRuns) cancel(`page=${page}`);
}

type Known = Pick<Run, "events" | "blocks" | "payments" | "transfers">;

/** Asks for what is new in a run. */
export function askPart(run: number, known: Known | null, signal: AbortSignal): Promise<Part> {
  const counts = [
    `run=${run}`,
    `events=${known?.events.length ?? 0}`,
    `blocks=${known?.blocks.length ?? 0}`,
    `payments=${known?.payments.length ?? 0}`,
    `transfers=${known?.transfers.length ?? 0}`,
  ];
  return ask<Part>(`api/run?${counts.join("&")}`, undefined, signal);
}

export const pause = (milliseconds: number): Promise<void> => new Promise((done) => setTimeout(done, milliseconds));

export function failureOf(error: unknown): Failure {
  if (error instanceof ProgramError) return error.failure;
  return {
    what: error instanceof Error ? `The page failed: ${error.message}` : "The page failed.",
    advice: "Reload the page.",
  };
}
