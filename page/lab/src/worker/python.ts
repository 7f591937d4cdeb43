// SPDX-License-Identifier: Apache-2.0
// Pyodide, with the copies of a student's node in it.
import type { End, Turn } from "#messages/lab";
import "./classic";
import { loadPyodide, type Lockfile, type PyodideAPI } from "pyodide";
import type { PyCallable } from "pyodide/ffi";
import { info } from "pyodide/pyodide-lock.json";
import createPyodideModule from "pyodide/pyodide.asm.mjs";
import { answerSeconds, type LabParts } from "../notices";
import { starter } from "../starter";
import copiesSource from "./copies.py";
import { TurnWatch } from "./turn_watch";

const sigint = 2;

/**
 * Starts Pyodide from the page's parts, which it would fetch. Python imports a function that polls a buffer for signals. A page on a
 * disk has no memory that another thread could write to, so `poll` takes its place. A getter in the buffer doubles the time of a test.
 */
function load({ python, library }: LabParts, poll: () => number): Promise<PyodideAPI> {
  return new Promise((resolve, reject) => {
    const instantiateStreaming = async (_response: unknown, imports: WebAssembly.Imports): Promise<unknown> => {
      imports.env._Py_CheckEmscriptenSignals_Helper = poll;
      return { module: python, instance: await WebAssembly.instantiate(python, imports).catch(reject) };
    };
    Object.assign(WebAssembly, { instantiateStreaming });
    Object.assign(globalThis, { fetch: () => Promise.resolve(new Response(library)) });
    const lockFileContents = { info, packages: {} } as Lockfile;
    loadPyodide({ indexURL: "file:///", lockFileContents, createPyodideModule, jsglobals: {} }).then(resolve, reject);
  });
}

export class Python {
  private readonly pyodide: PyodideAPI;
  private readonly classes: Record<"Copy" | "Console", () => PyCallable>;
  private readonly onLog: (text: string) => void;
  private readonly copies = new Map<number, PyCallable>();
  private lastCopy = 0;
  private watch = new TurnWatch(() => undefined);
  /** The turn that has ended Python itself. */
  private fatalTurn: Turn | null = null;

  static async start(parts: LabParts, onLog: (text: string) => void): Promise<Python> {
    let python: Python | null = null;
    python = new Python(await load(parts, () => (python?.watch.mustStop() ? sigint : 0)), onLog);
    return python;
  }

  private constructor(pyodide: PyodideAPI, onLog: (text: string) => void) {
    this.onLog = onLog;
    this.pyodide = pyodide;
    pyodide.setStdout({ write: (bytes: Uint8Array) => this.watch.addOutput(bytes) });
    pyodide.setStderr({ write: (bytes: Uint8Array) => this.watch.addLog(bytes) });
    this.write({ ...starter, "copies.py": copiesSource });
    this.classes = pyodide.pyimport("copies") as Python["classes"];
    pyodide.setInterruptBuffer(new Int32Array(1)); // switches the polling on
  }

  write(files: Record<string, string>): void {
    for (const [name, text] of Object.entries(files)) this.pyodide.FS.writeFile(name, text);
  }

  launch(kind: keyof Python["classes"] = "Copy"): number {
    this.lastCopy += 1;
    if (!this.fatalTurn) this.copies.set(this.lastCopy, this.classes[kind]());
    return this.lastCopy;
  }

  end(copy: number): void {
    if (!this.fatalTurn) this.copies.get(copy)?.destroy();
    this.copies.delete(copy);
  }

  answer(copy: number, line: string): Turn {
    if (this.fatalTurn) return this.fatalTurn;
    const watch = (this.watch = new TurnWatch(this.onLog));
    try {
      const end = JSON.parse(this.copies.get(copy)?.(line) as string) as End | null;
      return { output: watch.output, log: watch.log(), end, seconds: answerSeconds };
    } catch (error) {
      return (this.fatalTurn = fatalTurnOf(error, watch));
    } finally {
      watch.tellLog();
    }
  }
}

/** A recursion through functions in C may overflow the browser's stack. Pyodide then prints Python's stack, the innermost call first. */
function fatalTurnOf(error: unknown, watch: TurnWatch): Turn {
  const message = /call stack|recursion/.test(String(error)) ? "RecursionError: the browser's stack is full" : String(error);
  const line = Number(/File "node\.py", line (\d+)/.exec(watch.output)?.[1]);
  const spot = line ? { line, message } : null;
  return { output: "", log: `${watch.log()}${message}\n`, end: { kind: "fatal", spot }, seconds: answerSeconds };
}
