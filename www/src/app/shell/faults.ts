// The faults at the lower edge of the picture.

import { html, nothing } from "lit";
import type { Workspace } from "../workspace.js";
import "../../features/faults/fault-bar.js";

export function drawFaults({ connection, panels, parts: { controls }, system }: Workspace) {
  if (!controls.has("crash") && !controls.has("break")) return nothing;
  return html`<sb-fault-bar .connection=${connection} .view=${panels.view} .system=${system}></sb-fault-bar>`;
}
