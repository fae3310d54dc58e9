// The sentence above the picture at one moment.

import type { View } from "./view.js";

export interface Headline {
  readonly text: string;
  readonly step: number | null;
  readonly section: string | null;
}

/** A sentence about something that the user follows. It takes the place of the run's own. */
export interface Subject extends Omit<Headline, "step"> {
  /** What is followed. When that changes, the headline does not wait until its last sentence has been read. */
  readonly name: string;
  /** Null keeps the run's own hint. */
  readonly hint: string | null;
}

/** Whether the engine's headline tells an event that the user must not miss. */
export const isDecisive = ({ headlineKind }: View["frame"]): boolean =>
  ["violation", "decisive"].includes(headlineKind);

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
  const isDecisiveStep = isDecisive(frame) && frame.headlineStep === frame.moment.step;
  if (before && last?.number === frame.moment.step && !isDecisiveStep)
    return { text: last.text, step: last.number, section: last.section };
  return { text: frame.headline, step: frame.headlineStep, section: frame.section };
}
