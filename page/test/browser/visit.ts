// SPDX-License-Identifier: Apache-2.0
// Lets a visitor use the page in Chromium. Whatever the visitor does, the page must not fail, and must ask nobody but the
// server that it came from. With BEZANT_SITE=1 the page is the static site, and the program only says what it must show.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { chromium, type Browser, type BrowserContextOptions, type Page } from "playwright-core";
import type { SentFile } from "#messages/run";
import { readAddress } from "../../src/address";
import type { Run } from "../../src/moment";
import { Program } from "./program";
import { serveSite, type Site } from "./site";

const patience = 60_000;

export const isSite = process.env.BEZANT_SITE === "1";

/** No other machine can be reached, not even by what the browser does of its own accord. */
const offline = "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1";

export const openBrowser = (hostRules = offline): Promise<Browser> =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    // Chromium has no sandbox for root.
    chromiumSandbox: process.getuid?.() !== 0,
    args: [`--host-resolver-rules=${hostRules}`],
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
  /** Where the page is: at the program, or in a site. */
  address: string;
  /** What must not happen. */
  problems: string[] = [];

  private readonly dropped = new Map<string, SentFile>();

  constructor(page: Page, program: Program, address = program.address) {
    this.page = page;
    this.program = program;
    this.address = address;
    page.setDefaultTimeout(patience);
    page.on("pageerror", (error) => this.problems.push(`error: ${error.message}`));
    page.on("console", (message) => {
      if (["error", "warning"].includes(message.type())) this.problems.push(`console: ${message.text()}`);
    });
    page.on("request", (request) => {
      const url = request.url();
      if (!/^(data|blob):/.test(url) && !url.startsWith(this.address)) this.problems.push(`request to ${url}`);
    });
  }

  /** Forgets the problems that contain this text, because the test has caused them. */
  forget(text: string): void {
    this.problems = this.problems.filter((problem) => !problem.includes(text));
  }

  /** Opens what a fragment such as "#view=chain" shows, and waits until a run is there. */
  async open(fragment = this.address === this.program.address ? "" : "#view=network"): Promise<void> {
    await this.page.goto(this.address + fragment);
    await this.page.getByRole("slider", { name: "Time", includeHidden: true }).waitFor({ state: "attached" });
  }

  async press(name: string | RegExp): Promise<void> {
    await this.page.getByRole("button", { name, exact: true }).click();
  }

  /** Chooses a participant in the table. */
  async choose(name: string): Promise<void> {
    await this.page.locator(".participants").getByRole("button", { name }).click();
    await this.page.getByRole("heading", { name, exact: true }).waitFor();
  }

  /** Drops files on the page, as a file manager does. */
  async drop(contents: Record<string, string | Buffer>): Promise<void> {
    const files = Object.entries(contents).map(([name, content]) => ({ name, base64: Buffer.from(content).toString("base64") }));
    for (const file of files) this.dropped.set(file.name, file);
    const isTaken = await this.page.evaluate((sent) => {
      const dataTransfer = new DataTransfer();
      for (const { name, base64 } of sent) {
        dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], name));
      }
      const events = ["dragenter", "dragover", "drop"].map((type) => new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
      return events.every((event) => !document.body.dispatchEvent(event));
    }, files);
    assert.ok(isTaken, "the page leaves the files to the browser");
  }

  /** Presses a button that saves a file. Gives the file's name, and the path where it lies. */
  async save(button: string): Promise<{ name: string; path: string }> {
    const [download] = await Promise.all([
      this.page.waitForEvent("download"),
      this.page.getByRole("button", { name: button, exact: true }).first().click(),
    ]);
    return { name: download.suggestedFilename(), path: await download.path() };
  }

  /** The page's number of the run that is shown. */
  async number(): Promise<number> {
    return Number(await this.page.getByRole("main").getAttribute("data-run"));
  }

  /** The digest that the page shows for its run. Waits until the run is over. */
  async digest(): Promise<string | null> {
    await this.press("Figures");
    return this.page.locator("code[title]").first().getAttribute("title");
  }

  /** A site asks no program. So the program simulates what the address says, which must give the same run. */
  private async twin(): Promise<Run> {
    const { choice } = readAddress(await this.page.evaluate(() => location.hash));
    assert.ok(choice);
    return this.program.simulate({ ...choice, files: Array.from(this.dropped.values()) });
  }

  /** The run that is shown, as the program knows it. Waits until it is over, and the page has all of it. */
  async run(): Promise<Run> {
    const run = await (this.address === this.program.address ? this.program.run(await this.number()) : this.twin());
    const line = this.page.getByRole("slider", { name: "Time", includeHidden: true });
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
    return Number(await this.page.getByRole("slider", { name: "Time", includeHidden: true }).getAttribute("aria-valuenow"));
  }

  /** Clicks the time line where this moment is. */
  async seek(at: number): Promise<void> {
    const line = this.page.getByRole("slider", { name: "Time", includeHidden: true });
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
  let site: Promise<Site> | null = null;
  let browser: Promise<Browser> | null = null;
  after(async () => {
    await (await browser)?.close();
    await (await program)?.end();
  });
  return (title, steps, options) =>
    void test(title, { skip: isSite && flags[0] === "up" && "a site has no real nodes" }, async () => {
      program ??= Program.start(...flags);
      if (isSite) site ??= serveSite();
      browser ??= openBrowser();
      const context = await (await browser).newContext({ viewport: { width: 1280, height: 800 }, ...options });
      try {
        const visitor = new Visitor(await context.newPage(), await program, (await site)?.address);
        await steps(visitor);
        assert.deepEqual(visitor.problems, []);
      } finally {
        await context.close();
      }
    });
}
