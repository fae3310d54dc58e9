// The steps and rounds of a program, above the data flow of one of them. Each round has a bar for a counter, and choosing it goes to its end.

import { titleOf } from "@splitbrain/shared/jobs/chain.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { Micros } from "splitbrain";
import type { Chain, ChainJob } from "../../../model/job.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";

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
  #furthest: { readonly key: string; readonly at: Micros; readonly chain: Chain; readonly isDone: boolean } | null =
    null;
  #revealed = "";

  override render() {
    const { opened, frame, flow, now } = this.view;
    if (!flow?.job?.chain) return nothing;
    const key = `${opened} ${frame.moment.branch} ${flow.job.chain.jobs[0]?.submittedAt}`;
    if (this.#furthest?.key !== key || (now >= this.#furthest.at && !this.#furthest.isDone))
      this.#furthest = { key, at: now, chain: flow.job.chain, isDone: flow.job.doneAt !== null };
    const { chain, at, isDone } = this.#furthest;
    const names = [...new Set(chain.jobs.flatMap(({ counters }) => counters?.map(({ name }) => name) ?? []))];
    const counter = names.includes(this.chosenCounter) ? this.chosenCounter : names[0];
    const valueIn = ({ counters }: ChainJob) => counters?.find(({ name }) => name === counter)?.value ?? 0;
    const most = Math.max(1, ...chain.jobs.map(valueIn));
    const drawJob = (job: ChainJob, i: number) => {
      const next = chain.jobs[i + 1];
      const value = counter !== undefined && job.counters ? valueIn(job) : null;
      const height = 1 + (25 * (value ?? 0)) / most;
      return html`${i > 0 && job.round === 0 ? ARROW : nothing}<label class="job">
        <input type="radio" name="job" .checked=${live(job.id === flow.job?.id)} @change=${() => this.#goTo(next ? next.submittedAt - 1 : at)} />
        ${value === null ? nothing : html`<svg viewBox="0 0 12 26" aria-hidden="true"><rect y=${26 - height} width="12" height=${height}></rect></svg>`}
        <span>${titleOf(job, chain)}${value === null ? nothing : html`<span class="hidden-text">, ${counter} </span><b>${value.toLocaleString("en")}</b>`}</span></label>`;
    };
    return html`${chain.steps.length > 1 ? html`<span class="soft">Steps</span>` : nothing}<div class="jobs" role="radiogroup" aria-label="Steps and rounds">${chain.jobs.map(drawJob)}${isDone ? nothing : drawAhead(chain)}</div>
      ${this.#drawCounter(names, counter)}`;
  }

  #drawCounter(names: readonly string[], shown: string | undefined) {
    if (names.length < 2)
      return shown === undefined ? nothing : html`<span class="counter soft">counter <b>${shown}</b></span>`;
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

  /** `scrollIntoView` would also scroll an author's page. */
  protected override updated() {
    const { id = 0, phase } = this.view.flow?.job ?? {};
    const label = this.renderRoot.querySelector<HTMLElement>(".job:has(:checked)");
    const shown = `${id} ${phase}`;
    if (shown === this.#revealed || !label?.parentElement) return;
    this.#revealed = shown;
    label.parentElement.scrollLeft = label.offsetLeft - (label.parentElement.clientWidth - label.offsetWidth) / 2;
  }
}

const ARROW = html`<span class="soft" aria-hidden="true">→</span>`;

function drawAhead({ steps, jobs }: Chain) {
  const { step = 0, round = 0 } = jobs.at(-1) ?? {};
  const { rounds = 1 } = steps[step] ?? {};
  const rest = rounds === null ? "repeat until done" : rounds > round + 1 && `${rounds - round - 1} more`;
  return html`${rest ? html`<span class="job ahead">${rest}</span>` : nothing}
    ${steps.slice(step + 1).map(({ name }) => html`${ARROW}<span class="job ahead">${name}</span>`)}`;
}
