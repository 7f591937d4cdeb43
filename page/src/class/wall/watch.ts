// SPDX-License-Identifier: Apache-2.0
// Keeps what the wall shows up to date, and sends the teacher's commands.
import type { Command, Wall } from "#messages/class";
import type { Failure, World } from "#messages/run";
import { firstRun, longerRun, Replay } from "../../moment";
import { Player } from "../../player";
import { ask, askPart, failureOf, pause } from "../../program";
import type { Scene } from "./facts/chains";
import { isolated } from "./names";

/** The newest moment, and the player of the time line. */
export interface Shown extends Scene {
  player: Player;
}

export interface Watched {
  wall: Wall | null;
  /** Null until the class has started. */
  shown: Shown | null;
  isSilent: boolean;
  /** Why the last command was refused, until the teacher has read it. */
  failure: Failure | null;
}

const askMilliseconds = 250;

const withIsolatedNames = (world: World): World => ({ ...world, participants: world.participants.map((each) => ({ ...each, name: isolated(each.name) })) });

export class Watch {
  private current: Watched = { wall: null, shown: null, isSilent: false, failure: null };
  private readonly listeners = new Set<() => void>();
  /** Counts the commands, so that an older answer does not replace theirs. */
  private commands = 0;
  /** Gives the newest moment of the run that is shown. */
  private replay: Replay | null = null;

  readonly state = (): Watched => this.current;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly command = (command: Command): void => {
    this.commands += 1;
    ask<Wall>("api/class", command).then(
      (wall) => this.change({ wall, failure: null }),
      (error: unknown) => this.change({ failure: failureOf(error) }),
    );
  };

  readonly forgetFailure = (): void => this.change({ failure: null });

  /** Asks for ever: a program that was ended may be started again. */
  async follow(): Promise<never> {
    for (;;) {
      try {
        await this.fetch();
      } catch {
        this.change({ isSilent: true });
      }
      await pause(askMilliseconds);
    }
  }

  private async fetch(): Promise<void> {
    const { commands } = this;
    const wall = await ask<Wall>("api/class");
    const before = this.current;
    // Another program may have lost the end of the journal, or hold another class.
    if (before.isSilent || wall.state.id !== before.wall?.state.id) {
      before.shown?.player.end();
      this.change({ shown: null });
    }
    if (commands === this.commands && (before.isSilent || JSON.stringify(wall) !== JSON.stringify(before.wall)))
      this.change({ wall, isSilent: false });
    if (wall.state.owners > 0) await this.fetchRun();
  }

  private async fetchRun(): Promise<void> {
    const { shown } = this.current;
    const part = await askPart(shown?.run.number ?? 0, shown?.run ?? null, new AbortController().signal);
    const run = shown ? longerRun(shown.run, part) : firstRun(0, part);
    if (shown && this.replay && !part.world) {
      shown.player.extend(run);
      this.replay.extend(run);
      return this.change({ shown: { ...shown, run, moment: this.replay.after(run.events.length) } });
    }
    // A student has joined, or has another name or share. All that was worked out of the old world is made anew.
    const world = withIsolatedNames(part.world ?? run.world);
    const renewed = { ...run, world, number: world.edition ?? 0 };
    const before = shown?.player.state();
    const player = new Player(renewed, true, before);
    if (shown && before && !before.isFollowing) player.seek(shown.player.time());
    else player.follow();
    shown?.player.end();
    this.replay = new Replay(renewed);
    this.change({ shown: { run: renewed, player, moment: this.replay.after(run.events.length) } });
  }

  private change(state: Partial<Watched>): void {
    this.current = { ...this.current, ...state };
    for (const listener of this.listeners) listener();
  }
}
