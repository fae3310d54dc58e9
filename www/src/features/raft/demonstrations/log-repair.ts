// A leader finds the last entry that a follower shares with it, and overwrites the rest (Raft §5.3).

import type { NodeId } from "splitbrain";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import { applyEverywhere, calm, complete, cutOff, elect, put } from "../../key-value/demonstrations/cluster.js";
import type { Demonstration } from "../../key-value/demonstrations/staging.js";
import { nextIndex } from "../command.js";
import { termOf } from "./servers.js";

export const logRepair: Demonstration = {
  title: DEMONSTRATIONS.raft["log-repair"],
  steps: [
    "A leader crashes with an unsent entry",
    "The others commit different entries",
    "The server restarts with its old log",
    "The consistency check fails",
    "The leader overwrites the conflict",
  ],

  *script(staging) {
    const [first, second] = (yield* calm(staging, 2)).clients as readonly [NodeId, NodeId];
    let value = nextIndex(staging.scene.frame);
    const nextPut = () => put(staging, "x", String(value++));
    yield* complete(staging, first, nextPut());
    yield* applyEverywhere(staging);

    const { leader: stale, followers } = yield* calm(staging);
    const name = staging.name(stale);
    yield* cutOff(staging, [stale, first]);
    const lost = yield* staging.send(first, nextPut());
    const { index } = yield* staging.until(() => lost().logged[0], "the write did not reach the leader");
    yield* staging.until(() => staging.node(stale).writes.length === 0, "the leader did not save the entry");
    // The client crashes too, because its retry would bring the entry back.
    yield* staging.act({ do: "crash", node: stale }, { do: "crash", node: first }, { do: "heal" });
    yield* staging.stepDone(
      `The leader ${name} and its client crash. Entry ${index} is on ${name}’s disk, but has reached no other server.`,
    );

    const interim = yield* elect(staging, followers);
    yield* complete(staging, second, nextPut());
    yield* complete(staging, second, nextPut());
    yield* applyEverywhere(staging);
    yield* staging.stepDone(
      `${staging.name(interim)} wins term ${termOf(staging, interim)}, and commits two writes. Its entry ${index} differs from ${name}’s.`,
    );

    // A leader's first guess is the end of its own log, so only a later leader guesses too high.
    const leader = followers.find((id) => id !== interim) as NodeId;
    const leaderName = staging.name(leader);
    const progress = () => staging.server(leader).progress.find(({ peer }) => peer === stale);
    yield* staging.act({ do: "transfer", node: interim, to: leader });
    const guess = (yield* staging.until(progress, `${leaderName} did not take over`, "brisk", leader)).nextIndex;
    yield* staging.act({ do: "restart", node: stale });
    yield* staging.stepDone(
      `${leaderName} takes over, and ${name} restarts. ${leaderName} assumes that their logs match: its nextIndex for ${name} is ${guess}.`,
    );

    const hasMatch = () => (progress()?.matchIndex ?? 0) >= guess - 1;
    const hasBackedUp = () => (progress()?.nextIndex ?? guess) <= index || hasMatch();
    yield* staging.until(hasBackedUp, `${leaderName} did not back up`, "slow", stale);
    yield* staging.stepDone(
      `${name} rejects each AppendEntries whose previous entry it lacks. So ${leaderName} has backed up nextIndex, from ${guess} to ${progress()?.nextIndex}.`,
    );

    yield* staging.until(hasMatch, `${name} did not catch up`, "slow", stale);
    return (
      `${name} deleted its entry ${index}, and took ${leaderName}’s entries instead. ` +
      "That is safe: the entry was never committed, so no client was told that it was done."
    );
  },
};
