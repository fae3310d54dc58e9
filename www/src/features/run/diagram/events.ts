// The events of a run as the engine lists them, in columns, and what can be found among them.

import type { DiagramEvents, DiagramWords } from "@splitbrain/shared/internal/extras.js";
import { bisect } from "../../../model/bisect.js";

/** The kind of an event. A `line` is a line of a server's log that is none of the others. */
export type What = DiagramWords["events"][number] | "line";

/** The names of the numbers in the columns `what` and `kind`. */
interface ColumnNames {
  readonly events: readonly What[];
  readonly kinds: DiagramWords["kinds"];
}

/** The path of a message from lane to lane. */
export interface MessagePath {
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  /** When it arrives, or would arrive if it were not lost; null if its link was cut or holds it. */
  readonly due: number | null;
  readonly name: string;
  /** A heartbeat has none. */
  readonly letter: string;
  readonly reply: boolean;
  readonly term: number | null;
}

/** One event. Its place is the row in the columns. */
export interface Event {
  readonly place: number;
  readonly step: number;
  readonly at: number;
  readonly cause: number | null;
  readonly what: What;
  /** Where it happened; null if it concerns several nodes. */
  readonly node: number | null;
  readonly path: MessagePath | null;
  /** What happened, if `what` does not say it. */
  readonly text?: string;
}

const NO_NODE = 65_535;
/** The `kind` of an event that is not a message. */
export const NO_MESSAGE = 255;
/** Reads an optional number from a column, in which a negative number means “none”. */
const orNull = (value: number | undefined) => (value === undefined || value < 0 ? null : value);

export class Events {
  /**
   * `columns` has an array for each field of the events, in order of time. `words` names the numbers in `what` and
   * `kind`.
   */
  constructor(
    readonly columns: DiagramEvents,
    readonly words: ColumnNames,
  ) {}

  get length(): number {
    return this.columns.at.length;
  }

  what(place: number): What {
    return this.words.events[this.columns.what[place] ?? 0] ?? "fault";
  }

  /**
   * Returns true if the event in row `place` is a message that was lost or is still in flight. Such an event is not a
   * step.
   */
  isUndelivered(place: number): boolean {
    const what = this.what(place);
    return what === "lose" || what === "fly";
  }

  event(place: number): Event {
    const { columns, words } = this;
    const what = this.what(place);
    const node = columns.node[place] ?? NO_NODE;
    const other = columns.other[place] ?? NO_NODE;
    // An event that is no message has a `kind` beyond the list, so it gets no `path`. `other` is the node at a message's
    // other end.
    const kind = words.kinds[columns.kind[place] ?? words.kinds.length];
    // A message that did not arrive is an event of its sender. Any other message is an event of its receiver.
    const isListedAtSender = this.isUndelivered(place);
    const path = kind && {
      from: isListedAtSender ? node : other,
      to: isListedAtSender ? other : node,
      sent: columns.sent[place] ?? 0,
      due: orNull(columns.due[place]),
      term: orNull(columns.term[place]),
      ...kind,
    };
    return {
      place,
      step: columns.step[place] ?? 0,
      at: columns.at[place] ?? 0,
      cause: orNull(columns.cause[place]),
      what,
      node: node === NO_NODE ? null : node,
      path: path ?? null,
    };
  }

  /** Returns the row of the first event at or after `time` (microseconds), or the number of events if there is none. */
  firstAt(time: number): number {
    return bisect(this.columns.at, (at) => at >= time);
  }

  /** Returns the row of the step with this number; null if the step is not among these events. */
  ofStep(step: number | null): number | null {
    if (step === null) return null;
    const steps = this.columns.step;
    // The search skips messages that did not arrive, because they carry the number of the earlier step that sent them.
    const row = this.#stepRowFrom(bisect(steps, (_, i) => (steps[this.#stepRowFrom(i)] ?? step) >= step));
    return steps[row] === step ? row : null;
  }

  /** Returns the first row from `place` on that is a step, or the number of events if there is none. */
  #stepRowFrom(place: number): number {
    let row = place;
    while (row < this.length && this.isUndelivered(row)) row++;
    return row;
  }

  /**
   * Returns the row of a step or, with `to`, of the undelivered message that the step sent to that node; null if there
   * is none.
   */
  find(step: number, to: number | null): number | null {
    if (to === null) return this.ofStep(step);
    const { columns } = this;
    const place = columns.step.findIndex((one, i) => one === step && columns.other[i] === to && this.isUndelivered(i));
    return place < 0 ? null : place;
  }

  /**
   * Returns the rows of the messages from the step `sentIn` to the node `to` that had not arrived by the step `last`.
   */
  notReceivedBy(sentIn: number, to: number, last: number): number[] {
    const { cause, step } = this.columns;
    const found: number[] = [];
    for (let row = cause.indexOf(sentIn); row >= 0; row = cause.indexOf(sentIn, row + 1))
      if (this.event(row).path?.to === to && (this.isUndelivered(row) || (step[row] ?? 0) > last)) found.push(row);
    return found;
  }

  /** Returns the rows of the chain of causes of the event in row `place`, the latest first. */
  causes(place: number): number[] {
    const found: number[] = [];
    let cause = this.ofStep(this.event(place).cause);
    while (cause !== null && cause !== place) {
      found.push(cause);
      cause = this.ofStep(this.event(cause).cause);
    }
    return found;
  }

  /**
   * Returns the rows of the direct and indirect effects of the event in row `place`, in order of time, at most
   * `MAX_EFFECTS`. Effects of a timer that ran out are not followed, because the timer would also have run out without
   * this event.
   */
  effects(place: number): number[] {
    if (this.isUndelivered(place)) return [];
    const steps = new Set([this.event(place).step]);
    const found: number[] = [];
    for (let next = place + 1; next < this.length && found.length < MAX_EFFECTS; next++) {
      if (!steps.has(this.columns.cause[next] ?? -1)) continue;
      found.push(next);
      if (!this.isUndelivered(next) && this.what(next) !== "timeout") steps.add(this.columns.step[next] ?? -1);
    }
    return found;
  }

  /** Returns the row of the next (1) or previous (-1) event at the same node as row `place`; null if there is none. */
  along(place: number, by: 1 | -1): number | null {
    const node = this.columns.node[place];
    for (let next = place + by; next >= 0 && next < this.length; next += by)
      if (this.columns.node[next] === node) return next;
    return null;
  }

  /**
   * Returns the row of the nearest event on the previous (-1) or next (1) lane that has one; null if there is none.
   * `nodes` has the node of each lane.
   */
  inNextLane(place: number, by: 1 | -1, nodes: readonly number[]): number | null {
    const { node, at } = this.event(place);
    for (let lane = nodes.indexOf(node ?? NO_NODE) + by; lane >= 0 && lane < nodes.length; lane += by) {
      const next = this.nearest(nodes[lane] ?? 0, at);
      if (next !== null) return next;
    }
    return null;
  }

  /** Returns the row of the node's event that is nearest to `time` (microseconds); null if the node has no events. */
  nearest(node: number, time: number): number | null {
    const start = this.firstAt(time);
    let after = start;
    let before = start - 1;
    while (after < this.length && this.columns.node[after] !== node) after++;
    while (before >= 0 && this.columns.node[before] !== node) before--;
    if (after >= this.length) return before < 0 ? null : before;
    if (before < 0) return after;
    return (this.columns.at[after] ?? 0) - time < time - (this.columns.at[before] ?? 0) ? after : before;
  }
}

/** More effects than this are not looked for. */
const MAX_EFFECTS = 400;
