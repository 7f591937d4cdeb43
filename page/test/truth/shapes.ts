// SPDX-License-Identifier: Apache-2.0
// Lets the compiler of TypeScript compare what the program has sent with the page's types.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import compiler from "typescript";
import { scratchFolder } from "../browser/program";

/** Keeps one item of each shape in every list, so that the compiler has little to read. */
function samplesOf(value: unknown): string {
  const shapeOf = (item: unknown): string =>
    JSON.stringify(item, (name, each: unknown) =>
      ["kind", "fault", "status"].includes(name) && typeof each === "string" ? each : Array.isArray(each) ? each.slice(0, 1) as unknown : typeof each === "object" ? each : typeof each);
  return JSON.stringify(value, (_, each: unknown) =>
    Array.isArray(each) && each.length > 4 ? Array.from(new Map(each.map((item: unknown) => [shapeOf(item), item])).values()) : each);
}

/**
 * Asserts that each answer has the members and kinds of its type, and no others. `answers` has them by the name of a type that
 * `module`, such as "build/messages/run", exports. The target page_types writes those modules.
 */
export function assertTypes(module: string, answers: Record<string, unknown[]>): void {
  const constants = Object.entries(answers).flatMap(([type, all], number) => {
    assert.ok(all.length > 0, `there is no answer of type ${type}`);
    return Array.from(new Set(all.map(samplesOf)), (sample, index) => `export const a${number}_${index}: Plain<types.${type}> = ${sample};`);
  });
  const file = join(scratchFolder(), "answers.ts");
  // Numbers of participants, blocks and payments are plain ones in JSON.
  writeFileSync(file, `import type * as types from ${JSON.stringify(resolve(module))};
    type Plain<T> = T extends number ? number : T extends string ? T : T extends Iterable<infer Item> ? Plain<Item>[] : { [K in keyof T]: Plain<T[K]> };
    ${constants.join("\n")}`);
  const compiled = compiler.createProgram([file], { strict: true, paths: { "#messages/*": [resolve("build/messages/*")] }, types: [], lib: ["lib.es2022.d.ts"], skipLibCheck: true });
  const errors = compiler.getPreEmitDiagnostics(compiled).map(({ messageText }) => compiler.flattenDiagnosticMessageText(messageText, "\n"));
  assert.deepEqual(Array.from(new Set(errors)), []);
}
