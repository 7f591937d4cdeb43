// SPDX-License-Identifier: Apache-2.0
// Answers the page without a server. Each run has a worker of its own, as it has a process in the program.
import type { Started } from "#messages/run";
import { type Channel, ProgramError, type Reply } from "./channel";
import { type Code, loadCode } from "./parts";
import { runIsGone, RunWorker } from "./run_worker";

/** A further run that is being built ends the oldest of these. */
const buildsMax = 4;

/** The run that a request is about: its target names it, or else its body. */
function runOf(target: string, body = "{}"): number {
  return Number(new URLSearchParams(target.split("?")[1]).get("run") ?? (JSON.parse(body) as Partial<Started>).run);
}

let code: Promise<Code> | null = null;
const newSimulator = async (): Promise<RunWorker> => new RunWorker(await (code ??= loadCode()));

/** Evicts no run that is built: the page cancels each run that it no longer shows. */
export class Workers implements Channel {
  private readonly newWorker: () => Promise<RunWorker>;
  /** Has answered api/start, and takes the next run. */
  private idle: RunWorker | null = null;
  private readonly builds = new Set<RunWorker>();
  private readonly runs = new Map<number, RunWorker>();
  private lastRun = 0;

  constructor(newWorker = newSimulator) {
    this.newWorker = newWorker;
  }

  async ask(target: string, body?: string): Promise<Reply> {
    if (target === "api/start") {
      this.idle = await this.freeWorker();
      return this.idle.ask(target);
    }
    const worker = this.runs.get(runOf(target, body));
    if (!worker) throw new ProgramError(runIsGone);
    return worker.ask(target, body);
  }

  async start(choice: string): Promise<Reply> {
    const worker = await this.freeWorker();
    const reply = await this.build(worker, choice);
    if (reply.status !== 200) {
      worker.end();
      return reply;
    }
    const started: Started = { run: (this.lastRun += 1) };
    this.runs.set(started.run, worker);
    return { ...reply, body: new TextEncoder().encode(JSON.stringify(started)).buffer };
  }

  cancel(run: number): void {
    this.runs.get(run)?.end();
    this.runs.delete(run);
  }

  close(): void {
    for (const worker of [this.idle, ...this.builds, ...this.runs.values()]) worker?.end();
  }

  private async freeWorker(): Promise<RunWorker> {
    const worker = this.idle ?? this.newWorker();
    this.idle = null;
    return worker;
  }

  private async build(worker: RunWorker, choice: string): Promise<Reply> {
    this.builds.add(worker);
    for (const oldest of Array.from(this.builds).slice(0, -buildsMax)) oldest.end();
    try {
      return await worker.ask("api/run", choice);
    } finally {
      this.builds.delete(worker);
    }
  }
}
