// What a search of a protocol has covered: the faults that it injected, those that it did not, and the runs that it
// left out.

import { sentence } from "@splitbrain/shared/format.js";
import { type FaultCount, faultsNotTried, faultsTried } from "@splitbrain/shared/search-verdict.js";
import { css, html, nothing } from "lit";

/**
 * `leftOut` has a phrase for each reason. Draws nothing without `faults`, which only the search of a protocol counts.
 */
export function drawCoverage(faults: readonly FaultCount[], leftOut: readonly string[]) {
  if (faults.length === 0) return nothing;
  const row = (term: string, phrases: readonly string[]) =>
    html`<dt>${term}</dt><dd>${phrases.length === 0 ? "None." : phrases.map((one) => html`<div>${sentence(one)}</div>`)}</dd>`;
  return html`<dl class="coverage">${row("Faults tried", [faultsTried(faults)])} ${row("Not tried", faultsNotTried(faults))}
    ${row("Runs left out", leftOut)}</dl>`;
}

export const coverageStyle = css`
  dl.coverage {
    gap: 4px 12px;
    margin-top: 12px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
    font: inherit;
    font-size: 12px;
  }
`;
