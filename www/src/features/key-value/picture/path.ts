// The path of the followed operation, below the servers.

import { cut } from "@splitbrain/shared/format.js";
import type { Action, ClientOperation } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { hasConcurrentRequests, nameIn, type View } from "../../../model/view.js";
import { drawOperationTime } from "./operation-time.js";
import { drawStops } from "./stops.js";

/** A path with more events needs the room of the operation's text. */
const LONG_PATH = 8;
/** In a narrower picture the latency stands below the stops. */
const ROOM_FOR_TIME = 900;

/** `width` is that of the picture. */
export function drawPath(
  operation: ClientOperation,
  connection: Connection,
  view: View,
  width: number,
  showsLatency: boolean,
): TemplateResult {
  const request = `${nameIn(view.frame, operation.client)} #${operation.number}`;
  const time = showsLatency ? drawOperationTime(operation, connection, view) : nothing;
  const isTimeBelow = time !== nothing && (width < ROOM_FOR_TIME || operation.path.length > LONG_PATH);
  const command = operation.path.length > LONG_PATH ? "" : html`<span class="mono">${cut(operation.text, 18)}</span>`;
  return html`<div class="path ${isTimeBelow ? "time-below" : ""}">
    <span class="subject" title=${operation.text}>${request} ${command}</span>
    <div class="scroll">${drawStops(operation, connection, view)}</div>
    ${time}
  </div>`;
}

/**
 * Draws what stands in place of a path while no operation is followed. `isForgotten`: the user has chosen one that is
 * too old.
 */
export function drawEmptyState(connection: Connection, view: View, isForgotten: boolean): TemplateResult {
  const client = view.frame.nodes.find((node) => node.client);
  if (hasConcurrentRequests(view.frame))
    return html`<p class="path">Only a sample of the requests is drawn and traced.</p>`;
  if (isForgotten) return html`<p class="path">The path of this operation is not known at this moment.</p>`;
  if (view.logs.longest > 0)
    return html`<p class="path">${client ? "Click an entry to follow its operation." : ""}</p>`;
  if (!client || connection.story) return html`<p class="path">Each operation becomes an entry in the logs.</p>`;
  const put = { client: client.id, key: "x", value: "1" };
  const action: Action =
    view.config.service === "versions" ? { do: "put-at", ...put, version: 0 } : { do: "put", ...put };
  const start = () => connection.actAndPlay(action);
  return html`<p class="path"><button class="primary" title="${client.name} sends this operation" @click=${start}>Try <span class="mono">put x 1</span></button>
    <span>and watch it reach every log, then every store.</span></p>`;
}
