// SPDX-License-Identifier: Apache-2.0
// A student with the lab's page, in any of the three browsers, and with the terminal.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { command, programPath, scratchFolder } from "../browser/program";
import { openBrowser } from "../browser/visit";
import { type Browser, browsers } from "../site/browsers";

export const solution = readFileSync("../lab/solutions/node.py", "utf8");
export const starter = readFileSync("../lab/python/node.py", "utf8");

const folder = scratchFolder();
export const file = join(folder, "lab.html");
export const address = pathToFileURL(file).href;
command("lab", "init", folder);
command("lab", "site", file);

/** The solution with these lines at the start of a function's body. */
export function solutionWith(name: string, ...lines: string[]): string {
  const head = new RegExp(`^( *)def ${name}\\(.*\n`, "m");
  assert.match(solution, head);
  return solution.replace(head, (found, indent: string) => found + lines.map((line) => `${indent}    ${line}\n`).join(""));
}

async function startChromium(): Promise<Browser> {
  const browser = await openBrowser();
  const page = await browser.newPage();
  const [requests, errors]: string[][] = [[], []];
  page.on("request", (request) => requests.push(request.url()));
  page.on("pageerror", (error) => errors.push(String(error)));
  return {
    requests,
    errors,
    open: async (url) => void (await page.goto(url)),
    evaluate: (steps, ...values) => page.evaluate(`(${steps.toString()})(...${JSON.stringify(values)})`),
    resize: (width, height) => page.setViewportSize({ width, height }),
    screenshot: async (path) => void (await page.screenshot({ path })),
    end: () => browser.close(),
  };
}

export const allBrowsers = [{ name: "Chromium", start: startChromium }, ...browsers];

/** Of a stage that passed, its summary. Otherwise the name of the mistake, what happened, and the history. */
export type Verdict = string | [name: string, what: string, history: string];

export function testInTerminal(source: string, seed: number): Verdict[] {
  writeFileSync(join(folder, "node.py"), source);
  const words = ["lab", "test", "--json", "--seed", String(seed), "--", "python3", "node.py"];
  const { stdout } = spawnSync(programPath(), words, { cwd: folder, encoding: "utf8", env: { PATH: process.env.PATH } });
  const { stages } = JSON.parse(stdout) as {
    stages: { status: string; summary: string; failure?: { name: string; what: string; history: string[] } }[];
  };
  return stages
    .filter(({ status }) => status !== "not_run")
    .map(({ summary, failure }) => (failure ? [failure.name, failure.what.replace(/`([\w.]+)`/g, "$1"), failure.history.join("\n")] : summary));
}

/** Waits until the page has such an element with this text in it, and clicks it. */
export async function click(browser: Browser, selector: string, text = ""): Promise<void> {
  const attempt = async (query: string, words: string): Promise<boolean> => {
    const found = Array.from(document.querySelectorAll<HTMLElement>(query)).find((each) => each.textContent.includes(words));
    found?.click();
    await new Promise((done) => setTimeout(done, found ? 0 : 200));
    return found !== undefined;
  };
  for (let count = 0; !(await browser.evaluate(attempt, selector, text)); count += 1) assert.ok(count < 3000, `no ${selector} ${text}`);
}

/** Runs in the page: opens this node.py, and types the seed. */
async function enter(source: string, seed: number): Promise<void> {
  const [chooser, field] = ["input[type=file]", ".lab-actions input"].map((query) => document.querySelector<HTMLInputElement>(query)!);
  Reflect.set(HTMLInputElement.prototype, "value", String(seed), field);
  field.dispatchEvent(new Event("input", { bubbles: true }));
  Object.defineProperty(chooser, "files", { value: [new File([source], "node.py")], configurable: true });
  chooser.dispatchEvent(new Event("change", { bubbles: true }));
  do {
    await new Promise((done) => setTimeout(done, 50));
    document.querySelector<HTMLElement>("dialog[open] form button:nth-child(2)")?.click();
  } while (localStorage.getItem("bezant-lab-node.py") !== source);
}

/** Runs in the page: reads the result of each stage that has one. */
async function readVerdicts(): Promise<Verdict[]> {
  const text = (query: string): string => document.querySelector(query)?.textContent ?? "";
  const verdicts: Verdict[] = [];
  for (const stage of document.querySelectorAll<HTMLElement>(".lab-stages [data-status]")) {
    stage.click();
    await new Promise((done) => setTimeout(done));
    const name = document.querySelector<HTMLElement>(".mistake")?.dataset.name;
    verdicts.push(name ? [name, text(".mistake-what"), text(".mistake-history")] : text(".lab-summary") || text(".lab-results"));
  }
  return verdicts;
}

export async function testInPage(browser: Browser, source: string, seed: number): Promise<Verdict[]> {
  await click(browser, "button", "Handout");
  await browser.evaluate(enter, source, seed);
  await click(browser, "button", "Test all");
  await click(browser, ".lab-actions", "Test stage");
  return browser.evaluate(readVerdicts);
}
