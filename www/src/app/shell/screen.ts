// The screen of a story or a presentation in a workspace, and the ways into a story and out of it.

import { STORY } from "@splitbrain/shared/link.js";
import { html, nothing, type TemplateResult } from "lit";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { addressOfDemonstration, type DemonstrationRef, storyOf } from "../../model/demonstrations.js";
import { PLACES } from "../../model/places.js";
import { send } from "../../ui/dom/dom.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Workspace } from "../workspace.js";
import { openLink } from "./address.js";
import { drawScreenSide } from "./column.js";
import { drawMessages } from "./messages.js";

/** Follows a button that opens a demonstration or, with null, leaves it. */
export function demonstrate(workspace: Workspace, ref: DemonstrationRef | null): void {
  const { connection, place, opener } = workspace;
  // The demonstration that waits is begun anew, like any other.
  if (ref && connection.waitingStory) opener.link = "";
  const replacesThisRun = !workspace.isNarrating && (place === null || place === "lesson");
  if (replacesThisRun) {
    // The visitor gets this run back, even if they have not changed it.
    connection.isOwnRun = true;
    workspace.cameFrom = "lesson";
  }
  if (replacesThisRun || !ref) workspace.pictures.isSideTrip = ref !== null;

  if (place)
    send(workspace, "sb-go", ref ? addressOfDemonstration(ref) : PLACES[workspace.cameFrom ?? "learn"].address);
  else if (ref) openLink(connection, STORY + storyOf(ref)).catch(connection.showError);
  else void leaveAndPlay(connection);
}

/** Returns to the run of an embedded cluster. It must play, because the console there does not start a paused run. */
async function leaveAndPlay(connection: Connection): Promise<void> {
  connection.pause();
  const playback = connection.deferPlayback();
  await connection.reopenPreviousRun();
  if (connection.view?.config.servers) playback.play();
}

/** Downloads the screen's code. After a failure, the run goes on in free play. */
export function loadScreen({ connection, presenter }: Workspace): void {
  if (customElements.get("sb-screen")) return;
  tracked(import("../narration/screen.js")).catch((error: unknown) => {
    presenter.set(false);
    if (connection.isNarrating) connection.endStory();
    connection.showError(error);
  });
}

export function drawScreen(workspace: Workspace, theme: Theme): TemplateResult {
  const { presenter, pictures, place } = workspace;
  return html`<div class="layout demonstrated ${presenter.isOn ? "presented" : ""}">
    ${presenter.isOn ? nothing : drawScreenSide(workspace, theme)}
    <div class="main" part="stage">
      <sb-screen .workspace=${workspace} exportparts=${place ? "story" : nothing}>
        <div class="picture" role="group" aria-label="Cluster">${pictures.draw(theme)}</div>
        <div slot="messages">${drawMessages(workspace)}</div>
      </sb-screen>
    </div>
  </div>`;
}

/** Draws the stepper of a story that waits for the visitor. It stands below the layout of free play. */
export function drawResumeBar(workspace: Workspace): TemplateResult | typeof nothing {
  const { connection, opener, place } = workspace;
  const story = connection.waitingStory;
  if (!story || !connection.view) return nothing;

  const dismiss = (): void => {
    connection.setWaitingStory(null);
    opener.link = "";
    if (place) send(workspace, "sb-go", PLACES.lesson.address);
  };
  const { task, stops, title } = story;
  // A task stays within reach, because it may hold a solution that is yet to be handed in.
  const rest = task?.left
    ? html`<span><b>${title}</b> ${task.solution ? "is solved" : nothing}</span>`
    : html`<span><b>${title}</b> ${story.shownStop(connection.view) + 1} of ${stops.length}</span>
      <button class="link" title="Leave the story, and keep this run" @click=${dismiss}>Free play</button>`;
  return html`<div class="resume-bar small" role="group" aria-label=${story.demonstration ? "Demonstration" : "Waiting story"}>
    <button class="primary" title=${task?.left ? "Go on with the task where you left it" : "Go on with the story’s own run"}
      @click=${() => void story.resume()}>${story.resumeLabel(connection.view)}</button>${rest}</div>`;
}
