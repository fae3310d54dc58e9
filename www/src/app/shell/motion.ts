// Between two steps only the time changes. The workspace is then not rendered: the few elements that show the time get
// the view directly.

import type { View } from "../../model/view.js";
import type { Workspace } from "../workspace.js";

/** Selects the pictures, which move in every frame. The diagram has an animation of its own. */
const PICTURES = "sb-stage, sb-service, sb-data-flow, sb-comparison, sb-two-protocols";
/** Selects what has a clock, a playhead or a countdown, and the narration, which can change without a step. */
const CLOCKS = "sb-time-bar, sb-timeline, sb-history, sb-inspector, sb-narrator, sb-screen";

export const movePictures = (workspace: Workspace, view: View): void => pass(workspace, view, PICTURES);
export const moveClocks = (workspace: Workspace, view: View): void => pass(workspace, view, CLOCKS);

function pass({ shadowRoot }: Workspace, view: View, selector: string): void {
  const elements = shadowRoot?.querySelectorAll<Element & { view: View | null }>(selector) ?? [];
  for (const element of elements) element.view = view;
}
