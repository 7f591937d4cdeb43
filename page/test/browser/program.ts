// SPDX-License-Identifier: Apache-2.0
// Starts the program that serves the page, and asks it as the page does.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Choice, Part, Started } from "#messages/run";
import { firstRun, longerRun, type Run } from "../../src/moment";

export function programPath(): string {
  const path = process.env.BEZANT;
  assert.ok(path, "set BEZANT to the path of the program, such as BEZANT=../build/release/bezant");
  return path;
}

/** Runs `bezant` with these words, and gives what it prints. Throws if it fails. */
export const command = (...words: string[]): string =>
  execFileSync(programPath(), words, { encoding: "utf8", stdio: "pipe", maxBuffer: Infinity });

/** The digest that the program gives for this choice, which has no actions and no files. */
export function nativeDigest({ scenario, settings }: Choice): string {
  const output = command("simulate", scenario, "--json", ...settings.flatMap((setting) => ["--set", setting]));
  return (JSON.parse(output) as { digest: string }).digest;
}

/** A new folder, which is removed when this process ends. */
export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "bezant-page-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

export class Program {
  /** Where the page is, such as "http://127.0.0.1:7390/". */
  readonly address: string;
  /** Ends the program, and waits until it has ended. */
  readonly end: () => Promise<void>;

  private constructor(address: string, end: () => Promise<void>) {
    this.address = address;
    this.end = end;
  }

  /**
   * Starts `bezant simulate --view` with these flags on a free port, or another command if the first word names one. The
   * variable BEZANT names the program.
   */
  static start(...words: string[]): Promise<Program> {
    return Program.startAt(0, ...words);
  }

  static async startAt(port: number, ...words: string[]): Promise<Program> {
    const [name, ...flags] = words.length === 0 || words[0].startsWith("-") ? ["simulate", ...words] : words;
    // Without a display the program opens no browser.
    const env = { ...process.env, DISPLAY: undefined, WAYLAND_DISPLAY: undefined };
    const child = spawn(programPath(), [name, "--view", "--view-port", `${port}`, ...flags], {
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = new Promise<void>((done) => child.once("close", () => done()));
    const end = async (): Promise<void> => {
      child.kill();
      await ended;
    };
    for await (const line of createInterface({ input: child.stdout })) {
      const address = /http:\S+/.exec(line)?.[0];
      if (address) return new Program(address, end);
    }
    throw new Error("the program ended before it printed the address of the page");
  }

  async ask<Answer>(path: string, body?: unknown): Promise<Answer> {
    const request = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(new URL(path, this.address), request);
    assert.equal(response.status, 200, path);
    return (await response.json()) as Answer;
  }

  /** The whole run with this number. Waits until the program has simulated it. */
  async run(number: number): Promise<Run> {
    const part = (run?: Run): Promise<Part> => {
      const lists = ["events", "blocks", "payments", "transfers"] as const;
      return this.ask<Part>(`api/run?run=${number}${lists.map((list) => `&${list}=${run?.[list].length ?? 0}`).join("")}`);
    };
    let run = firstRun(number, await part());
    while (!run.isOver) run = longerRun(run, await part(run));
    return run;
  }

  /** Lets the program simulate this choice. */
  async simulate(choice: Choice): Promise<Run> {
    const { run } = await this.ask<Started>("api/run", choice);
    return this.run(run);
  }
}
