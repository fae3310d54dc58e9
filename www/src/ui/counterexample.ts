// Shows a counterexample after shrinking: its events, and the buttons that copy or save it.

import { errorText } from "@splitbrain/shared/format.js";
import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { protocolIn } from "@splitbrain/shared/saved-run.js";
import { css, html, nothing, type TemplateResult } from "lit";
import type { Shrunk } from "../engine/run-search.js";
import { copyOrShow } from "./dom/copy.js";
import { download } from "./dom/dom.js";

/** A confirmation, an error, or a field with the text if the browser has refused to copy it. */
export type CopyStatus = string | TemplateResult;

/** `file` is the name under which a protocol's code is downloaded. */
export function drawCopyButtons(
  shrunk: Shrunk,
  show: (status: CopyStatus) => void,
  { hasLink = true, file = "protocol.js" } = {},
) {
  const { script } = shrunk;
  const copyLink = () => {
    const link = encode(script).then((run) => `${location.origin}${location.pathname}${PREFIX}${run}`);
    return copyOrShow(link, "Link to copy").then(show, (error: unknown) => show(errorText(error)));
  };
  return html`${hasLink ? html`<button title="The link contains the counterexample and its code" @click=${copyLink}>Copy the link</button>` : nothing}
    ${drawTestButton(shrunk, show, file)}`;
}

function drawTestButton(
  { script, test, regression, breached }: Shrunk,
  show: (status: CopyStatus) => void,
  file: string,
) {
  // A run outside the assumptions shows no bug, so there is no fix for a regression test to guard.
  if (!regression || breached.length > 0)
    return html`<button title="A scenario that fails when the property holds"
      @click=${() => copyOrShow(test, "Test to copy").then(show)}>Copy as a test</button>`;
  const story = file.replace(/\.js$/, ".story.txt");
  const saveCode = () => download(file, [protocolIn(script)?.script.code ?? ""], "text/javascript");
  const save = () => {
    download(story, [regression]);
    show(html`This test fails until the bug is fixed. Put it beside
      <button class="link" title="Download the protocol" @click=${saveCode}>${file}</button>, and run:<br />
      <code class="mono">splitbrain story ${story} --protocol ${file}</code>`);
  };
  return html`<button title="Download a story that fails while the bug is there, and passes after the fix" @click=${save}>Save as a test</button>`;
}

export const drawEvents = (events: readonly string[]) =>
  html`<ol class="event-list" aria-label="What happens">${events.map((event) => html`<li>${event}</li>`)}</ol>`;

export const eventsStyle = css`
  .event-list {
    margin: 4px 0 0;
    padding-left: 24px;
    list-style: decimal;
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  .event-list li:last-child {
    font-weight: 600;
  }
`;
