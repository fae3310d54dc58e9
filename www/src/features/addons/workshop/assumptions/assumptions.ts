// The assumptions in the card of properties: those that the run has breached, each with its event, and those that it
// has kept.

import { span } from "@splitbrain/shared/format.js";
import type { WatchedAssumption } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import type { Workshop } from "../workshop.js";

export function drawAssumptions(assumptions: readonly WatchedAssumption[], { connection, currentNeeds }: Workshop) {
  if (assumptions.length === 0) return nothing;
  const draw = ({ id, title, line, breach }: WatchedAssumption) => {
    if (breach)
      return html`<li class="breached"><i class="warn" role="img" aria-label="breached">⚠</i>
        <p><b class="warn">Outside the assumption “${title}”.</b>
          <button class="link" title="Go to the step that breached it" @click=${() => connection.goTo(breach.at, breach.step)}
            >At ${span(breach.at)}</button>: ${breach.why}.</p></li>`;
    const isNeeded = currentNeeds?.rows.some((row) => row.dropped?.id === id && row.verdict?.kind === "needed");
    return html`<li class="kept" title="Assumed in line ${line}, and kept in this run so far"
      ><i class="good" role="img" aria-label="kept">✓</i> ${title}${isNeeded ? html` <b>· needed</b>` : nothing}</li>`;
  };
  const kept = assumptions.filter(({ breach }) => !breach);
  return html`<ul class="assumptions" aria-label="Assumptions">${assumptions.filter(({ breach }) => breach).map(draw)}
    <li class="label" aria-hidden="true" ?hidden=${kept.length === 0}>Assumes</li>${kept.map(draw)}</ul>`;
}

export const assumptionsStyle = css`
  ul.assumptions {
    gap: 2px 4px;
    margin-top: 4px;
  }
  .breached {
    flex-basis: 100%;
  }
  .assumptions > :is(.kept, .label) {
    display: block;
    padding: 1px 4px 1px 0;
    font-size: 11px;
    color: var(--soft);
  }
  .assumptions > .kept {
    padding-inline: 6px;
    border-radius: 10px;
    background: var(--ground);
    color: var(--ink);
  }
  /* In a low window the card shows only a few lines, so the two lists stand side by side. */
  @media (max-height: 820px) {
    @container (min-width: 1101px) {
      .scroll:has(> .assumptions) {
        display: grid;
        grid-template-columns: minmax(0, 4fr) minmax(0, 3fr);
        align-items: start;
        column-gap: 12px;
      }
      .assumptions + * {
        grid-column: 1 / -1;
      }
      ul.assumptions {
        margin: 0;
      }
    }
  }
`;
