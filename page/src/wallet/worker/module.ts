// SPDX-License-Identifier: Apache-2.0
// The wallet's WebAssembly module, which has all cryptography and all knowledge of the ledger.
import type { Failure } from "#messages/run";
import type { Context } from "#messages/wallet";
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import { noMemory, Simulator } from "../../worker/simulator";
import type { ModuleAnswer, ModuleName, ModuleRequest } from "../requests";

const digits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
export const toHex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => digits[byte]).join("");
export function fromHex(text: string): Uint8Array<ArrayBuffer> {
  const digitAt = (index: number): number => (text.charCodeAt(index) & 15) + 9 * (text.charCodeAt(index) >> 6);
  return new Uint8Array(text.length / 2).map((_, index) => 16 * digitAt(2 * index) + digitAt(2 * index + 1));
}
export const randomHex = (bytes: number): string => toHex(crypto.getRandomValues(new Uint8Array(bytes)));

/** The files of a wallet (docs/spec/formats.md, "Wallet in a browser"). */
export interface WalletFiles {
  file: Uint8Array;
  memory: Uint8Array;
  /** The checksum of the base that `memory` needs, in hexadecimal. */
  base?: string;
  /** The bytes of that base. */
  history?: Uint8Array;
}

/** Puts its length before each part. */
function joined(parts: Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + 4 + part.length, 0));
  let at = 0;
  for (const part of parts) {
    new DataView(all.buffer).setUint32(at, part.length, true);
    all.set(part, at + 4);
    at += 4 + part.length;
  }
  return all;
}

/** Each part gets a buffer of its own, because IndexedDB stores the whole buffer of a view. */
function partsOf(all: ArrayBuffer): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (let at = 0; at < all.byteLength; at += 4 + parts[parts.length - 1].length)
    parts.push(new Uint8Array(all.slice(at + 4, at + 4 + new DataView(all).getUint32(at, true))));
  return parts;
}

/** The module refuses with this status what it can answer only after more replies of its servers. */
export const isTooEarly = (error: unknown): boolean => error instanceof ProgramError && error.status === 425;

export class Module {
  private readonly code: WebAssembly.Module;
  private readonly instance: Simulator;
  /** Why it has stopped. Its memory may then hold half a payment, so it is never called again. */
  private trap: Error | undefined;

  private constructor(code: WebAssembly.Module, instance: Simulator) {
    [this.code, this.instance] = [code, instance];
  }

  /** `version` is the query in the URLs of the page's files. The desk's module can do all that the wallet's can. */
  static async start(version = "", name: "wallet" | "desk" = "wallet"): Promise<Module> {
    const response = await fetch(`${name}.wasm${version}`).catch(() => null);
    if (!response?.ok)
      throw new ProgramError(phrasedFailure(phrase("the wallet has not loaded"), phrase("check your network, and reload the page")));
    const code = await WebAssembly.compile(await response.arrayBuffer());
    return new Module(code, await Simulator.start(code));
  }

  /** Starts a second module, because each holds one wallet. */
  async another(): Promise<Module> {
    return new Module(this.code, await Simulator.start(this.code));
  }

  /** Throws a ProgramError if the module refuses, and another error if it has stopped. Each later call throws that same error. */
  ask<Each extends ModuleName>(name: Each, request: ModuleRequest<Each>): ModuleAnswer<Each> {
    return JSON.parse(new TextDecoder().decode(this.answer(name, JSON.stringify(request)))) as ModuleAnswer<Each>;
  }

  takeReply(number: number, reply: Uint8Array): void {
    this.answer("answered", reply, `&number=${number}`);
  }

  /** Closes the open wallet, and opens that of the files, if there are any. `books` are its club's, as `saveBooks` gave them. */
  load(files?: WalletFiles, books?: Uint8Array): void {
    this.answer("load", joined(files ? [files.file, files.memory, files.history, books].map((part) => part ?? new Uint8Array()) : []));
  }

  saveBooks(): Uint8Array {
    return new Uint8Array(this.answer("saveBooks", "{}"));
  }

  /** The result has no `history` if it needs none, or that of `storedBase`. */
  save(storedBase?: string): WalletFiles {
    const [file, memory, history, base] = partsOf(this.answer("save", JSON.stringify({ base: storedBase } satisfies Partial<Context>)));
    return { file, memory, base: base.length > 0 ? toHex(base) : undefined, history: history.length > 0 ? history : undefined };
  }

  private answer(name: string, body: string | Uint8Array, parameters = ""): ArrayBuffer {
    if (this.trap) throw this.trap;
    let reply;
    try {
      reply = this.instance.answer(`/${name}?now=${Date.now()}${parameters}`, body);
    } catch (error) {
      const failure = error instanceof ProgramError ? error.failure : undefined;
      const cause = failure === noMemory ? "out of memory" : failure?.phrases?.[0].values.error;
      this.trap = new Error(typeof cause === "string" ? cause : String(error));
      throw this.trap;
    }
    if (reply.status !== 200) throw new ProgramError(JSON.parse(new TextDecoder().decode(reply.body)) as Failure, reply.status);
    return reply.body;
  }
}
