// The warning that a run is no longer a clean one.

import { count, inWords } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import type { Connection } from "../engine/connection.js";
import type { View } from "../model/view.js";

export const warning = css`
  .warning {
    margin: 4px 0 0;
    font-size: 12px;
    line-height: 1.35;
  }
  .warning .link {
    min-height: var(--touch);
    font-size: inherit;
  }
`;

/** Draws nothing if all rules are on and no property was violated. */
export function drawWarning(connection: Connection, { config, frame, rules }: View) {
  const off = rules.filter(({ on }) => !on).map(({ name }) => inWords(name));
  const subject = off.length === 1 ? `“${off[0]}”` : count(off.length, "rule");
  const isViolated = frame.verdict.broken > 0 || frame.linearizability.verdict === "violated";
  const facts = [
    off.length > 0 && `${subject} ${off.length === 1 ? "is" : "are"} off.`,
    isViolated && "A property was violated earlier.",
  ].filter(Boolean);
  if (facts.length === 0) return nothing;
  return html`<p class="warning"><span class="warn">${facts.join(" ")}</span>
    <button class="link" title="Open a new run with the same settings and all rules on. You can go back to this one"
      @click=${() => void connection.openKeepingPrevious({ ...config, without: [] })}>Start a clean run</button></p>`;
}
