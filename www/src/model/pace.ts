// How fast virtual time passes by itself: slowly while something happens that is worth following, and quickly in between.

import type { Job, Mark } from "splitbrain";
import { bisect } from "./bisect.js";

/** A stretch of virtual time that is shown slowly. */
export interface SlowStretch {
  readonly from: number;
  readonly to: number;
}

/** Virtual seconds for each real second while something is followed: a message travels for half a second. */
export const SLOW = 1 / 50;
/** The same between two events. */
export const QUICK = 1 / 2;
/** The same while nothing is expected: a heartbeat follows every second. */
const CALM = 1 / 10;
/** The same for a job of many tasks, which takes some ten seconds. */
const JOB = 1;
/** A job of more tasks is not followed task by task. */
const FEW_TASKS = 16;

/** Near a slow stretch the pace is `SLOW` plus the speed that would cover the distance to it in this many real seconds. */
const APPROACH = 0.3;

/**
 * What is followed with a mark, in microseconds before and after it. An entry is on its way for some 50 milliseconds before it is
 * committed; votes come back some 30 milliseconds after a server stands for election.
 */
const FOLLOWED: Partial<Record<Mark["kind"], readonly [before: number, after: number]>> = {
  election: [3_000, 28_000],
  leader: [16_000, 18_000],
  commit: [45_000, 16_000],
  fault: [0, 20_000],
  violation: [20_000, 20_000],
};

/** A commit this soon after another one is routine, in microseconds. */
const ROUTINE = 150_000;

/** Marks longer ago than this no longer matter to the pace, in microseconds. */
const RECENT = 200_000;

/** Returns the time spans to play slowly, around notable events (`marks`) such as elections. `marks` must be sorted by time. */
export function slowStretches(marks: readonly Mark[]): SlowStretch[] {
  let lastCommitAt = Number.NEGATIVE_INFINITY;
  return marks.flatMap(({ kind, at }) => {
    const isRoutine = kind === "commit" && at - lastCommitAt < ROUTINE;
    if (kind === "commit") lastCommitAt = at;
    const around = FOLLOWED[kind];
    return around && !isRoutine ? [{ from: at - around[0], to: at + around[1] }] : [];
  });
}

/** Returns the marks of the last `RECENT` microseconds up to `now`. `marks` must be sorted by time. */
export function nearby(marks: readonly Mark[], now: number): Mark[] {
  const firstAfter = (time: number) => bisect(marks, ({ at }) => at > time);
  return marks.slice(firstAfter(now - RECENT), firstAfter(now));
}

/** Returns the virtual seconds for each real second while no notable event is near. A large MapReduce job plays faster. */
export function basePace(job: Job | null): number {
  if (job === null || job.phase === "done" || job.phase === "failed") return CALM;
  return job.phase === "loading" || job.maps.length + job.reduces.length > FEW_TASKS ? JOB : CALM;
}

/**
 * Returns the virtual seconds for each real second at `now`: the nearer a slow stretch is, the slower. `base` is the result of `basePace`.
 */
export function paceAt(now: number, stretches: readonly SlowStretch[], base: number): number {
  let distanceToSlow = Number.POSITIVE_INFINITY;
  let isSlowAhead = false;
  for (const { from, to } of stretches) {
    distanceToSlow = Math.min(distanceToSlow, Math.max(from - now, now - to, 0));
    isSlowAhead ||= from > now;
  }
  const fastest = isSlowAhead ? Math.max(QUICK, base) : base;
  return Math.min(fastest, SLOW + distanceToSlow / 1e6 / APPROACH);
}

/**
 * Returns the virtual microseconds to play from `now` in `realMs` real milliseconds. A fast frame stops at the start of the next slow
 * stretch. `base` is the result of `basePace`.
 */
export function paced(now: number, realMs: number, stretches: readonly SlowStretch[], base: number): number {
  const atThisPace = paceAt(now, stretches, base) * realMs * 1_000;
  const untilNextSlow = Math.min(...stretches.map(({ from }) => (from > now ? from - now : Number.POSITIVE_INFINITY)));
  const atSlowPace = SLOW * realMs * 1_000;
  return Math.max(1, Math.round(Math.min(atThisPace, Math.max(untilNextSlow, atSlowPace))));
}
