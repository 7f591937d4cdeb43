// SPDX-License-Identifier: Apache-2.0
// Page and terminal give the same verdicts for a seed. With PICTURES=FOLDER each browser leaves screenshots.
import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import type { Browser } from "../site/browsers";
import { address, allBrowsers, click, solution, solutionWith, starter, testInPage, testInTerminal } from "./student";

const seed = 4711;
const hashing = (...lines: string[]): string => solutionWith("block_hash", ...lines);

/** The page must point at the line that ends with "# here". */
type WrongNode = [title: string, mistake: string | null, source: string];

/** These depend on the browser's engine. */
const everywhere: WrongNode[] = [
  ["an exception", "crashed", hashing("bytes.fromhex('<b>')  # here")],
  ["an endless loop", "endless_loop", hashing("while True: pass  # here")],
  ["a recursion", "crashed", hashing("block_hash(header)  # here")],
  ["a recursion through C", "crashed", hashing("sorted([header], key=block_hash)  # here")],
];

const inChromium: WrongNode[] = [
  ["the starter", "not_written", starter],
  ["a syntax error", "crashed", hashing("if header  # here")],
  ["an exception in the plumbing", "crashed", hashing("plumbing.encode_header({})  # here")],
  ["a stray print", "not_json", hashing("print('<i>größe</i>')")],
  ["prints without end", "not_json", hashing("while True: print('again')")],
  ["blank lines without end", "flood", hashing("while True: print()")],
  ["an exit", "exited", hashing("exit()  # here")],
  ["an exit with a code", "crashed", hashing("import os; os._exit(3)  # here")],
  ["no call of run", "exited", solution.replace("plumbing.run(Node)", "pass")],
  ["a loop that catches everything", "endless_loop", hashing("while True:", "    try: plumbing.log(header)", "    except: pass")],
  ["a wrong hash", "wrong_block_hash", hashing("header['nonce'] ^= 1")],
  ["no check of signatures", null, solutionWith("on_payment", "ed25519.verify = lambda *_: True")],
  ["no blocks", "valid_block_refused", solutionWith("on_block", "return {}")],
];

/** A right node that fails if two copies share the globals of a module. */
const withGlobals = solutionWith("on_status", "import __main__, plumbing as again", "assert again.last is __main__.last is self").replace(
  "plumbing.run(Node)",
  `def make(*given):
        global last
        last = plumbing.last = Node(*given)
        return last
    plumbing.run(make)`,
);

for (const { name, start } of allBrowsers) {
  void describe(name, () => {
    let started: Browser | undefined;
    after(() => started?.end());
    const opened = async (): Promise<Browser> => {
      if (started) return started;
      started = await start();
      await started.open(address);
      await started.resize(1366, 650);
      return started;
    };
    const photograph = async (title: string): Promise<void> => {
      if (process.env.PICTURES) await started?.screenshot(`${process.env.PICTURES}/${name}-${title.replaceAll(" ", "-")}.png`);
    };

    void test(`${name}: a solution with global variables passes, and its ten nodes are shown`, async () => {
      const browser = await opened();
      const verdicts = await testInPage(browser, withGlobals, seed);
      assert.equal(verdicts.filter((verdict) => typeof verdict === "string").length, 8, String(verdicts));
      assert.deepEqual(verdicts, testInTerminal(withGlobals, seed));
      await photograph("passed");
      await click(browser, "button", "Watch your ten nodes");
      await click(browser, ".scenario", "ten copies of your node");
      await photograph("nodes");
      await click(browser, "button", "Back to your code");
      assert.deepEqual([...browser.errors, ...browser.requests.filter((url) => url !== address && !/^(data|blob):/.test(url))], []);
      await browser.open(address);
      assert.equal(await browser.evaluate(() => localStorage.getItem("bezant-lab-node.py")), withGlobals);
    });

    for (const [title, mistake, source] of name === "Chromium" ? [...everywhere, ...inChromium] : everywhere) {
      void test(`${name}: ${title}`, async () => {
        const browser = await opened();
        const [verdicts, expected] = [await testInPage(browser, source, seed), testInTerminal(source, seed)];
        await photograph(title);
        const last = verdicts.at(-1);
        assert.ok(Array.isArray(last), String(last));
        assert.equal(last[0], mistake ?? last[0]);
        // After an overflow of the browser's stack, the page cannot shorten the history.
        if (title.endsWith("through C")) assert.equal(last[0], expected.at(-1)?.[0]);
        else assert.deepEqual(verdicts, expected);
        const line = source.split("\n").findIndex((text) => text.endsWith("# here")) + 1;
        const spot = await browser.evaluate(() => document.querySelector(".mistake-spot b")?.textContent);
        if (line > 0) assert.equal(spot, `Line ${line}`);
      });
    }
  });
}
