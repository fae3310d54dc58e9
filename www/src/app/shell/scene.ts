// How the laboratory pictures the cluster: the ring of servers at one moment, or a scene that is loaded when it is first chosen.

import { html, nothing } from "lit";
import type { Connection } from "../../engine/connection.js";
import type { View } from "../../model/view.js";
import type { Theme } from "../../ui/style/palette.js";

const SCENES = [
  { id: "ring", name: "Ring", title: "The cluster at one moment (d)" },
  { id: "diagram", name: "Diagram", title: "Messages over time, with a lane for each node (d)" },
  { id: "beside", name: "Side by side", title: "This run beside another branch of it (d)" },
] as const;
export type Scene = (typeof SCENES)[number]["id"];

/** Returns the next scene in the order of `SCENES`; after the last one, the first. */
export const sceneAfter = (scene: Scene): Scene =>
  SCENES[(SCENES.findIndex(({ id }) => id === scene) + 1) % SCENES.length]?.id ?? "ring";

export function sceneButtons(shown: Scene, choose: (scene: Scene) => void) {
  return html`<div class="scenes" role="group" aria-label="Picture">${SCENES.map(
    ({ id, name, title }) =>
      html`<button aria-pressed=${id === shown} title=${title} @click=${() => choose(id)}>${name}</button>`,
  )}</div>`;
}

/** Loads the code of a scene. Returns false if the download fails. */
export async function loadScene(scene: Scene): Promise<boolean> {
  try {
    if (scene === "diagram") await import("../../features/diagram/diagram.js");
    if (scene === "beside") await import("../../features/compare/beside.js");
    return true;
  } catch {
    return false;
  }
}

export function drawScene(scene: Scene, connection: Connection, view: View | null, theme: Theme) {
  if (!view) return nothing;
  return scene === "diagram"
    ? html`<sb-diagram .connection=${connection} .view=${view} .theme=${theme}></sb-diagram>`
    : // Its stages move in every animation frame.
      html`<sb-beside .connection=${connection} .view=${connection.view} .theme=${theme}></sb-beside>`;
}
