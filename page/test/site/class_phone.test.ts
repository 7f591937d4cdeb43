// SPDX-License-Identifier: Apache-2.0
// A phone with the engine of Safari takes part in a class. PICTURES names a folder for a screenshot of each screen.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { endTask, firstTaskOf } from "../../src/class/tasks";
import { eventually } from "../browser/visit";
import { Teacher } from "../class/teacher";
import { WebKit } from "./webkit";

/** Runs in the page. Types into the field with this label, or chooses the first classmate in its list. */
function fill(label: string, text: string): void {
  const field = Array.from(document.querySelectorAll("label")).find((each) => each.textContent.startsWith(label))?.control;
  if (!field) throw new Error(`no field "${label}"`);
  field.focus();
  if (!(field instanceof HTMLSelectElement)) return void document.execCommand("insertText", false, text);
  field.selectedIndex = 1;
  field.dispatchEvent(new Event("change", { bubbles: true }));
}

/** Runs in the page. */
function press(name: string): void {
  const button = Array.from(document.querySelectorAll("button")).find((each) => each.textContent === name);
  if (!button) throw new Error(`no button "${name}"`);
  button.click();
}

void test("a phone in WebKitGTK joins, pays and mines", async (context) => {
  const teacher = await new Teacher().start("127.0.0.1", "--simulated", "1");
  context.after(() => teacher.end());
  const phone = await WebKit.start();
  context.after(phone.end);
  const use = (name: string): Promise<void> => eventually(() => phone.evaluate(press, name));
  const sees = async (text: RegExp, picture: string): Promise<void> => {
    await eventually(async () => assert.match(await phone.evaluate(() => document.body.innerText), text));
    assert.ok(await phone.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${picture} is too wide`);
    if (process.env.PICTURES) await phone.screenshot(join(process.env.PICTURES, `webkit-${picture}.png`));
  };
  await phone.open(`${teacher.address}#${teacher.code}`);
  await phone.resize(460, 720);
  await eventually(() => phone.evaluate(fill, "your name", "Kit"));
  await sees(/Join the class/, "join");
  await use("Join");
  await sees(/The class has 2 students/, "lobby");
  await teacher.ask({ kind: "start" });
  await sees(/The bank says/, "bank");
  await teacher.ask({ kind: "pace", seconds: 2 });
  await teacher.ask({ kind: "weight", student: (await teacher.ask()).state.students.find(({ isSimulated }) => isSimulated)?.key ?? "", weight: 0 });
  await teacher.ask({ kind: "task", task: firstTaskOf.wallet });
  await sees(/1 neighbour/, "wallet");
  await phone.evaluate(fill, "to", "");
  await use("Sign with my key and send");
  await sees(/1\.00 to .*\s+in no block yet/, "paid");
  await teacher.ask({ kind: "task", task: firstTaskOf.mining });
  await use("Mine steadily");
  await sees(/Your payment of 1\.00 BZT .* is confirmed/, "mine");
  await use("Chain");
  await sees(/you · \d+ payment/, "chain");
  await teacher.ask({ kind: "task", task: firstTaskOf.team });
  await sees(/Mine in secret.*1\.00 to .*confirmation/s, "cheat");
  await teacher.ask({ kind: "task", task: endTask });
  await sees(/You made\s+1 payment/, "ending");
  assert.deepEqual(phone.errors, []);
});
