// The way of an operation through the cluster, part by part. Each station is a button that goes to its step and highlights its node.

import { css, html, nothing, type TemplateResult } from "lit";
import type { Way } from "splitbrain";
import type { Connection } from "../connection/connection.js";
import { send } from "../dom/dom.js";
import { seconds, span } from "../parse-and-format/format.js";
import { nameIn, type View } from "../view-model/view.js";
import { highlightOf, partsOf } from "../view-model/way.js";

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
  const all = highlightOf(way);
  return html`<dl class="way small" aria-label="The way of ${way.text}">${partsOf(way, name).map(
    (part) =>
      html`<dt>${part.name}</dt><dd>${
        part.stops.length === 0
          ? html`<span class="soft">${part.empty || "–"}</span>`
          : part.stops.map((stop) => {
              const mine = { nodes: [stop.node], entries: all.entries.filter((one) => one.node === stop.node) };
              const later = stop.at - way.called.at;
              /** Highlights only this stop's node and its log entries. */
              const light = (event: Event) => send(event.currentTarget, "sb-highlight", mine);
              /** Goes back to highlighting the whole path. */
              const dim = (event: Event) => send(event.currentTarget, "sb-highlight", all);
              return html`<button class=${stop.step === view.frame.moment.step ? "now" : ""} title="${stop.said}, at ${seconds(stop.at)}: go there"
              @click=${() => connection.goTo(stop.at, stop.step)} @pointerenter=${light} @pointerleave=${dim} @focus=${light} @blur=${dim}>${name(stop.node)}${
                stop.note === "" ? nothing : html`<span class="mono">${stop.note}</span>`
              }<span class="soft">${part.name === "called" ? seconds(stop.at) : later === 0 ? "at once" : `+${span(later)}`}</span></button>`;
            })
      }${
        part.name === "returned" && way.returned
          ? html`<span class="soft">with <span class="mono">${way.returned.reply === "" ? "(empty)" : way.returned.reply}</span></span>`
          : nothing
      }</dd>`,
  )}</dl>`;
}
