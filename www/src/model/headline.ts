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

/** Returns the step that the user has just stepped to (`before` is set), however quiet it is; else the most important recent event. */
export function headline({ before, frame, steps }: Pick<View, "before" | "frame" | "steps">): Headline {
  const last = steps.at(-1);
  // The sentence about a decisive step says more than the step's own.
  const isDecisiveStep = frame.headlineKind === "decisive" && frame.headlineStep === frame.moment.step;
  if (before && last?.number === frame.moment.step && !isDecisiveStep)
    return { text: last.text, step: last.number, section: last.section };
  return { text: frame.headline, step: frame.headlineStep, section: frame.section };
}
