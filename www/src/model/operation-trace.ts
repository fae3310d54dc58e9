// The trace of a client's operation: its stages, and the nodes and log entries that are highlighted with it.

import type { Logged, NodeId, Way } from "splitbrain";

export interface Highlight {
  readonly nodes: readonly NodeId[];
  readonly entries: readonly Pick<Logged, "node" | "index" | "term">[];
}

/** Something that happened to an operation at a node. */
export interface Stop {
  readonly node: NodeId;
  readonly at: number;
  readonly step: number;
  /** What stands beside the node's name, such as the index in its log. */
  readonly note: string;
  readonly said: string;
}

/** One stage of the way, with what happened there, oldest first. */
export interface TraceStage {
  readonly name: string;
  readonly stops: readonly Stop[];
  /** The text while nothing has happened. */
  readonly empty: string;
}

/** Returns the stages of an operation in order, from its call to its return, each with its events. `name` gives a node's name. */
export function partsOf(way: Way, name: (node: NodeId) => string): TraceStage[] {
  const client = name(way.client);
  // An answer that is not `done` only names the leader to ask.
  const redirected = new Set(way.answers.filter((one) => !one.done).map((one) => one.node));
  const done = way.answers.filter((one) => one.done);
  const logged = way.logged.map((one, i) => ({ ...one, note: indexAndTerm(way.logged, i) }));
  // A read by ReadIndex or under a lease needs no log entry.
  const needsNoEntry = way.logged.length === 0 && done.length > 0;
  const emptyText = way.returned ? "" : "not yet";
  const stages: TraceStage[] = [
    { name: "called", stops: [{ node: way.client, ...way.called, note: "", said: `${client} begins` }], empty: "" },
    {
      name: "asked",
      stops: way.attempts.map((one, i) => ({
        ...one,
        note: redirected.has(one.node) ? "redirected" : "",
        said: `${client} asks ${name(one.node)}, attempt ${i + 1}`,
      })),
      empty: emptyText,
    },
    {
      name: "in the log of",
      stops: logged.map((one) => ({
        ...one,
        said: `it is appended to ${name(one.node)}'s log at index ${one.index}, in term ${one.term}`,
      })),
      empty: needsNoEntry ? "none: a read that needed no entry" : emptyText,
    },
    {
      name: "committed",
      stops: way.committed
        ? [{ ...way.committed, note: "", said: `${name(way.committed.node)} knows that it is committed` }]
        : [],
      empty: emptyText,
    },
    {
      name: "applied",
      stops: way.applied.map((one) => ({ ...one, note: "", said: `${name(one.node)} applies it` })),
      empty: emptyText,
    },
    {
      name: "answered",
      stops: done.map((one) => ({ ...one, note: "", said: `${name(one.node)} answers ${client}` })),
      empty: emptyText,
    },
    {
      name: "returned",
      stops: way.returned ? [{ node: way.client, ...way.returned, note: "", said: `${client} has its answer` }] : [],
      empty: "not yet",
    },
  ];
  return needsNoEntry ? stages.filter((one) => one.name !== "committed" && one.name !== "applied") : stages;
}

/** Returns the index and term of log entry `i` as text; empty if they only repeat those of the first entry. */
function indexAndTerm(logged: readonly Logged[], i: number): string {
  const [first, one] = [logged[0], logged[i]];
  if (!first || !one || (i > 0 && one.index === first.index && one.term === first.term)) return "";
  return `${one.index}, term ${one.term}`;
}

export function highlightOf(way: Way): Highlight {
  const events = [
    ...way.attempts,
    ...way.logged,
    ...(way.committed ? [way.committed] : []),
    ...way.applied,
    ...way.answers,
  ];
  const nodes = [...new Set([way.client, ...events.map((one) => one.node)])];
  return { nodes, entries: way.logged.map(({ node, index, term }) => ({ node, index, term })) };
}

/** Names an operation: by its client and number, or by one of its log entries. */
export type OperationRef =
  | { readonly client: NodeId; readonly number: number; readonly life?: number }
  | Pick<Logged, "node" | "index" | "term">;

/**
 * Returns true if `reference` refers to the operation whose path through the cluster is `way`. `life` counts the client's boots; a
 * reference without it matches any.
 */
export const isOperation = (way: Way, reference: OperationRef): boolean =>
  "client" in reference
    ? way.client === reference.client && way.number === reference.number && (reference.life ?? way.life) === way.life
    : way.logged.some(
        (one) => one.node === reference.node && one.index === reference.index && one.term === reference.term,
      );
