// The last few steps that are not routine.

import type { Step } from "@splitbrain/shared/internal/engine.js";
import { html } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { nameIn, type View } from "../../../model/view.js";
import { stepRow } from "./step-row.js";

/** Returns at most `count` steps, newest first. If several servers have done the same, only the last one is listed. */
export function recentSteps({ steps, frame }: Pick<View, "steps" | "frame">, count: number): Step[] {
  const byEvent = new Map<string, Step>();
  for (const step of steps.toReversed()) {
    if (byEvent.size === count) break;
    if (step.kind === "quiet") continue;
    const event = step.text.replace(nameIn(frame, step.node), "");
    if (!byEvent.has(event)) byEvent.set(event, step);
  }
  return [...byEvent.values()];
}

/** Draws the section “What just happened” with at most `count` steps, newest first. It needs `stepStyle`. */
export function drawRecent(connection: Connection, view: View, count: number) {
  const notable = recentSteps(view, count);
  const rows = notable.map((step) => stepRow(step, { go: ({ at, number }) => connection.goTo(at, number) }));
  return html`<section><h2>What just happened</h2>${
    rows.length === 0
      ? html`<p class="soft">Nothing new but heartbeats.</p>`
      : html`<ol class="steps" aria-label="What just happened">${rows}</ol>`
  }</section>`;
}
