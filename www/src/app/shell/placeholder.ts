// What a workspace shows in place of its layout while it has no run to show: a lesson is loading, or the engine cannot
// start.

import { html, nothing, type TemplateResult } from "lit";
import { missingFeature } from "../../engine/browser-support.js";
import type { Workspace } from "../workspace.js";
import { drawMessages } from "./messages.js";

/** Returns null if the workspace can draw its own layout. */
export function drawPlaceholder(workspace: Workspace): TemplateResult | null {
  const { opener, isHome, connection } = workspace;
  const startFailure = connection.view ? null : opener.startFailure;
  const failure = missingFeature ? html`<b>${missingFeature.problem}</b> ${missingFeature.advice}` : startFailure;
  if (failure)
    return html`<div class="layout">
      ${isHome ? html`<div class="side"><div class="column"><sb-home></sb-home></div></div>` : nothing}
      <div class="main"><div class="starting" role="alert">${failure}</div></div></div>`;
  if (!opener.isLoadingLesson) return null;
  return html`<div class="layout"><div class="main">
    <div class="starting" role="status">Loading the lesson…</div>${drawMessages(workspace)}</div></div>`;
}
