// SPDX-License-Identifier: Apache-2.0
import type { Link, World } from "#messages/run";
import { linkName, linkNamed, type Moment, type Run } from "../moment";
import { type Geometry, pointOn } from "./geometry";
import type { Palette } from "./palette";
import { drawCross } from "./pen";
import type { Scene } from "./scene";

const fewLinks = 1000;

interface Changes {
  scanned: number;
  /** The indices of all events that change a connection. */
  indices: number[];
}

const changesOf = new WeakMap<World, Changes>();

/** How often connections have changed up to this moment. As long as it stays the same, so do the links. */
export function linkChanges(run: Run, moment: Moment): number {
  const changes = changesOf.get(run.world) ?? { scanned: 0, indices: [] };
  changesOf.set(run.world, changes);
  for (; changes.scanned < run.events.length; changes.scanned += 1) {
    const { kind } = run.events[changes.scanned];
    if (kind === "connected" || kind === "disconnected") changes.indices.push(changes.scanned);
  }
  let low = 0;
  let high = changes.indices.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (changes.indices[middle] < moment.events) low = middle + 1;
    else high = middle;
  }
  return low;
}

function trace(context: CanvasRenderingContext2D, geometry: Geometry, links: Link[]): void {
  const { x, y } = geometry;
  context.beginPath();
  for (const [one, other] of links) {
    if (geometry.layout.kind === "free") {
      context.moveTo(x[one], y[one]);
      context.lineTo(x[other], y[other]);
      continue;
    }
    const [a, b, c, d] = geometry.linkOf(one, other);
    context.moveTo(a.x, a.y);
    context.bezierCurveTo(b.x, b.y, c.x, c.y, d.x, d.y);
  }
  context.stroke();
}

/** Draws connections as lines, those of the selected participant darker. Links without a connection are faint, and have a cross. */
export function drawLinks(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  { run, moment, selected }: Scene,
): void {
  const planned = new Set(run.world.links.map(([one, other]) => linkName(one, other)));
  const extra = Array.from(moment.connected)
    .filter((name) => !planned.has(name))
    .map(linkNamed);
  const isWhole = ([one, other]: Link): boolean => moment.connected.has(linkName(one, other));
  const whole = run.world.links.filter(isWhole).concat(extra);
  const cut = run.world.links.filter((link) => !isWhole(link));
  context.strokeStyle = palette.behind;
  // Many lines hide each other, so they are thin, and only those to participants that are to be seen are drawn.
  const isDense = whole.length > fewLinks;
  const isVisible = ([one, other]: Link): boolean =>
    geometry.isVisible(one, 0) || geometry.isVisible(other, 0);
  const shown = isDense && geometry.zoom > 1 ? whole.filter(isVisible) : whole;
  context.lineWidth = isDense ? Math.min(2, 0.5 + fewLinks / shown.length) : Math.max(1, Math.min(3, geometry.radius / 8));
  context.globalAlpha = shown.length > fewLinks ? 0.12 : 0.4;
  trace(context, geometry, shown);
  context.globalAlpha = 0.12;
  if (cut.length < fewLinks) trace(context, geometry, cut);
  context.globalAlpha = 1;
  context.strokeStyle = palette.ink;
  trace(context, geometry, shown.filter((link) => selected !== null && link.includes(selected)));
  if (geometry.radius < 8 || !moment.running.includes(true)) return;
  context.strokeStyle = palette.refused;
  context.lineWidth = 2;
  for (const link of cut) {
    const { x, y } = pointOn(geometry.linkOf(...link), 0.5);
    drawCross(context, x, y, 4);
  }
}
