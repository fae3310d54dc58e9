// The dialogs of the page. Their code is loaded after the first picture.

import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { Connection } from "../engine/connection.js";
import type { Tab } from "../model/parts.js";
import type { View } from "../model/view.js";

export function dialogs(connection: Connection, view: View | null, openTab: (tab: Tab) => void) {
  const { foreign } = connection;
  return html`<sb-new-run .connection=${connection} .view=${view}></sb-new-run>
    <sb-members .connection=${connection} .view=${view}></sb-members>
    <sb-partition .connection=${connection} .view=${view}></sb-partition>
    <sb-share .connection=${connection} .view=${view} @sb-tab=${(event: CustomEvent<Tab>) => openTab(event.detail)}></sb-share>
    <sb-keys .connection=${connection}></sb-keys>
    ${
      // Each run with programs has a dialog of its own: if another link opens meanwhile, a click must not accept that one's programs.
      foreign ? keyed(foreign, html`<sb-foreign .connection=${connection} .run=${foreign}></sb-foreign>`) : nothing
    }`;
}
