// The choice of a program, with its code.

import { EXERCISES } from "@splitbrain/shared/jobs/exercises.js";
import { EXAMPLES, exampleNamed, GROUP_TITLES } from "@splitbrain/shared/jobs/programs.js";
import { exerciseOf } from "@splitbrain/shared/jobs/samples.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import { beforePaint } from "../../../engine/clock.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import { OWN_PROGRAM, paramFieldsOf } from "../job-draft.js";
import type { JobState } from "../state.js";
import "./listing.js";

/** The programs that the menu has at first. */
const COMMON = ["word-count", "inverted-index", "grep", "sort", "join", "pagerank", "word-count-python"];
/** The value of the entry that adds all other programs. */
const ALL = "all";

export function drawEdit(state: JobState, isEditing: boolean) {
  const toggle = ({ target }: Event) => {
    if (!isEditing && state.source === null) state.chooseProgram(OWN_PROGRAM);
    send(target, "sb-picture", isEditing ? "flow" : "program");
  };
  const title = isEditing ? "Close the editor" : "Open the editor, with a preview of what map and reduce do";
  const label = isEditing ? "Back to the data flow" : state.source === null ? "Write my own" : "Edit";
  return html`<button class="link" title=${title} @click=${toggle}>${label}</button>`;
}

export function drawProgram(state: JobState, isEditing: boolean) {
  const { draft, source } = state;
  // The task of a challenge stays while the user edits its program.
  const exercise = exerciseOf(draft.input);
  const idea = (exercise?.challenge ? exercise : EXERCISES[draft.program])?.about;
  const hasListing = source !== null && !isEditing;
  const about = idea ?? (hasListing ? undefined : exampleNamed(draft.program)?.about);
  const isForMarks = draft.program === "word-count" && !draft.combine && state.hasMarkedWords;
  return html`${drawChoice(state)}${drawParams(state)}
    ${about ? html`<p class="fine">${about}</p>` : nothing}
    ${isForMarks ? html`<p class="fine">Your text has words with more than letters, such as combining marks. This version keeps them whole.</p>` : nothing}
    ${hasListing ? html`<sb-job-listing .code=${source} .language=${state.program.language}></sb-job-listing>` : nothing}`;
}

function drawChoice(state: JobState) {
  const { program, broughtProgram } = state.draft;
  const option = (name: string, title: string) =>
    html`<option value=${name} .selected=${live(name === program)}>${title}</option>`;
  const groups = Object.entries(GROUP_TITLES).map(
    ([id, label]) =>
      html`<optgroup label=${label}>${EXAMPLES.filter(({ group }) => group === id).map(({ name, title }) => option(name, title))}</optgroup>`,
  );
  const common = EXAMPLES.filter(({ name }) => COMMON.includes(name) || name === program);
  const few = [
    ...common.map(({ name, title }) => option(name, title)),
    option(ALL, `All ${EXAMPLES.length} programs…`),
  ];
  const choose = (event: Event) => {
    if (textOf(event) === ALL) return void listAll(state, event.target as HTMLSelectElement);
    state.chooseProgram(textOf(event));
    if (textOf(event) === OWN_PROGRAM || EXERCISES[textOf(event)]?.challenge)
      send(event.target, "sb-picture", "program");
  };
  return html`<select class="choice" aria-label="Program" title=${exampleNamed(program)?.about ?? "map and reduce in JavaScript or Python"} @change=${choose}>
    ${option(OWN_PROGRAM, "My own program")}${broughtProgram.code === "" ? nothing : option("run", "Program of this run")}
    ${state.listsAllPrograms ? groups : few}</select>`;
}

/** Adds all programs to the menu, and opens it again where the browser allows that. */
async function listAll(state: JobState, menu: HTMLSelectElement): Promise<void> {
  state.listAllPrograms();
  await beforePaint();
  menu.value = state.draft.program;
  try {
    menu.showPicker();
  } catch {
    // Safari has no such method, and a frame of another origin may not call it. The user then opens the menu.
  }
}

function drawParams(state: JobState) {
  const { program, pattern, params } = state.draft;
  const field = (label: string, title: string, value: string, usual: string, change: (value: string) => void) =>
    html`<label class="setting">${label}<input class="pattern" title=${title} placeholder=${usual} autocomplete="off" autocapitalize="off"
      spellcheck="false" .value=${live(value)} @input=${(event: Event) => change(textOf(event))} /></label>`;
  if (program === "grep")
    return field("Pattern", "The text to look for in each line", pattern, "", (pattern) => state.change({ pattern }));
  return [...paramFieldsOf(state.draft, state.program)].map(([name, usual]) =>
    field(name, "A parameter of the program", Object.hasOwn(params, name) ? String(params[name]) : "", usual, (value) =>
      state.change({ params: { ...params, [name]: value } }),
    ),
  );
}
