// SPDX-License-Identifier: Apache-2.0
// Draws the participants: as rings with a name, as rows of two columns, or as dots.
import type { ParticipantNumber } from "#messages/run";
import { roleOf } from "../roles";
import type { Geometry } from "./geometry";
import { labelDrop, labelSizeOf } from "./layout";
import type { Look } from "./looks";
import type { Palette } from "./palette";
import { circle, drawCross, drawFlag, drawHammer } from "./pen";
import type { Scene } from "./scene";

interface Drawing {
  context: CanvasRenderingContext2D;
  geometry: Geometry;
  palette: Palette;
  scene: Scene;
}

const colourOf = (palette: Palette, look: Look): string => palette[look === "stopped" ? "behind" : look];

/** The signs of what the visitor follows: that the participant has it, and that it refused it. */
function signsOf({ scene, palette }: Drawing, who: ParticipantNumber): { text: string; colour: string }[] {
  const held = scene.trails.filter(({ holders }) => holders.has(who)).map(({ sign, colour }) => ({ text: sign, colour: palette[colour] }));
  const hasRefused = scene.trails.some(({ refusers, holders }) => refusers.has(who) && !holders.has(who));
  return hasRefused ? [...held, { text: "✕", colour: palette.refused }] : held;
}

function drawName(drawing: Drawing, who: ParticipantNumber, text: string, x: number, y: number, size: number): void {
  const { context, palette, scene } = drawing;
  const isStopped = scene.looks.looks[who] === "stopped";
  context.font = `500 ${size}px ${palette.font}`;
  context.strokeStyle = palette.card;
  context.lineWidth = 4;
  context.lineJoin = "round";
  context.strokeText(text, x, y);
  context.fillStyle = scene.run.world.participants[who].isAttacker ? palette.refused : isStopped ? palette.soft : palette.ink;
  context.fillText(text, x, y);
}

function drawRing(drawing: Drawing, who: ParticipantNumber): void {
  const { context, geometry, palette, scene } = drawing;
  const { radius } = geometry;
  const [x, y] = [geometry.x[who], geometry.y[who]];
  const look = scene.looks.looks[who];
  const colour = colourOf(palette, look);
  const { name, isAttacker } = scene.run.world.participants[who];
  const signs = signsOf(drawing, who);
  context.fillStyle = who === scene.selected ? palette.ink : colour;
  context.globalAlpha = who === scene.selected ? 0.4 : 0.17;
  circle(context, x, y, radius * (who === scene.selected ? 1.36 : 1.25));
  context.fill();
  context.globalAlpha = 1;
  context.fillStyle = palette.card;
  context.strokeStyle = colour;
  context.lineWidth = Math.max(1.5, radius / (look === "behind" || look === "stopped" ? 16 : 7));
  circle(context, x, y, radius);
  context.fill();
  context.stroke();
  context.textAlign = "center";
  if (look === "stopped") {
    drawCross(context, x, y, radius * 0.6);
  } else if (radius >= 11) {
    context.fillStyle = isAttacker ? palette.refused : palette.ink;
    context.font = `700 ${Math.round(Math.max(10, radius * 0.62))}px ${palette.font}`;
    context.fillText(/^#\d+$/.test(name) ? name.slice(1) : Array.from(name).slice(0, 2).join(""), x, y + 0.5);
  }
  const label = geometry.labelOf(who);
  const size = labelSizeOf(radius);
  if (label !== null) drawName(drawing, who, label, x, y + labelDrop(radius), size);
  const role = roleOf(scene.run.world, who);
  if (label !== null && role) drawName(drawing, who, role, x, y + labelDrop(radius) + size * 1.1, size);
  if (look === "stopped") return;
  const flagSize = Math.max(radius < 11 ? 9 : 11, radius * 0.42);
  const text = scene.names[scene.moment.tips[who]];
  drawFlag(context, palette, { text, colour, x: x + radius * 0.85, y: y - radius, size: flagSize });
  signs.forEach((sign, index) =>
    drawFlag(context, palette, { ...sign, x: x + radius * (index === 0 ? -1 : 1), y: y + radius * 0.5, size: flagSize }),
  );
  if (scene.moment.mining[who]) drawHammer(context, palette, x - radius * 1.05, y - radius * 1.1, Math.max(0.85, radius / 24));
}

function drawRow(drawing: Drawing, who: ParticipantNumber): void {
  const { context, geometry, palette, scene } = drawing;
  const { radius, layout } = geometry;
  const [x, y, side] = [geometry.x[who], geometry.y[who], geometry.sideOf(who)];
  const look = scene.looks.looks[who];
  const label = geometry.labelOf(who) ?? "";
  const text = look === "stopped" ? "✕" : scene.names[scene.moment.tips[who]];
  drawFlag(context, palette, { text, colour: colourOf(palette, look), x, y, size: layout.labelSize - 2, width: 2 * radius });
  context.textAlign = side > 0 ? "left" : "right";
  drawName(drawing, who, label, x + side * (radius + 4), y, layout.labelSize);
  const length = context.measureText(label).width;
  if (who === scene.selected) context.fillRect(x + side * (radius + 4), y + layout.labelSize / 2, side * length, 2);
  let next = x + side * (radius + length + 13);
  for (const sign of signsOf(drawing, who)) {
    drawFlag(context, palette, { ...sign, x: next, y, size: 9 });
    next += side * 15;
  }
  if (scene.moment.mining[who]) drawHammer(context, palette, next, y, 0.8);
}

/** Many participants are dots. Small ones are squares on whole pixels, because browsers fill these fastest. */
function drawDots({ context, geometry, palette, scene }: Drawing): void {
  const { x, y, radius } = geometry;
  const [trail] = scene.trails;
  for (const look of ["behind", "stopped", "first", "second", "third"] as const) {
    // Later branches are larger, so that colour is not all that tells them apart.
    const size = Math.max(2, Math.round(2 * radius)) + (look === "second" || look === "third" ? 2 : 0);
    scene.looks.looks.forEach((itsLook, who) => {
      if (itsLook !== look || !geometry.isVisible(who, radius)) return;
      context.fillStyle = trail?.holders.has(who) ? palette[trail.colour] : colourOf(palette, look);
      context.globalAlpha = look === "stopped" ? 0.4 : 1;
      if (radius < 4) {
        context.fillRect(Math.round(x[who] - radius), Math.round(y[who] - radius), size, size);
        return;
      }
      circle(context, x[who], y[who], radius);
      context.fill();
    });
  }
  context.globalAlpha = 1;
  context.lineWidth = 2;
  scene.run.world.participants.forEach(({ isAttacker }, who) => {
    if (who !== scene.selected && !roleOf(scene.run.world, who)) return;
    context.strokeStyle = isAttacker ? palette.refused : palette.ink;
    circle(context, x[who], y[who], radius + 4);
    context.stroke();
  });
}

export function drawParticipants(context: CanvasRenderingContext2D, geometry: Geometry, palette: Palette, scene: Scene): void {
  const drawing = { context, geometry, palette, scene };
  context.textBaseline = "middle";
  if (geometry.radius < 8) return drawDots(drawing);
  const draw = geometry.layout.kind === "columns" ? drawRow : drawRing;
  for (const who of scene.run.world.participants.keys()) if (geometry.isVisible(who, 60)) draw(drawing, who);
}
