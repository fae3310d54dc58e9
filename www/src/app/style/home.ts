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
  .system {
    display: grid;
    grid-template: "sign name go" "sign about go" / auto 1fr auto;
    align-items: center;
    column-gap: 16px;
    padding: clamp(8px, 1.8dvh, 16px) 16px;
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
  .system span,
  .learn span {
    color: var(--soft);
  }
  .system i {
    grid-area: go;
    font-size: 20px;
    font-style: normal;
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
  .learn,
  dl {
    display: grid;
    grid-template-columns: 76px 1fr;
    align-items: baseline;
    gap: 6px 0;
    padding-left: 1px;
  }
  .learn {
    margin: clamp(16px, 3dvh, 24px) 0 12px;
    padding-bottom: 12px;
    border-bottom: 1px solid var(--line);
  }
  .learn > a {
    font-size: 16px;
    font-weight: 700;
  }
  dl {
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
    ul {
      gap: 8px;
    }
    .system {
      column-gap: 12px;
      padding: 8px 12px;
    }
    .system b {
      font-size: 14px;
    }
    .system span,
    .learn span {
      font-size: 12px;
      line-height: 1.3;
    }
    svg {
      width: 34px;
    }
    .learn {
      align-items: center;
      margin: 8px 0 0;
      padding: 0;
      border: 0;
    }
    .learn > a {
      align-content: center;
      min-height: var(--touch);
    }
    dl {
      align-items: center;
      gap: 0;
    }
    dd a {
      align-content: center;
      min-height: var(--touch);
    }
  }
`;
