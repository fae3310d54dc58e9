// The element of each tab. All are loaded after the first picture.

import { html } from "lit";
import type { Connection } from "../engine/connection.js";
import type { Theme } from "../model/palette.js";
import type { Tab } from "../model/parts.js";
import type { View } from "../model/view.js";
import type { Highlight, OperationRef } from "../model/way.js";

/** What the panels show. */
interface Shown {
  readonly connection: Connection;
  readonly view: View;
  readonly theme: Theme;
  /** The operation whose way is shown in the key/value panel. */
  readonly followed: OperationRef | null;
  readonly highlight: Highlight | null;
}

export function panel(tab: Tab, { connection, view, theme, followed, highlight }: Shown) {
  switch (tab) {
    case "logs":
      return html`<sb-logs .connection=${connection} .view=${view} .highlight=${highlight}></sb-logs>`;
    case "kv":
      return html`<sb-key-value .connection=${connection} .view=${view} .followed=${followed}></sb-key-value>`;
    case "history":
      return html`<sb-history .connection=${connection} .view=${view} .theme=${theme}></sb-history>`;
    case "mapreduce":
      return html`<sb-mapreduce .connection=${connection} .view=${view} .theme=${theme}></sb-mapreduce>`;
    case "checks":
      return html`<sb-checks .connection=${connection} .view=${view}></sb-checks>`;
    case "steps":
      return html`<sb-steps .connection=${connection} .view=${view}></sb-steps>`;
    case "rules":
      return html`<sb-rules .connection=${connection} .view=${view}></sb-rules>`;
    case "stories":
      return html`<sb-stories .connection=${connection} .view=${view}></sb-stories>`;
    case "labs":
      return html`<sb-labs .connection=${connection} .view=${view}></sb-labs>`;
  }
}
