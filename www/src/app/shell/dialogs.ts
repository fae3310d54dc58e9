// The elements of a workspace's dialogs, whose code is loaded later.

import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import { PLACES } from "../../model/places.js";
import type { Workspace } from "../workspace.js";

export type DialogName = "sb-new-run" | "sb-members" | "sb-partition" | "sb-share" | "sb-fault-bar";

export function drawDialogs(workspace: Workspace) {
  const { connection, place, opener, system } = workspace;
  const { view } = workspace.panels;
  const { awaitingConsent } = connection;
  return html`<sb-new-run .connection=${connection} .view=${view} .system=${system} .usual=${PLACES[place ?? "raft"].config}
      @sb-started=${() => void opener.loadShards()}></sb-new-run>
    <sb-members .connection=${connection} .view=${view}></sb-members>
    <sb-partition .connection=${connection} .view=${view}></sb-partition>
    <sb-share .connection=${connection} .view=${view} .workspace=${workspace}></sb-share>
    ${
      // Each run with programs has a dialog of its own: if another link opens meanwhile, a click must not accept that
      // one's programs.
      awaitingConsent
        ? keyed(awaitingConsent, html`<sb-consent .connection=${connection} .run=${awaitingConsent}></sb-consent>`)
        : nothing
    }`;
}
