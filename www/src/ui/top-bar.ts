// The buttons that the page's top bar shares with the workshop's.

import { seconds } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { Connection } from "../engine/connection.js";
import type { Parts } from "../model/parts.js";
import type { View } from "../model/view.js";

export type DialogName = "sb-new-run" | "sb-members" | "sb-partition" | "sb-share" | "sb-keys" | "sb-break-menu";

/** What the buttons need of the page. */
export interface TopBar {
  readonly connection: Connection;
  readonly view: View | null;
  readonly parts: Parts;
  open(dialog: DialogName): void;
  setSmall(small: boolean): void;
}

export const breakSomething = ({ connection, view, parts, open }: TopBar) =>
  html`<span class="break"><button
    aria-haspopup="menu"
    aria-expanded="false"
    title="Break something (f)"
    ?disabled=${!view}
    @click=${() => open("sb-break-menu")}
  >
    <span>Break<span class="rest"> something</span></span><kbd aria-hidden="true">f</kbd></button><sb-break-menu
      .connection=${connection}
      .view=${view}
      ?embedded=${!parts.all}
    ></sb-break-menu></span>`;

/** Draws the button that returns to the visitor's own run, if a story or another run has replaced that run. */
export function backButton(connection: Connection) {
  const run = connection.replacedRuns.at(-1);
  return run
    ? html`<button
        class="back"
        title="Go on with your own run, which you left at ${seconds(run.at)}"
        @click=${() => void connection.takeBack()}
      >◂<span class="hidden-text">Back to</span> my run</button>`
    : nothing;
}

export const shareButton = ({ view, open }: TopBar) =>
  html`<button title="Share, save or open a run (s)" ?disabled=${!view} @click=${() => open("sb-share")}>Share <kbd aria-hidden="true">s</kbd></button>`;

export const keysButton = ({ open }: TopBar) =>
  html`<button class="icon" aria-label="Keys" title="All keys (?)" @click=${() => open("sb-keys")}>?</button>`;

export const detailsButton = ({ parts: { small }, setSmall }: TopBar) =>
  html`<button
    title=${small ? "Show the logs, the checks, the rules, the workers and every control (x)" : "Show only the cluster (x)"}
    @click=${() => setSmall(!small)}
  ><span>${small ? "All" : "Fewer"}<span class="rest"> details</span></span></button>`;
