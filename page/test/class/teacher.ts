// SPDX-License-Identifier: Apache-2.0
// Runs `bezant class`, and asks it as the wall does.
import assert from "node:assert/strict";
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Command, Wall } from "#messages/class";
import { programPath, scratchFolder } from "../browser/program";

export class Teacher {
  readonly folder = join(scratchFolder(), "class");
  /** What students open, and where the wall is. */
  address = "";
  wall = "";
  code = "";
  child!: ChildProcess;

  /** Starts the program on free ports of this host, or again on those that it had. */
  async start(host = "127.0.0.1", ...flags: string[]): Promise<this> {
    const listen = this.address ? new URL(this.address).host : `${host}:0`;
    const words = ["class", this.folder, "--listen", listen, "--view-port", this.wall ? new URL(this.wall).port : "0", ...flags];
    // Without a display the program opens no browser.
    const env = { ...process.env, DISPLAY: undefined, WAYLAND_DISPLAY: undefined };
    const child = spawn(programPath(), words, { env, stdio: ["ignore", "pipe", "inherit"] });
    this.child = child;
    for await (const line of createInterface({ input: child.stdout })) {
      const invitation = /^Students open (\S+) and type the code (\w+)/.exec(line);
      if (invitation) [, this.address, this.code] = invitation;
      const wall = /shows the network at (\S+)/.exec(line);
      if (!wall) continue;
      this.wall = wall[1];
      return this;
    }
    throw new Error("the program ended before it printed the address of the wall");
  }

  async end(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    if (this.child.exitCode !== null || this.child.signalCode !== null) return;
    this.child.kill(signal);
    await once(this.child, "exit");
  }

  async ask(command?: Command): Promise<Wall> {
    const response = await fetch(`${this.wall}api/class`, command && { method: "POST", body: JSON.stringify(command) });
    assert.equal(response.status, 200, JSON.stringify(command));
    return (await response.json()) as Wall;
  }
}

export const sleep = (milliseconds: number): Promise<void> => new Promise((done) => setTimeout(done, milliseconds));
