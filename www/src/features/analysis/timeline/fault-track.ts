// The faults of the run as bars in the timeline. A bar can be moved, ended at another time or removed; then the run
// diverges from there, as a new branch.

import { count, seconds, span } from "@splitbrain/shared/format.js";
import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { actionsIn, type Recorded } from "@splitbrain/shared/saved-run.js";
import { html, LitElement, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { clock, type Timer } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { nameIn, type View } from "../../../model/view.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { send } from "../../../ui/dom/dom.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { controls } from "../../../ui/style/controls.js";
import type { Span } from "./compress.js";
import { faultTrackStyle } from "./fault-track-style.js";
import { type FaultTimes, moved, type Period, periods } from "./periods.js";
import type { Rows } from "./picture.js";
import { packed, type Row } from "./rows.js";
import { furthest, type Scale, timeAt, xOf } from "./scale.js";

/** The end of a bar that can be dragged on its own, in pixels. A finger needs more. */
const GRIP = 9;
const TOUCH_RADIUS = 20;
/** A shorter drag is a click, in pixels. */
const CLICK = 4;
/** An arrow key moves a bar this far. */
const KEY_PIXELS = 6;
/** After the last arrow key the run changes, in milliseconds. */
const KEY_PAUSE_MS = 700;

/** What is dragged: the whole bar or its end. */
type Grabbed = "bar" | "end";

interface Drag {
  readonly period: Period;
  readonly grabbed: Grabbed;
  /** Where the pointer was pressed, in pixels. */
  readonly x: number;
}

/** What the fault track tells the timeline: the number of rows that it needs, and the times of its bars. */
export interface Track {
  readonly rows: number;
  readonly faults: readonly Span[];
}

@customElement("sb-fault-track")
export class FaultTrack extends LitElement {
  static override styles = [controls, faultTrackStyle];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view!: View;
  @property({ attribute: false }) scale!: Scale;
  /** Where the bars may be. No label goes beyond the pixel `edge`, where a story hides what comes. */
  @property({ attribute: false }) room!: { readonly rows: Rows; readonly edge: number; readonly maxRows: number };
  /** Where the bar that is being moved would go. */
  @state() private draft: { readonly period: Period; readonly to: Exclude<FaultTimes, null> } | null = null;
  @state() private drag: Drag | null = null;
  /** The bar that Tab reaches, and whether its menu is open. */
  @state() private focused = 0;
  @state() private menu = false;

  #actionCache: { readonly script: string; readonly list: readonly Recorded[] } = { script: "", list: [] };
  #periodCache: { acts: readonly Recorded[]; happened: number; list: Period[] } = { acts: [], happened: 0, list: [] };
  #lastTrackJson = "";
  #timer: Timer | undefined;

  /** The faults that the scale has room for, and their places. */
  #periods: Period[] = [];
  #rows: Row[] = [];

  protected override willUpdate() {
    const { scale } = this;
    this.#periods = this.#allPeriods.filter(({ at, until }) => at <= scale.end && (until ?? scale.end) >= scale.start);
    this.#rows = packed(this.#periods, scale, furthest(this.view), this.room, widthOf);
  }

  /**
   * The faults that have begun by the furthest moment of this branch. The list is cached until the saved run or that
   * moment changes it.
   */
  get #allPeriods(): Period[] {
    const { frame, config, marks } = this.view;
    const savedRun = this.connection.recorded;
    if (savedRun !== null && savedRun !== this.#actionCache.script)
      this.#actionCache = { script: savedRun, list: actionsIn(savedRun) };
    const { list: acts } = this.#actionCache;
    // A story has actions that have not happened yet, even at the time of the last step.
    const { at: end, step } = frame.end;
    const happened = acts.filter(({ at, after }) => at < end || (at === end && after < step)).length;
    if (acts !== this.#periodCache.acts || happened !== this.#periodCache.happened) {
      const nodes = frame.nodes.map(({ id }) => id);
      const list = periods(acts.slice(0, happened), {
        config,
        nodes,
        name: (id) => nameIn(frame, id),
        site: (id) => frame.nodes[id]?.site,
      });
      const breaches = new Set(marks.filter(({ kind }) => kind === "breach").map((mark) => mark.step));
      const marked = (period: Period) =>
        period.begun.some((index) => breaches.has((acts[index]?.after ?? 0) + 1))
          ? { ...period, text: `${period.text}, outside the assumptions` }
          : period;
      this.#periodCache = { acts, happened, list: list.map(marked) };
    }
    return this.#periodCache.list;
  }

  /** Draws a bar for each fault, and the tooltip or menu. `updated` gives the bars their positions. */
  override render() {
    const list = this.#periods;
    const rows = this.#rows;
    return html`<div role="group" aria-label="Faults">${list.map((one, i) => this.#drawBar(one, i, rows[i]?.name ?? null))}</div>${this.#tipOrMenu()}`;
  }

  /** Draws the bar of the fault with the index `index`. `name` says where its label goes; null for no label. */
  #drawBar(period: Period, index: number, name: Row["name"]) {
    const draft = this.draft?.period === period ? this.draft.to : null;
    const { at, until } = draft ?? period;
    const canEnd = period.repair !== null;
    return html`<div role="button" class="fault ${until === null ? "open" : ""} ${draft ? "drafted" : ""} ${name ?? ""}" data-act=${period.begun[0] ?? 0}
      tabindex=${index === this.#focused ? 0 : -1}
      aria-label="${period.text}, ${times({ at, until })}" aria-haspopup="dialog" aria-expanded=${this.menu && index === this.#focused}
      aria-keyshortcuts="ArrowLeft ArrowRight Delete"
      title="${period.text}, ${times({ at, until })}. Drag it to another time${canEnd ? ", or its end" : ""}; Delete removes it"
      @pointerdown=${(event: PointerEvent) => this.#onPointerDown(event, period, index)} @pointermove=${this.#onPointerMove} @pointerup=${this.#onPointerUp}
      @pointercancel=${this.#cancelDrag} @click=${(event: MouseEvent) => this.#onClick(event, index)} @focus=${() => {
        this.focused = index;
      }} @keydown=${(event: KeyboardEvent) => this.#onKey(event, period, index)}>
      ${name ? html`<b>${period.text}</b>` : nothing}${canEnd ? html`<span class="grip"></span>` : nothing}</div>`;
  }

  get #focused(): number {
    return Math.min(this.focused, this.#periods.length - 1);
  }

  /** Draws a tooltip that says what moving the dragged bar would change, or else the open menu of the focused bar. */
  #tipOrMenu() {
    const { draft } = this;
    const chosen = this.#periods[this.#focused];
    if (draft) return html`<div class="tip" aria-hidden="true">${changeInWords(draft.period, draft.to)}</div>`;
    if (!this.menu || !chosen) return nothing;
    return html`<div class="menu small" role="dialog" aria-label=${chosen.text} @keydown=${this.#menuKey} @focusout=${this.#closeOnFocusOut}>
      <p>${chosen.text}, ${times(chosen)}</p>
      <div class="row">
        <button title="Go to when it began" @click=${() => this.connection.goTo(chosen.at)}>Go there</button>
        <button title="The same run without it, as a new branch (Delete)" @click=${() => this.#branchWithChange(chosen, null)}>Remove</button>
        <button title="Close (Escape)" @click=${() => this.#closeMenu()}>Done</button>
      </div></div>`;
  }

  /**
   * Positions the bars in their rows, tells the timeline their rows and times (`sb-track`) if those changed, and
   * focuses a menu that has just opened.
   */
  protected override updated(changed: PropertyValues) {
    const list = this.#periods;
    const rows = this.#rows;
    const bars = this.renderRoot.querySelectorAll<HTMLElement>(".fault");
    const { faultsTop, faultHeight: rowHeight } = this.room.rows;
    this.style.top = `${faultsTop + 1}px`;
    this.style.setProperty("--row", `${rowHeight}px`);
    bars.forEach((bar, i) => {
      const period = list[i];
      const { at, until } = (this.draft?.period === period && this.draft?.to) || (period ?? { at: 0, until: 0 });
      const left = xOf(this.scale, at);
      bar.style.left = `${left}px`;
      bar.style.width = `${xOf(this.scale, until ?? Math.max(furthest(this.view), at)) - left}px`;
      bar.style.top = `${(rows[i]?.row ?? 0) * rowHeight}px`;
    });
    const track = {
      rows: Math.max(0, ...rows.map(({ row }) => row + 1)),
      faults: list.map(({ at, until }) => ({ from: at, to: until })),
    };
    if (JSON.stringify(track) !== this.#lastTrackJson) {
      this.#lastTrackJson = JSON.stringify(track);
      this.dispatchEvent(new CustomEvent<Track>("sb-track", { detail: track }));
    }
    this.#placeTipOrMenu();
    if (changed.has("menu") && this.menu) this.renderRoot.querySelector<HTMLElement>(".menu button")?.focus();
  }

  /** Puts the tip or the menu above its bar, within the timeline. */
  #placeTipOrMenu() {
    const popup = this.renderRoot.querySelector<HTMLElement>(".tip, .menu");
    const bar = this.draft?.to ?? this.#periods[this.#focused];
    if (!popup || !bar) return;
    popup.style.left = `${Math.max(0, Math.min(xOf(this.scale, bar.at), this.offsetWidth - popup.offsetWidth))}px`;
  }

  // ── The mouse and fingers ──────────────────────────────────────────────────────────────────────────────────────────

  /** Starts to drag the bar with the index `index`, or only its end if the pointer is near that end. */
  #onPointerDown(event: PointerEvent, period: Period, index: number) {
    this.#wasDragged = false;
    if (event.button !== 0 || this.#isChanging) return;
    const bar = event.currentTarget as HTMLElement;
    bar.setPointerCapture(event.pointerId);
    const { right, width } = bar.getBoundingClientRect();
    const grip = Math.min(width / 2, event.pointerType === "mouse" ? GRIP : TOUCH_RADIUS);
    const isEnd = period.repair !== null && right - event.clientX < grip;
    this.focused = index;
    this.drag = { period, grabbed: isEnd ? "end" : "bar", x: event.clientX };
  }

  readonly #onPointerMove = (event: PointerEvent) => {
    if (!this.drag) return;
    const { period, grabbed, x } = this.drag;
    const by = event.clientX - x;
    if (Math.abs(by) < CLICK && !this.draft) return;
    this.menu = false;
    this.#previewMove(period, grabbed, this.#timeOfShift(period, grabbed, by));
  };

  /** Returns the time by which a fault's start or end moves if it is dragged by `pixels`. */
  #timeOfShift({ at, until }: Pick<Period, "at" | "until">, grabbed: Grabbed, pixels: number): Micros {
    const x = xOf(this.scale, grabbed === "bar" ? at : (until ?? furthest(this.view)));
    return timeAt(this.scale, x + pixels) - timeAt(this.scale, x);
  }

  readonly #onPointerUp = () => {
    this.#wasDragged = this.drag !== null && this.draft !== null;
    this.drag = null;
    if (this.#wasDragged) this.#applyDraft();
  };

  /** Abandons a move by pointer or by keys: the bar goes back, and the run stays as it is. */
  readonly #cancelDrag = () => {
    clock.cancel(this.#timer);
    this.drag = null;
    this.draft = null;
  };

  /**
   * Handles a click, unless it is the end of a drag. A screen reader clicks without a pointer, and `detail` is then 0.
   */
  #onClick(event: MouseEvent, index: number) {
    if (!this.#wasDragged || event.detail === 0) this.#toggleMenu(index);
  }

  #toggleMenu(index: number) {
    this.focused = index;
    this.menu = !this.menu;
  }

  // ── Keys ───────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Handles keys on bar `index`: ← → move it (with Shift, its end), ↑ ↓ go to another bar, Enter opens its menu, Delete
   * removes it.
   */
  #onKey(event: KeyboardEvent, period: Period, index: number) {
    const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const next = { ArrowUp: index - 1, ArrowDown: index + 1 }[event.key];
    if (direction) {
      const from = this.draft?.period === period ? this.draft.to : period;
      const grabbed = event.shiftKey ? "end" : "bar";
      this.#previewMove(
        { ...period, ...from },
        grabbed,
        this.#timeOfShift(from, grabbed, direction * KEY_PIXELS),
        period,
      );
      clock.cancel(this.#timer);
      this.#timer = clock.after(KEY_PAUSE_MS, () => this.#applyDraft());
    } else if (next !== undefined) this.#focusBar(Math.max(0, Math.min(next, this.#periods.length - 1)));
    else if (event.key === "Enter" || event.key === " ") this.#toggleMenu(index);
    else if (event.key === "Delete" || event.key === "Backspace") this.#branchWithChange(period, null);
    else if (event.key === "Escape" && (this.draft || this.menu)) {
      this.#cancelDrag();
      this.menu = false;
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Closes the menu on Escape, and keeps all keys pressed in it from the page's shortcuts. */
  readonly #menuKey = (event: KeyboardEvent) => {
    event.stopPropagation();
    if (event.key === "Escape") this.#closeMenu();
  };

  readonly #closeOnFocusOut = (event: FocusEvent) => {
    if (!(event.currentTarget as Element).contains(event.relatedTarget as Element | null)) this.menu = false;
  };

  #closeMenu() {
    this.menu = false;
    this.#focusBar(this.#focused);
  }

  #focusBar(index: number) {
    // The run may have taken a while to change. A menu that was opened meanwhile keeps the focus, without which it
    // would close.
    if (this.menu) return;
    this.focused = index;
    void this.updateComplete.then(() => {
      if (!this.menu) this.renderRoot.querySelectorAll<HTMLElement>(".fault")[index]?.focus();
    });
  }

  // ── Changing the run ───────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Whether the pointer last dragged a bar. The click that follows is then ignored; that of a finger may come much
   * later.
   */
  #wasDragged = false;
  /** Whether the run is being changed. The bar's draft is still shown, and must not be applied again. */
  #isChanging = false;

  /**
   * Sets `draft`, the preview of the bar `period`. It takes the times of `from`, and shifts the whole bar or only its
   * end by `by`, within the run. `from` differs from `period` when keys move a preview further. The run does not change
   * yet.
   */
  #previewMove(from: Period, grabbed: Grabbed, by: Micros, period = from) {
    const minDuration = (this.scale.end - this.scale.start) / 500;
    const { at, until } = from;
    const end = furthest(this.view);
    if (grabbed === "end") {
      if (period.repair === null) return;
      const to = Math.round(Math.max(at + minDuration, (until ?? end) + by));
      this.draft = { period, to: { at, until: to < end ? to : until === null ? null : end } };
      return;
    }
    // A fault that another one replaced ends where that one begins.
    const hasFixedEnd = period.until !== null && period.ended.length === 0;
    const latestStart = hasFixedEnd ? (until ?? end) - minDuration : end - (until === null ? 0 : until - at);
    const to = Math.round(Math.max(0, Math.min(latestStart, at + by)));
    this.draft = { period, to: { at: to, until: until === null || hasFixedEnd ? until : until + to - at } };
  }

  /** Changes the run, so that the fault happens where its bar was moved to. */
  #applyDraft() {
    clock.cancel(this.#timer);
    const { draft } = this;
    if (draft) this.#branchWithChange(draft.period, draft.to);
  }

  /**
   * Starts a branch in which a fault has the times `to`, or is removed if `to` is null. Then goes to the moment that
   * changed.
   */
  async #branchWithChange(period: Period, to: FaultTimes) {
    this.menu = false;
    this.#isChanging = true;
    const description = changeInWords(period, to);
    // The new end if only the end has moved, else the new start, or the old start of a removed fault.
    const moment = (to?.at === period.at ? to.until : to?.at) ?? period.at;
    try {
      // `moved` rewrites the saved run. `from` is the time of the first difference; later actions on single messages
      // are dropped.
      const {
        json,
        from,
        left: droppedActions,
      } = moved(await this.connection.savedRun(), period, to, furthest(this.view));
      await this.connection.branchAs(json, description);
      await this.connection.seek(moment);
      if (droppedActions > 0)
        this.connection.showNotice(
          `What you did to ${count(droppedActions, "message")} after ${seconds(from)} is left out: other messages are in flight now. ` +
            "The original run is kept as a branch.",
        );
      // The page announces this sentence to screen readers.
      send(this, "sb-told", `${description}. The run diverges from ${seconds(from)}, as a new branch`);
    } catch {
      // A notice has shown the error.
    }
    this.#isChanging = false;
    this.draft = null;
    await this.updateComplete;
    const at = to?.at;
    const movedIndex = this.#periods.findIndex((one) => one.at === at && one.text === period.text);
    this.#focusBar(Math.max(0, movedIndex));
  }
}

/** Says when a fault began and ended: `from 1.000 s to 2.000 s`, or `since 1.000 s` if it has not ended. */
const times = ({ at, until }: Pick<Period, "at" | "until">): string =>
  until === null ? `since ${seconds(at)}` : `from ${seconds(at)} to ${seconds(until)}`;

/** Describes moving a fault to the times `to`, or removing it if `to` is null, as a sentence without its full stop. */
function changeInWords({ text, at, until, ended }: Period, to: FaultTimes): string {
  if (!to) return `Without “${text}”`;
  const by = to.at - at;
  if (by !== 0) return `${text} ${span(Math.abs(by))} ${by < 0 ? "earlier" : "later"}, at ${seconds(to.at)}`;
  if (to.until === null || to.until === until) return `${text} as before`;
  return `${text} until ${seconds(to.until)}${ended.length === 0 ? "" : `, not ${seconds(until ?? 0)}`}`;
}

const widths = new Map<string, number>();

/** The width of a bar's text in pixels. */
function widthOf(text: string): number {
  const width = widths.get(text) ?? textWidth(text, `11px ${FONT}`);
  widths.set(text, width);
  return width;
}
