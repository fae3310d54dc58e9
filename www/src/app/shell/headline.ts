import { html, nothing } from "lit";
import type { Workspace } from "../workspace.js";

export function drawHeadline({ connection, place, scenes, workshop }: Workspace) {
  const { view } = connection;
  return html`<sb-headline .connection=${connection} .view=${view} .instead=${workshop.layout?.headline(view) ?? null} ?embedded=${!place}
    >${place ? scenes.drawLinks() : nothing}</sb-headline>`;
}
