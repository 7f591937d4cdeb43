// SPDX-License-Identifier: Apache-2.0
// What a student sees on a phone in Chromium, and how it finds its way back to a class.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, get } from "node:http";
import type { AddressInfo } from "node:net";
import { after, test, type TestContext } from "node:test";
import type { Page } from "playwright-core";
import { WebSocketServer } from "ws";
import type { Command } from "#messages/class";
import { fragmentOf, readPageAddress } from "../../src/class/phone/moving";
import { endTask, firstTaskOf } from "../../src/class/tasks";
import { eventually, openBrowser } from "../browser/visit";
import { forwardUpgrade } from "../upgrade";
import { nodePhones } from "./node_phones";
import { look, Student } from "./student";
import { Teacher } from "./teacher";

const browser = await openBrowser();
const problems: string[] = [];
after(async () => {
  await browser.close();
  assert.deepEqual(problems, []);
});

async function teacherOf(context: TestContext): Promise<Teacher> {
  const teacher = await new Teacher().start();
  context.after(() => teacher.end());
  return teacher;
}

async function open(context: TestContext, address: string, name: string, prepare?: (page: Page) => Promise<unknown>): Promise<Student> {
  const student = await Student.open(browser, address, name, problems, prepare);
  context.after(() => student.page.context().close());
  return student;
}

async function enter(student: Student): Promise<Student> {
  await student.press("Join");
  await student.sees("You are in");
  return student;
}

const keysOf = async (teacher: Teacher): Promise<string[]> => (await teacher.ask()).state.students.map(({ key }) => key);

void test("a phone is not silent about money, blocks, cheats and the end, and can pay what it shows", async (context) => {
  const teacher = await teacherOf(context);
  const ann = await enter(await open(context, `${teacher.address}#${teacher.code}`, "Ann"));
  const [other] = await nodePhones(teacher, 1);
  context.after(() => other.end());
  await eventually(async () => assert.equal((await keysOf(teacher)).length, 2));
  await teacher.ask({ kind: "rename", student: other.view().key, name: "שרה" });
  await teacher.ask({ kind: "start" });
  await teacher.ask({ kind: "pace", seconds: 2 });
  await teacher.ask({ kind: "task", task: firstTaskOf.wallet });
  await ann.sees("1 neighbour");
  const button = ann.page.getByRole("button", { name: "Sign with my key" });
  const place = await button.boundingBox();
  await eventually(() => Promise.resolve(assert.equal(other.act({ kind: "pay", to: 0, amount: "2", fee: "0" }), null)));
  await ann.hears("שרה pays you 2.00 BZT");
  const [amountAt, nameAt] = await ann.page.locator(".lines li > :first-child").evaluate((title) => {
    const amount = document.createRange();
    amount.selectNode(title.childNodes[0]);
    return [amount.getBoundingClientRect().x, title.children[0].getBoundingClientRect().x];
  });
  assert.ok(amountAt < nameAt, "a name from right to left stays behind its amount");
  for (let count = 0; count < 11; count += 1) assert.equal(other.act({ kind: "pay", to: 0, amount: "0.1", fee: "0" }), null);
  for (const [amount, rest] of [["6", "3.99"], ["3.98", "0.00"]]) {
    await ann.pay({ name: "שרה" }, amount);
    await ann.page.locator(".figure", { hasText: `${rest} BZT` }).waitFor();
  }
  await ann.sees("3.10 more wait for a block");
  assert.deepEqual(await button.boundingBox(), place);
  await look(ann.page, "news-paid");

  await teacher.ask({ kind: "task", task: firstTaskOf.mining });
  await ann.press("Mine steadily");
  await Promise.all([ann.hears(/^You found block/), ann.hears("2 payments by you, of 9.98 BZT together, are confirmed")]);
  await ann.press("Stop mining");
  await look(ann.page, "news-found");

  await teacher.ask({ kind: "task", task: firstTaskOf.cheats });
  await ann.page.getByText("Give yourself 1,000 BZT").click();
  await ann.press("Try it: Give yourself 1,000 BZT");
  await ann.show("Chain");
  await ann.hears(/שרה stopped your cheat.*only the subsidy/i);
  await look(ann.page, "news-stopped");

  await teacher.ask({ kind: "task", task: endTask });
  await ann.sees("The lesson is over");
  await teacher.end();
  await eventually(() => Promise.resolve(assert.ok(!other.view().isConnected)));
  await look(ann.page, "ending");
  assert.match(await ann.page.innerText("main"), /^The lesson is over.*You mined\s+(\d+) of \1 block.*You made\s+2 payments\s+You got\s+12 payments/s);
});

/** A class before its start. Ann has a page, and Ben has none. */
async function classOfTwo(context: TestContext): Promise<{ teacher: Teacher; ann: Student; wall: Page }> {
  const teacher = await teacherOf(context);
  const ann = await enter(await open(context, `${teacher.address}#${teacher.code}`, "Ann"));
  const [other] = await nodePhones(teacher, 1, () => "Ben");
  context.after(() => other.end());
  await ann.sees("2 students");
  const wall = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  context.after(() => wall.close());
  await wall.goto(teacher.wall);
  return { teacher, ann, wall };
}

void test("a double click counts once, on the wall and on a phone", async (context) => {
  const { teacher, ann, wall } = await classOfTwo(context);
  const twice = (page: Page, name: string): Promise<void> => page.getByRole("button", { name }).dblclick({ delay: 100 });
  const orders: string[] = [];
  wall.on("request", (request) => request.method() === "POST" && orders.push((request.postDataJSON() as Command).kind));
  await twice(wall, "Start the class");
  await ann.choose("to", { name: "Ben" });
  await twice(ann.page, "Ask the bank to pay");
  assert.equal(await ann.page.getByRole("alert").count(), 0);
  for (const name of ["Undo the newest", "Next task", "Network"]) await twice(wall, name);
  await wall.locator(".participants").getByRole("button", { name: "Ann" }).click();
  for (const name of ["Cut the link to", "Heal all links"]) await twice(wall, name);
  assert.deepEqual(orders, ["start", "undo", "task", "cut", "heal"]);
  await ann.sees("Your own ledger says");
  await ann.pay({ name: "Ben" }, "1");
  await teacher.ask({ kind: "task", task: firstTaskOf.team });
  await twice(ann.page, "Take my last payment back");
  await ann.sees("The team has 1 member");
  await ann.show("Mine");
  await twice(ann.page, "Stop mining");
  await ann.sees("Mine steadily");
});

void test("wall and phone say that a restart has ended the team, and do not show the win of the one before", async (context) => {
  const { teacher, ann, wall } = await classOfTwo(context);
  await teacher.ask({ kind: "start" });
  await teacher.ask({ kind: "pace", seconds: 2 });
  await teacher.ask({ kind: "task", task: firstTaskOf.team });
  const lead = async (): Promise<void> => {
    await ann.show("Wallet");
    await ann.pay({ name: "Ben" }, "1");
    await ann.show("Cheat");
    await ann.press("Take my last payment back");
    await ann.sees("You are ahead");
  };
  await lead();
  await ann.press("Publish our chain");
  await wall.getByRole("heading", { name: "The team of Ann took the payment back" }).waitFor();
  await lead();
  await teacher.end("SIGKILL");
  await teacher.start();
  await wall.getByRole("heading", { name: "The team of Ann ended without publishing" }).waitFor();
  for (const [name, page] of Object.entries({ "wall-team-lost": wall, "team-lost": ann.page })) {
    await page.getByText("The team and its secret blocks are lost").waitFor();
    await look(page, name);
  }
});

void test("a new address of the laptop does not cost key and name, and a link plants no key unasked", async (context) => {
  const teacher = await teacherOf(context);
  const ann = await enter(await open(context, `${teacher.address}#${teacher.code}`, "Ann", (page) => page.clock.install()));
  const keys = await keysOf(teacher);
  const stranger = await teacherOf(context);
  await teacher.end();
  teacher.address = "";
  await teacher.start();
  const scanned = await open(context, `${teacher.address}#${teacher.code}`, "Ann");
  await scanned.press("Join");
  await scanned.sees("Go to your old tab");
  await look(scanned.page, "name-taken");

  await ann.sees("No connection");
  await ann.page.clock.fastForward(10_000);
  const move = async (address: string): Promise<void> => {
    await ann.page.getByLabel("new address").fill(new URL(address).host);
    await ann.press("Go there with my key");
  };
  await move(stranger.address);
  await ann.sees("Your class does not answer there");
  await look(ann.page, "move-away");
  await move(teacher.address);
  await ann.sees("Go on as Ann?");
  assert.equal(ann.page.url(), `${teacher.address}#${teacher.code}`);
  await ann.page.reload();
  await ann.press("Yes, it is my key");
  await ann.sees("You are in");

  await ann.page.goto(teacher.address + fragmentOf({ code: teacher.code, name: "Mallory", seed: "1".repeat(64) }));
  await ann.sees("You would lose that seat");
  await look(ann.page, "move-in");
  await ann.press("No, leave it");
  await ann.sees("You are in");
  assert.deepEqual(await keysOf(teacher), keys);
  for (const typed of ["javascript://x", "wall@other", "", "file:///a"]) assert.equal(readPageAddress(typed, "http:"), null, typed);
  assert.equal(readPageAddress(" class.example/join#AB ", "https:"), "https://class.example/join/");
});

/** Serves the classes under /join/, and chooses one by the code of a WebSocket. Gives its address. */
async function serverOf(teachers: Teacher[]): Promise<string> {
  const server = createServer(({ url = "" }, response) => {
    if (!url.startsWith("/join/")) return void response.writeHead(404).end();
    get(teachers[0].address + url.slice("/join/".length), (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)));
  });
  server.on("upgrade", (request, socket, head) => {
    const teacher = teachers.find(({ code }) => request.url === `/join/cable?code=${code}`);
    const denial = JSON.stringify([{ kind: "denied", what: "No class has this code", advice: "" }]);
    if (!teacher) return new WebSocketServer({ noServer: true }).handleUpgrade(request, socket, head, (phone) => phone.send(denial, () => phone.close()));
    forwardUpgrade(request, socket, Number(new URL(teacher.address).port), "/cable");
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/join/`;
}

void test("a second class in one tab keeps neither the old code nor the student out of the first", async (context) => {
  const [monday, friday] = [await teacherOf(context), await teacherOf(context)];
  const address = await serverOf([monday, friday]);
  const ann = await open(context, `${address}#ABCDEFGH`, "Ann");
  await ann.press("Join");
  await ann.sees("No class has this code");
  await ann.page.getByLabel("code on the wall").fill(monday.code);
  await enter(ann);
  await ann.page.goto(`${address}#${friday.code}`);
  await eventually(async () => assert.equal(await ann.page.getByLabel("code on the wall").inputValue(), friday.code));
  await enter(ann);
  await ann.page.reload();
  await ann.sees("You are in");
  await monday.ask({ kind: "rename", student: (await keysOf(monday))[0], name: "Ann of Monday" });
  await ann.page.goto(`${address}#${monday.code}`);
  await ann.sees("Ann of Monday");
  assert.deepEqual(await keysOf(monday), await keysOf(friday));
});

/** Runs in the page: an old MediaQueryList, and a wake lock that is lost at once and counts. */
function imitate(): void {
  Object.assign(MediaQueryList.prototype, { addEventListener: undefined });
  const request = (): Promise<object> => {
    document.body.dataset.locks = `${Number(document.body.dataset.locks ?? 0) + 1}`;
    return Promise.resolve({ released: true, release: () => undefined });
  };
  Object.defineProperty(navigator, "wakeLock", { value: { request } });
}

void test("neither a sleeping screen, nor Back, nor an old MediaQueryList takes a student out of the class", async (context) => {
  const teacher = await teacherOf(context);
  const ann = await enter(await open(context, `${teacher.address}#${teacher.code}`, "Ann", (page) => page.addInitScript(imitate)));
  await ann.page.locator("[data-locks='1']").waitFor();
  await ann.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await ann.page.locator("[data-locks='2']").waitFor();
  await ann.page.goBack();
  await ann.hears("Go back once more to leave the class");
  await ann.sees("You are in");
  await ann.page.goBack();
  assert.equal(ann.page.url(), "about:blank");
});

void test("a browser that does not know 'wasm-unsafe-eval' gets no raw error, but the version that it needs", async (context) => {
  const teacher = await teacherOf(context);
  const page = await browser.newPage();
  await page.route(teacher.address, async (route) => {
    const answer = await fetch(teacher.address);
    const policy = answer.headers.get("Content-Security-Policy")?.replace("'wasm-unsafe-eval'", "") ?? "";
    await route.fulfill({ body: await answer.text(), contentType: "text/html", headers: { "Content-Security-Policy": policy } });
  });
  await page.goto(teacher.address);
  const said = await page.getByRole("alert").innerText();
  assert.match(said, /needs iOS 16/);
  assert.doesNotMatch(said, /Error/);
});
