// A partition leaves a leader on each side, and only the one with a majority can commit (Raft §5.3).

import type { NodeId } from "splitbrain";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import {
  applyEverywhere,
  calm,
  complete,
  cutOff,
  elect,
  majorityOf,
  put,
  sizeOf,
} from "../../key-value/demonstrations/cluster.js";
import type { Demonstration } from "../../key-value/demonstrations/staging.js";
import { nextIndex } from "../command.js";
import { leads, termOf } from "./servers.js";

export const twoLeaders: Demonstration = {
  title: DEMONSTRATIONS.raft["two-leaders"],
  steps: [
    "A partition puts the leader in the minority",
    "A client writes to the old leader",
    "The majority elects a new leader",
    "Another client writes a different value",
    "The two sides have different logs",
  ],
  ending: "Heal the network",
  rule: () => "majority-to-commit",

  *script(staging) {
    const [first, second] = (yield* calm(staging, 2)).clients as readonly [NodeId, NodeId];
    const value = nextIndex(staging.scene.frame);
    // This write tells the first client who leads. Behind the partition it would search for a long time.
    yield* complete(staging, first, put(staging, "x", String(value)));
    yield* applyEverywhere(staging);

    const { leader, followers } = yield* calm(staging);
    const majority = followers.slice(-majorityOf(staging));
    const minority = [leader, ...followers.filter((id) => !majority.includes(id))];
    const oldLeader = staging.name(leader);
    yield* cutOff(staging, [...minority, first]);
    yield* staging.stepDone(
      `A partition leaves the leader ${oldLeader} and the client ${staging.name(first)} on the side with ${minority.length} of ${sizeOf(staging)} servers.`,
    );

    const toOldLeader = put(staging, "x", String(value + 1));
    const toNewLeader = put(staging, "x", String(value + 2));
    const stuck = yield* staging.send(first, toOldLeader);
    yield* staging.until(() => stuck().logged[0], "the write did not reach the old leader");
    yield* staging.stepDone(
      `${oldLeader} appends ${staging.name(first)}’s write x=${value + 1} to its log, but cannot reach a majority with it.`,
    );

    const successor = yield* elect(staging, majority);
    yield* staging.stepDone(
      `The other side elects ${staging.name(successor)} for term ${termOf(staging, successor)}. ${oldLeader} does not hear of that: this is a split brain.`,
    );

    yield* complete(staging, second, toNewLeader);
    yield* staging.stepDone(
      `${staging.name(second)} writes x=${value + 2} through ${staging.name(successor)}, which reaches a majority. ` +
        `The log of ${oldLeader} has x=${value + 1} instead.`,
    );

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
