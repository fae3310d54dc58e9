import { story } from "@splitbrain/shared/internal/extras.js";
import { afterEach, expect, test, vi } from "vitest";
import { simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => vi.restoreAllMocks());

const CONFIG = { servers: 3, clients: 1, workers: 0 };
const actionsOf = (savedRun: string): unknown[] => JSON.parse(savedRun).acts.map(({ act }: { act: unknown }) => act);
const watchWarnings = () => vi.spyOn(console, "warn").mockImplementation(() => {});

test.each<[object, string]>([
  [{ do: "crsh", node: "S1" }, "did you mean `crash`?"],
  [{ do: "apend" }, "did you mean `append`?"],
  [{ do: "crash", node: "laeder" }, "did you mean `leader`?"],
  [{ do: "partition", groups: [["S1"], ["other"]] }, "did you mean `others`?"],
  [{ do: "rule", rule: "current-term", on: false }, "did you mean `current-term-commit`?"],
  [{ do: "rule", rule: "gravity", on: false }, "is not a rule, such as `"],
  [{ do: "quality", loss: 0.1 }, "a whole number per thousand"],
  [{ do: "crash", node: "leader" }, "no server leads"],
  [{ do: "crash", node: "others" }, "`others` is not a node"],
  [{ do: "quality", to: "others", loss: 1 }, "`others` needs a node in `from`"],
])("%j is refused with: %s", async (action, message) => {
  const run = await simulate(CONFIG);
  expect(() => run.act(action as never)).toThrow(message);
  expect(actionsOf(run.script())).toEqual([]);
});

test.each([
  [CONFIG, "refused"],
  [{ protocol: "paxos" }, "invalid-argument"],
])("a missing leader in %j has the code %s", async (config, code) => {
  const run = await simulate(config);
  expect(() => run.act({ do: "crash", node: "leader" })).toThrow(expect.objectContaining({ code }));
});

test.each<[string, object]>([
  ["crash leader", { do: "crash", node: "leader" }],
  ["partition S1 | others", { do: "partition", groups: [["S1"], ["others"]] }],
  ["partition others | leader C1", { do: "partition", groups: [["others"], ["leader", 3]] }],
  ["partition S1 | S2 others", { do: "partition", groups: [["S1"], ["S2", "others"]] }],
  ["partition S1", { do: "partition", groups: [["S1"]] }],
  ["cut leader -> others", { do: "link", from: "leader", to: "others", state: "cut" }],
  ["link others -> S1 loses 100", { do: "quality", from: "others", to: "S1", loss: 100 }],
])("an action does what `%s` does, with the same warnings", async (line, action) => {
  const warn = watchWarnings();
  const run = await simulate(CONFIG);
  run.untilLeader();
  run.act(action as never);

  const { script, warnings = [] } = story(`title A\nservers 3\nuntil a leader\n${line}`);
  expect(actionsOf(run.script())).toEqual(actionsOf(script));
  expect(warn.mock.calls).toEqual(warnings.map(({ text }) => [`Splitbrain: ${text}`]));
});

test.each([[[["S1"]]], [[["S1"], []]]])("the partition %j cuts nothing, and warns once", async (groups) => {
  const warn = watchWarnings();
  const run = await simulate(CONFIG);
  run.runFor(1000);
  run.act({ do: "partition", groups });
  run.seek(0);
  run.runFor(2000);

  expect(run.frame().links).toEqual([]);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/cuts nothing.*`others`/)]]);
});

test("a story warns once about each line of its two runs", async () => {
  await simulate(CONFIG);
  const text = "title A\nwithout one-vote-a-term\npartition S1\ncheckpoint\nagain with one-vote-a-term\npartition S2";
  expect(story(text).warnings?.map(({ line }) => line)).toEqual([3, 6]);
  expect(story("title A\nheal")).not.toHaveProperty("warnings");
});

test("the lines of a simulation warn too", async () => {
  const warn = watchWarnings();
  const run = await simulate("title A\npartition S1");
  run.do("partition S2");
  run.do("partition S1 | others");
  expect(warn.mock.calls.flat()).toEqual([
    expect.stringMatching(/line 2: .*cuts nothing/),
    expect.stringMatching(/line 1: .*cuts nothing/),
  ]);
});

test("a story that fails has its warnings in the console and in its error", async () => {
  const warn = watchWarnings();
  const warnings = [{ line: 2 }, { line: 3 }];
  await expect(simulate("title A\nselect S9\nexpect S1 is leader")).rejects.toMatchObject({ warnings });
  expect(warn).toHaveBeenCalledTimes(2);
});
