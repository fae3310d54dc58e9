import type { Action } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { homeAction } from "../src/model/home-action.js";
import { repairAll } from "../src/model/repairs.js";
import type { View } from "../src/model/view.js";
import { connectTo, runUntil, viewOf } from "./connection.js";

const hasLeader = ({ frame }: View) => frame.leader !== null;

test("the home page's cluster elects a leader however often its leader is crashed", async () => {
  const connection = await connectTo("raft");
  for (let presses = 0; presses < 6; presses++) {
    await runUntil(connection, hasLeader);
    await connection.act(...(homeAction(viewOf(connection)).effect as Action[]));
    expect(viewOf(connection).frame.headline).toContain("crashed");
    expect(homeAction(viewOf(connection))).toMatchObject({ label: "Crash the leader", effect: [] });
  }
});

test.each(["crash", "isolate", "pause", "stall"] as const)(
  "its button repairs a cluster that “%s” keeps from electing",
  async (fault) => {
    const connection = await connectTo("raft");
    await runUntil(connection, hasLeader);
    await connection.act(...(homeAction(viewOf(connection)).effect as Action[]));
    const running = viewOf(connection).frame.nodes.filter(({ status }) => status === "up");
    await connection.act(...running.slice(0, 2).map(({ id }): Action => ({ do: fault, node: id })));

    const { label, effect } = homeAction(viewOf(connection));
    expect([label, effect]).toEqual(["Repair all", "repair"]);
    await connection.act(...repairAll(viewOf(connection)).effect);
    await runUntil(connection, hasLeader);
  },
);
