// The box and the backdrop that the dialogs and the command palette share.

import { css } from "lit";

export const dialogBox = css`
  dialog {
    padding: 0;
    color: var(--ink);
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: 14px;
    box-shadow: 0 18px 60px rgb(0 0 0 / 0.28);
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 0.35);
  }
`;
