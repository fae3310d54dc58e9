// Draws a figure: one of the workspace's pictures, a stepper, a scrubber, a caption and the author's actions.

import { html, nothing } from "lit";
import { customElement, property, query } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { live } from "lit/directives/live.js";
import { clock, realClock, tracked } from "../../engine/clock.js";
import { drawSubjectStep } from "../../features/run/steps/subject.js";
import { stopAt } from "../../model/narration.js";
import type { Spotlight } from "../../model/spotlight.js";
import { ringOf, type View } from "../../model/view.js";
import { textOf } from "../../ui/dom/dom.js";
import { consume } from "../../ui/dom/focus.js";
import { unlessDismissed } from "../../ui/dom/late-opening.js";
import { Resized } from "../../ui/dom/resized.js";
import { controls } from "../../ui/style/controls.js";
import { drawBusy, drawNotice } from "../shell/messages.js";
import { baseStyle } from "../style/base.js";
import { Workspace } from "../workspace.js";
import { actionsOf } from "./actions.js";
import type { Figure } from "./figure.js";
import { openPlayground } from "./playground.js";
import { Poster } from "./poster.js";
import { isBefore, type Moment, type Range } from "./range.js";
import { drawStepper, goToStopByKey } from "./stepper.js";
import { figureStyle } from "./style.js";

/** What a view can tell the figure around it. */
interface Picture extends HTMLElement {
  /** The height in pixels that the picture needs at its present width. */
  readonly wantedHeight?: number;
  /** Whether the picture waits for a worker of its own. */
  readonly isLoading?: boolean;
}

/** The number of positions of the scrubber. */
const POSITIONS = 1_000;
/** The number of positions by which each arrow key moves the scrubber, unless the key leads to a stop. */
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -25, ArrowDown: -25, ArrowRight: 25, ArrowUp: 25 };
const ICONS = { Play: "M2.5 1 11 6 2.5 11z", Pause: "M2 1h3v10H2zM7 1h3v10H7z" };

/**
 * A picture counts as drawn after this many animation frames in a row without work. No picture can report that it is
 * complete: the browser tells each of its elements a new size only after layout, and the element may then draw further
 * elements or ask the engine. The figure assumes that each such step begins within these frames of the one before.
 */
const QUIET_FRAMES = 3;
/** The time after which an embedded frame stops waiting for an animation frame. */
const FRAME_TIMEOUT_MS = 200;

/** Returns the height in pixels of a ring with this many nodes. */
function ringHeight(nodes: number): number {
  if (nodes <= 5) return 280;
  return nodes <= 9 ? 340 : 440;
}

/**
 * Resolves to false if no animation frame comes. A frame of another site gets none while it is out of sight, but it may
 * be printed.
 */
const nextFrame = (): Promise<boolean> =>
  new Promise((resolve) => {
    clock.beforePaint(() => resolve(true));
    if (window.parent !== window) realClock.after(FRAME_TIMEOUT_MS, () => resolve(false));
  });

@customElement("sb-figure")
export class FigureView extends Workspace {
  static override styles = [controls, baseStyle, figureStyle];

  @property({ type: Boolean, reflect: true }) ready = false;
  @query(".picture > *") picture!: Picture | null;
  figure!: Figure;
  readonly poster = new Poster(this);
  /** The captions within the range. All of them take room, so that the height stays the same during playback. */
  #captions: readonly string[] = [];
  #lastCaption = "";
  #width = 0;

  constructor() {
    super();
    new Resized(this, (width) => {
      if (this.ready && width !== this.#width) void this.fit().then(() => this.poster.take());
      this.#width = width;
    });
  }

  override get hasTools(): boolean {
    return false;
  }

  override get spotlight(): Spotlight | null {
    return this.figure.spotlight;
  }

  /** A figure has no panels, and draws its clock and its scrubber itself. */
  protected override onTimePassed(view: View): void {
    super.onTimePassed(view);
    this.requestUpdate();
  }

  get caption(): string {
    const { view, subject } = this.connection;
    if (!view) return "";
    const authored = this.figure.isChanged ? null : this.#captionAt(this.figure.narratedMoment ?? view.frame.moment);
    return authored ?? subject?.text ?? view.frame.headline;
  }

  /** Returns the author's words for a moment; null if there are none, and the run's headline takes their place. */
  #captionAt({ at, step = Number.POSITIVE_INFINITY }: Moment): string | null {
    const { element, storyStops } = this.figure;
    const stop = storyStops[stopAt(storyStops, { at, step })];
    return element.getAttribute("caption") ?? (stop?.paragraphs.join(" ") || null);
  }

  /** Draws the picture, and gives it the height that it needs. With a new `range`, the run must be at its end. */
  async fit(range?: Range): Promise<void> {
    if (range) {
      const later = this.figure.storyStops.filter((stop) => isBefore(range.from, stop) && !isBefore(range.to, stop));
      this.#captions = [range.from, ...later].flatMap((moment) => this.#captionAt(moment) ?? []);
      this.#lastCaption = this.caption;
      this.pictures.figure = { from: range.from.at, to: range.to.at };
    }

    const nodes = ringOf(this.connection.view?.frame ?? { nodes: [] });
    if (this.pictures.showsLogsOnly) await tracked(import("../../features/run/ring/log-grid.js"));
    if (nodes.some(({ kind }) => kind !== "server")) await tracked(import("../../features/run/ring/other.js"));
    this.requestUpdate();
    await this.drawn();

    const height = this.picture?.wantedHeight ?? ringHeight(nodes.length);
    this.style.setProperty("--wanted", `${Math.ceil(height)}px`);
    await this.drawn();
  }

  /** Resolves when the picture has measured itself, has all answers of the engine, and is drawn. */
  async drawn(): Promise<void> {
    const { connection } = this;
    let quietFrames = 0;
    while (quietFrames < QUIET_FRAMES) {
      const viewBefore = connection.view;
      const isRendered = await nextFrame();

      const isQuiet = connection.isIdle && connection.view === viewBefore && this.picture && !this.picture.isLoading;
      // A figure that plays, or that has left the document, may never become quiet.
      const cannotSettle = connection.playing || !this.isConnected;
      quietFrames = isQuiet || cannotSettle ? quietFrames + 1 : 0;

      // Without animation frames the browser reports no sizes either.
      if (!isRendered) Resized.measureAll();
    }
  }

  override render() {
    const { connection, figure } = this;
    // A run also awaits consent for a moment while it opens. The dialog would then take the reader's keys and clicks.
    const run = connection.awaitingConsent && figure.unconfirmed ? connection.awaitingConsent : null;
    return html`<figure>${this.drawParts()}</figure>
      ${run ? keyed(run, html`<sb-consent .connection=${connection} .run=${run}></sb-consent>`) : nothing}`;
  }

  protected drawParts() {
    return html`${this.drawStage()} ${this.#drawControls()} ${this.#drawActions()} ${this.#drawCaption()}
      ${drawSubjectStep(this.connection, this.spotlight)}`;
  }

  protected drawStage() {
    const { connection, pictures, ready } = this;
    return html`<div class="stage" part="stage">
        <div role="img" aria-label=${connection.view?.frame.headline || "The cluster"}>
          <div class="picture" inert>${pictures.figure ? pictures.draw(this.shownTheme) : nothing}</div>
        </div>
        ${ready ? nothing : this.#drawWaiting()}
        <div class="messages">${drawBusy(connection)}${drawNotice(connection)}</div>
      </div>
      <div class="poster"></div>`;
  }

  #drawWaiting() {
    const { connection } = this;
    const { unconfirmed } = this.figure;
    const ask = async () => {
      const code = await unlessDismissed(tracked(import("../shell/consent.js"))).catch(connection.showError);
      if (code) connection.askConsent(unconfirmed);
    };
    const content = unconfirmed
      ? html`<p>This figure runs a program that its author wrote.</p><button class="primary" @click=${ask}>Review the code</button>`
      : html`<p><slot></slot></p>${connection.notice ? "" : "Loading the figure…"}`;
    return html`<div class="starting">${content}</div>`;
  }

  #drawControls() {
    const { connection, figure, ready } = this;
    const site = figure.element.getAttribute("playground");
    const label = connection.playing ? "Pause" : "Play";
    const seconds = (connection.view?.now ?? 0) / 1e6;
    const time = ready ? `${seconds.toFixed(3)} s` : "";
    const isStill = !ready || (!figure.playback?.pacing.duration && !figure.isChanged);
    return html`<div class="controls" part="controls">
      ${drawStepper(figure)}
      <button class="play" aria-label=${label} title=${label} ?disabled=${isStill} @click=${() => figure.toggle()}>
        <svg viewBox="0 0 12 12" aria-hidden="true"><path d=${ICONS[label]} /></svg></button>
      ${figure.isChanged ? this.#drawReset() : this.#drawScrubber(time, isStill)}
      <span class="time" title="Simulated time">${time}</span>
      <button class="open" aria-label="Open in the playground" title="Open in the playground"
        ?hidden=${site === "none"} ?disabled=${!ready}
        @click=${() => openPlayground(this, site).catch(connection.showError)}><span>Open in the playground</span>
        <svg viewBox="0 0 12 12" aria-hidden="true"><path d="M5 2H1v9h9V7M7 1h4v4M11 1 5.5 6.5" /></svg></button>
    </div>`;
  }

  #drawReset() {
    const reset = () => {
      // The button is about to disappear, and must not take the focus with it.
      this.renderRoot.querySelector<HTMLElement>(".play")?.focus();
      this.figure.reset();
    };
    return html`<button class="reset" title="Undo your actions" @click=${reset}>Reset</button>`;
  }

  #drawScrubber(time: string, isStill: boolean) {
    const { figure } = this;
    const { playback } = figure;
    const duration = playback?.pacing.duration ?? 0;
    const played = playback && duration ? Math.min(1, playback.ms / duration) : 0;
    const position = Math.round(played * POSITIONS);

    const scrub = (to: number) => {
      const fraction = Math.max(0, Math.min(1, to / POSITIONS));
      figure.scrub(fraction * duration);
    };
    const onInput = (event: Event) => scrub(Number(textOf(event)));
    const onKey = (event: KeyboardEvent) => {
      const by = ARROWS[event.key];
      if (by && goToStopByKey(figure, event)) return;
      if (by) consume(event, () => scrub(position + by));
      else if (event.key === " ") consume(event, () => figure.toggle());
    };
    return html`<input type="range" max=${POSITIONS} .value=${live(String(position))} aria-label="Time"
      aria-valuetext=${time || nothing} ?disabled=${isStill} @input=${onInput} @keydown=${onKey} />`;
  }

  #drawActions() {
    const { figure } = this;
    const actions = actionsOf(figure.element.getAttribute("actions") ?? "");
    if (actions.length === 0) return nothing;

    // A notice shows why a command has failed.
    const perform = (command: string) => figure.do(command).catch(() => {});
    const buttons = actions.map(
      ({ label, command }) => html`<button ?disabled=${!this.ready} @click=${() => perform(command)}>${label}</button>`,
    );
    return html`<div class="actions" part="controls" role="group" aria-label="Actions">${buttons}</div>`;
  }

  #drawCaption() {
    const { figure, connection } = this;
    if (figure.element.getAttribute("caption") === "") return nothing;

    const isHeadline = this.#captions.length === 0 || figure.isChanged;
    const needsRoom = this.#captions.length === 0 || figure.element.hasAttribute("actions");
    const announced = connection.playing || !this.ready ? "off" : "polite";
    const spacers = this.#captions.map((text) => html`<span data-text=${text}></span>`);
    return html`<figcaption part="story" class=${needsRoom ? "roomy" : ""}>
      <p class=${isHeadline ? "headline" : ""} aria-live=${announced}>${this.ready ? this.caption : ""}</p>
      ${spacers}<span class="printed" data-text=${this.#lastCaption}></span>
    </figcaption>`;
  }
}
