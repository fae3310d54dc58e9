// The styles that the tools of the key/value service share.

import { css } from "lit";

export { heading, PHONE, warning } from "../../ui/show-me/style.js";

export const switches = css`
  .switch {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: max(24px, var(--touch));
    cursor: pointer;
  }
  .switch input {
    flex: none;
  }
  .switch input:disabled {
    opacity: 0.45;
  }
`;
