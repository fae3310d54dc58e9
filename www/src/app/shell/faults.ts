// The faults at the lower edge of the picture.

import { html, nothing } from "lit";
import type { Parts } from "../../model/parts.js";
import type { Workspace } from "../workspace.js";

const hasBar = ({ controls }: Parts) => controls.has("crash") || controls.has("break");

export function drawFaults({ connection, panels, parts, system }: Workspace) {
  const { controls } = parts;
  if (!hasBar(parts)) return nothing;
  return html`<sb-fault-bar .connection=${connection} .view=${panels.view} .system=${system} ?brief=${!controls.has("break")}></sb-fault-bar>`;
}

/** A reader can cut links in any picture. So an embedded cluster without a fault bar gets this button while a link is cut. */
export function drawHeal({ connection, parts }: Workspace) {
  if (hasBar(parts) || !connection.view?.frame.links.length) return nothing;
  return html`<button title="Open all links" @click=${() => void connection.act({ do: "heal" })}>Heal</button>`;
}
