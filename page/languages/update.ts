// SPDX-License-Identifier: Apache-2.0
// Usage: npm run languages [-- LOCALE]
// Brings each PO file up to date with the sources. With a locale such as fr or pt_BR, it first makes that file.
import { execFileSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { po } from "gettext-parser";
import { messagesIn } from "./extract";
import { poFilesIn, readPoFile } from "./po_file";

const template = "build/messages.pot";
const run = (program: string, ...words: string[]): void => void execFileSync(program, ["--no-wrap", ...words], { stdio: "inherit" });

try {
  const entries = Object.fromEntries(messagesIn("..").map((entry) => [entry.msgid, entry]));
  const headers = { "Project-Id-Version": "Bezant", "Content-Type": "text/plain; charset=UTF-8" };
  writeFileSync(template, po.compile({ charset: "utf-8", headers, translations: { "": entries } }));
  for (const locale of process.argv.slice(2).map((tag) => tag.replace("-", "_"))) {
    const path = `languages/${locale}.po`;
    if (!existsSync(path)) run("msginit", "--no-translator", `--locale=${locale}.UTF-8`, `--input=${template}`, `--output-file=${path}`);
  }
  for (const path of poFilesIn("languages")) {
    run("msgmerge", "--quiet", "--update", "--backup=none", "--previous", path, template);
    run("msgattrib", "--no-obsolete", `--output-file=${path}`, path);
    const messages = [...readPoFile(path).messages.values()];
    console.log(`${path}: ${messages.filter(({ forms }) => forms.length > 0).length} of ${messages.length} messages are translated`);
  }
} catch (error) {
  const { code, message } = error as NodeJS.ErrnoException;
  console.error(`error: ${code === "ENOENT" ? `${message}; install gettext` : message}`);
  process.exitCode = 1;
}
