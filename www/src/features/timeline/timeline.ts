// The timeline: a picture of the run over a range input that seeks, and buttons that jump to elections, commits, faults, violations and achievements.

import { cut, seconds } from "@splitbrain/shared/format.js";
import { css, html, LitElement, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Connection } from "../../engine/connection.js";
import { jump } from "../../model/mark-index.js";
import { isReached } from "../../model/narration.js";
import type { View } from "../../model/view.js";
import { textOf } from "../../ui/dom/dom.js";
import { Resized } from "../../ui/dom/resized.js";
import { controls } from "../../ui/style/controls.js";
import type { Theme } from "../../ui/style/palette.js";
import type { OpenStory } from "../lessons/open-story.js";
import type { drawTimeline } from "./draw.js";
import { furthest, type Scale, type Track, xOf } from "./scale.js";
import { inWords } from "./served.js";

type Goal = "election" | "commit" | "fault" | "violation" | "feat";
const GOALS: readonly Goal[] = ["election", "commit", "fault", "violation", "feat"];

/** The axis is at least this long, in microseconds, so that the time does not race across it at first. */
const MIN_AXIS_TIME = 500_000;

@customElement("sb-timeline")
export class Timeline extends LitElement {
  static override styles = [
    controls,
    css`
      :host {
        display: grid;
        grid-template: auto minmax(0, 1fr) auto / 1fr;
        padding: 8px 20px 6px;
        gap: 2px;
        min-width: 0;
      }
      .bar {
        display: flex;
        align-items: center;
        gap: 4px 14px;
        flex-wrap: wrap;
        font-size: 12px;
        color: var(--soft);
      }
      .bar .jump {
        display: inline-flex;
        align-items: center;
        gap: 2px;
      }
      .bar button {
        min-height: max(24px, var(--touch));
        padding: 1px 8px;
        font-size: 12px;
        border-color: transparent;
        background: none;
        color: var(--soft);
      }
      .bar button:hover:not(:disabled) {
        color: var(--ink);
        border-color: var(--line);
      }
      .bar label {
        display: flex;
        align-items: center;
        gap: 6px;
        min-width: 0;
      }
      .bar select {
        min-width: 0;
        min-height: max(26px, var(--touch));
        padding: 1px 4px;
        font-size: 12px;
      }
      .space {
        flex: 1;
      }
      .picture {
        position: relative;
        min-height: 0;
        height: 100%;
      }
      canvas {
        position: absolute;
        inset: 0;
        width: 100%;
        height: 100%;
      }
      input[type="range"] {
        margin: 0 12px 0 88px;
        width: auto;
        min-height: max(20px, var(--touch));
        cursor: pointer;
      }
      :host([shows="lanes"]) {
        grid-template-rows: minmax(0, 1fr) auto;
      }
      :host([shows="slider"]) {
        grid-template: auto / minmax(0, 1fr) 64px;
        align-items: center;
        padding: 0 16px;
      }
      :host([shows="slider"]) input[type="range"] {
        margin: 0;
      }
      output {
        text-align: right;
        font-variant-numeric: tabular-nums;
        color: var(--soft);
      }
      /* Where the room is needed for the lesson, the slider is enough. */
      @media (max-height: 800px), (max-width: 760px) {
        :host([shows="lanes"]) .picture {
          display: none;
        }
        :host([shows="lanes"]) input[type="range"] {
          margin: 0;
          width: 100%;
          min-width: 0;
        }
      }
      @container (max-width: 760px) {
        :host {
          padding: 8px 14px 12px;
        }
        .picture {
          height: calc(116px + var(--track, 0px));
        }
        input[type="range"] {
          margin: 0 4px 0 62px;
        }
      }
    `,
  ];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view: View | null = null;
  @property() theme: Theme = "light";
  /** How much is shown: only the slider, also the lanes of the servers, or everything. */
  @property({ reflect: true }) shows: "slider" | "lanes" | "all" = "all";
  /** Whether the chart of the clients is unfolded. */
  @property({ type: Boolean, reflect: true }) clients = false;
  @state() private dragging: number | null = null;
  @state() private track: Track = { height: 0, times: [] };
  /** Draws the lanes. It is imported when they are first shown; null until then. */
  @state() private draw: typeof drawTimeline | null = null;
  @query("canvas") private canvas!: HTMLCanvasElement | null;
  @query("input") private slider!: HTMLInputElement | null;

  constructor() {
    super();
    new Resized(this, () => this.requestUpdate());
  }

  /** The time at the right end of the axis, in microseconds. */
  get #end(): number {
    const view = this.view;
    if (!view) return MIN_AXIS_TIME;
    // The end of the axis grows in large steps, so that the marks seldom move while playing. A story's axis has room for all of it.
    const known = Math.max(furthest(view), this.#unfinishedStory?.end.at ?? 0);
    let axisEnd = MIN_AXIS_TIME;
    while (known > axisEnd * 0.98) axisEnd *= axisEnd < 2 * MIN_AXIS_TIME ? 2 : 1.5;
    return Math.ceil(axisEnd);
  }

  /** The open story, if the run follows it and has not reached its end; else null. */
  get #unfinishedStory(): OpenStory | null {
    const { story } = this.connection;
    const { view } = this;
    return view && story?.isFollowed(view) && !isReached(view.frame.end, story.end) ? story : null;
  }

  /** Draws the slider and, as far as `shows` allows, the toolbar, the canvas and the fault track. `updated` paints the canvas. */
  override render() {
    const view = this.view;
    if (!view) return nothing;
    return html`
      ${this.shows === "all" ? this.#drawToolbar(view) : nothing}
      ${
        this.shows === "slider"
          ? nothing
          : html`<div class="picture"><canvas aria-hidden="true"></canvas>${this.shows === "all" ? this.#drawFaultTrack(view) : nothing}</div>`
      }
      ${
        this.clients && this.canvas && !view.frame.protocol
          ? html`<sb-clients .connection=${this.connection} .view=${view} .scale=${this.#scale(this.canvas.clientWidth)} .theme=${this.theme}></sb-clients>`
          : nothing
      }
      <input type="range" min="0" max=${this.#end} step="1"
        aria-label="Time" aria-valuetext=${`${seconds(this.dragging ?? view.now)} of ${seconds(furthest(view))}`} title="Drag to any moment of this run"
        @input=${this.#onSliderInput} @change=${this.#onSliderRelease} @keydown=${this.#onSliderKey} />
      ${this.shows === "slider" ? html`<output aria-hidden="true">${seconds(this.dragging ?? view.now)}</output>` : nothing}
    `;
  }

  /** Draws the toolbar: the jump buttons, the switch for the clients' chart, and the choice of branch. */
  #drawToolbar(view: View) {
    return html`<div class="bar" role="group" aria-label="Jump">
        ${GOALS.map((goal) => this.#drawJumpButtons(view, goal))}
        <button
          ?hidden=${!!view.frame.protocol}
          aria-expanded=${this.clients}
          title="How long clients wait for answers, over time"
          @click=${this.#toggleClientsChart}
        >${this.clients ? "▾" : "▸"} clients</button>
        ${this.clients && view.service && !view.frame.protocol ? html`<span>${inWords(view.service)}</span>` : nothing}
        <span class="space"></span>
        ${
          view.branches.length > 1
            ? html`<label title="An action in the past starts a new branch; the others are kept">branch
                <select aria-label="Branch" @change=${(event: Event) => void this.connection.switchBranch(Number(textOf(event)))}>
                  ${view.branches.map(
                    (branch) => html`<option value=${branch.id} ?selected=${branch.current}>
                      ${cut(branch.label || `branch ${branch.id}`, 60)}</option>`,
                  )}
                </select></label>`
            : nothing
        }
      </div>`;
  }

  #faultTrackImport: Promise<unknown> | null = null;
  #painterImport: Promise<unknown> | null = null;

  /** Draws the track of draggable fault bars. Its code is imported when the run has its first fault. */
  #drawFaultTrack(view: View) {
    if (!this.canvas || !(this.#faultTrackImport || view.marks.some(({ kind }) => kind === "fault"))) return nothing;
    this.#faultTrackImport ??= import("./fault-track.js").catch(() => {});
    return html`<sb-fault-track .connection=${this.connection} .view=${view} .scale=${this.#scale(this.canvas.clientWidth)} @sb-track=${(
      event: CustomEvent<Track>,
    ) => {
      this.track = event.detail;
      this.style.setProperty("--track", `${event.detail.height}px`);
    }}></sb-fault-track>`;
  }

  readonly #toggleClientsChart = () => {
    this.clients = !this.clients;
    void import("./clients.js").catch(() => {
      this.clients = false;
    });
  };

  /** Returns the axis for a canvas of `width` pixels. Its ends line up with the outermost positions of the slider's thumb. */
  #scale(width: number): Scale {
    const narrow = width < 600;
    const scale = { left: narrow ? 70 : 96, right: width - (narrow ? 12 : 20), end: this.#end, edge: width - 4 };
    const { view } = this;
    // `edge` is the x at which labels must end. They stay out of the part of a story that is still hidden.
    return view && this.#unfinishedStory ? { ...scale, edge: xOf(scale, furthest(view)) } : scale;
  }

  #drawJumpButtons(view: View, goal: Goal) {
    // Achievements count only in free play.
    if (goal === "feat" && this.connection.story) return nothing;
    const step = view.frame.moment.step;
    const previous = jump(view.marks, goal, step, -1);
    const next = jump(view.marks, goal, step, 1);
    // Rare kinds get buttons only once such an event exists. A user's protocol has no elections and no commits.
    const isRare = view.frame.protocol ? goal !== "fault" : goal === "violation" || goal === "feat";
    if (!previous && !next && isRare) return nothing;
    const name = goal === "feat" ? "achievement" : goal;
    /** Draws the button that goes to `mark`. It is disabled if there is none. */
    const button = (label: string, sign: string, mark: typeof next) =>
      html`<button ?disabled=${!mark} aria-label=${label} title=${label} @click=${() => mark && this.connection.goTo(mark.at, mark.step)}>${sign}</button>`;
    return html`<span class="jump">${button(`Previous ${name}`, "◂", previous)} ${name} ${button(`Next ${name}`, "▸", next)}</span>`;
  }

  /** Moves the run to the slider's time, but not beyond the furthest time that was simulated. */
  #onSliderInput(event: Event) {
    const view = this.view;
    if (!view) return;
    this.dragging = Math.min(furthest(view), Number(textOf(event)));
    this.connection.goTo(this.dragging);
  }

  #onSliderRelease() {
    this.dragging = null;
  }

  /**
   * Handles the slider's keys: an arrow moves the run by a hundredth of the axis, Page Up or Down by a tenth. The range input itself would
   * move by a microsecond.
   */
  #onSliderKey(event: KeyboardEvent) {
    const view = this.view;
    if (!view) return;
    const hundredths = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10 }[
      event.key
    ];
    if (hundredths === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    this.connection.goTo(Math.round(Math.min(furthest(view), Math.max(0, view.now + (hundredths * this.#end) / 100))));
  }

  /** Moves the slider's thumb to the time shown and paints the canvas. The code that paints is imported at the first need. */
  protected override updated() {
    const view = this.view;
    const canvas = this.canvas;
    if (!view) return;
    // The user may have moved the thumb, so Lit's last value is not reliable: the input itself is compared.
    const at = String(Math.round(this.dragging ?? view.now));
    if (this.slider && this.slider.value !== at) this.slider.value = at;
    if (!canvas) return;
    const box = canvas.getBoundingClientRect();
    if (box.width === 0) return;
    this.#painterImport ??= import("./draw.js").then(
      (module) => {
        this.draw = module.drawTimeline;
      },
      () => {
        this.#painterImport = null;
      },
    );
    this.draw?.(canvas, {
      width: box.width,
      height: box.height,
      scale: this.#scale(box.width),
      servers: view.frame.nodes
        .filter((node) => node.kind === "server" || node.kind === "node")
        .map((node) => node.name),
      marks: view.marks,
      track: this.track,
      branches: view.branches,
      now: this.dragging ?? view.now,
      known: furthest(view),
      hidden:
        this.#unfinishedStory &&
        `what comes next is not shown ${this.#unfinishedStory.asked(view) ? "before you have answered" : "yet"}`,
      feats: !this.connection.story,
      theme: this.theme,
    });
  }
}
