// How fast virtual time passes by itself: slowly while something happens that is worth following, and quickly in
// between.

import type { ClientOperation, Frame, Mark } from "@splitbrain/shared/internal/engine.js";
import { bisect } from "./bisect.js";
import type { View } from "./view.js";

/** A stretch of virtual time that is shown slowly. */
export interface SlowStretch {
  readonly from: number;
  readonly to: number;
  /** Its virtual seconds for each real second, if not `SLOW`. */
  readonly pace?: number;
}

/** Virtual seconds for each real second while something is followed: a message travels for about half a second. */
export const SLOW = 1 / 45;
/** Virtual seconds for each real second between two events. */
export const QUICK = 1 / 2;
/** Virtual seconds for each real second while nothing is expected: a heartbeat follows every second. */
const IDLE = 1 / 10;

/**
 * Near a slow stretch the pace is `SLOW` plus the speed that would cover the distance to it in this many real seconds.
 */
const APPROACH = 0.2;

interface Followed {
  /** The microseconds that are followed before and after the mark. */
  readonly before: number;
  readonly after: number;
  /** A mark is routine, and is not followed, this soon after another one of its kind. */
  readonly routine?: number;
}

/**
 * An entry is on its way for some 50 milliseconds before it is committed; votes come back some 30 milliseconds after a
 * server stands for election. A duplicate and an installed snapshot are followed for as long as their headline takes to
 * read.
 */
const FOLLOWED: Partial<Record<Mark["kind"], Followed>> = {
  election: { before: 3_000, after: 28_000, routine: 1_000_000 },
  leader: { before: 24_000, after: 16_000 },
  commit: { before: 45_000, after: 16_000, routine: 150_000 },
  fault: { before: 0, after: 14_000 },
  violation: { before: 20_000, after: 20_000 },
  duplicate: { before: 12_000, after: 45_000, routine: 300_000 },
  snapshot: { before: 2_000, after: 20_000, routine: 300_000 },
  install: { before: 20_000, after: 45_000, routine: 300_000 },
  "stale-snapshot": { before: 20_000, after: 45_000, routine: 300_000 },
  "lost-reply": { before: 6_000, after: 16_000, routine: 300_000 },
  retry: { before: 3_000, after: 22_000, routine: 1_200_000 },
  "worker-failed": { before: 5_000, after: 45_000, routine: 1_000_000 },
  "task-timeout": { before: 5_000, after: 45_000, routine: 1_000_000 },
};

/** Marks longer ago than this no longer matter to the pace, in microseconds. */
const RECENT = 1_400_000;

/** An operation that the user has asked for is followed for at most this long from its call, in microseconds. */
const ASKED = 80_000;

/**
 * Returns the slow stretches of the recent past, and those that the engine foresees. During a job, commits are routine.
 */
export function stretchesOf(
  view: Pick<View, "now" | "marks" | "ahead" | "history" | "operations">,
  isJob = false,
): SlowStretch[] {
  const { now, ahead } = view;
  const marks = [...nearby(view.marks, now), ...(ahead?.marks.filter(({ at }) => at > now) ?? [])];
  return [
    ...slowStretches(marks.filter(({ kind }) => !isJob || kind !== "commit")),
    ...askedStretches(view.history?.operations ?? view.operations),
  ];
}

/**
 * Returns the time spans to play slowly, around notable events (`marks`) such as elections. `marks` must be sorted by
 * time.
 */
export function slowStretches(marks: readonly Mark[]): SlowStretch[] {
  const lastAt = new Map<Mark["kind"], number>();
  return marks.flatMap(({ kind, at }) => {
    const followed = FOLLOWED[kind];
    if (!followed) return [];
    const isRoutine = at - (lastAt.get(kind) ?? Number.NEGATIVE_INFINITY) < (followed.routine ?? 0);
    lastAt.set(kind, at);
    return isRoutine ? [] : [{ from: at - followed.before, to: at + followed.after }];
  });
}

/**
 * Returns the time spans of the user's own operations. They are followed also among the routine commits of a steady
 * load.
 */
export const askedStretches = (
  operations: readonly Pick<ClientOperation, "asked" | "called" | "returned">[],
): SlowStretch[] =>
  operations
    .filter(({ asked }) => asked)
    .map(({ called, returned }) => ({
      from: called.at,
      to: Math.min(called.at + ASKED, returned?.at ?? Number.POSITIVE_INFINITY),
    }));

/** Returns the marks of the last `RECENT` microseconds up to `now`. `marks` must be sorted by time. */
export function nearby(marks: readonly Mark[], now: number): Mark[] {
  const firstAfter = (time: number) => bisect(marks, ({ at }) => at > time);
  return marks.slice(firstAfter(now - RECENT), firstAfter(now));
}

/**
 * Returns the virtual seconds for each real second while no notable event is near. A cluster that waits for a leader
 * plays faster.
 */
export const basePace = ({ nodes, leader }: Pick<Frame, "nodes" | "leader">): number =>
  leader === null && nodes.some(({ kind }) => kind === "server") ? QUICK : IDLE;

/**
 * Returns the virtual seconds for each real second at `now`: the nearer a slow stretch is, the slower. `base` is the
 * result of `basePace`.
 */
export function paceAt(now: number, stretches: readonly SlowStretch[], base: number): number {
  let slowest = Number.POSITIVE_INFINITY;
  let isSlowAhead = false;
  for (const { from, to, pace = SLOW } of stretches) {
    slowest = Math.min(slowest, pace + Math.max(from - now, now - to, 0) / 1e6 / APPROACH);
    isSlowAhead ||= from > now;
  }
  const fastest = isSlowAhead ? Math.max(QUICK, base) : base;
  return Math.min(fastest, slowest);
}

/**
 * Returns the virtual microseconds to play from `now` in `realMs` real milliseconds. A fast frame stops at the start of
 * the next slow stretch. `base` is the result of `basePace`.
 */
export function paced(now: number, realMs: number, stretches: readonly SlowStretch[], base: number): number {
  const atThisPace = paceAt(now, stretches, base) * realMs * 1_000;
  const limits = stretches.map(({ from, pace = SLOW }) =>
    from > now ? Math.max(from - now, pace * realMs * 1_000) : atThisPace,
  );
  return Math.max(1, Math.round(Math.min(atThisPace, ...limits)));
}
