// SPDX-License-Identifier: Apache-2.0
// Prints the size of the lab's page, and how long each browser takes from opening it until the solution has passed all stages.
import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { address, allBrowsers, file, solution, testInPage, testInTerminal } from "./student";

const secondsSince = (start: number): string => ((performance.now() - start) / 1000).toFixed(1);

console.log(`   lab.html: ${(statSync(file).size / 1e6).toFixed(1)} MB`);
const expected = testInTerminal(solution, 1);
for (const { name, start } of allBrowsers) {
  const browser = await start();
  try {
    const opened = performance.now();
    await browser.open(address);
    assert.deepEqual(await testInPage(browser, solution, 1), expected);
    console.log(`   all stages in ${name}: ${secondsSince(opened)} s (target: 60 s)`);
  } finally {
    await browser.end();
  }
}
