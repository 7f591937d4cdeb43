// SPDX-License-Identifier: Apache-2.0
import { linkName, linkNamed, type Moment, type Run } from "../moment";
import type { Link, World } from "../protocol";
import type { Geometry } from "./geometry";
import type { Palette } from "./palette";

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

function trace(context: CanvasRenderingContext2D, { x, y }: Geometry, links: Link[]): void {
  context.beginPath();
  for (const [one, other] of links) {
    context.moveTo(x[one], y[one]);
    context.lineTo(x[other], y[other]);
  }
  context.stroke();
}

/** Draws connections as lines, and links that are cut as dashed ones. */
export function drawLinks(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  run: Run,
  moment: Moment,
): void {
  const planned = new Set(run.world.links.map(([one, other]) => linkName(one, other)));
  const extra = Array.from(moment.connected)
    .filter((name) => !planned.has(name))
    .map(linkNamed);
  const isWhole = ([one, other]: Link): boolean => moment.connected.has(linkName(one, other));
  const whole = run.world.links.filter(isWhole).concat(extra);
  const cut = run.world.links.filter((link) => !isWhole(link));
  context.strokeStyle = palette.line;
  // Many lines hide each other, so they are thin, and only those to participants that are to be seen are drawn.
  const isDense = whole.length > fewLinks;
  const isVisible = ([one, other]: Link): boolean =>
    geometry.isVisible(one, 0) || geometry.isVisible(other, 0);
  const shown = isDense && geometry.zoom > 1 ? whole.filter(isVisible) : whole;
  context.lineWidth = isDense ? Math.min(2, 0.5 + fewLinks / shown.length) : Math.min(3, geometry.radius / 6);
  context.globalAlpha = shown.length > fewLinks ? 0.3 : 1;
  trace(context, geometry, shown);
  context.globalAlpha *= 0.8;
  context.setLineDash([3, 7]);
  if (cut.length < fewLinks) trace(context, geometry, cut);
  context.setLineDash([]);
  context.globalAlpha = 1;
}
