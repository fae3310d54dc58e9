// The faults that are injected into workers. A job asks its `Faults` at each `FaultPoint` of a task. The number of
// faults is limited, so that bad luck alone never takes a correct solution past a test's time limit.

import { type Rng, SECOND } from "../system/event-queue.js";

export type Phase = "map" | "reduce";

export interface FaultPoint {
  /**
   * What the worker is about to do: to open the first file of a task, to call map or reduce, to write to or rename a
   * file, or to send its first message after those calls, which is taken to be its report.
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

/** What happens to a worker in one task. */
interface FaultPlan {
  readonly stallsAt?: "start" | "call" | "write" | "report";
  /** If the task has fewer than `count` such moments, the worker crashes before its report. */
  readonly crashesAt?: { readonly kind: FaultPoint["kind"]; readonly count: number };
}

/** A task that begins this long after the first one of its phase is taken to be one that was reassigned. */
const AGAIN_AFTER = 9 * SECOND;

/**
 * Crashes in the middle of writing and before reports, and stalls past the ten seconds: in each phase three, and up to
 * two more.
 */
export function worstMoments(rng: Rng): Faults {
  const map = plansOfPhase(rng);
  const reduce = plansOfPhase(rng);
  const tasks = new Map<string, { plan: FaultPlan; readonly seen: FaultPoint["kind"][] }>();
  return ({ kind, phase, worker, at }) => {
    if (kind === "start") tasks.set(worker, { plan: { map, reduce }[phase](at), seen: [] });
    const task = tasks.get(worker);
    if (task === undefined) return null;
    task.seen.push(kind);
    const count = task.seen.filter((other) => other === kind).length;
    const { stallsAt, crashesAt } = task.plan;
    if (stallsAt === kind && count === 1) return { kind: "stall", duration: rng.between(12 * SECOND, 19 * SECOND) };
    return crashesAt && (kind === "report" || (kind === crashesAt.kind && count === crashesAt.count)) ? CRASH : null;
  };
}

/**
 * Returns a function that gives each task of one phase its faults. It is called with the time at which the task begins.
 */
function plansOfPhase(rng: Rng): (at: number) => FaultPlan {
  const crash = (kind: FaultPoint["kind"]): FaultPlan => ({ crashesAt: { kind, count: rng.between(1, 3) } });
  const anyCrash = () => crash(rng.pick(["write", "rename", "report"]));
  const anyStall = (): FaultPlan => ({ stallsAt: rng.pick(["call", "write", "report", "report"]) });
  // A worker that starts late and then crashes destroys a finished file, unless it writes under another name.
  const first: FaultPlan[] = [{}, {}, {}, {}];
  for (const plan of [{ ...crash("write"), stallsAt: "start" } as const, anyStall(), anyCrash()])
    first.splice(rng.between(0, first.length), 0, plan);
  // While these tasks are open for a second time, the reports of the stalled workers come in.
  const again = [anyCrash(), anyStall()].map((plan) => (rng.oneIn(2) ? plan : {}));
  let began: number | null = null;
  return (at) => {
    began ??= at;
    return first.shift() ?? (at - began > AGAIN_AFTER ? again.shift() : undefined) ?? {};
  };
}
