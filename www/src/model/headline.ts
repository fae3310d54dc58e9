// The sentence above the picture at one moment.

import type { Job, Node } from "@splitbrain/shared/internal/engine.js";
import { bisect } from "./bisect.js";
import { mayBeStuck } from "./home-action.js";
import { nodeOf, type View } from "./view.js";

export interface Headline {
  readonly text: string;
  readonly step: number | null;
  readonly section: string | null;
}

/** A sentence about something that the user follows. It takes the place of the run's own. */
export interface Subject extends Omit<Headline, "step"> {
  /** Null keeps the run's own hint. */
  readonly hint: string | null;
}

/** Only this many of the latest marks are searched, because that happens in every frame. */
const MAX_MARKS = 500;

/**
 * Returns the step of the latest election if it followed the latest fault, so that “Why?” outlasts that election's
 * headline.
 */
export function electionAfterFault({ marks, frame }: Pick<View, "marks" | "frame">): number | null {
  if (frame.leader === null || frame.job || frame.shards) return null;
  const past = marks
    .slice(-MAX_MARKS)
    .filter(({ step }) => step <= frame.moment.step)
    .reverse();
  const [fault, election] = ["fault", "leader"].map((kind) => past.find((mark) => mark.kind === kind));
  return fault && election && election.step > fault.step ? election.step : null;
}

/**
 * Returns the step that the user has just stepped to (`before` is set), however quiet it is; else the most important
 * recent event.
 */
export function headline({ before, frame, steps }: Pick<View, "before" | "frame" | "steps">): Headline {
  const last = steps.at(-1);
  // The sentence about a decisive step says more than the step's own.
  const isDecisive = frame.headlineKind === "violation" || frame.headlineKind === "decisive";
  const isDecisiveStep = isDecisive && frame.headlineStep === frame.moment.step;
  if (before && last?.number === frame.moment.step && !isDecisiveStep)
    return { text: last.text, step: last.number, section: last.section };
  return { text: frame.headline, step: frame.headlineStep, section: frame.section };
}

/**
 * Returns the line below the headline. The engine's hint for a plain event is about the whole cluster: it would
 * announce an election that has begun, or describe a healthy worker below a crash. So these events get their own.
 */
export function hintOf({ config, flow, frame, marks }: View): string {
  const { headlineKind, headlineStep, hint, job } = frame;
  if (headlineKind !== "event" || headlineStep === null || frame.verdict.broken > 0) return hint;

  const firstAfter = (step: number) => bisect(marks, (mark) => mark.step > step);
  const marksOfStep = marks.slice(firstAfter(headlineStep - 1), firstAfter(headlineStep));
  // In a cluster that is stuck, the engine's hint says how to repair it.
  if (marksOfStep.some(({ kind }) => kind === "election") && !mayBeStuck(frame))
    return "A candidate needs the votes of a majority to become leader.";

  const fault = marksOfStep.find(({ kind }) => kind === "fault");
  const node = nodeOf(frame, fault?.node);
  if (node?.kind !== "worker" || (job?.phase !== "map" && job?.phase !== "reduce")) return hint;
  const task = taskOf(job, node);
  if (node.status === "down")
    return task ? `The coordinator cannot see a crash, so it keeps waiting for ${task}.` : `${node.name} had no task.`;
  const isSlow = flow?.workers.some(({ id, speed }) => id === node.id && speed < 100);
  if (!task || !isSlow) return hint;
  return config.backupAfter
    ? `An idle worker may run a backup of ${task}.`
    : `Backup tasks are off, so ${task} is delayed.`;
}

/** Names a task that the coordinator expects from a worker, such as `map 0`; null if there is none. */
function taskOf({ maps, reduces }: Job, { id }: Node): string | null {
  const numberIn = (tasks: Job["maps"]) =>
    tasks.findIndex(({ state, worker, backup }) => state === "running" && (worker === id || backup === id));
  const map = numberIn(maps);
  const reduce = numberIn(reduces);
  return map >= 0 ? `map ${map}` : reduce >= 0 ? `reduce ${reduce}` : null;
}
