// How the time window of an embedded diagram follows the run. Its reader does not expect to scroll back, so it keeps
// the messages in view.

import type { View } from "../../../model/view.js";
import { panned, type TimeWindow } from "../../../ui/bar-chart/window.js";
import { followed, LIMITS } from "./picture.js";

/** Where the moment shown lies after a jump, as a fraction of the window. What led to that moment is before it. */
const AFTER_JUMP = 0.85;

/** The longest range that a figure shows whole, and the time in each pixel of a longer one, in microseconds. */
const MAX_WHOLE = 1_500_000;
const PER_PIXEL = 450;

/** Returns the window of a figure: its whole range if that is legible, and else the part that leads up to `now`. */
export function figureWindow(old: TimeWindow, range: TimeWindow, now: number, width: number): TimeWindow {
  const whole = range.to - range.from;
  const length = whole > 0 && whole <= MAX_WHOLE ? Math.max(LIMITS.shortest, whole * 1.1) : width * PER_PIXEL;
  const earliest = Math.min(range.from - length * 0.04, range.to - length * 0.95);
  const from = Math.max(earliest, now - length * 0.95, -length * 0.04);
  return from === old.from && from + length === old.to ? old : { from, to: from + length };
}

export class EmbeddedWindow {
  /** Whether the run has left the window while no message was in flight. */
  #isBehind = false;

  /** Returns the window after the time shown has changed from `was` to that of `view`. */
  follow(timeWindow: TimeWindow, was: number, view: View, isPlaying: boolean, reducedMotion: boolean): TimeWindow {
    const { now, frame } = view;
    if (now === was) return timeWindow;
    const next = followed(timeWindow, this.#isBehind ? timeWindow.from : was, now, reducedMotion);
    // Most protocols fall silent, and their run plays on.
    this.#isBehind = next !== timeWindow && isPlaying && now > was && !!frame.protocol && frame.flights.length === 0;
    if (this.#isBehind) return timeWindow;
    if (isPlaying || next === timeWindow) return next;
    return panned(timeWindow, LIMITS, now - timeWindow.from - (timeWindow.to - timeWindow.from) * AFTER_JUMP);
  }
}
