// The costs of a user's protocol in the runs of a random search.

import { span, trim } from "@splitbrain/shared/format.js";
import type { RandomRun } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";

/** The figures of a typical run. Each is the median of the runs without a violation. */
export interface Costs {
  /** The messages between the nodes. */
  readonly messages: number;
  /** The same for each request; null if no run had a request. */
  readonly perRequest: number | null;
  /** The time within which half of the requests were answered, in microseconds; null if none was. */
  readonly waited: number | null;
}

/** Returns the median, or the upper one of two; null for an empty list. Sorts `all` in place. */
const median = (all: number[]): number | null => all.sort((a, b) => a - b)[all.length >> 1] ?? null;

/** Returns null if the runs have no user's protocol, or all have a violation. */
export function costsOf(runs: readonly RandomRun[]): Costs | null {
  const all = runs.flatMap(({ costs, broken, answers }) =>
    costs && !broken && !costs.discarded ? { ...costs, answers } : [],
  );
  const messages = median(all.map((one) => one.messages));
  if (messages === null) return null;
  return {
    messages,
    perRequest: median(all.filter((one) => one.requests > 0).map((one) => one.messages / one.requests)),
    waited: median(all.filter((one) => one.answers > 0).map((one) => one.median)),
  };
}

export function drawCosts({ messages, perRequest, waited }: Costs) {
  return html`<h3>Costs of a typical run</h3>
    <ul aria-label="Costs">
      <li>messages between the nodes<span class="share">${messages.toLocaleString("en")}</span></li>
      ${perRequest === null ? nothing : html`<li>messages for each request<span class="share">${trim(perRequest, 1)}</span></li>`}
      ${waited === null ? nothing : html`<li>half of the requests are answered within<span class="share">${span(waited)}</span></li>`}
    </ul>`;
}
