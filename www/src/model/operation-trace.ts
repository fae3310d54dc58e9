// The trace of a client's operation: the stops on its path, and the nodes and log entries that are highlighted with it.

import { cut } from "@splitbrain/shared/format.js";
import type { ClientOperation, LoggedEntry, NodeId, PathEvent } from "@splitbrain/shared/internal/engine.js";

export interface Highlight {
  readonly nodes: readonly NodeId[];
  readonly entries: readonly Pick<LoggedEntry, "node" | "index" | "term">[];
}

/** Something that happened to an operation, in a few words. */
export interface Stop {
  readonly at: number;
  readonly step: number;
  readonly text: string;
  readonly kind: "plain" | "fault" | "duplicate" | "answer";
}

/** The events that end an attempt without a result, in words. */
export const FAILED_ATTEMPTS: Partial<Record<PathEvent["kind"], string>> = {
  redirected: "not the leader",
  "timed-out": "no answer",
};

/** The engine records at most so many attempts of an operation, and so many events of its path. */
export const MAX_RECORDED = 64;

/**
 * Returns the stops of an operation's path, oldest first. It leaves out what the next stop implies. `name` gives a
 * node's name.
 */
export function stopsOf(operation: ClientOperation, name: (node: NodeId) => string): Stop[] {
  const { path } = operation;
  const stops: Stop[] = [];
  // During an election a client asks the same servers again and again. Equal failures of one search share a stop.
  const search = new Map<string, { position: number; attempts: number }>();
  const orMore = path.length < MAX_RECORDED ? "" : "+";
  for (const [i, event] of path.entries()) {
    if (isImplied(path, i)) continue;
    const isRetry = path.slice(0, i).some(({ kind }) => kind !== "sent" && kind !== "redirected");
    const { text, kind } = inWords(operation, event, isRetry, name(event.node));
    const earlier = search.get(text);
    if (earlier) {
      earlier.attempts += 1;
      stops[earlier.position] = { ...(stops[earlier.position] as Stop), text: `${text} ×${earlier.attempts}${orMore}` };
      continue;
    }
    if (FAILED_ATTEMPTS[event.kind]) search.set(text, { position: stops.length, attempts: 1 });
    else search.clear();
    stops.push({ at: event.at, step: event.step, text, kind });
  }
  return stops;
}

function isImplied(path: readonly PathEvent[], i: number): boolean {
  const { kind, index, node } = path[i] as PathEvent;
  const before = path[i - 1];
  const next = path[i + 1];
  const isFailure = (event?: PathEvent) => event?.node === node && event.kind in FAILED_ATTEMPTS;
  switch (kind) {
    case "sent":
      return isFailure(next?.kind === "request-lost" ? path[i + 2] : next);
    case "request-lost":
      return isFailure(next);
    case "logged":
      return path.slice(i).some((later) => later.kind === "committed" && later.index === index);
    case "executed":
      return before?.kind === "committed" && next !== undefined;
    case "timed-out":
      return before?.kind === "reply-lost";
    default:
      return false;
  }
}

function inWords(
  operation: ClientOperation,
  { kind, index }: PathEvent,
  isRetry: boolean,
  node: string,
): Pick<Stop, "text" | "kind"> {
  const words: Record<PathEvent["kind"], [string, Stop["kind"]]> = {
    sent: [isRetry ? `sent again, to ${node}` : `sent to ${node}`, "plain"],
    "request-lost": ["request lost", "fault"],
    redirected: [`${node}: ${FAILED_ATTEMPTS.redirected}`, "fault"],
    "timed-out": [`${node}: ${FAILED_ATTEMPTS["timed-out"]}`, "fault"],
    logged: [`logged at ${index}`, "plain"],
    committed: [`committed at ${index}`, "plain"],
    executed: ["applied", "plain"],
    skipped: ["duplicate: skipped", "duplicate"],
    refused: ["changed nothing", "plain"],
    remembered: [`duplicate: answered from ${node}'s table`, "duplicate"],
    read: [`read at ${node}, without an entry`, "plain"],
    "reply-lost": ["reply lost", "fault"],
    returned: [cut(operation.returned?.reply || "(empty)", 32), "answer"],
  };
  return { text: words[kind][0], kind: words[kind][1] };
}

export function highlightOf(operation: ClientOperation): Highlight {
  const events = [
    ...operation.attempts,
    ...operation.logged,
    ...(operation.committed ? [operation.committed] : []),
    ...operation.applied,
    ...operation.answers,
  ];
  const nodes = [...new Set([operation.client, ...events.map((one) => one.node)])];
  return { nodes, entries: operation.logged.map(({ node, index, term }) => ({ node, index, term })) };
}

/** Names an operation: by its client and number, or by one of its log entries. */
export type OperationRef =
  | { readonly client: NodeId; readonly number: number; readonly incarnation?: number }
  | Pick<LoggedEntry, "node" | "index" | "term">;

/**
 * Returns true if `reference` refers to the operation whose path through the cluster is `operation`. `incarnation` counts the
 * client's boots; a reference without it matches any.
 */
export const isOperation = (operation: ClientOperation, reference: OperationRef): boolean =>
  "client" in reference
    ? operation.client === reference.client &&
      operation.number === reference.number &&
      (reference.incarnation ?? operation.incarnation) === operation.incarnation
    : operation.logged.some(
        (one) => one.node === reference.node && one.index === reference.index && one.term === reference.term,
      );

/**
 * Returns the operation that `followed` names, or the user's newest one if it is null; undefined if `operations` does
 * not have it.
 */
export const followedOperation = (
  operations: readonly ClientOperation[],
  followed: OperationRef | null,
): ClientOperation | undefined =>
  operations.find((operation) => (followed ? isOperation(operation, followed) : operation.asked));
