// SPDX-License-Identifier: Apache-2.0
// Open phones without a browser, on a signed network. They send what idle wallets send (docs/spec/formats.md, "Light wallets"), and check nothing.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { Agent, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

const kinds = { status: 1, headers: 2, payments: 3, refusal: 5, news: 7 };
const [nameBytes, headerBytes] = [36, 80];
/** Of a status without payments, handovers and evidence. */
const statusBytes = 82;
const nothingWaits = createHash("sha256").digest();

const bytes = (...values: number[]): Buffer => Buffer.from(values);
const size = (count: number): Buffer => (count < 253 ? bytes(count) : bytes(253, count % 256, count >> 8));
const ownerList = (count: number): Buffer => Buffer.concat([size(count), randomBytes(32 * count)]);

function placeAfter(block: Buffer): Buffer {
  const place = Buffer.alloc(8);
  place.writeUInt32LE(block.readUInt32LE() + 1);
  return place;
}

export class Crowd {
  /** How often a phone has caught up with the chain, and how often one was refused. */
  rounds = 0;
  refusals = 0;
  private readonly server: string;
  private readonly genesis: Buffer;
  private readonly agent = new Agent({ keepAlive: true, maxFreeSockets: Infinity });
  private readonly phones: Promise<void>[];
  private isOver = false;

  /** Every other phone expects a payment, and so asks for news in one reply. They open within a second. */
  constructor(server: string, genesisHash: string, count: number) {
    [this.server, this.genesis] = [server, Buffer.from(genesisHash, "hex").reverse()];
    this.phones = Array.from({ length: count }, async (_, number) => {
      await sleep((1000 * number) / count);
      await this.follow(`10.0.${number >> 8}.${number % 256}`, number % 2 === 0).catch((error: unknown) => assert.ok(this.isOver, error as Error));
    });
  }

  async end(): Promise<void> {
    this.isOver = true;
    this.agent.destroy();
    await Promise.all(this.phones);
  }

  /** Gives the reply from its kind on. Each phone has an address of its own, as a proxy on the node's machine tells it. */
  private ask(phone: string, kind: number, ...fields: Buffer[]): Promise<Buffer> {
    const options = { method: "POST", agent: this.agent, localAddress: "127.0.0.1", headers: { "X-Forwarded-For": phone } };
    return new Promise<Buffer>((done, failed) => {
      assert.ok(!this.isOver);
      request(`${this.server}/light`, options, (reply) => done(buffer(reply)))
        .on("error", failed)
        .end(Buffer.concat([bytes(1), this.genesis, bytes(kind), ...fields]));
    }).then((reply) => reply.subarray(1));
  }

  private async follow(phone: string, expectsNews: boolean): Promise<void> {
    const [watched, scanned] = [ownerList(140), ownerList(420)];
    const first = Buffer.concat([Buffer.alloc(4), this.genesis]);
    let [tip, certificate]: Buffer[] = [first, Buffer.alloc(0)];
    for (;;) {
      const rest = sleep(1000);
      const status = [size(2), tip, first, watched, bytes(1), tip.subarray(4), nothingWaits, this.genesis, size(certificate.length > 0 ? 1 : 0), certificate];
      const reply = await (expectsNews && tip !== first ? this.ask(phone, kinds.news, scanned, ...status) : this.ask(phone, kinds.status, ...status));
      const newTip = reply.subarray(-statusBytes).subarray(0, nameBytes);
      if (reply[0] === kinds.refusal) {
        this.refusals += 1;
      } else if (reply[0] === kinds.news) {
        [tip, certificate] = [newTip, reply.subarray(5 + reply[3] * headerBytes, -statusBytes)];
        this.rounds += 1;
      } else if (!newTip.equals(tip)) {
        const headers = await this.ask(phone, kinds.headers, tip, size(newTip.readUInt32LE() - tip.readUInt32LE()));
        const payments = await this.ask(phone, kinds.payments, placeAfter(tip), newTip, scanned);
        const isAnswered = headers[0] === kinds.headers && payments[0] === kinds.payments;
        if (isAnswered) [tip, certificate] = [newTip, headers.subarray((headers[1] < 253 ? 2 : 4) + (newTip.readUInt32LE() - tip.readUInt32LE()) * headerBytes)];
        this[isAnswered ? "rounds" : "refusals"] += 1;
      }
      await rest;
    }
  }
}
