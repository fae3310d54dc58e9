// The paper's Figure 1 for a job whose records do not fit into the picture. The items are on a canvas, because there
// can be thousands. Each column is a list box for the keyboard and for screen readers, with one option: the item that
// the user is at.

import { count } from "@splitbrain/shared/format.js";
import { LOCALITIES, type Reads, readsOf } from "@splitbrain/shared/jobs/reads.js";
import { html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import type { FlowJob, FlowTask } from "../../../model/job.js";
import { memo } from "../../../model/memo.js";
import { nameIn } from "../../../model/view.js";
import { pointIn } from "../../../ui/dom/box.js";
import { clearedContext, redirected } from "../../../ui/dom/canvas.js";
import { consume } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Panel } from "../../../ui/panel.js";
import type { Theme } from "../../../ui/style/palette.js";
import { LineageController } from "../follow/lineage.js";
import { exists, isMapOnly } from "../records/parts.js";
import { percent } from "../records/words.js";
import { JobStateController, type Opened } from "../state.js";
import { describe } from "./describe.js";
import { drawFiles, drawOutputs, drawResult, drawShuffle, drawSplits } from "./draw-data.js";
import { drawTasks, hasRing } from "./draw-tasks.js";
import { type DraftShape, type JobParts, partsOfDraft, skewOf, sum, type Tally, tally } from "./figures.js";
import {
  boxOf,
  type Column,
  columnsOf,
  filesAt,
  gridOf,
  type Item,
  itemAfterKey,
  itemAt,
  type Layout,
} from "./layout.js";
import { inset, Painter } from "./painter.js";
import { type Picture, Pictures } from "./picture.js";
import { summaryStyle } from "./style.js";
import { Uncombined } from "./uncombined.js";
import { combinerSentence, type Heading, headingsOf, NOTABLE, skewSentence, whyNoPartitionSizes } from "./words.js";

/** The distance between an item and its tooltip, in pixels. */
const TIP_GAP = 10;

@customElement("sb-flow-summary")
export class FlowSummary extends Panel {
  static override styles = summaryStyle;

  @property() theme: Theme = "light";
  /** What is drawn while the run has no job. */
  @property({ attribute: false }) draft: DraftShape | null = null;
  /** The size of the canvas; 0 until it is measured. */
  @state() private size = { width: 0, height: 0 };
  /** The item under the mouse, or the one that the keyboard has reached. */
  @state() private item: Item | null = null;
  /** Lies under `canvas`, and has the splits and the intermediate files, which most steps do not change. */
  @query("canvas.data", true) private dataCanvas!: HTMLCanvasElement;
  @query("canvas.work", true) private canvas!: HTMLCanvasElement;
  @query(".tip") private tip!: HTMLElement | null;

  readonly #job = new JobStateController(this);
  readonly #lineage = new LineageController(this);
  readonly #uncombined = new Uncombined(this);
  readonly #pictures = new Pictures();
  readonly #draftParts = memo<JobParts | null>();
  /** The item of each column to which the keyboard returns. */
  readonly #visited = new Map<Column, number>();
  readonly #whenDataChanges = memo<void>();
  #picture: Picture | null = null;

  protected override firstUpdated() {
    const measure = () => {
      if (this.canvas.clientWidth > 0) this.size = { width: this.canvas.clientWidth, height: this.canvas.clientHeight };
    };
    new ResizeObserver(measure).observe(this.canvas);
    // A frame that is out of sight gets no resize events, and relies on `Resized.measureAll`.
    new Resized(this, measure);
  }

  protected override willUpdate() {
    const { view, draft, size } = this;
    this.#uncombined.update();
    const parts = view.flow?.job ? view.flow : this.#draftParts([draft], () => draft && partsOfDraft(draft));
    this.#picture =
      parts && parts.splits.length > 0 && size.width > 0
        ? {
            ...this.#pictures.of(parts, this.#lineage.value, size.width, size.height),
            now: view.now,
            nameOf: (node) => nameIn(view.frame, node),
          }
        : null;
    if (this.item && !(this.#picture && this.item.index < gridOf(this.#picture.layout, this.item.column).total))
      this.item = null;
  }

  override render() {
    const picture = this.#picture;
    const maps = tally(picture?.maps ?? []);
    const reduces = tally(picture?.reduces ?? []);
    const columns = picture ? columnsOf(picture.layout) : [];
    const headings = picture && headingsOf(picture, maps, reduces);
    return html`<div class="summary ${picture?.layout.isNarrow ? "narrow" : ""} ${picture && isMapOnly(picture) ? "map-only" : ""}">
      ${headings ? columns.map((column) => this.#drawHeading(column, headings[column])) : nothing}
      <div class="body"><canvas class="data" aria-hidden="true"></canvas><canvas class="work" aria-hidden="true"></canvas>
        ${headings ? columns.map((column) => (column === "shuffle" ? html`<div></div>` : this.#drawList(picture, column, headings[column]))) : nothing}
      </div>
      <div class="notes">${picture ? this.#drawNotes(picture, maps, reduces) : nothing}</div>
    </div>`;
  }

  #drawHeading(column: Column, { title, figures }: Heading) {
    return html`<div class="heading ${column}">${
      column === "outputs" && this.#picture?.job
        ? html`<button class="link" aria-label="Open the output" title="Sort, search and download the whole output"
            @click=${() => this.#job.state.open({ kind: "result" })}><b>${title}</b></button>`
        : html`<b>${title}</b>`
    }${figures}</div>`;
  }

  #drawList(picture: Picture, column: Item["column"], { label }: Heading) {
    const { layout } = picture;
    const item = this.item?.column === column ? this.item : null;
    const current = item ?? this.#lastVisited(layout, column);
    const [name, ...facts] = describe(picture, current);
    const id = `${column}-${current.index}`;
    const pointed = (event: MouseEvent) => {
      const { x, y } = pointIn(this.canvas, event);
      return itemAt(layout, column, x, y);
    };
    return html`<div role="listbox" tabindex="0" aria-label=${label} aria-activedescendant=${id}
      @pointermove=${(event: PointerEvent) => event.pointerType === "mouse" && this.#point(pointed(event))}
      @pointerleave=${() => this.#point(null)}
      @focus=${(event: Event) => (event.target as Element).matches(":focus-visible") && this.#point(current)}
      @blur=${() => this.#point(null)}
      @click=${(event: MouseEvent) => this.#open(layout, event.detail === 0 ? current : pointed(event))}
      @keydown=${(event: KeyboardEvent) => this.#onKey(event, layout, current)}
    >${keyed(
      id,
      html`<div id=${id} role="option" aria-selected=${item !== null} class=${item ? "tip" : "hidden-text"}
        aria-posinset=${current.index + 1} aria-setsize=${gridOf(layout, column).total}><b>${name}</b>${facts.map((fact) => html`<div>${fact}</div>`)}</div>`,
    )}</div>`;
  }

  #drawNotes({ job, maps: tasks, layout }: Picture, maps: Tally, reduces: Tally) {
    const isSolid = !hasRing(inset(boxOf(layout, { column: maps.running > 0 ? "maps" : "reduces", index: 0 })));
    const skew = job && skewOf(job.partitionBytes);
    const reads = Object.entries(readsOf(tasks) ?? {}).filter(([, number]) => number > 0);
    const notable = NOTABLE.filter(([state]) => maps[state] + reduces[state] > 0);
    return html`<div>${
      job && skew
        ? html`<p><span class=${skew.isSkewed ? "warn" : ""}>${skewSentence(job.partitionBytes)}</span>
            <button class="link" title="The keys with the most bytes in the largest partition"
              @click=${() => this.#job.state.open({ kind: "partition", index: skew.partition })}>Heaviest keys</button></p>
          ${this.#drawSaving(job, tasks)}`
        : html`<p class="soft">${whyNoPartitionSizes(job, layout)}</p>`
    }</div>
      <div class="legend" aria-hidden="true">${reads.map(
        ([locality, number]) =>
          html`<span><i class="read ${locality}"></i>${count(number, `${LOCALITIES[locality as keyof Reads]} read`)}</span>`,
      )}${notable.map(
        ([state, words]) =>
          html`<span><i class=${state === "running" && isSolid ? "solid" : state}></i>${maps[state] + reduces[state]} ${words}</span>`,
      )}${job?.skippedRecords ? html`<span class="warn">${count(job.skippedRecords, "record")} skipped</span>` : nothing}</div>`;
  }

  #drawSaving(job: FlowJob, maps: readonly FlowTask[]) {
    const { state } = this.#uncombined;
    const written = sum(maps.map(({ state, output }) => (state === "done" ? (output?.bytes ?? 0) : 0)));
    if (state === null || (state !== "offered" && "bytes" in state))
      return html`<p>${combinerSentence(job, state?.bytes ?? null, written)}</p>`;
    const label = state === "offered" ? "Measure the bytes" : `Measuring, ${percent(state.fraction, 1)}: cancel`;
    return html`<p>${combinerSentence(job, null, written)} <button class="link" title="Runs map again, to measure the bytes before the combiner"
      @click=${() => this.#uncombined.want(state === "offered")}>${label}</button></p>`;
  }

  protected override updated() {
    const { size, item } = this;
    const ctx = clearedContext(this.canvas, size.width, size.height);
    const picture = this.#picture;
    this.#paintData(picture);
    if (!ctx || !picture) return;
    const { layout } = picture;
    const { opened } = this.#job.state;
    // The opened part may belong to another step of a chain, which has other tasks.
    const openedItem = opened && exists(opened, picture) ? spotOf(layout, opened) : null;
    const marked = [item, openedItem].filter((one) => one !== null);
    const painter = new Painter(ctx, this.theme);
    if (!isMapOnly(picture)) drawShuffle(painter, picture, marked[0] ? partitionAt(layout, marked[0]) : null);
    drawOutputs(painter, picture);
    drawTasks(painter, picture);
    drawResult(painter, picture);
    for (const one of marked) {
      const { x, y, width, height } = boxOf(layout, one);
      painter.outline({ x: x - 1.5, y: y - 1, width: width + 2, height: height + 2 }, painter.colours.accent, 2);
    }
    if (item) this.#placeTip(layout, item);
  }

  #paintData(picture: Picture | null) {
    const { dataCanvas, size, theme } = this;
    const written = picture?.maps.map(({ output }) => (output ? 1 : 0)).join("");
    // The other canvas has just got the resolution of the screen.
    const surface = [size, theme, this.canvas.width, redirected.get(dataCanvas)];
    this.#whenDataChanges([...surface, picture?.splits, picture?.cells, picture?.highlight, written], () => {
      const ctx = clearedContext(dataCanvas, size.width, size.height);
      if (!ctx || !picture) return;
      const painter = new Painter(ctx, theme);
      drawSplits(painter, picture);
      if (!isMapOnly(picture)) drawFiles(painter, picture);
    });
  }

  /** Puts the tooltip beside its item, on the side with more room. */
  #placeTip(layout: Layout, item: Item) {
    const { x, y, width, height } = boxOf(layout, item);
    const isLeft = x > this.size.width / 2;
    const isAbove = y + height / 2 > this.size.height / 2;
    this.tip?.style.setProperty("left", `${isLeft ? x - TIP_GAP : x + width + TIP_GAP}px`);
    this.tip?.style.setProperty("top", `${y + height / 2}px`);
    this.tip?.style.setProperty("translate", `${isLeft ? "-100%" : "0"} ${isAbove ? "-100%" : "0"}`);
  }

  #lastVisited(layout: Layout, column: Item["column"]): Item {
    return { column, index: Math.min(this.#visited.get(column) ?? 0, gridOf(layout, column).total - 1) };
  }

  #point(item: Item | null) {
    if (item) this.#visited.set(item.column, item.index);
    if (item?.column !== this.item?.column || item?.index !== this.item?.index) this.item = item;
  }

  #onKey(event: KeyboardEvent, layout: Layout, item: Item) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const next = itemAfterKey(layout, item, event.key);
    if (next) consume(event, () => this.#point(next));
    else if (event.key === "Enter") consume(event, () => this.#open(layout, item));
  }

  #open(layout: Layout, item: Item) {
    this.#visited.set(item.column, item.index);
    // A draft has no details, so a tap shows the tooltip.
    if (this.#picture?.job) this.#job.state.open(openedAt(layout, item));
    else this.#point(item);
  }
}

function openedAt(layout: Layout, { column, index }: Item): Opened {
  if (column === "splits") return { kind: "split", index };
  if (column === "outputs") return { kind: "output", index };
  if (column !== "files") return { kind: "task", phase: column === "maps" ? "map" : "reduce", index };
  const { first, last, reduce } = filesAt(layout, index);
  return first === last
    ? { kind: "intermediate", map: first, reduce }
    : { kind: "partition", index: reduce, map: first };
}

/** Returns the item that stands for an opened part of the job. */
function spotOf(layout: Layout, opened: Opened): Item | null {
  const cell = (map: number, reduce: number): Item => ({
    column: "files",
    index: Math.floor(map / layout.mapsPerRow) * layout.reduces.length + reduce,
  });
  switch (opened.kind) {
    case "result":
    case "storage":
      return null;
    case "split":
      return { column: "splits", index: opened.index };
    case "output":
      return { column: "outputs", index: opened.index };
    case "intermediate":
      return cell(opened.map, opened.reduce);
    case "emitted":
      return { column: "maps", index: opened.index };
    case "groups":
    case "partition":
      return { column: "reduces", index: opened.index };
    default:
      return { column: opened.phase === "map" ? "maps" : "reduces", index: opened.index };
  }
}

function partitionAt(layout: Layout, { column, index }: Item): number | null {
  if (column === "splits" || column === "maps") return null;
  return column === "files" ? filesAt(layout, index).reduce : index;
}
