// SPDX-License-Identifier: Apache-2.0
import type { Transfer } from "#messages/run";
import { colourOf } from "../branches";
import type { Flights } from "./flights";
import { type Curve, type Geometry, pointOn } from "./geometry";
import type { Palette } from "./palette";
import { circle, drawFlag } from "./pen";
import type { Scene } from "./scene";
import type { Trail } from "./trails";
import type { Point } from "./untangle";

/** More streaks than this would hide the network, and take long to draw. */
const mostStreaks = 400;

interface Flight extends Point {
  transfer: Transfer;
  way: Curve;
  done: number;
}

/** Draws the part of its link that each message has passed. */
function drawStreaks(context: CanvasRenderingContext2D, flights: Flight[], width: number, steps: number): void {
  context.lineWidth = width;
  context.lineCap = "round";
  context.beginPath();
  for (const { way, done } of flights) {
    context.moveTo(way[0].x, way[0].y);
    for (let step = 1; step <= steps; step += 1) {
      const { x, y } = pointOn(way, (done * step) / steps);
      context.lineTo(x, y);
    }
  }
  context.stroke();
}

function drawDots(context: CanvasRenderingContext2D, flights: Flight[], size: number): void {
  for (const { x, y } of flights) {
    if (size < 3) {
      context.fillRect(Math.round(x - size), Math.round(y - size), 2 * size, 2 * size);
      continue;
    }
    circle(context, x, y, size);
    context.fill();
  }
}

/** Draws what is on its way at this time. What the visitor follows has a label, and the rest is faint. */
export function drawMessages(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  { names, trails }: Scene,
  when: { flights: Flights; time: number; leastFlight: number; isStill: boolean },
): void {
  const byColour = new Map<keyof Palette, Flight[]>([["payment", []]]);
  const followed: [Trail, Flight][] = [];
  when.flights.each(when.time, when.leastFlight, (transfer, passed) => {
    const done = when.isStill ? 0.5 : passed;
    const way = geometry.linkOf(transfer.from, transfer.to);
    const flight = { ...pointOn(way, done), transfer, way, done };
    const trail = trails.find(({ what }) => what.kind === transfer.what && what.number === transfer.number);
    const colour = transfer.what === "payment" ? "payment" : colourOf(names[transfer.number]);
    if (trail && geometry.radius >= 8) followed.push([trail, flight]);
    else if (byColour.has(colour)) byColour.get(colour)?.push(flight);
    else byColour.set(colour, [flight]);
  });
  const isSmall = geometry.radius < 8;
  const strength = trails.length > 0 && !isSmall ? 0.3 : 1;
  const steps = geometry.layout.kind === "free" ? 1 : 12;
  const size = Math.max(11, geometry.radius * 0.44);
  for (const [colour, flights] of byColour) {
    context.strokeStyle = context.fillStyle = palette[colour];
    context.globalAlpha = strength / 2;
    if (flights.length <= mostStreaks) drawStreaks(context, flights, isSmall ? 1 : colour === "payment" ? 3 : 5, steps);
    context.globalAlpha = strength;
    if (isSmall) drawDots(context, flights, colour === "payment" || flights.length > mostStreaks ? 1 : 2);
    else if (colour === "payment") drawDots(context, flights, 4.5);
    for (const { x, y, transfer } of isSmall ? [] : flights) {
      if (transfer.what === "block") drawFlag(context, palette, { text: names[transfer.number], colour: palette[colour], x, y, size, corner: 4 });
    }
  }
  context.globalAlpha = 1;
  for (const [trail, flight] of followed) {
    context.strokeStyle = context.fillStyle = palette[trail.colour];
    drawStreaks(context, [flight], 4, steps);
    drawDots(context, [flight], 6);
    const text = trails.length > 1 ? trail.sign : trail.label;
    context.font = `700 ${size}px ${palette.font}`;
    const half = context.measureText(text).width / 2 + 6;
    // The label is beside the dot, where it covers least of the link.
    const isRising = (flight.way[3].x - flight.way[0].x) * (flight.way[3].y - flight.way[0].y) < 0;
    const isLevel = Math.abs(flight.way[3].y - flight.way[0].y) < 4;
    const x = Math.max(half, Math.min(geometry.size.width - half, flight.x + (isLevel ? 0 : isRising ? -half : half)));
    const y = Math.max(size, flight.y - (isLevel ? geometry.radius * 1.3 + size : size));
    drawFlag(context, palette, { text, colour: palette[trail.colour], x, y, size, corner: 4 });
  }
}
