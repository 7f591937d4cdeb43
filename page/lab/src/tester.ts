// SPDX-License-Identifier: Apache-2.0
// Tests the node stage by stage, and keeps the last result of each. The browser keeps those that passed.
import type { Mistake, Spot, Verdict } from "#messages/lab";
import type { Failure } from "#messages/run";
import { answerOf, failureOf } from "../../src/program";
import { recall, remember } from "../../src/storage";
import { type NodeWorker, prepareWorker, stuck, workerWith } from "./node_worker";
import { Store } from "./store";

export interface Result extends Verdict {
  status: "running" | "passed" | "failed" | "stopped";
  /** The text of node.py that was tested. */
  source: string;
  seed: string;
  spot?: Spot | null;
  /** The end of what the node has logged in this stage. */
  log: string;
}

interface State {
  /** By the stage's number. */
  results: Partial<Record<number, Result>>;
  /** The stage that is being tested, or was tested last. */
  stage: number | null;
  isRunning: boolean;
  /** What has gone wrong with the page, and not with the node. */
  failure: Failure | null;
}

/** Gives the line to look at: where the node has ended, its only `print`, or the `raise NotImplementedError` that plumbing.py has logged. */
function spotOf({ name, log }: Mistake, source: string, end: Spot | null): Spot | null {
  if (["crashed", "exited", "endless_loop"].includes(name)) return end;
  const prints = source.split("\n").flatMap((text, index) => (/^[^#"']*\bprint\((?!.*file=)/.test(text) ? [index + 1] : []));
  if (["not_json", "wrong_number"].includes(name) && prints.length === 1) return { line: prints[0], message: "Write plumbing.log in place of print" };
  const [, message, missing] = /((\w+) is not written yet)\n$/.exec(log) ?? [];
  const line = source.split("\n").findIndex((text) => text.includes(`NotImplementedError("${missing}")`)) + 1;
  return message && line > 0 ? { line, message } : null;
}

const passKey = (stage: number): string => `bezant-lab-pass-${stage}`;

function keptPass(stage: number): Result | undefined {
  try {
    return JSON.parse(recall("localStorage", passKey(stage)) ?? "") as Result;
  } catch {
    return undefined;
  }
}

export class Tester extends Store<State> {
  private running = new AbortController();

  constructor(stages: number[]) {
    super({ results: Object.fromEntries(stages.map((stage) => [stage, keptPass(stage)])), stage: null, isRunning: false, failure: null });
  }

  readonly stop = (): void => this.running.abort();

  /** Tests these stages until one fails, and calls `onStage` when each has begun. No other test may be running. */
  async test(source: string, stages: number[], seed: string, onStage: (stage: number) => void): Promise<void> {
    this.running = new AbortController();
    const results = { ...this.current.results };
    for (const stage of stages) delete results[stage];
    this.change({ results, isRunning: true, failure: null });
    const worker = workerWith({ source }, this.running.signal);
    for (const stage of stages) {
      remember("localStorage", passKey(stage), null);
      const tested = this.testStage(worker, stage, { status: "running", source, seed, summary: "", rules: [], log: "" });
      onStage(stage);
      await tested;
      if (this.current.results[stage]?.status !== "passed") break;
      remember("localStorage", passKey(stage), JSON.stringify(this.current.results[stage]));
    }
    this.stop();
    this.change({ isRunning: false });
    prepareWorker();
  }

  private async testStage(coming: Promise<NodeWorker>, stage: number, result: Result): Promise<void> {
    let worker: NodeWorker | undefined;
    const note = (news: Partial<Result>): void => {
      result = { ...result, log: worker?.log ?? "", ...news };
      this.change({ stage, results: { ...this.current.results, [stage]: result } });
    };
    note({});
    try {
      worker = await coming;
      worker.log = "";
      worker.onProgress = (rules) => note({ rules });
      worker.onLog = () => result.log === "" && note({});
      const target = `api/test?stage=${stage}&seed=${result.seed}`;
      const verdict = answerOf<Verdict>(target, await worker.ask(target));
      const { failure } = verdict;
      note({ ...verdict, status: failure ? "failed" : "passed", spot: failure && spotOf(failure, result.source, worker.spot) });
    } catch (error) {
      const failure = failureOf(error);
      if (failure === stuck) {
        note({ status: "failed", failure: { name: "endless_loop", what: stuck.what, rule: stuck.advice, history: [], log: "" } });
      } else {
        note({ status: "stopped" });
        if (!this.running.signal.aborted) this.change({ failure });
      }
    }
  }
}
