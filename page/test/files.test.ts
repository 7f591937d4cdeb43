// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Choice } from "#messages/run";
import { choiceOf, withNeededFiles } from "../src/files/choices";
import { type OwnFile, ownFile, refusalOf, withFiles } from "../src/files/own_file";
import { attackChoice } from "../src/laboratory/settings";
import { sceneOf } from "./world";

const file = (name: string, text: string | Buffer): OwnFile => ownFile(name, Buffer.from(text));
const choice = (scenario: string, ...settings: string[]): Choice => ({ scenario, settings, actions: [] });
const names = file("class.txt", "Anna\nBen\n");
const network = file("net.edges", "0 1\n");

void test("a text is taken for what it looks like, in each encoding", () => {
  const texts = [
    ["names", "Anna\nBen\nCem\n"],
    ["names", "Anna Adler\nBen Berg\n"],
    ["names", "Adler, Anna\r\nBerg, Ben\r\nBerg, Cem\r\nDahl, Dora\r\n"],
    ["network", "# a line\nAnna Ben\nBen Cem\n"],
    ["network", "source,target,latency_ms\n0,1,20\n1,2,30\n"],
    ["network", "<graphml/>"],
  ];
  for (const [role, text] of texts) {
    const wide = (): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");
    for (const bytes of [text, wide(), wide().swap16()]) assert.equal(file("a.txt", bytes).role, role, text);
  }
});

void test("all bytes are sent as they are", () => {
  const bytes = Buffer.from(Array.from({ length: 20_000 }, (_, index) => index % 256));
  assert.equal(file("a", bytes).base64, bytes.toString("base64"));
});

void test("a file that replaces another counts once against the limits", () => {
  assert.equal(refusalOf([names], [{ name: "class.txt", size: 8_000_000 }]), null);
  assert.match(refusalOf([names], [{ name: "b", size: 8_000_000 }]) ?? "", /8,000,009 bytes, and the page takes 8,000,000/);
});

void test("a run gets only the files that it may name", () => {
  const own = [names, file("ten_participants.edges", "0 1\n")];
  assert.deepEqual(withNeededFiles(choice("classroom"), own), choice("classroom"));
  const { files } = withNeededFiles(choice("classroom", 'names="lists/class.txt"'), own);
  assert.deepEqual(files, [{ name: names.name, base64: names.base64 }]);
});

void test("files replace the settings that contradict them, and take their own with them when they are removed", () => {
  const first = choice("classroom");
  const own = withFiles([], [names, network]);
  const chosen = choiceOf(own, choice("race", "seed=3", "participants=12", "topology=ring"), first);
  assert.deepEqual(chosen, choice("race", "seed=3", "names=class.txt", "topology=net.edges"));
  assert.deepEqual(choiceOf([], withNeededFiles(chosen, own), first), choice("race", "seed=3"));
  assert.deepEqual(choiceOf([], withNeededFiles(choice("a.toml"), [file("a.toml", "")]), first), first);
});

void test("a new scenario does not get the names and the network of an earlier run", () => {
  const own = withFiles(withFiles([], [names, network]), [file("mine.toml", "")]);
  assert.deepEqual(choiceOf(own, choice("classroom"), choice("classroom")), choice("mine.toml"));
});

void test("an attack keeps the visitor's network, also if it needs another scenario", () => {
  const world = { ...sceneOf({ events: [] }).run.world, possibleAttacks: ["race"] };
  const shown = withNeededFiles(choice("race", "workload.rounds=1", "topology=net.edges"), [network]);
  assert.deepEqual(attackChoice(world, shown, "forge"), { ...choice("forge", "topology=net.edges"), files: shown.files });
  assert.deepEqual(attackChoice(world, shown, "race").settings, [...shown.settings, "attack.kind=race"]);
});
