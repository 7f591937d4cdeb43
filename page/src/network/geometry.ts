// SPDX-License-Identifier: Apache-2.0
// Where participants are on the screen, in CSS pixels, with what the visitor has zoomed and moved.
import type { ParticipantNumber, World } from "../protocol";

interface Size {
  width: number;
  height: number;
}

/** Without zoom, one direction is stretched at most this much more than the other. */
const mostStretch = 1.7;
const mostZoom = 60;

export class Geometry {
  readonly x: Record<ParticipantNumber, number>;
  readonly y: Record<ParticipantNumber, number>;
  /** Radius of a participant. */
  radius = 10;
  zoom = 1;
  readonly world: World;
  private size: Size = { width: 1, height: 1 };
  private spacing = 1;
  /** Radius of a participant as a part of the distance to the next one. Dots leave more room for links. */
  private readonly share: number;
  private left = 0;
  private top = 0;

  constructor(world: World) {
    this.world = world;
    this.share = world.participants.length > 200 ? 0.2 : 0.3;
    this.x = new Float32Array(world.participants.length);
    this.y = new Float32Array(world.participants.length);
  }

  resize(size: Size): void {
    this.size = size;
    this.spacing = this.layOut(1, 0, 0);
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

  /** The participant at this point, or null. */
  at(x: number, y: number): ParticipantNumber | null {
    let best: ParticipantNumber | null = null;
    let least = Math.max(this.radius + 6, 12) ** 2;
    for (const who of this.world.participants.keys()) {
      const distance = (this.x[who] - x) ** 2 + (this.y[who] - y) ** 2;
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

  private largest(): number {
    return Math.max(16, Math.min(38, this.size.width / 28, this.size.height / 18));
  }

  private update(): void {
    const { width, height } = this.size;
    this.left = Math.min(0, Math.max(this.left, width * (1 - this.zoom)));
    this.top = Math.min(0, Math.max(this.top, height * (1 - this.zoom)));
    this.layOut(this.zoom, this.left, this.top);
    this.radius = Math.max(1.5, Math.min(this.largest(), this.spacing * this.zoom * this.share));
  }

  /** Computes all points. Gives the distance that participants have from their nearest neighbour. */
  private layOut(zoom: number, left: number, top: number): number {
    const { participants } = this.world;
    const { width, height } = this.size;
    const bounds = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity };
    for (const { x, y } of participants) {
      bounds.left = Math.min(bounds.left, x);
      bounds.right = Math.max(bounds.right, x);
      bounds.top = Math.min(bounds.top, y);
      bounds.bottom = Math.max(bounds.bottom, y);
    }
    // Labels need room, most of it below.
    const largest = participants.length > 200 ? 10 : this.largest();
    const side = Math.min(1.8 * largest + 12, width * 0.1 + 8);
    const above = 1.6 * largest;
    const below = 2.6 * largest;
    let wide = Math.max(1, width - 2 * side) / Math.max(bounds.right - bounds.left, 0.001);
    let high = Math.max(1, height - above - below) / Math.max(bounds.bottom - bounds.top, 0.001);
    wide = Math.min(wide, high * mostStretch);
    high = Math.min(high, wide * mostStretch);
    participants.forEach(({ x, y }, who) => {
      this.x[who] = left + zoom * (width / 2 + (x - (bounds.left + bounds.right) / 2) * wide);
      this.y[who] = top + zoom * ((height + above - below) / 2 + (y - (bounds.top + bounds.bottom) / 2) * high);
    });
    return participants.length > 300 ? Math.sqrt((width * height) / participants.length) : this.nearest();
  }

  private nearest(): number {
    let nearest = 200;
    for (const one of this.world.participants.keys()) {
      for (const other of this.world.participants.keys()) {
        if (other === one) break;
        nearest = Math.min(nearest, Math.hypot(this.x[one] - this.x[other], this.y[one] - this.y[other]));
      }
    }
    return nearest;
  }
}
