// The text about a history: the verdict, the details of an operation, and the table of all operations.

import { count, cut } from "@splitbrain/shared/format.js";
import type { CheckedHistory, HistoryOperation } from "@splitbrain/shared/internal/extras.js";
import { html, nothing, type TemplateResult } from "lit";
import { isBad, type OperationStates } from "../../../model/history.js";
import { drawPager, ROWS } from "../../../ui/pager.js";

type Named = (process: number) => string;

/** Draws a text of the engine, in which the parts between backquotes are code. */
export const withCode = (text: string) =>
  text.split("`").map((part, i) => (i % 2 ? html`<span class="mono">${part}</span>` : part));

/** Draws the verdict of the linearizability check, with its explanation. `name` names a process. */
export function linearized(judged: CheckedHistory, operations: readonly HistoryOperation[], name: Named) {
  const decided = judged.keys.filter((key) => key.verdict !== "undecided").length;
  switch (judged.verdict) {
    case "yes":
      return html`<p class="verdict"><span class="good" aria-hidden="true">✓</span> Linearizable.</p>
        <p class="check-text">If the operations take effect one after the other in the order drawn, each between its call and its answer,
          they give exactly these answers.</p>`;
    case "undecided":
      if (judged.doubt) {
        const isDrawnAsBroken = judged.keys.some((key) => key.verdict === "no");
        return html`<p class="verdict">Not decided: ${withCode(cut(judged.doubt.summary, 90))}.</p>
          <p class="check-text soft">The operations are drawn in one reading of the file, which is
            ${isDrawnAsBroken ? "not linearizable" : "linearizable"}.</p>`;
      }
      return html`<p class="verdict">Not decided.</p>
        <p class="check-text">${count(judged.steps, "step")} of the search were not enough${
          judged.keys.length > 1 ? `: ${decided} of ${judged.keys.length} keys are decided` : ""
        }. No error was found so far.</p>`;
    case "no": {
      const failed = judged.keys.find((key) => key.verdict === "no");
      const blamed = failed && operations[failed.blamed ?? -1];
      if (!failed || !blamed) return nothing;
      // `unplaced` includes the blamed operation. If one of the others was answered at another time, an earlier answer
      // may be wrong.
      const areEarlierAnswersExplained = failed.unplaced.every(
        (place) => operations[place]?.returned === blamed.returned,
      );
      const others = failed.unplaced.length - 1;
      return html`<p class="verdict broken">✕ Not linearizable.</p>
        <p class="check-text">Nothing explains <b class="mono">${blamed.text}</b> of ${clientName(blamed, name)}.
          ${areEarlierAnswersExplained ? "All earlier answers can be explained" : "An earlier answer may be wrong too"}:
          the longest order has ${count(failed.orders[0]?.length ?? 0, "operation")},
          and after it ${failed.key ?? "the object"} holds <span class="mono">${failed.held ?? "nil"}</span>.${
            others > 0 ? ` ${count(others, "other operation")} cannot be placed either.` : ""
          }</p>`;
    }
  }
}

/** A history, and how its processes and its times are written. */
interface Shown {
  readonly operations: readonly HistoryOperation[];
  readonly states: OperationStates;
  readonly name: Named;
  readonly when: (at: number) => string;
}

interface Detailed extends Shown {
  readonly place: number;
  readonly judged: CheckedHistory | null;
  /** Writes a length of time; null if the times of this history have no unit. */
  readonly length: ((time: number) => string) | null;
  readonly go: ((at: number, step: number) => void) | null;
}

/**
 * Draws the details of the operation with the index `place`: its client, its times, and its position in the
 * linearization order.
 */
export function detailsOf({ operations, place, judged, states, name, when, length, go }: Detailed) {
  const operation = operations[place];
  if (!operation) return nothing;
  const { origin, called, returned } = operation;
  const took = length && returned !== null ? `, after ${length(returned - called)}` : "";
  /**
   * Draws the time of the call or the answer (`what`). If it belongs to a step of the run, it is a link to that step.
   */
  const drawTime = (time: number, step: number | null | undefined, what: string): TemplateResult =>
    step === null || step === undefined || !go
      ? html`${when(time)}`
      : html`<button class="link" title="Go to its ${what}" @click=${() => go(time, step)}>${when(time)}</button>`;
  return html`<h3 class="mono">${operation.text}</h3>
    <p>${clientName(operation, name, { capitalize: true })}${operation.line === null ? "" : `, line ${operation.line} of the text`}:
      called at ${drawTime(called, origin?.calledStep, "call")}, ${
        returned === null
          ? "and never answered. It may have taken effect at any later time, or never."
          : html`answered at ${drawTime(returned, origin?.returnedStep, "answer")}${took}.`
      } ${describePosition(operation, place, judged, states)}</p>`;
}

/** Says where the operation with the index `place` is in the linearization order, or why it is not in that order. */
function describePosition(
  operation: HistoryOperation,
  place: number,
  judged: CheckedHistory | null,
  states: OperationStates,
) {
  if (!judged) return "";
  const key = judged.keys.find((one) => one.key === operation.key);
  const orderLength = key?.orders[0]?.length ?? 0;
  const keySuffix = operation.key === null ? "" : ` of ${operation.key}`;
  switch (states.states[place]) {
    case "placed":
      return `Number ${states.numbers[place]} of ${orderLength} in the ${key?.verdict === "no" ? "longest partial order" : "order"}${keySuffix}.`;
    case "blamed":
      return html`<span class="broken">✕ No order explains this answer.</span>`;
    case "unplaced":
      return html`<span class="broken">✕ It cannot be placed before the operation that no order explains.</span>`;
    default:
      if (key?.verdict === "yes") return "Whether it took effect makes no difference to the other answers.";
      return key?.verdict === "no"
        ? "It was called after the error, so it was not checked."
        : "Its key is not decided.";
  }
}

interface Tabled extends Shown {
  readonly page: number;
  readonly chosen: number | null;
  readonly goToPage: (page: number) => void;
  readonly choose: (place: number) => void;
}

export function tableOf({ operations, states, page, chosen, name, when, goToPage, choose }: Tabled) {
  const first = page * ROWS;
  return html`<div class="scroll"><table aria-label="Operations of the history">
      <thead><tr>
        <th scope="col">who</th><th scope="col">operation</th><th scope="col">called</th><th scope="col">answered</th><th scope="col">in order</th>
      </tr></thead>
      <tbody>${operations.slice(first, first + ROWS).map((operation, i) => {
        const place = first + i;
        const bad = isBad(states, place);
        return html`<tr aria-current=${place === chosen ? "true" : nothing}><td>${name(operation.process)}</td>
          <td class="mono"><button class="link" title="Show it above" @click=${() => choose(place)}>${operation.text}</button></td>
          <td>${when(operation.called)}</td><td>${operation.returned === null ? "never" : when(operation.returned)}</td>
          <td class=${bad ? "broken" : ""}>${bad ? "✕ nowhere" : (states.numbers[place] ?? "–")}</td></tr>`;
      })}</tbody></table></div>
    ${drawPager("operations", operations.length, page, goToPage)}`;
}

/** Names an operation's client: `C1`, or `process 1` if it has no name. `capitalize` is for the start of a sentence. */
function clientName({ process }: HistoryOperation, name: Named, { capitalize = false } = {}): string {
  const label = name(process);
  if (label !== String(process)) return label;
  return `${capitalize ? "Process" : "process"} ${label}`;
}
