import { css } from "lit";

export const experimentStyle = css`
  :host { container-type: inline-size; }
  article {
    max-width: 1180px;
    margin: 0 auto;
    padding: 16px 24px 56px;
    display: grid;
    gap: 16px 24px;
    align-items: start;
  }
  header, .differences { grid-column: 1 / -1; }
  header p { max-width: 100ch; margin: 0; color: var(--soft); font-size: 14px; }
  a { color: var(--accent); }
  h1 { font-size: 26px; line-height: 1.25; margin: 6px 0; }
  h2 { font-size: 14px; color: var(--ink); }
  section, section + section { background: var(--card); border: 1px solid var(--line); border-radius: 12px; }
  .choices { display: grid; gap: 8px; }
  .choices button { display: block; white-space: normal; text-align: left; padding: 8px 12px; }
  .verdict { margin: 12px 0 0; padding-left: 8px; border-left: 3px solid var(--hold); }
  .verdict.right { border-color: var(--good); }
  .differences ul { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(280px, 100%), 1fr)); gap: 8px 24px; }
  @container (max-width: 820px) {
    article { padding: 12px 12px 40px; }
    h1 { font-size: 20px; }
  }
`;
