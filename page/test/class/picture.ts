// SPDX-License-Identifier: Apache-2.0
// Makes the picture of a class: the wall after a cut, beside a phone that mines.
import assert from "node:assert/strict";
import { savePicture } from "../browser/png";
import { eventually, openBrowser } from "../browser/visit";
import { nodePhones, tipsOf } from "./node_phones";
import { Student } from "./student";
import { sleep, Teacher } from "./teacher";

const names = ["Jonas", "Aiko", "Sam", "Zoë", "Omar", "Liza", "Priya", "Tom", "Fatima"];

const teacher = await new Teacher().start();
const browser = await openBrowser();
const mina = await Student.open(browser, `${teacher.address}#${teacher.code}`, "Mina", []);
await mina.press("Join");
await mina.sees("You are in");
const phones = await nodePhones(teacher, names.length);
try {
  await eventually(async () => assert.equal((await teacher.ask()).state.students.length, names.length + 1));
  for (const [index, phone] of phones.entries()) await teacher.ask({ kind: "rename", student: phone.view().key, name: names[index] });
  await teacher.ask({ kind: "start" });
  await teacher.ask({ kind: "task", task: 5 });
  await teacher.ask({ kind: "pace", seconds: 4 });
  await teacher.ask({ kind: "split" });
  const wall = await browser.newPage({ viewport: { width: 1120, height: 667 } });
  await wall.goto(teacher.wall);
  await mina.show("Mine");
  await mina.press("Mine steadily");
  for (const phone of phones) phone.act({ kind: "mine", isOn: true });
  while (tipsOf(phones).size !== 2 || phones.some((phone) => (phone.view().ledger?.height ?? 0) < 2)) await sleep(200);
  await wall.getByText("Two networks, two ledgers").waitFor();
  const pictures = await Promise.all([wall, mina.page].map(async (page) => (await page.screenshot()).toString("base64")));
  const both = await browser.newPage({ viewport: { width: 1120 + 375 + 6, height: 667 } });
  const images = pictures.map((png) => `<img src="data:image/png;base64,${png}">`);
  await both.setContent(`<body style="display: flex; gap: 6px; margin: 0; background: #16202c">${images.join("")}`);
  await savePicture(both, "../docs/class.png");
} finally {
  for (const phone of phones) phone.end();
  await browser.close();
  await teacher.end();
}
