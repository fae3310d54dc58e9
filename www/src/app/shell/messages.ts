// What the page tells the visitor for a while: a notice, and the progress of something long. Neither lies over
// the picture.

import { html, nothing } from "lit";
import type { Connection } from "../../engine/connection.js";
import type { Workspace } from "../workspace.js";

export function drawMessages({ connection }: Workspace) {
  return html`<div class="messages">${drawBusy(connection)}${drawNotice(connection)}</div>`;
}

export function drawNotice(connection: Connection) {
  if (!connection.notice || connection.notice.kind === "failure") return nothing;
  const { kind, text, offersReload } = connection.notice;
  return html`<div class="notice ${kind}" role=${kind === "info" ? "status" : "alert"}>
    <p>${text}</p>${offersReload ? drawReload() : nothing}
    <button aria-label="Dismiss" title="Dismiss (Escape)" @click=${() => connection.dismiss()}>✕</button></div>`;
}

/** The page stores its runs and drafts before it unloads, so a reload keeps them. */
export const drawReload = () =>
  html`<button title="Load the site's new version" @click=${() => location.reload()}>Reload</button>`;

export function drawBusy(connection: Connection) {
  if (!connection.busy) return nothing;
  const { label, fraction } = connection.busy;
  return html`<div class="busy going" role="group" aria-label=${label}><span>${label}…</span><button
    title="Stop this where it is"
    @click=${() => connection.cancel()}
  >Cancel</button>
    <progress max="1" value=${fraction || nothing} aria-label=${label}></progress></div>`;
}
