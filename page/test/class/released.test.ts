// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { ClassState } from "#messages/class";
import type { OwnClass } from "../../src/class/rooms/own_classes";
import { sampleOf, samples } from "../samples/samples";
import { School } from "./school";

void test("a folder of --rooms of 28a4b0d keeps its password, links, students and ledger", async (context) => {
  const { used, unused, state, ledger } = sampleOf<{ used: OwnClass; unused: OwnClass; state: ClassState; ledger: string }>("rooms.json");
  const school = new School();
  cpSync(join(samples, "rooms"), school.folder, { recursive: true });
  const password = school.password();
  await school.start();
  context.after(school.end);

  const now = (await school.ask(used)).state;
  assert.deepEqual(now, { ...now, ...state }, "a later release may add members");
  const saved = await school.request("wall/api/ledger", `Bearer ${used.secret}`);
  assert.equal(Buffer.from(await saved.arrayBuffer()).toString("base64"), ledger);
  assert.equal((await school.ask(unused)).state.code, unused.code);
  assert.equal((await school.tryToMake(password)).status, 200);
  assert.equal(school.log, "");
});
