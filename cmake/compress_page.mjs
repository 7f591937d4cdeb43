// SPDX-License-Identifier: Apache-2.0
// Usage: node compress_page.mjs FILE...
// Writes a copy in Brotli and one in gzip of each file, and of each translation in the folder `languages`. Only
// page/languages/compile.ts knows the names of the translations, so CMake cannot list them.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { brotliCompressSync, gzipSync } from "node:zlib";

const translations = readdirSync("languages").filter((name) => name.endsWith(".json"));
for (const file of [...process.argv.slice(2), ...translations.map((name) => `languages/${name}`)]) {
  const content = readFileSync(file);
  writeFileSync(`${file}.br`, brotliCompressSync(content));
  writeFileSync(`${file}.gz`, gzipSync(content, { level: 9 }));
}
