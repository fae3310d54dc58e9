import { css } from "lit";

export const diagramStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    min-height: 0;
    padding: 0 16px;
  }
  .tools {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 30px;
  }
  .length {
    font-size: 12px;
    margin-left: 6px;
    white-space: nowrap;
  }
  .body {
    display: flex;
    flex: 1;
    gap: 0 12px;
    min-height: 0;
  }
  .chain {
    flex: 0 0 38%;
    list-style: decimal;
    min-height: 0;
    margin: 6px 0 0;
    padding: 0 4px 0 32px;
    overflow: auto;
    overflow-wrap: anywhere;
    font-size: 12px;
  }
  .chain li {
    margin-bottom: 6px;
  }
  .chain li::marker {
    font-weight: 700;
  }
  .chain button.link {
    white-space: nowrap;
  }
  .chain-key {
    color: var(--ink);
  }
  .chain-key::before {
    content: "";
    display: inline-block;
    width: 16px;
    border-top: 3px solid var(--broken);
    vertical-align: middle;
  }
  .chain-key b {
    display: inline-block;
    width: 16px;
    margin-right: 4px;
    border-radius: 50%;
    background: var(--ink);
    color: var(--ground);
    line-height: 16px;
    text-align: center;
  }
  .box {
    position: relative;
    flex: 1;
    min-height: 0;
    margin-top: 6px;
    border-radius: 8px;
    cursor: crosshair;
    touch-action: none;
    overflow: hidden;
  }
  :host([embedded]) .box {
    touch-action: pan-y;
  }
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  .going {
    position: absolute;
    inset: 40% 0 auto;
    margin: auto;
    width: fit-content;
    padding: 6px 12px;
    border-radius: 8px;
    background: var(--card);
    border: 1px solid var(--line);
  }
  .event-description {
    display: flex;
    align-items: center;
    gap: 8px;
    /* Two lines, so that the diagram does not change its size with the sentence. */
    height: 42px;
    flex: none;
    overflow: auto;
    font-size: 13px;
  }
  .event-description p {
    flex: 1;
    margin: 0;
  }
  .event-description span.small {
    display: flex;
    gap: 6px;
  }
  .legend {
    row-gap: 0;
    font-size: 12px;
  }
  @container (max-width: 620px) {
    :host {
      padding: 0 8px;
    }
    .body {
      flex-direction: column;
    }
    .tools {
      gap: 2px;
    }
    select {
      width: 84px;
    }
    .length {
      white-space: normal;
      line-height: 1.15;
      margin-left: 2px;
    }
    .event-description {
      height: 50px;
      gap: 6px;
      font-size: 12px;
      line-height: 1.3;
    }
  }
`;
