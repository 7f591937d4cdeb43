// SPDX-License-Identifier: Apache-2.0
// Where participants are on the screen, in CSS pixels, with what the visitor has zoomed and moved.
import type { ParticipantNumber, World } from "#messages/run";
import { fewParticipants, largestRadius, type Layout, layoutOf, leastLabelledRadius, type Measure, type Size } from "./layout";
import type { Point } from "./untangle";

const mostZoom = 60;

/** A cubic Bézier curve. */
export type Curve = [Point, Point, Point, Point];

export function pointOn([a, b, c, d]: Curve, part: number): Point {
  const rest = 1 - part;
  const mix = (key: keyof Point): number => rest ** 3 * a[key] + 3 * rest * part * (rest * b[key] + part * c[key]) + part ** 3 * d[key];
  return { x: mix("x"), y: mix("y") };
}

export class Geometry {
  readonly x: Record<ParticipantNumber, number>;
  readonly y: Record<ParticipantNumber, number>;
  /** Radius of a participant. */
  radius = 10;
  zoom = 1;
  readonly world: World;
  layout: Layout;
  size: Size = { width: 1, height: 1 };
  private readonly measure: Measure;
  private left = 0;
  private top = 0;

  constructor(world: World, measure: Measure) {
    this.world = world;
    this.measure = measure;
    this.x = new Float32Array(world.participants.length);
    this.y = new Float32Array(world.participants.length);
    this.layout = layoutOf(world, this.size, measure);
  }

  resize(size: Size): void {
    this.size = size;
    this.layout = layoutOf(this.world, size, this.measure);
    this.update();
  }

  /** Keeps the point (x, y) where it is. */
  zoomBy(factor: number, x: number, y: number): void {
    const zoom = Math.max(1, Math.min(mostZoom, this.zoom * factor));
    const change = zoom / this.zoom;
    this.left = x - (x - this.left) * change;
    this.top = y - (y - this.top) * change;
    this.zoom = zoom;
    this.update();
  }

  moveBy(x: number, y: number): void {
    this.left += x;
    this.top += y;
    this.update();
  }

  /** In columns, 1 if the name is to the right of the participant, and -1 if it is to the left. */
  sideOf(who: ParticipantNumber): number {
    return Math.sign(this.x[who] - this.size.width / 2);
  }

  /** The name as it is written; null if there is no room for it. In a large network the visitor's zoom makes room. */
  labelOf(who: ParticipantNumber): string | null {
    const isZoomed = this.world.participants.length > fewParticipants && this.radius >= leastLabelledRadius + 3;
    return this.layout.labels?.[who] ?? (isZoomed ? this.world.participants[who].name : null);
  }

  /** The way of a link, from the edge of one participant to the edge of the other. */
  linkOf(from: ParticipantNumber, to: ParticipantNumber): Curve {
    const { x, y, radius } = this;
    if (this.layout.kind === "free") {
      const edge = Math.min(0.5, radius / Math.hypot(x[to] - x[from], y[to] - y[from]));
      const at = (part: number): Point => ({ x: x[from] + (x[to] - x[from]) * part, y: y[from] + (y[to] - y[from]) * part });
      return [at(edge), at((1 + edge) / 3), at((2 - edge) / 3), at(1 - edge)];
    }
    const room = Math.abs(x[from] - this.size.width / 2) - radius;
    const isAcross = this.sideOf(from) !== this.sideOf(to);
    const bend = isAcross ? room * 0.6 : Math.min(room, 10 + Math.abs(y[to] - y[from]) * 0.5);
    const inward = (who: ParticipantNumber, by: number): Point => ({ x: x[who] - this.sideOf(who) * (radius + by), y: y[who] });
    return [inward(from, 0), inward(from, bend), inward(to, bend), inward(to, 0)];
  }

  /** The participant at this point, or null. In columns its name counts too. */
  at(x: number, y: number): ParticipantNumber | null {
    let best: ParticipantNumber | null = null;
    let least = Math.max(this.radius + 6, 12) ** 2;
    for (const who of this.world.participants.keys()) {
      const isOnName = this.layout.kind === "columns" && (x - this.x[who]) * this.sideOf(who) > 0;
      const distance = (isOnName ? 0 : (this.x[who] - x) ** 2) + (this.y[who] - y) ** 2;
      if (distance < least) {
        least = distance;
        best = who;
      }
    }
    return best;
  }

  isVisible(who: ParticipantNumber, margin: number): boolean {
    const { width, height } = this.size;
    const x = this.x[who];
    const y = this.y[who];
    return x > -margin && y > -margin && x < width + margin && y < height + margin;
  }

  private update(): void {
    const { size, layout, zoom } = this;
    this.left = Math.min(0, Math.max(this.left, size.width * (1 - zoom)));
    this.top = Math.min(0, Math.max(this.top, size.height * (1 - zoom)));
    for (const who of this.world.participants.keys()) {
      this.x[who] = this.left + zoom * layout.points[who].x;
      this.y[who] = this.top + zoom * layout.points[who].y;
    }
    this.radius = layout.kind === "columns" ? layout.radius : Math.max(1.5, Math.min(largestRadius(size), layout.radius * zoom));
  }
}
