// A leader is cut off with one client, and does not learn that it was replaced. It must not answer that client's read
// (Raft §8).

import type { NodeId } from "splitbrain";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import { calm, complete, cutOff, elect, put, verdict } from "./cluster.js";
import type { Demonstration } from "./staging.js";

const KEY = "doc";

export const deposedLeader: Demonstration = {
  title: DEMONSTRATIONS.kv["deposed-leader"],
  steps: [
    "The leader is cut off with one client",
    "The other servers elect a new leader",
    "Another client writes a new value",
    "The first client asks the old leader",
  ],
  rule: () => "reads-through-the-log",
  otherRules: ["majority-to-commit", "answer-after-apply"],

  *script(staging) {
    const { clients } = yield* calm(staging, 2);
    const [reader, writer] = clients as readonly [NodeId, NodeId];
    yield* complete(staging, reader, put(staging, KEY, "old"));
    // A server that was cut off earlier may have forced an election meanwhile.
    const { leader, followers } = yield* calm(staging);
    const old = staging.name(leader);
    yield* cutOff(staging, [leader, reader]);
    yield* staging.stepDone(
      `The value of ${KEY} is “old”. Now a partition cuts off the leader ${old} and the client ${staging.name(reader)}.`,
    );
    const successor = yield* elect(staging, followers);
    yield* staging.stepDone(`The other servers elect ${staging.name(successor)}. That news cannot reach ${old}.`);
    yield* complete(staging, writer, put(staging, KEY, "new"));
    yield* staging.stepDone(
      `${staging.name(writer)} has written “new” through ${staging.name(successor)}. The store of ${old} still has “old”.`,
    );

    const read = yield* staging.send(reader, { do: "get", key: KEY });
    const atLeader = (kind: string) => read().path.findLast((one) => one.kind === kind && one.node === leader);
    // The client is still waiting for the old leader after this time. Later it would turn to other servers.
    const patience = staging.scene.config.electionTimeout[0] / 2;
    const hasWaited = () => staging.scene.now - (atLeader("sent")?.at ?? Number.POSITIVE_INFINITY) >= patience;
    yield* staging.until(
      () => read().returned ?? atLeader("redirected") ?? hasWaited(),
      `the read did not reach ${old}`,
    );

    const { returned } = read();
    if (returned)
      return `${old} answered “${returned.reply}” from its own store after ${staging.name(successor)} had committed “new”${verdict(staging)}`;
    if (staging.node(leader).server?.role !== "leader")
      return `${old} stepped down when it heard from no majority, so it does not answer with the stale value “old”.`;
    const lacks = atLeader("logged") ? "commit the get" : "confirm that it is still leader";
    return `${old} cannot ${lacks} without a majority, so ${staging.name(reader)} waits instead of reading the stale value “old”.`;
  },
};
