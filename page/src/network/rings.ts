// SPDX-License-Identifier: Apache-2.0
import type { ByBlock, ParticipantNumber } from "../protocol";
import type { Geometry } from "./geometry";
import type { Look, Looks } from "./looks";
import type { Palette } from "./palette";
import type { Run, Moment } from "../moment";

export interface Scene {
  run: Run;
  moment: Moment;
  names: ByBlock<string>;
  looks: Looks;
  selected: ParticipantNumber | null;
}

const colourOf: Record<Look, "main" | "rival" | "behind"> = {
  newest: "main",
  rival: "rival",
  behind: "behind",
  stopped: "behind",
};

function circle(context: CanvasRenderingContext2D, x: number, y: number, radius: number): void {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
}

/** Participants who have no newer block yet have a dashed ring, and so have the second and later rivals. */
function dashesOf(look: Look, rival: number): number[] {
  if (look === "behind") return [4.5, 4];
  if (look === "rival" && rival > 0) return rival === 1 ? [14, 4] : [1.5, 3.5];
  return [];
}

function drawFlag(
  context: CanvasRenderingContext2D,
  palette: Palette,
  text: string,
  x: number,
  y: number,
  size: number,
): void {
  context.font = `700 ${size}px ${palette.font}`;
  const height = size + 6;
  const width = Math.max(height, context.measureText(text).width + 10);
  context.beginPath();
  context.roundRect(x - height / 2, y - height / 2, width, height, height / 2);
  context.fill();
  context.fillStyle = palette.card;
  context.fillText(text, x + (width - height) / 2, y + 0.5);
}

function drawCross(context: CanvasRenderingContext2D, x: number, y: number, size: number): void {
  context.beginPath();
  context.moveTo(x - size, y - size);
  context.lineTo(x + size, y + size);
  context.moveTo(x + size, y - size);
  context.lineTo(x - size, y + size);
  context.stroke();
}

function drawParticipant(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  scene: Scene,
  who: ParticipantNumber,
): void {
  const { radius } = geometry;
  const x = geometry.x[who];
  const y = geometry.y[who];
  const look = scene.looks.looks[who];
  const tip = scene.moment.tips[who];
  const { name, isAttacker } = scene.run.world.participants[who];
  const colour = palette[colourOf[look]];
  context.fillStyle = colour;
  context.strokeStyle = colour;
  context.globalAlpha = who === scene.selected ? 0.5 : 0.17;
  circle(context, x, y, radius * (who === scene.selected ? 1.36 : 1.28));
  context.fill();
  context.globalAlpha = 1;
  context.fillStyle = palette.card;
  context.lineWidth = Math.max(1.5, radius / 7);
  circle(context, x, y, radius);
  context.fill();
  context.setLineDash(dashesOf(look, scene.looks.rivals.indexOf(tip)));
  context.stroke();
  context.setLineDash([]);
  if (isAttacker) {
    context.strokeStyle = palette.refused;
    context.lineWidth = 2;
    circle(context, x, y, radius * 0.78);
    context.stroke();
  }
  context.fillStyle = look === "stopped" ? palette.soft : palette.ink;
  if (radius >= 11) {
    context.font = `700 ${Math.round(radius * 0.62)}px ${palette.font}`;
    context.fillText(name.slice(0, 2), x, y + 0.5);
  }
  if (radius >= 14) {
    const size = radius > 18 ? Math.max(13, Math.round(radius / 2)) : 11;
    context.font = `500 ${size}px ${palette.font}`;
    context.fillText(name, x, y + radius * 1.3 + size * 0.85);
    if (isAttacker) {
      context.fillStyle = palette.refused;
      context.fillText("attacker", x, y + radius * 1.3 + size * 2.1);
    }
  }
  if (look === "stopped") {
    context.strokeStyle = palette.soft;
    context.lineWidth = 2;
    drawCross(context, x, y, radius * 0.72);
  } else if (radius >= 9) {
    context.fillStyle = colour;
    drawFlag(context, palette, scene.names[tip], x + radius * 0.75, y - radius * 0.98, Math.max(11, radius * 0.42));
  }
}

/** Many participants are dots. Small ones are squares on whole pixels, because browsers fill these fastest. */
function drawDots(context: CanvasRenderingContext2D, geometry: Geometry, palette: Palette, scene: Scene): void {
  const { x, y, radius } = geometry;
  for (const look of ["behind", "stopped", "newest", "rival"] as const) {
    // Rivals are larger, so that colour is not all that tells them apart.
    const size = Math.max(2, Math.round(2 * radius)) + (look === "rival" ? 2 : 0);
    context.fillStyle = palette[colourOf[look]];
    context.globalAlpha = look === "stopped" ? 0.4 : 1;
    scene.looks.looks.forEach((itsLook, who) => {
      if (itsLook !== look || !geometry.isVisible(who, radius)) return;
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
    if (who !== scene.selected && !isAttacker) return;
    context.strokeStyle = isAttacker ? palette.refused : palette.ink;
    circle(context, x[who], y[who], radius + 4);
    context.stroke();
  });
}

export function drawParticipants(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  scene: Scene,
): void {
  context.textAlign = "center";
  context.textBaseline = "middle";
  if (geometry.radius < 8) {
    drawDots(context, geometry, palette, scene);
    return;
  }
  scene.run.world.participants.forEach((_, who) => {
    if (geometry.isVisible(who, 60)) drawParticipant(context, geometry, palette, scene, who);
  });
}
