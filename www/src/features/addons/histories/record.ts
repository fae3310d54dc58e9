// What the place Histories says of a test of the course: its name with a button that runs our own, what its tester
// found, and faults, checks and notes in their order. All of it is untrusted text and is shown as text.

import { cut } from "@splitbrain/shared/format.js";
import type { LabTest, TestNote, TestRecord } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { OWN_RAFT } from "../../../model/fragments.js";
import { send } from "../../../ui/dom/dom.js";
import { drawPager, ROWS } from "../../../ui/pager.js";
import { Styled } from "../../../ui/panel.js";
import { mit } from "../go-labs/course-tests.js";
import { ourTests } from "./record-chart.js";

/**
 * Draws the name and the last failure of a recorded test, and a button that runs the test of that name among our
 * `tests`. `operationCount` is the number of the record's client operations.
 */
export function headOf(record: TestRecord, tests: readonly LabTest[], operationCount: number) {
  const matchingTests = record.test === null ? [] : ourTests(tests, record.test);
  const failed = record.notes.findLast((note) => note.kind === "failed");
  /** Starts our own version of the recorded test, and opens the place Go labs, which shows it. */
  const run = (event: Event) => {
    if (matchingTests[0]) mit.showTest(matchingTests[0]);
    void mit.runWithAllRules(matchingTests);
    send(event.target, "sb-go", OWN_RAFT);
  };
  return html`<section role="region" aria-label="Test">
    <div class="row"><h2 class="mono">${record.test ?? "A test that the record does not name"}</h2>${
      matchingTests.length > 0
        ? html`<button class="primary" title="Run our own test of this name, in virtual time, and open it under Go labs"
            @click=${run}>Run this test here</button>`
        : nothing
    }</div>
    ${failed ? html`<p class="verdict broken">✕ ${cut(failed.text, 200)}</p>` : nothing}
    ${failed?.details ? html`<p class="check-text">${cut(failed.details, 400)}</p>` : nothing}
    ${
      operationCount === 0
        ? html`<p class="soft check-text">This record has no operations of clients, so there is nothing to check.${
            record.times === "order" ? " It has the order of the events, but not their times." : ""
          }</p>`
        : nothing
    }
    ${
      record.test !== null && matchingTests.length === 0
        ? html`<p class="soft check-text">There is no test of this name here. Go labs has those of labs 1 to 5.</p>`
        : nothing
    }</section>`;
}

/** Draws the details of the selected note. `when` formats a time. */
export const noteOf = (note: TestNote, when: (at: number) => string) =>
  html`<h3>${signOf(note)}${note.text}</h3>
    ${note.details ? html`<p class="check-text mono">${note.details}</p>` : nothing}
    <p class="soft">${note.tag}, ${when(note.from)}${note.to > note.from ? ` to ${when(note.to)}` : ""}.</p>`;

/** Draws ✕ for a failed check and ✓ for a passed one. Other notes have no sign. */
function signOf({ kind }: TestNote) {
  if (kind === "failed") return html`<span class="broken" role="img" aria-label="failed">✕ </span>`;
  return kind === "passed" ? html`<span class="good" role="img" aria-label="passed">✓ </span>` : nothing;
}

/** The notes of a record in their order: the tester's on the left, the student's beside them. */
@customElement("sb-history-notes")
export class HistoryNotes extends Styled {
  static override styles = css`
    table {
      table-layout: fixed;
    }
    th:first-child {
      width: 64px;
    }
    td {
      overflow-wrap: anywhere;
    }
    td button.link {
      color: var(--ink);
    }
    td.fault button.link {
      color: var(--warn);
    }
    .row {
      margin-top: 8px;
    }
  `;

  @property({ attribute: false }) notes: readonly TestNote[] = [];
  @property({ attribute: false }) times: TestRecord["times"] = "exact";
  @property({ attribute: false }) when: (at: number) => string = String;
  @property({ attribute: false }) chosen: number | null = null;
  @state() private page = 0;

  protected override willUpdate(changed: Map<string, unknown>) {
    if (changed.has("notes")) this.page = 0;
    // The chart can choose a note on another page.
    // `chosen` is negative while an operation is selected, and not a note.
    if (changed.has("chosen") && this.chosen !== null && this.chosen >= 0) this.page = Math.floor(this.chosen / ROWS);
  }

  /**
   * Draws one page of the table of notes, with buttons that turn the page, and hints on estimated times and on writing
   * notes.
   */
  override render() {
    const { notes, page } = this;
    const first = page * ROWS;
    return html`<table class="small" aria-label="Faults, checks and notes">
        <thead><tr><th scope="col">${this.times === "order" ? "order" : "when"}</th><th scope="col">the tester</th><th scope="col">your notes</th></tr></thead>
        <tbody>${notes.slice(first, first + ROWS).map((note, i) => this.#row(note, first + i))}</tbody></table>
      ${drawPager("notes", notes.length, page, (page) => {
        this.page = page;
      })}
      ${
        this.times === "estimated"
          ? html`<p class="fine row">The record keeps the order of these notes, not their times.
            The times are estimated from the operations before and after.</p>`
          : nothing
      }
      ${
        notes.some((note) => note.kind === "own")
          ? nothing
          : html`<p class="fine row">Your own notes appear here too: write them in your code with
            <span class="mono">tester.Annotate("Server 0", "short", "details")</span>.</p>`
      }`;
  }

  #row(note: TestNote, place: number) {
    const own = note.kind === "own";
    const text = html`<td class=${note.kind}>${own ? html`<span class="soft">${cut(note.tag, 24)}: </span>` : nothing}<button
      class="link" title="Show it in the chart"
        @click=${() => this.dispatchEvent(new CustomEvent("choose", { detail: place }))}>${signOf(note)}${cut(note.text, 160)}</button></td>`;
    const empty = html`<td></td>`;
    return html`<tr aria-current=${place === this.chosen ? "true" : nothing}>
      <td class="soft">${this.when(note.from)}</td>${own ? empty : text}${own ? text : empty}</tr>`;
  }
}
