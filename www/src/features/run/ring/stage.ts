// The stage: the picture of the cluster at the moment shown. Nodes and links are SVG, with the messages on a canvas
// above them. A click selects, and strokes.ts interprets a drag. The stage fills the box that its parent gives it.

import type { Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, LitElement, nothing, type PropertyValues, svg } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { tracked } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { distance, type Point } from "../../../model/geometry/geometry.js";
import { type Layout, layout, type Shape } from "../../../model/geometry/layout.js";
import { drawnFlights } from "../../../model/geometry/queues.js";
import { withClientsOnTheirSides } from "../../../model/geometry/sides.js";
import { writesEntries } from "../../../model/log-window.js";
import { marksOfFlights } from "../../../model/marks.js";
import { type Pair, pairs } from "../../../model/network.js";
import type { Highlight } from "../../../model/operation-trace.js";
import { sidesOfClients } from "../../../model/partition.js";
import type { Selection } from "../../../model/selection.js";
import { isSimplified, type Spotlight } from "../../../model/spotlight.js";
import { isSameAnswer, nameIn, ringOf, type View } from "../../../model/view.js";
import { violators } from "../../../model/violators.js";
import { isAboutVotes } from "../../../model/votes.js";
import { boxOf } from "../../../ui/dom/box.js";
import { clearedContext, redirected } from "../../../ui/dom/canvas.js";
import { send } from "../../../ui/dom/dom.js";
import { consume, indexAfterKey } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { controls, hues } from "../../../ui/style/controls.js";
import type { Theme } from "../../../ui/style/palette.js";
import { ArcCopier, type Painter, shapeArcs } from "./arcs.js";
import { drawClient, drawWaiting } from "./cards.js";
import type { Context, Renderer } from "./context.js";
import { drawPartition } from "./cut-line.js";
import { drawNamedMessages, fate, MARKS, TOUCH_RADIUS } from "./flights.js";
import { drawLinks } from "./links.js";
import { namedMessageStyle } from "./named-message.js";
import { drawNotes } from "./notes.js";
import type * as Others from "./other.js";
import { drawServer } from "./server.js";
import type * as Strokes from "./strokes.js";
import { stageStyle } from "./style.js";

/** A shorter stroke counts as a click, in pixels. One that drags something may be shorter. */
const MIN_STROKE_LENGTH = 40;
const MIN_DRAG_LENGTH = 10;
const ARROWS = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 } as const;

/** Returns true if the pointer stayed so near its start that the gesture is a click, and not a drag. */
const isClick = ({ from, path, line, flight }: Stroke): boolean =>
  path.every((at) => distance(from, at) < (line || flight !== null ? MIN_DRAG_LENGTH : MIN_STROKE_LENGTH));

interface Stroke extends Strokes.Stroke {
  /**
   * Whether the run goes on after the stroke. It stands still meanwhile, so that a message does not arrive before the
   * click is over.
   */
  readonly resumes: boolean;
}

/** The look of the stage on the page. */
const PAGE: Renderer = { layout, server: drawServer, client: drawClient };

@customElement("sb-stage")
export class Stage extends LitElement {
  static override styles = [controls, hues, stageStyle, namedMessageStyle];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view: View | null = null;
  @property({ attribute: false }) selected: Selection = null;
  @property({ attribute: false }) highlight: Highlight | null = null;
  @property({ type: Boolean }) playing = false;
  @property() theme: Theme = "light";
  @property({ attribute: false }) spotlight: Spotlight | null = null;
  /** Whether the logs stand beside the ring. */
  @property({ type: Boolean }) logs = false;
  /** Whether clients that have done nothing are left out. */
  @property({ type: Boolean }) bare = false;

  @state() private width = 0;
  @state() private height = 0;
  @state() private focusNode: NodeId = 0;
  @state() private focusLink = 0;
  @state() private stroke: Stroke | null = null;
  @state() private pointer: Point | null = null;
  @state() private menu: { pair: Pair; at: Point } | null = null;

  /** The drawings of nodes that are not Raft's or MapReduce's; null until they are fetched. */
  @state() private others: typeof Others | null = null;

  @query("canvas") private canvas!: HTMLCanvasElement | null;
  @query(".tip") private tip!: HTMLElement | null;
  @query("svg") private drawing!: SVGSVGElement | null;

  readonly #need = new ShownNeed(this);
  #layout: { key: string; value: Layout } | null = null;
  /** What the SVG was last drawn from. */
  #drawn: Context | null = null;
  #arcCopier = new ArcCopier();
  #arcs: readonly Painter[] = [];
  #entries: { run: number; areExpected: boolean } | null = null;
  /** The number of the run for which the drawings of other nodes were last asked for. */
  #importedFor: number | null = null;

  /** Keeps `width` and `height` equal to the element's size, so that the stage is laid out again when that changes. */
  constructor() {
    super();
    new Resized(this, (width, height) => {
      this.width = Math.round(width);
      this.height = Math.round(height);
    });
  }

  /** The functions that place and draw the nodes: a protocol's, or the page's own. */
  get #renderer(): Renderer {
    return this.others && this.view?.frame.protocol ? this.others.PROTOCOL : PAGE;
  }

  /**
   * The functions that draw the messages and find the one under a pointer: those of the look, or else the usual ones.
   */
  get #messagePainter(): typeof MARKS {
    return this.#renderer.flights ?? MARKS;
  }

  /** Collects what the drawing functions need; null until there is a view and a size. The layout is cached. */
  get #context(): Context | null {
    const view = this.view;
    if (!view || this.width === 0 || this.height === 0) return null;
    const { frame } = view;
    const { height } = this;
    const shape = this.#shapeOf(view);
    if (shape.others > 0 && !this.others) {
      void this.#importOthers(view.opened);
      return null;
    }
    const sides = sidesOfClients(frame);
    const key = JSON.stringify([this.width, height, !frame.protocol, frame.shards?.groups.length, shape, [...sides]]);
    if (this.#layout?.key !== key) {
      const sharded = frame.shards && this.others?.layoutOfShards(this.width, height, frame);
      this.#layout = {
        key,
        value: sharded ?? withClientsOnTheirSides(this.#renderer.layout(this.width, height, shape), sides),
      };
    }
    return {
      frame,
      config: view.config,
      showsVotes: !!shape.votes,
      // Whether a story's question is open, whose answer the drawing must not give away.
      asks: this.spotlight?.isAsking || !!this.connection.story?.asked(view),
      logs: view.logs.rows,
      now: view.now,
      bare: this.bare,
      layout: this.#layout.value,
      selected: this.selected,
      highlight: this.highlight,
      spotlight: this.spotlight,
      violators: violators(view),
      focus: this.focusNode,
      isPaused: !this.playing,
      pulled: this.stroke && !isClick(this.stroke) ? this.stroke : null,
      pick: (node) => this.#select({ node }),
      key: (event, node) => this.#onNodeKey(event, node),
    };
  }

  /**
   * Counts the nodes of each kind that the layout must place. `others` are nodes that are not Raft's or MapReduce's.
   */
  #shapeOf(view: View): Shape & { readonly others: number } {
    const { config, frame } = view;
    const { clients } = config;
    const servers = config.servers + (config.spares ?? 0);
    return {
      servers,
      clients,
      jobNodes: frame.nodes.filter(({ kind }) => kind === "coordinator" || kind === "store" || kind === "worker")
        .length,
      others: ringOf(frame).length - servers,
      logs: this.logs && this.#expectsEntries(view),
      votes: this.#showsVotes(view),
    };
  }

  /** A story has no spotlight in its task, but keeps its votes there if it has no entries. */
  #showsVotes(view: View): boolean {
    return !view.config.program && (isAboutVotes(this.spotlight) || !this.#expectsEntries(view));
  }

  /**
   * The logs have their room from the beginning, so that the ring never jumps. Only a story without any entry goes
   * without them.
   */
  #expectsEntries({ opened, logs }: View): boolean {
    const { story, recorded } = this.connection;
    if (this.#entries?.run !== opened) this.#entries = { run: opened, areExpected: writesEntries(recorded) };
    this.#entries.areExpected ||= logs.longest > 0 || story?.panel === "logs";
    return this.#entries.areExpected || !story || story.isQuiz;
  }

  /** Imports the drawings of other nodes. It tries once for each run; a failure is shown in a notice. */
  async #importOthers(run: number) {
    if (this.#importedFor === run) return;
    this.#importedFor = run;
    const drawings = await tracked(import("./other.js")).catch(this.connection.showError);
    if (drawings) this.others = drawings;
  }

  /** CSS pixels for each pixel of the drawing. */
  get #zoom(): number {
    return this.#layout ? this.width / this.#layout.value.width : 1;
  }

  /** Tells the page that a node or a message is selected. A selected node also becomes the one that Tab reaches. */
  #select(selection: Selection) {
    if (selection && "node" in selection) this.focusNode = selection.node;
    send(this, "sb-select", selection);
  }

  /** Between two steps only the canvas is painted, unless a tooltip has to follow the time. */
  protected override shouldUpdate(changed: PropertyValues<this>): boolean {
    const { view, pointer } = this;
    const isOnlyTime = view && changed.size === 1 && isSameAnswer(changed.get("view"), view);
    if (!isOnlyTime || !this.playing || !this.#drawn) return true;

    const context = { ...this.#drawn, now: view.now };
    if (pointer && (this.tip || this.#messagePainter.at(context, pointer))) return true;
    this.#paint(context);
    return false;
  }

  /** In free play the ring draws a client's search for the leader. */
  protected override willUpdate() {
    const { story } = this.connection;
    this.#need.declare(story && !story.isQuiz ? null : { askedOperations: 2 });
  }

  /**
   * Draws the links, the partition and the nodes as SVG, with the tooltip and the link menu. `updated` draws the
   * messages.
   */
  override render() {
    const context = this.#context;
    if (!context) return html`<div class="box"></div>`;
    const { layout: place, frame } = context;
    const { stroke } = this;
    // How far the line of a partition is dragged, if the stroke began on it.
    const moved = stroke?.line ? { x: stroke.to.x - stroke.from.x, y: stroke.to.y - stroke.from.y } : null;
    // The preview of the stroke: `drawn` is its SVG path, and `description` says what it would do.
    const meaning = stroke && !isClick(stroke) ? this.#strokes?.meaning(context, stroke) : null;
    return html`
      <div
        class="box"
        @pointerenter=${() => this.#loadStrokes().catch(() => {})}
        @pointerdown=${this.#onPointerDown}
        @pointermove=${this.#onPointerMove}
        @pointerup=${this.#onPointerUp}
        @pointercancel=${this.#cancelStroke}
        @pointerleave=${this.#onPointerLeave}
      >
        <svg class=${this.playing ? "playing" : ""} viewBox="0 0 ${place.width} ${place.height}" role="group" aria-label="The cluster">
          ${frame.shards ? this.others?.drawShards(context, frame.shards, (action) => void this.connection.act(action)) : nothing}
          <g role="group" aria-label="Links">
            ${drawLinks(
              context,
              this.focusLink,
              (pair, { x, y }) => {
                // The menu comes with the later panels, or now. It fills as soon as its code is there.
                void tracked(import("../faults/link-menu.js")).catch(this.connection.showError);
                this.menu = { pair, at: { x: x * this.#zoom, y: y * this.#zoom } };
              },
              (event, index) => this.#onLinkKey(event, index),
            )}
          </g>
          ${frame.nodes.map((node) => drawWaiting(context, node))} ${drawPartition(context, moved)}
          <g role="group" aria-label="Nodes">${frame.nodes.map((node) => this.#drawNode(context, node))}</g>
          ${frame.shards || frame.protocol ? nothing : drawNotes(context, this.view?.operations ?? [])}
          ${drawNamedMessages(context)}
          ${meaning?.drawn ? svg`<path class="drawing" d=${meaning.drawn} />` : nothing}
        </svg>
        <canvas aria-hidden="true" data-mark=${marksOfFlights(drawnFlights(frame), !isSimplified(this.spotlight))}></canvas>
        ${meaning ? html`<div class="tip" aria-hidden="true">${meaning.description}</div>` : this.#drawTooltip(context)}
      </div>
      ${
        place.logs
          ? html`<sb-log-grid .connection=${this.connection} .view=${this.view} .highlight=${this.highlight}
        .spotlight=${this.spotlight}></sb-log-grid>`
          : nothing
      }
      ${this.#linkMenu()}
    `;
  }

  /** Draws a node in the style of its kind. Draws nothing if the layout has no position for it. */
  #drawNode(context: Context, node: Node) {
    if (!context.layout.at.has(node.id)) return nothing;
    if (context.frame.shards) return this.others?.drawShardNode(context, node);
    if (node.kind === "client" || node.kind === "caller") return this.#renderer.client(context, node);
    return node.kind === "server" || context.frame.protocol
      ? this.#renderer.server(context, node)
      : this.others?.drawOther(context, node);
  }

  /** After each render, paints the canvas, and places the tooltip and the logs. */
  protected override updated(changed: PropertyValues<this>) {
    if (changed.has("theme") || changed.has("playing")) this.#arcCopier = new ArcCopier();
    const context = this.#context;
    this.#drawn = context;
    if (!context) return;
    this.#updateArcs(context.now);
    this.#paint(context);
    this.#placeTip();
    this.#placeLogs(context.layout);
    send(this, "sb-drawn", null);
  }

  #updateArcs(now: number) {
    const { canvas, drawing } = this;
    if (!canvas || !drawing) return;
    // An export takes the arcs from the SVG.
    const areCopied = this.playing && !redirected.has(canvas);
    this.#arcs = areCopied ? this.#arcCopier.paintersOf(drawing) : [];
    if (!areCopied) shapeArcs(drawing, now);
  }

  #paint(context: Context) {
    const { canvas } = this;
    const ctx = canvas && clearedContext(canvas, context.layout.width, context.layout.height, this.#zoom);
    if (!ctx) return;
    for (const paint of this.#arcs) paint(ctx, context.now);
    this.#messagePainter.draw(ctx, context, this.theme);
  }

  #placeTip() {
    const { tip } = this;
    if (!tip || !this.pointer) return;
    const x = this.pointer.x * this.#zoom;
    const y = this.pointer.y * this.#zoom;
    tip.style.left = `${Math.max(4, Math.min(x + 14, this.width - tip.offsetWidth - 4))}px`;
    tip.style.top = `${y > tip.offsetHeight + 16 ? y - tip.offsetHeight - 12 : y + 18}px`;
  }

  #placeLogs({ logs }: Layout) {
    const style = this.renderRoot.querySelector<HTMLElement>("sb-log-grid")?.style;
    if (!logs || !style) return;
    const pixels = (length: number) => `${Math.round(length * this.#zoom)}px`;
    Object.assign(style, {
      left: pixels(logs.x),
      top: pixels(logs.y),
      width: pixels(logs.width),
      height: pixels(logs.height),
    });
  }

  // ── Links ──────────────────────────────────────────────────────────────────────────────────────────────────────

  #linkMenu() {
    const { menu, view } = this;
    if (!menu || !view) return nothing;
    return html`<sb-link-menu
      .connection=${this.connection}
      .view=${view}
      .pair=${menu.pair}
      .at=${menu.at}
      @sb-close=${() => this.#closeMenu()}
    ></sb-link-menu>`;
  }

  #closeMenu() {
    this.menu = null;
    this.renderRoot.querySelector<SVGElement>(`[data-link="${this.focusLink}"]`)?.focus();
  }

  // ── Keys ───────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Handles a key on a focused node: Enter or Space selects it, and the arrows move to another node. */
  #onNodeKey(event: KeyboardEvent, node: NodeId) {
    const ids = [...this.renderRoot.querySelectorAll<SVGElement>("[data-node]")].map((drawn) =>
      Number(drawn.dataset.node),
    );
    if (event.key === "Enter" || event.key === " ") this.#select({ node });
    else {
      const next = indexAfterKey(event.key, ids.indexOf(node), ids.length, ARROWS);
      if (next === null) return;
      this.focusNode = ids[next] ?? node;
      void this.updateComplete.then(() =>
        this.renderRoot.querySelector<SVGElement>(`[data-node="${this.focusNode}"]`)?.focus(),
      );
    }
    consume(event);
  }

  /** Handles a key on the focused link number `index`: the arrows, Home and End move to another link. */
  #onLinkKey(event: KeyboardEvent, index: number) {
    if (!this.view) return;
    const next = indexAfterKey(event.key, index, pairs(this.view.frame).length, ARROWS);
    if (next === null) return;
    consume(event);
    this.focusLink = next;
    void this.updateComplete.then(() => this.renderRoot.querySelector<SVGElement>(`[data-link="${next}"]`)?.focus());
  }

  // ── The mouse and fingers ──────────────────────────────────────────────────────────────────────────────────────────

  #pointerPosition(event: PointerEvent): Point {
    const box = boxOf(this.drawing ?? this);
    // An author's page may scale the whole element, as slides do.
    const zoom = (this.#zoom * boxOf(this).width) / this.width;
    return { x: (event.clientX - box.left) / zoom, y: (event.clientY - box.top) / zoom };
  }

  /** Starts a drag gesture, unless the pointer is pressed on a node. Pressing a message pauses the run. */
  #onPointerDown(event: PointerEvent) {
    if (event.button !== 0) return;
    this.pointer = null;
    const targets = event.composedPath().filter((target) => target instanceof Element);
    if (this.menu && !targets.some((target) => target.localName === "sb-link-menu")) this.menu = null;
    const context = this.#context;
    const at = this.#pointerPosition(event);
    const flight = context
      ? this.#messagePainter.at(context, at, event.pointerType === "mouse" ? undefined : TOUCH_RADIUS)
      : undefined;
    // The class `start` marks the buttons that change the groups of a sharded service.
    const onNode = targets.some((target) => target.hasAttribute("data-node") || target.classList.contains("start"));
    if (onNode) return;
    // Whether the press is on the line of a partition.
    const line = targets.some((target) => target.classList.contains("grip"));
    this.stroke = {
      from: at,
      to: at,
      path: [at],
      line,
      flight: flight?.id ?? null,
      resumes: !!flight && this.connection.playing,
    };
    if (flight) this.connection.pause();
  }

  /** Whether the next click is ignored, because its press selected a message or ended a stroke. */
  #skipClick = false;

  #strokes: typeof Strokes | null = null;

  /** Imports the code that interprets drag gestures. After a failure, the next call tries again. */
  readonly #loadStrokes = async () => {
    this.#strokes ??= await tracked(import("./strokes.js"));
  };

  #onPointerMove(event: PointerEvent) {
    const at = this.#pointerPosition(event);
    if (this.stroke) {
      this.stroke = { ...this.stroke, to: at, path: [...this.stroke.path, at] };
      this.pointer = at;
      // This is a stroke and no click, so it is followed outside the stage too.
      if (!isClick(this.stroke)) (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
    }
    // A finger cannot hover.
    else if (event.pointerType === "mouse") this.pointer = at;
  }

  /** Ends a gesture. A click selects the message under it; a drag moves a message or changes the partition. */
  async #onPointerUp(event: PointerEvent) {
    const to = this.#pointerPosition(event);
    const stroke = this.stroke && { ...this.stroke, to };
    const context = this.#context;
    this.stroke = null;
    this.pointer = null;
    if (!stroke || !context) return;
    if (isClick(stroke)) {
      if (stroke.flight === null) return;
      this.#skipClick = true;
      this.#select({ flight: stroke.flight });
      return;
    }
    this.#skipClick = true;
    await this.#loadStrokes().catch(this.connection.showError);
    const meaning = this.#strokes?.meaning(context, stroke);
    if (!meaning) return;
    if (meaning.actions.length > 0) {
      void this.connection.act(...meaning.actions);
      // The page announces this sentence to screen readers.
      send(this, "sb-told", meaning.description);
    } else if (stroke.flight === null) this.connection.showNotice(`${meaning.description}.`);
    if (stroke.resumes) this.connection.toggle();
  }

  #cancelStroke() {
    if (this.stroke?.resumes) this.connection.toggle();
    this.stroke = null;
    this.pointer = null;
  }

  #onPointerLeave() {
    this.pointer = null;
  }

  #drawTooltip(context: Context) {
    const at = this.pointer;
    const flight = at && !this.stroke ? this.#messagePainter.at(context, at) : undefined;
    if (!at || !flight) return nothing;
    const route = `${nameIn(context.frame, flight.from)} → ${nameIn(context.frame, flight.to)}`;
    const hint = `${fate(flight, context.now)} · drag it along its path or off it, or click it`;
    return html`<div class="tip" aria-hidden="true"><b>${route}</b> ${flight.text}<span>${hint}</span></div>`;
  }

  /**
   * Adds the listeners that keep a drag of a message from scrolling the page, and that swallow the click after a
   * gesture.
   */
  override firstUpdated() {
    // A finger on a message drags it, and does not scroll the page.
    this.addEventListener("touchstart", (event) => this.stroke?.flight != null && event.preventDefault(), {
      passive: false,
    });
    // A finger's stroke is not followed by a click, so the mark is removed at the next press.
    this.renderRoot.addEventListener(
      "pointerdown",
      () => {
        this.#skipClick = false;
      },
      { capture: true },
    );
    this.renderRoot.addEventListener(
      "click",
      (event) => {
        // A click by a key or a screen reader has `detail` 0, and is never skipped.
        const skip = this.#skipClick && (event as MouseEvent).detail > 0;
        this.#skipClick = false;
        if (skip) event.stopPropagation();
      },
      { capture: true },
    );
  }
}
