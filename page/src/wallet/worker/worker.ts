// SPDX-License-Identifier: Apache-2.0
// The script of the wallet's worker. The module runs here, so that a password or a long chain does not freeze the page.
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import type { FromWorker, RequestOf, ToWorker } from "../requests";
import { watchStalls } from "./records";
import { openSession, type Answers } from "./session";

let answers: Answers | undefined;
let hasStopped = false;

function send(message: FromWorker): void {
  if (!hasStopped) postMessage(message);
}

/** After a bug the module's memory cannot be trusted, so nothing more is stored or sent. Only the first error is told: later ones may be its effects. */
function stop(error: unknown): void {
  const failure = phrasedFailure(
    phrase("the wallet has stopped ({error})", { error: String(error) }),
    phrase("reload the page; if that does not help, report this as a bug in Bezant"),
  );
  send({ standing: { kind: "stopped", failure } });
  hasStopped = true;
  close();
}

async function answer({ name, request }: ToWorker): Promise<unknown> {
  if (name !== "open") return answers?.[name](request as never);
  const session = await openSession(request as RequestOf<"open">, (standing) => send({ standing }));
  answers = session.answers;
  return session.opened;
}

onmessage = ({ data }: MessageEvent<ToWorker>) => {
  answer(data).then(
    (value) => send({ number: data.number, answer: value }),
    (error: unknown) => (error instanceof ProgramError ? send({ number: data.number, failure: error.failure }) : stop(error)),
  );
};
watchStalls((isStalled) => send({ isStalled }));
addEventListener("unhandledrejection", ({ reason }) => stop(reason));
