// SPDX-License-Identifier: Apache-2.0
// A club of several machines, each with a signing key and a server of wallets, on plain http.
import assert from "node:assert/strict";
import { appendFileSync, cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { scratchFolder } from "../browser/program";
import { eventually, openBrowser } from "../browser/visit";
import { freePort } from "../free_port";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize } from "./phone";

const hosts = join(scratchFolder(), "hosts");

export class Machine extends Founder {
  readonly name: string;
  flags: string[] = [];
  private readonly backup = scratchFolder();

  constructor(name: string) {
    super();
    this.name = name;
    // Nodes try each other's names, and must ask no real DNS for them.
    appendFileSync(hosts, `127.0.0.1 ${name}.test\n`);
    Object.assign(this.place.env, { LD_PRELOAD: "libnss_wrapper.so", NSS_WRAPPER_HOSTS: hosts });
  }

  /** Browsers treat 127.0.0.1 as they treat TLS, so each machine has a name. */
  get url(): string {
    return `http://${this.name}.test:${this.port}`;
  }

  readonly begin = (): Promise<void> =>
    this.serve("127.0.0.1", "--network", "chess-club.toml", "--data", "data", "--sign", "own.key", "--no-advertise", "--wallets-url", this.url, ...this.flags);

  readonly at = (...words: string[]): Promise<string> => this.run([...words, "--data", "data"]);
  readonly ask = async <Answer>(method: string): Promise<Answer> => JSON.parse(await this.at("rpc", "--wait", "60", method)) as Answer;
  readonly kill = (): Promise<unknown> => (this.signal("SIGKILL"), this.end());

  /** The node must be frozen or off for these two. */
  readonly backUp = (): void => cpSync(this.folder, this.backup, { recursive: true });
  putBack(): void {
    rmSync(this.folder, { recursive: true });
    cpSync(this.backup, this.folder, { recursive: true });
  }
}

/** Makes a network that the first machines sign, and whose money the first has. The caller starts the nodes. */
export async function machinesOf(context: TestContext, names: string[], signers = names.length): Promise<Machine[]> {
  const machines = names.map((name) => new Machine(name));
  context.after(() => Promise.all(machines.map((each) => each.kill())));
  const keys = await Promise.all(machines.map(async (each) => (await each.run(["signers", "key", "own.key"])).trim()));
  const [first] = machines;
  const naming = keys.slice(0, signers).flatMap((key) => ["--signer", key]);
  await first.run(["network", "create", "chess-club.toml", "--owner", "ada.bzw=1000", "--password-file", "password", ...naming]);
  first.flags.push("--wallet", "ada.bzw");
  for (const each of machines) [each.port, each.peerPort] = [await freePort(), await freePort()];
  for (const each of machines) {
    if (each !== first) cpSync(join(first.folder, "chess-club.toml"), join(each.folder, "chess-club.toml"));
    each.flags.push(...machines.filter((other) => other !== each).flatMap(({ peerPort }) => ["--connect", `127.0.0.1:${peerPort}`]));
  }
  return machines;
}

/** Gives a machine's invitation once it names all these machines. */
export function wholeInvitation(machine: Machine, all: Machine[]): Promise<string> {
  return eventually(async () => {
    const { invitation } = await machine.ask<{ invitation: string }>("getinvitation");
    assert.ok(all.every(({ name }) => invitation.includes(`${name}.test`)), invitation);
    return invitation;
  });
}

/** Gives a function that makes phones, which reach only the machines. */
export async function phonesOf(context: TestContext): Promise<(name: string) => Promise<ChromiumPhone>> {
  const browser = await openBrowser("MAP *.test 127.0.0.1, MAP * ~NOTFOUND");
  context.after(() => browser.close());
  return async (name) => ChromiumPhone.inTab(await browser.newContext(phoneSize), name);
}
