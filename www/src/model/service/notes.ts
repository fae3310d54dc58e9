// The notes that the pictures put on a server for a while after something has happened to it.

import type { Micros, Node, NodeId, Server, Way } from "splitbrain";
import { FAILED_ATTEMPTS, MAX_RECORDED } from "../operation-trace.js";

/** How long a note stays, in virtual time. */
const SHOWN_FOR: Micros = 1_000_000;

/** What became of a client's last attempt at one server. */
export interface Asked {
  readonly server: NodeId;
  /** Null if the operation has had more attempts than the engine records. */
  readonly attempt: number | null;
  readonly result: string;
  readonly hasFailed: boolean;
}

/** Returns the servers that a client has asked in its search for the leader; none unless an attempt has failed. */
export function searchOf(way: Way | undefined, leader: NodeId | null, now: Micros): Asked[] {
  if (!way?.path.some(({ kind }) => FAILED_ATTEMPTS[kind])) return [];
  const { path, attempts, returned } = way;
  if (returned && now > returned.at + SHOWN_FOR) return [];
  // A new client only guesses who leads, so its redirects are routine.
  const isRoutine = way.number === 1 && !path.some(({ kind }) => kind === "timed-out");
  if (isRoutine && (returned || way.logged.length > 0)) return [];

  const events = path.filter(({ kind }) => kind === "sent" || FAILED_ATTEMPTS[kind]);
  const lastEvents = new Map(events.map(({ node, kind }) => [node, kind]));
  const answers = way.answers.filter(({ done, step }) => done && returned && step <= returned.step);
  // A late answer can come from another server than the one that was asked last.
  const answerer = returned && (answers.at(-1) ?? events.at(-1))?.node;
  // Under another leader, “not the leader” could stand beside the server that leads.
  if (returned && answerer !== leader) return [];

  return [...lastEvents].map(([server, kind]) => {
    const attempt = attempts.length < MAX_RECORDED ? attempts.findLastIndex(({ node }) => node === server) + 1 : null;
    if (server === answerer) return { server, attempt, result: "replied", hasFailed: false };
    const failure = FAILED_ATTEMPTS[kind];
    return { server, attempt, result: failure ?? "asked", hasFailed: !!failure };
  });
}

/** Returns the stale snapshot that a server has just ignored, if any. */
export function ignoredSnapshot({ server }: Node, now: Micros): Server["staleSnapshot"] {
  const stale = server?.staleSnapshot;
  return stale && now <= stale.at + SHOWN_FOR ? stale : null;
}
