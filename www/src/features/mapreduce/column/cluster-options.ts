// The settings of the cluster and of the job: one line that unfolds, and two switches that stay in sight.

import { count } from "@splitbrain/shared/format.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { hasCombiner as hasPythonCombiner } from "@splitbrain/shared/jobs/scripts.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import type { View } from "../../../model/view.js";
import { isChecked, textOf } from "../../../ui/dom/dom.js";
import { type Cluster, clusterOf, MAX_WORKERS } from "../cluster.js";
import { type JobDraft, MAX_REDUCE_TASKS } from "../job-draft.js";
import type { JobState } from "../state.js";
import { JOB_SETTINGS, type JobSetting } from "./job-settings.js";

const MODES = {
  lab: "In MIT's lab, reduce tasks start after the last map, and a task that times out runs again.",
  paper:
    "In the paper, maps run near their input, reduce tasks fetch while maps still run, and the coordinator pings the workers (§3.3, §3.4).",
};
/** Only a run that has local disks shows this switch, so the palette does not list it. */
const LOCAL_DISKS = { label: "Local disks", about: "Map output stays on the workers' disks" };
const FIELDS = { ...JOB_SETTINGS, localDisks: LOCAL_DISKS };
const RECORDS = { lines: "lines", whole: "whole files" };

export function drawCombiner(state: JobState) {
  return drawSwitch("combine", state.draft.combine, (combine) => state.change({ combine }));
}

export const drawCombinerNote = (state: JobState) =>
  state.draft.combine && !hasCombiner(state)
    ? html`<p class="fine hold">This program has no ${state.isPython ? "combiner" : html`<code>combine</code> function`}, so nothing is combined.</p>`
    : nothing;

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
  const isOther = JSON.stringify(cluster) !== JSON.stringify(clusterOf({ cluster: {} }, config));
  return html`<details class="cluster" @toggle=${reveal}>
      <summary title="The settings of the cluster and of the job"><span>${summaryOf(draft, cluster)}</span></summary>
      <div class="settings">
        <p class="fine">${MODES[cluster.mapReduce]}</p>
        ${drawNumber("workers", cluster.workers, MAX_WORKERS, (workers) => set({ workers }))}
        ${drawNumber("reduceTasks", draft.reduceTasks, MAX_REDUCE_TASKS, (reduceTasks) => state.change({ reduceTasks }))}
        ${drawRecords(state)}
        ${drawSwitch("backupTasks", cluster.backupTasks, (backupTasks) => set({ backupTasks }))}
        ${drawSwitch("coordinator", cluster.coordinator === "replicated", (isOn) => set({ coordinator: isOn ? "replicated" : "plain" }))}
        ${drawSwitch("skipBadRecords", draft.skipBadRecords, (skipBadRecords) => state.change({ skipBadRecords }))}
        ${hasLocalDisks(cluster) ? drawSwitch("localDisks", true, () => set({ intermediate: "shared" })) : nothing}
        ${isOther ? html`<p class="fine">Run opens a new cluster with these settings.</p>` : nothing}
        ${
          canVary
            ? html`<a href="#experiment/job" title="Plot the time of this job over the workers, the split size or the combiner">Vary one setting</a>`
            : nothing
        }
      </div>
    </details>`;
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

function summaryOf({ reduceTasks, skipBadRecords }: JobDraft, cluster: Cluster): string {
  return [
    count(cluster.workers, "worker"),
    count(reduceTasks, "reduce task"),
    cluster.backupTasks && "backup tasks",
    hasLocalDisks(cluster) && "local disks",
    cluster.coordinator === "replicated" && "replicated coordinator",
    skipBadRecords && "skips bad records",
  ]
    .filter(Boolean)
    .join(" · ");
}

const drawSwitch = (name: keyof typeof FIELDS, isOn: boolean, set: (isOn: boolean) => void) =>
  html`<label class="switch" data-setting=${name} title=${FIELDS[name].about}><input type="checkbox" role="switch" .checked=${live(isOn)}
    @change=${(event: Event) => set(isChecked(event))} />${FIELDS[name].label}</label>`;

function drawSelect<T extends string>(
  setting: JobSetting,
  names: Record<T, string>,
  chosen: T,
  set: (value: T) => void,
) {
  const { label, about } = FIELDS[setting];
  return html`<label class="setting" data-setting=${setting} title=${about}>${label}
    <select aria-label=${label} @change=${(event: Event) => set(textOf(event) as T)}>${Object.entries(names).map(
      ([value, name]) => html`<option value=${value} .selected=${live(value === chosen)}>${name}</option>`,
    )}</select></label>`;
}

/** A valid number counts as it is typed. Any other is corrected when the user leaves the field. */
function drawNumber(name: JobSetting, value: number, most: number, set: (value: number) => void) {
  const take = ({ target, type }: Event) => {
    const field = target as HTMLInputElement;
    if (type === "change") field.value = String(Math.min(most, Math.max(1, Math.round(field.valueAsNumber) || 1)));
    if (field.validity.valid) set(field.valueAsNumber);
  };
  const { label, about } = FIELDS[name];
  return html`<label class="setting" data-setting=${name} title=${about}>${label}<input type="number" min="1" max=${most} required title="1 to ${most}"
    .value=${String(value)} @input=${take} @change=${take} /></label>`;
}
