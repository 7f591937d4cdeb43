// SPDX-License-Identifier: Apache-2.0
// One instance of the simulator, of a student's phone or of a wallet, as WebAssembly. It needs neither a page nor a worker, so it runs
// in Node too.
import type { Failure } from "#messages/run";
import { ProgramError, type Reply } from "../channel/channel";
import { phrase, phrasedFailure } from "../language/phrase";

/** Pointers come as signed numbers. Each call may grow the memory, which detaches all views of it. */
interface Exports {
  memory: WebAssembly.Memory;
  _initialize(): void;
  request_buffer(bytes: number): number;
  answer(targetBytes: number): number;
  reply_data(): number;
  reply_bytes(): number;
  reply_type(): number;
  advance(): number;
}

/** Answers the requests of a module that asks its script, as the lab's does (src/wasm/lab_host.cpp). */
type Host = (request: string) => string;

/** Values of errno in WASI preview 1. */
const errno = { success: 0, badDescriptor: 8, notImplemented: 52 };
const exitCodeWithoutMemory = 100;
const outputCharactersMax = 2000;

export const noMemory = phrasedFailure(
  phrase("The simulation ran out of memory. A run may use 2 GB, or less if the device has less."),
  phrase("Choose fewer participants or a shorter run."),
);

const stopped = (error: string): Failure =>
  phrasedFailure(
    phrase("The simulation stopped: {error}", { error }),
    phrase("This is a bug in Bezant. Please report it with the address of this page. Other runs still work."),
  );

/** Holds at most one run. All methods throw a ProgramError if the module ends; the instance is useless after that. */
export class Simulator {
  private exports!: Exports;
  /** The end of what the module has printed, such as the message of a failed CHECK. */
  private output = "";

  /** Makes an instance at once. Outside a worker, older browsers allow only `start`. */
  static of(module: WebAssembly.Module, host?: Host): Simulator {
    const made = new Simulator();
    try {
      return made.begin(new WebAssembly.Instance(module, { ...made.importsOf(module), env: host ? made.callsTo(host) : {} }));
    } catch (error) {
      throw error instanceof RangeError ? new ProgramError(noMemory) : made.errorOf(error);
    }
  }

  static async start(module: WebAssembly.Module): Promise<Simulator> {
    const made = new Simulator();
    return made.begin(await WebAssembly.instantiate(module, made.importsOf(module)));
  }

  private begin(instance: WebAssembly.Instance): this {
    this.exports = instance.exports as unknown as Exports;
    this.guarded(() => this.exports._initialize());
    return this;
  }

  /** Answers a request. The target starts with a slash. */
  answer(target: string, body: string | Uint8Array = ""): Reply {
    const { exports } = this;
    const [head, rest] = [target, body].map((part) => (typeof part === "string" ? new TextEncoder().encode(part) : part));
    return this.guarded(() => {
      const request = this.bytesAt(exports.request_buffer(head.length + rest.length));
      request.set(head);
      request.set(rest, head.length);
      const status = exports.answer(head.length);
      const reply = this.bytesAt(exports.reply_data(), exports.reply_bytes()).slice();
      const type = this.bytesAt(exports.reply_type());
      return { status, type: new TextDecoder().decode(type.subarray(0, type.indexOf(0))), body: reply.buffer };
    });
  }

  /** Simulates for about so long, and returns whether the run goes on. */
  advance(milliseconds: number): boolean {
    const end = performance.now() + milliseconds;
    return this.guarded(() => {
      while (this.exports.advance() !== 0) if (performance.now() >= end) return true;
      return false;
    });
  }

  private importsOf(module: WebAssembly.Module): WebAssembly.Imports {
    const known: Record<string, ((...values: number[]) => number) | undefined> = {
      fd_write: (_descriptor, pieces, count, written) => this.write(pieces, count, written),
      fd_prestat_get: () => errno.badDescriptor,
      environ_sizes_get: (count, bytes) => {
        for (const pointer of [count, bytes]) this.wordsAt(pointer).setUint32(0, 0, true);
        return errno.success;
      },
      // Expat salts its hash tables with these bytes. No result depends on them.
      random_get: (pointer, length) => {
        crypto.getRandomValues(this.bytesAt(pointer, length));
        return errno.success;
      },
      proc_exit: (code) => {
        throw code === exitCodeWithoutMemory ? new ProgramError(noMemory) : new Error(`exit code ${code}`);
      },
    };
    const imports: WebAssembly.ModuleImports = {};
    for (const { name } of WebAssembly.Module.imports(module)) imports[name] = known[name] ?? (() => errno.notImplemented);
    return { wasi_snapshot_preview1: imports };
  }

  private callsTo(host: Host): WebAssembly.ModuleImports {
    let answer = new Uint8Array();
    return {
      host_request: (pointer: number, length: number) => {
        answer = new TextEncoder().encode(host(new TextDecoder().decode(this.bytesAt(pointer, length))));
        return answer.length;
      },
      host_answer: (pointer: number) => this.bytesAt(pointer).set(answer),
    };
  }

  /** Each piece is a pointer and a length. */
  private write(pieces: number, count: number, written: number): number {
    const words = this.wordsAt(pieces);
    let total = 0;
    for (let index = 0; index < count; index += 1) {
      const piece = this.bytesAt(words.getUint32(8 * index, true), words.getUint32(8 * index + 4, true));
      this.output = (this.output + new TextDecoder().decode(piece)).slice(-outputCharactersMax);
      total += piece.length;
    }
    this.wordsAt(written).setUint32(0, total, true);
    return errno.success;
  }

  private guarded<Value>(call: () => Value): Value {
    try {
      return call();
    } catch (error) {
      throw this.errorOf(error);
    }
  }

  private errorOf(error: unknown): ProgramError {
    return error instanceof ProgramError ? error : new ProgramError(stopped(this.output.trim() || String(error)));
  }

  private bytesAt(pointer: number, length?: number): Uint8Array<ArrayBuffer> {
    return new Uint8Array(this.exports.memory.buffer, pointer >>> 0, length);
  }

  private wordsAt(pointer: number): DataView {
    return new DataView(this.exports.memory.buffer, pointer >>> 0);
  }
}
