import { css } from "lit";

export const guestStyle = css`
  ol {
    margin: 0 0 12px;
    padding-left: 16px;
    list-style: decimal;
  }
  a {
    color: var(--accent);
  }
  li {
    margin: 8px 0;
  }
  .drop,
  .going,
  .finding {
    margin: 8px 0;
  }
  .drop .row + p {
    margin: 8px 0 0;
  }
  div.row + :is(.row, p) {
    margin-top: 8px;
  }
  code {
    font: 12px/1.5 var(--mono);
    background: var(--recessed);
    border-radius: 4px;
    padding: 2px 4px;
    overflow-wrap: anywhere;
  }
  .drop {
    border: 1px dashed var(--faint);
    border-radius: 10px;
    padding: 8px;
  }
  h2 {
    font-size: 14px;
    color: var(--ink);
  }
  .invitation h2 {
    margin-bottom: 4px;
    font-size: 20px;
    letter-spacing: -0.02em;
  }
  code.command {
    display: block;
    margin: 4px 0;
    padding: 6px 8px;
    user-select: all;
  }
  /* A line must not break at the hyphen of a flag. */
  code.command span {
    white-space: nowrap;
  }
  .alternatives {
    display: grid;
    gap: 6px;
  }
  .alternatives p {
    margin: 0;
  }
  .alternatives code {
    white-space: nowrap;
  }
  .alternatives button {
    display: grid;
    justify-content: start;
    gap: 0;
    padding: 6px 12px;
    text-align: left;
    white-space: normal;
  }
  .drop.first {
    padding: 12px;
    border-width: 2px;
    background: var(--ground);
  }
  .drop.first .row {
    justify-content: center;
  }
  .drop.first label {
    padding-inline: 12px;
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  .drop button {
    padding-inline: 8px;
  }
  /* The field for the file looks like the buttons beside it. */
  .drop label {
    display: inline-flex;
    align-items: center;
    min-height: max(32px, var(--touch));
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: 8px;
    font-size: 13px;
    cursor: pointer;
  }
  .drop label:hover {
    border-color: var(--faint);
    background: var(--recessed);
  }
  .drop label:focus-within {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
  .row {
    flex-wrap: wrap;
  }
  input[type="number"] {
    width: 84px;
  }
  .finding p {
    margin: 0 0 4px;
  }
  .finding.limit {
    border-left: 3px dashed var(--faint);
  }
  .finding.warning {
    border-left-color: var(--warn);
  }
  .class {
    display: flex;
    gap: 6px;
    color: var(--broken);
    font-size: 12px;
    line-height: 18px;
  }
  .class.limit {
    color: var(--soft);
  }
  .class .sign {
    flex: none;
    box-sizing: border-box;
    width: 16px;
    height: 16px;
    margin-top: 1px;
    border: 1px solid;
    border-radius: 50%;
    font-size: 10px;
    font-weight: 700;
    line-height: 14px;
    text-align: center;
  }
  .class.course .sign {
    border-color: var(--broken);
    background: var(--broken);
    color: var(--card);
  }
  .class.limit .sign {
    border-style: dashed;
  }
  td,
  th {
    vertical-align: top;
    padding: 4px 6px 4px 0;
    text-align: left;
  }
  thead th {
    white-space: nowrap;
  }
  td button {
    margin-right: 4px;
  }
  tbody tr + tr > * {
    border-top: 1px solid var(--line);
  }
  tbody th {
    color: var(--ink);
    font-weight: 400;
  }
  /* The column of a phone is short, and its visitor rarely has a program at hand. */
  @container (max-width: 820px) {
    .invitation {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      padding-top: 8px;
    }
    .invitation > :is(h2, .alternatives) {
      order: -1;
    }
    .alternatives {
      margin-bottom: 12px;
    }
  }
`;
