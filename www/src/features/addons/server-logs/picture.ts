// The space-time diagram of logs. `diagram/` draws it; this element has its window, its selection and the sentence
// below it.

import { count, errorText } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { Gestures } from "../../../ui/bar-chart/gestures.js";
import { type Limits, panned, type TimeWindow, zoomed } from "../../../ui/bar-chart/window.js";
import { clearedContext, FONT } from "../../../ui/dom/canvas.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { Resized } from "../../../ui/dom/resized.js";
import type { Theme } from "../../../ui/style/palette.js";
import { arrowKeys, type Move } from "../../run/diagram/arrow-keys.js";
import { drawDiagram } from "../../run/diagram/draw.js";
import { type ExportFormat, formatChoice, save } from "../../run/diagram/export.js";
import { eventAt } from "../../run/diagram/messages.js";
import { laneAt, length, NARROW, type Picture, type Scale, timeAt } from "../../run/diagram/picture.js";
import { diagramStyle } from "../../run/diagram/style.js";
import { drawOutages, drawWarnings } from "./draw-problems.js";
import { type Drawn, shortNames } from "./drawn.js";
import { ReadingElement } from "./element.js";
import { type Chosen, firstFinding, reading } from "./reading.js";
import { STEP } from "./squeeze.js";

/**
 * The pixels between two facts at which all words on the lanes have room, and the fewest at which the whole log is
 * shown at first.
 */
const PIXELS = { roomy: 20, least: 4 };

@customElement("sb-logs-picture")
export class LogsPicture extends ReadingElement {
  static override styles = [
    diagramStyle,
    css`
      .tools {
        flex-wrap: wrap;
      }
      .tools .legend {
        /* Two lines, so that the picture keeps its size while the count changes. */
        min-height: 2.6em;
        align-content: center;
        flex: 1 1 300px;
        margin: 0 0 0 8px;
        font-size: 11px;
        line-height: 1.3;
      }
      .event-description {
        height: auto;
        min-height: 42px;
        line-height: 1.35;
        overflow-wrap: anywhere;
      }
      @container (max-width: 820px) {
        .tools .legend {
          margin: 0;
        }
        .box {
          flex: none;
          height: 420px;
        }
        .event-description {
          min-height: 60px;
        }
      }
    `,
  ];

  @property({ attribute: false }) drawn!: Drawn;
  @property() theme: Theme = "light";
  @state() private size = { width: 0, height: 0 };
  @state() private timeWindow: TimeWindow = { from: 0, to: STEP };
  /** The fact under the mouse. */
  @state() private pointed: number | null = null;
  /** The last fact that was put into words. */
  @state() private description: { readonly fact: number; readonly text: string } | null = null;
  @query("canvas") private canvas!: HTMLCanvasElement | null;

  readonly #gestures = new Gestures({
    pan: (pixels) => this.#pan(pixels),
    zoom: (by, pixel) => this.#zoom(by, pixel),
    fit: () => this.#fit(),
    hover: (at) => {
      this.pointed = at && eventAt(this.#picture, this.drawn.events, at.x, at.y, 14);
    },
    press: ({ x, y }, by) => reading.chooseFact(this.#factAt(x, y, by === "touch" ? 26 : 14)),
    keys: (event) => this.#keys(event),
    isDown: () => this.#scale.down,
  });
  /** The reading and the choice for which the window was last set, and the fact whose words were last asked for. */
  #seen: { drawn: Drawn | null; chosen: Chosen | null; asked: number | null } = {
    drawn: null,
    chosen: null,
    asked: null,
  };

  constructor() {
    super();
    new Resized(this, () => this.#measure());
  }

  #measure() {
    const box = this.canvas?.getBoundingClientRect();
    if (box?.width) this.size = { width: Math.round(box.width), height: Math.round(box.height) };
  }

  /** Opens a new reading on something worth seeing, and brings a newly chosen fact into view. */
  protected override willUpdate() {
    if (this.size.width === 0) return;
    const seen = this.#seen;
    if (seen.drawn !== this.drawn) {
      this.pointed = null;
      this.description = null;
      seen.asked = null;
      this.#openWindow();
    } else if (seen.chosen !== reading.chosen) {
      this.pointed = null;
      this.#reveal();
    }
    seen.drawn = this.drawn;
    seen.chosen = reading.chosen;
  }

  protected override updated() {
    const ctx = this.canvas && this.size.width > 0 && clearedContext(this.canvas, this.size.width, this.size.height);
    if (ctx) drawDiagram(ctx, this.#picture);
    void this.#fetchDescription();
  }

  get #describedFact(): number | null {
    return this.pointed ?? reading.chosen?.fact ?? null;
  }

  async #fetchDescription() {
    const fact = this.#describedFact;
    const drawn = this.drawn;
    if (fact === null || fact === this.#seen.asked || reading.isRunning) return;
    this.#seen.asked = fact;
    const text = await reading.describe(fact);
    if (text !== null && fact === this.#describedFact && drawn === this.drawn) this.description = { fact, text };
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────────────────────

  get #names(): string[] {
    const { servers } = this.drawn.report;
    const { width } = this.size;
    return shortNames(servers, width < NARROW ? Math.max(3, Math.floor((width - 80) / servers.length / 10.5)) : 16);
  }

  get #scale(): Scale {
    const down = this.size.width < NARROW;
    const left = down ? 80 : Math.max(24, ...this.#names.map((name) => textWidth(name, `600 12px ${FONT}`))) + 16;
    return { ...this.size, ...this.timeWindow, down, left, lanes: this.drawn.report.servers.length };
  }

  get #picture(): Picture {
    const { axis, events, marks, outages, report } = this.drawn;
    const fact = reading.chosen?.fact ?? null;
    return {
      scale: this.#scale,
      theme: this.theme,
      lanes: this.#names.map((name, node) => ({ node, name })),
      servers: report.servers.length,
      axis,
      marks,
      outages,
      backdrop: (ctx, picture) => drawOutages(ctx, picture, this.drawn),
      overlay: (ctx, picture) => drawWarnings(ctx, picture, this.drawn),
      events,
      counts: null,
      // A log has no present, and so no future that is drawn pale.
      now: Number.POSITIVE_INFINITY,
      end: axis.end + 2 * STEP,
      highlight: fact === null ? null : { place: fact, related: events.causes(fact).slice(0, 2) },
      dimmedOpacity: 0.8,
    };
  }

  override render() {
    return html`<div class="tools small" role="toolbar" aria-label="Diagram">
        ${this.#gestures.zoomButtons("The whole of the logs")} ${formatChoice(this.#export)}
        <span class="legend">${this.#share}colour and number: term · ○ stands · ● leads · V: vote request · ┃ commit ·
          yellow band: no leader · ▲ warning · dashed: down or silent · grey: idle time, squeezed</span>
      </div>
      ${this.#gestures.surface("Space-time diagram of the logs", "how")}
      <div class="event-description"><p role="status" aria-label="Chosen line">${this.#caption()}</p></div>
      <p id="how" class="hidden-text">Arrow keys choose a line: along a server's lane, and on other lanes. Shift with the arrow keys follows a message.
        Plus and minus zoom, 0 shows everything, Page Up and Page Down move in time.</p>`;
  }

  /** Says how much of the logs is in view, unless it is all. */
  get #share(): string {
    const { events } = this.drawn;
    const inView = events.firstAt(this.timeWindow.to) - events.firstAt(this.timeWindow.from);
    return inView < events.length ? `${inView.toLocaleString("en")} of ${count(events.length, "line")} in view · ` : "";
  }

  /** The text below the picture: the chosen fact with its time and its line, or what can be done. */
  #caption() {
    const { drawn, description } = this;
    const { chosen } = reading;
    const isSilent = this.pointed === null && chosen !== null && drawn.factAt(chosen.place) === null;
    const silence = isSilent ? `The diagram has no event for ${reading.nameOf(chosen.place)}.` : "";
    if (this.#describedFact === null || !description)
      return html`<span class="soft">${silence || "Click an event to see its line, or a line to see its event. Drag to move, scroll to zoom."}</span>`;
    const date = drawn.facts.hasClock ? ` · ${drawn.axis.clock(description.fact, "date")}` : "";
    return html`${isSilent ? html`<span class="soft">${silence} Nearest to it: </span>` : nothing}${description.text}
      <span class="mono soft">${reading.nameOf(drawn.placeOf(description.fact))}${date}</span>`;
  }

  // ── Choosing ───────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Returns the fact within `reach` pixels of a point. Where facts are too dense for that, it is the nearest one of
   * that lane.
   */
  #factAt(x: number, y: number, reach: number): number | null {
    const { events } = this.drawn;
    const scale = this.#scale;
    const lane = laneAt(scale, scale.down ? x : y);
    const nearest = () => (lane === null ? null : events.nearest(lane, timeAt(scale, scale.down ? y : x)));
    return eventAt(this.#picture, events, x, y, reach) ?? (this.#pixelsPerStep < PIXELS.least ? nearest() : null);
  }

  /** Chooses the fact that `next` finds from the chosen one, or else the first one in view. */
  #move(next: Move): void {
    const { events, report } = this.drawn;
    const fact = reading.chosen?.fact ?? null;
    const nodes = report.servers.map((_, node) => node);
    const first = Math.min(events.firstAt(this.timeWindow.from), events.length - 1);
    reading.chooseFact(fact === null ? first : (next(events, fact, nodes) ?? fact));
  }

  #keys(event: KeyboardEvent): Record<string, () => void> {
    return {
      ...arrowKeys(event, this.#scale.down, (move) => this.#move(move)),
      Home: () => reading.chooseFact(0),
      End: () => reading.chooseFact(this.drawn.length - 1),
      PageUp: () => this.#pan(-300),
      PageDown: () => this.#pan(300),
      Escape: () => reading.chooseFact(null),
    };
  }

  // ── Moving ─────────────────────────────────────────────────────────────────────────────────────────────────────

  get #pixelsPerStep(): number {
    return (length(this.#scale) * STEP) / (this.timeWindow.to - this.timeWindow.from);
  }

  /** The window stays within the facts, with room for the words at the first and the last one. */
  get #limits(): Limits {
    const { end } = this.drawn.axis;
    const room = Math.max(2 * STEP, end / 12);
    return { from: -room / 3, to: end + room, shortest: 4 * STEP, longest: end + (4 * room) / 3, margin: 0 };
  }

  #fit(): void {
    const { from, to } = this.#limits;
    this.timeWindow = { from, to };
  }

  /**
   * Shows the first violation with the lines that lead to it. Without one it shows everything if that can be read, or
   * else the chosen outage or the last election.
   */
  #openWindow(): void {
    const { axis, marks, report } = this.drawn;
    this.#fit();
    const violation = firstFinding(report);
    if (this.#pixelsPerStep >= PIXELS.roomy / 2) return;
    if (violation) {
      const places = violation.places.map((place) => axis.places[this.drawn.factAt(place) ?? violation.fact] ?? 0);
      this.#showAround(axis.places[violation.fact] ?? 0, Math.min(...places));
    } else if (this.#pixelsPerStep < PIXELS.least) {
      const place = axis.places[reading.chosen?.fact ?? -1] ?? marks.findLast(({ kind }) => kind === "leader")?.at ?? 0;
      const outage = report.incident.outages.find(({ from }) => from.fact === reading.chosen?.fact);
      const span = 1.25 * ((axis.places[outage?.until.fact ?? -1] ?? place) - place);
      this.#showAround(place);
      if (place + span > this.timeWindow.to) {
        const to = Math.min(this.#limits.longest, Math.max(span, this.timeWindow.to - this.timeWindow.from));
        this.timeWindow = panned({ from: 0, to }, this.#limits, place - to / 10);
      }
      // The lines go there too, once this update is over.
      void this.updateComplete.then(() => reading.chosen ?? reading.chooseFact(this.drawn.events.firstAt(place)));
    }
  }

  /** Shows a place so that its words can be read, and the earlier place `since` too if it is near enough. */
  #showAround(place: number, since = place): void {
    const pixels = length(this.#scale) * STEP;
    const wanted = (place - since) / 0.6;
    const span = Math.min(
      this.#limits.longest,
      Math.max(pixels / PIXELS.roomy, wanted < pixels / PIXELS.least ? wanted : 0),
    );
    this.timeWindow = panned({ from: 0, to: span }, this.#limits, place - 0.68 * span);
  }

  /** Brings the chosen fact into view, and zooms in if facts are too dense to tell it from the others. */
  #reveal(): void {
    const place = this.drawn.axis.places[reading.chosen?.fact ?? -1];
    if (place === undefined) return;
    const { from, to } = this.timeWindow;
    if (this.#pixelsPerStep < PIXELS.least / 2) this.#showAround(place);
    else if (place < from || place > to)
      this.timeWindow = panned(this.timeWindow, this.#limits, place - (from + to) / 2);
  }

  /**
   * Multiplies the time in view by `by`, around `pixel`. The default centre is the chosen fact if it is in view, or
   * else the middle.
   */
  #zoom(by: number, pixel?: number): void {
    const { from, to } = this.timeWindow;
    const chosen = this.drawn.axis.places[reading.chosen?.fact ?? -1] ?? Number.NaN;
    const centre = chosen >= from && chosen <= to ? chosen : undefined;
    this.timeWindow = zoomed(
      this.timeWindow,
      this.#limits,
      by,
      pixel === undefined ? centre : timeAt(this.#scale, pixel),
    );
  }

  #pan(pixels: number): true {
    this.timeWindow = panned(this.timeWindow, this.#limits, (pixels / this.#pixelsPerStep) * STEP);
    return true;
  }

  readonly #export = (format: ExportFormat) => {
    save(format, this.#picture, (excerpt) => this.drawn.forExport(excerpt)).catch((error: unknown) => {
      reading.problem = errorText(error);
      reading.redraw();
    });
  };
}
