// The arrow keys of a space-time diagram, which move the selection from one event to another.

import type { Events } from "./events.js";

/**
 * Finds the event to which the selection moves from the event in `row`; null if there is none. `nodes` has the node of
 * each lane.
 */
export type Move = (events: Events, row: number, nodes: readonly number[]) => number | null;

/**
 * Returns the handlers of the arrow keys, by key name. They move along a lane and to other lanes, and swap their roles
 * when time runs down. With Shift, an arrow along the time axis moves to the cause or to the first effect.
 */
export function arrowKeys({ shiftKey }: KeyboardEvent, runsDown: boolean, move: (move: Move) => void) {
  const inTime = (by: 1 | -1) => () =>
    move((events, row) =>
      shiftKey ? ((by < 0 ? events.causes(row) : events.effects(row))[0] ?? null) : events.along(row, by),
    );
  const toLane = (by: 1 | -1) => () => move((events, row, nodes) => events.inNextLane(row, by, nodes));
  const [sideways, upright] = runsDown ? [toLane, inTime] : [inTime, toLane];
  return { ArrowRight: sideways(1), ArrowLeft: sideways(-1), ArrowDown: upright(1), ArrowUp: upright(-1) };
}
