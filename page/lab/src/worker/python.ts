// SPDX-License-Identifier: Apache-2.0
// Pyodide, with the copies of a student's node in it.
import "./classic";
import { loadPyodide, type Lockfile, type PyodideAPI } from "pyodide";
import type { PyCallable, PyProxy } from "pyodide/ffi";
import { info } from "pyodide/pyodide-lock.json";
import createPyodideModule from "pyodide/pyodide.asm.mjs";
import { answerSeconds, type End, type LabParts, type Turn } from "../protocol";
import { starter } from "../starter";
import copiesSource from "./copies.py";
import { TurnWatch } from "./turn_watch";

const sigint = 2;

export class Python {
  private readonly pyodide: PyodideAPI;
  private readonly newCopy: () => PyCallable;
  private readonly copies = new Map<number, PyCallable>();
  private lastCopy = 0;
  private watch = new TurnWatch();
  /** The turn that has ended Python itself. */
  private fatalTurn: Turn | null = null;

  static async start({ python, library }: LabParts): Promise<Python> {
    // Pyodide would only log that this browser cannot compile it, and then wait for ever.
    if (!WebAssembly.validate(python)) throw new Error("its WebAssembly is too old");
    // Pyodide fetches these two files, and no others.
    const fileAt = (address: URL): Response =>
      String(address).endsWith(".wasm") ? new Response(python, { headers: { "Content-Type": "application/wasm" } }) : new Response(library);
    Object.assign(globalThis, { fetch: (address: URL) => Promise.resolve(fileAt(address)) });
    const lockFileContents = { info, packages: {} } as Lockfile;
    return new Python(await loadPyodide({ indexURL: "file:///", lockFileContents, createPyodideModule, jsglobals: {} }));
  }

  private constructor(pyodide: PyodideAPI) {
    this.pyodide = pyodide;
    pyodide.setStdout({ write: (bytes: Uint8Array) => this.watch.addOutput(bytes) });
    pyodide.setStderr({ write: (bytes: Uint8Array) => this.watch.addLog(bytes) });
    this.write({ ...starter, "copies.py": copiesSource });
    this.newCopy = (pyodide.pyimport("copies") as PyProxy).Copy as () => PyCallable;
    // Python polls this buffer for signals. A page on a disk has no memory that another thread could write to, so a getter answers.
    const signals = Object.defineProperty({}, 0, { get: () => (this.watch.mustStop() ? sigint : 0), set: () => undefined });
    pyodide.setInterruptBuffer(signals as Int32Array);
  }

  write(files: Record<string, string>): void {
    for (const [name, text] of Object.entries(files)) this.pyodide.FS.writeFile(name, text);
  }

  launch(): number {
    this.lastCopy += 1;
    if (!this.fatalTurn) this.copies.set(this.lastCopy, this.newCopy());
    return this.lastCopy;
  }

  end(copy: number): void {
    if (!this.fatalTurn) this.copies.get(copy)?.destroy();
    this.copies.delete(copy);
  }

  answer(copy: number, line: string): Turn {
    if (this.fatalTurn) return this.fatalTurn;
    const watch = (this.watch = new TurnWatch());
    try {
      const end = JSON.parse(this.copies.get(copy)?.(line) as string) as End | null;
      return { output: watch.output, log: watch.log(), end, seconds: answerSeconds };
    } catch (error) {
      return (this.fatalTurn = fatalTurnOf(error, watch));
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
