// The run over time: lanes of servers, clients or workers, and the faults. The lanes are also the slider that moves the
// run in time.

import { seconds } from "@splitbrain/shared/format.js";
import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { hasLoadIn } from "@splitbrain/shared/saved-run.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { clock, tracked } from "../../../engine/clock.js";
import { MarkIndex } from "../../../model/mark-index.js";
import { isReached } from "../../../model/narration.js";
import type { OperationRef } from "../../../model/operation-trace.js";
import { hasConcurrentRequests, nameIn, type View } from "../../../model/view.js";
import { isNarrow, send, textOf } from "../../../ui/dom/dom.js";
import { consume, indexAfterKey } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { isUnfolded, rememberUnfolded } from "../../../ui/fold.js";
import { Connected } from "../../../ui/panel.js";
import type { Theme } from "../../../ui/style/palette.js";
import type { OpenStory } from "../../lessons/open-story.js";
import { type Bar, barInWords, followedBar } from "./bars.js";
import { drawTimeline } from "./draw.js";
import { boxOf, visibleBars } from "./draw-lanes.js";
import type { Track } from "./fault-track.js";
import { type Lanes, LanesModel } from "./lanes-model.js";
import { isWindowed, MIN_HEIGHT_FOR_LANES, type Picture, rowsOf } from "./picture.js";
import { axisEnd, furthest, linear, type Scale, timeAt, xOf } from "./scale.js";
import { timelineStyle } from "./timeline-style.js";

/** A shorter drag is a click, in pixels. */
const CLICK = 4;
/** A narrower timeline has less room for the names of its lanes. */
const NARROW = 600;

/** Returns the pixels before the lanes. A protocol may give its nodes long names. */
function namesWidth({ frame }: View, isNarrow: boolean): number {
  const letters = Math.max(0, ...frame.nodes.map(({ kind, name }) => (kind === "node" ? name.length : 0)));
  return isNarrow ? Math.min(84, Math.max(42, 14 + 7 * letters)) : Math.min(140, Math.max(64, 24 + 8 * letters));
}

@customElement("sb-timeline")
export class Timeline extends Connected {
  static override styles = timelineStyle;

  @property({ attribute: false }) view: View | null = null;
  @property() theme: Theme = "light";
  /** A run that has none of these shows its servers, or else its workers. */
  @property() lanes: Lanes["kind"] = "servers";
  @property({ attribute: false }) followed: OperationRef | null = null;
  /** Whether the timeline is taller, and has the chart of the clients' latency and throughput. */
  @property({ type: Boolean, reflect: true }) unfolded = false;
  /** Whether it is only the axis, as on the first screen. */
  @property({ type: Boolean, reflect: true }) bare = false;
  /** Whether the lanes are left out until it is unfolded. The axis and the faults remain. */
  @property({ type: Boolean }) slim = false;
  /** Whether it is unfolded for a visitor who has unfolded one before. */
  @property({ type: Boolean, reflect: true }) remembers = false;
  @state() private dragging: Micros | null = null;
  /** The place of the attempt that the keyboard is at. */
  @state() private attempt = 0;
  @state() private track: Track = { rows: 0, faults: [] };
  @state() private size = { width: 0, height: 0 };
  @query("canvas") private canvas!: HTMLCanvasElement;
  @query("input") private slider!: HTMLInputElement;
  @query("[role=option]") private option!: HTMLElement | null;

  readonly #model = new LanesModel(this);
  #picture: Picture | null = null;
  /** Where the pointer was pressed, on which scale, and on which bar until it has moved. */
  #press: { x: number; scale: Scale; bar: Bar | undefined } | null = null;
  #faultTrackImport: Promise<unknown> | null = null;
  /** The run whose concurrent requests have unfolded the chart. The user can fold it again. */
  #unfoldedFor = 0;
  #loadCache: { readonly saved: string | null; readonly hasLoad: boolean } = { saved: null, hasLoad: false };

  constructor() {
    super();
    new Resized(this, this.#measure);
  }

  readonly #measure = () => {
    this.size = { width: this.canvas?.clientWidth ?? 0, height: this.canvas?.clientHeight ?? 0 };
  };

  /** The open story, if the run follows it and has not reached its end; else null. */
  #unfinishedStory(view: View): OpenStory | null {
    const { story } = this.connection;
    return story?.isFollowed(view) && !isReached(view.frame.end, story.end) ? story : null;
  }

  /** Returns true if the run puts a client under load. Every frame asks, so the saved run is read only when it changes. */
  #hasLoad(): boolean {
    const saved = this.connection.recorded;
    if (saved !== this.#loadCache.saved) this.#loadCache = { saved, hasLoad: hasLoadIn(saved) };
    return this.#loadCache.hasLoad;
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    if (changed.has("remembers") && this.remembers && isUnfolded("timeline") && !isNarrow())
      void this.#setUnfolded(true);
    const { view, connection, theme } = this;
    this.#picture = null;
    if (!view) return;
    const { width, height } = this.size;
    const story = this.#unfinishedStory(view);
    const known = furthest(view);
    const left = height < MIN_HEIGHT_FOR_LANES ? 24 : namesWidth(view, width < NARROW);
    // A story's axis has room for all of it.
    const whole = linear(left, Math.max(left + 1, width - 6), axisEnd(Math.max(known, story?.end.at ?? 0)));
    if (this.#unfoldedFor !== view.opened && hasConcurrentRequests(view.frame)) {
      this.#unfoldedFor = view.opened;
      // A lesson on a phone has no room for the chart.
      if (!connection.story || !isNarrow()) void this.#setUnfolded(true);
    }
    // Under load the clients' lanes span only the last operations, but the chart below them needs the whole run.
    const showsLoad = this.unfolded && this.lanes === "clients" && this.#hasLoad();
    // The chart then takes height from the lanes.
    if (showsLoad !== this.hasAttribute("load")) clock.beforePaint(this.#measure);
    this.toggleAttribute("load", showsLoad);
    const lanes = this.#model.lanesFor(view, showsLoad ? "servers" : this.lanes, whole, story !== null);
    const marks = MarkIndex.of(view.marks);
    // The code of the fault track is imported when the run has its first fault.
    if (marks.ofKind("fault").length > 0)
      this.#faultTrackImport ??= tracked(import("./fault-track.js")).catch(this.connection.showError);
    this.#picture = {
      ...lanes,
      width,
      rows: rowsOf(height, lanes, this.track.rows, width < NARROW),
      whole,
      marks,
      faults: this.track.faults,
      followed: lanes.kind === "workers" ? lanes.bars[this.attempt] : followedBar(lanes.bars, this.followed, view),
      branches: view.branches,
      now: this.dragging ?? view.now,
      known,
      hidden: story && `The rest is hidden ${story.asked(view) ? "until you answer" : "for now"}.`,
      hasAchievements: !connection.story,
      theme,
    };
  }

  override render() {
    const { view, unfolded } = this;
    const picture = this.#picture;
    const hasChart = view?.frame.nodes.some(({ kind }) => kind === "client") && !view.frame.protocol;
    const label = `Larger timeline${hasChart ? ", with the latency and throughput of clients" : ""}`;
    const arrows = unfolded ? "M2 1l4 3.5L10 1M2 11l4-3.5 4 3.5" : "M2 4.5 6 1l4 3.5M2 7.5 6 11l4-3.5";
    return html`<div class="plot">
        <canvas aria-hidden="true" @pointerdown=${this.#onPointerDown} @pointermove=${this.#onPointerMove}
          @pointerup=${this.#onPointerUp} @pointercancel=${this.#release}></canvas>
        ${view && picture ? html`${this.#drawSlider(picture)}${this.#drawBarList(view, picture)}${this.#drawFaultTrack(view, picture)}` : nothing}
      </div>
      <button class="unfold" aria-label=${label} title=${label} aria-expanded=${unfolded}
        @click=${this.#toggle}>${this.slim && !unfolded ? "Timeline" : nothing}
        <svg viewBox="0 0 12 12" aria-hidden="true"><path d=${arrows} /></svg></button>
      ${
        unfolded && hasChart && picture
          ? html`<sb-latency-chart .connection=${this.connection} .view=${view} .picture=${picture}></sb-latency-chart>`
          : nothing
      }`;
  }

  #drawSlider({ whole, now, known }: Picture) {
    return html`<input type="range" min="0" max=${whole.end} step="1" aria-label="Time" title="Drag to any moment of this run"
      aria-valuetext="${seconds(now)} of ${seconds(known)}"
      @input=${(event: Event) => this.#dragTo(Number(textOf(event)))} @change=${this.#release} @keydown=${this.#onSliderKey} />`;
  }

  /** Draws the bars for the keyboard and for screen readers: a list of which only the current item exists. */
  #drawBarList(view: View, picture: Picture) {
    const { bars, bar } = barsInView(picture);
    if (!bar) return nothing;
    const onKey = (event: KeyboardEvent) => {
      const arrows = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 } as const;
      const place = indexAfterKey(event.key, bars.indexOf(bar), bars.length, arrows);
      const chosen = event.key === "Enter" ? bar : bars[place ?? -1];
      if (!chosen) return;
      consume(event);
      // The details of a task take the focus, so an arrow only moves to an attempt.
      if (chosen.task && event.key !== "Enter") this.attempt = place ?? 0;
      else this.#choose(chosen);
    };
    const name = bar.task ? "Attempts of the workers" : "Operations of the clients";
    const id = `bar-${bar.node}-${bar.from}`;
    return html`<div role="listbox" tabindex="0" aria-label=${name} aria-activedescendant=${id} @keydown=${onKey}>
      <div role="option" id=${id} aria-selected=${bar === picture.followed} aria-posinset=${bars.indexOf(bar) + 1} aria-setsize=${bars.length}
        aria-label=${barInWords(bar, nameIn(view.frame, bar.node))}></div></div>`;
  }

  #drawFaultTrack(view: View, { scale, rows, hidden, known }: Picture) {
    if (!this.#faultTrackImport) return nothing;
    const room = {
      rows,
      edge: hidden ? xOf(scale, known) : scale.right,
      maxRows: Math.min(3, Math.floor(rows.height / 48) || 1),
    };
    return html`<sb-fault-track .connection=${this.connection} .view=${view} .scale=${scale} .room=${room} @sb-track=${(
      event: CustomEvent<Track>,
    ) => {
      this.track = event.detail;
    }}></sb-fault-track>`;
  }

  protected override updated() {
    const picture = this.#picture;
    if (!picture) return;
    const { slider, option, canvas } = this;
    // The user may have moved the thumb, so Lit's last value is not reliable: the input itself is compared.
    const at = String(Math.round(picture.now));
    if (slider.value !== at) slider.value = at;
    const { left, right } = picture.whole;
    Object.assign(slider.style, { left: `${left}px`, width: `${right - left}px` });
    const { bar } = barsInView(picture);
    if (option && bar) {
      const { x, y, width, height } = boxOf(picture, bar);
      Object.assign(option.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
    }
    if (picture.width > 0) drawTimeline(canvas, picture);
  }

  #toggle() {
    if (this.remembers) rememberUnfolded("timeline", !this.unfolded);
    void this.#setUnfolded(!this.unfolded);
  }

  /** The chart's code comes first, because the lanes get the height that the chart leaves. */
  async #setUnfolded(unfolded: boolean) {
    try {
      await tracked(import("./latency-chart.js"));
      this.unfolded = unfolded;
    } catch (error) {
      this.connection.showError(error);
    }
  }

  /** Follows a bar's operation, or opens its task. */
  #choose(bar: Bar) {
    const { operation } = bar;
    this.#model.workers?.open(bar);
    if (operation)
      send(this, "sb-follow", {
        client: operation.client,
        incarnation: operation.incarnation,
        number: operation.number,
      });
  }

  /** Moves the run to a time, but not beyond the furthest one that was simulated. */
  #dragTo(at: Micros) {
    this.dragging = Math.max(0, Math.min(this.#picture?.known ?? 0, at));
    this.connection.goTo(this.dragging);
  }

  readonly #release = () => {
    this.#press = null;
    this.dragging = null;
  };

  readonly #onPointerDown = (event: PointerEvent) => {
    const picture = this.#picture;
    if (!picture || event.button !== 0) return;
    this.canvas.setPointerCapture(event.pointerId);
    const isOnOverview = isWindowed(picture) && event.offsetY > picture.rows.height - 12;
    const bar = barAt(picture, event);
    this.#press = { x: event.offsetX, scale: isOnOverview ? picture.whole : picture.scale, bar };
    // A finger may be about to scroll the page.
    if (!bar && event.pointerType === "mouse") this.#dragTo(timeAt(this.#press.scale, event.offsetX));
  };

  readonly #onPointerMove = (event: PointerEvent) => {
    const press = this.#press;
    const picture = this.#picture;
    if (press && (this.dragging !== null || Math.abs(event.offsetX - press.x) >= CLICK))
      this.#dragTo(timeAt(press.scale, event.offsetX));
    if (press || !picture || !this.view) return;
    const bar = barAt(picture, event);
    this.canvas.classList.toggle("over-bar", !!bar);
    this.canvas.title = bar ? barInWords(bar, nameIn(this.view.frame, bar.node)) : "Drag to any moment of this run";
  };

  readonly #onPointerUp = () => {
    const press = this.#press;
    if (press && this.dragging === null) {
      if (press.bar) this.#choose(press.bar);
      else this.#dragTo(timeAt(press.scale, press.x));
    }
    this.#release();
  };

  /**
   * An arrow moves the run by a hundredth of the whole axis, Page Up or Down by a tenth. The input itself would move by
   * a microsecond.
   */
  readonly #onSliderKey = (event: KeyboardEvent) => {
    const picture = this.#picture;
    const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10 }[event.key];
    if (!picture || by === undefined) return;
    consume(event);
    const at = picture.now + (by * picture.whole.end) / 100;
    this.connection.goTo(Math.round(Math.min(picture.known, Math.max(0, at))));
  };
}

/** Returns the bars in the window, and the one that the keyboard is at: the followed one, or else the newest. */
function barsInView(picture: Picture): { bars: Bar[]; bar: Bar | undefined } {
  const bars = visibleBars(picture);
  return { bars, bar: bars.find((one) => one === picture.followed) ?? bars.at(-1) };
}

/** Returns the bar under the pointer. A finger gets the nearest one within its reach. */
function barAt(picture: Picture, { offsetX, offsetY, pointerType }: PointerEvent): Bar | undefined {
  let nearest: Bar | undefined;
  let reach = pointerType === "mouse" ? 3 : 16;
  for (const bar of visibleBars(picture)) {
    const { x, y, width, height } = boxOf(picture, bar);
    const distance = Math.max(0, x - offsetX, offsetX - x - width, y - offsetY, offsetY - y - height);
    if (distance < reach) {
      nearest = bar;
      reach = distance;
    }
  }
  return nearest;
}
