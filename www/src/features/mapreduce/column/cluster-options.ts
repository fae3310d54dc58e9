// The settings of the cluster and of the job: one line that unfolds, and the combiner, which stays in sight.

import { count } from "@splitbrain/shared/format.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import type { View } from "../../../model/view.js";
import { isChecked, textOf } from "../../../ui/dom/dom.js";
import { type Cluster, clusterOf, MAX_WORKERS } from "../cluster.js";
import { type JobDraft, MAX_REDUCE_TASKS } from "../job-draft.js";
import type { JobState } from "../state.js";

const MAP_OUTPUT = { shared: "in the shared store", local: "on local disks" };
const AFTER_A_CRASH = {
  shared: "Finished maps survive a crash of their worker, as in MIT's lab.",
  local: "A crashed worker loses its finished maps, and they run again, as in the paper (§3.3).",
};
const RECORDS = { lines: "lines", whole: "whole files" };

export function drawCombiner(state: JobState) {
  const title =
    "Each map task combines its values for one key before the shuffle: less traffic, the same output (§4.3)";
  return drawSwitch("Combiner", title, state.draft.combine, (combine) => state.change({ combine }));
}

export const drawCombinerNote = (state: JobState) =>
  state.draft.combine && !hasCombiner(state)
    ? html`<p class="fine hold">This program has no <code>combine</code> function, so nothing is combined.</p>`
    : nothing;

export function drawCluster(state: JobState, { config }: View) {
  const { draft } = state;
  const cluster = clusterOf(draft, config);
  const set = (change: Partial<Cluster>) => state.change({ cluster: { ...state.draft.cluster, ...change } });
  const isOther = JSON.stringify(cluster) !== JSON.stringify(clusterOf({ cluster: {} }, config));
  return html`<details class="cluster" @toggle=${reveal}>
      <summary title="The settings of the cluster and of the job"><span>${summaryOf(draft, cluster)}</span></summary>
      <div class="settings">
        ${drawNumber("Workers", cluster.workers, MAX_WORKERS, (workers) => set({ workers }))}
        ${drawNumber("Reduce tasks", draft.reduceTasks, MAX_REDUCE_TASKS, (reduceTasks) => state.change({ reduceTasks }))}
        ${drawRecords(state)}
        ${drawSelect("Map output", MAP_OUTPUT, cluster.intermediate, (intermediate) => set({ intermediate }))}
        <p class="fine">${AFTER_A_CRASH[cluster.intermediate]}</p>
        ${drawSwitch(
          "Backup tasks",
          "Near the end, an idle worker makes a second attempt at a slow task, and the first to finish counts (§3.6)",
          cluster.backupTasks,
          (backupTasks) => set({ backupTasks }),
        )}
        ${drawSwitch(
          "Replicated coordinator",
          "Raft servers keep the coordinator's state, so a standby can finish the job after a crash (§3.3)",
          cluster.coordinator === "replicated",
          (isOn) => set({ coordinator: isOn ? "replicated" : "plain" }),
        )}
        ${drawSwitch(
          "Skip bad records",
          "A record on which the program has failed twice is skipped, and the job continues (§4.6)",
          draft.skipBadRecords,
          (skipBadRecords) => state.change({ skipBadRecords }),
        )}
        ${isOther ? html`<p class="fine">Run opens a new cluster with these settings.</p>` : nothing}
      </div>
    </details>`;
}

function reveal({ target }: Event): void {
  if ((target as HTMLDetailsElement).open) (target as Element).scrollIntoView({ block: "nearest" });
}

export const drawRecords = (state: JobState) =>
  drawSelect("Records", RECORDS, state.draft.records, (records) => state.change({ records }));

const hasCombiner = ({ draft, source }: JobState): boolean =>
  exampleNamed(draft.program)?.hasCombiner ?? /\bcombine\b/.test(source ?? "");

function summaryOf({ reduceTasks, skipBadRecords }: JobDraft, cluster: Cluster): string {
  return [
    count(cluster.workers, "worker"),
    count(reduceTasks, "reduce task"),
    cluster.backupTasks && "backup tasks",
    cluster.intermediate === "local" && "local disks",
    cluster.coordinator === "replicated" && "replicated coordinator",
    skipBadRecords && "skips bad records",
  ]
    .filter(Boolean)
    .join(" · ");
}

const drawSwitch = (label: string, title: string, isOn: boolean, set: (isOn: boolean) => void) =>
  html`<label class="switch" title=${title}><input type="checkbox" role="switch" .checked=${live(isOn)}
    @change=${(event: Event) => set(isChecked(event))} />${label}</label>`;

function drawSelect<T extends string>(label: string, names: Record<T, string>, chosen: T, set: (value: T) => void) {
  return html`<label class="setting">${label}<select aria-label=${label} @change=${(event: Event) => set(textOf(event) as T)}>${Object.entries(
    names,
  ).map(
    ([value, name]) => html`<option value=${value} .selected=${live(value === chosen)}>${name}</option>`,
  )}</select></label>`;
}

/** A valid number counts as it is typed. Any other is corrected when the user leaves the field. */
function drawNumber(label: string, value: number, most: number, set: (value: number) => void) {
  const take = ({ target, type }: Event) => {
    const field = target as HTMLInputElement;
    if (type === "change") field.value = String(Math.min(most, Math.max(1, Math.round(field.valueAsNumber) || 1)));
    if (field.validity.valid) set(field.valueAsNumber);
  };
  return html`<label class="setting">${label}<input type="number" min="1" max=${most} required title="1 to ${most}"
    .value=${String(value)} @input=${take} @change=${take} /></label>`;
}
