// The demonstrations of Raft. Each conclusion is read from the run, so it also tells what goes wrong while a rule is
// off.

import { list } from "@splitbrain/shared/format.js";
import type { Action, Config, Frame, NodeId } from "splitbrain";
import { CannotStage } from "../../engine/demonstrations/staging.js";
import { calm, complete, elect, put } from "../key-value/demonstrations/cluster.js";
import type { Demonstration, ServiceStaging } from "../key-value/demonstrations/staging.js";

/** Returns the index after the longest log. As a value, it differs from those of all earlier clicks. */
export const nextIndex = ({ nodes }: Frame) => 1 + Math.max(0, ...nodes.map(({ server }) => server?.lastIndex ?? 0));

const sizeOf = ({ scene }: ServiceStaging) => scene.frame.members.voters.length;
const majorityOf = (staging: ServiceStaging) => Math.floor(sizeOf(staging) / 2) + 1;
const termOf = (staging: ServiceStaging, id: NodeId) => staging.node(id).server?.term ?? 0;
const leads = (staging: ServiceStaging, id: NodeId) => staging.node(id).server?.role === "leader";
const isOff = ({ scene }: ServiceStaging, rule: string) => scene.frame.rulesOff.includes(rule);

export const replication: Demonstration = {
  title: "Replicate a command",
  steps: [
    "A client sends a command",
    "The leader appends it to its log",
    "It sends the entry to the followers",
    "They acknowledge, and the leader commits",
    "The client gets its reply",
  ],

  *script(staging) {
    const { leader, followers, clients } = yield* calm(staging);
    const value = String(nextIndex(staging.scene.frame));
    const write = yield* staging.send(clients[0], put(staging, "x", value));
    yield* staging.stepDone();

    const { index } = yield* staging.until(() => write().logged[0], "the command did not reach the leader");
    yield* staging.stepDone();

    const hasEntry = (id: NodeId) => (staging.node(id).server?.lastIndex ?? 0) >= index;
    yield* staging.until(() => followers.some(hasEntry), "no follower got the entry", "slow", leader);
    yield* staging.stepDone();

    yield* staging.until(() => write().committed, "the entry was not committed", "slow", leader);
    yield* staging.stepDone();

    yield* staging.until(() => write().returned, "the client got no reply");
    const committed = `${staging.name(leader)} committed “${write().text}” at index ${index}`;
    if (isOff(staging, "majority-to-commit"))
      return `${committed} without waiting for a majority, so a crash could have lost it.`;
    return (
      `${committed} once ${majorityOf(staging)} of ${sizeOf(staging)} servers had stored it. ` +
      "Any majority that elects a later leader includes one of them."
    );
  },
};

export const twoLeaders: Demonstration = {
  title: "Make two leaders",
  steps: [
    "A partition puts the leader in the minority",
    "A client writes to the old leader",
    "The majority elects a new leader",
    "Another client writes a different value",
  ],
  ending: "Heal the network",
  rule: () => "majority-to-commit",

  *script(staging) {
    const [first, second] = (yield* calm(staging, 2)).clients as readonly [NodeId, NodeId];
    const value = nextIndex(staging.scene.frame);
    // This write tells the first client who leads. Behind the partition it would search for a long time.
    yield* complete(staging, first, put(staging, "x", String(value)));

    const { leader, followers } = yield* calm(staging);
    const majority = followers.slice(-majorityOf(staging));
    const minority = [leader, ...followers.filter((id) => !majority.includes(id))];
    const cutOff = [...minority, first];
    const others = staging.scene.frame.nodes.map(({ id }) => id).filter((id) => !cutOff.includes(id));
    yield* staging.act({ do: "partition", groups: [cutOff, others] });
    yield* staging.stepDone();

    const toOldLeader = put(staging, "x", String(value + 1));
    const toNewLeader = put(staging, "x", String(value + 2));
    const stuck = yield* staging.send(first, toOldLeader);
    yield* staging.until(() => stuck().logged[0], "the write did not reach the old leader");
    yield* staging.stepDone();

    const successor = yield* elect(staging, majority);
    yield* staging.stepDone();

    yield* complete(staging, second, toNewLeader);
    const oldLeader = staging.name(leader);
    const done = `${staging.name(successor)} committed x=${value + 2}`;
    if (stuck().committed)
      return (
        `${oldLeader} committed x=${value + 1} without a majority, and ${done} on the other side. ` +
        "The logs conflict, so one committed write will be lost."
      );

    const state = leads(staging, leader) ? "still thinks it is leader, but" : "has stepped down, and";
    return (
      `${done}. ${oldLeader} ${state} cannot commit x=${value + 1} ` +
      `with ${minority.length} of ${sizeOf(staging)} servers. ` +
      `Heal the network: that entry is overwritten, and ${staging.name(first)} retries.`
    );
  },
};

export const splitVote: Demonstration = {
  title: "Split the vote",
  steps: [
    "All followers time out at once",
    "Each votes for itself and asks the others",
    "The votes are counted",
    "The candidates time out and try again",
  ],
  rule: () => "one-vote-a-term",

  *script(staging) {
    const { config } = staging.scene;
    if (config.preVote) throw new CannotStage("with pre-votes, no election starts while the leader is alive");

    const { leader, followers } = yield* calm(staging, 0);
    const election: Election = { config, leader, followers, term: termOf(staging, leader) + 1 };
    const { term } = election;
    yield* timeOutTogether(staging, election);
    yield* staging.stepDone();

    const isAsking = () => staging.scene.frame.flights.some((flight) => flight.term === term);
    yield* staging.until(isAsking, "no candidate asked for votes");
    yield* staging.stepDone();

    const winners = yield* countVotes(staging, election);
    if (winners.length > 1) {
      const cause = isOff(staging, "one-vote-a-term")
        ? "servers voted for several candidates, so each got a majority"
        : "an election rule is off";
      return `${list(winners)} each won term ${term}, because ${cause}. They can now write different entries at the same index.`;
    }
    if (winners.length === 1) return `${winners[0]} won term ${term} before any other candidate could.`;
    yield* staging.stepDone();

    const hasRetried = (id: NodeId) => termOf(staging, id) > term;
    yield* staging.until(() => followers.some(hasRetried), "no candidate timed out");
    const split = `Nobody got ${majorityOf(staging)} votes in term ${term}`;
    const areTimeoutsEqual = isOff(staging, "random-election-timeout");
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

export const handOver: Demonstration = {
  title: "Hand over leadership",
  steps: [
    "The leader picks an up-to-date follower",
    "That follower starts an election at once",
    "It wins the next term",
  ],

  *script(staging) {
    const { leader, followers } = yield* calm(staging, 0);
    const [next] = followers;
    const term = termOf(staging, leader);
    yield* staging.act({ do: "transfer", node: leader, to: next });
    yield* staging.stepDone();

    yield* staging.until(() => termOf(staging, next) > term, "the follower started no election", "slow", next);
    yield* staging.stepDone();

    yield* staging.until(() => leads(staging, next), "the follower lost the election", "slow", next);
    return `${staging.name(next)} took over from ${staging.name(leader)} in term ${termOf(staging, next)}, without waiting for an election timeout.`;
  },
};
