// SPDX-License-Identifier: Apache-2.0
import type { Fate } from "../fates";
import type { ByBlock, Transfer } from "../protocol";
import type { Flights } from "./flights";
import type { Geometry } from "./geometry";
import type { Palette } from "./palette";

/** More trails than this would hide the network, and take long to draw. */
const mostTrails = 400;

interface Flight {
  transfer: Transfer;
  fromX: number;
  fromY: number;
  x: number;
  y: number;
}

type Colour = "payment" | Fate;

const colours: Record<Colour, "payment" | "main" | "rival" | "refused"> = {
  payment: "payment",
  main: "main",
  stale: "rival",
  refused: "refused",
};

/** From the edge of one participant to the edge of the other. */
function flightOf({ x, y, radius }: Geometry, transfer: Transfer, done: number): Flight {
  const { from, to } = transfer;
  const length = Math.hypot(x[to] - x[from], y[to] - y[from]);
  const edge = length > 0 ? Math.min(0.5, radius / length) : 0;
  const part = edge + done * (1 - 2 * edge);
  return {
    transfer,
    fromX: x[from] + (x[to] - x[from]) * edge,
    fromY: y[from] + (y[to] - y[from]) * edge,
    x: x[from] + (x[to] - x[from]) * part,
    y: y[from] + (y[to] - y[from]) * part,
  };
}

function drawTrails(context: CanvasRenderingContext2D, flights: Flight[], width: number): void {
  context.lineWidth = width;
  context.lineCap = "round";
  context.globalAlpha = 0.5;
  context.beginPath();
  for (const flight of flights) {
    context.moveTo(flight.fromX, flight.fromY);
    context.lineTo(flight.x, flight.y);
  }
  context.stroke();
  context.globalAlpha = 1;
}

function drawBlocks(
  context: CanvasRenderingContext2D,
  flights: Flight[],
  palette: Palette,
  names: ByBlock<string>,
  size: number,
): void {
  context.font = `700 ${size}px ${palette.font}`;
  context.textAlign = "center";
  context.textBaseline = "middle";
  for (const { x, y, transfer } of flights) {
    if (transfer.what !== "block") continue;
    const name = names[transfer.number];
    const height = size + 7;
    const width = Math.max(height + 2, context.measureText(name).width + 9);
    const { fillStyle } = context;
    context.beginPath();
    context.roundRect(x - width / 2, y - height / 2, width, height, 4);
    context.fill();
    context.fillStyle = palette.card;
    context.fillText(name, x, y + 0.5);
    context.fillStyle = fillStyle;
  }
}

function drawDots(context: CanvasRenderingContext2D, flights: Flight[], size: number): void {
  for (const { x, y } of flights) {
    if (size < 3) {
      context.fillRect(Math.round(x - size), Math.round(y - size), 2 * size, 2 * size);
      continue;
    }
    context.beginPath();
    context.arc(x, y, size, 0, 2 * Math.PI);
    context.fill();
  }
}

/** Draws what is on its way at this time. */
export function drawMessages(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  scene: { flights: Flights; fates: ByBlock<Fate>; names: ByBlock<string>; isStill: boolean },
  time: number,
  leastFlight: number,
): void {
  const byColour: Record<Colour, Flight[]> = { payment: [], main: [], stale: [], refused: [] };
  scene.flights.each(time, leastFlight, (transfer, done) => {
    const colour = transfer.what === "payment" ? "payment" : scene.fates[transfer.number];
    byColour[colour].push(flightOf(geometry, transfer, scene.isStill ? 0.5 : done));
  });
  const isSmall = geometry.radius < 8;
  const order = (["payment", "stale", "main", "refused"] as const).filter((colour) => byColour[colour].length > 0);
  for (const colour of order) {
    context.strokeStyle = palette[colours[colour]];
    if (byColour[colour].length > mostTrails) continue;
    drawTrails(context, byColour[colour], isSmall ? 1 : colour === "payment" ? 3 : 5);
  }
  for (const colour of order) {
    const flights = byColour[colour];
    const isPayment = colour === "payment";
    context.fillStyle = palette[colours[colour]];
    if (isSmall) drawDots(context, flights, isPayment || flights.length > mostTrails ? 1 : 2);
    else if (isPayment) drawDots(context, flights, 4.5);
    else drawBlocks(context, flights, palette, scene.names, Math.max(11, geometry.radius * 0.44));
  }
}
