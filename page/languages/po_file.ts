// SPDX-License-Identifier: Apache-2.0
// Reads and checks a translation.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type GetTextTranslation, po } from "gettext-parser";
import { marks } from "../src/language/catalogue";

export interface Message {
  /** The sources that use it. */
  files: string[];
  /** None if it is untranslated or fuzzy. */
  forms: string[];
}

export interface PoFile {
  tag: string;
  isByModel: boolean;
  /** An expression of `n` that C and JavaScript read alike. */
  pluralRule: string;
  messages: Map<string, Message>;
}

const marksIn = (text: string): string[] => text.split(marks).filter((_, index) => index % 2 === 1);

/** A form but the last may leave out {count}, as "one block" does. It must have every other mark, and close its tags. */
function checkForm(form: string, { msgid, msgid_plural }: GetTextTranslation, isLast: boolean): void {
  const [wanted, found] = [marksIn(String(msgid_plural ?? msgid)), marksIn(form)];
  const fail = (what: string): never => {
    throw new Error(`the translation of "${msgid}" ${what}; copy the marks of the English text unchanged`);
  };
  for (const mark of found) if (!wanted.includes(mark) && !msgid.includes(mark) && !(msgid_plural && mark === "{count}")) fail(`has ${mark}`);
  for (const mark of wanted) if (!found.includes(mark) && (msgid_plural && mark === "{count}" ? isLast : msgid.includes(mark))) fail(`lacks ${mark}`);
  const open: string[] = [];
  for (const tag of found.filter((mark) => mark.startsWith("<"))) {
    if (!tag.startsWith("</")) open.push(tag);
    else if (open.pop() !== tag.replace("/", "")) fail(`has ${tag} too early`);
  }
  if (open.length > 0) fail(`does not close ${open[0]}`);
}

function messageOf(entry: GetTextTranslation, formCount: number): Message {
  const files = entry.comments?.reference?.split(/\s+/) ?? [];
  if (entry.msgstr.join("").trim() === "" || entry.comments?.flag?.includes("fuzzy")) return { files, forms: [] };
  if (entry.msgid_plural && entry.msgstr.filter((form) => form.trim()).length !== formCount)
    throw new Error(`the translation of "${entry.msgid}" needs ${formCount} plural forms, as Plural-Forms says; fill them all`);
  entry.msgstr.forEach((form, index) => checkForm(form, entry, index === formCount - 1));
  return { files, forms: entry.msgstr };
}

/** The rule becomes code of a wallet, so it may contain only `n`, numbers, comparisons and the operators % && || ?: . */
function pluralsOf(header = ""): { formCount: number; rule: string } {
  const [, count, rule] = /^nplurals=(\d);plural=([^;]+);?$/.exec(header.replace(/\s/g, "")) ?? [];
  let rest = rule?.replace(/x/g, "#").replace(/n|\d+/g, "x");
  for (let before = ""; rest && rest !== before; ) [before, rest] = [rest, rest.replace(/\(x\)|x(%|[<>!=]=|[<>]|&&|\|\||\?x:)x/, "x")];
  if (rest !== "x") throw new Error('the header Plural-Forms is missing or wrong; write one such as "nplurals=2; plural=n != 1;"');
  return { formCount: Number(count), rule };
}

function tagOf(path: string): string {
  const name = basename(path, ".po").replace(/_/g, "-");
  if (!/^[a-z]{2,3}(-[a-z]{4})?(-[a-z]{2}|-\d{3})?$/i.test(name)) throw new Error("the name is no language; use one such as fr.po or pt_BR.po");
  return Intl.getCanonicalLocales(name)[0];
}

/** Throws an error that names the file and says what to do. */
export function readPoFile(path: string): PoFile {
  try {
    const bytes = readFileSync(path);
    const marked = { efbb: "utf-8", fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)];
    const { headers = {}, translations } = po.parse(marked ? new TextDecoder(marked).decode(bytes) : bytes, "utf-8");
    const { formCount, rule } = pluralsOf(headers["Plural-Forms"]);
    const entries = Object.values(translations[""]).filter(({ msgid }) => msgid !== "");
    if (entries.some(({ msgstr }) => msgstr.join().includes("\ufffd"))) throw new Error("it is not in the charset that it names; save it as UTF-8");
    const messages = new Map(entries.map((entry) => [entry.msgid, messageOf(entry, formCount)]));
    return { tag: tagOf(path), isByModel: headers["X-Translated-By"] === "model", pluralRule: rule, messages };
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`);
  }
}

export const poFilesIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => /^[^.].*\.po$/.test(name))
    .sort()
    .map((name) => join(folder, name));
