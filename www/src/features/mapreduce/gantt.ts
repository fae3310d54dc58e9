// The attempts at a job's tasks: their lanes by worker, the signs that mark them, and their descriptions.

import { seconds, sentence, span } from "@splitbrain/shared/format.js";
import type { Attempt } from "splitbrain";
import { type Lane, lanesOf } from "../../ui/bar-chart/bars.js";

/** The lanes of all workers, in their order. A worker without attempts has an empty lane. */
export function lanesByWorker(attempts: readonly Attempt[], workers: readonly number[]): Lane[] {
  // `lanesOf` groups bars by `process`. It takes the field names of a client's operation, because the history chart uses it too.
  const lanes = lanesOf(attempts.map(({ worker, from, to }) => ({ process: worker, called: from, returned: to })));
  const idle = workers.filter((worker) => !lanes.some(({ process }) => process === worker));
  return [...lanes, ...idle.map((worker) => ({ process: worker, bars: [] }))].sort((a, b) => a.process - b.process);
}

/**
 * Returns the start and the end of the time that the chart covers, in microseconds. It begins at the submission, or at the first attempt if
 * that is earlier: a coordinator that took over knows the job only since then.
 */
export function extentOf(attempts: readonly Attempt[], submittedAt: number, now: number): [number, number] {
  let begin = submittedAt;
  let end = Math.max(now, submittedAt + 1);
  for (const { from, to } of attempts) {
    begin = Math.min(begin, from);
    end = Math.max(end, to ?? from);
  }
  return [begin, end];
}

/**
 * Returns the attempts to draw, and the time (`until`) at which they were listed. Usually these are `attempts` and `now`. After the user
 * has gone back in time, the engine lists fewer attempts. The previous result (`before`) is then kept, since those will happen again.
 */
export function known(
  before: { readonly attempts: readonly Attempt[]; readonly until: number } | null,
  attempts: readonly Attempt[],
  now: number,
): { attempts: readonly Attempt[]; until: number } {
  return before && before.until > now ? before : { attempts, until: now };
}

/** How an attempt ended: its sign, and in words. */
const ENDS: Record<Attempt["end"], readonly [sign: string, words: string]> = {
  running: ["▸", "still running"],
  committed: ["✓", "committed"],
  late: ["L", "too late: another attempt was committed first"],
  failed: ["F", "failed"],
  crashed: ["✕", "ended by a crash of the worker"],
  lost: ["∅", "its input or output was lost"],
};

export const LEGEND: readonly (readonly [sign: string, words: string])[] = [
  ["▸", "running"],
  ["L", "late"],
  ["F", "failed"],
  ["✕", "crashed"],
  ["∅", "output lost"],
  ["↻", "reassigned"],
  ["B", "backup"],
  ["J", "coordinator crashed"],
];

export const signOf = (attempt: Attempt): string => ENDS[attempt.end][0];

export const endOf = (attempt: Attempt): string => ENDS[attempt.end][1];

/** The symbol for why a task got attempt number `ordinal` (from 1): `B` for a backup, `↻` for a retry, empty for the first. */
export const reasonOf = (attempt: Attempt, ordinal: number): string => (attempt.backup ? "B" : ordinal > 1 ? "↻" : "");

/** For each attempt, its number among the attempts at its task, from 1. The engine's own numbers jump when a coordinator takes over. */
export function ordinals(attempts: readonly Attempt[]): number[] {
  const seen = new Map<string, number>();
  return attempts.map(({ phase, number }) => {
    const ordinal = (seen.get(`${phase} ${number}`) ?? 0) + 1;
    seen.set(`${phase} ${number}`, ordinal);
    return ordinal;
  });
}

/** Names attempt number `ordinal` (from 1) at a task: `map 7, attempt 2` or `reduce 1, backup`. */
export const titleOf = (attempt: Attempt, ordinal: number): string =>
  `${attempt.phase} ${attempt.number}${attempt.backup ? ", backup" : ordinal > 1 ? `, attempt ${ordinal}` : ""}`;

/** Describes attempt number `ordinal` (from 1) at a task: its worker, its times and how it ended. */
export function told(attempt: Attempt, ordinal: number, name: (node: number) => string): string {
  const { from, to, overdueAt, note } = attempt;
  const when = to === null ? `from ${seconds(from)}` : `${seconds(from)} to ${seconds(to)} (${span(to - from)})`;
  const overdue = overdueAt === null ? "" : ` Overdue at ${seconds(overdueAt)}.`;
  const more = note === "" ? "" : ` ${sentence(note)}`;
  return `${sentence(`${titleOf(attempt, ordinal)}, on ${name(attempt.worker)}: ${when}, ${endOf(attempt)}`)}${overdue}${more}`;
}
