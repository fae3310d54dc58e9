// A chart of bars over time that can be zoomed, dragged and walked through with a mouse, fingers or keys. The chart of a history and
// the chart of a job are made of it; each says what its bars are and how they look.

import { css, html, LitElement } from "lit";
import { property, query, state } from "lit/decorators.js";
import { Resized } from "../dom/resized.js";
import {
  across,
  beside,
  type Extent,
  type Lane,
  nearest,
  panned,
  revealed,
  type Window,
  zoomed,
} from "../model/bars.js";
import type { Theme } from "../model/palette.js";
import { AXIS, LABELS, LANE, type Scale, timeAt } from "./draw.js";

/** A press this near to a bar chooses it, in pixels. */
const NEAR = 8;
/** A pointer that moves further than this drags the chart and chooses nothing, in pixels. */
const SLIP = 4;
/** More lanes than this are scrolled to. */
const MOST_LANES = 12;

export const chartStyle = css`
  .box {
    touch-action: pan-y;
    border-radius: 8px;
    cursor: pointer;
  }
  canvas {
    display: block;
    width: 100%;
  }
`;

export abstract class BarChart extends LitElement {
  @property() theme: Theme = "light";
  @state() protected width = 0;
  @state() protected window: Window = null;
  @state() private top = 0;
  @query("canvas") private canvas!: HTMLCanvasElement | null;

  protected lanes: readonly Lane[] = [];
  protected extent: Extent = [0, 1];
  /** Up to where bars without an end are drawn. */
  protected end = Number.POSITIVE_INFINITY;

  /** The pointers that are pressed: a mouse, or up to two fingers. */
  readonly #pressed = new Map<number, { x: number; y: number }>();
  #moved = 0;

  constructor() {
    super();
    new Resized(this, (width) => {
      this.width = Math.round(width);
    });
  }

  protected abstract readonly chosen: number | null;
  protected abstract draw(canvas: HTMLCanvasElement, scale: Scale): void;
  /** Chooses a bar, which is in view then. */
  protected abstract choose(place: number, by: "key" | "mouse" | "touch"): void;
  /** Enter was pressed. */
  protected enter(): void {}
  /** The mouse points at a bar, or at none. */
  protected hover(_place: number | null): void {}

  protected surface(label: string, describedBy: string) {
    return html`<div class="box" role="application" tabindex="0" aria-label=${label} aria-describedby=${describedBy}
        @keydown=${this.#key} @wheel=${this.#wheel} @pointerdown=${this.#press} @pointermove=${this.#move}
        @pointerup=${this.#release} @pointercancel=${this.#leave} @pointerleave=${this.#leave}><canvas aria-hidden="true"></canvas></div>`;
  }

  protected zoomButtons(all: string) {
    return html`<button aria-label="Zoom out" title="Zoom out (−)" @click=${() => this.#zoom(2)}>−</button>
      <button aria-label="Zoom in" title="Zoom in (+)" @click=${() => this.#zoom(0.5)}>+</button>
      <button title="${all} (0)" @click=${() => this.fit()}>All</button>`;
  }

  protected override updated() {
    const { canvas } = this;
    if (!canvas || this.width === 0) return;
    const scale = this.#scale;
    const height = `${scale.height}px`;
    if (canvas.style.height !== height) canvas.style.height = height;
    this.draw(canvas, scale);
  }

  /** Shows the whole extent, from the first lane on. */
  protected fit(): void {
    this.window = null;
    this.top = 0;
  }

  /** Moves the window no further than needed to show a bar. */
  protected reveal(place: number): void {
    const lane = this.lanes.findIndex(({ bars }) => bars.some((bar) => bar.place === place));
    const bar = this.lanes[lane]?.bars.find((one) => one.place === place);
    if (!bar) return;
    this.window = revealed(this.window, this.extent, bar);
    const above = lane * LANE - this.top;
    this.#scroll(Math.min(0, above) + Math.max(0, above - (MOST_LANES - 1) * LANE));
  }

  get #scale(): Scale {
    const [from, to] = this.window ?? this.extent;
    const height = Math.min(this.lanes.length, MOST_LANES) * LANE + AXIS;
    return { width: this.width, height, from, to, top: this.top };
  }

  #zoom(by: number, at?: number): void {
    this.window = zoomed(this.window, this.extent, by, at);
  }

  #pan(pixels: number): void {
    const { from, to, width } = this.#scale;
    this.window = panned(this.window, this.extent, (pixels * (to - from)) / Math.max(1, width - LABELS));
  }

  /** Scrolls the lanes. Returns false if they cannot be scrolled further. */
  #scroll(by: number): boolean {
    const before = this.top;
    this.top = Math.max(0, Math.min((this.lanes.length - MOST_LANES) * LANE, before + by));
    return this.top !== before;
  }

  #take(place: number | null, by: "key" | "mouse" | "touch"): void {
    if (place === null) return;
    this.reveal(place);
    this.choose(place, by);
  }

  #key(event: KeyboardEvent) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { lanes, chosen } = this;
    const count = lanes.reduce((sum, { bars }) => sum + bars.length, 0);
    const acts: Record<string, () => void> = {
      ArrowRight: () => this.#take(beside(count, chosen, 1), "key"),
      ArrowLeft: () => this.#take(beside(count, chosen, -1), "key"),
      ArrowDown: () => this.#take(across(lanes, chosen, 1), "key"),
      ArrowUp: () => this.#take(across(lanes, chosen, -1), "key"),
      Home: () => this.#take(beside(count, null, 1), "key"),
      End: () => this.#take(beside(count, null, -1), "key"),
      Enter: () => this.enter(),
      "+": () => this.#zoom(0.5),
      "=": () => this.#zoom(0.5),
      "-": () => this.#zoom(2),
      "0": () => this.fit(),
    };
    if (!Object.hasOwn(acts, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    acts[event.key]?.();
  }

  #wheel(event: WheelEvent) {
    if (event.ctrlKey || event.metaKey) this.#zoom(1.002 ** event.deltaY, timeAt(this.#scale, this.#at(event).x));
    else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      if (!this.window) return;
      // Browsers differ in which of the two they report for Shift and the wheel.
      this.#pan(event.deltaX || event.deltaY);
    }
    // If there is nothing to scroll here, the panel scrolls.
    else if (!this.#scroll(event.deltaY)) return;
    event.preventDefault();
  }

  #at(event: MouseEvent) {
    const box = (this.canvas ?? this).getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  }

  #press(event: PointerEvent) {
    if (event.button !== 0) return;
    if (this.#pressed.size === 0) this.#moved = 0;
    this.#pressed.set(event.pointerId, this.#at(event));
  }

  #move(event: PointerEvent) {
    const at = this.#at(event);
    const before = this.#pressed.get(event.pointerId);
    if (!before) {
      if (event.pointerType === "mouse") this.hover(this.#under(at));
      return;
    }
    const other = [...this.#pressed].find(([id]) => id !== event.pointerId)?.[1];
    this.#pressed.set(event.pointerId, at);
    this.#moved += Math.hypot(at.x - before.x, at.y - before.y);
    if (this.#moved > SLIP) (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
    if (other) {
      const [was, is] = [Math.abs(before.x - other.x), Math.abs(at.x - other.x)];
      if (was > 10 && is > 10) this.#zoom(was / is, timeAt(this.#scale, other.x));
      return;
    }
    this.#pan(before.x - at.x);
    if (event.pointerType === "mouse") this.#scroll(before.y - at.y);
  }

  #release(event: PointerEvent) {
    const at = this.#pressed.get(event.pointerId);
    this.#pressed.delete(event.pointerId);
    if (at && this.#moved <= SLIP) this.#take(this.#under(at), event.pointerType === "mouse" ? "mouse" : "touch");
  }

  #leave(event: PointerEvent) {
    this.#pressed.delete(event.pointerId);
    this.hover(null);
  }

  /** The place of the bar at a point of the chart. */
  #under({ x, y }: { x: number; y: number }): number | null {
    const scale = this.#scale;
    if (x < LABELS - NEAR || y > scale.height - AXIS) return null;
    const lane = this.lanes[Math.floor((y + this.top) / LANE)];
    const reach = timeAt(scale, x + NEAR) - timeAt(scale, x);
    return nearest(lane, timeAt(scale, x), this.end, reach)?.place ?? null;
  }
}
