// The parts of a job in words: a split's lines, an attempt, and why there is no output.

import { count, list, seconds, sentence, span } from "@splitbrain/shared/format.js";
import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import type { Read } from "@splitbrain/shared/jobs/reads.js";
import type { Flow, FlowAttempt, FlowJob, FlowSplit, FlowTask, RecordSource } from "../../../model/job.js";
import { type End, endOf, isAsInPaper } from "../../../model/jobs.js";
import type { View } from "../../../model/view.js";
import { isMapOnly, outputWriters } from "./parts.js";

/** Formats a share. Only the whole is 100%, and only nothing is 0%. */
export function percent(part: number, whole: number): string {
  if (part <= 0) return "0%";
  if (part >= whole) return "100%";
  const rounded = Math.round((100 * part) / whole);
  return rounded === 0 ? "<1%" : `${Math.min(99, rounded)}%`;
}

/** Returns what one record of a source is called. */
export function recordNoun({ kind }: RecordSource): string {
  if (kind === "split" || kind === "output") return "line";
  return kind === "groups" ? "group" : "pair";
}

export function linesOf({ firstLine, lines }: Pick<FlowSplit, "firstLine" | "lines">): string {
  const [first, last] = [firstLine, firstLine + lines - 1].map((line) => line.toLocaleString("en"));
  return lines === 0 ? "no lines" : lines === 1 ? `line ${first}` : `lines ${first} to ${last}`;
}

/** Returns a phrase on the workers that have a split; none in the lab. */
export const replicasOf = ({ replicas }: FlowSplit, nameOf: (node: NodeId) => string): string[] =>
  replicas.length > 0 ? [`replicas on ${list(replicas.map(nameOf))}`] : [];

export const timesOf = ({ from, to }: FlowAttempt): string =>
  to === null ? `since ${seconds(from)}` : `${seconds(from)}, for ${span(to - from)}`;

/** Says where a map has read its split, and which part of the network that takes. */
export const readInWords = ({ from, locality }: Read, nameOf: (node: NodeId) => string): string =>
  ({
    local: "local read from its own disk, without the network",
    rack: `same-rack read from ${nameOf(from)}, through the rack's switch`,
    remote: `remote read from ${nameOf(from)}, over the link between racks`,
  })[locality];

/** Returns the number of maps that a reduce task waits for after it has fetched all that exists; otherwise 0. */
export const awaitedMaps = ({ activity, fetching }: FlowAttempt): number =>
  activity?.stage === "reading" && fetching?.length === 0 ? activity.awaited : 0;

const ENDS: Record<Exclude<End, "running">, string> = {
  committed: "✓ Committed: it renamed its files, and the coordinator accepted its report.",
  late: "Its report is ignored: another attempt was committed first.",
  abandoned: "Its worker abandoned it.",
  failed: "Failed.",
  crashed: "✕ Its worker crashed.",
  lost: "Its input or output was lost.",
};

const ACTIVITIES = {
  reading: "Reads its split.",
  computing: "Computes.",
  writing: "Writes temporary files.",
  renaming: "Renames its files.",
  reporting: "Reports to the coordinator.",
};

/** Says what an attempt does, or why it ended, and what the coordinator makes of that. */
export function outcomeOf(task: FlowTask, attempt: FlowAttempt, { now, config }: Pick<View, "now" | "config">): string {
  const { activity, note, deadline, overdueAt, fetched, temporary } = attempt;
  const end = endOf(task, attempt);
  const isFetching = task.phase === "reduce" && activity?.stage === "reading";
  const activityText = isFetching
    ? `Has fetched ${count(fetched?.length ?? 0, "file")}.`
    : activity
      ? ACTIVITIES[activity.stage]
      : "Running.";
  return [
    end === "running" ? activityText : ENDS[end],
    isFetching &&
      activity.awaited > 0 &&
      `It cannot call reduce yet, because it needs ${count(activity.awaited, "more map")}.`,
    task.counted === attempt.attempt && "Its output counts.",
    note && sentence(note),
    deadline !== null && `It times out in ${span(Math.max(0, deadline - now))}.`,
    overdueAt !== null &&
      `${isAsInPaper(config) ? "The coordinator gave up on it" : "It timed out"} at ${seconds(overdueAt)}.`,
    // A finished job has deleted its temporary files.
    end === "crashed" && !temporary && "It was never committed, and files that it had not renamed are never read.",
    temporary?.abandoned && "Its temporary files were never renamed, so nothing reads them.",
  ]
    .filter(Boolean)
    .join(" ");
}

/** Says why the output is missing or incomplete. Returns null if the job is done. */
export function whyIncomplete(flow: Pick<Flow, "job" | "maps" | "reduces">): string | null {
  const { job } = flow;
  if (!job) return "No job has run yet. Press Run, and its output appears here.";
  if (job.phase === "done") return null;
  const maps = flow.maps.length;
  const writers = outputWriters(flow);
  const written = writers.filter(({ output }) => output).length;
  const files = written === 0 ? "no output file" : `${written} of ${count(writers.length, "output file")}`;
  if (job.phase === "failed") return `The job failed. It wrote ${files}.`;
  if (job.control === "aborted") return `The job died with its coordinator. It wrote ${files}.`;
  if (job.mapsDone === maps || written > 0 || isMapOnly(flow))
    return `The job is still running. It has written ${files} so far.`;
  return (
    `No output yet: ${isAsInPaper(job) ? "reduce is called" : "reduce tasks start"} after the last map task, ` +
    `and ${job.mapsDone.toLocaleString("en")} of ${maps.toLocaleString("en")} are done.`
  );
}

/** Says why a job that is done has no line of output. */
export function whyEmpty({ pairsEmitted, inputLines, skippedRecords }: FlowJob): string {
  const skipped =
    skippedRecords > 0 ? ` The program failed on ${count(skippedRecords, "record")}, which the job skipped.` : "";
  return pairsEmitted === 0
    ? `The output is empty: map emitted no pair for the ${count(inputLines, "line")} of the input.${skipped || " Check the program and its input."}`
    : `The output is empty: map emitted ${count(pairsEmitted, "pair")}, but reduce wrote no line.${skipped}`;
}
