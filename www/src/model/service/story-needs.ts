// What the rows must have room for from a story's first stop to its last, so that nothing moves between two stops.

import type { Story, StorySubject } from "@splitbrain/shared/internal/engine.js";

export interface StoryNeeds {
  /** The highest index that a log reaches, or that a stop names. */
  readonly entries: number;
  readonly hasSnapshots: boolean;
  /** Whether its text mentions nextIndex, which the rows then mark. */
  readonly mentionsNextIndex: boolean;
  /** Whether its text mentions a disk. The rows then mark the entries that are not yet on it. */
  readonly mentionsDisk: boolean;
  /** The places, from 1, of the messages that one stop shows with the same name on the same route, by their flights. */
  readonly ordinals: ReadonlyMap<number, number>;
}

/** A stop that shows more messages is about their flood, and not about their order. */
const MAX_COUNTED = 3;

/** What the pictures take from a story. A quiz has only a stop. */
export type StoryParts = Pick<Story, "stops"> & Partial<Pick<Story, "logs" | "marks">>;

export function needsOf({ stops, logs, marks }: StoryParts): StoryNeeds {
  const subjects = stops.flatMap((stop) => stop.subjects);
  const namedIndexes = subjects.map((subject) => (subject.is === "entries" ? subject.last : 0));
  return {
    entries: Math.max(logs?.longest ?? 0, ...namedIndexes),
    hasSnapshots: logs?.hasSnapshots ?? false,
    mentionsNextIndex: marks?.nextIndex ?? false,
    mentionsDisk: marks?.disk ?? false,
    ordinals: new Map(stops.flatMap((stop) => ordinalsAmong(stop.subjects))),
  };
}

function ordinalsAmong(subjects: readonly StorySubject[]): [flight: number, ordinal: number][] {
  const messages = subjects.filter((subject) => subject.is === "message");
  if (messages.length > MAX_COUNTED) return [];

  return messages.flatMap(({ flight, from, to, name }) => {
    const alike = messages.filter((other) => other.from === from && other.to === to && other.name === name);
    const flights = [...new Set(alike.map((other) => other.flight))].sort((a, b) => a - b);
    return flights.length > 1 ? [[flight, flights.indexOf(flight) + 1]] : [];
  });
}
