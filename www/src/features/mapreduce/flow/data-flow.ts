// The picture of a MapReduce job: Figure 1 of the paper, at the moment shown. The coordinator and the workers stand
// above the data. A small job is drawn with its records, and a larger one is summarized. Before a job has run, the
// picture shows the draft.

import { errorText } from "@splitbrain/shared/format.js";
import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Flow, FlowJob } from "../../../model/job.js";
import type { Selection } from "../../../model/selection.js";
import { hasArrived, isSimplified, type Spotlight, subjectsOf } from "../../../model/spotlight.js";
import type { View } from "../../../model/view.js";
import { onPictureKey } from "../../../ui/dom/arrow-keys.js";
import { boxOf } from "../../../ui/dom/box.js";
import { isNarrow, prefersReducedMotion, send } from "../../../ui/dom/dom.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Connected } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { hues } from "../../../ui/style/controls.js";
import type { Theme } from "../../../ui/style/palette.js";
import { LineageController } from "../follow/lineage.js";
import { JobStateController } from "../state.js";
import "../records/details.js";
import { outputWriters } from "../records/parts.js";
import type { DraftShape } from "../summary/figures.js";
import { drawFirstLines, resultStyle } from "../summary/result.js";
import "../summary/summary.js";
import { type AttemptLine, attemptLines, withoutForecasts } from "./attempts.js";
import type { FlowContext } from "./boxes.js";
import "./chain.js";
import { clock } from "../../../engine/clock.js";
import type { Measure } from "./cells.js";
import { type Contents, contentsOfDraft, contentsOfJob, type FollowedKey, type TaskContents } from "./contents.js";
import { drawDetailed, needsOf } from "./drawing.js";
import { drawingStyle } from "./drawing-style.js";
import { TITLES } from "./headings.js";
import { type FlowLayout, fitOf, layoutAcross, layoutDown, preferredHeight, type Shape, type Size } from "./layout.js";
import { drawMessages, portsIn } from "./messages.js";
import { drawNodes } from "./nodes.js";
import { recordStyle } from "./record-style.js";
import { MAX_DETAILED_BYTES, Sources } from "./sources.js";
import { boxesIn, frameOf, openedBy } from "./spotlight.js";
import { frameStyle } from "./style.js";

/** The size for which the picture is designed. In a larger box it grows. */
const USUAL: Size = { width: 930, height: 400 };
const MAX_ZOOM = 1.5;
const NARROW = 620;
/** The heights of a row of records in a narrow picture. */
const ROW = { finger: 26, mouse: 18, figure: 16 };
/** The height of the note that names what is scrolled away. */
const ABOVE_HEIGHT = 15;
/** In a figure: the height of a summary, and the greatest height of a drawing that flows across. */
const FIGURE = { summary: 320, across: 520 };

@customElement("sb-data-flow")
export class DataFlow extends Connected {
  static override styles = [hues, frameStyle, drawingStyle, recordStyle, resultStyle];

  @property({ attribute: false }) view: View | null = null;
  @property({ attribute: false }) selected: Selection = null;
  @property() theme: Theme = "light";
  @property({ attribute: false }) spotlight: Spotlight | null = null;
  /** Whether it is on the screen of a story or a presentation, which enlarges it. */
  @property({ type: Boolean, reflect: true }) large = false;
  /** In a figure nothing scrolls: a drawing that is too high is scaled down. */
  @property({ type: Boolean }) figure = false;
  /** Whether each node's box ends with the child whose slot is the node's name: the moves of a run by hand. */
  @property({ type: Boolean }) moves = false;

  @state() private size: Size = { width: 0, height: 0 };
  /** The room below the strip, before zooming. */
  @state() private room: Size | null = null;
  /** The factor by which the surrounding screen enlarges the picture. */
  @state() private enlargement = 1;
  @state() private ports: ReadonlyMap<NodeId, number> | null = null;
  /** The stages of a narrow drawing that are scrolled away. */
  @state() private above = "";

  @query(".frame") private frame!: HTMLElement;
  @query(".strip") private strip!: HTMLElement;
  @query(".body") private body!: HTMLElement;

  readonly #job = new JobStateController(this);
  readonly #lineage = new LineageController(this);
  readonly #sources = new Sources(() => this.requestUpdate());
  readonly #observer = new ResizeObserver(() => this.#measure());
  #contents: { readonly from: readonly unknown[]; readonly value: Contents } | null = null;
  #drawn: { readonly layout: FlowLayout; readonly scale: number; readonly wanted: number } | null = null;
  /** The part of a narrow drawing that was last scrolled into view. */
  #scrolledTo = "";
  #scrolledTop = 0;
  /** Whether the reader has touched the drawing since then. Its position cannot tell, because browsers change that too. */
  #isReaderScrolling = false;
  readonly #noteReader = {
    passive: true,
    handleEvent: (): void => {
      this.#isReaderScrolling = true;
    },
  };
  #followed: { readonly stop: Spotlight | null; readonly isThere: boolean } = { stop: null, isThere: false };
  #font = { name: "", characterWidth: 0 };

  constructor() {
    super();
    new ShownNeed(this, { flow: true });
    new Resized(this, (width, height) => {
      this.size = { width, height };
      if (this.figure) void this.updateComplete.then(() => this.#measure());
    });
  }

  override connectedCallback() {
    super.connectedCallback();
    this.#scrolledTo = "";
    void this.updateComplete.then(() => this.isConnected && this.#observer.observe(this.body));
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#observer.disconnect();
  }

  protected override willUpdate() {
    this.#followStop();
    if (this.#font.name) return;
    const name = `12px ${getComputedStyle(this).getPropertyValue("--mono") || "monospace"}`;
    this.#font = { name, characterWidth: textWidth("0".repeat(100), name) / 100 };
  }

  /** Follows the key of a stop, and opens its details once the run is there. On the way they would cover what happens. */
  #followStop(): void {
    const stop = isSimplified(this.spotlight) ? this.spotlight : null;
    const isThere = this.view !== null && hasArrived(stop, this.view.frame.moment);
    const before = this.#followed;
    if (stop === before.stop && isThere === before.isThere) return;
    this.#followed = { stop, isThere };

    const { state } = this.#job;
    const [key] = subjectsOf(stop, "key");
    if (key || subjectsOf(before.stop, "key").length > 0) state.follow(key?.key ?? null);
    state.openForStory(isThere ? openedBy(stop) : null);
  }

  get wantedHeight(): number {
    return this.body.offsetTop + 2 + (this.#drawn?.wanted ?? FIGURE.summary);
  }

  #measure() {
    const { clientWidth: width, clientHeight: height } = this.body;
    if (width > 0) {
      this.room = { width, height };
      this.enlargement = Math.max(1, boxOf(this.body).width / this.body.offsetWidth);
    }
    this.ports = portsIn(this.strip);
  }

  readonly #widthOf: Measure = (text) =>
    /^[ -~]*$/.test(text) ? text.length * this.#font.characterWidth : textWidth(text, this.#font.name);

  get #zoom(): number {
    if (this.figure || this.large || this.moves) return 1;
    const zoom = Math.min(this.size.width / USUAL.width, this.size.height / USUAL.height);
    return Math.max(1, Math.min(MAX_ZOOM, zoom));
  }

  override render() {
    const { view } = this;
    const width = this.size.width / this.#zoom;
    const narrow = width < NARROW;
    const select = (node: NodeId) => {
      const isStorage = node === view?.flow?.store.id;
      if (view?.frame.byHand) return send(this, "sb-select", { node });
      // A phone has no room for the inspector beside the list of files, so the list has a button for it.
      send(this, "sb-select", isStorage && isNarrow() ? null : { node });
      if (isStorage) this.#job.state.open({ kind: "storage" });
    };
    const { selected, spotlight } = this;
    const strip = {
      width: this.room?.width ?? width,
      isNarrow: narrow,
      selected,
      spotlight,
      hasMoves: this.moves,
      select,
    };
    this.#drawn = null;
    return html`<div class="frame ${narrow ? "narrow" : ""} ${this.#job.state.opened ? "under-details" : ""}">
      ${view?.flow?.job?.chain ? html`<sb-job-chain .connection=${this.connection} .view=${view}></sb-job-chain>` : nothing}
      <div class="strip ${view?.frame.byHand ? "by-hand" : ""}" role="group" aria-label="The cluster" @keydown=${onPictureKey}>
        ${view && width > 0 ? drawNodes({ view, ...strip }) : nothing}
        ${view ? drawMessages(view, this.ports, this.spotlight, (flight) => send(this, "sb-select", { flight })) : nothing}
      </div>
      <div class="above" aria-hidden="true">${this.above ? html`<span>↑ ${this.above}</span>` : nothing}</div>
      <div class="body" @scroll=${this.#nameStagesAbove} @pointerdown=${this.#noteReader} @wheel=${this.#noteReader}
        @focusin=${this.#noteReader}>${view?.flow && this.room ? this.#drawBody(view, view.flow, this.room) : nothing}</div>
    </div>
    ${view ? html`<sb-job-details .connection=${this.connection} .view=${view}></sb-job-details>` : nothing}`;
  }

  #nameStagesAbove() {
    const { scrollTop } = this.body;
    const drawn = this.#drawn;
    const stages = (["splits", "map", "files"] as const).filter(
      (stage) =>
        drawn &&
        drawn.layout.headings[stage].height > 0 &&
        scrollTop > ABOVE_HEIGHT &&
        drawn.layout.headings[stage].y * drawn.scale < scrollTop + ABOVE_HEIGHT / 2,
    );
    this.above = stages.map((stage) => TITLES[stage]).join(" · ");
  }

  #fitIn(room: Size, shape: Shape) {
    return fitOf(this.figure ? { ...room, height: FIGURE.across } : room, shape, this.large ? this.enlargement : null);
  }

  #drawBody(view: View, flow: Flow, room: Size) {
    return flow.job ? this.#drawJob(view, flow, flow.job, room) : this.#drawDraft(view, room);
  }

  get #following(): FollowedKey {
    return { key: this.#job.state.followedKey, lineage: this.#lineage.value };
  }

  #drawJob(view: View, flow: Flow, job: FlowJob, room: Size) {
    const fit =
      job.inputBytes <= MAX_DETAILED_BYTES &&
      this.#fitIn(room, { maps: flow.maps.length, reduces: flow.reduces.length });
    const records = fit ? this.#sources.records(this.connection, view.opened, job) : null;
    if (!fit || records === null) return this.#drawSummary(view, null, room);
    // What was drawn before stays for the moment until the records are there.
    if (records === undefined) return this.#contents ? this.#drawContents(view, this.#contents.value, room) : nothing;
    const following = this.#following;
    const from = [records, following.key, following.lineage, flow.splits, ...flow.maps, ...flow.reduces];
    return this.#drawContents(
      view,
      this.#remember(from, () => contentsOfJob(flow, records, following)),
      room,
    );
  }

  #drawDraft(view: View, room: Size) {
    const { state } = this.#job;
    const { inputs, problem } = this.#sources.draft(state);
    if (problem) return html`<div class="empty"><p>${errorText(problem)}</p></div>`;
    if (!inputs) return nothing;
    const { reduceTasks } = state;
    const isSmall = inputs.reduce((bytes, { text }) => bytes + text.length, 0) <= MAX_DETAILED_BYTES;
    if (!isSmall || !this.#fitIn(room, { maps: inputs.length, reduces: reduceTasks }))
      return this.#drawSummary(view, this.#sources.shapeOf(inputs, reduceTasks), room);
    const from = [inputs, reduceTasks, state.followedKey];
    return this.#drawContents(
      view,
      this.#remember(from, () => contentsOfDraft(inputs, reduceTasks, state.followedKey)),
      room,
    );
  }

  /** Returns the last contents if they were made `from` the same things, so that their boxes are not drawn again. */
  #remember(from: readonly unknown[], make: () => Contents): Contents {
    const last = this.#contents;
    if (last?.from.length === from.length && last.from.every((one, i) => one === from[i])) return last.value;
    this.#contents = { from, value: make() };
    return this.#contents.value;
  }

  #drawContents(view: View, contents: Contents, room: Size) {
    const shape = { maps: contents.maps.length, reduces: contents.reduces.length };
    const fit = this.#fitIn(room, shape);
    if (!fit) return nothing;
    const size = { width: Math.floor(room.width / fit.scale), height: Math.floor(room.height / fit.scale) };
    const isAsking = !!this.spotlight?.isAsking || !!this.connection.story?.asked(view);
    // A story with a simplified picture has not introduced the word “committed”.
    const plainly = (line: AttemptLine) =>
      line.className === "good" && isSimplified(this.spotlight) ? { ...line, text: line.short } : line;
    const attemptsOf = ({ task }: TaskContents) => {
      const lines = attemptLines(view, task).map(plainly);
      return isAsking ? withoutForecasts(lines) : lines;
    };
    const measure = this.#widthOf;
    const needs = needsOf(contents, { attemptsOf, measure });
    const row = this.figure
      ? ROW.figure
      : isNarrow() || matchMedia("(pointer: coarse)").matches
        ? ROW.finger
        : ROW.mouse;
    const preferred = this.figure ? Math.min(FIGURE.across / fit.scale, preferredHeight(size.width, shape, needs)) : 0;
    if (this.figure && !fitOf(room, shape)) size.height = preferred;
    const layout = fit.isDown ? layoutDown(size.width, shape, needs, row) : layoutAcross(size, shape, needs);
    const scale = this.figure ? Math.min(fit.scale, room.height / layout.height) : fit.scale;
    this.#drawn = { layout, scale, wanted: (fit.isDown ? layout.height : preferred) * fit.scale };
    const { state } = this.#job;
    const context: FlowContext = {
      layout,
      measure,
      isAsking,
      attemptsOf,
      follow: (key) => state.follow(key),
      open: (opened) => state.open(opened),
    };
    return drawDetailed(context, contents, this.#following, view, frameOf(boxesIn(this.spotlight), layout));
  }

  #drawSummary(view: View, draft: DraftShape | null, room: Size) {
    const { connection, figure } = this;
    const job = view.flow?.job;
    // In a chain, only the last job has `doneAt`.
    const hasResult = job?.phase === "done" && job.doneAt !== null && !figure;
    return html`<div class="summarized">
      <sb-flow-summary ?figure=${figure} .connection=${connection} .view=${view} .theme=${this.theme} .draft=${draft}></sb-flow-summary>
      ${hasResult ? drawFirstLines(connection, view, job, room) : nothing}
    </div>`;
  }

  protected override updated(changed: Map<PropertyKey, unknown>) {
    this.frame.style.zoom = String(this.#zoom);
    send(this, "sb-drawn", null);
    const before = changed.get("view") as View | null | undefined;
    // Another run may have other nodes.
    if (changed.has("size") || changed.has("moves") || (changed.has("view") && before?.opened !== this.view?.opened))
      clock.beforePaint(() => this.#measure());
    const drawing = this.body.querySelector<HTMLElement>(".drawing");
    if (!this.#drawn || !drawing) return;
    const { layout, scale } = this.#drawn;
    drawing.style.zoom = String(scale);
    drawing.style.setProperty("--row", `${layout.row}px`);
    if (!layout.isDown || this.figure) return;
    if (boxesIn(this.spotlight).length > 0) this.#scrollToSpotlight(layout, scale);
    else this.#scrollWithJob(layout, scale);
  }

  /** Scrolls a spotlight to the middle of a narrow drawing, once. If it is too high, its first boxes stay in sight. */
  #scrollToSpotlight(layout: FlowLayout, scale: number) {
    const room = this.body.clientHeight - ABOVE_HEIGHT;
    const boxes = boxesIn(this.spotlight);
    const [whole, first] = [frameOf(boxes, layout), frameOf(boxes.slice(0, 1), layout)];
    if (!whole || !first) return;

    const centred = whole.y * scale - (room - whole.height * scale) / 2;
    const withFirst = Math.min(first.y * scale, (whole.y + whole.height) * scale - room);
    const top = (whole.height * scale <= room ? centred : withFirst) - ABOVE_HEIGHT;
    const part = `spotlight at ${top}`;
    if (part === this.#scrolledTo) return;
    this.#scrolledTo = part;
    this.body.scrollTo({ top, behavior: "instant" });
  }

  /** Scrolls a narrow drawing to the stage at work, once at each change. If that is too high, its top stays in sight. */
  #scrollWithJob({ headings, height }: FlowLayout, scale: number) {
    const flow = this.view?.flow;
    const stage = flow ? stageAtWork(flow) : "splits";
    const part = `${flow?.job?.id} ${stage}`;
    const bottom = { splits: 0, map: headings.shuffle.y, reduce: headings.output.y + 10, output: height }[stage];
    const withBottom = bottom * scale - this.body.clientHeight;
    const withHeading = headings[stage].y * scale - ABOVE_HEIGHT;
    const top = Math.max(0, Math.min(withBottom, withHeading));

    // A longer headline or a verdict takes room, so the stage is brought back, unless the reader has taken over.
    const isNewStage = part !== this.#scrolledTo;
    const isPushed = !this.#isReaderScrolling && Math.abs(top - this.#scrolledTop) > 1;
    if (!isNewStage && !isPushed) return;
    this.#isReaderScrolling = false;
    const isStill = this.#scrolledTo === "" || !this.connection.playing || prefersReducedMotion();
    this.#scrolledTo = part;
    this.#scrolledTop = top;
    this.body.scrollTo({ top, behavior: isStill ? "instant" : "smooth" });
  }
}

/** Returns the stage that a reader of a narrow drawing must see to follow the job. */
function stageAtWork(flow: Flow): "splits" | "map" | "reduce" | "output" {
  const { job, maps, reduces, workers } = flow;
  if (!job) return "splits";
  if (outputWriters(flow).every(({ state }) => state === "done")) return "output";

  // The maps stay in sight while a straggler is at one, and until a reduce task has fetched a file.
  const isMapping = workers.some(({ status, task }) => status === "up" && task?.phase === "map");
  const hasFetched = reduces.some(
    ({ output, attempts }) => output || attempts.some(({ fetched, to }) => fetched?.length || to !== null),
  );
  if (job.phase === "reduce" && !isMapping && hasFetched) return "reduce";
  return maps.some(({ attempts }) => attempts.length > 0) ? "map" : "splits";
}
