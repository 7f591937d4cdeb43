// SPDX-License-Identifier: Apache-2.0
// Lets the visitor zoom, move and click the picture, with pointer, wheel and keys.
import type { ParticipantNumber } from "#messages/run";
import { fewParticipants } from "./layout";
import type { Painter } from "./painter";

interface Answers {
  /** The pointer is over this participant, or over none. */
  point: (who: ParticipantNumber | null) => void;
  select: (who: ParticipantNumber | null) => void;
}

const keyStep = 60;

export class Handling {
  private readonly element: HTMLElement;
  private readonly painter: Painter;
  private readonly answers: Answers;
  private readonly listening = new AbortController();
  private pressed: { x: number; y: number; hasMoved: boolean } | null = null;

  constructor(element: HTMLElement, painter: Painter, answers: Answers) {
    this.element = element;
    this.painter = painter;
    this.answers = answers;
    const { signal } = this.listening;
    element.addEventListener("pointerdown", this.press, { signal });
    element.addEventListener("pointermove", this.move, { signal });
    element.addEventListener("pointerup", this.release, { signal });
    element.addEventListener("pointerleave", () => answers.point(null), { signal });
    if (painter.geometry.world.participants.length <= fewParticipants) return;
    element.addEventListener("wheel", this.turn, { signal, passive: false });
    element.addEventListener("keydown", this.type, { signal });
  }

  end(): void {
    this.listening.abort();
  }

  private place(event: MouseEvent): [number, number] {
    const { left, top } = this.element.getBoundingClientRect();
    return [event.clientX - left, event.clientY - top];
  }

  private readonly press = (event: PointerEvent): void => {
    this.pressed = { x: event.clientX, y: event.clientY, hasMoved: false };
  };

  private readonly move = (event: PointerEvent): void => {
    const { geometry } = this.painter;
    if (!this.pressed || event.buttons === 0) {
      const who = geometry.at(...this.place(event));
      this.element.style.cursor = who !== null ? "pointer" : "";
      this.answers.point(who);
      return;
    }
    const x = event.clientX - this.pressed.x;
    const y = event.clientY - this.pressed.y;
    if (!this.pressed.hasMoved && Math.hypot(x, y) < 5) return;
    this.pressed = { x: event.clientX, y: event.clientY, hasMoved: true };
    if (geometry.zoom === 1) return;
    this.element.setPointerCapture(event.pointerId);
    geometry.moveBy(x, y);
    this.painter.redraw();
  };

  private readonly release = (event: PointerEvent): void => {
    if (this.pressed && !this.pressed.hasMoved) this.answers.select(this.painter.geometry.at(...this.place(event)));
    this.pressed = null;
  };

  private readonly turn = (event: WheelEvent): void => {
    event.preventDefault();
    this.painter.geometry.zoomBy(Math.exp(-event.deltaY / 400), ...this.place(event));
    this.painter.redraw();
  };

  private readonly type = (event: KeyboardEvent): void => {
    const { geometry } = this.painter;
    const { clientWidth, clientHeight } = this.element;
    const actions: Record<string, () => void> = {
      "+": () => geometry.zoomBy(1.5, clientWidth / 2, clientHeight / 2),
      "-": () => geometry.zoomBy(1 / 1.5, clientWidth / 2, clientHeight / 2),
      ArrowLeft: () => geometry.moveBy(keyStep, 0),
      ArrowRight: () => geometry.moveBy(-keyStep, 0),
      ArrowUp: () => geometry.moveBy(0, keyStep),
      ArrowDown: () => geometry.moveBy(0, -keyStep),
    };
    if (!Object.hasOwn(actions, event.key) || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    actions[event.key]();
    this.painter.redraw();
  };
}
