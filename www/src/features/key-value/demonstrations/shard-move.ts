// A group joins or leaves a sharded service, and the controller moves shards between the groups.

import { count, list } from "@splitbrain/shared/format.js";
import type { Action, Frame, ShardsFrame } from "splitbrain";
import { repairs } from "../../../engine/demonstrations/leftovers.js";
import { CannotStage } from "../../../engine/demonstrations/staging.js";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import type { Demonstration } from "./staging.js";

/** Returns the action by which a group joins or leaves; null for the only member, and while no controller runs. */
export function changeOf({ nodes, shards }: Frame, group: number): (Action & { do: "join" | "leave" }) | null {
  const owners = (shards?.next ?? shards?.current)?.owners ?? [];
  const controller = nodes.find(({ kind, status }) => kind === "controller" && status === "up");
  if (!controller || owners.every((owner) => owner === group)) return null;
  return { do: owners.includes(group) ? "leave" : "join", node: controller.id, group };
}

export const shardMove: Demonstration = {
  title: DEMONSTRATIONS.shards["shard-move"],
  steps: [
    "A controller saves a new configuration",
    "The old group freezes the shard",
    "The new group installs it",
    "The configuration becomes current",
  ],

  *script(staging) {
    const shards = () => staging.scene.frame.shards as ShardsFrame;
    if (shards().groups.length < 2) throw new CannotStage("it needs 2 groups");
    yield* staging.act(...repairs(staging.scene));
    const controller = staging.scene.frame.nodes.find(({ kind }) => kind === "controller");
    if (!controller) throw new CannotStage("it needs a controller");
    // A controller finishes an interrupted change only when it is asked to.
    if (shards().next) yield* staging.act({ do: "ask", node: controller.id, what: "recover" });
    yield* staging.until(() => !shards().next, "an earlier change did not finish", "brisk");

    const before = shards().current;
    const changes = shards().groups.flatMap(({ group }) => changeOf(staging.scene.frame, group) ?? []);
    const change = changes.find((one) => one.do === "join") ?? changes.at(-1);
    if (!change) throw new CannotStage("no group can join or leave");
    yield* staging.act(change);
    const next = yield* staging.until(
      () => [shards().next, shards().current].find((one) => one && one.number > before.number),
      "the controller saved no configuration",
      "brisk",
      change.node,
    );
    yield* staging.stepDone(
      `The controller has saved configuration ${next.number}, in which group ${change.group} ${change.do}s.`,
    );

    const moved = next.owners.flatMap((owner, shard) => (owner === before.owners[shard] ? [] : [shard]));
    const isIn = (owners: readonly number[], state: string) => (shard: number) =>
      shards().groups.find(({ group }) => group === owners[shard])?.shards[shard]?.state === state;
    const isInstalled = () => moved.some(isIn(next.owners, "served"));
    const isFrozen = () => moved.some(isIn(before.owners, "frozen")) || isInstalled();
    yield* staging.until(isFrozen, "the old group froze no shard", "brisk", change.node);
    yield* staging.stepDone("The old group freezes the shard: it no longer accepts writes to those keys.");
    yield* staging.until(isInstalled, "the new group installed no shard", "brisk", change.node);
    yield* staging.stepDone("The new group installs the keys of the shard, and serves them from now on.");
    yield* staging.until(
      () => shards().current.number >= next.number,
      "the change did not finish",
      "brisk",
      change.node,
    );

    const which = `${count(moved.length, "shard")} (${list(moved.map(String))})`;
    const what = change.do === "join" ? `joined and took over ${which}` : `left and handed over ${which}`;
    return `Group ${change.group} ${what}, so clients now follow configuration ${next.number}.`;
  },
};
