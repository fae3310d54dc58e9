// Merges the steps and marks of the worker's incremental answers into the lists that the page has already.

import type { Frame, Mark, Step, Task } from "@splitbrain/shared/internal/engine.js";
import type { Flow, FlowTask, FlowUpdate } from "@splitbrain/shared/internal/extras.js";
import type { View } from "../model/view.js";
import type { Answer, ChangedTasks } from "./worker/contract.js";

export const MAX_STEPS = 1500;

/** The page keeps this many of the latest marks without a gap. */
export const RECENT_MARKS = 10_000;
/** Older marks are sampled in at most this many periods, about one for each pixel of the timeline. */
const MAX_PERIODS = 1024;
/** The kinds of mark that traffic keeps producing. None of them changes a server's lane. */
const ROUTINE_KINDS: readonly Mark["kind"][] = [
  "commit",
  "snapshot",
  "install",
  "stale-snapshot",
  "retry",
  "duplicate",
  "lost-reply",
];

/**
 * Appends new steps to those of the old view, and returns the last `MAX_STEPS`. Old steps of another branch, or before
 * a gap, are dropped.
 */
export function joinSteps(old: Pick<View, "frame" | "steps"> | null, added: NonNullable<Answer["steps"]>): Step[] {
  const isSameBranch = old !== null && old.frame.moment.branch === added.branch;
  const kept = isSameBranch ? old.steps.filter((step) => step.number <= added.after) : [];
  // The engine remembers only the last steps of a long way. If some are missing in between, the older ones are dropped:
  // the list must have no gap.
  const first = added.list[0]?.number ?? added.after + 1;
  const joined = kept.at(-1)?.number === first - 1 ? [...kept, ...added.list] : added.list;
  return joined.slice(-MAX_STEPS);
}

/**
 * Appends new marks to those of the old view. `added.from` counts the engine's earlier marks, of which the view may
 * have only a sample.
 */
export function joinMarks(old: Pick<View, "marks"> | null, added: NonNullable<Answer["marks"]>): View["marks"] {
  const { from, list } = added;
  const earlier = from > 0 && old ? old.marks : [];
  if (list.length === 0) return earlier;

  const joined = earlier.concat(list);
  // A thinned list has to be indexed again, so it is thinned only once for every `RECENT_MARKS` new marks.
  const isThinningDue = (from % RECENT_MARKS) + list.length >= RECENT_MARKS;
  return isThinningDue ? thinned(joined) : joined;
}

/** Of the routine marks before the recent ones, keeps the first of each kind and node in each period. */
function thinned(marks: readonly Mark[]): Mark[] {
  const firstRecent = marks.length - RECENT_MARKS;
  const duration = Math.max(MAX_PERIODS, marks.at(-1)?.at ?? 0);
  // With a power of two, periods merge in pairs as the run grows, and the sample stays even.
  const period = 2 ** Math.ceil(Math.log2(duration / MAX_PERIODS));

  const seen = new Set<string>();
  return marks.filter(({ kind, node, at, action }, index) => {
    if (index >= firstRecent || action || !ROUTINE_KINDS.includes(kind)) return true;
    const key = `${kind} ${node} ${Math.floor(at / period)}`;
    const isFirst = !seen.has(key);
    seen.add(key);
    return isFirst;
  });
}

/**
 * Applies an update to the flow that the page has. What has not changed keeps its identity, so that panels can skip it.
 */
export function joinFlow(old: Flow | null, { isWhole, flow }: FlowUpdate): Flow | null {
  if (isWhole || old === null) return isWhole ? flow : null;
  const joinTasks = (all: FlowTask[], changed: FlowTask[]) => {
    const joined = changed.length > 0 ? [...all] : all;
    for (const task of changed) joined[task.number] = task;
    return joined;
  };
  return {
    ...flow,
    splits: flow.splits.length > 0 ? flow.splits : old.splits,
    matrix: flow.matrix.length > 0 ? flow.matrix : old.matrix,
    maps: joinTasks(old.maps, flow.maps),
    reduces: joinTasks(old.reduces, flow.reduces),
  };
}

/** Returns the rules with exactly those in `off` switched off. If nothing changes, the list keeps its identity. */
export function withRulesOff(rules: View["rules"], off: readonly string[]): View["rules"] {
  const isOn = (name: string) => !off.includes(name);
  if (rules.every(({ name, on }) => on === isOn(name))) return rules;
  return rules.map((rule) => ({ ...rule, on: isOn(rule.name) }));
}

/** Returns the frame of an answer, with the tasks of its job that the worker has left out because `old` has them. */
export function joinFrame(old: Frame | undefined, { frame, tasks: { changed } }: Answer): Frame {
  if (!changed || !frame.job || !old?.job) return frame;
  const joinTasks = (all: Task[], some: ChangedTasks) =>
    some.size > 0 ? all.map((task, number) => some.get(number) ?? task) : all;
  const maps = joinTasks(old.job.maps, changed.maps);
  const reduces = joinTasks(old.job.reduces, changed.reduces);
  return { ...frame, job: { ...frame.job, maps, reduces } };
}
