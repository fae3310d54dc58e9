// The style sheet of the job form.

import { css } from "lit";

export const formLook = css`
  .fields {
    grid-template-columns: 1fr 1.32fr 0.6fr;
  }
  form > p {
    margin: 0;
  }
  .coming {
    min-height: 150px;
  }
  .options {
    gap: 6px 18px;
  }
  .options label {
    min-height: max(32px, var(--touch));
  }
  code {
    font: 12px var(--mono);
  }
  textarea {
    width: 100%;
    min-height: 90px;
    resize: vertical;
  }
  textarea.mono {
    min-height: 200px;
  }
  @container (max-width: 760px) {
    .shown {
      display: inline;
    }
  }
  @container (max-width: 480px) {
    .fields {
      grid-template-columns: 1fr 1fr;
    }
  }
`;
