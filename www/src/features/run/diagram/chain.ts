// The causal chain of a protocol's violation in the diagram: which one is shown, which time it needs, and its list of
// sentences.

import type { CausalChain } from "@splitbrain/shared/internal/extras.js";
import { html } from "lit";
import type { View } from "../../../model/view.js";
import type { TimeWindow } from "../../../ui/bar-chart/window.js";

/** The shortest time window around a chain or one of its lines, in microseconds: a few messages long. */
const MIN_SPAN = 80_000;

/** Returns the name of the protocol's property that was violated last, up to the moment shown. */
export function lastViolated({ frame, checks }: View): string | null {
  const violated = frame.protocol ? checks.filter(({ violation }) => violation) : [];
  return violated.sort((a, b) => (b.violation?.step ?? 0) - (a.violation?.step ?? 0))[0]?.name ?? null;
}

/** Returns a time window that shows these times, with room for the numbers at both ends. */
export function windowAround({ from, to }: TimeWindow): TimeWindow {
  const span = Math.max(MIN_SPAN, (to - from) * 1.16);
  const start = Math.max(-span / 20, (from + to - span) / 2);
  return { from: start, to: start + span };
}

export const chainLegend = html`<span class="chain-key"><b aria-hidden="true">1</b>bold and numbered: led to the violation</span>`;

/** Lists the sentences under the numbers that the diagram draws. `show` brings a time window into view. */
export const chainList = ({ lines }: CausalChain, show: (timeWindow: TimeWindow) => void) =>
  html`<ol class="chain" aria-label="What led to the violation">${lines.map(
    ({ at, text }) =>
      html`<li>${text} <button class="link" title="Zoom in on this moment"
        @click=${() => show(windowAround({ from: at, to: at }))}>at ${(at / 1e6).toFixed(3)} s</button></li>`,
  )}</ol>`;
