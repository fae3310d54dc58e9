// What the page derives from the engine's answers about a drawing. An outcome has a value for each `?`, and an order
// that gives these values.

import type { DrawnBar, DrawnHistoryAnswers } from "@splitbrain/shared/internal/extras.js";

export type Outcome = DrawnHistoryAnswers["outcomes"][number];

export const NO_BARS: DrawnHistoryAnswers = {
  drawing: { clients: [], bars: [], initial: null },
  names: [],
  operations: [],
  notes: [],
  unknown: [],
  outcomes: [],
  conflict: null,
};

/** Returns the values that are possible for the `?` with this position among the unknown answers. */
export const possibleValues = ({ outcomes }: DrawnHistoryAnswers, position: number): string[] => [
  ...new Set(outcomes.flatMap(({ values }) => values[position] ?? [])),
];

/** Returns a label for a new bar. It repeats a write of the drawing, so that it has the same notation and model. */
export function newLabel({ drawing, operations, unknown }: DrawnHistoryAnswers): string {
  const write = drawing.bars.findLast((_, index) => !operations[index]?.reads && !unknown.includes(index));
  return (write ?? drawing.bars[0])?.label ?? "Wx1";
}

/**
 * Returns a linearization point for each of `bars`, which are in a valid order. The points lie inside their bars, and
 * are spread so that the order can be read from left to right. A bar without an end counts as ending at `last`.
 */
export function spreadPoints(bars: readonly DrawnBar[], last: number): number[] {
  const points: number[] = [];
  for (const [index, { start }] of bars.entries()) {
    const from = Math.max(start, points.at(-1) ?? start);
    // This point and those up to a later bar share the room before that bar's end.
    const shares = bars.slice(index).map(({ end }, between) => ((end ?? last) - from) / (between + 2));
    points.push(from + Math.min(...shares));
  }
  return points;
}
