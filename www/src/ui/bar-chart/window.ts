// The window of time that a chart or the diagram has in view, and how it is zoomed and panned.

export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

/** The times between which a window stays, and the lengths that it may have. */
export interface Limits extends TimeWindow {
  readonly shortest: number;
  readonly longest: number;
  /** The part of a window that may lie before `from`. */
  readonly margin: number;
}

/** Returns the window with its length multiplied by `by`, within the limits. The time `at` keeps its position in it. */
export function zoomed({ from, to }: TimeWindow, limits: Limits, by: number, at = (from + to) / 2): TimeWindow {
  const length = Math.min(limits.longest, Math.max(limits.shortest, (to - from) * by));
  return clampedWindow(limits, at - (length * (at - from)) / (to - from), length);
}

/** Returns the window shifted by the time `by`, as far as the limits allow. */
export const panned = ({ from, to }: TimeWindow, limits: Limits, by: number) =>
  clampedWindow(limits, from + by, to - from);

/** The window of a length that begins as near to `start` as the limits allow. */
function clampedWindow(limits: Limits, start: number, length: number): TimeWindow {
  const from = Math.max(limits.from - length * limits.margin, Math.min(limits.to - length, start));
  return { from, to: from + length };
}
