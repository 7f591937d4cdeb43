// SPDX-License-Identifier: Apache-2.0
// Usage: compile LANGUAGES OUTPUT
// Writes a script for each translated page that sets its `Catalogue`. A page gets no message that only other pages use.
import { writeFileSync } from "node:fs";
import { type PoFile, poFilesIn, readPoFile } from "./po_file";

const sourcesOfPage = {
  lessons: /^page\/src\/lessons\//,
  class: /^(page\/src|src|src\/cli)\/class\//,
  wallet: /^(page\/src\/wallet|src\/wasm|src\/core\/(books|crypto|keys|ledger|light))\//,
};

const isShared = (source: string): boolean => !Object.values(sourcesOfPage).some((pattern) => pattern.test(source));

function scriptOf(files: PoFile[], sources: RegExp): string {
  const used = files.flatMap(({ messages }) => [...messages]).filter(([, each]) => each.files.some((source) => sources.test(source) || isShared(source)));
  const ids = [...new Set(used.map(([id]) => id))];
  const languages = files.map(({ tag, isByModel, pluralRule, messages }) => {
    const data = JSON.stringify({ tag, isByModel, messages: ids.map((id) => messages.get(id)?.forms ?? []) });
    return `{ ...${data}, formOf: (n) => Number(${pluralRule}) }`;
  });
  return `globalThis.bezantCatalogue = { ids: ${JSON.stringify(ids)}, languages: [${languages.join()}] };\n`;
}

try {
  const [folder, output] = process.argv.slice(2);
  const files = poFilesIn(folder).map(readPoFile);
  for (const [page, sources] of Object.entries(sourcesOfPage)) writeFileSync(`${output}/${page}_catalogue.js`, scriptOf(files, sources));
} catch (error) {
  console.error(`error: ${(error as Error).message}`);
  process.exitCode = 1;
}
