// What the key/value picture says about a server: its troubles, and the lines of its store and its table that matter
// most now.

import { list } from "@splitbrain/shared/format.js";
import type {
  ClientOperation,
  Entry,
  Frame,
  LogRow,
  Node,
  NodeId,
  StateMachine,
} from "@splitbrain/shared/internal/engine.js";
import { stateOf } from "../network.js";
import { isOperation } from "../operation-trace.js";
import { groups } from "../partition.js";
import { nodeOf, type View } from "../view.js";

/** Why a line stands out: it belongs to the followed operation, or the server's last entry has changed it. */
export type Emphasis = "followed" | "changed" | null;

export type KeyLine = StateMachine["keys"][number] & { readonly emphasis: Emphasis };
export type SessionLine = StateMachine["sessions"][number] & {
  readonly emphasis: Emphasis;
  /** Whether the server has recognised a repeated request by this line. */
  readonly foundDuplicate: boolean;
};

/** Returns true if a server still acts as the leader although a later term has another one. */
export const isDeposed = (frame: Frame, { server }: Node): boolean =>
  server?.role === "leader" && (nodeOf(frame, frame.leader)?.server?.term ?? 0) > server.term;

/** Returns the servers that a partition separates from a majority. */
export function cutOff(frame: Frame): NodeId[] {
  const sides = groups(frame);
  const { voters } = frame.members;
  const isMinority = (side: NodeId[]) => 2 * side.filter((id) => voters.includes(id)).length <= voters.length;
  return sides.length > 1 ? sides.filter(isMinority).flat() : [];
}

/** Returns true if messages pass between two nodes in both directions. */
export const isOpen = (frame: Pick<Frame, "links">, a: NodeId, b: NodeId): boolean =>
  stateOf(frame, a, b) === "open" && stateOf(frame, b, a) === "open";

/** Says which servers a client reaches, if another client reaches one that it does not. Otherwise it is empty. */
export function reachInWords(frame: Frame, client: NodeId): string {
  const servers = frame.nodes.filter(({ kind }) => kind === "server");
  const blocked = servers.filter(({ id }) => !isOpen(frame, client, id));
  if (!blocked.some(({ id }) => isReachedByAClient(frame, id))) return "";
  const reached = servers.filter((server) => !blocked.includes(server));
  const names = (nodes: Node[]) => list(nodes.map(({ name }) => name));
  if (reached.length === 0) return "cut off";
  return reached.length <= blocked.length ? `reaches only ${names(reached)}` : `cut off from ${names(blocked)}`;
}

export const isReachedByAClient = (frame: Pick<Frame, "nodes" | "links">, server: NodeId): boolean =>
  frame.nodes.some(({ id, kind }) => kind === "client" && isOpen(frame, id, server));

export const isEntryOf = (operation: ClientOperation | undefined, { client, number, incarnation }: Entry): boolean =>
  !!operation && operation.client === client && operation.number === number && operation.incarnation === incarnation;

/**
 * Returns true if a server has executed this write although it had executed the same request before. A repeated read
 * does no harm.
 */
export function isAppliedTwice(entry: Entry, row: LogRow, operations: readonly ClientOperation[]): boolean {
  const { client, incarnation, number, index, outcome, command } = entry;
  if (outcome !== "executed" || client === null || number === null || command?.kind === "get") return false;
  const isSame = (one: Entry | ClientOperation) =>
    one.client === client && one.incarnation === incarnation && one.number === number;
  // The first entry may be out of view, or in a snapshot. The operation's path still has it.
  return (
    row.entries.some((one) => one.index < index && one.outcome === "executed" && isSame(one)) ||
    !!operations.find(isSame)?.path.some((one) => one.kind === "executed" && (one.index ?? index) < index)
  );
}

/**
 * Returns true if another entry has been committed at this one's index. Of the entries there, the most up-to-date log
 * has the committed one (§5.4.1). So the result is false if a rule is off, or if the end of a log is out of view.
 */
export function isOverruled({ frame, logs }: View, { index, term }: Entry): boolean {
  if (index > frame.committed || frame.rulesOff.length > 0 || frame.verdict.broken > 0) return false;
  const filled = logs.rows.filter((row) => row.lastIndex > 0);
  if (filled.some((row) => row.entries.at(-1)?.index !== row.lastIndex)) return false;

  const lastTerm = (row: LogRow) => row.entries.at(-1)?.term ?? 0;
  const [newest] = filled.sort((a, b) => lastTerm(b) - lastTerm(a) || b.lastIndex - a.lastIndex);
  return newest?.entries.some((one) => one.index === index && one.term !== term) ?? false;
}

/** Returns at most `count` keys of a store in key order: the followed one, then those written last. */
export function keyLines(machine: StateMachine, followed: ClientOperation | undefined, count: number): KeyLine[] {
  const isReached = followed && [...followed.applied, ...reads(followed)].some(({ node }) => node === machine.server);
  return machine.keys
    .slice(0, count)
    .map((line): KeyLine => {
      const isChanged = showsChanges(machine, followed) && line.written === machine.applied;
      return { ...line, emphasis: isReached && line.key === followed.key ? "followed" : isChanged ? "changed" : null };
    })
    .sort((a, b) => a.key.localeCompare(b.key, "en", { numeric: true }));
}

/** While the followed operation is on its way, the change before it would look like its own. */
const showsChanges = (machine: StateMachine, followed: ClientOperation | undefined) =>
  !machine.onDisk && followed?.returned !== null;

const reads = (operation: ClientOperation) => operation.path.filter(({ kind }) => kind === "read");

/**
 * Returns at most `count` lines of a server's session table, in the order of the clients. Lines that stand out
 * are preferred.
 */
export function sessionLines(
  machine: StateMachine,
  row: LogRow,
  operations: readonly ClientOperation[],
  followed: ClientOperation | undefined,
  count: number,
): SessionLine[] {
  const lines = machine.sessions.map((session): SessionLine => {
    const own = row.entries.filter(
      ({ client, incarnation, number }) =>
        client === session.client && incarnation === session.incarnation && number === session.number,
    );
    const path = operations.find((operation) => isOperation(operation, session))?.path ?? [];
    const foundDuplicate =
      own.some(({ outcome }) => outcome === "skipped") ||
      path.some(({ kind, node }) => (kind === "remembered" || kind === "skipped") && node === machine.server);
    const isChanged =
      foundDuplicate || (showsChanges(machine, followed) && own.some(({ index }) => index === machine.applied));
    const emphasis = followed && isOperation(followed, session) ? "followed" : isChanged ? "changed" : null;
    return { ...session, emphasis, foundDuplicate };
  });
  const rank = ({ client, emphasis, foundDuplicate }: SessionLine) =>
    emphasis === "followed" ? 0 : foundDuplicate ? 1 : client === followed?.client ? 2 : emphasis ? 3 : 4;
  return lines
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, count)
    .sort((a, b) => a.client - b.client);
}

/** A log that is within this many bytes of maxraftstate reaches it in about 15 writes. */
const NEAR_LIMIT = 750;

export const isNearSnapshot = ({ nodes, maxRaftState }: Frame): boolean =>
  maxRaftState !== null && nodes.some(({ server }) => maxRaftState - (server?.stateBytes ?? 0) <= NEAR_LIMIT);
