// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { setUp } from "./setting";

/** Runs in the worker. The module traps when it has made a payment. If it `isRuined`, each later call traps, too. */
function trapAfterPaying(isRuined: boolean): void {
  const instantiate = WebAssembly.instantiate as (...given: unknown[]) => Promise<WebAssembly.Instance>;
  const trapping = async (...given: unknown[]): Promise<object> => {
    const exports = (await instantiate(...given)).exports as { memory: WebAssembly.Memory } & Record<"request_buffer" | "answer", (size: number) => number>;
    let [start, hasTrapped] = [0, false];
    const answer = (size: number): number => {
      if (hasTrapped && isRuined) throw new WebAssembly.RuntimeError("an after-effect");
      hasTrapped = new TextDecoder().decode(new Uint8Array(exports.memory.buffer, start, size)).startsWith("/pay?");
      const status = exports.answer(size);
      if (hasTrapped) throw new WebAssembly.RuntimeError("the first trap");
      return status;
    };
    return { exports: { ...exports, answer, request_buffer: (size: number) => (start = exports.request_buffer(size)) } };
  };
  Object.assign(WebAssembly, { instantiate: trapping });
}

for (const isRuined of [false, true]) {
  void test(isRuined ? "a wallet reports its first trap" : "a wallet neither stores nor sends a payment after a trap", async (context) => {
    const { front, invitation, member, bill } = await setUp(context);
    const mia = await member("stopped");
    await mia.page.context().route(/worker\.js/, async (route) => route.fulfill({ contentType: "text/javascript", body: `(${trapAfterPaying.toString()})(${isRuined});\n${await (await route.fetch()).text()}` }));
    await mia.open(await bill("amount=1"));
    await mia.readFee();
    await mia.press("Pay 1.00");
    await mia.sees(/The wallet has stopped.*the first trap/);
    await mia.open(invitation);
    await mia.seesBalance("25.00");
    assert.equal(front.submitted.size, 0);
  });
}
