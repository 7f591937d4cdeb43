// SPDX-License-Identifier: Apache-2.0
// Other ways into a class: Firefox, the keyboard, a proxy with TLS, and a student's developer tools.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, type AddressInfo } from "node:net";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { createServer } from "node:tls";
import { scratchFolder } from "../browser/program";
import { eventually, openBrowser } from "../browser/visit";
import "../browser_globals";
import { Firefox } from "../site/firefox";
import { cableOf, nodePhones } from "./node_phones";
import { Teacher } from "./teacher";

async function teacherOf(context: TestContext, ...flags: string[]): Promise<Teacher> {
  const teacher = await new Teacher().start("127.0.0.1", ...flags);
  context.after(() => teacher.end());
  return teacher;
}

async function beginMining(teacher: Teacher, students: number): Promise<void> {
  await eventually(async () => assert.equal((await teacher.ask()).state.students.length, students));
  await teacher.ask({ kind: "start" });
  await teacher.ask({ kind: "pace", seconds: 2 });
  await teacher.ask({ kind: "task", task: 4 });
}

void test("a phone with Firefox joins, and follows the chain", async (context) => {
  const teacher = await teacherOf(context, "--simulated", "2");
  const firefox = await Firefox.start();
  context.after(() => firefox.end());
  await firefox.open(`${teacher.address}#${teacher.code}`);
  await eventually(() =>
    firefox.evaluate(() => {
      const name = document.querySelector("input");
      if (!name) throw new Error("no form yet");
      name.focus();
      document.execCommand("insertText", false, "Fox");
      name.form?.requestSubmit();
      return Promise.resolve(0);
    }),
  );
  await beginMining(teacher, 3);
  await eventually(async () => assert.match(await firefox.evaluate(() => Promise.resolve(document.body.innerText)), /Fox\s.*\s+block [1-9]/));
  assert.deepEqual(firefox.errors, []);
});

void test("a student behind a proxy with TLS joins, pays, mines and cheats with the keyboard alone", async (context) => {
  const teacher = await teacherOf(context, "--simulated", "2");
  const file = join(scratchFolder(), "proxy.pem");
  execFileSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-keyout", file, "-out", `${file}.crt`], { stdio: "pipe" });
  const proxy = createServer({ key: readFileSync(file), cert: readFileSync(`${file}.crt`) }, (outer) => {
    const inner = connect(Number(new URL(teacher.address).port), "127.0.0.1");
    for (const socket of [outer, inner]) socket.on("error", () => socket.destroy());
    outer.pipe(inner).pipe(outer);
  });
  await once(proxy.listen(0, "127.0.0.1").unref(), "listening");
  const browser = await openBrowser();
  context.after(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 375, height: 667 } });
  await page.goto(`https://127.0.0.1:${(proxy.address() as AddressInfo).port}/`);
  const { keyboard } = page;
  const reach = (text: string): Promise<void> =>
    eventually(async () => {
      await keyboard.press("Tab");
      const label = await page.evaluate(() => document.activeElement?.closest("label, button, summary")?.textContent ?? "");
      assert.ok(label.startsWith(text), text);
    });
  const use = async (text: string): Promise<void> => {
    await reach(text);
    await keyboard.press("Enter");
  };
  await reach("your name");
  await keyboard.type("Key");
  await reach("code");
  await keyboard.type(`${teacher.code.toLowerCase()}\n`);
  await beginMining(teacher, 3);
  await page.getByText("Task 4 of 6").waitFor();
  await use("Wallet");
  await reach("to");
  await keyboard.press("ArrowDown");
  await use("Sign with my key");
  await page.getByText("confirmation").first().waitFor();
  await use("Mine");
  await use("Mine steadily");
  await page.getByRole("button", { name: "Stop mining" }).waitFor();
  await use("Cheat");
  await use("Change an old payment");
  await use("Try it");
  await page.getByText(/Refused by/).waitFor();
});

void test("the students' port has nothing of the teacher's, and floods on it do not stop the class", async (context) => {
  const teacher = await teacherOf(context, "--simulated", "2");
  const [phone] = await nodePhones(teacher, 1);
  context.after(() => phone.end());
  await beginMining(teacher, 3);
  for (const path of ["api/class", "api/ledger", "api/results", "wall.html", "wall.js", "class.json", "phone.js/..%2fwall.js"])
    assert.equal((await fetch(teacher.address + path)).status, 404, path);
  assert.equal((await fetch(`${teacher.address}api/class`, { method: "POST", body: '{"kind":"split"}' })).status, 405);
  const fromPhonePage = { method: "POST", body: '{"kind":"split"}', headers: { Origin: new URL(teacher.address).origin } };
  assert.equal((await fetch(`${teacher.wall}api/class`, fromPhonePage)).status, 403);

  const idle = Array.from({ length: 950 }, () => connect(Number(new URL(teacher.address).port), "127.0.0.1").on("error", () => undefined));
  context.after(() => idle.forEach((socket) => socket.destroy()));
  for (const frame of ["x".repeat(600_000), "[".repeat(100_000), '[{"kind":"split"}]', new Uint8Array(1000)]) {
    const socket = new WebSocket(cableOf(teacher.address));
    await once(socket, "open");
    for (let count = 0; count < 20; count += 1) socket.send(frame);
    await once(socket, "close");
  }
  const { height } = phone.view().ledger ?? assert.fail();
  await eventually(() => Promise.resolve(assert.ok((phone.view().ledger?.height ?? 0) > height)));
  assert.equal((await teacher.ask()).visits, 5, "the phone has kept its connection");
});
