// The votes that a story about elections shows beside its servers.

import type { Frame, MessageKind, Node } from "@splitbrain/shared/internal/engine.js";
import { type Spotlight, subjectsOfStory } from "./spotlight.js";
import { nameIn } from "./view.js";

const VOTE_MESSAGES: readonly MessageKind[] = ["vote request", "vote", "refused vote"];

/** Returns true if a story shows a message of an election, or has no log entries, so that it has nothing else to show. */
export function isAboutVotes(spotlight: Spotlight | null): boolean {
  if (!spotlight) return false;
  const showsVote = subjectsOfStory(spotlight, "message").some(({ kind }) => VOTE_MESSAGES.includes(kind));
  return showsVote || spotlight.needs.entries === 0;
}

/**
 * Says whom a server has voted for in its term; a crashed server has the vote on its disk. Returns null if the vote is
 * not known, or while a question is open, because the vote may be its answer.
 */
export function voteInWords(frame: Frame, { server, durable }: Node, isAsking: boolean): string | null {
  if (isAsking || !durable?.known) return null;
  const { votedFor } = server ?? durable;
  return votedFor === null ? "no vote" : `voted for ${nameIn(frame, votedFor)}`;
}
