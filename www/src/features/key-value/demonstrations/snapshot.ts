// A follower misses entries that the leader then discards. Only a snapshot can bring it up to date (Raft §7).

import type { Action, Frame } from "splitbrain";
import { CannotStage } from "../../../engine/demonstrations/staging.js";
import { calm, complete, put } from "./cluster.js";
import type { Demonstration } from "./staging.js";

/**
 * Returns the actions by which every running server takes a snapshot, if it has applied something since its last one.
 */
export const snapshotNow = ({ nodes }: Frame): Action[] =>
  nodes
    .filter(({ status, server }) => status === "up" && server && server.lastApplied > server.base)
    .map(({ id }) => ({ do: "ask", node: id, what: "snapshot" }));

export const snapshot: Demonstration = {
  title: "A snapshot for a server that fell behind",
  steps: [
    "A follower crashes",
    "The others commit three writes",
    "They replace the log with a snapshot",
    "The follower restarts and installs it",
  ],

  *script(staging) {
    const { clients, followers } = yield* calm(staging);
    const [client] = clients;
    // A client that knows no leader asks the first server, so the last one is missed least.
    const follower = Math.max(...followers);
    const server = () => staging.node(follower).server;
    const had = server()?.lastIndex ?? 0;
    yield* staging.act({ do: "crash", node: follower });
    yield* staging.stepDone();

    for (const key of ["a", "b", "c"]) yield* complete(staging, client, put(staging, key, String(had + 1)));
    yield* staging.stepDone();

    const { frame } = staging.scene;
    const leader = () => staging.node(staging.scene.frame.leader ?? follower).server;
    const applied = leader()?.lastApplied ?? 0;
    yield* staging.until(
      () =>
        staging.scene.frame.nodes.every(
          ({ id, server }) => !frame.members.voters.includes(id) || !server || server.lastApplied >= applied,
        ),
      "the other servers did not apply the writes",
      "brisk",
    );
    yield* staging.act(...snapshotNow(staging.scene.frame));
    // Entries that are still on their way could reach the follower after its restart.
    yield* staging.until(
      () => !staging.scene.frame.flights.some(({ to, entries, lost }) => to === follower && entries && !lost),
      "the leader kept sending entries",
      "brisk",
    );
    yield* staging.stepDone();

    if (staging.node(follower).status === "down") yield* staging.act({ do: "restart", node: follower });
    const name = staging.name(follower);
    yield* staging.until(() => (server()?.lastApplied ?? 0) >= applied, `${name} did not catch up`, "slow", follower);
    const { base = 0, leaderHint = null } = server() ?? {};
    if (base <= had) throw new CannotStage(`${name} caught up without a snapshot`);
    const sender = leaderHint === null ? "The leader" : staging.name(leaderHint);
    return `${sender} had discarded entries ${had + 1} to ${base}, which ${name} lacked, so ${name} installed its snapshot instead.`;
  },
};
