// The trace of a client's operation: the stops on its path, and the nodes and log entries that are highlighted with it.

import { count, cut } from "@splitbrain/shared/format.js";
import type { Logged, NodeId, PathEvent, Way } from "splitbrain";

export interface Highlight {
  readonly nodes: readonly NodeId[];
  readonly entries: readonly Pick<Logged, "node" | "index" | "term">[];
}

/** Something that happened to an operation, in a few words. */
export interface Stop {
  readonly at: number;
  readonly step: number;
  readonly text: string;
  readonly kind: "plain" | "fault" | "duplicate" | "answer";
}

/** The events of an attempt that has come to nothing. */
const FRUITLESS: readonly PathEvent["kind"][] = ["sent", "request-lost", "redirected", "timed-out"];
/** A row of more fruitless attempts than this is told as one stop. */
const MAX_TOLD_ATTEMPTS = 2;

const timeOuts = (path: readonly PathEvent[]): number => path.filter(({ kind }) => kind === "timed-out").length;

/**
 * Returns how often a client has tried an operation. Being redirected to the leader is no failure, so it is no further
 * try.
 */
export const triesOf = (way: Way): number => 1 + timeOuts(way.path);

/**
 * Returns the stops of an operation's path, oldest first. It leaves out what the next stop implies. `name` gives a
 * node's name.
 */
export function stopsOf(way: Way, name: (node: NodeId) => string): Stop[] {
  const { path } = way;
  const stops: Stop[] = [];
  for (let i = 0; i < path.length; i++) {
    const event = path[i] as PathEvent;
    const { at, step } = event;
    const attempts = stops.length > 0 && event.kind === "sent" ? fruitlessAttempts(path, i) : [];
    if (attempts.length > MAX_TOLD_ATTEMPTS) {
      const end = attempts.at(-1) as number;
      const tries = timeOuts(path.slice(i, end));
      const text = tries > 0 ? `${tries} more ${tries === 1 ? "try" : "tries"}` : count(attempts.length, "redirect");
      stops.push({ at, step, text, kind: "fault" });
      i = end - 1;
    } else if (!isImplied(path, i))
      stops.push({ at, step, ...inWords(way, event, stops.length === 0, name(event.node)) });
  }
  return stops;
}

/** Returns the position after each attempt from position `from` on that ended with nothing but another attempt. */
function fruitlessAttempts(path: readonly PathEvent[], from: number): number[] {
  const ends: number[] = [];
  for (const [i, { kind }] of path.entries()) {
    if (i <= from) continue;
    if (!FRUITLESS.includes(kind)) break;
    if (kind === "sent") ends.push(i);
  }
  return ends;
}

function isImplied(path: readonly PathEvent[], i: number): boolean {
  const { kind, index, node } = path[i] as PathEvent;
  const before = path[i - 1];
  const next = path[i + 1];
  switch (kind) {
    case "sent":
      return next?.kind === "redirected" && next.node === node;
    case "redirected":
      return next !== undefined;
    case "logged":
      return path.slice(i).some((later) => later.kind === "committed" && later.index === index);
    case "executed":
      return before?.kind === "committed" && next !== undefined;
    case "timed-out":
      return before?.kind === "reply-lost" || before?.kind === "request-lost";
    default:
      return false;
  }
}

function inWords(way: Way, { kind, index }: PathEvent, isFirst: boolean, node: string): Pick<Stop, "text" | "kind"> {
  const words: Record<PathEvent["kind"], [string, Stop["kind"]]> = {
    sent: [isFirst ? `sent to ${node}` : `sent again, to ${node}`, "plain"],
    "request-lost": ["request lost", "fault"],
    redirected: [`redirected by ${node}`, "plain"],
    "timed-out": [`no reply from ${node}`, "fault"],
    logged: [`logged at ${index}`, "plain"],
    committed: [`committed at ${index}`, "plain"],
    executed: ["applied", "plain"],
    skipped: ["duplicate: skipped", "duplicate"],
    refused: ["changed nothing", "plain"],
    remembered: [`duplicate: answered from ${node}'s table`, "duplicate"],
    read: [`read at ${node}, without an entry`, "plain"],
    "reply-lost": ["reply lost", "fault"],
    returned: [cut(way.returned?.reply || "(empty)", 32), "answer"],
  };
  return { text: words[kind][0], kind: words[kind][1] };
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
 * Returns true if `reference` refers to the operation whose path through the cluster is `way`. `life` counts the
 * client's boots; a reference without it matches any.
 */
export const isOperation = (way: Way, reference: OperationRef): boolean =>
  "client" in reference
    ? way.client === reference.client && way.number === reference.number && (reference.life ?? way.life) === way.life
    : way.logged.some(
        (one) => one.node === reference.node && one.index === reference.index && one.term === reference.term,
      );

/**
 * Returns the operation that `followed` names, or the user's newest one if it is null; undefined if `operations` does
 * not have it.
 */
export const followedWay = (operations: readonly Way[], followed: OperationRef | null): Way | undefined =>
  operations.find((way) => (followed ? isOperation(way, followed) : way.asked));
