// What a user's protocol has spent in the futures of a search.

import { span, trim } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { Future } from "splitbrain/extras";

/** The figures of a typical future. Each is the median of the futures in which no claim broke. */
export interface Costs {
  /** The messages between the nodes. */
  readonly messages: number;
  /** The same for each request; null if no future had a request. */
  readonly perRequest: number | null;
  /** The time within which half of the requests were answered, in microseconds; null if none was. */
  readonly waited: number | null;
}

/** Returns the median, or the upper one of two; null for an empty list. Sorts `all` in place. */
const median = (all: number[]): number | null => all.sort((a, b) => a - b)[all.length >> 1] ?? null;

/** Returns the median costs of simulated continuations (“futures”) of a run; null if it has no user's protocol, or all broke a claim. */
export function costsOf(futures: readonly Future[]): Costs | null {
  const all = futures.flatMap(({ costs, broken, answers }) => (costs && !broken ? { ...costs, answers } : []));
  const messages = median(all.map((one) => one.messages));
  if (messages === null) return null;
  return {
    messages,
    perRequest: median(all.filter((one) => one.requests > 0).map((one) => one.messages / one.requests)),
    waited: median(all.filter((one) => one.answers > 0).map((one) => one.median)),
  };
}

export function drawCosts({ messages, perRequest, waited }: Costs) {
  return html`<h3>What a typical future costs</h3>
    <ul aria-label="Costs">
      <li>messages between the nodes<span class="share">${messages.toLocaleString("en")}</span></li>
      ${perRequest === null ? nothing : html`<li>messages for each request<span class="share">${trim(perRequest, 1)}</span></li>`}
      ${waited === null ? nothing : html`<li>half of the requests are answered within<span class="share">${span(waited)}</span></li>`}
    </ul>`;
}
