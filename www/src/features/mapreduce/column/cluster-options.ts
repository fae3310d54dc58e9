// The settings of the cluster and of the job: one line that unfolds, and two switches that stay in sight.

import { count, span } from "@splitbrain/shared/format.js";
import type { Config, Micros } from "@splitbrain/shared/internal/engine.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { hasCombiner as hasPythonCombiner } from "@splitbrain/shared/jobs/scripts.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import type { View } from "../../../model/view.js";
import { isChecked, send, textOf } from "../../../ui/dom/dom.js";
import {
  type Cluster,
  clusterOf,
  MAX_TIMEOUT,
  MAX_WORKERS,
  MIN_TIMEOUT,
  timeoutChoiceOf,
  USUAL_TIMEOUT,
} from "../cluster.js";
import { MAX_REDUCE_TASKS, OWN_PROGRAM, settingsOf } from "../job-draft.js";
import { LANGUAGES } from "../program/language.js";
import { minReduceTasks, reduceTasksOf } from "../program/reduce-tasks.js";
import type { JobState } from "../state.js";
import { JOB_SETTINGS } from "./job-settings.js";

const MODES = {
  lab: "In MIT's lab, reduce tasks start after the last map, and a task that times out runs again.",
  paper:
    "In the paper, maps run near their input, reduce tasks fetch while maps still run, and the coordinator pings the workers (§3.3, §3.4).",
};
const FIELDS = {
  ...JOB_SETTINGS,
  // Only some jobs show these, so the palette does not list them.
  localDisks: { label: "Local disks", about: "Map output stays on the workers' disks" },
  language: { label: "Language", about: "The language of your own program" },
};
type Field = keyof typeof FIELDS;
const SECOND: Micros = 1_000_000;
const RECORDS = { lines: "lines", whole: "whole files" };

export function drawCombiner(state: JobState) {
  return drawSwitch("combine", state.draft.combine, (combine) => state.change({ combine }));
}

export function drawCombinerNote(state: JobState) {
  if (!state.draft.combine) return nothing;
  if (state.reduceTasks === 0) return html`<p class="fine warn">Without reduce tasks, nothing is combined.</p>`;
  if (hasCombiner(state)) return nothing;
  return html`<p class="fine warn">This program has no ${state.isPython ? "combiner" : html`<code>combine</code> function`}, so nothing is combined.</p>`;
}

export function drawMode(state: JobState, { config }: View) {
  const chosen = clusterOf(state.draft, config).mapReduce;
  const choose = (mapReduce: Cluster["mapReduce"]) =>
    state.change({ cluster: { ...state.draft.cluster, mapReduce, intermediate: "shared" } });
  return html`<div class="modes" role="radiogroup" aria-label="How the job runs">${(["lab", "paper"] as const).map(
    (mode) =>
      html`<label title=${MODES[mode]}><input type="radio" name="mode" .checked=${live(mode === chosen)}
        @change=${() => choose(mode)} />as in the ${mode}</label>`,
  )}</div>`;
}

export function drawCluster(state: JobState, { config }: View, canVary: boolean) {
  const { draft } = state;
  const cluster = clusterOf(draft, config);
  const set = (change: Partial<Cluster>) => state.change({ cluster: { ...state.draft.cluster, ...change } });
  const timeout = timeoutOf(state, config);
  const isOther =
    timeout !== (config.taskTimeout ?? USUAL_TIMEOUT) ||
    JSON.stringify(cluster) !== JSON.stringify(clusterOf({ cluster: {} }, config));
  return html`<details class="cluster" @toggle=${reveal}>
      <summary title="The settings of the cluster and of the job"><span>${summaryOf(state, cluster, timeout)}</span></summary>
      <div class="settings">
        <p class="fine">${MODES[cluster.mapReduce]}</p>
        ${drawNumber("workers", cluster.workers, { least: 1, most: MAX_WORKERS }, (workers) => set({ workers }))}
        ${drawTimeout(state, cluster, config)}
        ${drawReduceTasks(state)} ${drawLanguage(state)} ${drawRecords(state)} ${drawHadoopSettings(state)}
        ${drawSwitch("backupTasks", cluster.backupTasks, (backupTasks) => set({ backupTasks }))}
        ${drawSwitch("coordinator", cluster.coordinator === "replicated", (isOn) => set({ coordinator: isOn ? "replicated" : "plain" }))}
        ${drawSwitch("skipBadRecords", draft.skipBadRecords, (skipBadRecords) => state.change({ skipBadRecords }))}
        ${hasLocalDisks(cluster) ? drawSwitch("localDisks", true, () => set({ intermediate: "shared" })) : nothing}
        ${isOther ? html`<p class="fine">Run opens a new cluster with these settings.</p>` : nothing}
        ${
          canVary
            ? html`<button class="link" title="Start a new run with other settings (n)"
                @click=${({ target }: Event) => send(target, "sb-new-run", null)}>Network, disks and seed…</button>
              <a href="#experiment/job" title="Plot the time of this job over the workers, the split size or the combiner">Vary one setting</a>`
            : nothing
        }
      </div>
    </details>`;
}

/** Returns the next job's timeout. Unless the user has chosen it, Run may still fit it to the job's size. */
function timeoutOf({ draft }: JobState, { taskTimeout = USUAL_TIMEOUT }: Config): Micros {
  return draft.taskTimeout === "automatic" ? USUAL_TIMEOUT : (draft.taskTimeout ?? taskTimeout);
}

/** A number counts when the user leaves the field, since “0.05” is typed by way of “0”. An empty field is automatic. */
function drawTimeout(state: JobState, { mapReduce }: Cluster, config: Config) {
  const take = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    if (field.value === "") return state.change({ taskTimeout: "automatic" });
    const taskTimeout = Math.min(MAX_TIMEOUT, Math.max(MIN_TIMEOUT, Math.round(field.valueAsNumber * SECOND)));
    field.value = String(taskTimeout / SECOND);
    state.change({ taskTimeout });
  };
  const { label, about } = FIELDS.taskTimeout;
  const timeout = timeoutOf(state, config);
  const choice = timeoutChoiceOf(state.draft, config);
  const isChosen = choice === null ? timeout !== USUAL_TIMEOUT : choice !== "automatic";
  const usesPings = mapReduce === "paper";
  const hint = usesPings ? "The paper uses pings instead." : "In seconds. Try 0.05: a slower task runs again.";
  return html`<label class="setting" data-setting="taskTimeout" title=${about}>${label}<input type="number" step="any"
      min="0" max=${MAX_TIMEOUT / SECOND} placeholder="automatic" aria-describedby="timeout-hint" ?disabled=${usesPings}
      .value=${isChosen ? String(timeout / SECOND) : ""} @change=${take} /></label>
    <p id="timeout-hint" class="fine under-field">${hint}</p>`;
}

function drawReduceTasks(state: JobState) {
  const { count, statedBy, isFixed } = reduceTasksOf(state.draft, state.program);
  const least = minReduceTasks(state.draft);
  const range = { least, most: MAX_REDUCE_TASKS, isFixed };
  const field = drawNumber("reduceTasks", count, range, (reduceTasks) => state.change({ reduceTasks }));

  let hint = least === 0 ? "With 0, there is no shuffle." : "";
  if (statedBy) hint = isFixed ? `Set by ${statedBy}.` : `Only for a step that gets no number from ${statedBy}.`;
  return html`${field}${hint && html`<p class="fine under-field">${hint}</p>`}`;
}

function drawLanguage(state: JobState) {
  const { program, language } = state.draft;
  if (program !== OWN_PROGRAM) return nothing;
  return drawSelect("language", LANGUAGES, language, (chosen) => state.editProgram(state.own.version.code, chosen));
}

function drawHadoopSettings(state: JobState) {
  const { program, settings } = state.draft;
  // JavaScript reads only the number of reduce tasks, so it shows the field only if it has come with settings.
  if (!state.isPython && settings[program] === undefined) return nothing;

  const { problem } = settingsOf(state.draft);
  const take = (event: Event) => state.change({ settings: { ...settings, [program]: textOf(event) } });
  return html`<label for="hadoop">Hadoop settings</label>
    <textarea id="hadoop" class="mono" rows="3" spellcheck="false" autocapitalize="off" placeholder="stream.num.map.output.key.fields=2"
      title="Key fields, separators, the comparator and the partitioner" aria-describedby="hadoop-hint" aria-invalid=${problem !== undefined}
      .value=${live(settings[program] ?? "")} @input=${take}></textarea>
    <p id="hadoop-hint" class="fine ${problem ? "warn" : ""}">${problem ?? "One name=value on each line, or pasted -D options."}</p>`;
}

function reveal({ target }: Event): void {
  if ((target as HTMLDetailsElement).open) (target as Element).scrollIntoView({ block: "nearest" });
}

export const drawRecords = (state: JobState) =>
  state.isPython
    ? nothing
    : drawSelect("records", RECORDS, state.draft.records, (records) => state.change({ records }));

const hasCombiner = ({ draft, source, isPython }: JobState): boolean =>
  exampleNamed(draft.program)?.hasCombiner ??
  (isPython ? hasPythonCombiner(source ?? "") : /\bcombine\b/.test(source ?? ""));

const hasLocalDisks = ({ mapReduce, intermediate }: Cluster): boolean =>
  mapReduce === "lab" && intermediate === "local";

function reduceTasksText({ draft, program }: JobState): string {
  const tasks = reduceTasksOf(draft, program);
  if (tasks.statedBy && !tasks.isFixed) return `reduce tasks set by ${tasks.statedBy}`;
  return tasks.count === 0 ? "no shuffle" : count(tasks.count, "reduce task");
}

function summaryOf(state: JobState, cluster: Cluster, timeout: Micros): string {
  const { settings, problem } = settingsOf(state.draft);
  return [
    count(cluster.workers, "worker"),
    reduceTasksText(state),
    settings.length > 0 && count(settings.length, "Hadoop setting"),
    problem && "invalid Hadoop settings",
    cluster.backupTasks && "backup tasks",
    hasLocalDisks(cluster) && "local disks",
    cluster.coordinator === "replicated" && "replicated coordinator",
    state.draft.skipBadRecords && "skips bad records",
    cluster.mapReduce === "lab" && `${span(timeout)} timeout`,
  ]
    .filter(Boolean)
    .join(" · ");
}

const drawSwitch = (name: Field, isOn: boolean, set: (isOn: boolean) => void) =>
  html`<label class="switch" data-setting=${name} title=${FIELDS[name].about}><input type="checkbox" role="switch" .checked=${live(isOn)}
    @change=${(event: Event) => set(isChecked(event))} />${FIELDS[name].label}</label>`;

function drawSelect<T extends string>(setting: Field, names: Record<T, string>, chosen: T, set: (value: T) => void) {
  const { label, about } = FIELDS[setting];
  return html`<label class="setting" data-setting=${setting} title=${about}>${label}
    <select aria-label=${label} @change=${(event: Event) => set(textOf(event) as T)}>${Object.entries(names).map(
      ([value, name]) => html`<option value=${value} .selected=${live(value === chosen)}>${name}</option>`,
    )}</select></label>`;
}

interface Range {
  readonly least: number;
  readonly most: number;
  readonly isFixed?: boolean;
}

/** A valid number counts as it is typed. Any other is corrected when the user leaves the field. */
function drawNumber(name: Field, value: number, { least, most, isFixed }: Range, set: (value: number) => void) {
  const take = ({ target, type }: Event) => {
    const field = target as HTMLInputElement;
    if (type === "change" && !field.validity.valid)
      field.value = String(Math.min(most, Math.max(1, Math.round(field.valueAsNumber) || 1)));
    if (field.validity.valid) set(field.valueAsNumber);
  };
  const { label, about } = FIELDS[name];
  return html`<label class="setting" data-setting=${name} title=${about}>${label}<input type="number" min=${least} max=${most} required
    title="${least} to ${most}" ?disabled=${isFixed} .value=${String(value)} @input=${take} @change=${take} /></label>`;
}
