// What the parts of the page need from the engine, besides the frame. Each part declares its own need, and the request
// to the engine is the merger of all of them.

import { WINDOW } from "../model/log-window.js";
import type { Query } from "./worker/contract.js";

/** What one part needs. It leaves out what it does not draw. */
export interface Need extends Partial<Query> {
  /** Whether a run that plays may leave it to the next refresh of the panels. An extra one costs an animation frame. */
  readonly canWait?: boolean;
}

/** What the view has if no part needs anything. */
const LEAST: Query = {
  logsCount: WINDOW,
  operations: 0,
  askedOperations: 0,
  flow: false,
  focus: null,
  logsFrom: "latest",
  pinned: null,
  machines: null,
  storeSearch: null,
  history: null,
  service: null,
};
const FIELDS = Object.keys(LEAST) as (keyof Query)[];

export class Needs {
  /** In the order of their last declarations. */
  readonly #ofParts = new Map<object, Need>();
  #merged = LEAST;

  /** The query that serves all parts. */
  get merged(): Query {
    return this.#merged;
  }

  /** Replaces the need of a part; null ends it. Returns true if the merged query has changed. */
  declare(part: object, need: Need | null): boolean {
    this.#ofParts.delete(part);
    if (need) this.#ofParts.set(part, need);

    const before = this.#merged;
    this.#merged = Object.freeze([...this.#ofParts.values()].reduce(merge, LEAST));
    return !isSame(before, this.#merged);
  }
}

/** Of two amounts the larger serves both parts. Of two choices, such as the place in the logs, the later one counts. */
function merge(earlier: Query, later: Need): Query {
  return {
    logsCount: Math.max(earlier.logsCount, later.logsCount ?? 0),
    operations: Math.max(earlier.operations, later.operations ?? 0),
    askedOperations: Math.max(earlier.askedOperations, later.askedOperations ?? 0),
    flow: earlier.flow || (later.flow ?? false),
    focus: later.focus ?? earlier.focus,
    logsFrom: later.logsFrom ?? earlier.logsFrom,
    pinned: later.pinned ?? earlier.pinned,
    machines: later.machines ?? earlier.machines,
    storeSearch: later.storeSearch ?? earlier.storeSearch,
    history: later.history ?? earlier.history,
    service: later.service ?? earlier.service,
  };
}

/** Returns true if the answer to `asked` has all that `needed` asks for. */
export const covers = (asked: Query, needed: Query): boolean => isSame(merge(asked, needed), asked);

const isSame = (one: Query, other: Query): boolean =>
  FIELDS.every((name) => one[name] === other[name] || JSON.stringify(one[name]) === JSON.stringify(other[name]));
