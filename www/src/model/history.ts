// The client operations of a history: the time that they cover, when each took effect, and what the checker found about
// each.

import type { CheckedHistory, HistoryOperation } from "@splitbrain/shared/internal/extras.js";

/**
 * What the checker found about an operation: it has a place in the order of its key; no order explains its answer
 * (`blamed`); it cannot be placed before the blamed one; or it was not looked at.
 */
export type OperationState = "placed" | "blamed" | "unplaced" | "open";

type Times = Pick<HistoryOperation, "called" | "returned">;

/**
 * Returns the time span from the first call to the last call or answer. It is at least 1 long, and [0, 1] if there are
 * no operations.
 */
export function extentOf(operations: readonly Times[]): [from: number, to: number] {
  let from = Number.POSITIVE_INFINITY;
  let to = Number.NEGATIVE_INFINITY;
  for (const { called, returned } of operations) {
    from = Math.min(from, called);
    to = Math.max(to, called, returned ?? called);
  }
  return from <= to ? [from, Math.max(to, from + 1)] : [0, 1];
}

/**
 * Returns a possible linearization point (a time) for each operation of `order`, which holds indexes into `operations`.
 * Each point is midway between the latest call so far and the earliest answer to come. An unanswered operation counts
 * as answered at `end`.
 */
export function pointsOf(order: readonly number[], operations: readonly HistoryOperation[], end: number): number[] {
  const latestCalls: number[] = [];
  let latestCall = Number.NEGATIVE_INFINITY;
  for (const index of order) {
    latestCall = Math.max(latestCall, operations[index]?.called ?? latestCall);
    latestCalls.push(latestCall);
  }
  let earliestAnswer = end;
  const points: number[] = [];
  for (let i = order.length - 1; i >= 0; i--) {
    earliestAnswer = Math.min(earliestAnswer, operations[order[i] ?? -1]?.returned ?? end);
    const from = latestCalls[i] ?? earliestAnswer;
    points[i] = (from + Math.max(from, earliestAnswer)) / 2;
  }
  return points;
}

/** Returns true if no operation in `order` is answered before an earlier one is called. */
export function fitsBars(order: readonly number[], operations: readonly HistoryOperation[]): boolean {
  let latestCall = Number.NEGATIVE_INFINITY;
  for (const index of order) {
    latestCall = Math.max(latestCall, operations[index]?.called ?? latestCall);
    if ((operations[index]?.returned ?? latestCall) < latestCall) return false;
  }
  return true;
}

/** For every operation: its number in the order of its key, from 1, and its standing. */
export interface OperationStates {
  readonly numbers: readonly (number | null)[];
  readonly states: readonly OperationState[];
}

/** Returns true if the linearizability check could not fit the operation with the index `index` into an order. */
export const isBad = ({ states }: OperationStates, index: number): boolean =>
  states[index] === "blamed" || states[index] === "unplaced";

/** Converts the result of the linearizability check into a position and a `OperationState` for each operation. */
export function operationStatesOf(
  operations: readonly HistoryOperation[],
  judged: CheckedHistory | null,
): OperationStates {
  const numbers: (number | null)[] = operations.map(() => null);
  const states: OperationState[] = operations.map(() => "open");
  for (const key of judged?.keys ?? []) {
    // The first order is the key's linearization or, if there is none, its longest partial one.
    key.orders[0]?.forEach((index, i) => {
      numbers[index] = i + 1;
      states[index] = "placed";
    });
    for (const index of key.unplaced) states[index] = "unplaced";
    if (key.blamed !== null) states[key.blamed] = "blamed";
  }
  return { numbers, states };
}

/**
 * Returns the time window that shows an operation with a margin, within the history's time span from `first` to `last`.
 */
export function windowAround(operation: HistoryOperation, [first, last]: readonly [number, number]) {
  const end = operation.returned ?? last;
  const length = Math.max(end - operation.called, (last - first) / 400);
  return { from: Math.max(first, operation.called - 2.5 * length), to: Math.min(last, end + 2.5 * length) };
}
