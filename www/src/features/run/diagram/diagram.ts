// The space-time diagram that engineers draw on paper: a lane for each node, and messages as arrows from the moment of
// sending to the moment of arrival. It shows what the engine lists and decides nothing.

import { span } from "@splitbrain/shared/format.js";
import type { CausalChain, DiagramDescription } from "@splitbrain/shared/internal/extras.js";
import { html, LitElement, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { clock } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { displayName, isSubmitting, type View } from "../../../model/view.js";
import { Gestures } from "../../../ui/bar-chart/gestures.js";
import { panned, type TimeWindow, zoomed } from "../../../ui/bar-chart/window.js";
import { boxOf, zoomOf } from "../../../ui/dom/box.js";
import { clearedContext } from "../../../ui/dom/canvas.js";
import { Resized } from "../../../ui/dom/resized.js";
import { controls } from "../../../ui/style/controls.js";
import type { Theme } from "../../../ui/style/palette.js";
import { arrowKeys, type Move } from "./arrow-keys.js";
import { chainLegend, chainList, windowAround } from "./chain.js";
import { drawDiagram } from "./draw.js";
import { EmbeddedWindow, figureWindow } from "./embedded-window.js";
import { type ExportFormat, formatChoice, save } from "./export.js";
import { eventAt } from "./messages.js";
import { drawOperations } from "./operations.js";
import { followed, LIMITS, laneAt, NARROW, type Picture, revealed, type Scale, timeAt } from "./picture.js";
import { endOf, Source } from "./source.js";
import { diagramStyle } from "./style.js";

/** The stretch in view at first, on a wide and on a narrow screen. */
const FIRST_SPAN = { across: 220_000, down: 130_000 };
/** The kinds of node that are idle, and not shown, while there is no job. */
const FOR_JOBS = ["coordinator", "store", "worker"];

/**
 * The selected event: its step and, for a message that did not arrive, its receiver. Unlike a row, these survive a new
 * fetch.
 */
interface Chosen {
  readonly step: number;
  readonly to: number | null;
  readonly by: "mouse" | "touch" | "key";
}

/** The room for the name “Coordinator”, in pixels. */
const JOB_NAMES_WIDTH = 96;

@customElement("sb-diagram")
export class Diagram extends LitElement {
  static override styles = [controls, diagramStyle];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view!: View;
  @property() theme: Theme = "light";
  /** In an author's page the wheel and a finger that moves up or down scroll that page. */
  @property({ type: Boolean }) embedded = false;
  /** In a figure: the range of time that it plays. The diagram then has no tools. */
  @property({ attribute: false }) range: TimeWindow | null = null;
  @state() private size = { width: 0, height: 0 };
  @state() private timeWindow: TimeWindow | null = null;
  @state() private chosen: Chosen | null = null;
  @state() private description: (DiagramDescription & { readonly at: number }) | null = null;
  @state() private listsChain = false;
  @query("canvas") private canvas!: HTMLCanvasElement | null;
  @query(".box") private box!: HTMLElement | null;

  readonly #source = new Source(() => this.requestUpdate());
  readonly #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  readonly #gestures = new Gestures({
    pan: (pixels) => this.#pan(pixels),
    zoom: (by, at) => this.#zoom(by, at),
    fit: () => this.#fit(),
    hover: (at) => (at || this.chosen?.by === "mouse") && this.#choose(at && this.#eventAt(at.x, at.y, 14), "mouse"),
    press: ({ x, y }, by) => this.#press(x, y, by),
    keys: (event) => this.#keys(event),
    isDown: () => this.#scale.down,
    yieldsWheel: () => this.embedded,
  });
  readonly #embeddedWindow = new EmbeddedWindow();
  /** The causal chain that was last brought into view. That happens once, so that the user can move away from it. */
  #fittedChain: CausalChain | null = null;
  #hasList = false;
  #now = 0;
  #opened = 0;
  #animationFrame = 0;

  constructor() {
    super();
    new Resized(this, () => this.#measure());
  }

  /** Stops the animation, and the worker that fetches the events. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    clock.cancelFrame(this.#animationFrame);
    this.#animationFrame = 0;
    this.#source.end();
  }

  get wantedHeight(): number {
    return 100 + Math.max(4, this.#lanes.length) * 40;
  }

  get isLoading(): boolean {
    return this.#source.isFetching;
  }

  #measure() {
    const box = this.box && boxOf(this.box);
    if (!box || box.width === 0) return;
    // A presentation enlarges the diagram.
    const zoom = zoomOf(this);
    this.size = { width: Math.round(box.width / zoom), height: Math.round(box.height / zoom) };
  }

  protected override willUpdate() {
    if (this.size.width === 0) return;
    if (this.view.opened !== this.#opened) this.#reset();
    if (this.#source.chain !== this.#fittedChain && !this.connection.playing) this.#fitChain();
  }

  /** Clears the selection and resets the time window for another run, with the moment shown near its end. */
  #reset() {
    this.#opened = this.view.opened;
    const length = this.size.width < NARROW ? FIRST_SPAN.down : FIRST_SPAN.across;
    const { now } = this.view;
    this.#now = now;
    this.timeWindow = panned({ from: 0, to: length }, LIMITS, now - length * 0.9);
    this.chosen = null;
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** MapReduce nodes get a lane only once a job is submitted. */
  get #showsJobNodes(): boolean {
    return this.view.config.servers === 0 || this.view.frame.job !== null || isSubmitting(this.view.frame);
  }

  get #lanes() {
    return this.view.frame.nodes
      .filter(({ kind }) => this.#showsJobNodes || !FOR_JOBS.includes(kind))
      .map((node) => ({ node: node.id, name: displayName(node) }));
  }

  /** The room for the names that a protocol gives to its nodes, in pixels. */
  get #namesWidth(): number {
    const longest = Math.max(...this.#lanes.map(({ name }) => name.length));
    return Math.min(this.size.width / 3, 12 + 7.5 * longest);
  }

  /** The size, the time window and the direction of the diagram, which together map times to pixels. */
  get #scale(): Scale {
    const { width, height } = this.size;
    const { from, to } = this.timeWindow ?? { from: 0, to: 1 };
    // Time runs down only in a box that is narrow and high.
    const down = width < NARROW && height > width && !this.embedded;
    const left = down
      ? {}
      : {
          left: this.view.frame.protocol
            ? this.#namesWidth
            : this.#showsJobNodes
              ? JOB_NAMES_WIDTH
              : width < NARROW
                ? 38
                : 62,
        };
    return { width, height, from, to, down, lanes: this.#lanes.length, ...left };
  }

  get #picture(): Picture {
    const { events, counts, outages, chain } = this.#source;
    const view = this.connection.view ?? this.view;
    const row = this.#chosenRow;
    return {
      scale: this.#scale,
      theme: this.theme,
      lanes: this.#lanes,
      servers: view.frame.nodes.filter(({ kind }) => kind === "server").length,
      // The messages of a user's protocol show their names, and all others a letter.
      named: !!view.frame.protocol,
      marks: view.marks,
      outages,
      events,
      counts,
      chain,
      overlay: this.range ? (ctx, picture) => drawOperations(ctx, picture, view.operations) : undefined,
      now: view.now,
      end: Math.max(view.now, endOf(view).at),
      // The selected event is highlighted together with its causes and effects.
      highlight:
        events && row !== null ? { place: row, related: [...events.causes(row), ...events.effects(row)] } : null,
    };
  }

  /** The index of the selected event among the loaded events; null if none is selected or it is not loaded. */
  get #chosenRow(): number | null {
    const { events } = this.#source;
    return events && this.chosen ? events.find(this.chosen.step, this.chosen.to) : null;
  }

  /** Redraws the canvas, asks for the events of the time window, and starts the animation if the run plays. */
  protected override updated() {
    // The list takes its room from the canvas.
    const hasList = this.listsChain && this.#source.chain !== null;
    if (this.size.width === 0 || hasList !== this.#hasList) this.#measure();
    this.#hasList = hasList;
    this.#followNow();
    this.#draw();
    if (this.timeWindow) this.#source.want(this.connection, this.view, this.timeWindow);
    if (this.connection.playing && this.#animationFrame === 0) this.#animationFrame = clock.requestFrame(this.#tick);
  }

  /** Draws the diagram in an animation frame, and requests the next frame while the run plays. */
  readonly #tick = () => {
    this.#animationFrame = this.connection.playing ? clock.requestFrame(this.#tick) : 0;
    if (this.connection.view?.now === this.#now) return;
    // A change of the time window causes an update, which draws the diagram.
    if (!this.#followNow()) this.#draw();
  };

  /** Scrolls so that the moment that the page shows stays in view. Returns true if that changed the time window. */
  #followNow(): boolean {
    const { timeWindow } = this;
    const { view, playing } = this.connection;
    const now = view?.now ?? this.#now;
    const { matches: reducedMotion } = this.#reducedMotion;
    if (timeWindow && this.range) this.timeWindow = figureWindow(timeWindow, this.range, now, this.size.width);
    else if (timeWindow && view && this.embedded)
      this.timeWindow = this.#embeddedWindow.follow(timeWindow, this.#now, view, playing, reducedMotion);
    // `followed` does not scroll if the previous moment, `#now`, was out of view.
    else if (timeWindow) this.timeWindow = followed(timeWindow, this.#now, now, reducedMotion);
    this.#now = now;
    return this.timeWindow !== timeWindow;
  }

  #draw() {
    const { canvas } = this;
    if (!canvas || !this.timeWindow || this.size.width === 0) return;
    const ctx = clearedContext(canvas, this.size.width, this.size.height);
    if (ctx) drawDiagram(ctx, this.#picture);
  }

  override render() {
    // The source has `counts` in place of events if the time window holds too many events.
    const { problem, progress, counts, chain } = this.#source;
    const isNowInView = !this.timeWindow || (this.#now >= this.timeWindow.from && this.#now <= this.timeWindow.to);
    const progressNote = html`<p class="going">Replaying the run: ${Math.floor(progress * 100)} %</p>`;
    return html`
      <div class="tools small" role="toolbar" aria-label="Diagram" ?hidden=${this.range}>
        ${this.#gestures.zoomButtons("The whole run")}
        <button title="Back to the moment that the page shows (n)" ?disabled=${isNowInView} @click=${() => this.#scrollToNow()}>Now</button>
        ${
          chain
            ? html`<button title="Bring what led to the violation into view, and list it" aria-pressed=${this.listsChain}
                @click=${() => this.#toggleList()}>Chain</button>`
            : nothing
        }
        ${formatChoice(this.#export)}
        ${this.timeWindow ? html`<span class="soft length">${span(this.timeWindow.to - this.timeWindow.from)} in view</span>` : nothing}
      </div>
      <div class="body">
        ${this.#gestures.surface("Space-time diagram", "how", progress < 1 && !problem ? progressNote : nothing)}
        ${chain && this.listsChain ? chainList(chain, (timeWindow) => (this.timeWindow = timeWindow)) : nothing}
      </div>
      <div class="event-description">
        <p role="status" aria-live="polite">${problem ?? this.#caption(counts !== null)}</p>
        ${
          this.chosen && this.chosen.by !== "mouse"
            ? html`<span class="small">
                <button title="To the event that caused this one (Shift and the arrow back)" @click=${() => this.#chooseCauseOrEffect(-1)}>Cause</button>
                <button title="To the first event that it caused (Shift and the arrow forward)" @click=${() => this.#chooseCauseOrEffect(1)}>Effect</button>
                <button class="primary" title="Show this moment (Enter)" @click=${() => this.#goToChosen()}>Go there</button></span>`
            : nothing
        }
      </div>
      <p id="how" class="hidden-text">Arrow keys move along a lane and to other lanes. Shift with the arrow keys moves to the cause and to the
        effects. Enter goes to that moment. Plus and minus zoom, 0 shows the whole run, N the present.
        ${chain ? "The button Chain lists the steps that led to the violation." : nothing}</p>`;
  }

  /**
   * The text below the diagram: the chosen event, a hint to zoom in if there are too many events (`isDense`), or the
   * legend.
   */
  #caption(isDense: boolean) {
    const { description, chosen } = this;
    if (chosen && description) {
      const section = description.section ? ` · ${description.section}` : "";
      return html`<span class="mono soft">${(description.at / 1e6).toFixed(4)} s</span> ${description.text}<span class="soft">${section}</span>`;
    }
    if (isDense) return "There are too many events here to show them one by one. Zoom in for more.";
    if (this.view.frame.protocol) {
      const ofChain = this.#source.chain ? chainLegend : nothing;
      return html`<span class="soft legend"
        >${ofChain}◇&nbsp;started or asked · ▽&nbsp;timer ran out · ▫&nbsp;written to disk · ✕&nbsp;lost or crashed</span>`;
    }
    const ofServers = this.view.config.servers > 1 ? "V asks for a vote · A sends entries · " : "";
    const ofClients = this.range && this.view.config.clients > 0 ? "K request · " : "";
    return html`<span class="soft legend">${ofServers}${ofClients}+ yes · – no · ▽&nbsp;timer ran out · ▫&nbsp;written to disk · ✕&nbsp;lost or crashed
      · ┃&nbsp;committed${this.#showsJobNodes ? " · J coordinator · D storage" : ""}</span>`;
  }

  // ── Choosing ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** Returns the index of the nearest event within `reach` pixels of a point; null if there is none. */
  #eventAt(x: number, y: number, reach: number): number | null {
    const { events } = this.#source;
    return events && eventAt(this.#picture, events, x, y, reach);
  }

  /** Selects the event with the index `row` and fetches its description; null deselects. `by` is the input device. */
  #choose(row: number | null, by: Chosen["by"]): void {
    const { events } = this.#source;
    if (row === null || !events) {
      this.chosen = null;
      return;
    }
    const { step, at, path } = events.event(row);
    // An event is “astray” if it is a message that was lost or is still in flight. `path` is a message's route.
    const to = events.isUndelivered(row) ? (path?.to ?? null) : null;
    const isChosen = () => this.chosen?.step === step && this.chosen.to === to;
    const wasChosen = isChosen();
    this.chosen = { step, to, by };
    if (wasChosen) return;
    this.description = null;
    if (by !== "mouse" && this.timeWindow) this.timeWindow = revealed(this.timeWindow, at);
    void this.#source.describe(step, to).then((description) => {
      if (isChosen()) this.description = description && { ...description, at };
    });
  }

  /**
   * Moves the selection to the event that `next` finds from it. Without a selection, selects the first lane's event
   * nearest to now.
   */
  #chooseNeighbour(next: Move): void {
    const { events } = this.#source;
    const nodes = this.#lanes.map(({ node }) => node);
    if (!events || nodes[0] === undefined) return;
    const row = this.#chosenRow;
    if (row === null) this.#choose(events.nearest(nodes[0], Math.min(this.#now, this.#scale.to)), "key");
    else this.#choose(next(events, row, nodes) ?? row, "key");
  }

  #chooseCauseOrEffect(by: 1 | -1): void {
    const { events } = this.#source;
    const row = this.#chosenRow;
    if (!events || row === null) return;
    const [next] = by < 0 ? events.causes(row) : events.effects(row);
    if (next !== undefined) this.#choose(next, "key");
  }

  /** Moves the run to the selected event; for a message that did not arrive, to the moment of sending. */
  #goToChosen(): void {
    const { events } = this.#source;
    const row = this.#chosenRow;
    if (!events || row === null) return;
    const { at, step, path } = events.event(row);
    // “Astray” is a message that was lost or is still in flight. Its `step` is the one that sent it.
    this.connection.goTo(events.isUndelivered(row) ? (path?.sent ?? at) : at, step);
  }

  /** Handles a click or tap at a pixel: selects the event there. A mouse click also moves the run to that moment. */
  #press(x: number, y: number, by: "mouse" | "touch"): void {
    const row = this.#eventAt(x, y, by === "touch" ? 26 : 14);
    if (row !== null) {
      this.#choose(row, by);
      if (by === "mouse") this.#goToChosen();
    } else if (by === "mouse") {
      const scale = this.#scale;
      if (laneAt(scale, scale.down ? x : y) !== null)
        this.connection.goTo(Math.max(0, Math.round(timeAt(scale, scale.down ? y : x))));
    } else this.chosen = null;
  }

  // ── Moving ─────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Multiplies the time in view by `by`, around `pixel`. The default centre is the moment shown, or else the middle.
   */
  #zoom(by: number, pixel?: number): void {
    if (!this.timeWindow) return;
    const { from, to } = this.timeWindow;
    const isNowInView = this.#now >= from && this.#now <= to;
    const at = pixel === undefined ? (isNowInView ? this.#now : (from + to) / 2) : timeAt(this.#scale, pixel);
    this.timeWindow = zoomed(this.timeWindow, LIMITS, by, at);
  }

  /** Shifts the time in view by a distance in pixels. Returns false if nothing is in view yet. */
  #pan(pixels: number): boolean {
    const scale = this.#scale;
    this.timeWindow &&= panned(this.timeWindow, LIMITS, timeAt(scale, pixels) - timeAt(scale, 0));
    return this.timeWindow !== null;
  }

  #fit(): void {
    const end = Math.max(this.#now, this.view.marks.at(-1)?.at ?? 0, 1_000);
    this.timeWindow = { from: -end / 50, to: end * 1.05 };
  }

  #fitChain(): void {
    this.#fittedChain = this.#source.chain;
    if (!this.#fittedChain) return;
    this.timeWindow = windowAround(this.#fittedChain);
    // Otherwise the window would follow the run's last move.
    this.#now = (this.connection.view ?? this.view).now;
  }

  #toggleList(): void {
    this.listsChain = !this.listsChain;
    this.#fitChain();
  }

  #scrollToNow(): void {
    if (this.timeWindow) this.timeWindow = revealed(this.timeWindow, this.#now);
  }

  #keys(event: KeyboardEvent) {
    const handlers: Record<string, () => void> = {
      ...arrowKeys(event, this.#scale.down, (move) => this.#chooseNeighbour(move)),
      Enter: () => this.#goToChosen(),
      n: () => this.#scrollToNow(),
      PageUp: () => this.#pan(-300),
      PageDown: () => this.#pan(300),
    };
    if (this.chosen) handlers.Escape = () => this.#choose(null, "key");
    return handlers;
  }

  readonly #export = (format: ExportFormat) => {
    save(format, this.#picture).catch((error: unknown) => this.connection.showError(error));
  };
}
