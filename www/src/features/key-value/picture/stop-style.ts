// How the key/value picture looks at a stop of a story: its subject is highlighted, and the other servers recede. A `simplified`
// picture has larger entries and no text below 11 pixels.

import { css } from "lit";

export const stopStyle = css`
  .picture .server-row.featured:not(.violates) {
    border-color: var(--soft);
  }
  /* Only the frame recedes. The colour and the fill of an entry are facts. */
  .picture .server-row.dimmed:not(.violates) {
    border-color: color-mix(in srgb, var(--line) 60%, var(--ground));
    box-shadow: none;
  }
  .picture .server-row.dimmed:not(.away) {
    background: color-mix(in srgb, var(--card) 40%, var(--ground));
  }
  .picture .client.featured,
  .picture .server.named,
  .picture :is(.store, .table).featured,
  .picture .featured > .drawing > .block:not(.none, .installed) {
    background: var(--highlight);
    color: var(--ink);
  }
  .picture .named .words,
  .picture .featured > :is(.name, .rest),
  .picture .featured > .drawing > :is(.name, .rest, .state:not(.warn)) {
    color: var(--ink);
  }
  .picture .featured > .drawing > :is(.gauge, .installed) {
    box-shadow: 0 0 0 3px var(--highlight);
  }
  .vacant.missing {
    display: grid;
    place-content: center;
    border: 1.5px dashed var(--warn);
    background: none;
  }
  .stacked .machine:has(.facts) {
    grid-auto-flow: row;
  }

  .simplified.simplified :is(.titles, .words, .caption, .block, .gauge, .store, .store small, .table, .name, .rest, .found, .note, .client, .site, .entry b) {
    font-size: 11px;
  }
  .simplified .server.named {
    margin: 0 2px 0 0;
  }
  .simplified .server.named > * {
    translate: 0 -1px;
  }
  .simplified.phone.words-beside .words {
    left: calc(2 * var(--radius) + 13px);
  }
  .simplified .words b + b,
  .simplified.phone.words-beside .words b {
    font-weight: 400;
  }
  .simplified.stacked.wide .machine:has(.table:not(.facts)) {
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: 6px;
  }
  .simplified.stacked.wide :is(.store, .table):not(.facts) {
    gap: 8px;
  }
  .simplified .titles {
    height: 16px;
  }
  .titles .of-indexes {
    grid-area: server;
    padding-right: 4px;
    font-weight: 400;
    text-align: right;
  }
  .above-titles {
    height: calc(var(--titles) - 16px);
  }
  .commit-mark {
    position: absolute;
    left: calc(var(--markLeft) + 3px);
    display: flex;
    justify-content: center;
    width: calc(var(--markWidth) - 4px);
    font-size: 11px;
    line-height: 14px;
  }
  .commit-mark span {
    padding: 0 4px;
  }
  .commit-mark::before,
  .commit-mark::after {
    content: "";
    flex: 1;
    height: 7px;
    margin-top: 6px;
    border: solid var(--ink);
    border-width: 1.5px 0 0 1.5px;
  }
  .commit-mark::after {
    border-width: 1.5px 1.5px 0 0;
  }
  /* Above a narrow column, the word stands before the bracket. */
  .commit-mark.short span {
    position: absolute;
    right: 100%;
  }
  .omissions {
    height: var(--path);
    margin: 0;
    font-size: 11px;
    line-height: 13px;
    color: var(--soft);
    text-align: right;
    white-space: nowrap;
  }

  .simplified {
    /* The width of the light around an entry. */
    --halo: 3px;
  }
  .place {
    position: relative;
    min-width: 0;
  }
  .picture.simplified.simplified :is(.log, .snapshot) {
    min-height: 0;
  }
  .picture.simplified.simplified :is(.slot, .snapshot) {
    position: relative;
    height: calc(var(--entry) + var(--caption) + 2 * var(--halo));
    margin: 0;
    padding: var(--halo);
    border-radius: min(9px, var(--entry) / 4 + 2px);
  }
  .picture.simplified.simplified.numbers .slot {
    padding-inline: 1px;
  }
  .picture.simplified.simplified .snapshot:has(.gauge) {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    padding-block: 1px;
  }
  .simplified .block:has(+ .gauge) {
    height: auto;
  }
  .simplified .block {
    margin-right: 4px;
  }
  .simplified.card:not(.phone) .slot.highlight {
    box-shadow: 0 0 0 1.5px var(--highlight);
  }
  .simplified.simplified.numbers .slot.highlight {
    box-shadow: 0 0 0 1px var(--warn);
  }
  .simplified:is(.line, .numbers) .vacant {
    background: none;
  }
  .simplified .folded {
    margin-inline: calc(-1 * var(--halo));
  }
  .simplified .log-cell.conflicts {
    background-image: repeating-linear-gradient(135deg, color-mix(in srgb, var(--ink) 16%, transparent) 0 1.5px, transparent 0 6px);
  }
  .simplified.simplified .caption {
    height: var(--caption);
    line-height: 15px;
  }
  /* Without room for a caption, a remark is a tag on the entry's edge. */
  .simplified.simplified.no-captions .caption,
  .next-index {
    position: absolute;
    z-index: 1;
    bottom: -6px;
    left: 50%;
    height: auto;
    padding: 0 2px;
    border-radius: 4px;
    background: var(--card);
    font-size: 11px;
    line-height: 12px;
    translate: -50% 0;
  }
  .simplified.simplified.no-captions.line .caption {
    bottom: -8px;
  }
  .simplified.simplified.no-captions .highlight .caption {
    background: var(--highlight);
  }
  .next-index {
    top: -6px;
    bottom: auto;
    background: var(--ink);
    color: var(--card);
  }
  .wires .fault-name rect {
    fill: var(--warn);
    stroke: none;
  }
  .wires .fault-name text {
    fill: var(--card);
    stroke: none;
    font-size: 11px;
    text-anchor: middle;
    dominant-baseline: central;
  }
`;
