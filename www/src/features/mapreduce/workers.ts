// The table of the coordinators and workers: what each does, how fast it is, and a button that crashes or restarts it.

import { css, html, nothing, type TemplateResult } from "lit";
import type { Node } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { doneBy } from "../../model/jobs.js";
import { coordinatorRole, displayName, nth, type View } from "../../model/view.js";
import { textOf } from "../../ui/dom/dom.js";

/** The speeds offered, in percent of the usual one and in words. */
const SPEEDS: readonly (readonly [percent: number, words: string])[] = [
  [100, "normal"],
  [50, "half"],
  [25, "a quarter"],
  [10, "a tenth"],
];

/** Draws the table with a row for each coordinator and worker, from which the user can slow a worker down or crash a node. */
export function workersView(view: View, connection: Connection): TemplateResult {
  const nodes = view.frame.nodes.filter(({ kind }) => kind === "coordinator" || kind === "worker");
  return html`<section><h2>Workers</h2>
    <table class="workers small" aria-label="Workers"><thead><tr>
      <th scope="col">node</th>
      <th scope="col">doing</th>
      <th scope="col">done</th>
      <th scope="col">speed</th>
      <th scope="col"><span class="hidden-text">Crash or restart</span></th>
    </tr></thead>
    <tbody>${nodes.map(
      (
        node,
      ) => html`<tr><th scope="row" colspan=${node.kind === "worker" ? 1 : 2} title=${node.name} aria-label=${node.name}><b>${displayName(node)}</b></th>
      <td colspan=${node.kind === "worker" ? 1 : 2}>${node.status === "down" ? html`<span class="hold">crashed</span>` : node.kind === "coordinator" ? coordinatorState(node) : workerState(node)}</td>
      ${
        node.kind === "worker"
          ? html`<td>${doneBy(view.frame.job, node.id)}</td><td>${node.status === "down" ? nothing : speedChoice(node, connection)}</td>`
          : nothing
      }
      <td>${crashButton(node, connection)}</td></tr>`,
    )}</tbody></table></section>`;
}

const coordinatorState = (node: Node) =>
  html`${coordinatorRole(node)}${node.coordinator?.seat === "in-charge" ? html`<div class="fine">keeps its state in the servers' log</div>` : nothing}`;

function workerState(node: Node) {
  const task = node.worker?.task;
  const doing = node.worker?.doing ?? "";
  if (!task) return html`<span class="soft">${doing || "no task"}</span>`;
  // `nth` gives the attempt's number from 1, without the offset that a coordinator adds when it takes over.
  return html`${task.phase} ${task.number}${nth(task.attempt) > 1 ? ", retry" : ""}${doing ? html`<div class="fine">${doing}</div>` : nothing}`;
}

function speedChoice(node: Node, connection: Connection) {
  const currentSpeed = node.worker?.speed ?? 100;
  const offered = SPEEDS.some(([percent]) => percent === currentSpeed)
    ? SPEEDS
    : [...SPEEDS, [currentSpeed, `${currentSpeed}%`] as const];
  return html`<select
    aria-label="Speed of ${node.name}"
    title="How fast ${node.name} computes. Backup tasks help against slow workers (§3.6)"
    class=${currentSpeed === 100 ? nothing : "changed"}
    @change=${(event: Event) => void connection.act({ do: "speed", node: node.id, percent: Number(textOf(event)) })}
  >
    ${offered.map(([percent, words]) => html`<option value=${percent} .selected=${percent === currentSpeed}>${words}</option>`)}</select>`;
}

function crashButton(node: Node, connection: Connection) {
  const down = node.status === "down";
  return html`<button
    aria-label="${down ? "Restart" : "Crash"} ${node.name}"
    title="${down ? `${node.name} starts again with the contents of its disk` : `${node.name} stops at once and loses what is not on its disk`}"
    @click=${() => void connection.act({ do: down ? "restart" : "crash", node: node.id })}
  >${down ? "Restart" : "Crash"}</button>`;
}

export const workersLook = css`
  .workers td,
  .workers th {
    padding-right: 8px;
    vertical-align: middle;
  }
  .workers tbody th {
    color: var(--ink);
  }
  .workers td:last-child {
    text-align: right;
    padding-right: 0;
  }
  .workers td[colspan="1"] {
    width: 46%;
  }
  .workers.workers select {
    width: 76px;
    max-width: none;
    padding-inline: 2px 0;
  }
`;
