// SPDX-License-Identifier: Apache-2.0
// The student runs a few lines against node.py, to look at a value.
import { type ReactNode, useSyncExternalStore } from "react";
import type { End } from "#messages/lab";
import type { Failure } from "#messages/run";
import { failureOf } from "../../src/program";
import { prepareWorker, workerWith } from "./node_worker";
import { answerSeconds } from "./notices";
import { Store } from "./store";

interface State {
  lines: string;
  isRunning: boolean;
  /** Null before the first run. */
  output: string | null;
}

/** What the log does not say of an early end. */
function noteOn(end: End | Failure | null, isAborted: boolean): string {
  if (end && "what" in end) return `${end.what} ${end.advice}`;
  if (end?.kind === "stopped") return isAborted ? "Stopped." : `Stopped after ${answerSeconds} s. Look for a loop that never ends.`;
  return end?.kind === "fatal" ? "Python has crashed. Look for a recursion that never ends." : "";
}

export class Console extends Store<State> {
  private running = new AbortController();

  constructor() {
    super({ lines: 'hash_once(b"Pay Bob 3").hex()', isRunning: false, output: null });
  }

  readonly edit = (lines: string): void => this.change({ lines });
  readonly stop = (): void => this.running.abort();

  /** Runs the lines after this node.py, in a new Python. */
  async run(source: string): Promise<void> {
    if (this.current.isRunning) return;
    const { signal } = (this.running = new AbortController());
    this.change({ isRunning: true, output: null });
    try {
      const worker = await workerWith({ source, lines: this.current.lines }, signal);
      const note = noteOn(await worker.ran, signal.aborted);
      this.change({ output: [worker.log.trimEnd(), note].filter(Boolean).join("\n") });
    } catch (error) {
      this.change({ output: noteOn(failureOf(error), false) });
    }
    this.stop();
    this.change({ isRunning: false });
    prepareWorker();
  }
}

export function ConsoleSheet({ console, run, isShown }: { console: Console; run: () => void; isShown: boolean }): ReactNode {
  const { lines, isRunning, output } = useSyncExternalStore(console.subscribe, console.state);
  return (
    <section className="lab-text lab-console" aria-label="Console" data-shown={isShown}>
      <p className="soft">Try your functions here. Each run loads node.py afresh, and shows the value of each expression.</p>
      <textarea aria-label="Lines of Python" rows={5} wrap="off" spellCheck={false} autoCapitalize="off" value={lines} onChange={({ target }) => console.edit(target.value)} />
      <button type="button" onClick={isRunning ? console.stop : run}>
        {isRunning ? "Stop the lines" : "Run"}
      </button>
      <div role="status">
        {output ? <pre>{output}</pre> : output === "" && <p className="soft">The lines have run, and gave no value.</p>}
      </div>
    </section>
  );
}
