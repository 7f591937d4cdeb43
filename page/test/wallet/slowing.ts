// SPDX-License-Identifier: Apache-2.0
// Slows a whole browser. Chromium's own throttling leaves workers alone, so this stops and continues all its processes in turn.
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { Browser } from "playwright-core";

const runMilliseconds = 4;

const script = `
  const { group, factor, run, ended } = require("node:worker_threads").workerData;
  while (Atomics.wait(ended, 0, 0, run) === "timed-out") {
    process.kill(-group, "SIGSTOP");
    Atomics.wait(ended, 0, 0, run * (factor - 1));
    process.kill(-group, "SIGCONT");
  }`;

const processesOf = async (browser: Browser): Promise<{ type: string; id: number; cpuTime: number }[]> =>
  (await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo")).processInfo;

/** Gives the seconds of processor time that the browser's pages and their workers take for the work. Other load changes them little. */
export async function pageSecondsOf(browser: Browser, work: () => Promise<unknown>): Promise<number> {
  const before = new Map((await processesOf(browser)).map(({ id, cpuTime }) => [id, cpuTime]));
  await work();
  const pages = (await processesOf(browser)).filter(({ type }) => type === "renderer");
  return pages.reduce((sum, { id, cpuTime }) => sum + cpuTime - (before.get(id) ?? 0), 0);
}

/** Lets the browser run only one part in `factor` of the time while the work lasts. Playwright gives it a process group of its own. */
export async function slowed<Value>(browser: Browser, factor: number, work: () => Promise<Value>): Promise<Value> {
  const group = (await processesOf(browser)).find(({ type }) => type === "browser")?.id;
  if (!group) throw new Error("Chromium does not name its process");
  const ended = new Int32Array(new SharedArrayBuffer(4));
  const thread = new Worker(script, { eval: true, workerData: { group, factor, run: runMilliseconds, ended } });
  await once(thread, "online");
  try {
    return await work();
  } finally {
    Atomics.store(ended, 0, 1);
    await once(thread, "exit");
  }
}
