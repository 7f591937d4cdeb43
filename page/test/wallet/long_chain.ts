// SPDX-License-Identifier: Apache-2.0
// Stands in for a node with a long chain. Its headers are real: they have their work, and follow
// the schedule `bounded`, exactly on time, so that their target stays the first. No block has a payment of a wallet.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Founder } from "./founder";
import { Front, silence, type Conduct } from "./front";

const interval = 60;
const headerBytes = 80;
const medianBlocks = 11;
/** Of a checkpoint at the genesis block: hash, work, height, target, period, six numbers of the schedule, one time. */
const firstCheckpointBytes = 32 + 32 + 3 * 4 + 6 * 8 + 1 + 4;

const sha256 = (bytes: Buffer): Buffer => createHash("sha256").update(bytes).digest();
const numberOf = (bytes: Buffer): bigint => BigInt(`0x${Buffer.from(bytes).reverse().toString("hex")}`);
const bytesOf = (number: bigint | number, size: number): Buffer => Buffer.from(number.toString(16).padStart(2 * size, "0"), "hex").reverse();
const sizeOf = (count: number): Buffer => (count < 0xfd ? Buffer.of(count) : Buffer.concat([Buffer.of(0xfd), bytesOf(count, 2)]));
const reply = (kind: number, ...fields: Buffer[]): Buffer => Buffer.concat([Buffer.of(1, kind), ...fields]);

class LongChain {
  /** The height up to which it shows its chain. */
  tip: number;
  private readonly headers: Buffer;
  private readonly parameters: Buffer;
  private readonly genesis: { hash: Buffer; work: bigint; target: Buffer; time: number };

  /** `network` is the reply of a node that has only its genesis block. */
  constructor(network: Buffer, blocks: number) {
    const first = network.subarray(-firstCheckpointBytes);
    this.parameters = network.subarray(2, -firstCheckpointBytes);
    this.genesis = { hash: first.subarray(0, 32), work: numberOf(first.subarray(32, 64)), target: first.subarray(68, 72), time: first.readUInt32LE(first.length - 4) };
    this.tip = blocks;
    this.headers = Buffer.alloc(headerBytes * blocks);
    const { target } = this.genesis;
    const limit = bytesOf(numberOf(target.subarray(0, 3)) << BigInt(8 * (target[3] - 3)), 32).reverse();
    let previous = this.genesis.hash;
    for (let height = 1; height <= blocks; height += 1) {
      const header = this.headersAfter(height - 1, 1);
      header.writeUInt32LE(1);
      header.set(previous, 4);
      header.writeUInt32LE(this.timeAt(height), 68);
      header.set(target, 72);
      for (let nonce = 1; Buffer.from((previous = sha256(sha256(header)))).reverse().compare(limit) > 0; nonce += 1) header.writeUInt32LE(nonce, 76);
    }
  }

  /** Answers as docs/spec/formats.md says. It holds a waiting request for ever. */
  readonly conduct: Conduct = (kind, _, fields) => {
    if (kind === "network") return Promise.resolve(reply(0, this.parameters, this.checkpointAt(this.tip - 1000)));
    if (kind === "payments") return Promise.resolve(reply(3, Buffer.of(0, 1)));
    if (kind === "headers") {
      const after = fields.readUInt32LE(0);
      const count = Math.min(fields[36] < 0xfd ? fields[36] : fields.readUInt16LE(37), this.tip - after);
      return Promise.resolve(reply(2, sizeOf(count), this.headersAfter(after, count)));
    }
    const hash = this.hashAt(this.tip);
    if (fields.subarray(-64, -32).equals(hash)) return silence;
    return Promise.resolve(reply(1, bytesOf(this.tip, 4), hash, this.workAt(this.tip), Buffer.of(0), bytesOf(2, 8), sizeOf(0)));
  };

  private checkpointAt(height: number): Buffer {
    const schedule = Buffer.alloc(6 * 8);
    const times = Array.from({ length: medianBlocks }, (_, back) => bytesOf(this.timeAt(height - back), 4));
    return Buffer.concat([this.hashAt(height), this.workAt(height), bytesOf(height, 4), this.genesis.target, bytesOf(0, 4), schedule, sizeOf(medianBlocks), ...times]);
  }

  private headersAfter(height: number, count: number): Buffer {
    return this.headers.subarray(headerBytes * height, headerBytes * (height + count));
  }

  private readonly timeAt = (height: number): number => this.genesis.time + height * interval;
  private readonly hashAt = (height: number): Buffer => sha256(sha256(this.headersAfter(height - 1, 1)));
  private readonly workAt = (height: number): Buffer => bytesOf(this.genesis.work * BigInt(height + 1), 32);
}

/** Serves a chain of so many blocks that ends now. Its rules and the page come from a node of a network that is old enough. */
export async function serveLongChain(blocks: number): Promise<{ front: Front; chain: LongChain; end: () => Promise<unknown> }> {
  const founder = new Founder();
  await founder.run(["network", "create", "long.toml", "--block-seconds", `${interval}`]);
  const file = join(founder.folder, "long.toml");
  const start = new Date(Date.now() - 1000 * interval * blocks).toISOString().replace(/\.\d+/, "");
  const text = readFileSync(file, "utf8").replace(/^genesis = .*/m, "").replace(/^start = .*/m, `start = ${start}`);
  writeFileSync(file, text.replace(/^hashes_per_block = .*/m, "hashes_per_block = 3"));
  await founder.serve("127.0.0.1", "--network", "long.toml");
  const network = await fetch(`${founder.server}/light`, { method: "POST", body: Buffer.concat([Buffer.of(1), Buffer.alloc(34)]) });
  const chain = new LongChain(Buffer.from(await network.arrayBuffer()), blocks);
  const front = await Front.start(founder.server);
  front.conduct = chain.conduct;
  return { front, chain, end: () => (front.end(), founder.end()) };
}
