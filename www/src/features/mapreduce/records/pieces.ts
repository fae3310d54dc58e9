// What the tables of a job share: a key that can be followed, a partition's mark, a bar for a size, counters, and
// pages.

import { cut, inWords } from "@splitbrain/shared/format.js";
import type { Counter } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { partitionHue } from "../../../model/partition-hue.js";
import { hues } from "../../../ui/style/controls.js";
import type { JobState } from "../state.js";

/** A key can be a whole line. A button shows at most this many characters of it. */
const MAX_KEY_LENGTH = 300;

export function drawKey(key: string, state: JobState, text = key) {
  const isFollowed = key === state.followedKey;
  return html`<button class="key" aria-pressed=${isFollowed} title=${isFollowed ? "Stop following this key" : "Follow this key"}
    @click=${() => state.follow(isFollowed ? null : key)}>${text.trim() === "" ? html`<i>${JSON.stringify(text)}</i>` : cut(text, MAX_KEY_LENGTH)}</button>`;
}

export const drawSwatch = (partition: number) => html`<i class="swatch h${partitionHue(partition)}"></i>`;

/** The number beside the bar says the same, so the bar is hidden from screen readers. */
export const drawBar = (size: number, most: number, partition: number) =>
  html`<progress class="h${partitionHue(partition)}" aria-hidden="true" max=${Math.max(1, most)} .value=${size}></progress>`;

/** Draws the counters of the library and of the program (§4.9). */
export const drawCounters = (counters: readonly Counter[]) =>
  html`<table aria-label="Counters"><tbody>${counters.map(
    ({ name, value }) =>
      html`<tr><th scope="row">${inWords(name)}</th><td class="number">${value.toLocaleString("en")}</td></tr>`,
  )}</tbody></table>`;

/** Draws the position in `total` rows, and buttons that call `goToPage` with the first row of another page. */
export function drawPages(
  noun: string,
  total: number,
  offset: number,
  size: number,
  goToPage: (offset: number) => void,
) {
  if (total <= size) return nothing;
  const end = Math.min(total, offset + size);
  const [first, last, all] = [offset + 1, end, total].map((number) => number.toLocaleString("en"));
  return html`<span class="pages small"><span class="fine">${first}–${last} of ${all}</span>
    ${drawStep("‹", `Previous ${noun}`, offset > 0 ? () => goToPage(Math.max(0, offset - size)) : null)}
    ${drawStep("›", `Next ${noun}`, end < total ? () => goToPage(end) : null)}</span>`;
}

/**
 * Draws a button with a sign. Without `act` it does nothing, but keeps the focus, which a disabled button would lose.
 */
export const drawStep = (sign: string, label: string, act: (() => void) | null) =>
  html`<button class="step" aria-label=${label} title=${label} aria-disabled=${act === null} @click=${() => act?.()}>${sign}</button>`;

export const piecesStyle = css`
  ${hues}
  tbody tr {
    border-top: 1px solid color-mix(in oklab, var(--line), transparent 45%);
  }
  td,
  th {
    padding: max(0px, 2px - var(--touch)) 6px;
    vertical-align: baseline;
  }
  thead th {
    font-size: 12px;
  }
  tr.highlight {
    background: var(--highlight);
  }
  tr.highlight :is(.soft, .fine, th, .link) {
    color: var(--ink);
  }
  button.key {
    all: unset;
    box-sizing: border-box;
    font: 12px/1.5 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  button.key:hover:not(:disabled) {
    background: none;
    color: var(--accent);
    text-decoration: underline;
  }
  :is(td, th, nav) > button:is(.key, .link) {
    display: inline-flex;
    align-items: center;
    min-width: var(--touch);
    min-height: var(--touch);
  }
  td > button.key {
    width: 100%;
    min-width: max(24px, var(--touch));
    min-height: max(24px, var(--touch));
    margin-block: min(0px, var(--touch) - 2px);
  }
  button:is(.key, .link):focus-visible {
    outline: 2px solid var(--accent);
  }
  .swatch {
    display: inline-block;
    flex: none;
    width: 9px;
    height: 9px;
    margin-right: 6px;
    border-radius: 2px;
    background: var(--edge);
  }
  td progress {
    display: block;
    min-width: 48px;
    background: none;
  }
  td progress::-webkit-progress-bar {
    background: none;
  }
  td progress::-webkit-progress-value {
    background: var(--edge);
  }
  td progress::-moz-progress-bar {
    background: var(--edge);
  }
  td:has(progress) {
    width: 30%;
    vertical-align: middle;
  }
  .pages {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    margin-left: auto;
    white-space: nowrap;
  }
  button.step {
    flex: none;
    min-width: max(28px, var(--touch));
  }
  button[aria-disabled="true"] {
    opacity: 0.4;
    cursor: default;
  }
`;

/** Stacks the rows of an element, and lets it shrink so that its records can scroll. */
export const stackStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    gap: 6px;
    min-height: 0;
  }
`;
