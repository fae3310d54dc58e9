// Candidates that start together share the votes, and random timeouts break the tie (Raft §5.2).

import { list } from "@splitbrain/shared/format.js";
import type { Action, Config, NodeId } from "splitbrain";
import { CannotStage } from "../../../engine/demonstrations/staging.js";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import { calm, majorityOf } from "../../key-value/demonstrations/cluster.js";
import type { Demonstration, ServiceStaging } from "../../key-value/demonstrations/staging.js";
import { leads, termOf } from "./servers.js";

export const splitVote: Demonstration = {
  title: DEMONSTRATIONS.raft["split-vote"],
  steps: [
    "All followers time out at once",
    "Each votes for itself and asks the others",
    "The votes are counted",
    "The candidates time out and try again",
  ],
  rule: () => "one-vote-a-term",
  otherRules: ["majority-to-win"],

  *script(staging) {
    const { config } = staging.scene;
    if (config.preVote) throw new CannotStage("with pre-votes, no election starts while the leader is alive");

    const { leader, followers } = yield* calm(staging, 0);
    const election: Election = { config, leader, followers, term: termOf(staging, leader) + 1 };
    const { term } = election;
    yield* timeOutTogether(staging, election);
    yield* staging.stepDone("The election timers of all followers expire at the same moment.");

    const isAsking = () => staging.scene.frame.flights.some((flight) => flight.term === term);
    yield* staging.until(isAsking, "no candidate asked for votes");
    yield* staging.halfway((flight) => flight.term === term);
    yield* staging.stepDone(`Each candidate votes for itself in term ${term}, and sends RequestVote to the others.`);

    const winners = yield* countVotes(staging, election);
    if (winners.length > 1) {
      const cause = staging.isOff("one-vote-a-term")
        ? "servers voted for several candidates, so each got a majority"
        : "an election rule is off";
      return `${list(winners)} each won term ${term}, because ${cause}. They can now write different entries at the same index.`;
    }
    if (winners.length === 1) return `${winners[0]} won term ${term} before any other candidate could.`;
    yield* staging.stepDone(
      `No candidate has the ${majorityOf(staging)} votes that it needs, so term ${term} has no leader.`,
    );

    const hasRetried = (id: NodeId) => termOf(staging, id) > term;
    yield* staging.until(() => followers.some(hasRetried), "no candidate timed out");
    const split = `Nobody got ${majorityOf(staging)} votes in term ${term}`;
    const areTimeoutsEqual = staging.isOff("random-election-timeout");
    if (areTimeoutsEqual) {
      const laterWinners = yield* countVotes(staging, election);
      if (laterWinners.length === 0)
        return `${split}. With equal timeouts the candidates retried together and split the vote again. This can go on forever.`;
    }

    const winner = yield* staging.until(() => staging.scene.frame.leader, "no candidate won", "slow", followers[0]);
    return (
      `${split}, because each server votes only once. ${areTimeoutsEqual ? "Luck" : "Random timeouts"} broke the tie: ` +
      `${staging.name(winner)} won term ${termOf(staging, winner)}.`
    );
  },
};

/** An election for `term`, in which all `followers` of the last leader are candidates. */
interface Election {
  readonly config: Config;
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
  readonly term: number;
}

/** Makes all followers start the election at the same moment. */
function* timeOutTogether(staging: ServiceStaging, { config, leader, followers, term }: Election) {
  const timeouts = followers.map((node): Action => ({ do: "fire", node, timer: "election" }));
  yield* staging.act(...timeouts);
  // The timers fire in the next steps.
  yield { play: 1 };

  // Under a lease, and after a change of members, a follower starts no election until it has missed the leader for a
  // while.
  const haveIgnoredTimeout = followers.every((id) => termOf(staging, id) < term);
  // In a small cluster, the leader's vote would decide between two candidates.
  if (haveIgnoredTimeout || majorityOf(staging) <= 2) yield* staging.act({ do: "crash", node: leader });
  if (!haveIgnoredTimeout) return;

  // The followers' own timers are held back until all of them have missed the leader for long enough.
  yield* staging.until(() => staging.scene.frame.flights.length === 0, "messages kept arriving", "fast");
  const [, longestTimeout] = config.electionTimeout;
  const by = 3 * longestTimeout;
  yield* staging.act(...followers.map((node): Action => ({ do: "postpone", node, timer: "election", by })));

  const missedAt = staging.scene.now + longestTimeout;
  yield* staging.until(() => staging.scene.now > missedAt, "time stood still", "fast");
  yield* staging.act(...timeouts);
}

/** Waits for one round of votes, and returns the names of all servers that led meanwhile. */
function* countVotes(staging: ServiceStaging, { config, leader, followers, term }: Election) {
  const end = staging.scene.now + 2 * (config.latency[1] + 2 * config.diskLatency[1]);
  const winners = new Set<string>();
  const noteWinnersUntilEnd = () => {
    for (const id of [leader, ...followers]) {
      if (leads(staging, id) && termOf(staging, id) >= term) winners.add(staging.name(id));
    }
    return staging.scene.now >= end;
  };

  yield* staging.until(noteWinnersUntilEnd, "the election did not end", "slow", followers[0]);
  return [...winners].sort();
}
