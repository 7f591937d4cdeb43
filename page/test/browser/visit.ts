// SPDX-License-Identifier: Apache-2.0
// Lets a visitor use the page in Chromium. Whatever the visitor does, the page must not fail, and must ask nobody but the
// program that serves it.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { chromium, type Browser, type BrowserContextOptions, type Page } from "playwright-core";
import type { Run } from "../../src/moment";
import { Program } from "./program";

const patience = 60_000;

/** No other machine can be reached, not even by what the browser does of its own accord. */
const offline = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1";

export const openBrowser = (): Promise<Browser> =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    // Chromium has no sandbox for root.
    chromiumSandbox: process.getuid?.() !== 0,
    args: [offline],
  });

/** Tries again until nothing is thrown, or the last error after a minute. */
export async function eventually<Value>(attempt: () => Promise<Value>): Promise<Value> {
  const start = Date.now();
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() - start > patience) throw error;
      await new Promise((done) => setTimeout(done, 30));
    }
  }
}

export class Visitor {
  readonly page: Page;
  readonly program: Program;
  /** What must not happen. */
  problems: string[] = [];

  constructor(page: Page, program: Program) {
    this.page = page;
    this.program = program;
    page.setDefaultTimeout(patience);
    page.on("pageerror", (error) => this.problems.push(`error: ${error.message}`));
    page.on("console", (message) => {
      if (["error", "warning"].includes(message.type())) this.problems.push(`console: ${message.text()}`);
    });
    page.on("request", (request) => {
      const url = request.url();
      if (!/^(data|blob):/.test(url) && !url.startsWith(program.address)) this.problems.push(`request to ${url}`);
    });
  }

  /** Forgets the problems that contain this text, because the test has caused them. */
  forget(text: string): void {
    this.problems = this.problems.filter((problem) => !problem.includes(text));
  }

  /** Opens what a fragment such as "#view=chain" shows, and waits until a run is there. */
  async open(fragment = ""): Promise<void> {
    await this.page.goto(this.program.address + fragment);
    await this.page.getByRole("slider", { name: "Time" }).waitFor();
  }

  async press(name: string | RegExp): Promise<void> {
    await this.page.getByRole("button", { name, exact: true }).click();
  }

  /** Chooses a participant in the table. */
  async choose(name: string): Promise<void> {
    await this.page.locator(".participants").getByRole("button", { name }).click();
    await this.page.getByRole("heading", { name, exact: true }).waitFor();
  }

  /** The program's number of the run that is shown. */
  async number(): Promise<number> {
    const report = await this.page.getByRole("link", { name: "Report" }).getAttribute("href");
    return Number(report?.split("run=")[1]);
  }

  /** The run that is shown, as the program knows it. Waits until it is over, and the page has all of it. */
  async run(): Promise<Run> {
    const run = await this.program.run(await this.number());
    const line = this.page.getByRole("slider", { name: "Time" });
    await eventually(async () => assert.equal(await line.getAttribute("aria-valuemax"), `${run.now}`));
    return run;
  }

  /** Does something that begins another run, and waits until that is shown. */
  async begin(steps: () => Promise<void>): Promise<void> {
    const before = await this.number();
    await steps();
    await eventually(async () => assert.notEqual(await this.number(), before));
  }

  /** The moment that is shown, in seconds. */
  async time(): Promise<number> {
    return Number(await this.page.getByRole("slider", { name: "Time" }).getAttribute("aria-valuenow"));
  }

  /** Clicks the time line where this moment is. */
  async seek(at: number): Promise<void> {
    const line = this.page.getByRole("slider", { name: "Time" });
    const box = await line.boundingBox();
    assert.ok(box);
    await line.click({ position: { x: (box.width * at) / Number(await line.getAttribute("aria-valuemax")), y: 30 } });
  }

  /** Goes to the end of the run, as soon as the program has simulated all of it. */
  async goToEnd(): Promise<Run> {
    const run = await this.run();
    await eventually(async () => {
      await this.page.keyboard.press("End");
      assert.equal(await this.time(), Number(run.now.toFixed(2)));
    });
    return run;
  }
}

/** Gives the function that defines a test with a page of its own. All share a program with these flags, and a browser. */
export function visits(
  ...flags: string[]
): (title: string, steps: (visitor: Visitor) => Promise<void>, options?: BrowserContextOptions) => void {
  let program: Promise<Program> | null = null;
  let browser: Promise<Browser> | null = null;
  after(async () => {
    await (await browser)?.close();
    await (await program)?.end();
  });
  return (title, steps, options) =>
    void test(title, async () => {
      program ??= Program.start(...flags);
      browser ??= openBrowser();
      const context = await (await browser).newContext({ viewport: { width: 1280, height: 800 }, ...options });
      try {
        const visitor = new Visitor(await context.newPage(), await program);
        await steps(visitor);
        assert.deepEqual(visitor.problems, []);
      } finally {
        await context.close();
      }
    });
}
