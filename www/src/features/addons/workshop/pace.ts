// Where the run of a protocol is shown slowly: while messages leave and arrive. The time between them passes quickly.

import type { Frame } from "@splitbrain/shared/internal/engine.js";
import type { SlowStretch } from "../../../model/pace.js";

/** A late message is followed for this many microseconds at each end of its way. */
const SLOW_MICROS = 15_000;
/** Only the latest messages are looked at. A protocol can have very many on their way. */
const MAX_FLIGHTS = 200;

/**
 * Returns the time spans to play slowly: the start and the end of each message's flight. The moment when a timer fires
 * or a disk write ends is a span of length zero, because messages may leave then.
 */
export function busyStretches({ flights, nodes }: Pick<Frame, "flights" | "nodes">): SlowStretch[] {
  // A message that is held has no `arrivesAt`, and a write on a stalled disk has no `doneAt`.
  const flightStretches = flights.slice(-MAX_FLIGHTS).flatMap(({ sentAt, arrivesAt }) =>
    arrivesAt === null
      ? []
      : [
          { from: sentAt, to: Math.min(arrivesAt, sentAt + SLOW_MICROS) },
          { from: Math.max(sentAt, arrivesAt - SLOW_MICROS), to: arrivesAt },
        ],
  );
  const eventTimes = nodes
    .filter(({ status }) => status === "up")
    .flatMap(({ timers, writes }) => [
      ...timers.map(({ firesAt }) => firesAt),
      ...writes.flatMap(({ doneAt }) => doneAt ?? []),
    ]);
  return [...flightStretches, ...eventTimes.map((at) => ({ from: at, to: at }))];
}
