// SPDX-License-Identifier: Apache-2.0
// Measures the site in Chromium and Firefox: when the classroom plays, and what the scenario "hundred" costs. Needs Linux.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { notePlaying, playingSince } from "../browser/playing";
import { nativeDigest } from "../browser/program";
import { serveSite, writeSite } from "../browser/site";
import { openBrowser } from "../browser/visit";
import { Firefox } from "./firefox";

interface Tab {
  open(address: string): Promise<unknown>;
  evaluate<Value extends string | number>(steps: () => Promise<Value>): Promise<Value>;
}

/** Seconds of the processor that a process has used, and its children that have ended. See proc_pid_stat(5). */
function statusOf(id: string): { parent: string; seconds: number; childrenSeconds: number } | null {
  try {
    const fields = readFileSync(`/proc/${id}/stat`, "utf8").replace(/^.*\) /s, "").split(" ");
    const seconds = (first: number): number => (Number(fields[first]) + Number(fields[first + 1])) / 100;
    return { parent: fields[1], seconds: seconds(11), childrenSeconds: seconds(13) };
  } catch {
    return null;
  }
}

/** Seconds of the processor that each process below this one has used. */
function secondsOfBrowser(): Map<string, number> {
  const all = readdirSync("/proc").map((id) => ({ id, ...(/^\d+$/.test(id) ? statusOf(id) : null) }));
  const own = new Map([[`${process.pid}`, 0]]);
  for (const [parent] of own) for (const child of all) if (child.parent === parent) own.set(child.id, child.seconds ?? 0);
  return own;
}

/** Runs in the page. Lets the site's own worker simulate without recording, as `bezant simulate` does. */
async function digestOfHundred(): Promise<string> {
  const [script, packed] = await Promise.all(["worker.js", "bezant.wasm.gz"].map(async (part) => (await fetch(part)).blob()));
  const bytes = await new Response(packed.stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  const worker = new Worker(URL.createObjectURL(script));
  worker.postMessage({ module: await WebAssembly.compile(bytes) });
  worker.postMessage({ target: "/api/digest", body: '{"scenario":"hundred","settings":[],"actions":[]}' });
  const { data } = await new Promise<MessageEvent<{ body: ArrayBuffer }>>((done) => (worker.onmessage = done));
  return new TextDecoder().decode(data.body);
}

const site = await serveSite();
const file = pathToFileURL(writeSite("bezant.html")).href;
const ofChildren = (): number => statusOf("self")?.childrenSeconds ?? NaN;
const beforeNative = ofChildren();
const digest = nativeDigest({ scenario: "hundred", settings: [], actions: [] });
const native = ofChildren() - beforeNative;
console.log(`native: hundred takes ${native.toFixed(1)} s of the processor`);

async function measure(name: string, tab: Tab): Promise<void> {
  for (const [form, address] of [["site", site.address], ["single file", file]]) {
    await tab.open(`${address}#view=network`);
    console.log(`${name}, ${form}: the classroom plays after ${(await tab.evaluate(playingSince)).toFixed(0)} ms (2000)`);
  }
  // A page that is paused draws nothing.
  await tab.open(`${site.address}#scenario=classroom&at=0`);
  const before = secondsOfBrowser();
  assert.deepEqual(JSON.parse(await tab.evaluate(digestOfHundred)), { digest });
  // The busiest process is that of the page, with the worker and the threads that compile for it.
  const seconds = Math.max(...Array.from(secondsOfBrowser(), ([id, after]) => after - (before.get(id) ?? 0)));
  console.log(`${name}: hundred takes ${seconds.toFixed(1)} s of the processor, ${(seconds / native).toFixed(1)} times native (4)`);
}

const chromium = await openBrowser();
try {
  const page = await chromium.newPage();
  await page.addInitScript(notePlaying);
  await measure("Chromium", { open: (address) => page.goto(address), evaluate: (steps) => page.evaluate(steps) });
} finally {
  await chromium.close();
}

const firefox = await Firefox.start();
try {
  await firefox.prepare(notePlaying);
  await measure("Firefox", firefox);
} finally {
  await firefox.end();
}
