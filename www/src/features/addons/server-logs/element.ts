// What the elements of the logs' view share.

import type { LogPlace } from "@splitbrain/shared/internal/extras.js";
import { html } from "lit";
import "../../../ui/drafts/status.js";
import { Styled } from "../../../ui/panel.js";
import { reading } from "./reading.js";

/** An element that is drawn anew whenever the reading changes. */
export class ReadingElement extends Styled {
  constructor() {
    super();
    reading.redraws(this);
  }
}

export const drawDraftStatus = () =>
  html`<sb-draft-status .draft=${reading.patterns.draft} file="logs.lesson"
    @restore=${(event: CustomEvent<string>) => void reading.restore(event.detail)}></sb-draft-status>`;

/** Draws a line's file and number as a link that chooses the line, in the part `part` if that is given. */
export const lineLink = (place: LogPlace, part?: number) =>
  html`<button class="link mono" title="Show this line, and its place in the picture" @click=${(event: Event) => {
    showPicture(event);
    void reading.chooseLine(place, part);
  }}>${reading.nameOf(place)}</button>`;

/** Asks the view to scroll to the picture, which in one column stands above the element that was clicked. */
export function showPicture({ target }: Event): void {
  target?.dispatchEvent(new Event("sb-picture", { bubbles: true, composed: true }));
}
