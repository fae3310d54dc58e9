// The notes that the pictures put on a server for a while after something has happened to it.

import type { ClientOperation, Micros, Node, NodeId, Server } from "@splitbrain/shared/internal/engine.js";
import { FAILED_ATTEMPTS } from "../operation-trace.js";

/** How long a note stays, in virtual time. */
const SHOWN_FOR: Micros = 1_000_000;

/** A server that a client has asked in vain, with what came of its last attempt there. */
export interface FailedAttempt {
  readonly server: NodeId;
  readonly result: string;
}

/** Returns the servers that a client has asked in vain in its search for the leader. */
export function searchOf(operation: ClientOperation | undefined, leader: NodeId | null, now: Micros): FailedAttempt[] {
  if (!operation?.path.some(({ kind }) => FAILED_ATTEMPTS[kind])) return [];
  const { path, returned } = operation;
  if (returned && now > returned.at + SHOWN_FOR) return [];
  // A new client only guesses who leads, so its redirects are routine.
  const isRoutine = operation.number === 1 && !path.some(({ kind }) => kind === "timed-out");
  if (isRoutine && (returned || operation.logged.length > 0)) return [];

  const events = path.filter(({ kind }) => kind === "sent" || FAILED_ATTEMPTS[kind]);
  const lastEvents = new Map(events.map(({ node, kind }) => [node, kind]));
  const answers = operation.answers.filter(({ done, step }) => done && returned && step <= returned.step);
  // A late answer can come from another server than the one that was asked last.
  const answerer = returned && (answers.at(-1) ?? events.at(-1))?.node;

  return [...lastEvents].flatMap(([server, kind]) => {
    const result = FAILED_ATTEMPTS[kind];
    // A server may have been elected since it was asked.
    const isOutdated = server === answerer || (server === leader && (kind === "redirected" || !!returned));
    return result && !isOutdated ? { server, result } : [];
  });
}

/** Returns the stale snapshot that a server has just ignored, if any. */
export function ignoredSnapshot({ server }: Node, now: Micros): Server["staleSnapshot"] {
  const stale = server?.staleSnapshot;
  return stale && now <= stale.at + SHOWN_FOR ? stale : null;
}
