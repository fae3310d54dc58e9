// The faults that are injected into workers. A job asks its `Faults` at each `FaultPoint` of a task. The number of
// faults is limited, so that bad luck alone never takes a correct solution past a test's time limit.

import { type Rng, SECOND } from "../system/event-queue.js";

export type Phase = "map" | "reduce";

export interface FaultPoint {
  /**
   * What the worker is about to do: to open the first file of a task, to call map or reduce, to write to or rename a
   * file, or to send its first message after those calls, which may be its report.
   */
  readonly kind: "start" | "call" | "write" | "rename" | "report";
  readonly phase: Phase;
  readonly worker: string;
  readonly at: number;
  /** The file or the key of a call. */
  readonly subject?: string;
}

export type Fault =
  | { readonly kind: "crash" }
  /** In a stall the whole process stands still. In a delay only one call of map or reduce waits. */
  | { readonly kind: "stall" | "delay"; readonly duration: number };

export type Faults = (point: FaultPoint) => Fault | null;

const CRASH: Fault = { kind: "crash" };

/**
 * The faults of the course's crash test: a third of the calls of map and reduce crash, and many others take up to nine
 * seconds.
 */
export function crashesInCalls(rng: Rng): Faults {
  const crashed: Record<Phase, string[]> = { map: [], reduce: [] };
  const calls = { map: 0, reduce: 0 };
  // One of the first three calls of each phase crashes for certain.
  const certain = { map: rng.between(1, 3), reduce: rng.between(1, 3) };
  return ({ kind, phase, subject = "" }) => {
    if (kind !== "call") return null;
    const before = crashed[phase];
    const mayCrash = before.length < 3 && before.filter((other) => other === subject).length < 2;
    if (++calls[phase] === certain[phase] ? mayCrash : rng.oneIn(3) && mayCrash) {
      before.push(subject);
      return CRASH;
    }
    return rng.oneIn(3) ? null : { kind: "delay", duration: rng.between(0, 9 * SECOND) };
  };
}

/**
 * A seed's faults at the worst moments depend on this number. The record of a failure has it, so that it replays.
 * Revision 0 has no fault after a worker's first message in a task, and only the plans of `basicPlans`.
 */
export const LATEST_REVISION = 1;

/** What happens to a worker in one task. */
interface FaultPlan {
  readonly stallsAt?: "start" | "call" | "write" | "report";
  /** The least and the most seconds of that stall. */
  readonly stallsFor?: readonly [number, number];
  /** Returns true if the worker crashes now. `seen` are the points of its task so far, including the present one. */
  readonly crashes?: (seen: readonly FaultPoint["kind"][]) => boolean;
  /** Whether the next worker that calls map for the same file crashes too. */
  readonly repeats?: boolean;
}

/** The plans of a phase, in the order in which its tasks begin: for the first time, and after they were reassigned. */
interface Plans {
  readonly first: FaultPlan[];
  readonly again: FaultPlan[];
}

/** A task that begins this long after the first one of its phase is taken to be one that was reassigned. */
const AGAIN_AFTER = 9 * SECOND;

/** About the most writes and renames of a task: one for each word or key, and one for each file. */
const MAX_WRITES: Readonly<Record<Phase, number>> = { map: 90, reduce: 10 };

/** Crashes in the middle of writing and before reports, and stalls past the ten seconds. */
export function worstMoments(rng: Rng, seed: number, revision: number): Faults {
  const plans = revision === 0 ? { map: basicPlans(rng), reduce: basicPlans(rng) } : latestPlans(rng, seed);
  const nextPlan = { map: planChooserOf(plans.map), reduce: planChooserOf(plans.reduce) };
  const tasks = new Map<string, { plan: FaultPlan; readonly seen: FaultPoint["kind"][] }>();
  const filesToLose = new Set<string>();
  return ({ kind, phase, worker, at, subject = "" }) => {
    if (kind === "start") tasks.set(worker, { plan: nextPlan[phase](at), seen: [] });
    const task = tasks.get(worker);
    if (task === undefined) return null;
    task.seen.push(kind);
    if (kind === "call" && filesToLose.delete(subject)) return CRASH;

    const { stallsAt, stallsFor: [min, max] = [12, 19], crashes, repeats } = task.plan;
    if (stallsAt === kind && countOf(task.seen, kind) === 1)
      return { kind: "stall", duration: rng.between(min * SECOND, max * SECOND) };
    if (!crashes?.(task.seen)) return null;
    if (repeats) filesToLose.add(subject);
    return CRASH;
  };
}

/** Leaves out the faults of one kind. */
export const without =
  (kind: Fault["kind"], faults: Faults): Faults =>
  (point) => {
    const fault = faults(point);
    return fault?.kind === kind ? null : fault;
  };

const countOf = (seen: readonly FaultPoint["kind"][], ...kinds: FaultPoint["kind"][]): number =>
  seen.filter((kind) => kinds.includes(kind)).length;

/** Returns a function that gives each task of one phase its plan. It is called with the time at which the task begins. */
function planChooserOf({ first, again }: Plans): (at: number) => FaultPlan {
  let began: number | null = null;
  return (at) => {
    began ??= at;
    return first.shift() ?? (at - began > AGAIN_AFTER ? again.shift() : undefined) ?? {};
  };
}

/** Adds crashes at later writes to both phases, and makes sure that the report of a map comes late. */
function latestPlans(rng: Rng, seed: number): Record<Phase, Plans> {
  const plansOf = (phase: Phase, more: FaultPlan): Plans => {
    const write = rng.between(1, rng.between(1, MAX_WRITES[phase]));
    const atAnyWrite: FaultPlan = { crashes: (seen) => countOf(seen, "write", "rename") === write };
    // A worker may ask for permission before it writes, or report before it renames.
    const afterMessage: FaultPlan = {
      crashes: (seen) => seen.includes("report") && countOf(seen.slice(-1), "write", "rename") > 0,
    };
    return basicPlans(rng, [more, afterMessage, atAnyWrite, {}]);
  };
  const reduce = plansOf("reduce", {});
  // With every third seed, a report of a map is so late that the reduces have begun.
  if (seed % 3 === 0) return { map: plansOf("map", { stallsAt: "report", stallsFor: [25, 28] }), reduce };
  // A map that is lost twice has no output for 20 s. Meanwhile the stalled map is done again, and reported twice.
  const { first } = plansOf("map", { crashes: (seen) => seen.includes("call"), repeats: true });
  return { map: { first, again: [] }, reduce };
}

/** Puts three plans at random positions among `others`, and makes up to two more for reassigned tasks. */
function basicPlans(rng: Rng, others: readonly FaultPlan[] = [{}, {}, {}, {}]): Plans {
  const crash = (kind: FaultPoint["kind"]): FaultPlan => {
    const count = rng.between(1, 3);
    // If the task has fewer such moments, the worker crashes before its report.
    return { crashes: (seen) => countOf(seen, kind) === count || seen.includes("report") };
  };
  const anyCrash = () => crash(rng.pick(["write", "rename", "report"]));
  const anyStall = (): FaultPlan => ({ stallsAt: rng.pick(["call", "write", "report", "report"]) });
  // A worker that starts late and then crashes destroys a finished file, unless it writes under another name.
  const first = [...others];
  for (const plan of [{ ...crash("write"), stallsAt: "start" } as const, anyStall(), anyCrash()])
    first.splice(rng.between(0, first.length), 0, plan);
  // While these tasks are open for a second time, the reports of the stalled workers come in.
  const again = [anyCrash(), anyStall()].map((plan) => (rng.oneIn(2) ? plan : {}));
  return { first, again };
}
