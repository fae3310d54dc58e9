// What the goroutines of a process have done around their delays. It is recorded only while a failed run is repeated
// (`diagnosis/race.ts`). Times are nanoseconds, and goroutines have Go's own numbers.

import type { ApplyMessage } from "./apply-message.js";

export interface Action {
  readonly goroutine: number;
  readonly at: number;
  /** The code positions of the calls, the innermost first. */
  readonly positions: readonly number[];
}

export interface RecordedDelay extends Action {
  readonly before: "start" | "lock" | "send" | "select";
  readonly until: number;
}

export interface Delivery extends Action, ApplyMessage {}

export class Journal {
  /** The number of the server, from 0; null for a client. */
  server: number | null = null;
  readonly delays: RecordedDelay[] = [];
  /** The sends of an `ApplyMsg`. A delayed one has the time at which its delay ends. */
  readonly deliveries: Delivery[] = [];
  /** The locks that were taken during any delay. */
  readonly locks: Action[] = [];

  /** `omits` returns true for a delay that this run must leave out. */
  constructor(readonly omits: (delay: RecordedDelay) => boolean) {}
}
