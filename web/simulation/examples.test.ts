import { exampleStories } from "@splitbrain/shared/examples.js";
import init, { story, storyFirstRun, storyOutline } from "@splitbrain/shared/internal/extras.js";
import { EXERCISES } from "@splitbrain/shared/jobs/exercises.js";
import { EXAMPLES } from "@splitbrain/shared/jobs/programs.js";
import { expect, test, vi } from "vitest";
import { simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });

await init();
const STORIES = await exampleStories({ storyFirstRun, storyOutline });
const WORKERS = { servers: 0, clients: 0, workers: 2 };
const offers = (name: string) =>
  expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(`\`${name}\``) });

test.each(["raft/election", "kv/retry", "without/duplicate-detection", "with/duplicate-detection"])(
  "%s is the run that the page plays",
  async (name) => {
    const run = await simulate(name);
    const first = story(STORIES.get(name) ?? "");
    const expected = name.startsWith("with/") ? first.again?.story : first;
    expect(run.script()).toBe(expected?.script);
    // A written story has the narration, but no `show` lines.
    expect(story(run.story()).beats[0]).toEqual({ ...expected?.beats[0], subjects: undefined });
  },
);

test.each([
  [{ protocol: "chain" }, "protocol chain"],
  [{ preset: "three-regions", clients: 1, workers: 0, diskLatency: [7, 9] }, "preset three-regions\ndisk 7 us to 9 us"],
])("%j is the cluster of the same lines in a story", async (config, head) => {
  expect((await simulate(config as object)).config()).toEqual((await simulate(`title T\n${head}`)).config());
});

const LINES: Record<string, string[]> = {
  sales: ["2026-05-01,rope,2"],
  "web-log": ['10.0.0.1 - - [01/May/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 5 "http://example.org/" "curl"'],
};
const JOBS = EXAMPLES.filter(({ name, group }) => !["python", "challenges"].includes(group) && name !== "grep");

test.each(JOBS)("the job $name gives the output that it gives in a story", async ({ name, sample }) => {
  const files = EXERCISES[name]?.input?.files ?? { "a.txt": LINES[sample] ?? ["rain on the roof", "no rain"] };
  const inputs = Object.entries(files).map(([file, lines]) => ({ name: file, text: lines.join("\n") }));
  const { files: output } = (await simulate(WORKERS)).runJob({ app: name, inputs, reduceTasks: 1 });

  const result = await simulate(WORKERS);
  for (const input of inputs) result.do(`text-quoted "${input.name}" ${JSON.stringify(input.text)}`);
  result.do(`submit ${name} into 1\nuntil the job is done within 600 s`);
  expect(output).toEqual(result.jobOutput()?.files);
});

test.each([undefined, "oslo,3", { a: "oslo,3" }])("an example refuses the inputs %j", async (inputs) => {
  const run = await simulate(WORKERS);
  expect(() => run.submit({ app: "mean", inputs: inputs as never, reduceTasks: 1 })).toThrow(offers("inputs"));
});

test.each([
  ["stores.csv", "no table of shops"],
  ["shops.csv", "no table of sales"],
])("a join of only %s is refused", async (name, cause) => {
  const run = await simulate(WORKERS);
  expect(() => run.runJob({ app: "join", inputs: [{ name, text: "1,Harbour" }], reduceTasks: 1 })).toThrow(cause);
});

test("`mean` is a known name", async () => {
  const run = await simulate();
  const { files } = run.runJob({ app: "mean", inputs: [{ name: "a", text: "oslo,3\noslo,5" }], reduceTasks: 1 });
  expect(files[0]?.text).toBe("oslo 4\n");
});

test("a mistyped name gets the nearest one", async () => {
  await expect(simulate("raft/elction")).rejects.toThrow(offers("raft/election"));
  await expect(simulate({ protocol: "paxo" })).rejects.toThrow(offers("paxos"));
  await expect(simulate({ preset: "rack" as "racks" })).rejects.toThrow(offers("racks"));
  const run = await simulate(WORKERS);
  expect(() => run.submit({ app: "page-rank", inputs: [], reduceTasks: 1 })).toThrow(offers("pagerank"));
  expect(() => run.submit({ app: "grep", inputs: [], reduceTasks: 1 })).toThrow(/needs a text to look for/);
});
