// SPDX-License-Identifier: Apache-2.0
// The wallet's WebAssembly module, which has all cryptography and all knowledge of the ledger.
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import type { Failure } from "../../protocol";
import { Simulator } from "../../worker/simulator";
import type { ModuleAnswers, ModuleName } from "../protocol";

const digits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
export const toHex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => digits[byte]).join("");
export const fromHex = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from({ length: text.length / 2 }, (_, index) => parseInt(text.slice(2 * index, 2 * index + 2), 16));
export const randomHex = (bytes: number): string => toHex(crypto.getRandomValues(new Uint8Array(bytes)));

export class Module {
  private readonly instance: Simulator;

  private constructor(instance: Simulator) {
    this.instance = instance;
  }

  /** `version` is the query in the URLs of the page's files. */
  static async start(version = ""): Promise<Module> {
    const response = await fetch(`wallet.wasm${version}`).catch(() => null);
    if (!response?.ok)
      throw new ProgramError(phrasedFailure(phrase("the wallet has not loaded"), phrase("check your network, and reload the page")));
    return new Module(await Simulator.start(await WebAssembly.compile(await response.arrayBuffer())));
  }

  /** Throws a ProgramError if the module refuses, and another error if it has stopped. */
  ask<Each extends ModuleName>(name: Each, request: object = {}): ModuleAnswers[Each] {
    return this.answer(`/${name}?now=${Date.now()}`, JSON.stringify(request)) as ModuleAnswers[Each];
  }

  takeReply(number: number, reply: Uint8Array): void {
    this.answer(`/answered?now=${Date.now()}&number=${number}`, reply);
  }

  private answer(target: string, body: string | Uint8Array): unknown {
    let reply;
    try {
      reply = this.instance.answer(target, body);
    } catch (error) {
      throw new Error(String(error).replace(/.*The simulation (stopped: )?/, ""));
    }
    const answer: unknown = JSON.parse(new TextDecoder().decode(reply.body));
    if (reply.status !== 200) throw new ProgramError(answer as Failure, reply.status);
    return answer;
  }
}
