// A leader hands its role to a follower (§3.10 of the Raft dissertation).

import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import { calm } from "../../key-value/demonstrations/cluster.js";
import type { Demonstration } from "../../key-value/demonstrations/staging.js";
import { leads, termOf } from "./servers.js";

export const handOver: Demonstration = {
  title: DEMONSTRATIONS.raft["hand-over"],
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
    yield* staging.stepDone(
      `${staging.name(leader)} stops accepting commands, and tells ${staging.name(next)} to start an election.`,
    );

    yield* staging.until(() => termOf(staging, next) > term, "the follower started no election", "slow", next);
    yield* staging.stepDone(`${staging.name(next)} becomes a candidate at once, before any election timer expires.`);

    yield* staging.until(() => leads(staging, next), "the follower lost the election", "slow", next);
    return `${staging.name(next)} took over from ${staging.name(leader)} in term ${termOf(staging, next)}, without waiting for an election timeout.`;
  },
};
