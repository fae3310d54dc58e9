// The time bar is one row. Where it is narrow, its buttons lose their words.

import { css } from "lit";

export const timeBarStyle = css`
  :host {
    --size: max(32px, var(--touch));
    display: flex;
    align-items: center;
    gap: 6px;
    box-sizing: border-box;
    min-width: 0;
    padding: 6px 16px 4px;
    position: relative;
    container-type: inline-size;
  }
  button,
  .choice,
  .jumps,
  .time {
    flex: none;
  }
  button {
    height: var(--size);
    position: relative;
    padding: 0;
    gap: 6px;
  }
  svg {
    flex: none;
    width: 12px;
    height: 12px;
    fill: currentColor;
  }
  .play {
    width: 82px;
    font-weight: 600;
  }
  .step {
    width: 68px;
  }
  .choice {
    position: relative;
    height: var(--size);
  }
  .choice select {
    position: absolute;
    inset: 0;
    width: 100%;
    opacity: 0;
    cursor: pointer;
  }
  .face {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 100%;
    padding: 0 6px 0 8px;
    border: 1px solid var(--line);
    border-radius: 8px;
    font-size: 13px;
  }
  .face svg {
    margin-left: auto;
    color: var(--soft);
  }
  .face small {
    font-size: 11px;
    color: var(--soft);
  }
  .choice:hover .face {
    background: var(--recessed);
  }
  .choice:has(:focus-visible) .face {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  .speed {
    width: 102px;
  }
  .branch {
    width: 112px;
  }
  .time {
    width: 84px;
    padding-right: 8px;
    text-align: right;
    white-space: nowrap;
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }
  .jumps {
    display: var(--jumps, flex);
    border-radius: 8px;
    box-shadow: inset 0 0 0 1px var(--line);
  }
  .jumps button {
    width: var(--size);
  }
  .jumps .choice {
    width: 100px;
  }
  .jumps :is(button, .face) {
    border-color: transparent;
    background: none;
  }
  .jumps .face {
    justify-content: center;
    gap: 2px;
    padding: 0 0 0 2px;
    border-radius: 0;
    border-inline-color: var(--line);
    font-size: 12px;
  }
  .jumps .face svg {
    margin: 0;
  }
  button.verdict {
    flex: 0 1 auto;
    min-width: var(--size);
    margin-left: auto;
    padding: 0 8px;
    border-color: transparent;
    background: none;
    font-size: 13px;
  }
  .verdict.broken {
    border-color: currentColor;
  }
  /* The name of a property can need a second line. */
  .verdict.broken .words {
    max-height: 2lh;
    font-size: 12px;
    line-height: 13px;
    white-space: normal;
    text-align: left;
  }
  .brief {
    display: none;
  }
  .words {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  @container (max-width: 820px) {
    .time:has(~ .branch),
    .jumps:has(+ .branch) .choice {
      display: none;
    }
  }
  @container (max-width: 620px) {
    .word {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .play,
    .step {
      width: max(36px, var(--touch));
    }
    .speed {
      width: 56px;
    }
    .branch {
      width: 44px;
    }
    .face {
      gap: 0;
      padding: 0 2px 0 6px;
      font-size: 12px;
    }
    .face small,
    .jumps .choice {
      display: none;
    }
  }
  /* The timeline's axis has the time too. */
  @container (max-width: 520px) {
    .time {
      display: none;
    }
    .words {
      position: absolute;
      width: 1px;
      height: 1px;
      clip-path: inset(50%);
    }
    button.verdict {
      flex-direction: column;
      gap: 0;
      padding: 0 4px;
      font-size: 14px;
      line-height: 1.1;
    }
    .brief {
      display: block;
      max-width: 100%;
      overflow: hidden;
      text-overflow: ellipsis;
      font-size: 11px;
    }
    .branch ~ .verdict .brief {
      display: none;
    }
  }
  @container (max-width: 370px) {
    .jumps:has(+ .branch) {
      display: none;
    }
  }
  @container (max-width: 340px) {
    .jumps {
      display: none;
    }
  }
  @media (max-width: 820px) {
    :host {
      gap: 2px;
      padding: 4px 6px 2px;
    }
  }
`;
