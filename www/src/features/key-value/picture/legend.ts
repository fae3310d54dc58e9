// The legend of the key/value picture: the marks of messages, the looks of entries, and the abbreviations.

import { css, html, nothing } from "lit";
import type { Context } from "./context.js";

/** Each sign has its classes, its text and its meaning. */
const SIGNS = [
  ["disc filled", "K", "A client sends an operation"],
  ["filled", "A", "The leader sends log entries"],
  ["filled", "V", "A candidate asks for a vote"],
  ["", "+", "A reply: yes, or done"],
  ["", "–", "A reply: no, or refused"],
  ["plain", "•", "A heartbeat, or any message in heavy traffic"],
  ["filled", "put x", "A committed entry. Its colour is its term"],
  ["open", "put x", "Not committed, as far as this server knows"],
  ["plain", "x=1 x+1 x~1", "put, append, cas"],
  ["plain", "x? x−", "get, delete"],
  ["plain", "C1#3→ok", "Request 3 of client C1, and its reply"],
] as const;

export function drawLegend({ layout, followed }: Context) {
  // On a phone the path needs the room, and cards have whole words.
  if (layout.isPhone && layout.density === "card" && followed) return nothing;
  return html`<button class="opens-legend" popovertarget="legend" aria-label="Legend" title="What the symbols mean">${layout.isPhone ? "?" : "Legend"}</button>
    <div id="legend" popover role="group" aria-label="Legend of the picture"><dl>${SIGNS.map(
      ([classNames, sign, meaning]) => html`<dt class=${classNames}>${sign}</dt><dd>${meaning}</dd>`,
    )}</dl></div>`;
}

export const legendStyle = css`
  .opens-legend {
    flex: none;
    align-self: center;
    min-height: max(26px, var(--touch));
    padding: 0 8px;
    font-size: 12px;
  }
  #legend {
    max-width: calc(100vw - 32px);
    padding: 12px 12px;
    border: 1px solid var(--faint);
    border-radius: 10px;
    background: var(--card);
    color: var(--ink);
    box-shadow: 0 6px 24px #0003;
  }
  #legend dl {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 6px 8px;
    margin: 0;
  }
  #legend dd {
    margin: 0;
    font: 12px / 1.3 system-ui, sans-serif;
  }
  #legend dt {
    justify-self: center;
    min-width: 19px;
    padding: 0 4px;
    border: 1.5px solid var(--soft);
    border-radius: 4px;
    font: 600 11px / 16px var(--mono);
    text-align: center;
  }
  #legend .filled {
    background: var(--soft);
    color: var(--card);
  }
  #legend .disc {
    border-radius: 50%;
    background: var(--ink);
  }
  #legend .open {
    border-style: dashed;
  }
  #legend .plain {
    border-color: transparent;
  }
`;
