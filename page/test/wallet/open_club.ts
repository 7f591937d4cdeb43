// SPDX-License-Identifier: Apache-2.0
// The devices of bench/club_years_bench.py. It opens a member's phone, the bar's and the desk in the modules that the club's node
// serves, without a browser, and prints their costs as JSON. Its arguments are the invitation, and a file with the seed phrases.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { post } from "../../src/wallet/worker/post";
import { Simulator } from "../../src/worker/simulator";

interface Turn {
  requests: { number: number; url: string; body: string; isWaiting: boolean }[];
  isChanged: boolean;
  areBooksChanged: boolean;
  isSettled: boolean;
}

/** What a browser stores (docs/spec/formats.md, "Wallet in a browser"). */
type Stored = Record<"file" | "memory" | "history" | "base" | "books", Buffer>;

const [link, wordsFile] = process.argv.slice(2);
const words = JSON.parse(readFileSync(wordsFile, "utf8")) as Record<string, string>;
const page = new URL(link).origin;
const password = "correct horse";
/** The whole history has just been made, and the till would count it all as today's. */
const laterMilliseconds = 3 * 86_400_000;
const tooEarly = 425;
const randomHex = (bytes: number): string => randomBytes(bytes).toString("hex");

/** Drives a module as the page's worker does. */
class Device {
  /** Of processor time in the module, without the password's hash. */
  seconds = 0;
  /** Of the bodies of requests and replies. */
  bytes = 0;
  private readonly open = new Map<string, { isWaiting: boolean; control: AbortController; answered: Promise<void> }>();

  constructor(private readonly module: Simulator, readonly stored: Stored) {}

  /** A module's memory never shrinks, so this is its peak. */
  get mebibytes(): number {
    return (Reflect.get(this.module, "exports") as WebAssembly.Exports & { memory: WebAssembly.Memory }).memory.buffer.byteLength / 2 ** 20;
  }

  /** Gives no bytes if it is too early. */
  private answer(name: string, body: string | Uint8Array, parameters = ""): Buffer {
    const before = process.cpuUsage();
    const reply = this.module.answer(`/${name}?now=${Date.now() + laterMilliseconds}${parameters}`, body);
    const { user, system } = process.cpuUsage(before);
    if (name !== "restore" && name !== "seed") this.seconds += (user + system) / 1e6;
    if (reply.status === tooEarly) return Buffer.of();
    return reply.status === 200 ? Buffer.from(reply.body) : assert.fail(`${name}: ${Buffer.from(reply.body).toString()}`);
  }

  ask<Answer>(name: string, request: object = {}): Answer {
    return JSON.parse(this.answer(name, JSON.stringify(request)).toString() || "null") as Answer;
  }

  save(): void {
    let rest = this.answer("save", JSON.stringify({ base: this.stored.base.toString("hex") }));
    for (const name of ["file", "memory", "history", "base"] as const) {
      const part = rest.subarray(4, 4 + rest.readUInt32LE());
      if (name !== "history" || part.length > 0) this.stored[name] = part;
      rest = rest.subarray(4 + part.length);
    }
  }

  load(): void {
    const { file, memory, history, books } = this.stored;
    this.answer("load", Buffer.concat([file, memory, history, books].flatMap((part) => [Buffer.from(Uint32Array.of(part.length).buffer), part])));
  }

  private send(request: Turn["requests"][number]): void {
    const [{ url, number, isWaiting }, control] = [request, new AbortController()];
    this.open.get(url)?.control.abort();
    this.bytes += request.body.length / 2;
    const answered = post(request, control).then((reply) => {
      if (this.open.get(url)?.control !== control) return;
      this.open.delete(url);
      if (typeof reply === "string") return void this.ask("failed", { number, why: reply });
      this.bytes += reply.length;
      this.answer("answered", reply, `&number=${number}`);
    });
    this.open.set(url, { isWaiting, control, answered });
  }

  /** Takes turns until the wallet and its books are up to date, and `attempt` gives a value. */
  async until<Value>(attempt: () => Value | null): Promise<Value> {
    for (;;) {
      const turn = this.ask<Turn>("turn", { link });
      if (turn.isChanged) this.save();
      if (turn.areBooksChanged) this.stored.books = this.answer("saveBooks", "{}");
      for (const request of turn.requests) this.send(request);
      const { state, club } = this.ask<{ state: string; club: { dues: unknown[] | null } | null }>("view", { entries: 30, page });
      const isReading = [...this.open.values()].some(({ isWaiting }) => !isWaiting);
      const value = turn.isSettled && state === "up_to_date" && club?.dues && !isReading ? attempt() : null;
      if (value) return value;
      const pause = isReading ? [] : [new Promise((done) => setTimeout(done, 1000))];
      await Promise.race([...pause, ...Array.from(this.open.values(), ({ answered }) => answered)]);
    }
  }

  close(): void {
    for (const { control } of this.open.values()) control.abort();
    this.open.clear();
  }
}

/** Waits until the device shows the club. The desk gives the order for a top-up. */
async function show(device: Device, isDesk: boolean): Promise<object> {
  if (!isDesk) return device.until(() => ({}));
  const seed = device.ask<string>("seed", { password });
  const { members } = await device.until(() => device.ask<{ members: { id: string }[] } | null>("desk", { invitation: link, page, seed, entries: 30 }));
  return { kind: "topUp", key: randomHex(16), members: [members[0].id], amount: "10", seed };
}

/** Gives the seconds from the treasurer's question until the payment is final. */
async function topUp(desk: Device, order: object): Promise<number> {
  const before = desk.seconds;
  const step = (isAgreed: boolean): Promise<{ isDone: boolean }> => desk.until(() => desk.ask<{ isDone: boolean } | null>("deskStep", { ...order, isAgreed }));
  await step(false);
  await step(true);
  desk.save();
  assert.ok((await step(false)).isDone);
  return desk.seconds - before;
}

const figures: Record<string, number> = {};
const codeOf = async (name: string): Promise<WebAssembly.Module> => WebAssembly.compile(await (await fetch(`${page}/${name}.wasm`)).arrayBuffer());
const [wallet, desk] = [await codeOf("wallet"), await codeOf("desk")];
for (const [name, owner, code] of [["member", "mia", wallet], ["bar", "bar", wallet], ["desk", "ada", desk]] as const) {
  const none = Buffer.of();
  const first = new Device(await Simulator.start(code), { file: none, memory: none, history: none, base: none, books: none });
  const reply = Buffer.from(await post(first.ask("link", { link }))).toString("hex");
  first.ask("restore", { link, reply, words: words[owner], password, salt: randomHex(16), nonce: randomHex(24), isDesk: code === desk });
  await show(first, code === desk);
  first.close();
  if (name === "member") figures["member, first scan, MB"] = first.bytes / 1e6;
  else Object.assign(figures, { [`${name}, first opening, s`]: first.seconds, [`${name}, first opening, MiB`]: first.mebibytes });

  const later = new Device(await Simulator.start(code), first.stored);
  later.load();
  const order = await show(later, code === desk);
  figures[`${name}, later opening, s`] = later.seconds;
  if (name === "desk") figures["desk, top-up, s"] = await topUp(later, order);
  // A password or a card's PIN needs its memory beside the whole history.
  later.ask("seed", { password });
  if (name !== "member") figures[`${name}, later with a password, MiB`] = later.mebibytes;
  later.close();
}
console.log(JSON.stringify(figures));
