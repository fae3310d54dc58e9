import { expect, test, vi } from "vitest";
import { earnedAchievements, parse, remember } from "../src/features/lessons/achievements/achievements.js";
import { advance, connectTo, viewOf } from "./connection.js";

test("what was managed is remembered also without a storage, and damaged entries are left out", () => {
  remember(["split-vote"]);
  remember(["split-vote", "two-leaders"]);
  expect([...earnedAchievements()]).toEqual(["split-vote", "two-leaders"]);
  expect([...parse('["split-vote",7,null]')]).toEqual(["split-vote"]);
  for (const damaged of [null, "", "{}", "[", "7"]) expect(parse(damaged).size).toBe(0);
});

test("only what follows the visitor's own action is recorded", async () => {
  const connection = await connectTo("raft");
  await connection.act({ do: "isolate", node: viewOf(connection).frame.leader ?? 0 });
  await advance(connection, 2_000_000);
  const caused = viewOf(connection).achieved.map(({ name }) => name);
  const record = async () => {
    vi.resetModules();
    const fresh = await import("../src/features/lessons/achievements/achievements.js");
    fresh.recordAchievements(connection);
    return [...fresh.earnedAchievements()];
  };
  expect(caused).toContain("two-leaders");
  expect(await record()).toEqual(caused);

  connection.endStory();
  expect(await record()).toEqual([]);
});
