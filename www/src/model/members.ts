// The members of the cluster: who votes, and what it takes to change them.

import type { Action, Config, Frame, NodeId } from "@splitbrain/shared/internal/engine.js";

/** A server's membership in the cluster. */
export type Membership = "member" | "joining" | "leaving" | "spare";

/**
 * Returns a server's membership: member, joining, leaving or spare. `next` lists the voters after a change that is under way.
 */
export function membershipOf({ members: { voters, next } }: Pick<Frame, "members">, server: NodeId): Membership {
  const votesNow = voters.includes(server);
  const votesAfterwards = (next ?? voters).includes(server);
  if (votesNow) return votesAfterwards ? "member" : "leaving";
  return votesAfterwards ? "joining" : "spare";
}

/** Returns true if a server was a member when the run began, and is none now. */
export const isRemoved = ({ frame, config }: { frame: Frame; config: Config }, server: NodeId): boolean =>
  server < config.servers && membershipOf(frame, server) === "spare";

/** How many servers are in one of these lists and not in the other. */
export const countDifferent = (some: readonly NodeId[], others: readonly NodeId[]): number =>
  some.filter((one) => !others.includes(one)).length + others.filter((one) => !some.includes(one)).length;

/** Why the members cannot change at this moment, as a sentence; null if they can. */
export const whyNoChange = ({ frame, config }: { frame: Frame; config: Config }): string | null =>
  config.program
    ? "The servers run a program of yours, which cannot change its members."
    : frame.leader === null
      ? "There is no leader, so the members cannot be changed."
      : frame.members.next
        ? "A reconfiguration is in progress. The next one can begin when it is committed."
        : null;

/**
 * Returns the action that asks the leader to make `voters` the members; none without a leader. `single`: no joint
 * consensus.
 */
export const changeMembers = ({ leader }: Frame, voters: NodeId[], single: boolean): Action[] =>
  leader === null
    ? []
    : [{ do: "members", node: leader, voters: voters.sort((a, b) => a - b), ...(single ? { single } : {}) }];

/** Returns the action that adds a server to the members, or removes it if it is a member; none without a leader. */
export function toggled(frame: Frame, server: NodeId): Action[] {
  const { voters } = frame.members;
  const others = voters.filter((one) => one !== server);
  return changeMembers(frame, others.length < voters.length ? others : [...others, server], true);
}
