// SPDX-License-Identifier: Apache-2.0
// Usage: compile LANGUAGES OUTPUT
// Writes a script for each translated page that sets its `Catalogue`. A page gets no message that only other pages use.
// The page that the program serves gets the lessons' catalogue without translations, and a file for each language.
import { mkdirSync, writeFileSync } from "node:fs";
import { type PoFile, poFilesIn, readPoFile } from "./po_file";

const sourcesOfPage = {
  lessons: /^page\/src\/lessons\//,
  class: /^(page\/src|src|src\/cli)\/class\//,
  wallet: /^(page\/src\/wallet|src\/(club|core|wallet|wasm))\//,
};

const isShared = (source: string): boolean => !Object.values(sourcesOfPage).some((pattern) => pattern.test(source));

function idsOf(files: PoFile[], sources: RegExp): string[] {
  const used = files.flatMap(({ messages }) => [...messages]).filter(([, each]) => each.files.some((source) => sources.test(source) || isShared(source)));
  return [...new Set(used.map(([id]) => id))];
}

const formsOf = ({ messages }: PoFile, ids: string[]): string[][] => ids.map((id) => messages.get(id)?.forms ?? []);

function scriptOf(files: PoFile[], ids: string[], translated = ids): string {
  const languages = files.map((file) => {
    const data = JSON.stringify({ tag: file.tag, isByModel: file.isByModel, messages: formsOf(file, translated) });
    return `{ ...${data}, formOf: (n) => Number(${file.pluralRule}) }`;
  });
  return `globalThis.bezantCatalogue = { ids: ${JSON.stringify(ids)}, languages: [${languages.join()}] };\n`;
}

try {
  const [folder, output] = process.argv.slice(2);
  const files = poFilesIn(folder).map(readPoFile);
  for (const [page, sources] of Object.entries(sourcesOfPage)) writeFileSync(`${output}/${page}_catalogue.js`, scriptOf(files, idsOf(files, sources)));
  const ids = idsOf(files, sourcesOfPage.lessons);
  writeFileSync(`${output}/served_catalogue.js`, scriptOf(files, ids, []));
  mkdirSync(`${output}/languages`, { recursive: true });
  for (const file of files) writeFileSync(`${output}/languages/${file.tag}.json`, JSON.stringify(formsOf(file, ids)));
} catch (error) {
  console.error(`error: ${(error as Error).message}`);
  process.exitCode = 1;
}
