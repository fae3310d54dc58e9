// What the page says for a while: a notice, and how far something that takes long has come.

import { html, nothing } from "lit";
import type { Connection } from "../engine/connection.js";

export function notice(connection: Connection) {
  if (!connection.notice) return nothing;
  const { kind, text } = connection.notice;
  return html`<div class="notice ${kind}" role=${kind === "info" ? "status" : "alert"}>
    <p>${text}</p><button aria-label="Dismiss" title="Dismiss (Escape)" @click=${() => connection.dismiss()}>✕</button></div>`;
}

export function busy(connection: Connection) {
  if (!connection.busy) return nothing;
  const { label, fraction } = connection.busy;
  return html`<div class="busy" role="group" aria-label=${label}><span>${label}…</span><button title="Stop this where it is" @click=${() => connection.cancel()}>Cancel</button>
    <progress max="1" .value=${fraction} aria-label=${label}></progress></div>`;
}
