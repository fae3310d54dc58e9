// The demonstrations of Raft. Each conclusion is read from the run, so it also tells what goes wrong while a rule is off.

import { list } from "@splitbrain/shared/format.js";
import type { Action, Frame, NodeId } from "splitbrain";
import { CannotStage } from "../../engine/demonstrations/staging.js";
import { calm, complete, elect, put } from "../key-value/demonstrations/cluster.js";
import type { Demonstration, ServiceStaging } from "../key-value/demonstrations/staging.js";

/** Returns the index after the longest log. As a value, it differs from those of all earlier clicks. */
export const nextIndex = ({ nodes }: Frame) => 1 + Math.max(0, ...nodes.map(({ server }) => server?.lastIndex ?? 0));

const sizeOf = ({ scene }: ServiceStaging) => scene.frame.members.voters.length;
const majorityOf = (staging: ServiceStaging) => Math.floor(sizeOf(staging) / 2) + 1;
const termOf = (staging: ServiceStaging, id: NodeId) => staging.node(id).server?.term ?? 0;
const leads = (staging: ServiceStaging, id: NodeId) => staging.node(id).server?.role === "leader";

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
    const write = yield* staging.send(clients[0], put(staging, "x", String(nextIndex(staging.scene.frame))));
    yield* staging.stepDone();
    const { index } = yield* staging.until(() => write().logged[0], "the command did not reach the leader");
    yield* staging.stepDone();
    const holders = () => followers.filter((id) => (staging.node(id).server?.lastIndex ?? 0) >= index);
    yield* staging.until(() => holders().length > 0, "no follower got the entry", "slow", leader);
    yield* staging.stepDone();
    yield* staging.until(() => write().committed, "the entry was not committed", "slow", leader);
    yield* staging.stepDone();
    yield* staging.until(() => write().returned, "the client got no reply");
    const committed = `${staging.name(leader)} committed “${write().text}” at index ${index}`;
    return staging.scene.frame.rulesOff.includes("majority-to-commit")
      ? `${committed} without waiting for a majority, so a crash could have lost it.`
      : `${committed} once ${majorityOf(staging)} of ${sizeOf(staging)} servers had stored it. Any majority that elects a later leader includes one of them.`;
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
    const others = staging.scene.frame.nodes.map(({ id }) => id).filter((id) => id !== first && !minority.includes(id));
    yield* staging.act({ do: "partition", groups: [[...minority, first], others] });
    yield* staging.stepDone();
    const [toOld, toNew] = [put(staging, "x", String(value + 1)), put(staging, "x", String(value + 2))];
    const stuck = yield* staging.send(first, toOld);
    yield* staging.until(() => stuck().logged[0], "the write did not reach the old leader");
    yield* staging.stepDone();
    const successor = yield* elect(staging, majority);
    yield* staging.stepDone();
    yield* complete(staging, second, toNew);

    const [old, next] = [staging.name(leader), staging.name(successor)];
    const done = `${next} committed x=${value + 2}`;
    if (stuck().committed)
      return `${old} committed x=${value + 1} without a majority, and ${done} on the other side. The logs conflict, so one committed write will be lost.`;
    const state = leads(staging, leader) ? "still thinks it is leader, but" : "has stepped down, and";
    return `${done}. ${old} ${state} cannot commit x=${value + 1} with ${minority.length} of ${sizeOf(staging)} servers. Heal the network: that entry is overwritten, and ${staging.name(first)} retries.`;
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
    const { preVote, latency, diskLatency, electionTimeout } = staging.scene.config;
    if (preVote) throw new CannotStage("with pre-votes, no election starts while the leader is alive");
    const { leader, followers } = yield* calm(staging, 0);
    const term = termOf(staging, leader) + 1;
    const timeOut = () => staging.act(...followers.map((node): Action => ({ do: "fire", node, timer: "election" })));
    yield* timeOut();
    // The timers fire in the next steps.
    yield { play: 1 };
    // Under a lease, and after a change of members, a follower starts no election until it has missed the leader for a while.
    const areLoyal = followers.every((id) => termOf(staging, id) < term);
    // The leader's vote would decide between two candidates.
    if (areLoyal || majorityOf(staging) <= 2) yield* staging.act({ do: "crash", node: leader });
    if (areLoyal) {
      yield* staging.until(() => staging.scene.frame.flights.length === 0, "messages kept arriving", "fast");
      const by = 3 * electionTimeout[1];
      yield* staging.act(...followers.map((node): Action => ({ do: "postpone", node, timer: "election", by })));
      const missedAt = staging.scene.now + electionTimeout[1];
      yield* staging.until(() => staging.scene.now > missedAt, "time stood still", "fast");
      yield* timeOut();
    }
    yield* staging.stepDone();
    const isAsking = () => staging.scene.frame.flights.some((flight) => flight.term === term);
    yield* staging.until(isAsking, "no candidate asked for votes");
    yield* staging.stepDone();

    /** Waits for one round of votes, and returns the names of all who led meanwhile. */
    function* count() {
      const end = staging.scene.now + 2 * (latency[1] + 2 * diskLatency[1]);
      const winners = new Set<string>();
      yield* staging.until(
        () => {
          for (const id of [leader, ...followers])
            if (leads(staging, id) && termOf(staging, id) >= term) winners.add(staging.name(id));
          return staging.scene.now >= end;
        },
        "the election did not end",
        "slow",
        followers[0],
      );
      return [...winners].sort();
    }
    const winners = yield* count();
    if (winners.length > 1) {
      const cause = staging.scene.frame.rulesOff.includes("one-vote-a-term")
        ? "servers voted for several candidates, so each got a majority"
        : "an election rule is off";
      return `${list(winners)} each won term ${term}, because ${cause}. They can now write different entries at the same index.`;
    }
    if (winners.length === 1) return `${winners[0]} won term ${term} before any other candidate could.`;
    yield* staging.stepDone();

    yield* staging.until(() => followers.some((id) => termOf(staging, id) > term), "no candidate timed out");
    const split = `Nobody got ${majorityOf(staging)} votes in term ${term}`;
    const isFixed = staging.scene.frame.rulesOff.includes("random-election-timeout");
    if (isFixed && (yield* count()).length === 0)
      return `${split}. With equal timeouts the candidates retried together and split the vote again. This can go on forever.`;
    const winner = yield* staging.until(() => staging.scene.frame.leader, "no candidate won", "slow", followers[0]);
    return `${split}, because each server votes only once. ${isFixed ? "Luck" : "Random timeouts"} broke the tie: ${staging.name(winner)} won term ${termOf(staging, winner)}.`;
  },
};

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
