// The bars of the workers' lanes: one for each attempt at a task, and the coordinator's wait after a crash.

import { seconds, sentence, span } from "@splitbrain/shared/format.js";
import type { Micros, NodeId } from "@splitbrain/shared/internal/engine.js";
import { LOCALITIES } from "@splitbrain/shared/jobs/reads.js";
import type { Flow, FlowAttempt, FlowJob, FlowTask, TaskRef } from "../../../../model/job.js";
import { type End, endOf, isAsInPaper } from "../../../../model/jobs.js";
import type { Bar } from "../bars.js";
import type { Span } from "../compress.js";

export interface AttemptBar extends Bar {
  readonly task: TaskRef;
  readonly end: End;
  /** The labels from the longest to the shortest. */
  readonly labels: readonly string[];
  /** When the coordinator gave up an attempt that was still running. */
  readonly overdueAt: Micros | null;
  /** In the paper: when a reduce task had fetched its last file. */
  readonly fetchedAt: Micros | null;
  /** The time after a crash in which the coordinator still counted on the attempt. */
  readonly wait: (Span & { readonly labels: readonly string[] }) | null;
}

/** How an attempt ended: its sign, its word in a label, and its description. */
const ENDS: Record<End, readonly [sign: string, word: string, description: string]> = {
  running: ["", "", "still running"],
  committed: ["", "", "committed"],
  late: ["–", "report ignored", "report ignored, because another attempt was committed first"],
  failed: ["!", "failed", "failed"],
  crashed: ["✕", "crashed", "ended by a crash of the worker"],
  abandoned: ["–", "abandoned", "abandoned by its worker"],
  lost: ["∅", "lost", "its input or its output was lost"],
};

/** A task that has not changed keeps its identity from view to view, so its labels are made only once. */
const barsOfTask = new WeakMap<FlowTask, AttemptBar[]>();

/** Returns the bars of all attempts, in the order in which they began. */
export function barsOf({ job, maps, reduces }: Flow): AttemptBar[] {
  if (!job) return [];
  const all = [...maps, ...reduces]
    .flatMap((task) => {
      const bars = barsOfTask.get(task) ?? task.attempts.map((attempt) => barOf(attempt, task, job));
      barsOfTask.set(task, bars);
      return bars;
    })
    .sort((a, b) => a.from - b.from);
  return isAsInPaper(job) ? stacked(all) : all;
}

/**
 * Gives a map and a reduce task that run on one worker at the same time half of its lane each. The others keep room for
 * a label.
 */
function stacked(bars: readonly AttemptBar[]): AttemptBar[] {
  const until = ({ to }: Span) => to ?? Number.POSITIVE_INFINITY;
  const longest = new Map<NodeId, AttemptBar>();
  const halved = new Set<AttemptBar>();
  for (const bar of bars) {
    const earlier = longest.get(bar.node);
    if (earlier && until(earlier) > bar.from && earlier.task.phase !== bar.task.phase) halved.add(earlier).add(bar);
    if (!earlier || until(bar) > until(earlier)) longest.set(bar.node, bar);
  }
  return bars.map((bar) => (halved.has(bar) ? { ...bar, half: bar.task.phase === "map" ? 0 : 1 } : bar));
}

function barOf(attempt: FlowAttempt, task: FlowTask, job: FlowJob): AttemptBar {
  const { worker, from, to, backup, ordinal, overdueAt, note, read, fetchedAt } = attempt;
  const { phase, number } = task;
  const end = endOf(task, attempt);
  const [sign, word, description] = ENDS[end];
  const name = `${phase} ${number}`;
  const title = name + (backup ? ", backup" : ordinal > 1 ? " again" : "");
  const brief = `${phase[0]}${number}`;
  const labels = word
    ? [`${sign} ${title}, ${word}`, `${sign} ${name}`, `${sign} ${brief}`, sign]
    : [title, `${name}${backup ? " B" : ordinal > 1 ? " ↻" : ""}`, brief];
  const input = read
    ? `, ${LOCALITIES[read.locality]} read`
    : fetchedAt
      ? `, fetching until ${seconds(fetchedAt)}`
      : "";
  if (read && !word) labels.unshift(title + input);
  const when = to === null ? `since ${seconds(from)}` : `from ${seconds(from)} to ${seconds(to)}`;
  const overdue = overdueAt === null ? "" : `. The coordinator gave it up at ${seconds(overdueAt)}`;
  return {
    node: worker,
    from,
    to,
    text: title,
    words: `${title}, ${when}${input}, ${description}${overdue}${note ? `. ${sentence(note)}` : ""}`,
    tone: word ? "failed" : "plain",
    point: null,
    operation: null,
    task: { phase, number },
    fetchedAt,
    end,
    labels,
    overdueAt: end === "crashed" ? null : overdueAt,
    wait: end === "crashed" ? waitAfter(attempt, task, job) : null,
  };
}

function waitAfter(attempt: FlowAttempt, { attempts, state }: FlowTask, job: FlowJob): AttemptBar["wait"] {
  // A coordinator that has lost its job waits for nothing.
  if (attempt.to === null || (job.control === "aborted" && attempt.overdueAt === null)) return null;
  const timeOut = `${span(job.taskTimeout)} timeout`;
  const labels = isAsInPaper(job)
    ? ["the coordinator's pings go unanswered", "unanswered pings", "pings"]
    : [`the coordinator waits for its ${timeOut}`, `waits for the ${timeOut}`, timeOut];
  const isAwaited = isAsInPaper(job) ? attempt.overdueAt === null && state === "running" : attempt.deadline !== null;
  if (isAwaited) return { from: attempt.to, to: null, labels };
  // The wait also ends when another attempt completes the task.
  const winner = attempts.find(({ end }) => end === "committed");
  const to = Math.min(
    attempt.overdueAt ?? attempt.from + job.taskTimeout,
    winner?.to ?? Number.POSITIVE_INFINITY,
    job.doneAt ?? Number.POSITIVE_INFINITY,
  );
  return to > attempt.to ? { from: attempt.to, to, labels } : null;
}
