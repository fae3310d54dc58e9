// What the page tells the visitor for a while: a notice, the progress of something long, and an achievement. None of
// them lies over the picture.

import { html, nothing } from "lit";
import type { Connection } from "../../engine/connection.js";
import { doneAfter } from "../../features/lessons/achievements/achievements.js";
import { bisect } from "../../model/bisect.js";
import type { Workspace } from "../workspace.js";

export function drawNotice(connection: Connection) {
  if (!connection.notice || connection.notice.kind === "failure") return nothing;
  const { kind, text } = connection.notice;
  return html`<div class="notice ${kind}" role=${kind === "info" ? "status" : "alert"}>
    <p>${text}</p><button aria-label="Dismiss" title="Dismiss (Escape)" @click=${() => connection.dismiss()}>✕</button></div>`;
}

export function drawBusy(connection: Connection) {
  if (!connection.busy) return nothing;
  const { label, fraction } = connection.busy;
  return html`<div class="busy going" role="group" aria-label=${label}><span>${label}…</span><button
    title="Stop this where it is"
    @click=${() => connection.cancel()}
  >Cancel</button>
    <progress max="1" .value=${fraction} aria-label=${label}></progress></div>`;
}

/** The width in pixels from which the time bar has a gap for an achievement. */
const WIDTH_WITH_GAP = 1_200;

/** Draws a new achievement if `where` is its place: the time bar if that has room, and else the foot of the column. */
export function drawAchievement(workspace: Workspace, where: "bar" | "column") {
  const { connection, place, isHome } = workspace;
  const { view, story, achievementsAfter } = connection;
  if (!view || story || !place || isHome) return nothing;
  // An achievement has only its step, and its mark has the time.
  const timeOf = (step: number) => view.marks[bisect(view.marks, (mark) => mark.step >= step)]?.at ?? view.now;
  const done = doneAfter(view.feats, achievementsAfter).filter(
    ({ managed }) => !connection.isDemonstrated(timeOf(managed.step)),
  );
  if (done.length === 0 || where !== (workspace.clientWidth > WIDTH_WITH_GAP ? "bar" : "column")) return nothing;
  return html`<sb-feat where=${where} .connection=${connection} .view=${view} .done=${done}></sb-feat>`;
}
