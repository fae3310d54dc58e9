// The choice of a program, with its code.

import { EXAMPLES, exampleNamed, GROUP_TITLES } from "@splitbrain/shared/jobs/programs.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import type { JobState } from "../state.js";
import "./listing.js";

export function drawEdit(state: JobState, isEditing: boolean) {
  const toggle = ({ target }: Event) => {
    if (!isEditing && state.source === null) state.chooseProgram("script");
    send(target, "sb-scene", isEditing ? "flow" : "program");
  };
  const title = isEditing ? "Close the editor" : "Open the editor, with a preview of what map emits";
  const label = isEditing ? "Back to the data flow" : state.source === null ? "Write my own" : "Edit";
  return html`<button class="link" title=${title} @click=${toggle}>${label}</button>`;
}

export function drawProgram(state: JobState, isEditing: boolean) {
  const { draft, source } = state;
  const about = exampleNamed(draft.program)?.about;
  return html`${drawChoice(state)}
    ${draft.program === "grep" ? drawPattern(state) : nothing}
    ${source === null || isEditing ? about && html`<p class="fine">${about}</p>` : html`<sb-job-listing .code=${source}></sb-job-listing>`}`;
}

export function drawChoice(state: JobState) {
  const { program, broughtCode } = state.draft;
  const option = (name: string, title: string) =>
    html`<option value=${name} .selected=${live(name === program)}>${title}</option>`;
  const groups = Object.entries(GROUP_TITLES).map(
    ([id, label]) =>
      html`<optgroup label=${label}>${EXAMPLES.filter(({ group }) => group === id).map(({ name, title }) => option(name, title))}</optgroup>`,
  );
  const choose = (event: Event) => {
    state.chooseProgram(textOf(event));
    if (textOf(event) === "script") send(event.target, "sb-scene", "program");
  };
  return html`<select class="choice" aria-label="Program" title=${exampleNamed(program)?.about ?? "map and reduce in JavaScript"} @change=${choose}>
    ${option("script", "My own program")}${broughtCode === "" ? nothing : option("run", "Program of this run")}${groups}</select>`;
}

const drawPattern = (state: JobState) =>
  html`<label class="setting">Pattern<input class="pattern" title="The text to look for in each line" autocomplete="off" autocapitalize="off"
    spellcheck="false" .value=${live(state.draft.pattern)} @input=${(event: Event) => state.change({ pattern: textOf(event) })} /></label>`;
