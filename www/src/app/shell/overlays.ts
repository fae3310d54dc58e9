// What lies over the page for a while: a notice, the progress of something long, and the dialogs.

import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { Connection } from "../../engine/connection.js";
import type { Tab } from "../../model/parts.js";
import type { View } from "../../model/view.js";

export function notice(connection: Connection) {
  if (!connection.notice || connection.notice.kind === "failure") return nothing;
  const { kind, text } = connection.notice;
  return html`<div class="notice ${kind}" role=${kind === "info" ? "status" : "alert"}>
    <p>${text}</p><button aria-label="Dismiss" title="Dismiss (Escape)" @click=${() => connection.dismiss()}>✕</button></div>`;
}

export function busy(connection: Connection) {
  if (!connection.busy) return nothing;
  const { label, fraction } = connection.busy;
  return html`<div class="busy" role="group" aria-label=${label}><span>${label}…</span><button
    title="Stop this where it is"
    @click=${() => connection.cancel()}
  >Cancel</button>
    <progress max="1" .value=${fraction} aria-label=${label}></progress></div>`;
}

/** Draws the elements of all dialogs, whose code is loaded later. A dialog opens a panel by `openTab`, the protocol editor by `write`. */
export function dialogs(connection: Connection, view: View | null, openTab: (tab: Tab) => void, write: () => void) {
  const { awaitingConsent } = connection;
  return html`<sb-new-run .connection=${connection} .view=${view} @sb-write=${write}></sb-new-run>
    <sb-members .connection=${connection} .view=${view}></sb-members>
    <sb-partition .connection=${connection} .view=${view}></sb-partition>
    <sb-share .connection=${connection} .view=${view} @sb-tab=${(event: CustomEvent<Tab>) => openTab(event.detail)}></sb-share>
    <sb-keys .connection=${connection}></sb-keys>
    ${
      // Each run with programs has a dialog of its own: if another link opens meanwhile, a click must not accept that one's programs.
      awaitingConsent
        ? keyed(awaitingConsent, html`<sb-foreign .connection=${connection} .run=${awaitingConsent}></sb-foreign>`)
        : nothing
    }`;
}
