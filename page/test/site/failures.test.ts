// SPDX-License-Identifier: Apache-2.0
// A run that breaks its worker gives a message, and the next run works.
import assert from "node:assert/strict";
import { serveSite } from "../browser/site";
import { eventually, visits } from "../browser/visit";

const visit = visits();

/** Runs in the worker before its own script. Seed 13 fails as a CHECK does, and seed 14 allocates more than the module may have. */
function sabotage(): void {
  type Call = (...values: number[]) => number;
  const { Instance } = WebAssembly;
  let request = "";
  addEventListener("message", ({ data }: MessageEvent<{ body?: string }>) => (request += data.body ?? ""));

  function wrapped(module: WebAssembly.Module, imports: Record<string, Record<string, Call>>): unknown {
    const { exports } = new Instance(module, imports);
    const memory = exports.memory as WebAssembly.Memory;
    const call = exports as Record<string, Call>;
    const failCheck = (): never => {
      const text = new TextEncoder().encode("CHECK failed: luck > 0\n");
      const at = memory.grow(1) * 65_536;
      new Uint32Array(memory.buffer, at).set([at + 8, text.length]);
      new Uint8Array(memory.buffer, at + 8).set(text);
      imports.wasi_snapshot_preview1.fd_write(2, at, 1, at);
      throw new WebAssembly.RuntimeError("unreachable");
    };
    const answer = (bytes: number): number => {
      if (request.includes("seed=14")) call.request_buffer(2_000_000_000);
      return call.answer(bytes);
    };
    return { exports: { ...exports, answer, advance: () => (request.includes("seed=13") ? failCheck() : call.advance()) } };
  }
  Object.assign(WebAssembly, { Instance: wrapped });
}

const failures = [
  ["a failed CHECK", "set=seed=13", "The simulation stopped: CHECK failed: luck > 0"],
  ["lack of memory", "set=seed=14", "The simulation ran out of memory."],
];
for (const [title, settings, message] of failures) {
  visit(`${title} gives a message and a new worker`, async (visitor) => {
    const { page } = visitor;
    const { address, parts } = await serveSite();
    parts.set("worker.js", Buffer.from(`(${sabotage.toString()})();${parts.get("worker.js")?.toString()}`));
    visitor.address = address;
    await visitor.open("#scenario=classroom&set=seed=1&at=0");
    await page.goto(`${address}#scenario=classroom&${settings}`);
    await page.getByRole("alert").getByText(message).waitFor();

    await visitor.open("#scenario=classroom&set=seed=2&at=0");
    await page.getByText("seed 2", { exact: true }).waitFor();
    assert.equal(await page.getByRole("alert").count(), 0);
    assert.equal(await visitor.digest(), (await visitor.run()).result?.digest);
    await eventually(() => Promise.resolve(assert.equal(page.workers().length, 1)));
  });
}
