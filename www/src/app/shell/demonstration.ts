// A demonstration in a workspace: in that of the lessons, or in an author's page.

import { html } from "lit";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import type { Runner } from "../../engine/demonstrations/runner.js";
import { addressOfDemonstration, type DemonstrationRef } from "../../model/demonstrations.js";
import { PLACES } from "../../model/places.js";
import { send } from "../../ui/dom/dom.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Workspace } from "../workspace.js";
import { drawDemonstrationSide } from "./column.js";
import { drawMessages } from "./messages.js";

/** Opens a demonstration in this connection, after downloading the code of all. A notice shows any error. */
export async function showDemonstration(connection: Connection, ref: DemonstrationRef): Promise<void> {
  const code = await tracked(import("../demonstrations/screen.js")).catch(connection.showError);
  if (code) await code.openDemonstration(connection, ref);
}

/** Follows a button that opens a demonstration or, with null, leaves it. */
export function demonstrate(workspace: Workspace, ref: DemonstrationRef | null): void {
  const { connection, place } = workspace;
  const replacesThisRun = !connection.demonstration && (place === null || place === "lesson");
  if (replacesThisRun) {
    // The visitor gets this run back, even if they have not changed it.
    connection.isOwnRun = true;
    workspace.cameFrom = "lesson";
  }

  if (place)
    send(workspace, "sb-go", ref ? addressOfDemonstration(ref) : PLACES[workspace.cameFrom ?? "learn"].address);
  else if (ref) void showDemonstration(connection, ref);
  else void leaveAndPlay(connection);
}

/** Returns to the run of an embedded cluster. It must play, because the console there does not start a paused run. */
async function leaveAndPlay(connection: Connection): Promise<void> {
  const leaving = connection.leaveDemonstration();
  const playback = connection.deferPlayback();
  await leaving;
  if (connection.view?.config.servers) playback.play();
}

export function drawDemonstration(workspace: Workspace, runner: Runner, theme: Theme) {
  const { connection, place, presenter, scenes } = workspace;
  return html`<div class="layout demonstrated" ?inert=${presenter.isOn}>
    ${drawDemonstrationSide(workspace, theme)}
    <div class="main" part="stage">
      <sb-demonstration .connection=${connection} .runner=${runner} ?embedded=${!place}>
        <div class="picture" role="group" aria-label="Cluster">${scenes.drawPicture(theme)}</div>
        ${drawMessages(workspace)}
      </sb-demonstration>
    </div>
  </div>`;
}
