// The picture of a history for a drawing: one lane for each client, with columns as time. With an editor, bars and
// their ends can be moved, and a drag across empty space draws a bar.

import type { DrawnHistoryAnswers } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Point } from "../../../../model/geometry/geometry.js";
import type { OperationState } from "../../../../model/history.js";
import { BarChart, chartStyle } from "../../../../ui/bar-chart/bar-chart.js";
import { AXIS, LABELS, type Scale, timeAt, xOf } from "../../../../ui/bar-chart/draw.js";
import type { Drag } from "../../../../ui/bar-chart/gestures.js";
import { consume } from "../../../../ui/dom/focus.js";
import { controls } from "../../../../ui/style/controls.js";
import { drawHistory, type Picture } from "../draw.js";
import { drawGrips, drawLabels, drawPoints } from "./annotations.js";
import type { HistoryEditor } from "./editor.js";
import { added, type Edited, lastColumn, moved, type Part, removed } from "./edits.js";
import { NO_BARS, newLabel, type Outcome, spreadPoints } from "./outcomes.js";

/** A press this near to an end of a bar takes that end, in pixels. */
const REACH = { mouse: 10, touch: 22 };
/** A shorter drag draws no bar, in pixels. A finger that scrolls the page also moves a little sideways. */
const MIN_STROKE = 16;
const COLUMNS_BY_KEY: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };

/** Sends `relabel` when the user wants to type the label of the selected bar. */
@customElement("sb-drawn-chart")
export class DrawnChart extends BarChart {
  static override styles = [
    controls,
    chartStyle,
    css`
      :host { position: relative; }
      .box { cursor: inherit; user-select: none; }
      .start, .end { cursor: ew-resize; }
      .whole { cursor: grab; }
      .free { cursor: crosshair; }
      .fine { margin: 4px 0 0; }
      .keys, div:has(:focus-visible) > .fine > .pointer { display: none; }
      div:has(:focus-visible) > .fine > .keys { display: inline; }
    `,
  ];

  @property({ attribute: false }) answers: DrawnHistoryAnswers = NO_BARS;
  /** The outcome whose order is drawn. */
  @property({ attribute: false }) outcome: Outcome | null = null;
  @property({ attribute: false }) chosen: number | null = null;
  /** Null if the bars cannot be changed. */
  @property({ attribute: false }) editor: HistoryEditor | null = null;
  @state() private hovered: Part | "free" | null = null;
  @state() private focusedEnd: Part | null = null;
  @state() private isDragging = false;

  protected override readonly laneHeight = 62;
  protected override readonly barHeight = 40;

  override focus() {
    this.renderRoot.querySelector<HTMLElement>(".box")?.focus();
  }

  protected override willUpdate(changed: PropertyValues) {
    if (!changed.has("answers") && !changed.has("isDragging")) return;
    const { drawing } = this.answers;
    const bars = drawing.bars.map(({ client, start, end }, place) => ({
      client,
      place,
      from: start,
      to: end ?? Number.POSITIVE_INFINITY,
    }));
    // In the editor, the last lane is free for a new client.
    const length = drawing.clients.length + (this.editor ? 1 : 0);
    if (length < this.lanes.length) this.fit();
    this.lanes = Array.from({ length }, (_, process) => ({
      process,
      bars: bars.filter(({ client }) => client === process),
    }));

    // The scale must not change under the pointer. It grows in steps, so that most edits leave it as it is.
    if (this.isDragging) return;
    const last = this.editor ? Math.max(30, Math.ceil((lastColumn(drawing) + 4) / 10) * 10) : lastColumn(drawing) + 1;
    if (last !== this.extent[1]) this.window = null;
    this.extent = [0, last];
  }

  protected override choose(place: number) {
    void this.editor?.select(place);
  }

  protected override enter() {
    this.dispatchEvent(new Event("relabel"));
  }

  protected override keys(event: KeyboardEvent): Record<string, () => void> {
    const { editor } = this;
    if (!editor) return {};
    if (this.chosen === null) return super.keys(event);
    if (event.shiftKey) return { ArrowLeft: () => this.#nudge("whole", -1), ArrowRight: () => this.#nudge("whole", 1) };
    const remove = () => {
      this.focus();
      void editor.change(removed);
    };
    return { ...super.keys(event), Delete: remove, Backspace: remove };
  }

  protected override hover(at: Point | null) {
    const isEditable = at !== null && this.#laneAt(at) !== null;
    this.hovered = isEditable ? (this.#partAt(at, REACH.mouse)?.part ?? "free") : null;
  }

  protected override grab(at: Point, by: "mouse" | "touch"): Drag | null {
    const { editor } = this;
    const client = this.#laneAt(at);
    const held = this.#partAt(at, REACH[by]);
    // In a chart that is zoomed in, a drag across empty space pans.
    if (!editor || client === null || (!held && this.window)) return null;

    // Each movement changes the drawing as it was at the press, so that moving back restores it.
    const before: Edited = { drawing: this.answers.drawing, selected: held?.index ?? null };
    const label = newLabel(this.answers);
    const editedAt = (to: Point): Edited => {
      if (held) return moved(before, held.part, Math.round(this.#columnAt(to.x) - this.#columnAt(at.x)));
      if (Math.abs(to.x - at.x) < MIN_STROKE) return before;
      const start = Math.max(0, Math.round(this.#columnAt(Math.min(at.x, to.x))));
      const end = Math.round(this.#columnAt(Math.max(at.x, to.x)));
      return added(before, { client, label, start, end });
    };

    this.isDragging = true;
    return {
      move: (to) => {
        const edited = editedAt(to);
        void editor.change(() => edited, before);
      },
      end: async () => {
        this.isDragging = false;
        await editor.read();
        if (editor.answers.drawing.bars.length > before.drawing.bars.length) this.enter();
      },
    };
  }

  #nudge(part: Part, columns: number): void {
    void this.editor?.change((before) => moved(before, part, columns));
  }

  #columnAt(x: number): number {
    return timeAt(this.scale, Math.min(x, this.width));
  }

  /** Returns the index of the lane at a point; null if nothing can be edited there. */
  #laneAt({ x, y }: Point): number | null {
    const { height, top, laneHeight } = this.scale;
    const isInLanes = x >= LABELS - REACH.touch && y < height - AXIS;
    return this.editor && isInLanes ? Math.floor((y + top) / laneHeight) : null;
  }

  /** Returns the bar at a point or at most `reach` pixels from it, and the part of it that is there. */
  #partAt(at: Point, reach: number): { index: number; part: Part } | null {
    const index = this.barAt(at, reach);
    const bar = this.answers.drawing.bars[index ?? -1];
    if (index === null || !bar) return null;

    const left = xOf(this.scale, bar.start);
    const right = xOf(this.scale, bar.end ?? Number.POSITIVE_INFINITY);
    // The middle of a short bar is left for moving it.
    const inside = Math.min(reach, (right - left) / 4);
    if (at.x < left + inside) return { index, part: "start" };
    return { index, part: at.x > right - inside ? "end" : "whole" };
  }

  protected override draw(canvas: HTMLCanvasElement, scale: Scale) {
    const { answers, outcome, lanes, chosen, theme } = this;
    const { drawing, operations, conflict } = answers;
    const order = outcome?.order ?? [];
    const ordered = order.flatMap((index) => drawing.bars[index] ?? []);
    const laneOf = new Map(drawing.bars.map(({ client }, index) => [index, client]));
    const states = operations.map((_, index): OperationState => (conflict?.bars.includes(index) ? "blamed" : "placed"));
    const picture: Picture = {
      ...scale,
      operations,
      lanes,
      chosen,
      theme,
      notes: [],
      now: null,
      states: { numbers: [], states },
      line: { order, points: spreadPoints(ordered, lastColumn(drawing)), laneOf },
      name: (client) => drawing.clients[client] ?? "+",
      tick: String,
      annotate: (ctx) => {
        drawLabels(ctx, picture, answers, outcome);
        if (this.editor) drawGrips(ctx, picture, answers, this.focusedEnd);
        drawPoints(ctx, picture);
      },
    };
    drawHistory(canvas, picture);
  }

  override render() {
    const descriptions = this.answers.drawing.bars.map((_, index) => this.#describe(index));
    const ends = html`${this.#drawSlider("start")}${this.#drawSlider("end")}`;
    return html`<div class=${this.hovered ?? ""}>${this.gestures.surface("Operations over time", this.editor ? "keys" : "bars", ends)}
      <p class="fine" ?hidden=${!this.editor}>
        <span class="pointer">Drag a bar or its ends. Drag across empty space to draw one. Select one to relabel it.</span>
        <span id="keys" class="keys">Arrows select a bar, Shift ← → move it, Tab goes to its ends, Enter to its label.</span></p>
      <ul id="bars" class="hidden-text" aria-label="Bars">${descriptions.map((text) => html`<li>${text}</li>`)}</ul>
      <p class="hidden-text" aria-live="polite">${descriptions[this.chosen ?? -1]}</p></div>`;
  }

  #describe(index: number): string {
    const { drawing, operations } = this.answers;
    const bar = drawing.bars[index];
    if (!bar) return "";
    const until = bar.end === null ? "without an end" : `to ${bar.end}`;
    return `${drawing.clients[bar.client]}: ${bar.label} (${operations[index]?.text}), from ${bar.start} ${until}`;
  }

  /** Draws an end of the selected bar for the keyboard and for screen readers. The canvas shows its focus. */
  #drawSlider(part: "start" | "end") {
    const bar = this.answers.drawing.bars[this.chosen ?? -1];
    if (!bar || bar[part] === null) return nothing;
    const onKey = (event: KeyboardEvent) => {
      const columns = COLUMNS_BY_KEY[event.key];
      if (columns && !event.shiftKey && !event.altKey) consume(event, () => this.#nudge(part, columns));
    };
    const onFocusChange = (event: FocusEvent) => {
      this.focusedEnd = event.type === "focus" ? part : null;
    };
    return html`<span class="hidden-text" role="slider" tabindex="0" aria-label="The ${part} of ${bar.label}" aria-valuenow=${bar[part]}
      aria-valuemax=${this.extent[1]} @keydown=${onKey} @focus=${onFocusChange} @blur=${onFocusChange}></span>`;
  }
}
