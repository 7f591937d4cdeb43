// SPDX-License-Identifier: Apache-2.0
// Runs `bezant class --rooms`, and Caddy with the Caddyfile of deploy/ in front of it. Both listen only on 127.0.0.1.
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Command, Wall } from "#messages/class";
import type { OwnClass } from "../../src/class/rooms/own_classes";
import { programPath, scratchFolder } from "../browser/program";
import { eventually } from "../browser/visit";
import { freePort } from "../free_port";

async function stop(child: ChildProcess | undefined, signal: NodeJS.Signals): Promise<void> {
  if (child?.exitCode !== null || child.signalCode !== null) return;
  child.kill(signal);
  await once(child, "exit");
}

export class School {
  readonly folder = join(scratchFolder(), "rooms");
  /** Of the program itself. */
  address = "";
  /** What the program has written to its standard error. */
  log = "";
  server?: ChildProcess;
  proxy?: ChildProcess;

  /** Starts the program on a free port, or again on the one that it had. */
  async start(): Promise<this> {
    const listen = this.address ? new URL(this.address).host : "127.0.0.1:0";
    const server = spawn(programPath(), ["class", "--rooms", this.folder, "--listen", listen], { stdio: ["ignore", "pipe", "pipe"] });
    this.server = server;
    server.stderr.on("data", (text: Buffer) => (this.log += text.toString()));
    for await (const line of createInterface({ input: server.stdout })) {
      this.address = /listens at (\S+),/.exec(line)?.[1] ?? this.address;
      if (line.includes("listens at")) return this;
    }
    throw new Error(`the program ended before it listened: ${this.log}`);
  }

  /** Starts Caddy, with a certificate of its own making. Gives its address. */
  async startProxy(): Promise<string> {
    const [folder, port] = [scratchFolder(), await freePort()];
    const local = "{\n admin off\n local_certs\n skip_install_trust\n auto_https disable_redirects\n default_bind 127.0.0.1\n}\n";
    const site = readFileSync("../deploy/caddy/Caddyfile", "utf8").replace(/^class\.example\.org/m, `127.0.0.1:${port}`).replace("127.0.0.1:7391", new URL(this.address).host);
    writeFileSync(join(folder, "Caddyfile"), local + site);
    const env = { PATH: process.env.PATH, HOME: folder };
    const proxy = spawn("caddy", ["run", "--config", "Caddyfile"], { cwd: folder, env, stdio: ["ignore", "ignore", "pipe"] });
    this.proxy = proxy;
    await once(proxy, "spawn");
    let said = "";
    proxy.stderr.on("data", (text: Buffer) => (said = said.length < 100_000 ? said + text.toString() : said));
    await eventually(async () => {
      assert.match(said, /certificate obtained successfully/);
      const socket = connect(port, "127.0.0.1");
      await once(socket, "connect");
      socket.destroy();
    });
    return `https://127.0.0.1:${port}/`;
  }

  readonly kill = (): Promise<void> => stop(this.server, "SIGKILL");

  readonly end = async (): Promise<void> => {
    await Promise.all([stop(this.server, "SIGTERM"), stop(this.proxy, "SIGKILL")]);
  };

  password = (): string => readFileSync(join(this.folder, "password"), "utf8").trim();

  /** The processes of the classes that run. */
  workers(): number[] {
    const { pid = NaN } = this.server ?? {};
    return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean).map(Number);
  }

  request(path: string, authorization: string, body?: unknown): Promise<Response> {
    return fetch(this.address + path, { headers: { authorization }, ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }) });
  }

  tryToMake = (password = this.password()): Promise<Response> => this.request("api/rooms", `Basic ${Buffer.from(`teacher:${password}`).toString("base64")}`, {});

  async make(): Promise<OwnClass> {
    const response = await this.tryToMake();
    assert.equal(response.status, 200);
    return (await response.json()) as OwnClass;
  }

  /** Asks as the wall of this class does. */
  async ask({ secret }: OwnClass, command?: Command): Promise<Wall> {
    const response = await this.request("wall/api/class", `Bearer ${secret}`, command);
    const answer = await response.text();
    assert.equal(response.status, 200, answer);
    return JSON.parse(answer) as Wall;
  }
}
