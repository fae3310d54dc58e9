// The order of a story: its stops and questions, and which of them belong to a moment.

import type { Question } from "@splitbrain/shared/internal/extras.js";

/** A moment of a run, without its branch. */
export interface RunPosition {
  readonly at: number;
  /** The last step before it; 0 if only the time matters. */
  readonly step: number;
}

/** The paragraphs of a story that are shown at one moment. */
export interface Stop extends RunPosition {
  readonly paragraphs: readonly string[];
}

/** Whether a moment is at or after a position of the same run. */
export const isReached = (moment: RunPosition, position: RunPosition): boolean =>
  moment.at > position.at || (moment.at === position.at && moment.step >= position.step);

export const isSamePosition = (one: RunPosition, other: RunPosition): boolean =>
  one.at === other.at && one.step === other.step;

/** Returns the index of the last stop that a moment has reached; 0 if there is none. */
export function stopAt(all: readonly RunPosition[], moment: RunPosition): number {
  return Math.max(
    0,
    all.findLastIndex((stop) => isReached(moment, stop)),
  );
}

export const askedAt = ({ at, step }: Question): RunPosition => ({ at, step });
/** Returns the moment at which the run itself shows the answer to this question. */
export const answeredAt = ({ answeredAt, answeredStep }: Question): RunPosition => ({
  at: answeredAt,
  step: answeredStep,
});

/** Returns the earliest of `positions` that comes after `moment`; null if none does. */
export function nextPosition(positions: readonly RunPosition[], moment: RunPosition): RunPosition | null {
  let next: RunPosition | null = null;
  for (const position of positions)
    if (!isReached(moment, position) && (next === null || isReached(next, position))) next = position;
  return next;
}
