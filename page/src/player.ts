// SPDX-License-Identifier: Apache-2.0
// Moves the play head through a run.
import type { Event } from "#messages/run";
import type { Clock } from "./clock";
import { isConsequence, Replay, type Moment, type Run } from "./moment";
import { firstNewsAt } from "./story/topics";
import { TimeLaw } from "./timeline/law";

/** What the page shows of the player. A new object whenever something of it changes. */
export interface Playing {
  isPlaying: boolean;
  speed: number;
  /** Whether the play head stays at the newest moment of real nodes. */
  isFollowing: boolean;
  moment: Moment;
}

export const speeds = [0.25, 0.5, 1, 2, 4, 20];

/** With many participants, the state is worked out this often only, in milliseconds. Messages move in every frame. */
const pauseBetweenMoments = 150;
const manyParticipants = 500;
/** How far behind the newest moment real nodes are shown, in seconds, so that messages can be seen in time. */
const delay = 0.6;
/** Real nodes may stay quiet for good, and the story depends on time too. So a moment is renewed after so many seconds. */
const oldestMoment = 2;

export class Player implements Clock {
  private run: Run;
  private readonly isLive: boolean;
  private readonly replay: Replay;
  private readonly law = new TimeLaw();
  private readonly listeners = new Set<() => void>();
  private at = 0;
  private frame = 0;
  private lastFrame = 0;
  private lastMoment = 0;
  /** Where to go as soon as the run is known so far. */
  private wanted: number | null = null;
  private playing: Playing;

  constructor(run: Run, isLive: boolean, before?: Playing) {
    this.run = run;
    this.isLive = isLive;
    this.replay = new Replay(run);
    this.playing = {
      isPlaying: false,
      speed: before?.speed ?? 1,
      isFollowing: isLive,
      moment: this.replay.after(0),
    };
    this.law.extend(run.transfers, run.now, firstNewsAt(run));
  }

  readonly time = (): number => this.at;
  readonly state = (): Playing => this.playing;
  readonly isPlaying = (): boolean => this.playing.isPlaying;
  readonly leastFlight = (): number => (this.playing.isFollowing ? 0.35 : 0);

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Takes in what has come since. */
  extend(run: Run): void {
    this.run = run;
    this.replay.extend(run);
    this.law.extend(run.transfers, run.now, firstNewsAt(run));
    if (this.wanted !== null && (this.wanted <= run.now || run.isOver)) {
      const wanted = this.wanted;
      this.wanted = null;
      this.go(wanted);
    }
  }

  play(): void {
    if (this.playing.isPlaying) return;
    if (this.isAtEnd() && !this.isLive) this.go(0);
    this.lastFrame = performance.now();
    this.frame = requestAnimationFrame(this.advance);
    this.change({ isPlaying: true, isFollowing: this.isLive && this.at > this.run.now - 2 * delay });
  }

  pause(): void {
    cancelAnimationFrame(this.frame);
    this.change({ isPlaying: false, isFollowing: false, moment: this.momentNow() });
  }

  toggle(): void {
    if (this.playing.isPlaying) this.pause();
    else this.play();
  }

  /** Goes to a moment, at the latest as soon as it is known. Plays on if it is playing. */
  go(at: number): void {
    this.wanted = at > this.run.now && !this.run.isOver ? at : null;
    this.at = Math.max(0, Math.min(at, this.run.now));
    this.change({ isFollowing: false, moment: this.momentNow() });
  }

  /** Goes to a moment, and pauses. */
  seek(at: number): void {
    this.pause();
    this.go(at);
  }

  /** Follows the newest moment of real nodes. */
  follow(): void {
    this.go(this.run.now);
    this.play();
    this.change({ isFollowing: true });
  }

  /** Shows the moment after one event more, or less, with its consequences, and pauses. */
  step(direction: 1 | -1): void {
    const { events } = this.run;
    let wanted = Math.max(0, Math.min(this.playing.moment.events + direction, events.length));
    while (wanted > 0 && wanted < events.length && isConsequence(events[wanted])) wanted += direction;
    this.pause();
    this.at = wanted === 0 ? 0 : events[wanted - 1].at;
    this.change({ moment: { ...this.replay.after(wanted), at: this.at } });
  }

  /** Goes to the next round or to the one before. In a run without rounds, it goes to a block. */
  skip(direction: 1 | -1): void {
    const { events, now } = this.run;
    const kind = events.some((event) => event.kind === "round") ? "round" : "mined";
    const fits = (event: Event): boolean => event.kind === kind && direction * (event.at - this.at) > 0;
    this.go(direction === 1 ? (events.find(fits)?.at ?? now) : (events.findLast(fits)?.at ?? 0));
  }

  toEnd(): void {
    if (this.isLive) this.follow();
    else this.go(this.run.now);
  }

  /** One step faster or slower. */
  changeSpeed(steps: number): void {
    const index = Math.max(0, speeds.indexOf(this.playing.speed)) + steps;
    this.setSpeed(speeds[Math.max(0, Math.min(index, speeds.length - 1))]);
  }

  setSpeed(speed: number): void {
    this.change({ speed });
  }

  /** Ends all that the player does. */
  end(): void {
    cancelAnimationFrame(this.frame);
    this.listeners.clear();
  }

  private isAtEnd(): boolean {
    return this.run.isOver && this.at >= this.run.now;
  }

  private momentNow(): Moment {
    return this.replay.at(this.at);
  }

  private readonly advance = (now: number): void => {
    // After a pause of the browser, such as another tab, playing goes on where it was.
    const seconds = Math.min(0.1, Math.max(0, (now - this.lastFrame) / 1000));
    this.lastFrame = now;
    this.at = this.playing.isFollowing ? this.followed(seconds) : this.played(seconds);
    if (this.isAtEnd()) {
      this.pause();
      return;
    }
    this.frame = requestAnimationFrame(this.advance);
    if (this.isNewMomentDue(now)) {
      this.lastMoment = now;
      this.change({ moment: this.momentNow() });
    } else {
      this.notify();
    }
  };

  private played(seconds: number): number {
    return this.law.timeAt(this.law.shownAt(this.at) + seconds * this.playing.speed);
  }

  private followed(seconds: number): number {
    const behind = this.run.now - delay - this.at;
    return behind > 3 ? this.run.now - delay : Math.max(this.at, this.at + seconds * (1 + behind));
  }

  private isNewMomentDue(now: number): boolean {
    if (this.run.world.participants.length > manyParticipants && now - this.lastMoment < pauseBetweenMoments) return false;
    if (this.isLive && this.at - this.playing.moment.at > oldestMoment) return true;
    return this.replay.eventsUntil(this.at) !== this.playing.moment.events;
  }

  private change(playing: Partial<Playing>): void {
    this.playing = { ...this.playing, ...playing };
    this.notify();
  }

  private notify(): void {
    for (const listener of this.listeners) listener();
  }
}
