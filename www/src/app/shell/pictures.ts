// The pictures of a run: their names, the runs that offer them, and how each is loaded and drawn.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import { html, type TemplateResult } from "lit";
import { tracked } from "../../engine/clock.js";
import type { PictureId } from "../../model/places.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Workspace } from "../workspace.js";
import "../../features/run/ring/stage.js";

export interface Drawable {
  /** Imports its element, unless that is in the first load. */
  load?(): Promise<unknown>;
  draw(workspace: Workspace, theme: Theme): TemplateResult;
}

interface Picture extends Drawable {
  readonly name: string;
  readonly title: string;
  /** Whether a run offers it; without this function every run does. */
  fits?(run: Config): boolean;
}

export const PICTURES: Readonly<Record<PictureId, Picture>> = {
  flow: {
    name: "Data flow",
    title: "The records of a job, from its input to its output",
    fits: ({ workers }) => workers > 0,
    load: () => tracked(import("../../features/mapreduce/flow/data-flow.js")),
    draw: drawDataFlow,
  },
  program: {
    name: "Program",
    title: "The code of the job, what it emits, and its output",
    fits: ({ workers }) => workers > 0,
    load: () => tracked(import("../../features/mapreduce/program/program.js")),
    draw: ({ connection, panels }) =>
      html`<sb-job-program .connection=${connection} .view=${panels.view}></sb-job-program>`,
  },
  ring: {
    name: "Ring",
    title: "The nodes and their messages at one moment",
    fits: ({ servers, workers }) => servers > 0 || workers === 0,
    draw: drawStage,
  },
  service: {
    name: "Service",
    title: "The clients, and each server's log and store",
    fits: ({ servers, clients, protocol, program }) => servers > 0 && clients > 0 && !protocol && !program,
    load: () => tracked(import("../../features/key-value/picture/service.js")),
    draw: drawService,
  },
  diagram: {
    name: "Diagram",
    title: "Messages over time, with a lane for each node",
    load: () => tracked(import("../../features/run/diagram/diagram.js")),
    draw: ({ connection, panels, place, pictures }, theme) =>
      html`<sb-diagram .connection=${connection} .view=${panels.view} .theme=${theme} ?embedded=${!place}
        .range=${pictures.figure}></sb-diagram>`,
  },
  compare: {
    name: "Compare",
    title: "This run beside another branch of it",
    load: () => tracked(import("../../features/analysis/compare/comparison.js")),
    // Its stages move in every animation frame.
    draw: ({ connection }, theme) =>
      html`<sb-comparison .connection=${connection} .view=${connection.view} .theme=${theme}></sb-comparison>`,
  },
};

/** The bars of a history. Only a stop of a story shows them. */
export const HISTORY: Drawable = {
  load: () => tracked(import("../../features/key-value/picture/history.js")),
  draw: ({ connection }) =>
    html`<sb-history-bars .connection=${connection} .view=${connection.view}></sb-history-bars>`,
};

function drawDataFlow({ connection, selection, pictures, isOnScreen, spotlight, byHand }: Workspace, theme: Theme) {
  return html`<sb-data-flow
    .connection=${connection}
    .view=${connection.view}
    .spotlight=${spotlight}
    .selected=${selection.selected}
    .theme=${theme}
    ?figure=${pictures.figure}
    ?large=${isOnScreen}
    ?moves=${byHand.placement === "boxes"}
  >${byHand.drawForFlow()}</sb-data-flow>`;
}

function drawService({ connection, selection, pictures, spotlight, byHand }: Workspace, theme: Theme) {
  return html`<sb-service
    .connection=${connection}
    .view=${connection.view}
    .spotlight=${spotlight}
    .selected=${selection.selected}
    .followed=${selection.followed}
    .playing=${connection.playing}
    .theme=${theme}
    ?figure=${pictures.figure}
    ?moves=${byHand.placement === "service"}
  >${byHand.drawForService()}</sb-service>`;
}

function drawStage(workspace: Workspace, theme: Theme) {
  const { connection, selection, place, isHome, pictures, byHand, isOnScreen, spotlight } = workspace;
  // By hand, the logs are in the rows with the moves.
  if (pictures.areOnlyLogsShown && byHand.isOn) return html``;
  if (pictures.areOnlyLogsShown && !isOnScreen)
    return html`<sb-log-grid ?figure=${pictures.figure} .connection=${connection} .view=${connection.view} .highlight=${selection.shownHighlight}
      .spotlight=${spotlight}></sb-log-grid>`;

  const isInLaboratory = place !== null;
  const hasLogs = isOnScreen || (isInLaboratory && !isHome && !byHand.isOn);
  const isBare = isOnScreen || isHome || byHand.isOn;
  return html`<sb-stage
    .connection=${connection}
    .view=${connection.view}
    .spotlight=${spotlight}
    .selected=${selection.selected}
    .highlight=${selection.shownHighlight}
    .playing=${connection.playing}
    .theme=${theme}
    ?logs=${hasLogs}
    ?figure=${pictures.figure}
    ?bare=${isBare}
  ></sb-stage>`;
}
