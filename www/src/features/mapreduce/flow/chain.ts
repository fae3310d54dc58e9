// The steps and rounds of a program, above the data flow of one of them. Each round has a bar for a counter, and
// choosing it goes to its end.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { titleOf } from "@splitbrain/shared/jobs/chain.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { Chain, ChainJob } from "../../../model/job.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";

/** A chain of jobs as it was at the time `at`. */
interface SeenChain {
  /** Identifies the run, the branch and the first job. */
  readonly key: string;
  readonly at: Micros;
  readonly chain: Chain;
  readonly isDone: boolean;
}

/** The counter whose values are drawn as bars. */
interface Plot {
  /** The counter's name; undefined if the program has no counters. */
  readonly counter: string | undefined;
  readonly highest: number;
}

@customElement("sb-job-chain")
export class JobChain extends Panel {
  static override styles = css`
    :host {
      display: flex;
      flex: none;
      align-items: center;
      gap: 8px;
      padding-bottom: 4px;
      font-size: 12px;
      white-space: nowrap;
    }
    .jobs {
      position: relative;
      display: flex;
      align-items: center;
      border-radius: 6px;
      background: color-mix(in oklab, var(--accent), transparent 94%);
      overflow-x: auto;
      scrollbar-width: thin;
    }
    .job {
      position: relative;
      display: flex;
      flex: none;
      align-items: center;
      gap: 4px;
      height: max(34px, var(--touch));
      padding: 0 8px;
      border-radius: 6px;
      line-height: 14px;
    }
    .job:has(:checked) {
      background: var(--card);
      box-shadow: inset 0 0 0 2px var(--accent);
    }
    .job:has(:focus-visible) {
      outline: 3px solid var(--accent);
      outline-offset: -3px;
    }
    .ahead {
      font-style: italic;
    }
    /* The whole plot fits on a phone. */
    @media (max-width: 620px) {
      .job {
        padding: 0 6px;
      }
      .job:not(:has(:checked)) svg + span {
        position: absolute;
        width: 0;
        overflow: hidden;
      }
    }
    .job input {
      position: absolute;
      inset: 0;
      width: 100%;
      height: 100%;
      margin: 0;
      opacity: 0;
      cursor: pointer;
    }
    svg {
      flex: none;
      width: 12px;
      height: 26px;
      fill: var(--accent);
    }
    b {
      display: block;
      color: var(--accent);
    }
    .counter {
      flex: none;
      max-width: 25%;
      overflow: hidden;
      line-height: 14px;
    }
  `;

  @state() private chosenCounter = "";
  /** The chain at the latest moment that was seen, so that a rewind keeps the later rounds. */
  #furthest: SeenChain | null = null;
  /** The job and its phase for which the list was last scrolled. */
  #revealed = "";

  override render() {
    const seen = this.#updateFurthest();
    if (!seen) return nothing;
    const { chain, isDone } = seen;

    const counters = chain.jobs.flatMap((job) => job.counters ?? []);
    const names = [...new Set(counters.map(({ name }) => name))];
    const counter = names.includes(this.chosenCounter) ? this.chosenCounter : names[0];
    const highest = Math.max(1, ...chain.jobs.map((job) => valueIn(job, counter) ?? 0));

    const heading = chain.steps.length > 1 ? html`<span class="soft">Steps</span>` : nothing;
    const jobs = chain.jobs.map((job, index) => this.#drawJob(job, index, seen, { counter, highest }));
    const ahead = isDone ? nothing : drawAhead(chain);
    return html`${heading}<div class="jobs" role="radiogroup" aria-label="Steps and rounds">${jobs}${ahead}</div>
      ${this.#drawCounter(names, counter)}`;
  }

  /**
   * Remembers the chain in view, unless a later moment of it was seen. Returns the chain to draw; null if the job is in
   * none.
   */
  #updateFurthest(): SeenChain | null {
    const { opened, frame, flow, now } = this.view;
    if (!flow?.job?.chain) return null;
    const { chain, doneAt } = flow.job;

    const key = `${opened} ${frame.moment.branch} ${chain.jobs[0]?.submittedAt}`;
    const known = this.#furthest;
    if (known?.key !== key || (now >= known.at && !known.isDone))
      this.#furthest = { key, at: now, chain, isDone: doneAt !== null };
    return this.#furthest;
  }

  #drawJob(job: ChainJob, index: number, { chain, at }: SeenChain, { counter, highest }: Plot) {
    const beginsLaterStep = index > 0 && job.round === 0;
    const isShown = job.id === this.view.flow?.job?.id;
    const next = chain.jobs[index + 1];
    const end = next ? next.submittedAt - 1 : at;

    const value = valueIn(job, counter);
    const bar = value === null ? nothing : drawBar(value, highest);
    const figure =
      value === null
        ? nothing
        : html`<span class="hidden-text">, ${counter} </span><b>${value.toLocaleString("en")}</b>`;

    return html`${beginsLaterStep ? ARROW : nothing}<label class="job">
        <input type="radio" name="job" .checked=${live(isShown)} @change=${() => this.#goTo(end)} />
        ${bar}
        <span>${titleOf(job, chain)}${figure}</span></label>`;
  }

  /** Draws the name of the plotted counter, or a menu if there are several. */
  #drawCounter(names: readonly string[], shown: string | undefined) {
    if (shown === undefined) return nothing;
    if (names.length === 1) return html`<span class="counter soft">counter <b>${shown}</b></span>`;

    const choose = (event: Event) => {
      this.chosenCounter = textOf(event);
    };
    return html`<select class="counter" aria-label="Counter to plot" @change=${choose}>
      ${names.map((name) => html`<option .value=${name} .selected=${name === shown}>${name}</option>`)}</select>`;
  }

  #goTo(at: Micros) {
    this.connection.pause();
    void this.connection.seek(at);
  }

  /** Scrolls the job in view to the middle of the list. `scrollIntoView` would also scroll an author's page. */
  protected override updated() {
    const { id = 0, phase } = this.view.flow?.job ?? {};
    const shown = `${id} ${phase}`;
    const label = this.renderRoot.querySelector<HTMLElement>(".job:has(:checked)");
    const list = label?.parentElement;
    if (shown === this.#revealed || !list) return;

    this.#revealed = shown;
    list.scrollLeft = label.offsetLeft - (list.clientWidth - label.offsetWidth) / 2;
  }
}

const ARROW = html`<span class="soft" aria-hidden="true">→</span>`;

/** Returns the value of a counter in a job; null if no counter is plotted, or the job has no counters yet. */
function valueIn({ counters }: ChainJob, counter: string | undefined): number | null {
  if (counter === undefined || !counters) return null;
  return counters.find(({ name }) => name === counter)?.value ?? 0;
}

function drawBar(value: number, highest: number) {
  const height = 1 + (25 * value) / highest;
  return html`<svg viewBox="0 0 12 26" aria-hidden="true"><rect y=${26 - height} width="12" height=${height}></rect></svg>`;
}

/** Draws what is still to come: the other rounds of the last job's step, and the later steps. */
function drawAhead({ steps, jobs }: Chain) {
  const { step = 0, round = 0 } = jobs.at(-1) ?? {};
  const { rounds = 1 } = steps[step] ?? {};
  const rest = roundsAfter(round, rounds);
  return html`${rest ? html`<span class="job ahead">${rest}</span>` : nothing}
    ${steps.slice(step + 1).map(({ name }) => html`${ARROW}<span class="job ahead">${name}</span>`)}`;
}

/**
 * Says how many rounds follow `round`; empty if none does. `rounds` is null for a step that repeats until it is done.
 */
function roundsAfter(round: number, rounds: number | null): string {
  if (rounds === null) return "repeat until done";
  const left = rounds - round - 1;
  return left > 0 ? `${left} more` : "";
}
