// SPDX-License-Identifier: Apache-2.0
// Joins a phone's module to a WebSocket, a clock and a storage. It needs no page, so it runs in Node too.
import type { Advance, Introduction, KeptClass, Opening, Output, PhoneAction, PhoneView } from "#messages/class";
import type { Failure } from "#messages/run";
import type { Simulator } from "../worker/simulator";
import { randomHex, Visits, type Storage, type Visit } from "./phone/visits";

const stepMilliseconds = 100;
const retryMilliseconds = 1000;
/** The teacher's program speaks each second. A socket that is silent for this long is dead, whatever the browser thinks. */
const silenceMilliseconds = 6000;

export class Device {
  readonly visits: Visits;
  /** The class that the phone is in, or would join. */
  visit: Visit;
  /** Why the module has ended, if it has. */
  failure: Error | null = null;
  private readonly module: Simulator;
  private readonly address: string;
  private readonly timer: ReturnType<typeof setInterval>;
  private blocks: string[] = [];
  private socket: WebSocket | null = null;
  private isWanted = false;
  /** Nothing is kept of a class before it has given a seat, so a wrong code changes nothing. */
  private isAdmitted = false;
  private steppedAt = performance.now();
  private heardAt = -Infinity;

  /** `address` is that of the WebSocket, without a query. `code` is that of a class, or empty for the last one. */
  constructor(module: Simulator, address: string, storage: Storage, code = "") {
    this.module = module;
    this.address = address;
    this.visits = new Visits(storage);
    this.visit = this.visits.find(code);
    this.open();
    this.timer = setInterval(() => this.step(), stepMilliseconds);
  }

  /** Joins with what the student has typed, or else goes back to the class of `visit`. */
  join(typed?: { code: string; name: string; seed?: string }): void {
    this.hangUp();
    if (typed) {
      this.visit = { ...this.visits.find(typed.code), ...typed };
      this.open();
    }
    this.call("/introduce", { code: this.visit.code, name: this.visit.name, isTyped: typed !== undefined });
    this.isWanted = true;
    this.dial();
  }

  /** Gives the reason if the phone cannot do it. */
  act(action: PhoneAction): Failure | null {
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

  /** Makes a new phone in the module, with the key and the blocks of `visit`. */
  private open(): void {
    const { code, seed, id, genesis, isMining } = this.visit;
    this.isAdmitted = false;
    this.blocks = this.visits.blocksOf(code);
    this.call("/open", { seed, random: parseInt(randomHex(6), 16), kept: { id, genesis, isMining, blocks: this.blocks } });
  }

  private dial(): void {
    const socket = new WebSocket(`${this.address}?code=${encodeURIComponent(this.visit.code)}`);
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
    this.call("/lose", "{}");
  }

  private step(): void {
    const now = performance.now();
    const milliseconds = Math.floor(now - this.steppedAt);
    this.steppedAt += milliseconds;
    this.call("/advance", { milliseconds: Math.min(milliseconds, silenceMilliseconds) });
    if (now - this.heardAt > silenceMilliseconds) this.hangUp();
    if (this.isWanted && !this.socket && now - this.heardAt > retryMilliseconds) this.dial();
  }

  private call(target: string, request: Opening | Introduction | Advance | PhoneAction | string): Failure | null {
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

  private keep({ blocks, ...kept }: KeptClass): void {
    const isOther = kept.id !== this.visit.id || kept.genesis !== this.visit.genesis;
    const isSame = this.isAdmitted && !isOther && blocks.length === 0 && kept.isMining === this.visit.isMining;
    this.isAdmitted ||= this.view().isConnected;
    if (isSame || !this.isAdmitted) return;
    this.visit = { ...this.visit, ...kept };
    this.blocks = isOther ? blocks : this.blocks.concat(blocks);
    this.visits.keep(this.visit, this.blocks);
  }

  private carryOut({ frames, isDenied, kept }: Output): void {
    if (this.socket || this.isAdmitted) this.keep(kept);
    if (this.socket?.readyState === WebSocket.OPEN) for (const frame of frames) this.socket.send(frame);
    if (!isDenied) return;
    this.isWanted = false;
    this.hangUp();
  }
}
