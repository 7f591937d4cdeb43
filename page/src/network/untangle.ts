// SPDX-License-Identifier: Apache-2.0
// Places a network so that few links cross, no link runs through a participant, and each participant has room for a name.
import type { World } from "#messages/run";

export interface Point {
  x: number;
  y: number;
}

/** The search uses one size, so that participants keep their places when the picture changes its own. */
const field = { x: 700, y: 460 };
/** The room of each of 30 participants in the field, and how far links stay from its middle. */
const roomOfThirty = { x: 112, y: 66, clearance: 26 };
const rounds = 600;

export function distanceFromLine(point: Point, from: Point, to: Point): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const part = Math.max(0, Math.min(1, ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy)));
  return Math.sqrt((point.x - from.x - part * dx) ** 2 + (point.y - from.y - part * dy) ** 2);
}

const turn = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
export const cross = (a: Point, b: Point, c: Point, d: Point): boolean => turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;

/** How much a participant harms the picture, counted in crossings. `strictness` weighs what must not happen in the end. */
function costOf(point: Point, points: Point[], links: { from: Point; to: Point }[], strictness: number): number {
  const scale = Math.sqrt(30 / points.length);
  const intrusion = (part: number): number => (part < 1 ? strictness * (1.3 - part) : 0);
  const touch = (other: Point, from: Point, to: Point): number =>
    other === from || other === to ? 0 : intrusion(distanceFromLine(other, from, to) / (roomOfThirty.clearance * scale));
  let cost = 0;
  for (const other of points) {
    if (other === point) continue;
    const dx = Math.abs(other.x - point.x) / (roomOfThirty.x * scale);
    const dy = Math.abs(other.y - point.y) / (roomOfThirty.y * scale);
    cost += 2 * intrusion(Math.max(dx, dy)) + 1 / (0.5 + dx * dx + dy * dy);
  }
  for (const { from, to } of links) {
    cost += touch(point, from, to);
    if (from !== point && to !== point) continue;
    cost += ((to.x - from.x) ** 2 + (to.y - from.y) ** 2) / (200 * scale) ** 2;
    for (const other of points) cost += touch(other, from, to);
    for (const link of links) if (cross(from, to, link.from, link.to)) cost += 1;
  }
  return cost;
}

/** Simulated annealing: a move may raise the cost, by less in each round. It begins at the program's places. */
function annealed(world: World): Point[] {
  const points = Array.from(world.participants, ({ x, y }) => ({ x: x * field.x, y: y * field.y }));
  const links = world.links.map(([one, other]) => ({ from: points[one], to: points[other] }));
  let state = 1;
  const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  for (let round = 0; round < rounds; round += 1) {
    const heat = 1 - round / rounds;
    const strictness = 0.5 + 30 * (1 - heat) ** 3;
    for (const point of points) {
      const before = { ...point };
      const allowed = costOf(point, points, links, strictness) + 4 * heat * random();
      const reach = random() ** 2;
      for (const key of ["x", "y"] as const) point[key] = Math.max(0, Math.min(field[key], point[key] + (random() - 0.5) * reach * field.x));
      if (!(costOf(point, points, links, strictness) <= allowed)) Object.assign(point, before);
    }
  }
  return points.map(({ x, y }) => ({ x: x / field.x, y: y / field.y }));
}

let last = { network: "", points: [] as Point[] };

/** Gives places from 0 to 1, always the same for one network. The last ones are kept, since each action begins a new run. */
export function untangled(world: World): Point[] {
  const network = JSON.stringify([world.participants.length, world.links]);
  if (network !== last.network) last = { network, points: annealed(world) };
  return last.points;
}
