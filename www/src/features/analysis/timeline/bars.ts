// What the lanes of clients and of workers show: a bar for each operation, or for each attempt at a task.

import { seconds } from "@splitbrain/shared/format.js";
import type { Micros, NodeId, OperationInterval } from "@splitbrain/shared/internal/engine.js";
import type { TaskRef } from "../../../model/job.js";
import { isOperation, type OperationRef } from "../../../model/operation-trace.js";
import type { View } from "../../../model/view.js";
import type { Span } from "./compress.js";

export interface Bar extends Span {
  readonly node: NodeId;
  readonly text: string;
  /** The description of an attempt, and its task. */
  readonly words?: string;
  readonly task?: TaskRef;
  /** The upper or the lower half of the lane, if its node does two things at a time. */
  readonly half?: 0 | 1;
  /** `failed` is a bar that a fault has ended; `broken` one that violates linearizability. */
  readonly tone: "plain" | "failed" | "broken";
  /** The linearization point. */
  readonly point: Micros | null;
  readonly operation: Pick<OperationInterval, "client" | "incarnation" | "number" | "asked"> | null;
}

type Named = Pick<OperationInterval, "client" | "incarnation" | "number">;

const isSame = (one: Named | null, other: Named | null | undefined): boolean =>
  !!one && one.client === other?.client && one.incarnation === other.incarnation && one.number === other.number;

/** Returns the bar of an operation. `violating` is the one whose answer no order explains, if there is one. */
export function barOfOperation(operation: OperationInterval, violating: Named | null): Bar {
  const { client, text, called, returned, abandoned, point } = operation;
  const answer = abandoned ? ", no answer" : answerOf(returned);
  const isViolating = isSame(operation, violating);
  return {
    node: client,
    from: called.at,
    to: (returned ?? abandoned)?.at ?? null,
    text: `${isViolating ? "✕ " : ""}${text}${answer}`,
    tone: isViolating ? "broken" : abandoned ? "failed" : "plain",
    point: point?.at ?? null,
    operation,
  };
}

/** The end of a bar shows that a write was answered, so `ok` is left out. */
function answerOf(returned: OperationInterval["returned"]): string {
  if (!returned || returned.kind === "ok") return "";
  return returned.kind === "value" ? ` → "${returned.reply}"` : ` → ${returned.reply}`;
}

/** Returns the bar of the followed operation. With none, it is that of the user's newest operation up to now. */
export function followedBar(
  bars: readonly Bar[],
  followed: OperationRef | null,
  { operations, now }: Pick<View, "operations" | "now">,
): Bar | undefined {
  if (!followed) return bars.findLast(({ operation, from }) => operation?.asked && from <= now);
  // Only the operation's trace knows its log entries.
  const name = "client" in followed ? followed : operations.find((operation) => isOperation(operation, followed));
  return bars.findLast(
    ({ operation }) =>
      name && operation && isSame(operation, { ...name, incarnation: name.incarnation ?? operation.incarnation }),
  );
}

/** Describes a bar for a tooltip and for screen readers. `name` is that of its node. */
export function barInWords({ text, words, from, to, point }: Bar, name: string): string {
  if (words) return `${name}: ${words}`;
  const when = to === null ? `waiting since ${seconds(from)}` : `from ${seconds(from)} to ${seconds(to)}`;
  return `${name}: ${text}, ${when}${point === null ? "" : `, takes effect at ${seconds(point)}`}`;
}

/** The bars that the page knows. All that last between the times `from` and `until` are among them. */
export interface Known {
  readonly bars: readonly Bar[];
  readonly from: Micros;
  readonly until: Micros;
}

/**
 * The engine lists only the past. After the user has gone back, the list `before` is kept, because those bars will come
 * again.
 */
export const stillKnown = (before: Known | null, now: Micros): Known | null =>
  before && before.from <= now && now < before.until ? before : null;

export function knownOperations({ history, frame, now }: View): Known {
  const { verdict, operation } = frame.linearizability;
  const bars = history?.operations.map((one) => barOfOperation(one, verdict === "violated" ? operation : null)) ?? [];
  const from = history?.complete === false ? Math.min(now, ...bars.map(({ to }) => to ?? now)) : 0;
  return { bars, from, until: now };
}
