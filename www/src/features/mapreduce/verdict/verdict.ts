// The verdict on a finished job: how it compares with the sequential run and the expected output, and what its trial has
// found. Details open in dialogs, because the verdict also stands where there is no data flow.

import { count } from "@splitbrain/shared/format.js";
import { type Comparison, describeComparison, describeDifference } from "@splitbrain/shared/jobs/expected.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { css, html, nothing } from "lit";
import { customElement, property, query } from "lit/decorators.js";
import type { Finding, LeftOut, Trial } from "../../../model/job.js";
import { Panel } from "../../../ui/panel.js";
import { programOfJob } from "../job-program.js";
import { positionText, quoteOf } from "../problem.js";
import { Answer } from "../records/answer.js";
import { JobStateController } from "../state.js";
import { compareWithExpected, expectedTextOf, isChallenge } from "./comparison.js";
import type { ExpectedDialog } from "./expected.js";
import "./expected.js";
import type { FindingDialog } from "./finding.js";
import "./finding.js";
import { isVerdictDue } from "./due.js";
import { describeSettings } from "./settings.js";
import { hasSkipped, verdictSummaryOf } from "./summary.js";
import { type TrialState, trialsOf } from "./trial.js";

const SEQUENTIAL_RUN =
  "The sequential run is the same program on the same input in one process, without tasks and faults";

@customElement("sb-job-verdict")
export class JobVerdict extends Panel {
  static override styles = css`
    :host {
      font-size: 12px;
      line-height: 16px;
      overflow-wrap: anywhere;
    }
    p {
      margin: 0 0 2px;
    }
    .summary-line.warn {
      font-weight: 600;
    }
    blockquote {
      margin: 2px 0 4px;
      padding-left: 8px;
      border-left: 2px solid var(--warn);
    }
    samp {
      font: 12px var(--mono);
    }
    progress {
      display: block;
      height: 3px;
      margin: 4px 0;
    }
    button.warning {
      justify-content: space-between;
      width: 100%;
      min-height: max(26px, var(--touch));
      margin: 2px 0;
      padding: 4px 8px;
      border-color: var(--warn);
      font-size: 12px;
      text-align: left;
      white-space: normal;
    }
    summary,
    button.link {
      padding: 0;
      font-size: 12px;
      line-height: max(24px, var(--touch));
    }
    :is(summary, button.link, button.warning):focus-visible {
      outline: 2px solid var(--accent);
      outline-offset: -2px;
    }
    /* A row of its own, as high as a finger, would take too much from the picture. */
    @media (max-width: 820px) {
      .more {
        display: flex;
        align-items: start;
        justify-content: space-between;
        gap: 8px;
      }
      .more > button.link {
        flex: 0 0 min-content;
        min-height: var(--touch);
        line-height: inherit;
        padding-inline: 2px;
        overflow-wrap: normal;
      }
    }
  `;

  /** Whether only the first line is shown, because the whole verdict stands elsewhere. */
  @property({ type: Boolean }) brief = false;
  @query("sb-job-finding") private findingDialog!: FindingDialog;
  @query("sb-job-expected") private expectedDialog!: ExpectedDialog;

  readonly #job = new JobStateController(this);
  readonly #leftOut = new Answer<LeftOut>(this);
  /** The comparison with one expected text. Another text gets a new answer. */
  #compared: { readonly text: string; readonly answer: Answer<Comparison> } | null = null;

  protected override willUpdate() {
    if (!this.isConnected || !isVerdictDue(this.connection, this.view)) return;
    const { connection, view } = this;
    const slice = trialsOf(connection).advance(view);
    void slice?.then(() => this.requestUpdate());

    const job = view.flow?.job;
    const askLeftOut = async () => (await connection.jobs.problems())?.leftOut ?? null;
    if (job && hasSkipped(job)) this.#leftOut.update(null, null, askLeftOut);

    const { draft } = this.#job.state;
    const text = expectedTextOf(draft);
    if (text !== this.#compared?.text) this.#compared = text === null ? null : { text, answer: new Answer(this) };
    this.#compared?.answer.update(null, null, () => compareWithExpected(connection, draft));
  }

  override render() {
    if (!isVerdictDue(this.connection, this.view)) return nothing;
    const { connection, view } = this;
    const state = trialsOf(connection).stateIn(view);
    const comparison = this.#compared?.answer.value ?? null;
    // A challenge takes its records in any order.
    const isInOrder = !comparison?.misplaced || isChallenge(this.#job.state.draft);
    const isAsExpected = this.#compared === null || (comparison?.matches === true && isInOrder);
    const job = view.flow?.job ?? null;
    const leftOut = job && hasSkipped(job) ? this.#leftOut.value : null;
    const { className, text } = verdictSummaryOf(job, state, isAsExpected, leftOut);
    const summary = html`<p class="summary-line ${className}" role="status" title=${className === "warn" ? nothing : SEQUENTIAL_RUN}>${text}</p>`;
    if (this.brief) return summary;

    const trial = state.kind === "done" ? state.trial : null;
    const settings = view.flow && describeSettings(this.#job.state, view.flow);
    return html`${summary} ${leftOut ? this.#drawFirstLeftOut(leftOut) : nothing} ${this.#drawTrial(state)}
      ${settings ? html`<p role="note">${settings}</p>` : nothing}
      ${comparison ? this.#drawComparison(comparison, className === "good") : nothing}
      <div class="more" part="remarks">
        <div>${trial?.varied ? html`<p class="soft">${trial.varied}</p>` : nothing}${trial ? drawNotes(trial) : nothing}</div>
        ${this.#drawExpectedButton()}
      </div>
      <sb-job-finding></sb-job-finding>
      <sb-job-expected .connection=${connection} .comparison=${comparison}></sb-job-expected>`;
  }

  #drawFirstLeftOut({ records, keys, first }: LeftOut) {
    if (!first?.record) return nothing;
    const { where, text } = quoteOf(first.record);
    const position = positionText(first, programOfJob(this.view.frame.job));
    return html`<blockquote>
      <p><span class="soft">${records + keys > 1 ? "The first of them. " : ""}${where}:</span> <samp>${text}</samp></p>
      <p>The program failed${position}${first.message}</p></blockquote>`;
  }

  #drawTrial(state: TrialState) {
    switch (state.kind) {
      case "none":
        return nothing;
      case "running":
        return html`<progress aria-label="Checking the program" .value=${state.fraction}></progress>`;
      case "stopped":
        return html`<button class="link" title="Check what a cluster could change" @click=${this.#resume}>Check again</button>`;
      case "done":
        return [
          state.trial.advice?.map((text) => html`<p class="warn" role="note">${text}</p>`),
          state.trial.findings.map((finding) => this.#drawFinding(finding)),
        ];
    }
  }

  readonly #resume = () => {
    trialsOf(this.connection).resume(this.view);
    void this.connection.refresh();
  };

  #drawFinding(finding: Finding) {
    // A warning has no results that a dialog could show.
    if (finding.kind === "warning") return html`<p class="warn">${finding.text}</p>`;
    return html`<button class="warning" aria-haspopup="dialog" title="Show the details and the remedy"
      @click=${() => this.findingDialog.showFinding(finding)}>${finding.title}<span aria-hidden="true">›</span></button>`;
  }

  #drawComparison(comparison: Comparison, hasTick: boolean) {
    const [difference] = comparison.first;
    const isOfChallenge = isChallenge(this.#job.state.draft);
    if (difference) {
      const lead = isOfChallenge ? "Not solved yet." : "✕ Not the expected output.";
      return html`<p class="warn" role="status"><b>${lead}</b> ${describeDifference(difference)}</p>`;
    }
    const words = isOfChallenge ? html`<b>Solved.</b> Every record is right.` : describeComparison(comparison);
    return html`<p class=${hasTick ? "good" : ""} role="status">${hasTick ? "✓ " : ""}${words}</p>`;
  }

  #drawExpectedButton() {
    const { draft } = this.#job.state;
    // No assignment is about one of the page's examples on one of its samples.
    const isOwnWork = !exampleNamed(draft.program) || draft.input === "own" || draft.expected !== null;
    if (!isOwnWork || isChallenge(draft)) return nothing;
    return html`<button class="link" aria-haspopup="dialog" title="Compare with the output that your assignment expects"
      @click=${() => this.expectedDialog.show()}>Expected output…</button>`;
  }
}

/** The notes are unfolded if the first line of the verdict comes from one of them. */
function drawNotes({ notes, findings, textsMatter }: Trial) {
  if (notes.length === 0) return nothing;
  return html`<details ?open=${textsMatter && findings.length === 0}><summary class="soft">${count(notes.length, "note")} on your program</summary>
    ${notes.map((note) => html`<p role="note">${note}</p>`)}</details>`;
}
