// The first lines of a finished job's output. They stand beside its summary, or below it in a narrow picture.

import { css, html } from "lit";
import type { Connection } from "../../../engine/connection.js";
import type { FlowJob } from "../../../model/job.js";
import type { View } from "../../../model/view.js";
import type { Size } from "../flow/layout.js";
import "../records/first-records.js";
import { WHOLE_OUTPUT } from "../records/parts.js";
import { whyEmpty } from "../records/words.js";
import { jobStateOf } from "../state.js";

const MIN_WIDTH_BESIDE = 620;
/** The part of the picture's height that the result may take below the summary. */
const SHARE_BELOW = 0.45;
/** The heights of a line, and of the padding with a heading that wraps. */
const HEIGHT = { line: 18, frame: 54 };

export function drawFirstLines(connection: Connection, view: View, job: FlowJob, room: Size) {
  const isBelow = room.width < MIN_WIDTH_BESIDE;
  const height = room.height * (isBelow ? SHARE_BELOW : 1);
  const lines = Math.max(2, Math.floor((height - HEIGHT.frame) / HEIGHT.line));
  // The details of a part of the job would cover the button.
  const hasDetails = jobStateOf(connection).opened !== null;
  return html`<div class="result ${isBelow ? "below" : ""}">
    <sb-first-records heading="Result" .connection=${connection} .view=${view} .source=${WHOLE_OUTPUT} .limit=${lines}
      .empty=${whyEmpty(job)}>
      <button class="link" title="Sort, search and download the whole output" ?hidden=${hasDetails}
        @click=${() => jobStateOf(connection).open({ kind: "result" })}>Show all</button>
    </sb-first-records>
  </div>`;
}

export const resultStyle = css`
  .summarized {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 4px 12px;
  }
  .result {
    grid-area: 1 / 2;
    align-self: start;
    width: 230px;
    padding: 6px 8px;
    border: 1px solid var(--faint);
    border-radius: 8px;
    background: var(--card);
    font-size: 12px;
    line-height: 18px;
  }
  .result button.link {
    position: relative;
    margin-left: auto;
  }
  /* A finger needs a larger target than the text. */
  .result button.link::after {
    content: "";
    position: absolute;
    inset: min(0px, 50% - var(--touch) / 2) 0;
  }
  .result.below {
    grid-area: 2 / 1;
    width: auto;
  }
`;
