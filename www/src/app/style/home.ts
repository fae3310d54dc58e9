import { css } from "lit";

export const homeStyle = css`
  :host {
    margin-block: auto;
    padding: 16px 12px 16px clamp(24px, 4.4cqw, 72px);
  }
  h1 {
    margin: 0 0 clamp(12px, 3dvh, 32px);
    font-size: clamp(26px, min(2.5cqw, 4.4dvh), 38px);
    line-height: 1.16;
    letter-spacing: -0.022em;
    text-wrap: balance;
  }
  ul {
    display: grid;
    gap: 8px;
  }
  a {
    color: var(--accent);
    text-decoration-color: color-mix(in oklab, var(--accent), transparent 60%);
    text-underline-offset: 3px;
  }
  a:hover {
    text-decoration-color: currentColor;
  }
  .labs {
    display: grid;
    grid-template: "name go" "about go" / 1fr auto;
    align-items: center;
    gap: 2px 16px;
    margin-bottom: 16px;
    padding: clamp(12px, 2.4dvh, 24px) 16px;
    border-radius: 12px;
    background: var(--accent);
    color: var(--on-accent);
    text-decoration: none;
  }
  .labs:hover {
    background: color-mix(in oklab, var(--accent), var(--ink) 14%);
  }
  .labs b {
    font-size: 20px;
  }
  .system {
    display: grid;
    grid-template: "sign name go" "sign about go" / auto 1fr auto;
    align-items: center;
    column-gap: 16px;
    padding: clamp(8px, 1.4dvh, 16px) 16px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--card);
    color: var(--ink);
    text-decoration: none;
  }
  .system:hover {
    border-color: var(--accent);
    box-shadow: 0 0 0 1px var(--accent);
  }
  .system b {
    font-size: 16px;
  }
  .system span {
    color: var(--soft);
  }
  i {
    grid-area: go;
    font-size: 20px;
    font-style: normal;
  }
  .system i {
    color: var(--accent);
  }
  svg {
    grid-area: sign;
    width: 42px;
    fill: var(--card);
    stroke: var(--accent);
    stroke-width: 1.5;
  }
  svg .full {
    fill: var(--accent);
  }
  dl {
    grid-template-columns: 76px 1fr;
    align-items: center;
    gap: 6px 0;
    margin-top: 16px;
    font: inherit;
    font-size: 13px;
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  @container (max-width: 820px) {
    :host {
      padding: 12px 12px 0;
    }
    h1 {
      margin-bottom: 12px;
      font-size: 20px;
    }
    .labs {
      margin-bottom: 8px;
      padding: 12px;
      font-size: 12px;
    }
    .labs b {
      font-size: 16px;
    }
    ul {
      grid-template-columns: repeat(3, 1fr);
    }
    .system {
      grid-template: "sign" "name";
      justify-items: center;
      gap: 2px;
      padding: 8px 4px 6px;
    }
    .system b {
      font-size: 13px;
    }
    .system :is(span, i) {
      display: none;
    }
    svg {
      width: 28px;
    }
    dl {
      gap: 0;
      margin-top: 4px;
    }
    dd a {
      align-content: center;
      min-height: 32px;
    }
  }
`;

/** The caption has a fixed height, so that the cluster stays in place when the sentence changes. */
export const captionStyle = css`
  :host {
    flex: none;
    display: grid;
    grid-template-rows: 44px 40px;
    place-items: center;
    gap: 4px;
    padding: 0 48px 16px 24px;
    text-align: center;
  }
  p {
    max-height: 100%;
    margin: 0;
    overflow: hidden;
    text-wrap: balance;
  }
  button {
    min-height: max(40px, var(--touch));
    border-color: currentColor;
    color: var(--accent);
    font-size: inherit;
    font-weight: 600;
  }
  button[aria-disabled="true"] {
    color: var(--faint);
    cursor: default;
  }
  @container (max-width: 1100px) {
    :host {
      padding-inline: 0 24px;
      font-size: 12px;
    }
  }
  @container (max-width: 820px) {
    :host {
      grid-template: 70px / 1fr auto;
      justify-items: start;
      gap: 8px;
      padding: 0 12px 4px;
      text-align: left;
    }
  }
`;
