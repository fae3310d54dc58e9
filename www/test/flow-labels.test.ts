// What Data flow writes beside its files and tasks at the stops of our stories.

import { readFileSync } from "node:fs";
import init, { JobReader, Playground, story } from "@splitbrain/shared/internal/extras.js";
import { expect, onTestFinished, test } from "vitest";
import { attemptLines, attemptsInWords, withoutForecasts } from "../src/features/mapreduce/flow/attempts.js";
import { asideOf } from "../src/features/mapreduce/flow/boxes.js";
import { contentsOfJob } from "../src/features/mapreduce/flow/contents.js";
import { captionsOf } from "../src/features/mapreduce/flow/headings.js";

await init();

const BUDGET_MS = 60_000;
const NO_KEY = { key: null, lineage: null };

function jobAt(name: string, stop: number) {
  const { script, beats } = story(readFileSync(new URL(`../../core/scenarios/${name}.txt`, import.meta.url), "utf8"));
  const { at, step } = beats[stop - 1] ?? expect.unreachable(`${name} has no stop ${stop}`);
  const run = Playground.fromScript(script, [], false);
  const reader = new JobReader();
  onTestFinished(() => run.free());
  onTestFinished(() => reader.free());
  run.seek(at, step, BUDGET_MS);

  const flow = reader.flow(run) ?? expect.unreachable(`${name} has no job`);
  return { flow, frame: run.frame(), now: at, contents: contentsOfJob(flow, null, NO_KEY) };
}

test.for([
  ["worker-crash", 2, "tmp-map-0-1-0 orphan"],
  ["worker-crash", 5, "mr-0-0 by W2"],
  ["task-timeout", 4, "mr-0-0 by W2"],
  ["task-timeout", 6, "mr-0-0 by W1"],
  ["atomic-rename", 4, "mr-0-0"],
] as const)("a file's label is about that file, and not about one behind it: %s/%i", ([name, stop, label]) => {
  const file = jobAt(`demonstrations/${name}`, stop).contents.files[0]?.[0] ?? expect.unreachable();
  expect(`${file.title} ${asideOf(file, 0, false)}`.trim()).toBe(label);
});

test("the count of pairs stands out once a map has run twice, unless a question is open", () => {
  const caption = (stop: number, isAsking: boolean) => {
    const { flow, contents } = jobAt("mapreduce/backup", stop);
    return captionsOf(flow.job, contents, NO_KEY, isAsking).map;
  };
  expect(caption(1, false)).toEqual({ text: "emitted 8 pairs" });
  expect(caption(2, true)).toEqual({ text: "emits pairs" });
  expect(caption(3, false)).toEqual({ text: "13 pairs counted", className: "counted" });
});

test("an open question hides a timeout, and what a task waits for", () => {
  const view = jobAt("mapreduce/crashed-worker", 1);
  const lines = [view.flow.maps[0], view.flow.reduces[0]].flatMap((task) => attemptLines(view, task ?? null));
  expect(attemptsInWords(lines)).toMatch(/^W1 crashed, timeout in .*, waits for the maps$/);
  expect(attemptsInWords(withoutForecasts(lines))).toBe("W1 crashed, waits");
});
