// SPDX-License-Identifier: Apache-2.0
// The run that the page shows: starts it, and fetches what the program has simulated since.
import type { Action, Choice, Failure, NodeStart, Part, Start } from "#messages/run";
import type { ShownFailure } from "./channel/channel";
import { withNeededFiles } from "./files/choices";
import { ownFiles } from "./files/store";
import { firstRun, longerRun, type Run } from "./moment";
import { Player } from "./player";
import { askPart, askRun, askStart, cancelAllRuns, cancelRun, failureOf, isGone, isServed, pause } from "./program";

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
  failure: ShownFailure | null;
}

/** How a run is to be shown. */
interface Beginning {
  /** The run before stays until the new one has come so far. Null: from its start, or the newest moment of real nodes. */
  at: number | null;
  plays: boolean;
}

/** So often the page asks about a run that is over. That keeps the run, and shows whether the program is there. */
const watchMilliseconds = 3000;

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

  /** Asks what the program is, and what it was started with. */
  async open(): Promise<void> {
    try {
      this.change({ start: await askStart() });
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

  /** Shows the run of a choice. Gives false if it is refused, or if another choice came first. Real nodes have one run. */
  async begin(choice: Choice, beginning: Beginning): Promise<boolean> {
    const { start, shown } = this.current;
    if (!start || start.kind === "node" || (start.kind === "nodes" && shown)) return false;
    void this.stay();
    const index = this.choices;
    try {
      return await this.show(start, start.kind === "nodes" ? choice : withNeededFiles(choice, ownFiles()), beginning);
    } catch (error) {
      if (index !== this.choices) return false;
      this.cancelComing();
      this.change({ failure: failureOf(error), refused: choice });
      return false;
    }
  }

  /** Keeps the run that is shown, and gives up one that was to replace it. */
  stay(): Promise<true> {
    this.choices += 1;
    this.cancelComing();
    return Promise.resolve(true);
  }

  private cancelComing(): void {
    if (this.coming !== null && this.current.start?.kind === "simulation") cancelRun(this.coming);
    this.coming = null;
  }

  private async show(start: Start, choice: Choice, { at, plays }: Beginning): Promise<boolean> {
    const index = this.choices;
    const { run: number } = await askRun(choice);
    if (index !== this.choices) {
      if (start.kind === "simulation") cancelRun(number);
      return false;
    }
    this.coming = number;
    const fetching = new AbortController();
    const { signal } = fetching;
    let part = await askPart(number, null, signal);
    let run = firstRun(number, part);
    while (index === this.choices && at !== null && run.now < at && !run.isOver) {
      part = await askPart(number, run, signal);
      run = longerRun(run, part);
      if (part.events.length === 0 && !run.isOver) await pause(50);
    }
    if (index !== this.choices) return false;
    const before = this.current.shown;
    this.coming = null;
    this.leave();
    this.fetching = fetching;
    before?.player.end();
    const player = new Player(run, start.kind === "nodes", before?.player.state());
    if (at !== null) player.go(at);
    this.change({ shown: { start, choice, run, player }, refused: null, failure: newWarning(run, before?.run) });
    if (plays && start.kind === "nodes") player.follow();
    else if (plays) player.play();
    void this.watch(signal);
    return true;
  }

  /** Fetches the rest of the run, and goes on asking the program about it. Says once that the program does not answer. */
  private async watch(signal: AbortSignal): Promise<void> {
    let trouble: Failure | null = null;
    while (!signal.aborted && this.current.shown) {
      const { run } = this.current.shown;
      if (run.isOver && !isServed) return;
      if (run.isOver || trouble) await pause(watchMilliseconds);
      if (signal.aborted || (run.isOver && document.hidden)) continue;
      try {
        await this.fetch(this.current.shown, signal);
        if (trouble && this.current.failure === trouble) this.forgetFailure();
        trouble = null;
      } catch (error) {
        const failure = failureOf(error);
        if (signal.aborted || failure.what === trouble?.what) continue;
        this.change({ failure: (trouble = failure) });
        if (!isServed) return;
      }
    }
  }

  private async fetch(shown: Shown, signal: AbortSignal): Promise<void> {
    const part = await askPart(shown.run.number, shown.run, signal).catch((error: unknown) => {
      if (!isGone(error) || signal.aborted) throw error;
      return null;
    });
    if (!part) return this.revive(shown, signal);
    if (signal.aborted || shown.run.isOver) return;
    const run = longerRun(shown.run, part);
    shown.player.extend(run);
    this.change({ shown: { ...shown, run } });
    if (part.events.length === 0 && !run.isOver) await pause(250);
  }

  /** The program has given the run up for those of other pages. The same choice gives it again. */
  private async revive(shown: Shown, signal: AbortSignal): Promise<void> {
    const { run: number } = await askRun(shown.choice);
    const isCaughtUp = ({ now, isOver }: Part): boolean => isOver || (!shown.run.isOver && now > shown.run.now);
    try {
      while (!isCaughtUp(await askPart(number, shown.run, signal))) await pause(50);
      signal.throwIfAborted();
    } catch (error) {
      cancelRun(number);
      throw error;
    }
    this.change({ shown: { ...shown, run: { ...shown.run, number } } });
  }

  private change(state: Partial<SessionState>): void {
    this.current = { ...this.current, ...state };
    for (const listener of this.listeners) listener();
  }
}
