// Shows a counterexample after shrinking: its events, and the buttons that copy it.

import { errorText } from "@splitbrain/shared/format.js";
import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { css, html, nothing, type TemplateResult } from "lit";
import type { Shrunk } from "../engine/run-search.js";
import { copyOrShow } from "./dom/copy.js";

/** A confirmation, an error, or a field with the text if the browser has refused to copy it. */
export type CopyStatus = string | TemplateResult;

export function drawCopyButtons({ script, test }: Shrunk, show: (status: CopyStatus) => void, hasLink = true) {
  const copyLink = () =>
    encode(script)
      .then((run) => copyOrShow(`${location.origin}${location.pathname}${PREFIX}${run}`, "Link to copy"))
      .then(show, (error: unknown) => show(errorText(error)));
  const copyTest = () => copyOrShow(test, "Test to copy").then(show);
  return html`${hasLink ? html`<button title="The link contains the counterexample and its code" @click=${copyLink}>Copy the link</button>` : nothing}
    <button title="A scenario that fails when the property holds" @click=${copyTest}>Copy as a test</button>`;
}

export const drawBeats = (beats: readonly string[]) =>
  html`<ol class="beats" aria-label="What happens">${beats.map((beat) => html`<li>${beat}</li>`)}</ol>`;

export const beatsStyle = css`
  .beats {
    margin: 4px 0 0;
    padding-left: 26px;
    list-style: decimal;
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  .beats li:last-child {
    font-weight: 600;
  }
`;
