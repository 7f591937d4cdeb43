// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { runInNewContext } from "node:vm";
import { messagesIn } from "../languages/extract";
import { poFilesIn, readPoFile } from "../languages/po_file";
import { pseudoText } from "../src/language/catalogue";
import { bestTag, splitFragment } from "../src/language/choice";
import type * as Language from "../src/language/language";
import type * as Say from "../src/language/say";
import { hasTwoReadings, readAmount } from "../src/texts";

const folder = mkdtempSync("build/languages-");
after(() => rmSync(folder, { recursive: true }));
const bundle = (...words: string[]): string => execFileSync("esbuild", ["--bundle", "--log-level=warning", ...words], { encoding: "utf8" });
bundle("languages/compile.ts", "--platform=node", `--outfile=${folder}/compile.cjs`);
const compile = (languages: string): string => spawnSync("node", [`${folder}/compile.cjs`, languages, folder], { encoding: "utf8" }).stderr;

/** The functions of a page in a browser with this language. */
function speaking<Module = typeof Language>(tag: string, file = "language"): Module {
  const script = bundle(`src/language/${file}.ts`, "--global-name=page", `--inject:${folder}/class_catalogue.js`);
  const browser = { location: { hash: "" }, navigator: { languages: [tag] }, addEventListener: () => undefined };
  return runInNewContext(`${script}; page`, browser) as Module;
}

const polish = `msgid ""
msgstr "Content-Type: text/plain; charset=UTF-8\\n"
"Plural-Forms: nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<10 || n%100>=20) ? 1 : 2);\\n"

#: page/src/class/a.ts
msgid "{name} has <b>{count}</b> block"
msgid_plural "{name} has <b>{count}</b> blocks"
msgstr[0] "{name} ma <b>jeden</b> blok"
msgstr[1] "{name} ma <b>{count}</b> bloki"
msgstr[2] "{name} ma <b>{count}</b> bloków"

#: page/src/class/a.ts
#, fuzzy
msgid "Pay"
msgstr "Graj"
`;

void test("each PO file has the messages of the sources, and those by a model translate them all", () => {
  const wanted = messagesIn("..").map(({ msgid, comments }) => `${msgid} ${comments?.reference.replaceAll("\n", ",")}`);
  for (const { tag, isByModel, messages } of poFilesIn("languages").map(readPoFile)) {
    assert.deepEqual([...messages].map(([id, { files }]) => `${id} ${files.join()}`), wanted, `${tag} is out of date; run npm run languages`);
    if (isByModel) assert.deepEqual([...messages].filter(([, { forms }]) => forms.length === 0), []);
  }
});

void test("the C++ of phones makes no error that a page cannot translate", () => {
  const files = execFileSync("sh", ["-c", "ls ../src/class/*/*.cpp ../src/wasm/wallet*.cpp"], { encoding: "utf8" }).trim().split("\n");
  const plain = files.filter((file) => /_error\(\s*("|fmt::|std::)/.test(readFileSync(file, "utf8")));
  // Only the terminal shows why a class's folder does not open.
  assert.deepEqual(plain, ["../src/class/room/class_state.cpp"]);
});

void test("the lessons carried the wallet's messages after its C++ had moved", () => {
  assert.equal(compile("languages"), "");
  const ids = runInNewContext(`${readFileSync(`${folder}/lessons_catalogue.js`, "utf8")} bezantCatalogue.ids`) as string[];
  const { messages } = readPoFile("languages/de.po");
  assert.deepEqual([...ids].filter((id) => messages.get(id)?.files.every((file) => file.startsWith("src/"))), []);
});

void test("a new language is one file, however an editor saves it", () => {
  const windows = `\ufeff${polish.replaceAll("\n", "\r\n")}`;
  for (const bytes of [polish, windows, Buffer.from(windows, "utf16le"), Buffer.from(polish.replace("UTF-8", "ISO-8859-2"), "latin1")]) {
    writeFileSync(`${folder}/pl.po`, bytes);
    assert.equal(compile(folder), "");
    const { t, plural } = speaking("pl-PL");
    const said = [1, 22, 12_345].map((count) => plural("{name} has <b>{count}</b> block", "", count, { name: "{count}" }).replace(/<.?b>/g, ""));
    assert.deepEqual([...said, t("Pay")], ["{count} ma jeden blok", "{count} ma 22 bloki", "{count} ma 12\u00a0345 bloków", "Pay"]);
  }
});

void test("the build refuses a translation that loses a value or runs code, and says where", () => {
  const mistakes = [
    ["{name} ma <b>jeden", "{imie} ma <b>jeden", /has \{imie\}/],
    ["{name} ma <b>jeden", "ma <b>jeden", /lacks \{name\}/],
    ["<b>jeden</b>", "</b>jeden<b>", /too early/],
    ["<b>{count}</b> bloków", "<b>wiele</b> bloków", /lacks \{count\}/],
    ["nplurals=3", "nplurals=4", /4 plural forms/],
    ["n==1", "fetch(n)", /Plural-Forms/],
    ["n==1", "n(1)", /Plural-Forms/],
  ] as const;
  for (const [right, wrong, error] of mistakes) {
    writeFileSync(`${folder}/pl.po`, polish.replace(right, wrong));
    assert.match(compile(folder), new RegExp(`pl.po: .*${error.source}`));
  }
});

void test("an amount that a translated page shows has one reading, which is that amount", () => {
  assert.equal(compile("languages"), "");
  for (const { localAmount } of poFilesIn("languages").map((file) => speaking(readPoFile(file).tag))) {
    for (let [state, round] = [1, 0]; round < 2000; round++) {
      state = (state * 48_271) % 2_147_483_647;
      const units = ((state % 10 ** (1 + (round % 7))) + 1) * 10 ** (round % 8);
      const shown = localAmount((units / 1e8).toLocaleString("en", { minimumFractionDigits: 2, maximumFractionDigits: 8 }));
      assert.deepEqual([readAmount(shown), hasTwoReadings(shown)], [units, false], shown);
    }
  }
  assert.equal(speaking("de").localAmount("1,234.567"), "1234,5670");
  assert.equal(speaking("es-MX").localAmount("2.50"), "2.50");
  assert.equal(speaking("it").localAmount("1.125"), "1.1250");
});

void test("a malformed phrase from a teacher's program leaves the failure English", () => {
  assert.equal(compile("languages"), "");
  const { translated } = speaking<typeof Say>("de", "say");
  const said = ['[{"id": "Pay more", "values": {}}]', "[{}]", '[{"id": "x", "values": {"a": null}}]'].map(
    (phrases) => translated({ what: "Pay more", advice: "", phrases: JSON.parse(phrases) as [] }).what,
  );
  assert.deepEqual(said, ["Zahle mehr", "Pay more", "Pay more"]);
});

void test("the first wish that is offered chooses, and a link keeps the rest of its fragment", () => {
  const offered = ["en", "de", "pt", "pt-BR", "en-XA"];
  const wishes = [["", "fr", "de-CH", "en"], ["pt_BR"], ["pt-PT"], ["en-US", "de"], ["fr"]];
  assert.deepEqual(wishes.map((wished) => bestTag(wished, offered)), ["de", "pt-BR", "pt", "en", "en"]);
  for (const fragment of ["#lang=de&a=1&b=2", "#a=1&lang=de&b=2", "#a=1&b=2&lang=de", "#a=1&b=2#lang=de", "#a=1&lang=es&b=2&lang=de"])
    assert.deepEqual(splitFragment(fragment), { tag: "de", rest: "#a=1&b=2" });
  assert.deepEqual(["zh-CN", "zh-TW", "-"].map((wish) => bestTag([wish], ["zh-Hant", "zh"])), ["zh", "zh-Hant", "en"]);
  assert.deepEqual(splitFragment("#to=tbzt1&lang=zh"), { tag: "", rest: "#to=tbzt1" });
  assert.deepEqual(splitFragment("#note=slang=de"), { tag: "", rest: "#note=slang=de" });
});

void test("the pseudo-language is 40 % longer, and keeps the marks", () => {
  assert.match(pseudoText("<b>Pay</b> {name} now, if you can"), /^<b>[^a-z]+<\/b> \{name\} [^a-z]+$/i);
  assert.ok(pseudoText("Pay now, if you can.").length >= 28);
});
