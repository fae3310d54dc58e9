// The input of a chart over time: a mouse, a wheel, fingers, keys and buttons point, press, pan and zoom. The chart of
// bars, the space-time diagram and the picture of server logs share it.

import { html, nothing } from "lit";
import { distance, type Point } from "../../model/geometry/geometry.js";
import { pointIn } from "../dom/box.js";
import { consume } from "../dom/focus.js";

/** The drag of something in a chart, such as the end of a bar. */
export interface Drag {
  move(to: Point): void;
  /** Called when the pointer is released or lost, even if it has not moved. */
  end(): void;
}

/** What a chart does for the gestures. Points and lengths are in pixels. */
interface Target {
  /** Pans along time. Returns false if there is nothing to pan. */
  pan(pixels: number): boolean;
  /** Makes the time in view longer by a factor, around a pixel along time. */
  zoom(by: number, pixel?: number): void;
  /** Shows all of the time. */
  fit(): void;
  /**
   * Scrolls across the lanes, and returns false at their end. In a chart that scrolls, the wheel zooms only with Ctrl.
   */
  scroll?(pixels: number): boolean;
  /** Called with the mouse's position when it moves, and with null when it leaves. */
  hover(at: Point | null): void;
  /** Called for a click or a tap at a point, but not at the end of a drag. */
  press(at: Point, by: "mouse" | "touch"): void;
  /** Returns the drag that a press at this point begins; null if moving the pointer pans. */
  grab?(at: Point, by: "mouse" | "touch"): Drag | null;
  /** Returns the handlers of the chart's own keys, by key name. */
  keys(event: KeyboardEvent): Record<string, () => void>;
  /** Whether time runs down, and not to the right. */
  isDown?(): boolean;
  /** Whether the wheel scrolls the page around the chart, and zooms only with Ctrl. */
  yieldsWheel?(): boolean;
}

/** A pointer that moves further than this pans, and chooses nothing, in pixels. */
const DRAG_THRESHOLD = 4;

export class Gestures {
  readonly #target: Target;
  /** The pointers that are pressed: a mouse, or up to two fingers. */
  readonly #pressed = new Map<number, Point>();
  #moved = 0;
  #drag: Drag | null = null;

  constructor(target: Target) {
    this.#target = target;
  }

  /**
   * Draws the chart's canvas in a box that takes the input. `describedBy` has the ids of its description for screen
   * readers, and `overlay` is drawn over the canvas.
   */
  surface(label: string, describedBy: string, overlay: unknown = nothing) {
    return html`<div class="box" role="application" tabindex="0" aria-label=${label} aria-describedby=${describedBy}
      @keydown=${this.#onKeyDown} @wheel=${this.#onWheel} @pointerdown=${this.#onPointerDown}
      @pointermove=${this.#onPointerMove} @pointerup=${this.#onPointerUp}
      @pointercancel=${this.#onPointerLeave} @pointerleave=${this.#onPointerLeave}><canvas aria-hidden="true"></canvas>${overlay}</div>`;
  }

  /** Draws the buttons that zoom out, zoom in and show everything. `all` is the tooltip of the last one. */
  zoomButtons(all: string) {
    return html`<button aria-label="Zoom out" title="Zoom out (−)" @click=${() => this.#target.zoom(2)}>−</button>
      <button aria-label="Zoom in" title="Zoom in (+)" @click=${() => this.#target.zoom(0.5)}>+</button>
      <button title="${all} (0)" @click=${() => this.#target.fit()}>All</button>`;
  }

  /** Handles the zoom keys (+, − and 0) and the chart's own keys. */
  readonly #onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const act = {
      "+": () => this.#target.zoom(0.5),
      "=": () => this.#target.zoom(0.5),
      "-": () => this.#target.zoom(2),
      "0": () => this.#target.fit(),
      ...this.#target.keys(event),
    }[event.key];
    if (act) consume(event, act);
  };

  /** Pans, scrolls or zooms with the wheel. A movement that the chart cannot use scrolls the page. */
  readonly #onWheel = (event: WheelEvent) => {
    const { deltaX, deltaY } = event;
    const withCtrl = event.ctrlKey || event.metaKey;
    const isSideways = event.shiftKey || Math.abs(deltaX) > Math.abs(deltaY);
    let isUsed = true;
    // Browsers differ in which of the two they report for Shift and the wheel.
    if (!withCtrl && isSideways) isUsed = this.#target.pan(deltaX || deltaY);
    else if (!withCtrl && this.#target.scroll) isUsed = this.#target.scroll(deltaY);
    else if (!withCtrl && this.#target.yieldsWheel?.()) isUsed = false;
    else this.#target.zoom(1.0025 ** deltaY, this.#alongTime(pointOf(event)));
    if (isUsed) event.preventDefault();
  };

  /** Starts to track a finger or the primary mouse button when it is pressed. */
  readonly #onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0) return;
    // A second finger turns a drag into a zoom.
    this.#endDrag();
    if (this.#pressed.size === 0) {
      this.#moved = 0;
      this.#drag = this.#target.grab?.(pointOf(event), deviceOf(event)) ?? null;
    }
    this.#pressed.set(event.pointerId, pointOf(event));
  };

  /** Handles a pointer's movement: an unpressed mouse hovers, a pressed pointer drags or pans, two fingers zoom. */
  readonly #onPointerMove = (event: PointerEvent) => {
    const at = pointOf(event);
    const before = this.#pressed.get(event.pointerId);
    if (!before) {
      if (event.pointerType === "mouse") this.#target.hover(at);
      return;
    }
    const other = [...this.#pressed].find(([id]) => id !== event.pointerId)?.[1];
    this.#pressed.set(event.pointerId, at);
    this.#moved += distance(before, at);
    if (this.#moved <= DRAG_THRESHOLD) return;
    (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
    if (other) {
      const [oldSpread, newSpread] = [distance(before, other), distance(at, other)];
      if (oldSpread > 10 && newSpread > 10) this.#target.zoom(oldSpread / newSpread, this.#alongTime(other));
    } else if (this.#drag) {
      this.#drag.move(at);
    } else {
      this.#target.pan(this.#alongTime(before) - this.#alongTime(at));
      if (event.pointerType === "mouse") this.#target.scroll?.(before.y - at.y);
    }
  };

  /** Handles a released pointer. If it has hardly moved, that is a click or a tap. */
  readonly #onPointerUp = (event: PointerEvent) => {
    const at = this.#pressed.get(event.pointerId);
    this.#pressed.delete(event.pointerId);
    this.#endDrag();
    if (at && this.#moved <= DRAG_THRESHOLD) this.#target.press(at, deviceOf(event));
  };

  /** Forgets a pointer that left the chart or was cancelled, and ends the hover. */
  readonly #onPointerLeave = (event: PointerEvent) => {
    this.#pressed.delete(event.pointerId);
    this.#endDrag();
    this.#target.hover(null);
  };

  #endDrag(): void {
    this.#drag?.end();
    this.#drag = null;
  }

  /** Returns a point's coordinate on the time axis, in pixels. */
  #alongTime({ x, y }: Point): number {
    return this.#target.isDown?.() ? y : x;
  }
}

const deviceOf = (event: PointerEvent): "mouse" | "touch" => (event.pointerType === "mouse" ? "mouse" : "touch");

/** Returns the pointer's position in pixels, relative to the element that handles the event. */
function pointOf(event: MouseEvent): Point {
  return pointIn(event.currentTarget as HTMLElement, event);
}
