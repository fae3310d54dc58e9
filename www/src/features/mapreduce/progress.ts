// The progress of a job: its phases, a tile for each task, how many tasks were repeated, and how it ended.

import { inWords, seconds, span } from "@splitbrain/shared/format.js";
import { css, html, nothing, type TemplateResult } from "lit";
import type { Job, Task } from "splitbrain";
import { application, countDone, isOver, repetitions, taskInWords, tileClasses, whatNext } from "../../model/jobs.js";
import { nameIn, type View } from "../../model/view.js";
import { positionText } from "./form.js";

export interface JobActions {
  /** Whether this run may run no programs. */
  readonly refused: boolean;
  /** Simulates as fast as possible until the job is over. */
  runToEnd(): void;
  edit(code: string): void;
  /** Submits the same job again; null if that is not possible. */
  resubmit: (() => void) | null;
}

/** The classes of each kind of tile, and what it means. */
const LEGEND = [
  ["", "idle map"],
  ["reduce", "idle reduce"],
  ["running", "running"],
  ["done", "done"],
  ["again", "reassigned"],
  ["running backup", "with a backup"],
  ["failed", "failed"],
];

/** Draws a job's progress: a bar for each phase, a tile for each task, the repeated work, and its failure or the check of its output. */
export function progressView(view: View, job: Job, actions: JobActions): TemplateResult {
  const name = (node: number) => nameIn(view.frame, node);
  // Short texts on the work that was done more than once. Below, `job.unportable` means that the run may differ on another machine.
  const repeated = repetitions(job);
  const finished = `${countDone(job.maps)} of ${job.maps.length} maps and ${countDone(job.reduces)} of ${job.reduces.length} reduces done`;
  return html`<section>
    <h2>${application(job.app).label}, submitted at ${seconds(job.submittedAt)}${durationText(view, job)}</h2>
    ${drawLoadingBar(job)}${drawPhaseBar("map", job.maps)}${drawPhaseBar("reduce", job.reduces)}
    <div class="tiles" role="img" aria-label="Tasks: ${finished}, ${job.reissued} reassigned, ${job.backups} backups, ${job.lost} lost">
      ${[...job.maps, ...job.reduces].map(
        (task, i) =>
          html`<i class="${tileClasses(task)}${i < job.maps.length ? "" : " reduce"}" title="${task.input}: ${taskInWords(task, name)}"></i>`,
      )}
    </div>
    <div class="legend" aria-hidden="true">${LEGEND.map(([classes, words]) => html`<span><i class=${classes}></i>${words}</span>`)}</div>
    ${repeated.length > 0 ? html`<p class="hold">${repeated.join(" · ")}</p>` : nothing}
    ${failure(job, actions)}${drawOutputCheck(job)}
    ${
      job.unportable
        ? html`<p class="soft">The program reached a limit of memory or stack, or was not run here.
            Such limits differ between machines, so from this moment on the run may differ on another machine.</p>`
        : nothing
    }
    ${isOver(job) ? nothing : runToEndButton(actions)}
  </section>`;
}

const runToEndButton = (actions: JobActions) =>
  html`<div class="row"><button title="As fast as this machine can; it can be cancelled at any time" @click=${actions.runToEnd}>Run to the end</button></div>`;

/** Returns the end of the job's heading: how long it has been running, or how long it took to finish or fail. */
function durationText(view: View, job: Job): string {
  const took = span((job.doneAt ?? view.now) - job.submittedAt);
  if (job.phase === "failed") return `, failed after ${took}`;
  return job.doneAt === null ? `, running for ${took}` : `, done in ${took}`;
}

const drawLoadingBar = (job: Job) =>
  job.phase === "loading" ? progressBar("loading", "inputs stored", job.loaded, job.maps.length) : nothing;

const drawPhaseBar = (name: string, tasks: readonly Task[]) =>
  progressBar(name, `${name} tasks done`, countDone(tasks), tasks.length);

/** Draws a bar that shows `done` of `all`. `name` is written before it, and `label` is for screen readers. */
function progressBar(name: string, label: string, done: number, all: number) {
  return html`<div class="phase">
    <span>${name}</span>
    <progress max=${Math.max(1, all)} .value=${done} aria-label=${label}></progress>
    <span class="number fine">${done} of ${all}</span>
  </div>`;
}

function failure(job: Job, actions: JobActions) {
  // `code` is the user's own program; null for a built-in application, which cannot be edited.
  const { failure, code } = job;
  if (job.phase !== "failed" || !failure) return nothing;
  return html`<div class="trouble" role="alert"><p><b>The job failed</b> in ${failure.task}: ${positionText(failure)}${failure.message}</p>
    <p class="soft">${whatNext(job, actions.refused)}</p>
    <div class="row">${
      code === null || actions.refused
        ? nothing
        : html`<button class="primary" title="The program, at the line that failed" @click=${() => actions.edit(code)}>Edit</button>`
    }
    ${actions.resubmit ? html`<button title="The same job once more" @click=${actions.resubmit}>Submit again</button>` : nothing}</div></div>`;
}

const drawOutputCheck = (job: Job) =>
  job.equal === null
    ? nothing
    : html`<p class="verdict ${job.equal ? "good" : "broken"}" role="status">${
        job.equal ? "✓ The output equals the sequential run's." : "✕ The output differs from the sequential run's."
      }</p>`;

/** What a job waits for: its number, a standby that takes over, or the restart of a coordinator. */
export type Wait = "number" | "standby" | "restart";

const WAITS = {
  number: [
    "The job is submitted",
    "It gets its number when the coordinator in charge has put it into the servers' log. " +
      "Until then it is only in the memory of one coordinator, and a crash loses it.",
  ],
  standby: [
    "No coordinator is in charge",
    "The standby takes over when it has heard nothing for two to three seconds. " +
      "It reads from the servers' log which tasks are finished, and continues from there (§3.3).",
  ],
  restart: [
    "Every coordinator is down",
    "Restart one of them below. The servers' log says which tasks are finished, and the job continues from there (§3.3).",
  ],
} as const;

export function waitingView(wait: Wait, actions: JobActions): TemplateResult {
  const [title, words] = WAITS[wait];
  return html`<section><h2>${title}</h2><p role="status">${words}</p>${wait === "restart" ? nothing : runToEndButton(actions)}</section>`;
}

/**
 * Explains a coordinator's crash, which was at time `at` (microseconds). `died`: whether a job was lost with it. `replicated`:
 * whether the run has a standby coordinator.
 */
export function diedView(
  died: boolean,
  replicated: boolean,
  at: number | null,
  resubmit: (() => void) | null,
): TemplateResult {
  const again = html`<div class="row"><button
    class="primary"
    title="Submits the same job to a coordinator that is up"
    @click=${resubmit}
  >Submit again</button></div>`;
  const advice = resubmit
    ? "Submit the job again, which restarts the coordinator"
    : "Restart the coordinator and run the job again below";
  const explanation = replicated
    ? html`<p>Another coordinator took over while the inputs of the job were being stored, and only the previous coordinator has them.
        Once the inputs are stored, a job survives the crash of its coordinator.</p>`
    : html`<p>The coordinator crashed${at === null ? "" : ` at ${seconds(at)}`}.
        What it knew about the job was only in its memory, and the workers get no more tasks.</p>
      <blockquote cite="https://research.google/pubs/pub62/">“However, given that there is only a single master, its failure is unlikely;
        therefore our current implementation aborts the MapReduce computation if the master fails.
        Clients can check for this condition and retry the MapReduce operation if they desire.” <span class="soft">§3.3</span></blockquote>
      <p class="soft">${advice}; or start a new run (n) with a replicated coordinator, and see it survive.</p>`;
  return html`<section><h2>${died || replicated ? "The job died with its coordinator" : "The coordinator is down"}</h2>
    <div class="trouble" role="alert">${explanation} ${resubmit ? again : nothing}</div></section>`;
}

/** Draws the table of a job's counters: those of the library, and those of the program itself (§4.9). */
export function countersView(job: Job): TemplateResult | typeof nothing {
  if (job.counters.length === 0) return nothing;
  return html`<section><h2>Counters</h2>
    <table class="counters" aria-label="Counters"><thead class="hidden-text"><tr><th scope="col">what</th><th scope="col">how many</th></tr></thead>
    <tbody>${job.counters.map(
      ({ name, value }) =>
        html`<tr><th scope="row">${inWords(name)}</th><td class="number">${value.toLocaleString("en")}</td></tr>`,
    )}</tbody></table></section>`;
}

export const progressLook = css`
  .phase {
    display: grid;
    grid-template-columns: 60px 1fr 84px;
    align-items: center;
    gap: 10px;
    padding: 3px 0;
  }
  .tiles {
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
    margin: 10px 0 4px;
  }
  .tiles i,
  .legend i {
    width: 12px;
    height: 12px;
    border-radius: 3px;
    background: var(--line);
  }
  .tiles i.reduce,
  .legend i.reduce {
    border-radius: 50%;
  }
  i.reduce {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--faint);
  }
  /* Each state has a shape besides its colour: hollow, full, crossed, or split. */
  i.running {
    background: radial-gradient(var(--card) 35%, var(--faint) 40%);
    box-shadow: none;
  }
  i.backup {
    background: linear-gradient(to right, var(--faint) 38%, var(--card) 38% 62%, var(--faint) 62%);
  }
  i.done {
    background: var(--soft);
    box-shadow: none;
  }
  i.reduce.done {
    background: var(--ink);
  }
  i.failed {
    background:
      linear-gradient(45deg, transparent 42%, var(--hold) 42% 58%, transparent 58%),
      linear-gradient(-45deg, var(--line) 42%, var(--hold) 42% 58%, var(--line) 58%);
  }
  i.again {
    outline: 1.8px solid var(--hold);
    outline-offset: -1px;
  }
  .legend ~ p,
  .legend ~ .row,
  .legend ~ .trouble {
    margin-top: 12px;
  }
  .trouble {
    border-left: 3px solid var(--hold);
    padding-left: 12px;
  }
  .trouble p,
  .trouble blockquote {
    margin: 0 0 8px;
    overflow-wrap: anywhere;
  }
  .trouble blockquote {
    font-style: italic;
  }
  .verdict {
    font-weight: 600;
    margin: 8px 0 0;
  }
`;
