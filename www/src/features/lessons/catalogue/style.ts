// The layout of the catalogue: a grid of cards for each lab, and the folded lists below them.

import { css } from "lit";

export const catalogueStyle = css`
  :host {
    container-type: inline-size;
  }
  .page {
    max-width: 1200px;
    margin: 0 auto;
    padding: 0 32px 32px;
  }
  .empty {
    margin: 32px;
  }
  a {
    color: var(--accent);
  }
  b,
  .title {
    color: var(--ink);
    font-weight: 600;
  }
  a:hover .title,
  summary:hover .title {
    color: var(--accent);
  }
  p,
  .about {
    margin: 0;
    font-size: 13px;
    color: var(--soft);
    text-wrap: pretty;
  }
  .box {
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--card);
  }
  .box,
  .box [id] {
    scroll-margin: 8px;
  }
  header,
  section,
  section + section {
    padding: 24px 0 0;
    border: 0;
  }
  h1 {
    margin: 0 0 4px;
    font-size: 26px;
    line-height: 1.2;
    letter-spacing: -0.02em;
  }
  h2 {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 12px;
    font-size: 20px;
    color: var(--ink);
  }
  h2 .fine {
    font-weight: 400;
  }
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 16px;
  }
  .heading a {
    min-height: var(--touch);
    font-size: 14px;
  }
  h3 {
    margin: 8px 8px 4px;
    color: var(--soft);
  }
  .page > p,
  header p {
    font-size: 14px;
  }
  .tour {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px 16px;
    margin-top: 16px;
  }
  .start {
    padding: 12px 16px;
    border-radius: 8px;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 14px;
    font-weight: 600;
    text-decoration: none;
  }
  .total {
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 200px);
    gap: 4px;
  }
  .resume,
  .today,
  .write {
    margin-top: 16px;
  }
  .today {
    padding-left: 12px;
    border-left: 2px solid var(--accent);
  }

  /* A card's material takes a whole row, and the dense flow fills the card's row before it. */
  .cards {
    display: grid;
    grid-auto-flow: dense;
    grid-template-columns: repeat(auto-fill, minmax(min(210px, 100%), 1fr));
    gap: 12px;
  }
  .cards > li {
    display: contents;
  }
  .card,
  .card a {
    display: flex;
    flex-direction: column;
  }
  .card:is(:hover, :has([aria-expanded="true"])),
  .material {
    border-color: var(--accent);
  }
  .card a {
    flex: 1;
    gap: 4px;
    padding: 0 12px 8px;
    border-radius: 11px 11px 0 0;
    font-size: 14px;
    text-decoration: none;
  }
  .card .picture {
    width: calc(100% + 24px);
    margin: 0 -12px 4px;
  }
  .card .title,
  .foot {
    display: flex;
    justify-content: space-between;
    gap: 0 4px;
  }
  .foot {
    flex-wrap: wrap;
    margin-top: auto;
  }
  .play {
    color: var(--accent);
    font-size: 12px;
    font-weight: 600;
  }
  .play::before,
  .card button::before,
  summary::before {
    content: "";
    display: inline-block;
    flex: none;
    width: 8px;
    height: 9px;
    margin-right: 4px;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  /* What unfolds has a chevron, so that it does not look like Play. */
  .card button::before,
  summary::before {
    width: 10px;
    clip-path: polygon(0 30%, 12% 15%, 50% 58%, 88% 15%, 100% 30%, 50% 88%);
  }
  .card [aria-expanded="true"]::before,
  [open] > summary::before {
    scale: 1 -1;
  }
  .card button {
    justify-content: start;
    gap: 2px;
    padding-right: 8px;
    border-width: 1px 0 0;
    border-radius: 0 0 11px 11px;
    font-size: 12px;
  }
  .card button[aria-expanded="true"] {
    background: var(--recessed);
    color: var(--accent);
  }
  .material {
    grid-column: 1 / -1;
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(250px, 100%), 1fr));
    gap: 8px 16px;
    padding: 8px;
  }

  .entries a {
    display: flex;
    gap: 8px;
    min-height: var(--touch);
    padding: 8px;
    border-radius: 8px;
    line-height: 18px;
    text-decoration: none;
  }
  .entries a:hover {
    background: var(--recessed);
  }
  .words {
    flex: 1;
    display: grid;
    align-content: start;
    gap: 2px;
    font-size: 14px;
  }
  .material .title {
    font-weight: 400;
  }
  .mark {
    flex: none;
    width: 18px;
    height: 18px;
    border: 1.5px solid var(--faint);
    border-radius: 50%;
    font-size: 11px;
    font-weight: 700;
    line-height: 15px;
    text-align: center;
  }
  .mark.arrow {
    border-color: transparent;
  }
  .mark.started {
    border-color: var(--accent);
    background: linear-gradient(90deg, var(--accent) 50%, transparent 0);
  }
  .mark.done {
    border-color: var(--good);
    background: var(--good);
    color: var(--card);
  }
  .length {
    margin-left: auto;
    font-size: 12px;
    white-space: nowrap;
  }
  .length:not(.good) {
    color: var(--soft);
  }
  summary {
    display: flex;
    align-items: baseline;
    gap: 0 8px;
    border-radius: 12px;
    font-size: 14px;
  }
  /* A ring outside would cover the text below. */
  summary:focus-visible,
  .card button:focus-visible {
    outline-offset: -2px;
  }
  .answers summary {
    min-height: var(--touch);
    padding: 8px;
    line-height: 18px;
  }
  .answers p {
    margin: 0 8px 8px calc(8px + 10px + 12px);
  }

  .fold + .fold {
    border-top: 1px solid var(--line);
  }
  .fold > summary {
    flex-wrap: wrap;
    padding: 12px 16px;
  }
  .fold > summary .title {
    min-width: 180px;
  }
  .fold > div {
    padding: 8px;
  }
  .fold > div > p {
    margin: 8px;
  }
  .fold .entries {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(400px, 100%), 1fr));
    gap: 0 16px;
  }

  /* No lab leaves one card alone in a row. */
  @container (min-width: 1101px) {
    .cards:has(> :nth-child(6)) {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }
    .cards:has(> :nth-child(7)) {
      grid-template-columns: repeat(4, minmax(0, 1fr));
    }
  }
  @container (max-width: 620px) {
    .page {
      padding-inline: 16px;
    }
    h1 {
      font-size: 20px;
    }
    h2 {
      font-size: 16px;
    }
    .fold > summary .about {
      order: 1;
      width: 100%;
      padding-left: calc(10px + 12px);
    }
  }
  @container (min-width: 371px) and (max-width: 520px) {
    .cards {
      grid-template-columns: repeat(2, minmax(0, 1fr));
      gap: 8px;
    }
    .card .about {
      font-size: 12px;
    }
  }
`;
