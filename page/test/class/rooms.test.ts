// SPDX-License-Identifier: Apache-2.0
// A server of many classes.
import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import type { Browser, Page } from "playwright-core";
import Socket from "ws";
import type { OwnClass } from "../../src/class/rooms/own_classes";
import { command } from "../browser/program";
import { eventually, openBrowser } from "../browser/visit";
import { School } from "./school";
import { look, Student } from "./student";

async function schoolOf(context: TestContext): Promise<School> {
  const school = await new School().start();
  context.after(school.end);
  return school;
}

const cable = ({ address }: School, code: string): Socket => new Socket(`${address.replace("http", "ws")}join/cable?code=${code}`).on("error", () => undefined);
const firstItem = async (socket: Socket): Promise<{ kind: string; what?: string }> => (JSON.parse(String((await once(socket, "message"))[0])) as { kind: string }[])[0];
const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();

async function visitor(browser: Browser, address: string, width: number): Promise<Page> {
  const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width, height: 720 } });
  page.setDefaultTimeout(60_000);
  page.on("dialog", (dialog) => void dialog.accept());
  await page.goto(address);
  return page;
}

async function typeCode(phone: Page, code: string): Promise<void> {
  await phone.getByLabel("Code on the wall").fill(code.toLowerCase());
  await press(phone, "Join a class");
}

const heightOn = async (phone: Page): Promise<number> => Number(/\d+/.exec(await phone.locator("[data-tip]").innerText()));

void test("two teachers hold classes through Caddy from browsers alone, and the server is killed once", async (context) => {
  const school = await schoolOf(context);
  const [address, browser] = [await school.startProxy(), await openBrowser()];
  context.after(() => browser.close());
  const classes = [];
  for (const name of ["Ann", "Ben"]) {
    const wall = await visitor(browser, address, 1280);
    await wall.getByLabel("Password").fill("a wrong guess");
    await press(wall, "New class");
    await wall.getByText("This is not the password").waitFor();
    await look(wall, "rooms-first");
    await wall.getByLabel("Password").fill(school.password());
    await press(wall, "New class");
    const code = await wall.locator(".invitation .code").innerText();
    assert.equal(wall.url(), `${address}wall/`, "the projector does not show the secret");
    await wall.getByText("The server keeps it until").waitFor();
    await look(wall, "rooms-lobby");
    // One student scans the QR code, and the other types the address.
    const phone = await visitor(browser, name === "Ann" ? `${address}#${code}` : address, 375);
    if (name === "Ben") await typeCode(phone, code);
    await phone.getByLabel("your name").fill(name);
    await press(phone, "Join");
    await phone.getByText("You are in").waitFor();
    await press(wall, "Add a simulated student");
    await wall.getByText("2 students").first().waitFor();
    await press(wall, "Start the class");
    await press(wall, "Students");
    await wall.getByLabel("Seconds between blocks").fill("2");
    await wall.keyboard.press("Enter");
    for (const task of [2, 3]) await press(wall, "Next task").then(() => wall.getByText(`Task ${task} of`).waitFor());
    classes.push({ wall, phone, code });
  }
  for (const { phone } of classes) await eventually(async () => assert.ok((await heightOn(phone)) > 0));

  const workers = school.workers();
  await school.kill();
  for (const { wall } of classes) await wall.getByText("The server does not answer").waitFor();
  const isRunning = (id: number): boolean => existsSync(`/proc/${id}`) && !readFileSync(`/proc/${id}/stat`, "utf8").includes(") Z");
  await eventually(() => Promise.resolve(assert.deepEqual([workers.length, workers.filter(isRunning)], [2, []])));
  const heights = await Promise.all(classes.map(({ phone }) => heightOn(phone)));
  await school.start();
  for (const [index, { wall, phone }] of classes.entries()) {
    await eventually(async () => assert.ok((await heightOn(phone)) > heights[index]));
    await wall.getByText("The server does not answer").waitFor({ state: "detached" });
    await wall.locator("header").getByText(address.slice(0, -1)).waitFor();
    await wall.reload();
    await press(wall, "Students");
    const [download] = await Promise.all([wall.waitForEvent("download"), press(wall, "Save ledger")]);
    assert.ok(Number(/height +(\d+)/.exec(command("verify", await download.path()))?.[1]) > heights[index]);
  }

  const [ann, ben] = classes;
  await ben.wall.goto(address);
  await press(ben.wall, `Forget ${ben.code}`);
  await ben.wall.goBack();
  await ben.wall.getByText("This link opens no class").waitFor();
  // A student who types the address gets into a second class, and back into the first.
  await ben.phone.goto(address);
  await typeCode(ben.phone, ann.code);
  await press(ben.phone, "Join");
  await ann.wall.getByText("3 students").first().waitFor();
  await ben.phone.goto(address);
  await typeCode(ben.phone, ben.code);
  await ben.phone.locator("[data-tip]").waitFor();
  await ann.wall.goto(address);
  await ann.wall.getByRole("link", { name: `Wall of ${ann.code}` }).click();
  await press(ann.wall, "Students");
  await press(ann.wall, "Delete the class");
  await ann.wall.getByRole("heading", { name: "Teachers" }).waitFor();
  await ann.phone.getByText("No class has this code").waitFor();
  assert.deepEqual(readdirSync(school.folder).filter((name) => !name.startsWith("password")), [ben.code]);
  await ben.phone.goto(`${address}wall/#${ben.code}`);
  await ben.phone.getByText("This link opens no class").waitFor();
  assert.equal(school.log, "");
});

void test("the server has the lessons, and its outage makes no phone ask for a new address", async (context) => {
  const [school, browser] = [await schoolOf(context), await openBrowser()];
  context.after(() => browser.close());
  const reader = await visitor(browser, school.address, 375);
  await look(reader, "rooms-lessons");
  const module = reader.waitForResponse(`${school.address}lessons/bezant.wasm.gz`);
  await reader.getByRole("link", { name: "Take the lessons" }).click();
  await reader.getByRole("button", { name: "Start" }).first().click();
  assert.equal((await module).status(), 200);
  assert.equal((await fetch(`${school.address}lessons`)).url, `${school.address}lessons/`);
  for (const path of ["lessons/version.txt", "lessonsmain.js"]) assert.equal((await fetch(school.address + path)).status, 404, path);
  await reader.close();

  const ann = await Student.open(browser, `${school.address}join/#${(await school.make()).code}`, "Ann", [], (page) => page.clock.install());
  await ann.press("Join");
  await ann.sees("You are in");
  await school.kill();
  await ann.sees("No connection");
  await ann.page.clock.runFor(15_000);
  assert.equal(await ann.page.getByLabel("new address").count(), 0);
});

void test("only the password makes a class and only its own secret opens a wall, also from loopback", async (context) => {
  const school = await schoolOf(context);
  const [own, other] = [await school.make(), await school.make()];
  const { id } = (await school.ask(other)).state;
  const basic = `Basic ${Buffer.from(`teacher:${school.password()}`).toString("base64")}`;
  const stored = JSON.parse(readFileSync(join(school.folder, other.code, "room.json"), "utf8")) as { secretHash: string };
  for (const authorization of ["", "Bearer", basic, ...[other.code, id, stored.secretHash, other.secret.slice(0, -1)].map((text) => `Bearer ${text}`)]) {
    for (const path of ["class", "run", "ledger", "room"]) assert.equal((await school.request(`wall/api/${path}`, authorization)).status, 403);
    assert.equal((await school.request("wall/api/room", authorization, { kind: "delete" })).status, 403);
  }
  for (const path of ["api/class", "join/api/class", "join/wall.js", `${other.code}/class.json`, "password"]) assert.equal((await school.request(path, `Bearer ${other.secret}`)).status, 404, path);
  assert.equal((await school.request("api/rooms", `Bearer ${own.secret}`, {})).status, 403);
  const student = connect(Number(new URL(school.address).port), "127.0.0.1");
  const upgrade = `GET /join/cable?code=${own.code} HTTP/1.1\r\nHost: x\r\nConnection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: \xff\r\n\r\n`;
  student.write(upgrade, "latin1");
  assert.match(String((await once(student, "data"))[0]), /^HTTP\/1\.1 /, "a key that is no UTF-8 does not make a request of the wall");
  student.destroy();
  await school.ask(own, { kind: "pace", seconds: 77 });
  assert.deepEqual([(await school.ask(own)).state.paceSeconds, (await school.ask(other)).state.paceSeconds], [77, 20]);

  const old = school.password();
  writeFileSync(join(school.folder, "password"), "\ufeffGrüße an alle Lehrerinnen\r\n");
  assert.deepEqual([(await school.tryToMake(old)).status, (await school.tryToMake("Grüße an alle Lehrerinnen")).status], [403, 200]);
  writeFileSync(join(school.folder, "password"), "\n");
  assert.equal((await school.tryToMake("")).status, 500);
});

void test("a class that hangs, is flooded, dies or is damaged does not disturb another", async (context) => {
  const school = await schoolOf(context);
  const [sick, well] = [await school.make(), await school.make()];
  await school.ask(sick, { kind: "pace", seconds: 77 });
  const [worker] = school.workers();
  const isWell = async (): Promise<void> => {
    await school.ask(well);
    const socket = cable(school, well.code);
    assert.equal((await firstItem(socket)).kind, "challenge");
    socket.close();
  };
  const asks = ({ secret }: OwnClass): Promise<Response> => school.request("wall/api/class", `Bearer ${secret}`);

  const flood = Array.from({ length: 600 }, () => cable(school, sick.code));
  for (const socket of flood) socket.on("open", () => socket.send(`[${'{"kind":"alive"},'.repeat(5000)}{}]`));
  await isWell();
  for (const socket of flood) socket.terminate();

  process.kill(worker, "SIGSTOP");
  const waiting = Array.from({ length: 9 }, () => asks(sick));
  assert.match(await (await Promise.race(waiting)).text(), /busy with other requests|does not answer/);
  await isWell();
  process.kill(worker, "SIGKILL");
  for (const response of await Promise.all(waiting)) assert.equal(response.status, 503);
  assert.equal((await eventually(() => school.ask(sick))).state.paceSeconds, 77);
  assert.match(school.log, /was ended by signal 9/);

  await school.end();
  writeFileSync(join(school.folder, sick.code, "class.json"), "{");
  await school.start();
  assert.match(await (await asks(sick)).text(), /This class does not answer/);
  await isWell();
  assert.match(school.log, /class\.json: it is damaged/);
  assert.equal((await school.request("wall/api/room", `Bearer ${sick.secret}`, { kind: "delete" })).status, 200);
});

void test("a start deletes only unfinished folders, a visit renews a class, and the limits are refused clearly", async (context) => {
  const school = await schoolOf(context);
  const [old, damaged] = [await school.make(), await school.make()];
  await school.end();
  const fileOf = ({ code }: OwnClass): string => join(school.folder, code, "room.json");
  const age = (own: OwnClass, days: number): void =>
    writeFileSync(fileOf(own), readFileSync(fileOf(own), "utf8").replace(/("usedAt": ?)(\d+)/, (_, key: string, time: string) => key + `${Number(time) - days * 86_400}`));
  age(old, 31);
  cpSync(join(school.folder, old.code), join(school.folder, `${old.code}.bak`), { recursive: true });
  writeFileSync(fileOf(damaged), "{");
  mkdirSync(join(school.folder, "BCDFGHJK.unfinished"));
  await school.start();
  assert.deepEqual(readdirSync(school.folder).filter((name) => !name.startsWith("password")).sort(), [old.code, `${old.code}.bak`, damaged.code].sort());
  assert.equal((await firstItem(cable(school, `${old.code}.bak`))).what, "No class has this code");
  const { expires } = (await (await school.request("wall/api/room", `Bearer ${old.secret}`)).json()) as { expires: number };
  assert.ok(expires > Date.now() / 1000 + 29 * 86_400);
  assert.match(school.log, /room\.json: it is damaged/);

  const all = [old];
  while (all.length < 500) all.push(await school.make());
  assert.match(await (await school.tryToMake()).text(), /This server is full: it keeps 500 classes/);
  for (const own of all.slice(0, 50)) await school.ask(own);
  await assert.rejects(school.ask(all[50]), /50 classes run already/);
  assert.match((await firstItem(cable(school, all[50].code))).what ?? "", /50 classes run already/);
});
