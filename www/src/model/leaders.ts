// The servers that believe they lead, and the commands that they can be handed directly.

import type { Action, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { groups } from "./partition.js";

const LETTERS = "abcdefghijklmnopqrstuvwxyz";

/** Returns true for a running server that believes it leads, and that can be handed a command. */
export const takesCommand = ({ status, server, takesCommands }: Node): boolean =>
  status === "up" && server?.role === "leader" && Boolean(takesCommands);

/**
 * Returns the action that hands a leader a command. Its text has a letter for the term, and the index: `b3` is entry 3
 * of term 2. So two leaders never put the same text at an index.
 */
export function commandFor({ id, server }: Node): Action {
  const letter = LETTERS[((server?.term ?? 1) - 1) % LETTERS.length];
  return { do: "start", node: id, command: `${letter}${(server?.lastIndex ?? 0) + 1}` };
}

/** Returns the leaders that a partition keeps from a running majority. There are none if no side has a majority. */
export function cutOffLeaders(frame: Frame): Node[] {
  const majority = sideWithMajority(frame);
  return majority ? frame.nodes.filter((node) => takesCommand(node) && !majority.includes(node.id)) : [];
}

export function leaderOfMajority(frame: Frame): Node | undefined {
  const majority = sideWithMajority(frame);
  return frame.nodes.find((node) => takesCommand(node) && majority?.includes(node.id));
}

function sideWithMajority(frame: Frame): NodeId[] | undefined {
  const { voters, next } = frame.members;
  const isMajorityOf = (members: readonly NodeId[], side: readonly NodeId[]): boolean =>
    2 * members.filter((id) => side.includes(id) && frame.nodes[id]?.status === "up").length > members.length;
  return groups(frame).find((side) => isMajorityOf(voters, side) && isMajorityOf(next ?? voters, side));
}
