// SPDX-License-Identifier: Apache-2.0
// The visitor's own files come into the page, and files of a run go out.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { command, scratchFolder } from "./program";
import { eventually, visits, type Visitor } from "./visit";

const visit = visits();

const scenario = (seed: number): string =>
  `name = "mine"\nseed = ${seed}\n[topology]\nfile = "nets/line.txt"\n[workload]\nrounds = 1\n`;
const line = "Ada Ben\nBen Cem\nCem Dora\n";
const names = ["Zoë Adler", "Jürgen Berg", "李 娜", "Åsa Dahl"];

async function expectNames({ page }: Visitor, expected: string[]): Promise<void> {
  const buttons = page.locator(".participants tbody button");
  await eventually(async () => assert.deepEqual((await buttons.allInnerTexts()).map((name) => name.trim()), expected));
}

const roles = ({ page }: Visitor): Promise<string[]> => page.locator(".own-files option:checked").allTextContents();

visit("a dropped scenario runs with its network, and again when it has changed", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&at=0");
  await visitor.drop({ "line.txt": line, "mine.toml": scenario(41) });
  await eventually(async () => assert.deepEqual(await roles(visitor), ["a part of the scenario", "the scenario"]));
  await visitor.begin(() => visitor.press("Run it"));
  await expectNames(visitor, ["Ada", "Ben", "Cem", "Dora"]);

  await visitor.drop({ "mine.toml": scenario(42) });
  await page.getByText("seed 42", { exact: true }).waitFor();

  // A version that is refused leaves the run as it is: an action and Compare use the version that is shown.
  await visitor.drop({ "mine.toml": "sead = 43\n" });
  await page.getByRole("alert").getByText("sead").waitFor();
  visitor.forget("status of 400");
  await visitor.press("Close");
  await visitor.choose("Ben");
  await visitor.begin(() => visitor.press("Mine a block"));
  await visitor.press("Compare");
  await page.getByRole("img", { name: /^Network of 4 participants/ }).nth(1).waitFor();

  await visitor.begin(() => visitor.drop({ "mine.toml": scenario(44) }));
  await page.reload();
  await page.getByText("seed 44", { exact: true }).waitFor();
  assert.equal(await visitor.digest(), (await visitor.run()).result?.digest);
});

visit("a network and names in UTF-16 are chosen by keys, and stay for an attack", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=workload.rounds=1&at=0");
  // Playwright needs a moment before it sees the browser's window for files.
  const chooser = page.waitForEvent("filechooser");
  await visitor.press("Try an attack");
  await visitor.press("Files");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await (await chooser).setFiles([
    { name: "class 7b.txt", mimeType: "text/plain", buffer: Buffer.from(`\ufeff${names.join("\r\n")}`, "utf16le") },
    { name: "ring.csv", mimeType: "text/csv", buffer: Buffer.from("0,1\n1,2\n2,3\n3,0\n") },
  ]);
  await eventually(async () => assert.deepEqual(await roles(visitor), ["the list of names", "the network"]));
  const role = page.getByRole("combobox", { name: "ring.csv is taken for" });
  await role.selectOption("the list of names");
  assert.deepEqual(await roles(visitor), ["nothing by itself", "the list of names"]);
  await role.selectOption("the network");
  await page.getByRole("combobox", { name: "class 7b.txt is taken for" }).selectOption("the list of names");
  await visitor.begin(() => visitor.press("Run it"));
  await expectNames(visitor, names);

  await visitor.press("Try an attack");
  await page.getByRole("radio", { name: /^Forge/ }).check();
  await visitor.begin(() => visitor.press("Run it"));
  await page.getByRole("img", { name: /^Network of 4 participants/ }).waitFor();
  await page.locator(".participants").getByRole("button", { name: names[2] }).waitFor();

  // They stay in another scenario, too, and the saved file has them inside.
  await visitor.press("Try an attack");
  await visitor.press("Scenarios");
  await page.getByRole("radio", { name: /^Classroom/ }).check();
  await visitor.begin(() => visitor.press("Run it"));
  await expectNames(visitor, names);
  const digest = await visitor.digest();
  const saved = await visitor.save("Save scenario.toml");
  assert.ok(readFileSync(saved.path, "utf8").includes(names[2]));
  assert.equal((JSON.parse(command("simulate", saved.path, "--json")) as { digest: string }).digest, digest);
});

visit("no student of a class list becomes the attacker", async (visitor) => {
  const students = Array.from({ length: 12 }, (_, index) => (index === 0 ? "Robot" : `Student ${index + 1}`));
  await visitor.open("#scenario=classroom&set=attack.kind=double-spend&at=0");
  await visitor.drop({ "class.txt": students.join("\n") });
  await visitor.begin(() => visitor.press("Run it"));
  await expectNames(visitor, students.map((name, who) => (who === 9 ? "Robot 2 attacker" : name)));
  await visitor.page.getByText("Robot 2 takes the place of Student 10").waitFor();
  assert.doesNotMatch(JSON.stringify((await visitor.run()).result?.attack), /Student 10/);
});

visit("a link waits for the files that it names, and too many are refused", async (visitor) => {
  const { page } = visitor;
  await page.goto(`${visitor.address}#scenario=mine.toml`);
  await page.getByRole("alert").getByText("there is no scenario 'mine.toml'").waitFor();
  await visitor.drop({ "mine.toml": scenario(41) });
  await page.getByRole("alert").getByText("line.txt").waitFor();
  await visitor.drop({ "line.txt": line });
  await expectNames(visitor, ["Ada", "Ben", "Cem", "Dora"]);
  visitor.forget("status of 400");

  await visitor.drop(Object.fromEntries(Array.from("abcdefg", (name) => [name, name])));
  await page.getByRole("alert").getByText("That would be 9 files, and the page takes 8.").waitFor();
  assert.equal((await roles(visitor)).length, 2);
});

visit("ledger, report and charts are saved", async (visitor) => {
  await visitor.open("#scenario=classroom&set=seed=4&at=0");
  const { result } = await visitor.run();
  assert.ok(result);
  assert.equal(await visitor.digest(), result.digest);
  await visitor.page.getByRole("img", { name: result.figures[0].title }).evaluate((image: HTMLImageElement) => image.decode());
  for (const [button, content] of [["SVG", /<svg/], ["PNG", /^.PNG/], ["CSV", /^[^<{]+,/]] as const) {
    const chart = await visitor.save(button);
    assert.equal(chart.name, `${result.figures[0].name}.${button.toLowerCase()}`);
    assert.match(readFileSync(chart.path, "latin1"), content);
  }

  await visitor.press("Save");
  const report = await visitor.save("Report");
  assert.equal(report.name, "report.html");
  assert.ok(readFileSync(report.path, "utf8").includes(result.digest));
  const ledger = await visitor.save("Ledger");
  assert.equal(ledger.name, "ledger.bzt");
  assert.match(command("verify", ledger.path), /intact/);
  const out = scratchFolder();
  command("simulate", "classroom", "--seed", "4", "--out", out);
  assert.ok(readFileSync(ledger.path).equals(readFileSync(join(out, "ledger.bzt"))), "it is the ledger of this run");
});

visit("a saved ledger that is dropped is called a ledger, and is not taken", async (visitor) => {
  await visitor.open("#scenario=classroom&set=workload.rounds=1&at=0");
  await visitor.drop({ "ledger.bzt": Buffer.from("89425a540d0a1a0a01000000", "hex") });
  assert.match(await visitor.page.getByRole("alert").innerText(), /^“ledger.bzt” is a ledger, which the command “bezant verify” checks/);
  assert.deepEqual(await roles(visitor), []);
});
