// SPDX-License-Identifier: Apache-2.0
// What the student has before them, and what they can do with it.
import { flushSync } from "react-dom";
import type { Spot } from "#messages/lab";
import { recall, remember } from "../../src/storage";
import { Console } from "./console";
import { Editor } from "./editor";
import { stages, turnTo } from "./handout";
import { type FileName, starter } from "./starter";
import { Store } from "./store";
import { Tester } from "./tester";
import { Viewing } from "./watch";
import { Work } from "./work";

const stageKey = "bezant-lab-stage";
export const firstSimulatedStage = 7;

interface State {
  stage: number;
  side: "Handout" | "Results" | "Console";
  file: FileName;
  /** Digits. Without any, each test has a new seed. */
  seed: string;
  viewing: Viewing | null;
}

export class Desk extends Store<State> {
  readonly work = new Work();
  readonly tester = new Tester(stages.map(({ number }) => number));
  readonly console = new Console();
  readonly editors: Record<FileName, Editor> = {
    "node.py": new Editor("node.py", this.work.state().text, this.work.edit),
    "plumbing.py": new Editor("plumbing.py", starter["plumbing.py"]),
    "ed25519.py": new Editor("ed25519.py", starter["ed25519.py"]),
  };
  private focusBeforeViewing: Element | null = null;

  constructor() {
    const stage = stages.find(({ number }) => String(number) === recall("localStorage", stageKey))?.number ?? 1;
    super({ stage, side: "Handout", file: "node.py", seed: "", viewing: null });
    this.work.subscribe(() => this.editors["node.py"].show(this.work.state().text));
  }

  readonly choose = (choice: Partial<Pick<State, "side" | "file" | "seed">>): void => this.change(choice);

  /** Shows a stage. If it has no results, the handout comes to the front. */
  chooseStage(stage: number, side = this.current.side): void {
    remember("localStorage", stageKey, String(stage));
    this.change({ stage, side: this.tester.state().results[stage] ? side : "Handout" });
    turnTo(stage);
  }

  async test(chosen = [this.current.stage]): Promise<void> {
    if (this.tester.state().isRunning) return;
    const { text } = this.work.state();
    this.editors["node.py"].mark(null);
    this.change({ side: "Results" });
    await this.tester.test(text, chosen, this.current.seed || newSeed(), (stage) => {
      if (stage !== this.current.stage) this.chooseStage(stage);
    });
    const { stage, results } = this.tester.state();
    if (stage !== null && text === this.work.state().text) this.editors["node.py"].mark(results[stage]?.spot ?? null);
  }

  readonly runLines = (): void => void this.console.run(this.work.state().text);

  readonly goTo = (spot: Spot): void => {
    flushSync(() => this.change({ file: "node.py" }));
    this.editors["node.py"].goTo(spot);
  };

  /** Shows the run of a simulated stage: the one that was tested last, unless the student has chosen a seed. */
  watch(stage = Math.max(this.current.stage, firstSimulatedStage)): void {
    const seed = this.current.seed || (this.tester.state().results[stage]?.seed ?? newSeed());
    this.focusBeforeViewing = document.activeElement;
    this.change({ viewing: new Viewing(this.work.state().text, stage, seed) });
  }

  readonly endViewing = (): void => {
    this.current.viewing?.close();
    flushSync(() => this.change({ viewing: null }));
    if (this.focusBeforeViewing instanceof HTMLElement) this.focusBeforeViewing.focus();
  };
}

function newSeed(): string {
  return String(Math.floor(Math.random() * 1_000_000));
}
