// SPDX-License-Identifier: Apache-2.0
// Draws the network on three canvases, one above the other: links, participants, messages. Each is drawn only when
// something on it changes.
import type { Attempt } from "../boundary";
import { Flights } from "./flights";
import { Geometry } from "./geometry";
import { drawLinks, linkChanges } from "./links";
import { drawMessages } from "./messages";
import { readPalette, type Palette } from "./palette";
import { drawParticipants } from "./rings";
import type { Scene } from "./scene";

const stillness = matchMedia("(prefers-reduced-motion: reduce)");

export class Painter {
  readonly geometry: Geometry;
  private readonly attempt: Attempt;
  private readonly layers: HTMLCanvasElement[];
  private readonly flights = new Flights();
  private palette: Palette = readPalette();
  private scene: Scene;
  private time = 0;
  private leastFlight = 0;
  private drawnLinks = -1;
  private frame = 0;
  /** What the next frame draws. */
  private due = { links: false, participants: false };

  constructor(layers: HTMLCanvasElement[], scene: Scene, attempt: Attempt) {
    this.layers = layers;
    this.attempt = attempt;
    this.scene = scene;
    this.geometry = new Geometry(scene.run.world, (text, size) => {
      const context = this.contextOf(0);
      context.font = `500 ${size}px ${this.palette.font}`;
      return context.measureText(text).width;
    });
    this.flights.extend(scene.run.transfers);
  }

  resize(width: number, height: number): void {
    const ratio = window.devicePixelRatio || 1;
    for (const layer of this.layers) {
      layer.width = Math.round(width * ratio);
      layer.height = Math.round(height * ratio);
      layer.getContext("2d")?.scale(ratio, ratio);
    }
    this.geometry.resize({ width, height });
    this.redraw();
  }

  recolour(): void {
    this.palette = readPalette();
    this.redraw();
  }

  /** Draws all layers in the next frame. */
  redraw(): void {
    this.due.links = true;
    this.plan();
  }

  show(scene: Scene): void {
    if (scene.run !== this.scene.run) this.flights.extend(scene.run.transfers);
    if (scene.selected !== this.scene.selected) this.due.links = true;
    this.scene = scene;
    const changes = linkChanges(scene.run, scene.moment);
    if (changes !== this.drawnLinks) this.due.links = true;
    this.drawnLinks = changes;
    this.due.participants = true;
    this.plan();
  }

  showTime(time: number, leastFlight: number): void {
    this.time = time;
    this.leastFlight = leastFlight;
    this.plan();
  }

  end(): void {
    cancelAnimationFrame(this.frame);
  }

  private plan(): void {
    if (this.frame === 0) this.frame = requestAnimationFrame(() => this.attempt(this.draw));
  }

  private readonly draw = (): void => {
    this.frame = 0;
    const { geometry, palette, scene } = this;
    if (this.due.links) {
      drawLinks(this.cleared(0), geometry, palette, scene);
      this.due.participants = true;
    }
    if (this.due.participants) drawParticipants(this.cleared(1), geometry, palette, scene);
    this.due = { links: false, participants: false };
    const { flights, time, leastFlight } = this;
    drawMessages(this.cleared(2), geometry, palette, scene, { flights, time, leastFlight, isStill: stillness.matches });
  };

  private contextOf(layer: number): CanvasRenderingContext2D {
    const context = this.layers[layer].getContext("2d");
    if (!context) throw new Error("this browser cannot draw on a canvas");
    return context;
  }

  private cleared(layer: number): CanvasRenderingContext2D {
    const context = this.contextOf(layer);
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    return context;
  }
}
