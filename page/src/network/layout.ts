// SPDX-License-Identifier: Apache-2.0
// Where participants and their names are in a picture of a given size, in CSS pixels.
import type { ParticipantNumber, World } from "#messages/run";
import { roleOf } from "../roles";
import { distanceFromLine, type Point, untangled } from "./untangle";

export interface Size {
  width: number;
  height: number;
}

/** The width of a text in a font of this size. */
export type Measure = (text: string, size: number) => number;

export interface Layout {
  /** "free": rings with straight links. "columns": in two columns, with the names outside and all links between. */
  kind: "free" | "columns";
  points: Point[];
  /** Of a participant; in columns, half of its width. */
  radius: number;
  /** The names as they are written; null if there is no room for them. */
  labels: string[] | null;
  labelSize: number;
}

/** One direction is stretched at most this much more than the other. */
const mostStretch = 1.7;
/** Networks up to this size are shown with all names, so they need no zoom. */
export const fewParticipants = 50;
export const leastLabelledRadius = 11;
const leastRow = 15;

export const largestRadius = ({ width, height }: Size): number => Math.max(16, Math.min(38, width / 28, height / 18));
export const labelSizeOf = (radius: number): number => Math.max(12, Math.round(radius / 2));
/** How far below the middle of a participant its name is. */
export const labelDrop = (radius: number): number => radius * 1.2 + labelSizeOf(radius) * 0.75;

function nearest(points: Point[]): number {
  let least = 200;
  points.forEach((one, index) => {
    for (const other of points.slice(0, index)) least = Math.min(least, Math.hypot(one.x - other.x, one.y - other.y));
  });
  return least;
}

function freeLayout(world: World, size: Size): Layout {
  const participants = Array.from(world.participants);
  const { width, height } = size;
  const span = (values: number[]): [number, number] => [
    values.reduce((one, other) => Math.min(one, other)),
    values.reduce((one, other) => Math.max(one, other)),
  ];
  const [left, right] = span(participants.map(({ x }) => x));
  const [top, bottom] = span(participants.map(({ y }) => y));
  // Labels need room, most of it below.
  const largest = participants.length > 200 ? 10 : largestRadius(size);
  const side = Math.min(1.8 * largest + 12, width * 0.07 + 8);
  const above = 1.7 * largest;
  const below = labelDrop(largest) + labelSizeOf(largest) * (world.attack === "" ? 0.8 : 1.9);
  let wide = Math.max(1, width - 2 * side) / Math.max(right - left, 0.001);
  let high = Math.max(1, height - above - below) / Math.max(bottom - top, 0.001);
  wide = Math.min(wide, high * mostStretch);
  high = Math.min(high, wide * mostStretch);
  const points = participants.map(({ x, y }) => ({
    x: width / 2 + (x - (left + right) / 2) * wide,
    y: (height + above - below) / 2 + (y - (top + bottom) / 2) * high,
  }));
  const spacing = points.length > 300 ? Math.sqrt((width * height) / points.length) : nearest(points);
  // Dots leave more room for links.
  const radius = Math.min(largestRadius(size), spacing * (points.length > 200 ? 0.2 : 0.3));
  return { kind: "free", points, radius, labels: null, labelSize: labelSizeOf(radius) };
}

/** Whether all names are whole and apart, and no link runs through a participant. Links that come and go may do so. */
function isLegible(world: World, { points, radius, labelSize }: Layout, labels: string[], size: Size, measure: Measure): boolean {
  if (radius < leastLabelledRadius || (world.links.length === 0 && points.length > 2)) return false;
  const boxes = points.map(({ x, y }, who) => ({ x, y: y + labelDrop(radius), half: measure(labels[who], labelSize) / 2 }));
  const isFree = ({ x, y, half }: (typeof boxes)[number], who: number): boolean =>
    x - half >= 0 &&
    x + half <= size.width &&
    points.every((point, other) => {
      const box = boxes[other];
      const meetsLabel = Math.abs(box.x - x) < box.half + half + 2 && Math.abs(box.y - y) < labelSize;
      const meetsRing = Math.abs(point.x - x) < half + radius * 0.8 && Math.abs(point.y - y) < labelSize / 2 + radius;
      return other === who || (!meetsLabel && !meetsRing);
    });
  const isClear = (link: ParticipantNumber[]): boolean =>
    points.every((point, who) => link.some((end) => end === who) || distanceFromLine(point, points[link[0]], points[link[1]]) > radius);
  return boxes.every(isFree) && world.links.every(isClear);
}

/** An order around a circle in which links are short. It is the best that swaps of two reach. */
function circularPlaces(world: World): number[] {
  const count = world.participants.length;
  const neighbours = Array.from({ length: count }, (): number[] => []);
  for (const [one, other] of world.links) {
    neighbours[one].push(other);
    neighbours[other].push(one);
  }
  const order = new Set<number>();
  const visit = (who: number): void => {
    if (order.has(who)) return;
    order.add(who);
    neighbours[who].forEach(visit);
  };
  neighbours.forEach((_, who) => visit(who));
  const places: number[] = [];
  Array.from(order).forEach((who, place) => (places[who] = place));
  const lengthOf = (who: number): number =>
    neighbours[who].reduce((sum, other) => sum + Math.min(Math.abs(places[who] - places[other]), count - Math.abs(places[who] - places[other])), 0);
  for (let isBetter = true; isBetter; ) {
    isBetter = false;
    for (let one = 0; one < count; one += 1) {
      for (let other = 0; other < one; other += 1) {
        const before = lengthOf(one) + lengthOf(other);
        [places[one], places[other]] = [places[other], places[one]];
        if (lengthOf(one) + lengthOf(other) < before) isBetter = true;
        else [places[one], places[other]] = [places[other], places[one]];
      }
    }
  }
  return places;
}

/** Turns the circle so that the fewest links lead from its first `rows` places to the others. */
function turned(world: World, places: number[], rows: number): number[] {
  const turns = places.map((_, turn) => places.map((place) => (place + turn) % places.length));
  const across = turns.map((turn) => world.links.filter(([one, other]) => turn[one] < rows !== turn[other] < rows).length);
  return turns[across.indexOf(Math.min(...across))];
}

function cut(name: string, room: number, width: (text: string) => number): string {
  if (width(name) <= room) return name;
  const letters = Array.from(name).slice(0, 100);
  while (letters.length > 1 && width(`${letters.join("")}…`) > room) letters.pop();
  return `${letters.join("")}…`;
}

/** Beside each name there is room for this many pixels of marks. */
const marksWidth = 40;

function columnLayout(world: World, { width, height }: Size, measure: Measure): Layout | null {
  const names = Array.from(world.participants.keys(), (who) => {
    const { name } = world.participants[who];
    const role = roleOf(world, who);
    return role ? `${name} (${role})` : name;
  });
  const rows = Math.ceil(names.length / 2);
  const row = Math.min(44, (height - 8) / rows);
  if (row < leastRow) return null;
  const labelSize = Math.max(11, Math.min(18, Math.floor(row * 0.66), Math.floor(width / 30)));
  const radius = labelSize * 1.15;
  const labels = names.map((name) => cut(name, width * 0.41 - 2 * radius - marksWidth / 2, (text) => measure(text, labelSize)));
  const longest = Math.max(...labels.map((label) => measure(label, labelSize)));
  const reach = Math.max(width * 0.09 + radius, Math.min(width / 2 - longest - radius - marksWidth - 8, height * 0.6));
  const points = turned(world, circularPlaces(world), rows).map((place) => {
    const isLeft = place < rows;
    const line = isLeft ? place : 2 * rows - 1 - place;
    return { x: width / 2 + (isLeft ? -reach : reach), y: height / 2 + (line - (rows - 1) / 2) * row };
  });
  return { kind: "columns", points, radius, labels, labelSize };
}

/** Up to this many participants are easy to follow in columns. With more links for each, or less area, no places are legible. */
const untangling = { above: 10, mostLinks: 3, leastArea: 5000 };
const untangledRadii = [17, 14, 12, leastLabelledRadius];
/** A longer name may be cut. */
const nameWidth = 96;

/** Layouts with few crossings, the one with the largest rings first. */
function untangledLayouts(world: World, { width, height }: Size, labels: string[], measure: Measure): Layout[] {
  const count = world.participants.length;
  if (count <= untangling.above || world.links.length > untangling.mostLinks * count || width * height < untangling.leastArea * count) return [];
  return untangledRadii.map((radius) => {
    const labelSize = labelSizeOf(radius);
    const side = 8 + Math.max(2 * radius, ...labels.map((label) => measure(label, labelSize) / 2));
    const [above, below] = [radius + 14, labelDrop(radius) + labelSize * 1.9];
    const points = untangled(world).map(({ x, y }) => ({ x: side + x * (width - 2 * side), y: above + y * (height - above - below) }));
    return { kind: "free", points, radius, labels, labelSize };
  });
}

/** The program's layout if names or first names are legible in it, or else an untangled one. Otherwise two columns, if they have room. */
export function layoutOf(world: World, size: Size, measure: Measure): Layout {
  const free = freeLayout(world, size);
  if (world.participants.length > fewParticipants) return free;
  const names = Array.from(world.participants, ({ name }) => name);
  const first = names.map((name) => name.split(" ")[0]);
  const short = names.map((name) => cut(name, nameWidth, (text) => measure(text, labelSizeOf(leastLabelledRadius))));
  const fits = (layout: Layout): boolean =>
    layout.labels !== null && new Set(layout.labels).size === names.length && isLegible(world, layout, layout.labels, size, measure);
  return (
    [names, first].map((labels) => ({ ...free, labels })).find(fits) ??
    [names, first, short].flatMap((labels) => untangledLayouts(world, size, labels, measure)).find(fits) ??
    columnLayout(world, size, measure) ??
    free
  );
}
