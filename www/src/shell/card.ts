// What stands beside the stage without being asked for: the card of an open story, or in free play what the visitor has managed, or the way
// back into the lessons.

import { html, nothing } from "lit";
import type { Connection } from "../connection/connection.js";
import { doneAfter } from "../lessons/feats.js";
import type { Parts } from "../view-model/parts.js";
import type { View } from "../view-model/view.js";

/**
 * Draws the card beside the cluster: the open story, else a new achievement, else the offer of the lesson with the title
 * `lesson`. `open` and `decline` answer that offer.
 */
export function card(
  connection: Connection,
  view: View,
  { all }: Parts,
  lesson: string | null,
  open: () => void,
  decline: () => void,
) {
  if (connection.story)
    return html`<sb-narrator part="story" .connection=${connection} .view=${view} ?embedded=${!all}></sb-narrator>`;
  if (!all) return nothing;
  const done = doneAfter(view.feats, connection.featsAfter);
  if (done.length > 0) return html`<sb-feat .connection=${connection} .view=${view} .done=${done}></sb-feat>`;
  if (lesson === null) return nothing;
  return html`<p class="offer">Go on with the course: <button class="link" title="The first lesson that you have not done" @click=${open}>${lesson}</button>
    <button class="icon" aria-label="Dismiss the offer" title="The course stays under Learn" @click=${decline}>✕</button></p>`;
}
