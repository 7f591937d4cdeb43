// SPDX-License-Identifier: Apache-2.0
// A student works in the lab's page, in Chromium, and loses nothing. With PICTURES=FOLDER it leaves screenshots.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import type { BrowserContext, Page } from "playwright-core";
import { violationsIn } from "../axe";
import { eventually, openBrowser } from "../browser/visit";
import { address, solution, solutionWith, starter } from "./student";

const browser = await openBrowser();
after(() => browser.close());

async function openTab(context: BrowserContext): Promise<Page> {
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

function visit(title: string, steps: (page: Page) => Promise<void>, prepare?: () => void): void {
  void test(title, async (run) => {
    const context = await browser.newContext({ viewport: { width: 1366, height: 650 } });
    run.after(() => context.close());
    context.setDefaultTimeout(120_000);
    const errors: Error[] = [];
    context.on("weberror", (error) => errors.push(error.error()));
    if (prepare) await context.addInitScript(prepare);
    await steps(await openTab(context));
    assert.deepEqual(errors, []);
  });
}

const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
const sees = (page: Page, text: string): Promise<void> => page.getByText(text).filter({ visible: true }).first().waitFor();
const open = (page: Page, content: string | Buffer): Promise<void> =>
  page.setInputFiles("input[type=file]", { name: "node.py", mimeType: "text/plain", buffer: Buffer.from(content) });

async function load(page: Page, source: string): Promise<void> {
  await open(page, source);
  await eventually(async () => assert.ok((await saved(page)) === source));
}

async function typeAtTop(page: Page, text: string): Promise<void> {
  await page.getByRole("textbox", { name: "node.py" }).press("Control+Home");
  await page.keyboard.type(text);
}

async function saved(page: Page, button = "Save node.py"): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return readFileSync(await download.path(), "utf8");
}

visit("two tabs and a reload have the same work", async (page) => {
  const other = await openTab(page.context());
  await typeAtTop(page, "#one");
  await sees(other, "#one");
  await typeAtTop(other, "#two");
  await sees(page, "#two#one");
  await page.reload();
  assert.equal(await saved(page), `#two#one${starter}`);
});

visit("a tick outlasts a reload, but not the code that earned it", async (page) => {
  const hasSign = (sign: string): Promise<void> => page.locator(".lab-stages .lab-sign").first().getByText(sign).waitFor();
  await load(page, solution);
  await press(page, "Test stage 1");
  await hasSign("✓");
  await page.reload();
  await hasSign("✓");
  await typeAtTop(page, ")");
  await hasSign("1");
  await page.reload();
  await page.getByRole("button", { name: /^1 .* has passed with earlier code/ }).waitFor();
  await inspect(page, "outdated");
  await press(page, "Test stage 1");
  await hasSign("✕");
  await page.reload();
  await hasSign("1");
  assert.equal(await page.locator(".lab-stages [data-status]").count(), 0);
});

visit(
  "a tab that has missed another's change does not overwrite it",
  async (page) => {
    const other = await openTab(page.context());
    await typeAtTop(other, "#theirs");
    await eventually(async () => assert.match(await page.evaluate(() => JSON.stringify(localStorage)), /#theirs/));
    await typeAtTop(page, "#mine");
    await other.reload();
    assert.deepEqual([await saved(page), await saved(other)], [`#mine${starter}`, `#theirs${starter}`]);
    assert.deepEqual(await violationsIn(page), []);
    await press(page, "Keep this one");
    await eventually(async () => assert.match(await other.evaluate(() => JSON.stringify(localStorage)), /#mine/));
    await typeAtTop(other, "#");
    await press(other, "Take the other");
    assert.equal(await saved(other), `#mine${starter}`);
  },
  () => addEventListener("storage", (event) => event.stopImmediatePropagation()),
);

visit(
  "blocked storage is said, and leaving asks",
  async (page) => {
    await sees(page, "blocks storage");
    await typeAtTop(page, "#mine");
    const [question] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
    await question.dismiss();
    assert.equal(await saved(page), `#mine${starter}`);
  },
  () => {
    const get = (): never => {
      throw new DOMException("denied", "SecurityError");
    };
    Object.defineProperty(window, "localStorage", { get });
  },
);

visit("full storage is said, and keeps the version before", async (page) => {
  await typeAtTop(page, "#kept");
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem("filler", (localStorage.getItem("filler") ?? "") + "x".repeat(size));
      } catch {
        // A smaller piece may fit.
      }
    }
  });
  await typeAtTop(page, "#more");
  await sees(page, "storage is full");
  assert.equal(await saved(await openTab(page.context())), `#kept${starter}`);
});

visit("files open as editors save them, and replace no work unasked", async (page) => {
  await typeAtTop(page, "#mine");
  await open(page, Buffer.alloc(9));
  await sees(page, "It is not text");
  await page.keyboard.press("Escape");
  await open(page, "pass\n");
  await press(page, "Cancel");
  await open(page, "pass\n");
  assert.equal(await saved(page, "Save mine first"), `#mine${starter}`);
  await press(page, "Replace");
  const encoders: ((text: string) => Buffer)[] = [
    (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`),
    (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
    (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
    (text) => Buffer.from(text.replace("utf-8", "latin-1"), "latin1"),
  ];
  for (const [number, encode] of encoders.entries()) {
    const text = `# coding: utf-8\ngröße = ${number}\n`;
    await open(page, encode(text));
    await press(page, "Replace");
    assert.equal(await saved(page), text);
  }
});

visit("a node that Python cannot interrupt is stopped by the student, or by the page", async (page) => {
  const source = solutionWith("block_hash", "import itertools; sum(itertools.repeat(0))");
  await load(page, source);
  await press(page, "Test stage 1");
  await press(page, "Stop");
  await sees(page, "Stage 1 was stopped");
  await press(page, "Test stage 1");
  await page.locator("[data-name=endless_loop]").waitFor();
  assert.equal(await saved(page), source);
});

visit("the keyboard leads from the editor to a test, and back to the error", async (page) => {
  await typeAtTop(page, "\n\n)");
  await page.keyboard.press("Control+End");
  for (const key of ["Escape", "Tab", "Enter"]) await page.keyboard.press(key);
  await page.getByRole("button", { name: "Line 3 SyntaxError" }).press("Enter");
  await page.locator(".cm-lintRange-error").first().waitFor();
  for (const key of ["Delete", "Control+Enter"]) await page.keyboard.press(key);
  await page.getByRole("button", { name: "is not written yet" }).waitFor();
  assert.equal(await saved(page), `\n\n${starter}`);
});

visit("the log is shown after a pass and after Stop, and a stray print or a missing return has its line", async (page) => {
  const log = page.locator(".lab-log");
  await load(page, solutionWith("block_hash", "plumbing.log('<b>', 6 * 7)"));
  await press(page, "Test stage 1");
  await sees(page, "Stage 1 has passed");
  assert.match(await log.innerText(), /^(<b> 42\n)+<b> 42$/);
  for (const [line, spot] of [["print(header)", "Write plumbing.log"], ["return", "does it lack a `return`"], ["plumbing.log('here'); import time; time.sleep(99)", ""]]) {
    await open(page, solutionWith("block_hash", line));
    await press(page, "Replace");
    await press(page, "Test stage 1");
    if (spot) await page.getByRole("button", { name: new RegExp(`Line \\d+ .*${spot}`) }).waitFor();
  }
  await log.getByText("here").waitFor();
  await press(page, "Stop");
  await sees(page, "Stage 1 was stopped");
  assert.equal(await log.innerText(), "here");
});

visit("the console shows values, prints and errors, and stops a loop", async (page) => {
  const run = async (lines: string, expected: RegExp): Promise<void> => {
    await page.getByLabel("Lines of Python").fill(lines);
    await page.keyboard.press("Control+Enter");
    await page.locator(".lab-console [role=status]").getByText(expected).waitFor();
  };
  await press(page, "Console");
  await press(page, "Run");
  // The handout's example.
  await page.locator(".lab-console pre").getByText(/^'fa25\w+17a1'$/).waitFor();
  await inspect(page, "console");
  await run("x = 6\nprint('<b>', x * 7)\ndouble_hash(b'')", /^<b> 42\s.*node\.py.*NotImplementedError: double_hash$/s);
  await run("x", /NameError/);
  await run("print('again')\nwhile True: pass", /^again\sStopped after 5 s/);
});

visit("the numbers of the lines stay right when the student scrolls", async (page) => {
  await load(page, solution);
  for (const key of ["Control+End", "Control+Home", "Control+End", "Control+Home"]) {
    await page.getByRole("textbox", { name: "node.py" }).press(key);
    await sees(page, key === "Control+End" ? "plumbing.run(Node)" : "SPDX");
  }
  const numbers = await page.locator(".cm-lineNumbers .cm-gutterElement:visible").allTextContents();
  assert.deepEqual(numbers.slice(0, 3), ["1", "2", "3"]);
});

visit("the page has the licences of its libraries", async (page) => {
  const licences = await saved(page, "Licences of this page");
  for (const words of ["Mozilla Public License Version 2.0", "PYTHON SOFTWARE FOUNDATION", "Marijn Haverbeke", "libsodium", "react"])
    assert.ok(licences.includes(words), words);
});

async function inspect(page: Page, name: string): Promise<void> {
  const screens = [["light", 1366, 650], ["dark", 1440, 800], ["light", 700, 900]] as const;
  for (const [colorScheme, width, height] of screens) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.setViewportSize({ width, height });
    await page.evaluate((theme) => (document.documentElement.dataset.theme = theme), colorScheme);
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${name}-${width}.png` });
    assert.deepEqual(await violationsIn(page), [], name);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), name);
  }
}

visit("axe finds nothing on any screen", async (page) => {
  await inspect(page, "opening");
  await press(page, "Test stage 1");
  await sees(page, "Stage 1 has failed");
  await page.locator(".lab-rules [data-status=failed]").waitFor();
  await sees(page, "not yet tried");
  await inspect(page, "failed");
  await load(page, solution);
  await press(page, "5 The longest chain");
  await inspect(page, "handout");
  await press(page, "Start over");
  await inspect(page, "question");
  await press(page, "Cancel");
  await press(page, "7 Ten copies");
  await press(page, "Watch stage 7");
  await page.locator("main.stage").waitFor();
  await page.keyboard.press("End");
  await inspect(page, "nodes");
});

visit("in the picture the student lets a node pay", async (page) => {
  await load(page, solution);
  await page.getByLabel("Seed").fill("1");
  await press(page, "7 Ten copies");
  await press(page, "Watch stage 7");
  await page.locator(".participants").getByRole("button", { name: "Alice" }).first().click();
  await page.getByRole("textbox", { name: "BZT", exact: true }).fill("1.2345");
  await press(page, "Pay");
  await page.locator('main[data-run="2"]').waitFor();
  await sees(page, "1.2345 BZT");
  assert.equal(await page.innerText(".scenario"), "ten copies of your node");
});

visit("the picture runs the student's node, and tells its mistake", async (page) => {
  await load(page, solutionWith("on_mine", "1 / 0"));
  await press(page, "7 Ten copies");
  await press(page, "Watch stage 7");
  await eventually(async () => {
    await page.keyboard.press("End");
    assert.match(await page.innerText("body"), /Your node crashed/);
  });
});
