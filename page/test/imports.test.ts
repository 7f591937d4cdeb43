// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import typescript from "typescript";

const moduleOf = (file: string): string => file.replace(/\.tsx?$/, "");

/** Returns the modules that each module imports. Imports of types count, too. */
function importsIn(folders: string[]): Map<string, string[]> {
  const imports = new Map<string, string[]>();
  for (const file of typescript.sys.readDirectory(".", [".ts", ".tsx"], [], folders)) {
    const names = typescript.preProcessFile(readFileSync(file, "utf8")).importedFiles.map(({ fileName }) => fileName);
    const own = names.filter((name) => name.startsWith(".")).map((name) => moduleOf(join(dirname(file), name)));
    imports.set(moduleOf(join(file)), own);
  }
  return imports;
}

function cyclesOf(imports: Map<string, string[]>): string[] {
  const done = new Set<string>();
  const visit = (module: string, path: string[]): string[] => {
    if (path.includes(module)) return [[...path.slice(path.indexOf(module)), module].join(" → ")];
    if (done.has(module)) return [];
    done.add(module);
    return (imports.get(module) ?? []).flatMap((next) => visit(next, [...path, module]));
  };
  return Array.from(imports.keys()).flatMap((module) => visit(module, []));
}

void test("no module imports itself, directly or through others", () => {
  const imports = importsIn(["src", "lab/src", "test"]);
  assert.ok(imports.get("src/main")?.includes("src/app"), "the imports were not found");
  assert.deepEqual(cyclesOf(imports), []);
});
