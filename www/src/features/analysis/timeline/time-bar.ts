// The controls of time: play, step, speed and jumps, with the verdict of the checks at the right. Each has a fixed
// width and never moves.

import { cut, seconds } from "@splitbrain/shared/format.js";
import type { Branch, Mark } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Connection } from "../../../engine/connection.js";
import { MarkIndex } from "../../../model/mark-index.js";
import { ALL, type Control } from "../../../model/parts.js";
import { FASTEST, speedLabel } from "../../../model/speed.js";
import type { View } from "../../../model/view.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import { timeBarStyle } from "./time-bar-style.js";
import { verdictOf } from "./verdict.js";

/** What the jump buttons can go to, with the kinds of mark that count. */
const GOALS = {
  event: [
    "election",
    "leader",
    "commit",
    "fault",
    "breach",
    "violation",
    "job",
    "duplicate",
    "install",
    "stale-snapshot",
    "retry",
    "lost-reply",
    "task-timeout",
    "worker-failed",
  ],
  election: ["election"],
  commit: ["commit"],
  fault: ["fault"],
  violation: ["violation"],
  achievement: ["achievement"],
} as const satisfies Record<string, readonly Mark["kind"][]>;
type Goal = keyof typeof GOALS;

const icon = (path: string) => html`<svg viewBox="0 0 12 12" aria-hidden="true"><path d=${path} /></svg>`;
const ICONS = {
  play: icon("M2 0.5 11.5 6 2 11.5z"),
  pause: icon("M1.5 1h3.2v10H1.5zM7.3 1h3.2v10H7.3z"),
  back: icon("M9 2 2.5 6 9 10z"),
  forward: icon("M3 2 9.5 6 3 10z"),
  previous: icon("M1 1.5h1.7v9H1zM11 1.5 3.5 6 11 10.5z"),
  next: icon("M9.3 1.5H11v9H9.3zM1 1.5 8.5 6 1 10.5z"),
  open: icon("M2.5 4.5h7L6 8.5z"),
};

const SPEEDS = Array.from({ length: FASTEST + 1 }, (_, n) => html`<option value=${n}>${speedLabel(n)}</option>`);

@customElement("sb-time-bar")
export class TimeBar extends Styled {
  static override styles = timeBarStyle;

  /** The connection changes without becoming another object, so this element is drawn whenever its parent is. */
  @property({ attribute: false, hasChanged: () => true }) connection!: Connection;
  @property({ attribute: false }) view: View | null = null;
  @property({ attribute: false }) controls: ReadonlySet<Control> = ALL.controls;
  /** What the timeline shows. */
  @property() lanes: "servers" | "clients" = "servers";
  /** Whether the slot `by-hand` takes the place of the playback controls. */
  @property({ attribute: false }) isByHand = false;
  /** Whether another button of the page is the primary one. */
  @property({ type: Boolean }) plain = false;
  @state() private goal: Goal = "event";

  #usesPointer = false;

  override render() {
    const { view, controls, isByHand } = this;
    return html`${isByHand ? html`<slot name="by-hand"></slot>` : this.#drawPlayback()}
      ${controls.has("timeline") || isByHand ? this.#drawBranches() : nothing}
      <slot></slot>
      ${controls.has("checks") && view ? this.#drawVerdict(view) : nothing}`;
  }

  #drawPlayback() {
    const { connection, view, controls } = this;
    const verb = connection.playing ? "Pause" : "Play";
    return html`<button class="play ${this.plain ? "" : "primary"}" title="${verb} (space)" ?disabled=${!view} @click=${() => connection.toggle()}>
        ${connection.playing ? ICONS.pause : ICONS.play}<span class="word">${verb}</span></button>
      ${controls.has("step") ? this.#drawSteps() : nothing} ${controls.has("speed") ? this.#drawSpeed() : nothing}
      ${controls.has("timeline") ? html`<span class="time">${seconds(view?.now ?? 0)}</span>${this.#drawJumps()}` : nothing}`;
  }

  /** The user may have changed a select since Lit last set it, so the element itself is compared. */
  protected override updated() {
    const { auto, speedLevel } = this.connection;
    const values = { speed: auto ? "auto" : speedLevel, branch: this.view?.frame.moment.branch };
    for (const [name, value] of Object.entries(values)) {
      const select = this.renderRoot.querySelector<HTMLSelectElement>(`.${name} select`);
      if (select && select.value !== String(value)) select.value = String(value);
    }
  }

  #drawSteps() {
    const { connection, view } = this;
    return html`<button class="step" aria-label="Step back" title="One step back (←)" ?disabled=${!view} @click=${() => void connection.stepBack()}>
        ${ICONS.back}<span class="word">Step</span></button>
      <button class="step" aria-label="Step" title="One step forward (→)" ?disabled=${!view} @click=${() => void connection.step()}>
        <span class="word">Step</span>${ICONS.forward}</button>`;
  }

  /** Draws a select under a face of its own, which also shows the speed that Auto has chosen. */
  #drawSpeed() {
    const { connection } = this;
    const label = speedLabel(connection.speedLevel);
    const choose = (event: Event) => {
      if (textOf(event) === "auto") connection.setAuto(true);
      else connection.setSpeed(Number(textOf(event)));
    };
    return html`<span class="speed choice" title="Speed relative to real time (, and .). Auto slows down when something happens (a)">
      <span class="face" aria-hidden="true">${connection.auto ? html`Auto <small>${label}</small>` : label}${ICONS.open}</span>
      ${this.#drawSelect("Speed", [html`<option value="auto">Auto</option>`, ...SPEEDS], choose)}</span>`;
  }

  #drawJumps() {
    const { view, connection, goal } = this;
    const button = (label: string, sign: unknown, direction: 1 | -1) => {
      const mark = view && MarkIndex.of(view.marks).nearest(GOALS[goal], view.frame.moment.step, direction);
      return html`<button aria-label=${label} title=${mark ? `${label}: ${mark.text}` : label} ?disabled=${!mark}
        @click=${() => mark && connection.goTo(mark.at, mark.step)}>${sign}</button>`;
    };
    const choose = (event: Event) => {
      this.goal = textOf(event) as Goal;
    };
    const options = Object.keys(GOALS).map((name) => html`<option value=${name}>${name}</option>`);
    return html`<span class="jumps" role="group" aria-label="Jump">${button(`Previous ${goal}`, ICONS.previous, -1)}
      <span class="choice" title="The kind of event to jump to"><span class="face" aria-hidden="true">${goal}${ICONS.open}</span>
        ${this.#drawSelect("Jump to", options, choose)}</span>
      ${button(`Next ${goal}`, ICONS.next, 1)}</span>`;
  }

  #drawBranches() {
    const branches = this.view?.branches ?? [];
    if (branches.length < 2) return nothing;
    const options = branches.map((branch) => html`<option value=${branch.id}>${this.#nameOf(branch)}</option>`);
    const position = branches.findIndex(({ current }) => current) + 1;
    return html`<span class="branch choice" title="An action in the past starts a new branch; the others are kept">
      <span class="face" aria-hidden="true"><span><span class="word">Branch </span>${position}/${branches.length}</span>${ICONS.open}</span>
      ${this.#drawSelect("Branch", options, (event) => void this.connection.switchBranch(Number(textOf(event))))}</span>`;
  }

  /** Names a branch by the action with which it began and, by hand, by the result of its last move. */
  #nameOf({ id, label }: Branch): string {
    const result = this.connection.resultOfBranch(id)?.replace(/\.$/, "") ?? "";
    const beginning = cut(label || `branch ${id}`, 60);
    return label.includes(result) ? beginning : `${beginning} … ${cut(result, 80)}`;
  }

  /** After a choice with the mouse the page gets the focus back, so that Space plays or pauses. */
  #drawSelect(label: string, options: readonly unknown[], choose: (event: Event) => void) {
    const noteDevice = (event: Event) => {
      this.#usesPointer = event.type === "pointerdown";
    };
    const onChange = (event: Event) => {
      choose(event);
      if (this.#usesPointer) ((this.getRootNode() as ShadowRoot).host as HTMLElement).focus({ preventScroll: true });
    };
    return html`<select aria-label=${label} @change=${onChange} @pointerdown=${noteDevice} @keydown=${noteDevice}>${options}</select>`;
  }

  #drawVerdict(view: View) {
    const { text, brief, tally, isBroken, isUndecided, violation } = verdictOf(view, this.lanes);
    const open = () => {
      if (violation) this.connection.goTo(violation.at, violation.step);
      send(this, "sb-tab", "checks");
    };
    // A tick would pass for a verdict on the job's program, of which these checks say nothing.
    const ofSuccess = view.frame.job?.code ? ["soft", "≡"] : ["good", "✓"];
    const [className, sign] = isUndecided ? ["warn", "?"] : ofSuccess;
    return html`<button class="verdict ${isBroken ? "broken" : className}"
      title="${tally}. ${isBroken ? "Go to the violation" : "Show the checks"}" @click=${open}>
      <span aria-hidden="true">${isBroken ? "✕" : sign}</span><span class="words">${text}</span><span class="brief" aria-hidden="true">${brief}</span>
      <span class="hidden-text">${tally}</span></button>`;
  }
}
