// SPDX-License-Identifier: Apache-2.0
// The run that the page shows: starts it, and fetches what the program has simulated since.
import { readAddress } from "./address";
import { withNeededFiles } from "./files/choices";
import { ownFiles } from "./files/store";
import { firstRun, longerRun, type Run } from "./moment";
import { Player } from "./player";
import { askPart, askRun, askStart, cancelAllRuns, cancelRun, failureOf, pause } from "./program";
import type { Action, Choice, Failure, NodeStart, Start } from "./protocol";

export interface Shown {
  start: Start;
  choice: Choice;
  run: Run;
  player: Player;
}

interface SessionState {
  /** Null until the program has answered. A node has no runs. */
  start: Start | NodeStart | null;
  shown: Shown | null;
  /** The visitor's last choice, if it gave no run. A missing file may be the reason. */
  refused: Choice | null;
  /** What went wrong last, until the visitor has read it. */
  failure: Failure | null;
}

const prefersStillness = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** The warnings of a run, unless the visitor has seen them with the run before. */
function newWarning(run: Run, before: Run | undefined): Failure | null {
  const fresh = (run.world.warnings ?? []).filter((warning) => !before?.world.warnings?.includes(warning));
  return fresh.length === 0 ? null : { what: "This run may not be what you meant", advice: `${fresh.join(". ")}.` };
}

export class Session {
  private current: SessionState = { start: null, shown: null, refused: null, failure: null };
  private readonly listeners = new Set<() => void>();
  private fetching = new AbortController();
  /** Counts the visitor's choices: only the last one is shown. */
  private choices = 0;
  /** The run that is built, and not shown yet. */
  private coming: number | null = null;

  readonly state = (): SessionState => this.current;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Shows what the address names, or else what the program was started with. */
  async open(): Promise<void> {
    try {
      const start = await askStart();
      this.change({ start });
      if (start.kind === "node") return;
      if (start.kind === "nodes") {
        await this.begin(start, start.choice, null, !prefersStillness());
        return;
      }
      const { choice, at } = readAddress(location.hash);
      await this.begin(start, choice ?? start.choice, at, at === null && !prefersStillness());
    } catch (error) {
      this.change({ failure: failureOf(error) });
    }
  }

  /** Has real nodes do something now, and shows it. */
  async order(action: Action): Promise<void> {
    const { shown } = this.current;
    if (!shown) return;
    try {
      await askRun({ ...shown.choice, actions: [action] });
      shown.player.follow();
    } catch (error) {
      this.change({ failure: failureOf(error) });
    }
  }

  /** Starts another run. The one before stays until the new one has come as far as `at`. Real nodes have only one. */
  async restart(choice: Choice, at: number | null = null): Promise<void> {
    const { start } = this.current;
    if (start?.kind === "simulation") await this.begin(start, choice, at, true);
  }

  /** Stops fetching the run that is shown, and cancels it, which frees its memory. */
  private leave(): void {
    this.fetching.abort();
    const { shown } = this.current;
    if (shown?.start.kind === "simulation") cancelRun(shown.run.number);
  }

  /** Ends all that the page has started, because it is being closed. */
  close(): void {
    this.fetching.abort();
    if (this.current.shown?.start.kind !== "nodes") cancelAllRuns();
  }

  forgetFailure(): void {
    this.change({ failure: null });
  }

  private async begin(start: Start, choice: Choice, at: number | null, plays: boolean): Promise<void> {
    this.choices += 1;
    const index = this.choices;
    this.cancelComing();
    try {
      await this.show(start, start.kind === "nodes" ? choice : withNeededFiles(choice, ownFiles()), at, plays);
    } catch (error) {
      if (index !== this.choices) return;
      this.cancelComing();
      this.change({ failure: failureOf(error), refused: choice });
    }
  }

  private cancelComing(): void {
    if (this.coming !== null && this.current.start?.kind === "simulation") cancelRun(this.coming);
    this.coming = null;
  }

  private async show(start: Start, choice: Choice, at: number | null, plays: boolean): Promise<void> {
    const index = this.choices;
    const { run: number } = await askRun(choice);
    const before = this.current.shown;
    if (before?.run.number === number) {
      this.change({ shown: { ...before, choice }, failure: null });
      return;
    }
    if (index !== this.choices) {
      if (start.kind === "simulation") cancelRun(number);
      return;
    }
    this.coming = number;
    const fetching = new AbortController();
    const { signal } = fetching;
    let part = await askPart(number, null, signal);
    let run = firstRun(number, part);
    while (index === this.choices && at !== null && run.now < at && !run.isOver) {
      part = await askPart(number, run, signal);
      run = longerRun(run, part);
      if (part.events.length === 0) await pause(50);
    }
    if (index !== this.choices) return;
    this.coming = null;
    this.leave();
    this.fetching = fetching;
    this.current.shown?.player.end();
    const player = new Player(run, start.kind === "nodes", before?.player.state());
    if (at !== null) player.go(at);
    this.change({ shown: { start, choice, run, player }, refused: null, failure: newWarning(run, before?.run) });
    if (plays && at === null && start.kind === "nodes") player.follow();
    else if (plays) player.play();
    void this.fetch(run, signal);
  }

  private async fetch(run: Run, signal: AbortSignal): Promise<void> {
    try {
      while (!run.isOver) {
        const part = await askPart(run.number, run, signal);
        if (signal.aborted) return;
        run = longerRun(run, part);
        const { shown } = this.current;
        if (shown) {
          shown.player.extend(run);
          this.change({ shown: { ...shown, run } });
        }
        if (part.events.length === 0 && !run.isOver) await pause(250);
      }
    } catch (error) {
      if (!signal.aborted) this.change({ failure: failureOf(error) });
    }
  }

  private change(state: Partial<SessionState>): void {
    this.current = { ...this.current, ...state };
    for (const listener of this.listeners) listener();
  }
}
