// SPDX-License-Identifier: Apache-2.0
// Asks the simulator: the program that serves this page, or workers if the page is a static site.
import type { Choice, Failure, NodeStart, Part, Start, Started } from "#messages/run";
import { type Channel, ProgramError, type Reply, type ShownFailure } from "./channel/channel";
import { isSite } from "./channel/parts";
import { Server } from "./channel/server";
import { Workers } from "./channel/workers";
import { phrase, phrasedFailure } from "./language/phrase";
import type { Run } from "./moment";

/** Whether a program serves this page. */
export const isServed = !isSite();

let channel: Channel = isServed ? new Server() : new Workers();

/** Sends all further requests to another simulator, such as one with a student's node in it. */
export function replaceChannel(other: Channel): void {
  channel = other;
}

const tooLong = phrasedFailure(
  phrase("This request is larger than the program allows."),
  phrase("Use fewer or shorter settings, or smaller files."),
);

function isFailure(answer: unknown): answer is Failure {
  return typeof answer === "object" && answer !== null && "what" in answer && "advice" in answer;
}

/** Null if the reply is not JSON. */
function jsonOf({ body }: Reply): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(body));
  } catch {
    return null;
  }
}

function errorOf(path: string, reply: Reply): ProgramError {
  const answer = jsonOf(reply);
  if (isFailure(answer)) return new ProgramError(answer, reply.status);
  if (reply.status === 413) return new ProgramError(tooLong);
  const what = phrase("The simulator gave an unexpected answer to {path} (status {status}).", { path, status: reply.status });
  const advice = isServed ? phrase("Reload the page. If it happens again, the program's output in the terminal may say more.") : phrase("Reload the page.");
  return new ProgramError({ ...phrasedFailure(what, advice), offersReload: true });
}

/** Gives the JSON of a reply. Throws a ProgramError if it is a refusal. */
export function answerOf<Answer>(path: string, reply: Reply): Answer {
  const answer = reply.status === 200 ? jsonOf(reply) : null;
  if (answer === null) throw errorOf(path, reply);
  return answer as Answer;
}

/** Sends GET, or POST if there is a body, and gives the JSON answer. Throws a ProgramError. */
export async function ask<Answer>(path: string, body?: unknown, signal?: AbortSignal): Promise<Answer> {
  return answerOf<Answer>(path, await channel.ask(path, body === undefined ? undefined : JSON.stringify(body), signal));
}

/** Gives a chart, a report or a ledger. Throws a ProgramError. */
export async function askFile(path: string, signal?: AbortSignal): Promise<Blob> {
  const reply = await channel.ask(path, undefined, signal);
  if (reply.status !== 200) throw errorOf(path, reply);
  return new Blob([reply.body], { type: reply.type });
}

export const askStart = (): Promise<Start | NodeStart> => ask<Start | NodeStart>("api/start");

export async function askRun(choice: Choice): Promise<Started> {
  return answerOf<Started>("api/run", await channel.start(JSON.stringify(choice)));
}

/** Ends a simulation that nobody looks at any more. */
export const cancelRun = (run: number): void => channel.cancel(run);

/** Ends all simulations of this page, because it is being closed. */
export const cancelAllRuns = (): void => channel.close();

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

/** Whether the program no longer keeps the run that was asked about. */
export const isGone = (error: unknown): boolean => error instanceof ProgramError && error.status === 404;

export function failureOf(error: unknown): ShownFailure {
  if (error instanceof ProgramError) return error.failure;
  const what = error instanceof Error ? phrase("The page failed: {error}", { error: error.message }) : phrase("The page failed.");
  return { ...phrasedFailure(what, phrase("Reload the page.")), offersReload: true };
}
