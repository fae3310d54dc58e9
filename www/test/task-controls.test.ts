// The page's controls within a task: the page accepts what they send, and the engine's judge counts it as the user
// would.

import type { Action } from "@splitbrain/shared/internal/engine.js";
import init, * as engine from "@splitbrain/shared/internal/extras.js";
import { expect, onTestFinished, test } from "vitest";
import { course } from "../build/course.js";
import { Allowed } from "../src/model/allowed-actions.js";
import { faultsOf, type Offer } from "../src/model/fault-table.js";
import { DEFAULT_MIX, loaded } from "../src/model/load.js";
import { heal } from "../src/model/repairs.js";

await init();

const { stories } = course();
const BUDGET_MS = 60_000;

/** Opens a story where its task begins. `allow` replaces the actions that the task allows. */
function openTask(name: string, allow?: string) {
  const written = stories.find((one) => one.name === name)?.text ?? "";
  const text = allow ? written.replace(/^allow .*$/m, `allow ${allow}`) : written;
  const { goal, script } = engine.story(text);
  if (!goal) throw new Error(`${name} has no task.`);
  const run = engine.Playground.fromScript(script, [], true);
  onTestFinished(() => run.free());
  run.seek(goal.at, goal.step, BUDGET_MS);
  const judge = () => engine.checkTask(text, run.script());
  return {
    run,
    judge,
    click(sent: Offer["effect"] | undefined) {
      if (!sent || typeof sent === "string") throw new Error("The control sends no actions.");
      const allowed = new Allowed(goal.allowance, judge().done);
      const actions = allowed.fit(sent);
      expect(allowed.refusal(actions)).toBeNull();
      for (const action of actions) run.act(action);
    },
    wait: (seconds: number) => run.runUntil(run.frame().moment.at + seconds * 1_000_000, BUDGET_MS),
  };
}

test("Steady traffic solves the lesson on snapshots, and leaves its key alone", () => {
  const { run, click, wait, judge } = openTask("raft/snapshot");
  const clients = () => run.frame().nodes.filter(({ client }) => client);
  click(clients().map(({ id }): Action => ({ do: "put", client: id, key: "y", value: "1" })));
  click(loaded(clients(), 1, DEFAULT_MIX));
  wait(3);
  click(loaded(clients(), 0, DEFAULT_MIX));
  expect(judge().state).toBe("solved");
  expect(run.script()).toMatch(/"do":\s*"load"/);
});

test("Build a bridge is one partition in a task that allows no healing", () => {
  const { run, click, wait, judge } = openTask("challenges/one-line");
  click(faultsOf({ frame: run.frame() }).find(({ label }) => label === "Build a bridge")?.effect);
  wait(0.01);
  expect(judge().spent).toBe(1);
});

test.for([
  ["heal 1, open, partition 1, links 1", 2],
  ["heal 1, open, partition 1, links", 1],
] as const)("Heal is one action if a task allows %s", ([allow, spent]) => {
  const { run, click, wait, judge } = openTask("raft/no-majority", allow);
  click([{ do: "quality", from: null, to: null, loss: 200 }]);
  click(heal({ frame: run.frame(), config: run.config() }).effect);
  wait(0.01);
  expect([judge().spent, run.frame().links]).toEqual([spent, []]);
});
