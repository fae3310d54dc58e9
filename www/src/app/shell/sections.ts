// The element of each section of the column. Their code is loaded after the first picture.

import { html, nothing } from "lit";
import type { Section } from "../../model/sections.js";
import type { Activity, View } from "../../model/view.js";
import { drawEmpty } from "../../ui/panel.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Workspace } from "../workspace.js";

export function drawSection(
  section: Section,
  { connection, panels, selection, pictures, byHand, panelsLoader }: Workspace,
  view: View,
  theme: Theme,
) {
  const failure = panelsLoader.failureOf(section);
  // The notice is just below, so the panel has the cause only when that is gone.
  if (failure) return drawEmpty(failure === connection.notice?.text ? "This panel could not be loaded." : failure);

  switch (section) {
    case "raft":
      return html`<sb-raft-tools .connection=${connection} .view=${view} .crashesLeader=${panels.tools === "raft"}></sb-raft-tools>`;
    case "logs":
      return html`<sb-logs .connection=${connection} .view=${view} .highlight=${selection.shownHighlight}></sb-logs>`;
    case "kv":
      return html`<sb-key-value .connection=${connection} .view=${view} .followed=${selection.followed}
        >${panels.tools === "kv" ? byHand.drawMessages() : nothing}</sb-key-value>`;
    case "history":
      return html`<sb-history .connection=${connection} .view=${view} .theme=${theme}></sb-history>`;
    case "mapreduce":
      return html`<sb-mapreduce .connection=${connection} .view=${view} ?editing=${pictures.shown === "program"}></sb-mapreduce>`;
    case "checks":
      return html`<sb-checks .connection=${connection} .view=${view}></sb-checks>`;
    case "steps":
      return html`<sb-steps .connection=${connection} .view=${view}></sb-steps>`;
    case "rules":
      return html`<sb-rules .connection=${connection} .view=${view}></sb-rules>`;
    case "labs":
      return html`<sb-labs .connection=${connection} .view=${view}></sb-labs>`;
  }
}

/** Draws a job's buttons if `section` is its form. They are outside the form, so that they do not scroll with it. */
export function drawRunBar(section: Section | null, { connection, panels, pictures }: Workspace) {
  const { view } = panels;
  if (section !== "mapreduce" || !view || view.frame.protocol || view.config.workers === 0) return nothing;
  const showActivity = (event: CustomEvent<Activity | null>) => {
    panels.activity = event.detail;
  };
  return html`<sb-run-bar part="panel" @sb-activity=${showActivity} .connection=${connection} .view=${view} .latest=${connection.view?.frame.job ?? null}
    .busy=${connection.busy} ?editing=${pictures.shown === "program"} ?folds=${panels.isNarrow && section === panels.tools}></sb-run-bar>`;
}
