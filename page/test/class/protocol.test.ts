// SPDX-License-Identifier: Apache-2.0
// A short class without a browser uses each command and each action. All answers must have the generated types.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PhoneAction, Command, Ledger, PhoneView, Wall } from "#messages/class";
import type { Device } from "../../src/class/device";
import { endTask, firstTaskOf } from "../../src/class/tasks";
import { Simulator } from "../../src/worker/simulator";
import { eventually } from "../browser/visit";
import { assertTypes } from "../truth/shapes";
import { nodePhones, tipsOf } from "./node_phones";
import { Teacher } from "./teacher";

/** The compiler demands a member for each kind, and the test that each was accepted. */
const unusedCommands: Record<Command["kind"], true> = {
  start: true, simulate: true, empty: true, split: true, heal: true, undo: true, pause: true, door: true,
  task: true, pace: true, cut: true, weight: true, rename: true, remove: true, freeze: true, balance: true,
};
const unusedActions: Record<PhoneAction["kind"], true> = {
  bank: true, pay: true, mine: true, attempt: true, twice: true, forge: true, inflate: true, tamper: true,
  lead: true, follow: true, publish: true, leave: true,
};

void test("a class answers with the members and kinds of its types, and takes all its commands and actions", async (context) => {
  const teacher = await new Teacher().start();
  context.after(() => teacher.end());
  const requests = context.mock.method(Simulator.prototype, "answer");
  const unused = new Set([...Object.keys(unusedCommands), ...Object.keys(unusedActions)]);
  const walls: Wall[] = [];
  const order = async (...commands: Command[]): Promise<void> => {
    for (const command of commands) {
      walls.push(await teacher.ask(command));
      unused.delete(command.kind);
    }
  };
  const until = (check: () => unknown): Promise<void> => eventually(() => Promise.resolve(assert.ok(check(), String(check))));
  /** A phone refuses an action until it has heard of the task, and limits their rate. */
  const act = async (phone: Device, action: PhoneAction): Promise<PhoneView> => {
    await eventually(() => Promise.resolve(assert.equal(phone.act(action), null)));
    unused.delete(action.kind);
    return phone.view();
  };
  const ledgerOf = (phone: Device): Ledger => phone.view().ledger ?? assert.fail("the class has not started");

  await order({ kind: "simulate" }, { kind: "empty" }, { kind: "door", isOpen: true });
  const joined = await nodePhones(teacher, 3);
  context.after(() => joined.forEach((phone) => phone.end()));
  await until(() => joined.every((phone) => phone.view().students.length === 3));
  const keys = (await teacher.ask()).state.students.map(({ key }) => key);
  const phones = keys.map((key) => joined.find((phone) => phone.view().key === key) ?? assert.fail());
  const [ada, ben, cleo] = phones;
  const student = keys[2];
  const begin = async (task: number): Promise<void> => {
    await order({ kind: "task", task });
    await until(() => phones.every((phone) => phone.view().status?.task === task));
  };

  await order({ kind: "start" }, { kind: "pace", seconds: 2 }, { kind: "pause", isOn: false }, { kind: "rename", student, name: "Cleo" });
  await act(ada, { kind: "bank", to: 1, amount: "1" });
  await until(() => ada.view().status?.bank?.payments.length);
  await order({ kind: "freeze", student, isOn: true }, { kind: "balance", student, amount: 5 }, { kind: "undo" });

  await begin(firstTaskOf.cheats);
  await until(() => phones.every((phone) => ledgerOf(phone).neighbours.length > 0));
  await act(ada, { kind: "pay", to: 1, amount: "1", fee: "0.01" });
  await act(ada, { kind: "attempt" });
  await act(ada, { kind: "mine", isOn: true });
  await until(() => ledgerOf(ben).payments[0]?.confirmations);
  await act(ada, { kind: "mine", isOn: false });
  await act(cleo, { kind: "inflate" });
  await until(() => cleo.view().cheat?.verdicts.length && phones.some((phone) => ledgerOf(phone).refused.length > 0));
  await act(ada, { kind: "tamper" });
  await act(ben, { kind: "forge", to: 0 });
  await act(cleo, { kind: "twice", to: 0, also: 1 });

  await begin(firstTaskOf.team);
  await act(ben, { kind: "pay", to: 0, amount: "1", fee: "0.01" });
  await act(ben, { kind: "lead" });
  await until(() => ada.view().status?.team);
  await act(ada, { kind: "follow" });
  await order({ kind: "weight", student, weight: 2 });
  await act(ada, { kind: "leave" });
  await act(ada, { kind: "mine", isOn: false });
  await act(ben, { kind: "publish" });
  await until(() => tipsOf(phones).size === 1);

  await order({ kind: "cut", one: 0, other: 1, isOn: true }, { kind: "split" }, { kind: "heal" }, { kind: "remove", student });
  await until(() => cleo.view().denial);
  await order({ kind: "task", task: endTask });
  assert.deepEqual(Array.from(unused), []);

  const replies = (areViews: boolean): unknown[] =>
    requests.mock.calls.flatMap(({ arguments: [target], result }) =>
      result?.status === 200 && (target === "/view") === areViews ? [JSON.parse(new TextDecoder().decode(result.body)) as unknown] : []);
  assertTypes("build/messages/class", { Wall: walls, PhoneView: replies(true), Output: replies(false) });
  const part: unknown = await (await fetch(`${teacher.wall}api/run?run=0&events=0&blocks=0&payments=0&transfers=0`)).json();
  assertTypes("build/messages/run", { Part: [part] });
});
