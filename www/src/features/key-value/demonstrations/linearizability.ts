// Which answers a get may return while a put is under way, and which once it has returned (Herlihy and Wing, 1990).

import type { NodeId } from "splitbrain";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import { calm, complete, put } from "./cluster.js";
import type { Demonstration } from "./staging.js";

export const linearizability: Demonstration = {
  title: DEMONSTRATIONS.kv.linearizability,
  steps: [
    "An operation takes some time",
    "A put and a get overlap",
    "A later get must see the put",
    "The checker looks for one valid order",
  ],
  isAboutTimeline: true,

  *script(staging) {
    const [writer, reader] = (yield* calm(staging, 2)).clients as readonly [NodeId, NodeId];
    // This write also tells the reader who leads, so that its get is as quick as the put.
    yield* complete(staging, reader, put(staging, "x", "1"));
    yield* staging.stepDone(
      "In the timeline below, the put is a bar from call to reply. It takes effect at one instant: the dot.",
    );

    const write = yield* staging.send(writer, put(staging, "x", "2"));
    const overlapping = yield* complete(staging, reader, { do: "get", key: "x" });
    yield* staging.until(() => write().returned, "the put got no answer");
    yield* staging.stepDone(
      `${staging.name(reader)}’s get overlaps ${staging.name(writer)}’s put of 2, so both 1 and 2 are correct answers. It returned ${overlapping.reply}.`,
    );

    const later = yield* complete(staging, reader, { do: "get", key: "x" });
    yield* staging.stepDone(
      `The next get began after the put had returned, so only 2 is correct. It returned ${later.reply}.`,
    );

    const { verdict } = staging.scene.frame.linearizability;
    if (verdict === "violated")
      return "No order of the operations explains every answer, so this history is not linearizable.";
    if (verdict !== "linearizable")
      return "The order of the log does not decide this history. Open History under Details to check it.";
    const middle = overlapping.reply === later.reply ? "put 2, get → 2" : "get → 1, put 2";
    return (
      `The dots give the order put 1, ${middle}, get → 2. ` +
      "Each get returns the latest put, and each dot is inside its bar, so the history is linearizable."
    );
  },
};
