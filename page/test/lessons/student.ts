// SPDX-License-Identifier: Apache-2.0
// A student who takes the lessons in some browser, with choices that a seed draws. Each screen must keep to the limits.
import assert from "node:assert/strict";
import { readAddress } from "../../src/address";
import { blockNames } from "../../src/branches";
import type { Program } from "../browser/program";
import { eventually } from "../browser/visit";
import { Witness } from "../truth/witness";
import type { Seen } from "./screen";

export interface Hands {
  look: () => Promise<Seen>;
  press: (name: string) => Promise<void>;
  /** Sets the field or the slider with this label. */
  set: (label: string, value: string) => Promise<void>;
  /** Further checks of each screen. */
  inspect?: (name: string) => Promise<void>;
}

const mostControls = 8;
/** The summary at the end may have more. */
const mostWords = 50;
const leastText = 11;

export class Student {
  /** The screens that break a limit. */
  readonly faults: string[] = [];
  /** How many steps were multiple choice. */
  predictions = 0;
  /** The screen that the student saw last. */
  last?: Seen;
  readonly program: Program;
  private readonly hands: Hands;
  private readonly knows: boolean;
  private state: number;
  private screens = 0;

  /** A student who `knows` predicts right, and any other wrong. */
  constructor(hands: Hands, program: Program, seed: number, knows: boolean) {
    this.hands = hands;
    this.program = program;
    this.state = seed * 7919;
    this.knows = knows;
  }

  pick<Value>(values: Value[]): Value {
    this.state = (this.state * 48_271 + 11) % 2_147_483_647;
    return values[this.state % values.length];
  }

  /** Waits for a screen that rests and fits. */
  async see(fits: (seen: Seen) => boolean = () => true): Promise<Seen> {
    const seen = await eventually(async () => {
      const now = await this.hands.look();
      assert.ok(!now.isBusy && fits(now), `the screen stays at ${JSON.stringify(now)}`);
      return now;
    });
    const faults = [
      ...(seen.controls > mostControls ? [`${seen.controls} controls`] : []),
      ...(seen.words.length > mostWords && seen.summary.length === 0 ? [`${seen.words.length} words`] : []),
      ...(seen.smallestText < leastText ? [`text of ${seen.smallestText} px`] : []),
      ...seen.hidden.map((what) => `${what} is cut off`),
    ];
    this.faults.push(...faults.map((fault) => `${seen.step}, “${seen.title}”: ${fault}`));
    await this.hands.inspect?.(`${`${(this.screens += 1)}`.padStart(2, "0")}-${seen.step}`);
    return (this.last = seen);
  }

  /** Presses a button, and gives the screen that follows from it. */
  async press(name: string): Promise<Seen> {
    const before = JSON.stringify(await this.hands.look());
    await this.hands.press(name);
    return this.see((seen) => JSON.stringify(seen) !== before);
  }

  set = (label: string, value: string): Promise<void> => this.hands.set(label, value);

  /** Chooses any participant that may be chosen, and gives the name with the reply. */
  async choose(): Promise<[string, Seen]> {
    const name = this.pick((await this.hands.look()).choosable);
    return [name, await this.press(name)];
  }

  /** Answers a prediction whose right option is this one, and gives the reply. */
  async predict(right: string): Promise<Seen> {
    this.predictions += 1;
    const { options } = await this.hands.look();
    assert.ok(options.includes(right), `“${right}” is among ${options.join()}`);
    const seen = await this.press(this.knows ? right : this.pick(options.filter((option) => option !== right)));
    assert.equal(seen.title, this.knows ? "Right" : `Actually: ${right}`);
    return seen;
  }

  /** The witness of the run to which "Laboratory" leads, as the program simulates it. */
  async witness(): Promise<Witness> {
    const { choice } = readAddress((await this.hands.look()).laboratory);
    assert.ok(choice);
    const run = await this.program.simulate(choice);
    assert.deepEqual([run.failure, run.world.warnings, run.result?.warnings], [undefined, [], []]);
    return new Witness(run, blockNames(run));
  }
}
