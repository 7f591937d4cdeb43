// SPDX-License-Identifier: Apache-2.0
// Finds the messages in the sources. Debian's xgettext cannot read TypeScript, so the compiler does that.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { type GetTextTranslation, po } from "gettext-parser";
import ts from "typescript";

/** How many of a function's first arguments are English forms. */
const formCounts = new Map(Object.entries({ t: 1, rich: 1, phrase: 1, plural: 2, richPlural: 2 }));

interface Use {
  forms: string[];
  file: string;
}

function usesInScript(root: string, file: string): Use[] {
  const source = ts.createSourceFile(file, readFileSync(`${root}/${file}`, "utf8"), ts.ScriptTarget.Latest);
  const uses: Use[] = [];
  const literal = (node: ts.Node): string => {
    if (ts.isStringLiteralLike(node)) return node.text;
    throw new Error(`${file}:${source.getLineAndCharacterOfPosition(node.end).line + 1}: a message must be a literal`);
  };
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression) && formCounts.has(node.expression.text))
      uses.push({ file, forms: node.arguments.slice(0, formCounts.get(node.expression.text)).map(literal) });
    ts.forEachChild(node, visit);
  };
  visit(source);
  return uses;
}

function usesInProgram(root: string, files: string[]): Use[] {
  const keywords = ["", "phrase", "phrase_id", "plural_phrase:1,2"].map((keyword) => `--keyword=${keyword}`);
  const flags = ["--c++", "--from-code=UTF-8", "--add-location=file", "--force-po", "--output=-"];
  const found = po.parse(execFileSync("xgettext", [...flags, ...keywords, ...files], { cwd: root, encoding: "utf8" }));
  return Object.values(found.translations[""]).flatMap(({ msgid, msgid_plural, comments }) =>
    (comments?.reference?.split(/\s+/) ?? []).map((file) => ({ file, forms: msgid_plural ? [msgid, msgid_plural] : [msgid] })),
  );
}

/** The entries of a template, for the project in this folder. */
export function messagesIn(root: string): GetTextTranslation[] {
  const files = execFileSync("find", ["page/src", "src", "-type", "f"], { cwd: root, encoding: "utf8" }).split("\n").sort();
  const uses = [
    ...files.filter((file) => /\.tsx?$/.test(file)).flatMap((file) => usesInScript(root, file)),
    ...usesInProgram(root, files.filter((file) => /\.[ch]pp$/.test(file))),
  ];
  return [...new Set(uses.map(({ forms }) => forms[0]))].map((msgid) => {
    const same = uses.filter(({ forms }) => forms[0] === msgid);
    const reference = [...new Set(same.map(({ file }) => file))].join("\n");
    if (same.some(({ forms }) => forms[1] !== same[0].forms[1])) throw new Error(`"${msgid}" has different plurals in ${reference}`);
    const comments = { reference, translator: "", extracted: "", flag: "", previous: "" };
    return { msgid, msgid_plural: same[0].forms[1], msgstr: same[0].forms.map(() => ""), comments };
  });
}
