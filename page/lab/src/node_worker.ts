// SPDX-License-Identifier: Apache-2.0
// The page's side of a worker that runs the student's node.
import type { End, Rule, Spot } from "#messages/lab";
import type { Failure } from "#messages/run";
import { loadCode, loadPart, compiledModule, type Code } from "../../src/channel/parts";
import { RunWorker } from "../../src/channel/run_worker";
import type { FromWorker } from "../../src/worker/messages";
import { answerSeconds, logCharactersShown, type LabParts, type Notice, type Sources } from "./notices";

/** Python cannot stop a node within one long call, such as time.sleep. The page then ends the worker with this failure. */
export const stuck: Failure = {
  what: `Your node did not answer within ${answerSeconds} s.`,
  advice: "Look for a loop that never ends, a call that waits, or a huge number.",
};

export class NodeWorker extends RunWorker {
  /** Where a copy of the node has ended last. */
  spot: Spot | null = null;
  onProgress?: (rules: Rule[]) => void;
  onLog?: () => void;
  /** The end of what all copies have logged. */
  log = "";
  private finishLines?: (end: End | Failure | null) => void;
  /** Resolves when the lines of the Sources have run, with the reason if they or the worker have ended early. */
  readonly ran = new Promise<End | Failure | null>((resolve) => (this.finishLines = resolve));
  private becomeReady?: () => void;
  /** Resolves when Python has started, or the worker has ended. */
  private readonly ready = new Promise<void>((resolve) => (this.becomeReady = resolve));
  /** Counts ticks, so that the time in which the device sleeps does not count. Null while the worker is idle. */
  private busySeconds: number | null = null;
  private readonly ticks = setInterval(() => {
    if (this.busySeconds !== null && (this.busySeconds += 1) > 2 * answerSeconds) this.end(stuck);
  }, 1000);

  async load(sources: Sources): Promise<void> {
    await this.ready;
    this.worker.postMessage(sources);
  }

  override end(failure?: Failure): void {
    super.end(failure);
    clearInterval(this.ticks);
    this.becomeReady?.();
    this.finishLines?.(failure ?? { kind: "stopped", spot: null });
  }

  private addLog(text: string): void {
    this.log = (this.log + text).slice(-logCharactersShown);
    this.onLog?.();
  }

  protected override receive(message: FromWorker | Notice): void {
    if (!("notice" in message)) return super.receive(message);
    if (message.notice === "ready") this.becomeReady?.();
    else if (message.notice === "progress") this.onProgress?.(message.rules);
    else if (message.notice === "end") this.spot = message.spot;
    else if (message.notice === "log") this.addLog(message.text);
    else if (message.notice === "ran") this.finishLines?.(message.end);
    else this.busySeconds = message.notice === "busy" ? 0 : null;
  }
}

let parts: Promise<Code & LabParts> | null = null;
let spare: Promise<NodeWorker> | null = null;

async function loadParts(): Promise<Code & LabParts> {
  const [code, python, library] = await Promise.all([loadCode(), compiledModule("python"), loadPart("library")]);
  return { ...code, python, library };
}

const newWorker = async (): Promise<NodeWorker> => new NodeWorker(await (parts ??= loadParts()));

/** Starts the next worker now, because Python takes seconds to start. If it fails to start, the caller that takes it gets the error. */
export function prepareWorker(): void {
  (spare ??= newWorker()).catch(() => undefined);
}

/** Gives a new worker with this node.py. It ends with the signal. */
export async function workerWith(sources: Sources, signal: AbortSignal): Promise<NodeWorker> {
  const coming = spare ?? newWorker();
  spare = null;
  const worker = await coming;
  signal.addEventListener("abort", () => worker.end());
  if (signal.aborted) worker.end();
  await worker.load(sources);
  return worker;
}
