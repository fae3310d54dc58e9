// The lines of the console. They are made from the operations of the run, so they rewind with it.

import { cut } from "@splitbrain/shared/format.js";
import type { ClientOperation, Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { stateOf } from "../../model/network.js";
import { MAX_RECORDED } from "../../model/operation-trace.js";
import { nameIn, nodeOf, type View } from "../../model/view.js";

/**
 * Returns the operations that the user asked for, oldest first. Of a steady load, only the `followed` one is listed.
 */
export const listed = (
  operations: readonly ClientOperation[],
  followed: ClientOperation | undefined,
): ClientOperation[] =>
  operations
    .filter((operation) => operation.asked || operation === followed)
    .sort((a, b) => a.called.step - b.called.step);

/** The most characters of a reply that the transcript shows. */
const MAX_REPLY = 80;

/** Returns true if the transcript shows only the start of the value that a get has read. */
export const isCut = ({ returned }: ClientOperation): boolean =>
  returned?.kind === "value" && returned.reply.length > MAX_REPLY;

/** Returns what the console prints after an operation: its reply, or why it has none. */
export function answerTo(operation: ClientOperation, { frame, config }: Pick<View, "frame" | "config">): string {
  if (operation.returned) {
    const hasVersions = config.service === "versions";
    const { kind, reply: text } = operation.returned;
    // The quotes tell the value “nothing” from a missing key. A value with a version has that after it.
    const reply = kind === "value" && !hasVersions ? `"${cut(text, MAX_REPLY)}"` : cut(text, MAX_REPLY);
    const attempts = operation.attempts.length;
    // A redirect alone is routine: most clients begin with one.
    const hasRetried = attempts > 1 && operation.path.some((event) => event.kind === "timed-out");
    return hasRetried ? `${reply}, after ${attempts}${attempts < MAX_RECORDED ? "" : " or more"} attempts` : reply;
  }
  const node = nodeOf(frame, operation.client);
  if (node?.status === "down" || (node?.client && node.client.incarnation !== operation.incarnation))
    return `no answer: ${node.name} crashed`;
  const reason = node?.status === "paused" ? `${node.name} is paused` : waitsFor(operation, frame);
  return reason ? `waiting: ${reason}` : "waiting";
}

function waitsFor(operation: ClientOperation, frame: Frame): string {
  const last = operation.path.at(-1);
  if (!last) return "";
  const server = nameIn(frame, last.node);
  switch (last.kind) {
    case "reply-lost":
      return "the reply was lost";
    case "committed":
    case "executed":
    case "skipped":
    case "refused":
    case "remembered":
    case "read":
      return "the reply is on its way";
    case "logged":
      return `${server} needs a majority`;
    default:
      if (frame.leader === null) return "there is no leader";
      if (last.kind === "redirected") return `${server} is not the leader`;
      if (last.kind === "timed-out") return `${server} did not answer`;
      return (
        obstacle(frame, operation.client, last.node) ??
        (last.kind === "sent" ? `sent to ${server}` : "the request was lost")
      );
  }
}

/** Says what keeps a client's request from a server; null if nothing does. */
function obstacle(frame: Frame, client: NodeId, server: NodeId): string | null {
  const { name, status } = nodeOf(frame, server) ?? {};
  if (status !== "up") return `${name} ${status === "down" ? "has crashed" : "is paused"}`;
  return stateOf(frame, client, server) === "open" ? null : `${name} is unreachable`;
}
