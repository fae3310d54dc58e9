// Hands out a task as homework: tries it, copies its link, and shows the teacher what the trial has found.

import { count } from "@splitbrain/shared/format.js";
import type { Handout } from "@splitbrain/shared/internal/engine.js";
import { withTask } from "@splitbrain/shared/saved-run.js";
import { html, nothing, type TemplateResult } from "lit";
import { copyOrShow } from "../../ui/dom/copy.js";
import { storyLink } from "./homework.js";

const COPIED =
  "The link for homework is copied. It has the story, the task and the hints, but not the solution or your comments.";

/** Copies the link of a task, and returns the message for the teacher. Rejects if the trial refuses the task. */
export async function copyHandout(trial: Promise<Handout>): Promise<TemplateResult> {
  const link = trial.then(({ text }) => storyLink(text));
  const copied = await copyOrShow(link, "Link to copy", COPIED);

  const { text, needless, untried } = await trial;
  const items = await Promise.all(needless.map((action) => drawNeedless(action, text)));
  const found = html`<b class="warn">The task is also solved without ${items.length === 1 ? "this action" : "any one of these actions"} of your solution:</b>
    <ul>${items}</ul>`;
  const limit = html`<p>The solution is long, so the task was not tried without ${count(untried, "action")} of it.</p>`;
  return html`<p>${copied}</p>${items.length > 0 ? found : nothing}${untried > 0 ? limit : nothing}`;
}

async function drawNeedless({ line, action, run }: Handout["needless"][number], task: string): Promise<TemplateResult> {
  // A run can be too long for a link.
  const link = await storyLink(withTask(run, task)).catch(() => null);
  const watch = html`<a href=${link ?? nothing} target="_blank" title="Opens in a new tab">Watch the run without it</a>`;
  return html`<li>Line ${line}: ${action} ${link ? watch : nothing}</li>`;
}
