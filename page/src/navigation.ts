// SPDX-License-Identifier: Apache-2.0
// Where the visitor is, and the browser's history of that. Another run, view or step of a lesson is a new entry.
import type { Choice } from "#messages/run";
import { type Address, isSameChoice, readAddress, writeAddress } from "./address";
import { isServed } from "./program";
import type { Session } from "./session";
import type { Place } from "./view";

export interface Position extends Place {
  /** Whether the run of a link is still being simulated. */
  isLoading: boolean;
  /** Whether the last run for the laboratory was refused. A lesson may still be shown behind the reason. */
  isRefused: boolean;
}

const writeMilliseconds = 500;

/** A site without a fragment shows the opening of the lessons. The program shows the run that it was started with. */
function presentAddress(): Address {
  const address = readAddress(location.hash);
  return !isServed && location.hash.length <= 1 ? { ...address, step: "start" } : address;
}

export class Navigation {
  private readonly session: Session;
  private readonly listeners = new Set<() => void>();
  private current: Position = { ...presentAddress(), isLoading: false, isRefused: false };
  /** Counts what the visitor has asked for: only the last one is shown. */
  private requests = 0;
  /** Whether the present entry names a run that could not be shown. It stays as it is, so that a reload can try again. */
  private isDetached = false;
  private lastStep = "start";

  constructor(session: Session) {
    this.session = session;
  }

  readonly state = (): Position => this.current;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Shows what the address names, now and whenever the visitor goes back or follows a link. */
  async open(): Promise<void> {
    await this.session.open();
    const { start } = this.session.state();
    if (!start || start.kind === "node") return;
    window.addEventListener("popstate", () => void this.restore(start.choice));
    setInterval(() => this.write(), writeMilliseconds);
    await this.restore(start.choice);
  }

  readonly move = (place: Partial<Place>): void => {
    if (place.view !== undefined && place.view !== this.current.view) this.leave(false);
    this.change(place);
  };

  /** Shows another run. Blocks and payments of the one before mean nothing in it. */
  async restart(choice: Choice, at: number | null = null): Promise<void> {
    const { shown } = this.session.state();
    this.write(true);
    const isShown = await this.load(() => this.session.begin(choice, { at, plays: true }));
    if (!isShown) return;
    if (shown && !isSameChoice(shown.choice, choice)) history.pushState(null, "", location.hash);
    this.isDetached = false;
    const { selection } = this.current;
    this.change({ selection: selection?.kind === "participant" ? selection : null, followed: null, step: null });
  }

  /** Shows a step of the lessons, which begin their own runs. Without a name, it is the one that was shown last. */
  readonly teach = (step = this.lastStep): void => {
    if (step !== this.current.step) this.leave(true);
    this.showStep(step);
  };

  private showStep(step: string): void {
    this.lastStep = step;
    this.requests += 1;
    this.isDetached = false;
    this.session.state().shown?.player.pause();
    // If the simulator itself cannot start, no step can run, so the reason stays.
    if (this.session.state().start) this.session.forgetFailure();
    this.change({ step, isLoading: false, isRefused: false });
  }

  private async restore(first: Choice): Promise<void> {
    const { choice, at, step, ...place } = presentAddress();
    const { shown, start } = this.session.state();
    const isSimulated = start?.kind === "simulation";
    if (isSimulated && step !== null) return this.showStep(step);
    const hasLaboratory = shown !== null && this.current.step === null;
    const wanted = (isSimulated ? choice : null) ?? (hasLaboratory ? shown.choice : first);
    const isThere = hasLaboratory && isSameChoice(shown.choice, wanted);
    const plays = (at === null || !isSimulated) && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    const begin = (): Promise<boolean> => this.session.begin(wanted, { at: isSimulated ? at : null, plays });
    // A link may name a file that the visitor has yet to drop. Its place waits for that run.
    if (!shown) this.current = { ...this.current, ...place, step: null };
    this.isDetached = true;
    if (!(await this.load(isThere ? () => this.session.stay() : begin))) return;
    this.isDetached = false;
    if (isThere && isSimulated && at !== null) shown.player.seek(at);
    this.change({ ...place, step: null });
  }

  /** Gives false if the run was refused, or if the visitor has asked for something else since. */
  private async load(begin: () => Promise<boolean>): Promise<boolean> {
    const request = (this.requests += 1);
    this.change({ isLoading: true });
    const isShown = await begin();
    if (request !== this.requests) return false;
    this.current = { ...this.current, isLoading: false, isRefused: !isShown };
    if (!isShown) this.change({});
    return isShown;
  }

  /** Keeps the place in the present entry, and begins a new one. */
  private leave(keepsMoment: boolean): void {
    this.write(keepsMoment);
    history.pushState(null, "", location.hash);
    this.isDetached = false;
  }

  /** A link that is copied while the run plays has no moment, so that it plays too. */
  private write(keepsMoment = false): void {
    const { shown } = this.session.state();
    if ((!shown && this.current.step === null) || this.current.isLoading || this.isDetached) return;
    const at = !shown || (shown.player.isPlaying() && !keepsMoment) ? null : shown.player.time();
    const hash = writeAddress({ ...this.current, choice: shown?.choice ?? null, at });
    if (hash !== location.hash) history.replaceState(null, "", hash);
  }

  private change(position: Partial<Position>): void {
    this.current = { ...this.current, ...position };
    this.write();
    for (const listener of this.listeners) listener();
  }
}
