// SPDX-License-Identifier: Apache-2.0
// How fast virtual time is played. A message takes 20 to 80 ms on a link, which nobody can see, and the next block takes
// seconds in which nothing moves. So time is stretched while messages travel, and shortened while none does.
import type { Transfer } from "#messages/run";

export type Span = Pick<Transfer, "leaves" | "arrives">;

/** Seconds on the screen that a transfer takes at least, at normal speed. */
const leastFlight = 0.35;
/** The run begins slowly, so that visitors can read the first card: 25 words, at five a second. */
const opening = 5.5;
/** A transfer shorter than this, in virtual seconds, is not stretched further. */
const shortest = 0.015;

/** Much traffic without a pause would take for ever, so it is shown faster the longer it lasts. */
function shownBusy(length: number): number {
  const patience = 6;
  return length <= patience ? length : patience * (1 + Math.log(length / patience));
}

function shownQuiet(length: number): number {
  const patience = 1.2;
  return length <= patience ? length : Math.min(4, patience * (1 + Math.log(length / patience)));
}

/** Maps virtual time to seconds on the screen and back. Both rise, piece by piece in a straight line. */
export class TimeLaw {
  private readonly virtual = [0];
  private readonly shown = [0];
  /** Pieces and transfers that no later transfer can change. */
  private settled = { pieces: 1, transfers: 0 };

  /**
   * Takes in the run's transfers, in order of leaving, up to the moment until which everything is known. The opening ends with
   * the first transfer, or at `firstNews` if that is earlier.
   */
  extend(transfers: Span[], now: number, firstNews = Infinity): void {
    this.virtual.length = this.shown.length = this.settled.pieces;
    this.add(Math.min(now, firstNews, transfers.at(0)?.leaves ?? now), shownQuiet);
    let next = this.settled.transfers;
    while (next < transfers.length && transfers[next].leaves < now) {
      const start = Math.max(transfers[next].leaves, this.virtual[this.virtual.length - 1]);
      let end = start;
      let least = Infinity;
      do {
        const { leaves, arrives } = transfers[next];
        least = Math.min(least, Math.max(shortest, arrives - leaves));
        end = Math.max(end, arrives);
        next += 1;
      } while (next < transfers.length && transfers[next].leaves <= end);
      this.add(start, shownQuiet);
      this.add(end, (length) => shownBusy(length * Math.max(1, leastFlight / least)));
      if (end < now) this.settled = { pieces: this.virtual.length, transfers: next };
    }
    this.add(now, shownQuiet);
  }

  private add(until: number, shownFor: (length: number) => number): void {
    const last = this.virtual.length - 1;
    const length = until - this.virtual[last];
    if (length <= 0) return;
    const shown = shownFor(length);
    this.virtual.push(until);
    this.shown.push(this.shown[last] + (last === 0 ? Math.max(opening, shown) : shown));
  }

  shownAt(time: number): number {
    return interpolate(this.virtual, this.shown, time);
  }

  timeAt(shown: number): number {
    return interpolate(this.shown, this.virtual, shown);
  }
}

function interpolate(from: number[], to: number[], value: number): number {
  let low = 0;
  let high = from.length - 1;
  if (value >= from[high]) return to[high];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (from[middle] <= value) low = middle;
    else high = middle;
  }
  const part = (value - from[low]) / (from[high] - from[low]);
  return to[low] + Math.max(0, part) * (to[high] - to[low]);
}
