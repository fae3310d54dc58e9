// The tools of the place Go labs. Below the user's program, it runs MIT's tests and compares their figures with the
// handout's. Each test opens as a run.

import { labsOf, yearsAround } from "@splitbrain/shared/course-years.js";
import { bytes, count, inWords, list, sentence } from "@splitbrain/shared/format.js";
import type { Figures, LabOutcome, LabTest } from "@splitbrain/shared/internal/extras.js";
import { css, html, noChange, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { guest } from "../../../engine/guest.js";
import { isChecked } from "../../../ui/dom/dom.js";
import { statusOf } from "../../../ui/search-panel.js";
import { controls } from "../../../ui/style/controls.js";
import { isSelected, mit, type Selection, shortTitle, summaryOf } from "./course-tests.js";
import "./guest.js";
import { Panel } from "../../../ui/panel.js";
import { courseYear, drawYearChoice } from "./year-choice.js";

/** What the labs are about, by the engine's names. */
const PARTS: Readonly<Record<string, string>> = {
  "1": "MapReduce",
  "2": "Key/value server and lock",
  "2A": "Raft: leader election",
  "2B": "Raft: the log",
  "2C": "Raft: persistence",
  "2D": "Raft: log compaction",
  "3A": "Key/value service",
  "3B": "Key/value service with snapshots",
  "4A": "Replicated state machine",
  "4B": "Key/value service",
  "4C": "Key/value service with snapshots",
  "5A": "Sharded service: moving shards",
  "5B": "Sharded service: a failed controller",
  "5C": "Sharded service: concurrent controllers",
};

const lastColumnHeading = (suite: string) => (suite === "1" ? "tasks" : /^2[A-D]$/.test(suite) ? "commits" : "ops");

const selection = (): Selection => mit.selection ?? { year: courseYear() };
const selectedTests = (): LabTest[] => mit.tests.filter((test) => isSelected(test, selection()));

@customElement("sb-labs")
export class MitPanel extends Panel {
  static override styles = [
    controls,
    css`
      .labs {
        margin: 8px 0;
        gap: 4px;
      }
      .labs button {
        padding-inline: 8px;
      }
      sb-guest + section {
        border-top: 1px solid var(--line);
      }
      .row + label,
      h2 + label,
      .going {
        margin-top: 8px;
      }
      input[type="number"] {
        width: 110px;
      }
      h2 {
        font-size: 14px;
        color: var(--ink);
      }
      section {
        outline: none;
      }
      h2 span {
        font-weight: 400;
      }
      td,
      th {
        vertical-align: middle;
        padding: 4px 6px 4px 0;
      }
      tbody tr + tr > * {
        border-top: 1px solid var(--line);
      }
      tbody th {
        color: var(--ink);
        text-wrap: pretty;
      }
      .number span {
        display: block;
        color: var(--soft);
        font-size: 11px;
      }
      tr[aria-current] {
        background: var(--recessed);
      }
      .sign {
        width: 20px;
        font-weight: 700;
      }
      .why {
        color: var(--broken);
        font-size: 12px;
        font-weight: 400;
        display: block;
      }
      .why.unlucky {
        color: var(--warn);
      }
      @container (max-width: 820px) {
        /* The name of a test stands above its figures, since there is no room beside them. */
        tr {
          display: grid;
          grid-template-columns: 20px repeat(4, minmax(0, 1fr)) 56px;
          align-items: center;
        }
        tbody tr + tr {
          border-top: 1px solid var(--line);
        }
        tbody tr + tr > * {
          border-top: 0;
        }
        thead th:nth-child(2) {
          display: none;
        }
        tbody th {
          grid-area: 1 / 2 / 2 / 6;
        }
        tbody .sign {
          grid-area: 1 / 1 / 3 / 2;
        }
        tbody .number {
          grid-row: 2;
        }
        tbody td:last-child {
          grid-area: 1 / 6 / 3 / 7;
        }
      }
    `,
  ];

  /** The `opened` of the run that was shown when the visitor asked for the tests. That run is not what they came for. */
  #runBeforeTests: number | null = null;

  constructor() {
    super();
    mit.redraws(this);
  }

  override connectedCallback() {
    super.connectedCallback();
    void mit.list();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#runBeforeTests = null;
    this.toggleAttribute("listing", false);
  }

  /** Brings a new selection into view. That has to wait for the list, which a first visit downloads. */
  protected override updated() {
    mit.leaveOut(this.#rulesOff);
    if (mit.isSelectionNew) this.#runBeforeTests = this.view.opened;
    this.toggleAttribute("listing", this.#runBeforeTests === this.view.opened);
    if (!mit.isSelectionNew || mit.tests.length === 0) return;
    mit.isSelectionNew = false;
    const marked = this.renderRoot.querySelector("tr[aria-current]");
    if (marked) return marked.scrollIntoView({ block: "center" });

    this.#goTo("built-in");
    this.#run(selectedTests());
  }

  override render() {
    return html`<sb-guest .connection=${this.connection} @year-chosen=${this.#onYearChosen}
      @built-in=${() => mit.show({ year: courseYear() })}></sb-guest>${this.#drawBuiltInTests()}`;
  }

  /** Draws MIT's tests for the built-in systems: the choice of year and seed, then a table for each lab. */
  #drawBuiltInTests() {
    const { tests, isRunning, problem, outcomes } = mit;
    if (problem)
      return html`<section><div class="empty"><p role="alert">${problem}</p>
        <p><button title="Download the tests again" @click=${this.#retryFetch}>Try again</button></p></div></section>`;
    if (tests.length === 0) return html`<section><p class="soft" role="status">Loading the tests…</p></section>`;
    const { year, lab: onlyLab } = selection();
    const shown = selectedTests();
    const suites = labsOf(yearsAround(year)).filter(({ suite }) => shown.some((test) => test.suite === suite));
    const done = shown.flatMap((test) => outcomes.get(test.name) ?? []);
    const summary = summaryOf(shown.length, done);
    return html`<section id="built-in" tabindex="-1">
        <h2>The course's tests${onlyLab ? ` of lab ${onlyLab}` : ""}, on Splitbrain's own systems</h2>
        ${guest.program ? nothing : drawYearChoice(this.#onYearChosen, { shown: year })}
        <nav class="row labs" aria-label="Labs"><span>Lab</span>${suites.map(
          ({ suite, lab }) =>
            html`<button title=${PARTS[suite] ?? ""} aria-label="Lab ${lab}, ${PARTS[suite]}" @click=${() => this.#goTo(`lab-${suite}`)}>${lab}</button>`,
        )}${onlyLab ? html`<button title="List the tests of all labs of ${year}" @click=${() => this.#listAllLabs(year)}>All labs</button>` : nothing}</nav>
        <p class="soft">${count(shown.length, "test")} of ${year}, with the names that the course prints.
          They run in virtual time, and the page checks all properties after every step.
          ${shown.some((test) => test.handout) ? "The handout's figures are shown below ours." : nothing}</p>
        <div class="row">
          <label class="row">Seed <input type="number" min="0" max=${Number.MAX_SAFE_INTEGER} step="1" required
            aria-label="Seed of the tests" .value=${mit.seed === null ? noChange : String(mit.seed)} ?disabled=${isRunning}
            @change=${(event: Event) => this.#setSeed(event.target as HTMLInputElement)} /></label>
          <button class="primary" ?disabled=${isRunning} title="Run every test on this seed" @click=${() => this.#run(shown)}>Run all</button>
          ${
            done.length > 0 && !isRunning
              ? html`<span role="status" class=${summary.tone}>${summary.words}</span>`
              : nothing
          }
        </div>
        ${mit.seed === null ? html`<p role="alert" class="broken">The tests need a seed: a whole number from 0 up.</p>` : nothing}
        ${this.#drawRulesOffCheckbox()}
        ${statusOf(mit, { label: "Running the tests", bar: "Tests run", cancel: "Stop here; what has run keeps its result" })}
      </section>
      ${suites.map(({ suite, lab }) =>
        this.#suite(
          suite,
          lab,
          shown.filter((test) => test.suite === suite),
        ),
      )}`;
  }

  #drawRulesOffCheckbox() {
    const off = this.view.frame.rulesOff;
    if (off.length === 0) return nothing;
    return html`<label class="row"><input type="checkbox" .checked=${mit.usesRulesOff} ?disabled=${mit.isRunning} @change=${(
      event: Event,
    ) => {
      mit.usesRulesOff = isChecked(event);
      mit.forget();
    }} /><span class="warn">without the ${nameRules(off)}, as in the run shown</span></label>`;
  }

  /**
   * If any of these tests failed with a rule switched off, draws a note and a button that reruns them with all rules.
   */
  #drawRerunWithAllRules(tests: readonly LabTest[]) {
    const off = this.view.frame.rulesOff;
    const failed = tests.some(({ name }) => mit.outcomes.get(name)?.report.verdict.kind === "failed");
    if (!failed || !mit.usesRulesOff || off.length === 0) return nothing;
    return html`<p class="warn">These ran without the ${nameRules(off)}, as in the run shown.
      <button ?disabled=${mit.isRunning} title="The real protocol. The run shown stays as it is"
        @click=${() => void mit.runWithAllRules(tests)}>Run them with all rules on</button></p>`;
  }

  /**
   * Draws the table of one lab's tests. `suite` is the lab's name in the engine, and `lab` its number in the chosen
   * year.
   */
  #suite(suite: string, lab: string, tests: readonly LabTest[]) {
    return html`<section id="lab-${suite}" tabindex="-1" aria-label="Lab ${lab}">
      <div class="row"><h2>${lab} <span class="soft">${PARTS[suite]}</span></h2>
        <button ?disabled=${mit.isRunning} title="Run the tests of ${lab} on this seed" @click=${() => this.#run(tests)}>Run ${lab}</button></div>
      ${this.#drawRerunWithAllRules(tests)}
      <table class="small" aria-label="Tests of ${lab}">
        <thead><tr>
          <th><span class="hidden-text">Verdict</span></th><th scope="col">test</th>
          <th scope="col" class="number">seconds</th><th scope="col" class="number">RPCs</th>
          <th scope="col" class="number">bytes</th><th scope="col" class="number">${lastColumnHeading(suite)}</th>
          <th><span class="hidden-text">Run or open</span></th>
        </tr></thead>
        <tbody>${tests.map((test) => this.#test(test))}</tbody>
      </table></section>`;
  }

  /** Draws a test's row: its verdict, our figures above those of MIT's handout, and the button Run or Open. */
  #test(test: LabTest) {
    const outcome = mit.outcomes.get(test.name);
    const figures = outcome?.report.figures;
    /**
     * Draws one cell: the figure that `read` takes from our run, above the same figure of the handout if it has one.
     */
    const figure = (read: (one: Figures) => string | null) => {
      const handoutFigure = test.handout && read(test.handout);
      return html`<td class="number">${figures ? read(figures) : html`<span>–</span>`}${
        handoutFigure === null ? nothing : html`<span title="The handout's figure">${handoutFigure}</span>`
      }</td>`;
    };
    return html`<tr aria-current=${test.name === mit.selection?.marked ? "true" : nothing}>
      <td class="sign">${outcome ? drawVerdictSign(outcome) : nothing}</td>
      <th scope="row">${shortTitle(test.name)}${outcome ? drawFailureReason(outcome) : nothing}</th>
      ${figure((one) => (one.took / 1e6).toFixed(1))}
      ${figure((one) => String(one.rpcs))}
      ${figure((one) => (one.bytes === null ? null : bytes(one.bytes)))}
      ${figure((one) => String(one.commits))}
      <td>${
        outcome
          ? html`<button title="Open this run at the moment that the test is about"
            @click=${() => void this.#open(outcome)}>Open<span class="hidden-text"> ${shortTitle(test.name)}</span></button>`
          : html`<button ?disabled=${mit.isRunning} title="Run this test on this seed"
            @click=${() => this.#run([test])}>Run<span class="hidden-text"> ${shortTitle(test.name)}</span></button>`
      }</td></tr>`;
  }

  #goTo(id: string) {
    const section = this.renderRoot.querySelector<HTMLElement>(`#${id}`);
    section?.scrollIntoView();
    section?.focus({ preventScroll: true });
  }

  readonly #onYearChosen = () => {
    mit.selection = null;
    mit.redraw();
  };

  #listAllLabs(year: number) {
    mit.selection = { year };
    mit.redraw();
    // The button that had the focus is gone.
    this.#goTo("built-in");
  }

  /** Takes the seed from an input field, and clears all results. */
  #setSeed(field: HTMLInputElement) {
    mit.seed = field.checkValidity() ? Number(field.value) : null;
    mit.forget();
  }

  #retryFetch() {
    mit.problem = null;
    mit.cancel();
    void mit.list();
  }

  /** The rules without which the tests are to run. */
  get #rulesOff(): readonly string[] {
    return mit.usesRulesOff ? this.view.frame.rulesOff : [];
  }

  #run(tests: readonly LabTest[]) {
    if (mit.seed === null) this.renderRoot.querySelector<HTMLElement>("input[type=number]")?.focus();
    mit.leaveOut(this.#rulesOff);
    void mit.run(tests);
  }

  async #open({ report, script }: LabOutcome) {
    await this.connection.openFound(script);
    if (this.connection.notice === null)
      this.connection.showNotice(
        `${shortTitle(report.name)}, seed ${report.seed}, at the moment that the test is about. ` +
          "It is a run like any other: play on, or go back to its beginning.",
      );
  }
}

/** Names rules for a sentence: `rule “entries persisted”`, `rules “entries persisted” and “majority to win”`. */
const nameRules = (rules: readonly string[]) =>
  `${rules.length === 1 ? "rule" : "rules"} ${list(rules.map((rule) => `“${inWords(rule).toLowerCase()}”`))}`;

/** Draws the symbol of a test's verdict. “Unlucky” is a failure that a correct Raft can have too. */
function drawVerdictSign({ report }: LabOutcome) {
  switch (report.verdict.kind) {
    case "passed":
      return html`<span class="good" role="img" aria-label="passed">✓</span>`;
    case "unlucky":
      return html`<span class="warn" role="img" aria-label="unlucky">~</span>`;
    case "failed":
      return html`<span class="broken" role="img" aria-label="failed">✕</span>`;
  }
}

function drawFailureReason({ report: { verdict } }: LabOutcome) {
  if (verdict.kind === "passed") return nothing;
  return html`<span class="why ${verdict.kind}">${sentence(verdict.failure.why)}${
    verdict.kind === "unlucky"
      ? " A correct Raft can fail this way too: another election during an agreement that may not be retried."
      : ""
  }</span>`;
}
