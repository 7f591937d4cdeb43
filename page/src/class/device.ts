// SPDX-License-Identifier: Apache-2.0
// Joins a phone's module to a WebSocket, a clock and a storage. It needs no page, so it runs in Node too.
import type { Failure } from "../protocol";
import type { Simulator } from "../worker/simulator";
import type { Action, KeptClass, Output, PhoneView } from "./protocol";

/** Texts by name that outlive the page. */
export interface Storage {
  get(name: string): string | null;
  set(name: string, text: string): void;
}

/** What the student has joined with. */
interface Visit {
  code: string;
  name: string;
}

const stepMilliseconds = 100;
const retryMilliseconds = 1000;
/** The teacher's program speaks each second. A socket that is silent for this long is dead, whatever the browser thinks. */
const silenceMilliseconds = 6000;

const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, "0")).join("");

export class Device {
  private readonly module: Simulator;
  private readonly address: string;
  private readonly storage: Storage;
  private readonly timer: ReturnType<typeof setInterval>;
  private kept: KeptClass;
  private socket: WebSocket | null = null;
  private isWanted = false;
  private steppedAt = performance.now();
  private heardAt = -Infinity;
  /** Why the module has ended, if it has. */
  failure: Error | null = null;

  /** `address` is that of the WebSocket. The secret key is made here, and goes only into the storage and the module. */
  constructor(module: Simulator, address: string, storage: Storage) {
    this.module = module;
    this.address = address;
    this.storage = storage;
    const seed = storage.get("seed") ?? randomHex(32);
    storage.set("seed", seed);
    const [id, genesis, blocks, isMining] = ["id", "genesis", "blocks", "isMining"].map((name) => storage.get(name) ?? "");
    this.kept = { id, genesis, blocks: blocks.split(" "), isMining: isMining === "true" };
    this.call("/open", { seed, random: parseInt(randomHex(6), 16), kept: this.kept });
    this.timer = setInterval(() => this.step(), stepMilliseconds);
  }

  /** The last one that the student has typed. */
  visit(): Visit {
    return { code: this.storage.get("code") ?? "", name: this.storage.get("name") ?? "" };
  }

  /** Joins with what the student has typed, or else goes back to the class of the last visit. */
  join(typed?: Visit): void {
    if (typed) this.storage.set("code", typed.code);
    if (typed) this.storage.set("name", typed.name);
    this.hangUp();
    this.call("/introduce", { ...(typed ?? this.visit()), isTyped: typed !== undefined });
    this.isWanted = true;
    this.dial();
  }

  /** Gives the reason if the phone cannot do it. */
  act(action: Action): Failure | null {
    return this.call("/act", action);
  }

  view(): PhoneView {
    return JSON.parse(new TextDecoder().decode(this.module.answer("/view").body)) as PhoneView;
  }

  end(): void {
    clearInterval(this.timer);
    this.isWanted = false;
    this.hangUp();
  }

  private dial(): void {
    const socket = new WebSocket(this.address);
    this.socket = socket;
    this.heardAt = performance.now();
    socket.onmessage = ({ data }: MessageEvent<string>) => {
      this.heardAt = performance.now();
      this.call("/receive", data);
      // A hidden page gets messages, but hardly any timers.
      if (this.heardAt - this.steppedAt > 2 * stepMilliseconds) this.step();
    };
    socket.onclose = socket.onerror = () => this.hangUp();
  }

  private hangUp(): void {
    const { socket } = this;
    if (!socket) return;
    this.socket = socket.onmessage = socket.onclose = socket.onerror = null;
    socket.close();
    this.call("/lose", {});
  }

  private step(): void {
    const now = performance.now();
    const milliseconds = Math.floor(now - this.steppedAt);
    this.steppedAt += milliseconds;
    this.call("/advance", { milliseconds: Math.min(milliseconds, silenceMilliseconds) });
    if (now - this.heardAt > silenceMilliseconds) this.hangUp();
    if (this.isWanted && !this.socket && now - this.heardAt > retryMilliseconds) this.dial();
  }

  private call(target: string, request: object | string): Failure | null {
    if (this.failure) return null;
    try {
      const { status, body } = this.module.answer(target, typeof request === "string" ? request : JSON.stringify(request));
      const answer: unknown = JSON.parse(new TextDecoder().decode(body));
      if (status !== 200) return answer as Failure;
      this.carryOut(answer as Output);
    } catch (error) {
      this.failure = error instanceof Error ? error : new Error(String(error));
      this.end();
    }
    return null;
  }

  private carryOut({ frames, isDenied, kept }: Output): void {
    const isOther = kept.id !== this.kept.id || kept.genesis !== this.kept.genesis;
    if (isOther || kept.blocks.length > 0 || kept.isMining !== this.kept.isMining) {
      this.kept = { ...kept, blocks: isOther ? kept.blocks : this.kept.blocks.concat(kept.blocks) };
      this.storage.set("id", kept.id);
      this.storage.set("isMining", `${kept.isMining}`);
      this.storage.set("genesis", kept.genesis);
      this.storage.set("blocks", this.kept.blocks.join(" "));
    }
    if (this.socket?.readyState === WebSocket.OPEN) for (const frame of frames) this.socket.send(frame);
    if (!isDenied) return;
    this.isWanted = false;
    this.hangUp();
  }
}
