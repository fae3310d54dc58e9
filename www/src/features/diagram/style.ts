import { css } from "lit";

export const diagramStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    padding: 0 24px 8px;
  }
  .tools {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 30px;
    margin-top: -6px;
    /* The buttons that choose a picture stand to the right. */
    padding-right: var(--scenes-width, 220px);
  }
  .length {
    font-size: 12px;
    margin-left: 6px;
    white-space: nowrap;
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
    padding: 6px 14px;
    border-radius: 8px;
    background: var(--card);
    border: 1px solid var(--line);
  }
  .told {
    display: flex;
    align-items: center;
    gap: 10px;
    /* Two lines, so that the diagram does not change its size with the sentence. */
    min-height: 44px;
    font-size: 14px;
  }
  .told p {
    flex: 1;
    margin: 0;
  }
  .told span.small {
    display: flex;
    gap: 6px;
  }
  .legend {
    font-size: 12px;
  }
  @container (max-width: 1000px) {
    :host {
      padding: 0 14px 8px;
    }
    .box {
      flex: none;
      height: 460px;
    }
    .tools {
      padding-right: 0;
      margin-top: 0;
      flex-wrap: wrap;
    }
    .told {
      flex-wrap: wrap;
      min-height: 96px;
      align-content: start;
    }
    .told p {
      flex: 1 0 100%;
    }
  }
`;
