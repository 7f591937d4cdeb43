// SPDX-License-Identifier: Apache-2.0
// Thirty names are legible in the picture: each is drawn whole, none covers another, and no link crosses a participant.
import assert from "node:assert/strict";
import { Geometry, pointOn } from "../../src/network/geometry";
import { cross } from "../../src/network/untangle";
import { rooms } from "./rooms";
import { eventually, visits } from "./visit";

const visit = visits();
const given = "Amara Ben Chloé Dmitri Elif Farid Greta Hiro Inès Jamal Kasia Leon Maximilian Noor Oskar".split(" ");
const names = [...given, ...given.map((name) => `${name} K.`)];

interface Drawn {
  text: string;
  left: number;
  right: number;
  y: number;
  size: number;
}

/** Keeps the texts that the canvas of the participants shows. It runs in the page. */
function recordTexts(): void {
  const drawn: Drawn[] = [];
  Object.assign(window, { drawn });
  const pen = CanvasRenderingContext2D.prototype;
  for (const name of ["clearRect", "strokeText"] as const) {
    const original = Reflect.get(pen, name) as (...values: unknown[]) => void;
    pen[name] = function (this: CanvasRenderingContext2D, ...values: unknown[]): void {
      original.apply(this, values);
      if (this.canvas !== document.querySelectorAll("canvas")[1]) return;
      if (name === "clearRect") return void drawn.splice(0);
      const [text, x, y] = values as [string, number, number];
      const { actualBoundingBoxLeft, actualBoundingBoxRight } = this.measureText(text);
      drawn.push({ text, left: x - actualBoundingBoxLeft, right: x + actualBoundingBoxRight, y, size: Number(/(\d+)px/.exec(this.font)?.[1]) });
    };
  }
}

for (const [room, options] of Object.entries({ ...rooms, laptop: {} })) {
  visit(
    `thirty names and the word “attacker” are legible on a ${room}`,
    async (visitor) => {
      const { page } = visitor;
      await page.addInitScript(recordTexts);
      const worlds = [
        { settings: `set=participants=30&set=topology=regular:4&set=names=${encodeURIComponent(JSON.stringify(names))}`, expected: names },
        { settings: "set=attack.kind=forge", expected: ["Alice", "Judy", "attacker"] },
      ];
      for (const { settings, expected } of worlds) {
        await visitor.open(`#scenario=classroom&${settings}&at=5`);
        await eventually(async () => {
          const drawn = await page.evaluate(() => Reflect.get(window, "drawn") as Drawn[]);
          const { width, height } = (await page.locator(".layers").boundingBox()) ?? assert.fail("no picture");
          assert.deepEqual(expected.filter((name) => !drawn.some(({ text }) => text === name)), []);
          for (const one of drawn) {
            assert.ok(one.size >= 11 && one.left >= 0 && one.right <= width && one.y >= one.size / 2 && one.y + one.size / 2 <= height, one.text);
            const covered = drawn.filter((other) => other.left < one.right && one.left < other.right && Math.abs(other.y - one.y) < one.size);
            assert.deepEqual(covered, [one]);
          }
        });
        if (process.env.PICTURES) await page.locator(".card.network").screenshot({ path: `${process.env.PICTURES}/names-${room}-${expected.length}.png` });
        const { world } = await visitor.run();
        const geometry = new Geometry(world, (text, size) => text.length * size * 0.6);
        geometry.resize((await page.locator(".layers").boundingBox()) ?? assert.fail("no picture"));
        for (const link of world.links) {
          const points = Array.from({ length: 41 }, (_, step) => pointOn(geometry.linkOf(...link), step / 40));
          const isCrossed = (who: (typeof link)[0]): boolean => points.some(({ x, y }) => Math.hypot(x - geometry.x[who], y - geometry.y[who]) < geometry.radius - 0.1);
          assert.deepEqual(Array.from(world.participants.keys()).filter(isCrossed), []);
        }
      }
    },
    options,
  );
}

const surnames = ["Featherstonehaugh", "Papadopoulos"];
const longNames = surnames.flatMap((surname) => given.map((name, index) => `${name} ${surname}-${given.at(-index)}`));
const circle = names.flatMap((name, who) => [1, 2].map((step) => `${name},${names[(who + step) % names.length]}`.replaceAll(" ", "")));
const classes = { names, "long names": longNames, links: circle };

for (const [title, lines] of Object.entries(classes)) {
  visit(`on a laptop, a class from a file of ${title} has fewer crossings than links`, async (visitor) => {
    const { page } = visitor;
    await visitor.open("#scenario=classroom&set=workload.rounds=1&at=0");
    await visitor.drop({ "own.txt": lines.join("\n") });
    await visitor.begin(() => visitor.press("Run it"));
    const { world } = await visitor.goToEnd();
    const geometry = new Geometry(world, (text, size) => text.length * size * 0.6);
    geometry.resize((await page.locator(".layers").boundingBox()) ?? assert.fail("no picture"));
    const { kind, labels, points } = geometry.layout;
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/class of ${title}.png` });
    assert.deepEqual([kind, new Set(labels).size], ["free", names.length]);
    const crossings = world.links.flatMap(([a, b], index) => world.links.slice(0, index).filter(([c, d]) => cross(points[a], points[b], points[c], points[d])));
    assert.ok(crossings.length < world.links.length, `${crossings.length} crossings`);
  }, { colorScheme: lines === longNames ? "light" : "dark" });
}
