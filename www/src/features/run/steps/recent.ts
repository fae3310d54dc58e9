// The last few steps that are not routine.

import { html } from "lit";
import type { Connection } from "../../../engine/connection.js";
import type { View } from "../../../model/view.js";
import { stepRow } from "./step-row.js";

/** Draws the section “What just happened” with at most `count` steps, newest first. It needs `stepStyle`. */
export function drawRecent(connection: Connection, { steps }: View, count: number) {
  const notable = steps
    .filter(({ kind }) => kind !== "quiet")
    .slice(-count)
    .reverse();
  const rows = notable.map((step) => stepRow(step, { go: ({ at, number }) => connection.goTo(at, number) }));
  return html`<section><h2>What just happened</h2>${
    rows.length === 0
      ? html`<p class="soft">Nothing new but heartbeats.</p>`
      : html`<ol class="steps" aria-label="What just happened">${rows}</ol>`
  }</section>`;
}
