// The lines in the box of a task: what became of each attempt, how far a running one is, and the timeout that the
// coordinator waits for.

import { count, span } from "@splitbrain/shared/format.js";
import { LOCALITIES, type Read } from "@splitbrain/shared/jobs/reads.js";
import { html, nothing, svg } from "lit";
import type { Activity, Flow, FlowAttempt, FlowTask } from "../../../model/job.js";
import { endOf, isAsInPaper } from "../../../model/jobs.js";
import { marks } from "../../../model/marks.js";
import type { View } from "../../../model/view.js";
import { awaitedMaps } from "../records/words.js";

export interface AttemptLine {
  readonly className: "waiting" | "running" | "good" | "fault" | "discarded" | "timeout" | Read["locality"];
  readonly worker: string;
  readonly text: string;
  /** What a narrow box says instead. */
  readonly short: string;
  /** The part of the attempt that is done, or of the timeout that is left, from 0 to 1. */
  readonly fraction?: number;
}

const STEPS: readonly Activity["stage"][] = ["reading", "computing", "writing", "renaming", "reporting"];
/** A healthy attempt of a small job ends before its timeout is worth a line, in microseconds. */
const QUIET = 400_000;

/** Returns what a worker does in one word. For a reduce task, reading is the shuffle. */
export const activityWord = (activity: Activity["stage"], phase: FlowTask["phase"]): string =>
  activity === "reading" && phase === "reduce" ? "fetching" : activity;

export function attemptLines(
  { flow, frame, now }: Pick<View, "flow" | "frame" | "now">,
  task: FlowTask | null,
): AttemptLine[] {
  const waiting = (text: string): AttemptLine => ({
    className: "waiting",
    worker: "",
    text,
    short: text.replace(/ for .*/, ""),
  });
  if (!flow?.job || !task) return [waiting("not started")];
  const { phase, control, taskTimeout, mapsDone } = flow.job;
  const lines = task.attempts.flatMap((attempt): AttemptLine[] => {
    const line = lineOf(flow, task, attempt, now);
    if (attempt.read && (line.className === "running" || line.className === "good"))
      return [line, lineOfRead(flow, attempt.read)];
    const left = Math.max(0, (attempt.deadline ?? 0) - now);
    const isQuiet = line.className === "running" && taskTimeout > QUIET && taskTimeout - left < QUIET;
    if (attempt.deadline === null || isQuiet) return [line];
    const short = taskTimeout < 1e6 ? span(left) : `${(left / 1e6).toFixed(1)} s`;
    return [
      line,
      {
        className: "timeout",
        worker: "",
        text: `timeout in ${short}`,
        short,
        fraction: Math.min(1, left / taskTimeout),
      },
    ];
  });
  if (task.state !== "idle") return lines.length > 0 ? lines : [waiting(task.state === "done" ? "done" : "assigned")];
  if (phase === "failed" || control === "aborted") return lines.length > 0 ? lines : [waiting("not started")];
  if (task.phase === "map" || phase === "reduce") return [...lines, waiting("waits for a worker")];
  const shufflesEarly = isAsInPaper(flow.job) && !frame.rulesOff.includes("early-shuffle");
  return [...lines, waiting(`waits for ${!shufflesEarly ? "the maps" : mapsDone > 0 ? "a worker" : "the first map"}`)];
}

/** Leaves out what would answer a lesson's question: a timeout that runs down, and what a task waits for. */
export const withoutForecasts = (lines: readonly AttemptLine[]): AttemptLine[] =>
  lines
    .filter(({ className }) => className !== "timeout")
    .map((line) => (line.className === "waiting" ? { ...line, text: line.short } : line));

function lineOfRead({ workers }: Flow, { from, locality }: Read): AttemptLine {
  const short = LOCALITIES[locality];
  const source = workers.find(({ id }) => id === from)?.name ?? "Storage";
  return { className: locality, worker: "", text: locality === "local" ? "local read" : `${short}: ${source}`, short };
}

function lineOf({ job, workers }: Flow, task: FlowTask, attempt: FlowAttempt, now: number): AttemptLine {
  const node = workers.find(({ id }) => id === attempt.worker);
  const line = (className: AttemptLine["className"], text: string, short = text) => ({
    className,
    worker: node?.name ?? "",
    text,
    short,
  });
  const end = endOf(task, attempt);
  const { backup, activity, overdueAt } = attempt;
  if (end === "lost") return line("fault", task.phase === "map" ? "✕ output lost" : "✕ input lost", "✕ lost");
  if (end === "crashed") return line("fault", "✕ crashed", "crashed");
  if (end === "failed") return line("fault", "✕ failed");
  if (end === "committed" || task.counted === attempt.attempt)
    return line("good", backup ? "✓ backup won" : "✓ committed", "✓ done");
  if (end === "abandoned") return line("discarded", "abandoned");
  // Once the coordinator has stopped listening, the engine never marks an attempt as late.
  const isLate = end === "late" || job?.phase === "done" || (task.state === "done" && !activity);
  // Only the report is ignored: the attempt's rename still replaces the other attempt's file (§3.3).
  if (isLate) return line("discarded", activity && end !== "late" ? "too late" : "report ignored", "too late");
  const fraction = activity ? progressOf(activity, now) : 0;
  if (node?.status === "paused" || node?.cutOff)
    return { ...line("fault", node.cutOff ? "cut off" : "paused"), fraction };
  const awaited = awaitedMaps(attempt);
  if (awaited > 0) return { ...line("running", `waits for ${count(awaited, "map")}`, "waits"), fraction };
  const stage = activity ? activityWord(activity.stage, task.phase) : "assigned";
  const prefix = task.state === "done" || overdueAt !== null ? "late, " : backup ? "backup, " : "";
  return { ...line("running", prefix + stage, prefix.slice(0, -2) || stage), fraction };
}

/** Each step of an attempt counts for a fifth. */
function progressOf({ stage, done, total, since, until }: Activity, now: number): number {
  const within =
    since !== null && until !== null ? (now - since) / Math.max(1, until - since) : total > 0 ? done / total : 0;
  return (STEPS.indexOf(stage) + Math.min(1, Math.max(0, within))) / STEPS.length;
}

export const attemptsInWords = (lines: readonly AttemptLine[]): string =>
  lines.map(({ worker, text }) => `${worker} ${text.replace(/^[✓✕] /, "")}`.trim()).join(", ");

export function drawAttemptLine(line: AttemptLine, isTight: boolean) {
  const { className, worker, fraction } = line;
  const text = isTight ? line.short : line.text;
  const percent = Math.round((fraction ?? 0) * 100);
  if (className === "timeout")
    return html`<div class="attempt timeout"><svg class="ring" viewBox="0 0 12 12">${svg`<circle cx="6" cy="6" r="4.5" />
      <circle class="left" cx="6" cy="6" r="4.5" pathLength="100" stroke-dasharray="${percent} 100" />`}</svg><span>${text}</span></div>`;
  return html`<div class="attempt ${className}">${worker ? html`<b>${worker}</b>` : nothing}<span>${text}</span>${
    fraction === undefined
      ? nothing
      : html`<progress data-mark=${marks("progress")} max="100" .value=${percent}></progress>`
  }</div>`;
}
