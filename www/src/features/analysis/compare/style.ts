// The look of the picture Compare.

import { css } from "lit";

export const besideStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    gap: 6px;
    min-height: 0;
    padding: 0 16px;
    overflow: auto;
    position: relative;
  }
  .bar {
    flex: none;
  }
  select {
    max-width: 190px;
  }
  .body {
    flex: 1;
    display: flex;
    gap: 12px;
    min-height: 230px;
  }
  .both {
    flex: 1;
    min-width: 0;
    display: grid;
    grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1fr);
    gap: 0 16px;
    min-height: 0;
  }
  section,
  section + section {
    /* So both stages begin at the same height. */
    display: grid;
    grid-row: span 3;
    grid-template-rows: subgrid;
    padding: 0;
    border: 0;
    min-width: 0;
  }
  section h2 {
    margin: 0;
    color: var(--ink);
    font-size: 13px;
  }
  section h2 > * {
    display: inline-block;
    margin-left: 8px;
    color: var(--soft);
    font-weight: 400;
  }
  /* The steps of a user's protocol are long sentences, which must not take the room of the clusters. */
  .both.protocol {
    grid-template-rows: auto auto minmax(180px, 1fr);
  }
  .what {
    margin: 0;
    min-height: 50px;
    font-size: 12px;
    line-height: 1.35;
  }
  /* The clusters do not move whenever a sentence is longer. */
  .what.narrated {
    height: 70px;
    overflow: auto;
    font-size: 12px;
  }
  .what b,
  .what > span {
    display: block;
  }
  time {
    color: var(--soft);
    font-variant-numeric: tabular-nums;
  }
  .difference {
    font-size: 12px;
  }
  .since {
    border-color: var(--warn);
  }
  .problem {
    margin: 0;
  }
  .logs {
    flex: none;
    width: 290px;
    font-size: 12px;
  }
  .empty {
    margin: auto;
    max-width: 480px;
  }
  .empty .row {
    justify-content: center;
  }
  /* Without room beside the clusters, the logs follow below them. */
  @container (max-width: 1100px) {
    .body {
      flex: 1 0 auto;
      flex-direction: column;
    }
    .body .both {
      min-height: 290px;
    }
  }
  @container (max-width: 820px) {
    :host {
      padding: 0 8px;
    }
    .both {
      flex: none;
    }
    sb-stage {
      height: 200px;
    }
    sb-data-flow {
      height: 380px;
    }
    .both,
    .both section {
      display: block;
    }
    .what {
      min-height: 0;
    }
  }
`;
