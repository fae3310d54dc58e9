// Where the messages of a run by hand wait. They would all stand on one spot, so each link shows them as a queue.

import type { Flight, Frame } from "@splitbrain/shared/internal/engine.js";

/** A link has room for this many messages, in both directions together. The list of messages has the others. */
const PLACES = 4;
/** The place nearest to the sender, and the distance between two places, in thousandths of the way. */
const FIRST_PLACE = 170;
const SPACING = 220;

/** Returns the messages to draw. By hand these are the oldest of each link, with the oldest nearest to its receiver. */
export function drawnFlights({ flights, byHand }: Frame): readonly Flight[] {
  if (!byHand) return flights;

  const queues = new Map<string, Flight[]>();
  for (const flight of flights.toSorted((a, b) => a.id - b.id)) {
    const link = `${flight.from} ${flight.to}`;
    const queue = queues.get(link) ?? [];
    queue.push(flight);
    queues.set(link, queue);
  }

  return [...queues.values()].flatMap((queue) => {
    const { from, to } = queue[0] as Flight;
    const oncoming = queues.get(`${to} ${from}`)?.length ?? 0;
    const newestFirst = queue.slice(0, Math.max(PLACES / 2, PLACES - oncoming)).reverse();
    // Links are close together near a node, so a message that is alone stands further out.
    const start = queue.length === 1 && oncoming === 0 ? FIRST_PLACE + SPACING : FIRST_PLACE;
    return newestFirst.map((flight, place) => ({ ...flight, legFrom: start + place * SPACING }));
  });
}
