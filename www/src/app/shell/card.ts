// Chooses the card beside the stage.

import { html, nothing } from "lit";
import type { Connection } from "../../engine/connection.js";
import { doneAfter } from "../../features/lessons/achievements.js";
import type { Parts } from "../../model/parts.js";
import type { View } from "../../model/view.js";

/**
 * Draws the card beside the cluster: the open story, else a new achievement, else the offer of the lesson with the title
 * `lesson`. `open` and `decline` answer that offer.
 */
export function card(
  connection: Connection,
  view: View,
  { all: isFullApp }: Parts,
  lesson: string | null,
  open: () => void,
  decline: () => void,
) {
  if (connection.story)
    return html`<sb-narrator part="story" .connection=${connection} .view=${view} ?embedded=${!isFullApp}></sb-narrator>`;
  if (!isFullApp) return nothing;
  const achievements = doneAfter(view.feats, connection.achievementsAfter);
  if (achievements.length > 0)
    return html`<sb-feat .connection=${connection} .view=${view} .done=${achievements}></sb-feat>`;
  if (lesson === null) return nothing;
  return html`<p class="offer">Go on with the course: <button class="link" title="The first lesson that you have not done" @click=${open}>${lesson}</button>
    <button class="icon" aria-label="Dismiss the offer" title="The course stays under Learn" @click=${decline}>✕</button></p>`;
}
