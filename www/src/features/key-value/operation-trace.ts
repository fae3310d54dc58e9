// The trace of a client's operation from its call to its return. Each stop is a button that goes to its step and highlights its node.

import { seconds, span } from "@splitbrain/shared/format.js";
import { css, html, nothing, type TemplateResult } from "lit";
import type { Way } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { highlightOf, partsOf } from "../../model/operation-trace.js";
import { nameIn, type View } from "../../model/view.js";
import { send } from "../../ui/dom/dom.js";

export const wayStyle = css`
  .way {
    align-items: baseline;
    font-family: inherit;
  }
  .way dd {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px;
  }
  .way .now {
    border-color: var(--accent);
  }
`;

/** Draws an operation's path through the cluster. Pointing at a stop highlights only that node and its log entry. */
export function drawWay(way: Way, connection: Connection, view: View): TemplateResult {
  const name = (node: number) => nameIn(view.frame, node);
  // The nodes and the log entries that the operation has touched. A phase without stops shows the text `part.empty` instead.
  const traceHighlight = highlightOf(way);
  return html`<dl class="way small" aria-label="Trace of ${way.text}">${partsOf(way, name).map(
    (part) =>
      html`<dt>${part.name}</dt><dd>${
        part.stops.length === 0
          ? html`<span class="soft">${part.empty || "–"}</span>`
          : part.stops.map((stop) => {
              const stopHighlight = {
                nodes: [stop.node],
                entries: traceHighlight.entries.filter((one) => one.node === stop.node),
              };
              const sinceCall = stop.at - way.called.at;
              const highlightStop = (event: Event) => send(event.currentTarget, "sb-highlight", stopHighlight);
              const highlightTrace = (event: Event) => send(event.currentTarget, "sb-highlight", traceHighlight);
              return html`<button class=${stop.step === view.frame.moment.step ? "now" : ""} title="${stop.said}, at ${seconds(stop.at)}: go there"
              @click=${() => connection.goTo(stop.at, stop.step)} @pointerenter=${highlightStop} @pointerleave=${highlightTrace}
                @focus=${highlightStop} @blur=${highlightTrace}>${name(stop.node)}${
                  stop.note === "" ? nothing : html`<span class="mono">${stop.note}</span>`
                }<span class="soft">${part.name === "called" ? seconds(stop.at) : sinceCall === 0 ? "at once" : `+${span(sinceCall)}`}</span></button>`;
            })
      }${
        part.name === "returned" && way.returned
          ? html`<span class="soft">with <span class="mono">${way.returned.reply === "" ? "(empty)" : way.returned.reply}</span></span>`
          : nothing
      }</dd>`,
  )}</dl>`;
}
