// SPDX-License-Identifier: Apache-2.0
// Measures a server with twenty classes of thirty behind Caddy. All students mine, each pays every two minutes, and each wall
// asks as the real one does. The first argument is the number of minutes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { Part } from "#messages/run";
import { eventually } from "../browser/visit";
import { nodePhones } from "./node_phones";
import { School } from "./school";
import { sleep } from "./teacher";

const [rooms, students, paymentSeconds] = [20, 30, 120];
const seconds = 60 * Number(process.argv[2] ?? 2);
/** Of /proc/PID/stat on Linux. */
const ticksPerSecond = 100;

const sum = (ids: number[], of: (id: number) => number): number => ids.reduce((all, id) => all + of(id), 0);
const usedBy = (id: number): number => sum(readFileSync(`/proc/${id}/stat`, "utf8").split(" ").slice(13, 15).map(Number), (ticks) => ticks / ticksPerSecond);
/** Pages that several processes share count for each of them. */
const peakOf = (id: number): number => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]) / 1000;

// Caddy has made its own certificate.
process.env.NODE_TLS_REJECT_UNAUTHORIZED = "0";
const school = await new School().start();
const classes = [];
let isOver = false;
try {
  school.address = await school.startProxy();
  while (classes.length < rooms) {
    const own = await school.make();
    const phones = await nodePhones({ address: `${school.address}join/`, code: own.code }, students);
    classes.push({ own, phones });
    await eventually(async () => assert.equal((await school.ask(own)).present.filter(Boolean).length, students));
  }
  for (const { own } of classes) await school.ask(own, { kind: "start" }).then(() => school.ask(own, { kind: "task", task: 3 }));
  const walls = classes.map(async ({ own }) => {
    const seen = { run: 0, events: 0, blocks: 0, payments: 0, transfers: 0 };
    while (!isOver) {
      await school.ask(own);
      const query = Object.entries(seen).map(([name, count]) => `${name}=${count}`).join("&");
      const part = (await (await school.request(`wall/api/run?${query}`, `Bearer ${own.secret}`)).json()) as Part;
      seen.run = part.world?.edition ?? seen.run;
      for (const name of ["events", "blocks", "payments", "transfers"] as const) seen[name] += part[name].length;
      await sleep(250);
    }
    return seen.blocks - 1;
  });
  await sleep(5000);
  const phones = classes.flatMap((one) => one.phones);
  for (const phone of phones) assert.equal(phone.act({ kind: "mine", isOn: true }), null);
  const groups = { "the server and its classes": [school.server?.pid ?? NaN, ...school.workers()], Caddy: [school.proxy?.pid ?? NaN] };
  const [before, start] = [Object.values(groups).map((ids) => sum(ids, usedBy)), performance.now()];
  let paid = 0;
  for (let count = 0; count < (seconds * phones.length) / paymentSeconds; count += 1) {
    if (!phones[(count * 31) % phones.length].act({ kind: "pay", to: (count * 7 + 1) % students, amount: "0.1", fee: "0.01" })) paid += 1;
    await sleep(Math.max(0, start + (1000 * (count + 1) * paymentSeconds) / phones.length - performance.now()));
  }
  const passed = (performance.now() - start) / 1000;
  Object.entries(groups).forEach(([name, ids], index) => console.log(`${name}: ${((sum(ids, usedBy) - before[index]) / passed).toFixed(2)} of a core, ${sum(ids, peakOf).toFixed(0)} MB`));
  console.log("the target for both together: less than 1 core and 1000 MB");
  isOver = true;
  const [blocks, visits] = [sum(await Promise.all(walls), Number), sum(await Promise.all(classes.map(async ({ own }) => (await school.ask(own)).visits)), Number)];
  console.log(`${phones.length} students, ${passed.toFixed(0)} s, ${paid} payments, ${blocks} blocks, ${visits} connections`);
} finally {
  isOver = true;
  for (const { phones } of classes) for (const phone of phones) phone.end();
  await school.end();
}
