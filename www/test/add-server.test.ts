import init, { Playground } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { withSpareServer } from "../src/features/raft/add-server.js";
import { renumbered } from "../src/model/action-nodes.js";
import { toggled } from "../src/model/members.js";

await init();

test("a run that is replayed with a spare keeps its writes and faults, and the spare can join", () => {
  const old = Playground.open({ workers: 0 });
  old.runUntil(1_000_000, 10_000);
  old.act({ do: "put", client: 5, key: "x", value: "1" });
  old.runUntil(2_000_000, 10_000);
  old.act({ do: "crash", node: old.frame().leader ?? 0 });
  old.runUntil(4_000_000, 10_000);
  old.act({ do: "crash", node: 6 });

  const run = Playground.fromScript(withSpareServer(old.script()), [], false);
  run.runUntil(4_000_000, 10_000);
  const down = (one: Playground) => one.frame().nodes.flatMap(({ name, status }) => (status === "down" ? name : []));
  expect(down(run)).toEqual(down(old));
  for (const action of toggled(run.frame(), 5)) run.act(action);
  run.runUntil(6_000_000, 10_000);
  const { members, nodes, verdict } = run.frame();
  expect([members.voters.length, nodes[5]?.server?.store[0]?.[1], verdict.broken]).toEqual([6, "1", 0]);

  const shared = Playground.fromScript(run.script(), [], false);
  shared.runUntil(6_000_000, 10_000);
  expect(shared.fingerprint()).toBe(run.fingerprint());
});

test("only the nodes of an action get other numbers, also in lists", () => {
  const next = (node: number): number => node + 1;
  expect(renumbered({ do: "slow", node: 5, by: 5 }, next)).toEqual({ do: "slow", node: 6, by: 5 });
  expect(renumbered({ do: "partition", groups: [[0], [1, 5]] }, next)).toMatchObject({ groups: [[1], [2, 6]] });
  expect(renumbered({ do: "quality", from: null, to: 5 }, next)).toMatchObject({ from: null, to: 6 });
});
