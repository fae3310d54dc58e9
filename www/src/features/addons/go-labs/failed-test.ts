// Takes the place of the cluster for a failure that has no saved run: the tasks of a job's workers, and the lines that
// the test has left.

import type { Attempt } from "@splitbrain/go-host/mapreduce/trace.js";
import { titleOf } from "@splitbrain/shared/failure-class.js";
import { count, trim } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import type { Finding } from "./guest-tests.js";

const ENDINGS: Readonly<Record<Attempt["ending"], string>> = {
  reported: "done",
  crashed: "✕ crashed",
  exited: "✕ exited",
  unfinished: "✕ not done",
};
/** A coordinator that hands out a task for ever makes thousands of attempts. */
const MAX_TASKS = 12;

@customElement("sb-failed-test")
export class FailedTest extends Styled {
  static override styles = css`
    .page {
      box-sizing: border-box;
      height: 100%;
      padding: 16px;
      overflow: auto;
      outline-offset: -2px;
    }
    h1 {
      margin: 0 0 12px;
      font-size: 16px;
    }
    .page h2 {
      margin: 16px 0 8px;
    }
    tbody th {
      width: 3em;
      vertical-align: middle;
    }
    td span {
      display: inline-block;
      margin: 2px 4px 2px 0;
      padding: 2px 8px;
      border: 1px solid var(--line);
      border-radius: 6px;
      background: var(--card);
    }
    td .broken {
      border-color: currentColor;
    }
    small {
      display: block;
    }
    pre {
      margin-top: 8px;
      max-height: none;
      overflow: visible;
      font: 11px/1.5 var(--mono);
      white-space: pre-wrap;
      overflow-wrap: anywhere;
    }
  `;

  @property() name = "";
  @property({ attribute: false }) finding!: Finding;
  @state() private filter = "";

  override render() {
    const { task, why, attempts = [], output } = this.finding;
    const workers = [...new Set(attempts.map(({ worker }) => worker))];
    workers.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));

    const words = this.filter.toLowerCase().match(/\S+/g) ?? [];
    const hasAllWords = (line: string) => words.every((word) => line.toLowerCase().includes(word));
    const all = (output || why).split("\n");
    const shown = all.filter(hasAllWords);
    const onInput = (event: Event) => {
      this.filter = textOf(event);
    };

    return html`<div class="page" role="group" aria-label="The failed run" tabindex="0">
      <h1><span class="broken" aria-hidden="true">✕ </span>“${this.name}” fails with seed ${task.seed}: ${titleOf(this.finding)}.</h1>
      ${task.kind === "test" ? html`<p class="soft">It fails only on the course's network, and such a run cannot be replayed.</p>` : nothing}
      ${
        workers.length > 0
          ? html`<h2>Workers and their tasks</h2><table class="small" aria-label="Workers and their tasks"><tbody>
            ${workers.map((name) => drawWorker(name, attempts))}</tbody></table>`
          : nothing
      }
      <h2>${task.kind === "job" ? "What happened, in order" : "Output"}</h2>
      <input type="search" aria-label="Only lines with these words" placeholder="Only lines with…"
        title="Keeps the lines that have all these words, such as a worker's name or a file" @input=${onInput} />
      <span class="soft" role="status">${words.length > 0 ? `${shown.length} of ${count(all.length, "line")}` : nothing}</span>
      <pre>${shown.join("\n")}</pre></div>`;
  }
}

/** Draws the row of one worker, with its last attempts among `all`. */
function drawWorker(name: string, all: readonly Attempt[]) {
  const attempts = all.filter(({ worker }) => worker === name);
  const omitted = attempts.length - MAX_TASKS;
  return html`<tr><th scope="row">${name}</th><td>
    ${omitted > 0 ? html`<span class="soft">${count(omitted, "earlier task")}</span>` : nothing}
    ${attempts.slice(-MAX_TASKS).map(drawAttempt)}</td></tr>`;
}

function drawAttempt({ phase, subjects, to, ending, stalls }: Attempt) {
  const subject = phase === "map" ? subjects[0]?.split("/").at(-1) : count(subjects.length, "key");
  return html`<span class=${ending === "reported" ? "" : "broken"}>
    <b>${phase}</b> ${subject}
    <small>${stalls.length > 0 ? "stalled, " : ""}${ENDINGS[ending]} at ${trim(to / 1e6, 2)} s</small></span>`;
}
