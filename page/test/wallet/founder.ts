// SPDX-License-Identifier: Apache-2.0
// The founder of a network, who uses the terminal: the commands of docs/light.md.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { programPath, scratchFolder } from "../browser/program";
import { freePort } from "../free_port";

const password = ["--password-file", "password"];
const hashRate = ["--hash-rate", "1000"];

export class Founder {
  readonly folder = scratchFolder();
  /** The URL of the node's server of wallets, and the link that the node has printed. */
  server = "";
  invitation = "";
  /** The link that it has printed for the treasurer. */
  desk = "";
  log = "";
  /** The node's folder, for `call`. */
  data = "data";
  /** All output of all its nodes. */
  printed = "";
  /** The port for wallets; without one, each start takes a free one. */
  port?: number;
  /** The port for peers; without one, the node accepts none. */
  peerPort?: number;
  /** Sends the node's process a signal. */
  signal: (name: NodeJS.Signals) => unknown = () => undefined;
  end = (): Promise<unknown> => Promise.resolve();
  readonly place: { cwd: string; env: NodeJS.ProcessEnv } = { cwd: this.folder, env: { PATH: process.env.PATH, HOME: this.folder } };

  constructor() {
    writeFileSync(join(this.folder, "password"), "the founder's password\n");
  }

  /** Makes a network with a block every second, and starts its node, which serves wallets at this address of this host. */
  static async start(host: string, ...flags: string[]): Promise<Founder> {
    const founder = new Founder();
    await founder.run(["network", "create", "chess-club.toml", "--owner", "ada.bzw=1000", "--block-seconds", "1", ...hashRate, ...password]);
    await founder.serve(host, "--wallet", "ada.bzw", "--mine", "1", ...hashRate, ...flags);
    return founder;
  }

  /** Makes a network whose blocks ada.key signs. */
  async createSigned(): Promise<void> {
    await this.run(["network", "create", "chess-club.toml", "--owner", "ada.bzw=1000", "--signer", "ada.key", ...password]);
  }

  /** Starts a signed network for `payEach`. With 250 coins, the founder need not wait for her change. */
  async serveForMany(): Promise<void> {
    await this.createSigned();
    await this.serve("127.0.0.1", "--wallet", "ada.bzw", "--sign", "ada.key", "--data", "data");
    await this.run(["rpc", "--data", "data", "--wait", "20", "walletpassphrase", "the founder's password", "36000"]);
    const coins: Record<string, number> = {};
    for (let count = 0; count < 250; count += 1) coins[(await this.call("getnewaddress")) as string] = 3;
    await this.call("sendmany", "", coins);
    await this.payEach([], 0);
  }

  /** Calls a method of that node, far quicker than `run`. */
  async call(method: string, ...params: unknown[]): Promise<unknown> {
    const [address, cookie] = ["rpc.address", ".cookie"].map((name) => readFileSync(join(this.folder, this.data, name), "utf8").trim());
    const headers = { authorization: `Basic ${btoa(cookie)}`, "content-type": "application/json" };
    const reply = await fetch(`http://${address}/`, { method: "POST", headers, body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }) });
    const { result, error } = (await reply.json()) as { result: unknown; error?: unknown };
    assert.ok(!error, JSON.stringify(error));
    return result;
  }

  /** Pays up to 250 addresses, each in a payment of its own, and waits for the blocks. */
  async payEach(addresses: string[], amount: number): Promise<void> {
    for (const address of addresses) await this.call("sendtoaddress", address, amount);
    while (((await this.call("getrawmempool")) as string[]).length > 0) await new Promise((done) => setTimeout(done, 10));
  }

  /** Forces a handover, and gives the new invitation. */
  async force(...flags: string[]): Promise<string> {
    const [epoch] = /(?<=accept )\w{32}/.exec(await this.run(["signers", "force", "--yes", ...flags])) ?? [];
    assert.ok(epoch);
    return `${this.invitation}&epoch=${epoch}`;
  }

  async serve(host: string, ...flags: string[]): Promise<void> {
    const address = `${host}:${this.port ?? (await freePort())}`;
    const ports = [...(this.peerPort ? ["--listen", `127.0.0.1:${this.peerPort}`] : ["--no-listen"]), "--rpc-listen", "127.0.0.1:0"];
    await this.launch(["node", ...flags, "--index", "--serve-wallets", address, ...ports], address);
  }

  /** Runs `bezant club` with these words, on ports of this machine that stay the same. */
  async runClub(words: string[], host = "127.0.0.1", ...flags: string[]): Promise<void> {
    const [address, peers] = [`${host}:${(this.port ??= await freePort())}`, `127.0.0.1:${(this.peerPort ??= await freePort())}`];
    await this.launch([...words, ...password, "--", "--serve-wallets", address, "--listen", peers, "--rpc-listen", "127.0.0.1:0", ...flags], address);
  }

  private async launch(words: string[], address: string): Promise<void> {
    const node = spawn("setpriv", ["--pdeathsig", "TERM", resolve(programPath()), ...words], { ...this.place, stdio: ["ignore", "pipe", "pipe"] });
    this.log = "";
    for (const output of [node.stderr, node.stdout]) output.on("data", (text: Buffer) => (this.printed += text.toString()));
    node.stderr.on("data", (text: Buffer) => (this.log += text.toString()));
    const ended = once(node, "close");
    this.end = () => (node.kill(), ended);
    this.signal = (name) => node.kill(name);
    this.server = `http://${address}`;
    this.invitation = await new Promise((found, failed) => {
      createInterface({ input: node.stdout }).on("line", (line) =>
        /https?:\S+#network=\S+/.exec(line)?.forEach((link) => (link.includes("wallet=desk") ? (this.desk = link) : found(link))),
      );
      void ended.then(() => failed(new Error(`the node has ended\n${this.log}`)));
    });
  }

  /** Runs `bezant`, and gives what it prints. Rejects if it fails. */
  async run(words: string[], input = ""): Promise<string> {
    const running = promisify(execFile)(resolve(programPath()), words, this.place);
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  /** Pays a link that has an amount, or an address and an amount. */
  async pay(...payee: string[]): Promise<void> {
    await this.run(["wallet", "send", ...payee, ...password]);
  }

  /** Gives a new address of a wallet file. */
  async address(file = "ada.bzw"): Promise<string> {
    const [address] = /\w+1\w{59}/.exec(await this.run(["wallet", "address", file])) ?? [];
    assert.ok(address);
    return address;
  }

  /** Restores words in the terminal, and gives what `wallet balance` prints. */
  async balanceOfWords(words: string): Promise<string> {
    await this.run(["wallet", "restore", "mia.bzw", "--server", this.invitation, ...password], `${words}\n`);
    return this.run(["wallet", "balance", "--wallet", "mia.bzw"]);
  }
}
