// What the tutorials say about their figures. Most of it is in the `expect` lines of their stories.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import init, { JobReader, Playground, type Story, story } from "@splitbrain/shared/internal/extras.js";
import { expect, onTestFinished, test } from "vitest";

await init();

const LEARN = join(import.meta.dirname, "../learn");
const BUDGET_MS = 60_000;
const read = (file: string): string => readFileSync(join(LEARN, file), "utf8");
const play = (name: string): Story => story(read(`stories/${name}.txt`));
const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, one = ""]) => one);

const pages = readdirSync(LEARN).filter((file) => file.endsWith(".html"));
const codePanels = pages.flatMap((page) => captures(read(page), /panel="code" story="stories\/(.+?)\.txt"/g));
const figures = pages.flatMap((page) => captures(read(page), /<split-brain figure ([^>]+)>/g));
const names = new Set(captures(figures.join(), /story="stories\/(.+?)\.txt"/g));

/** Opens the run of a story at one of its paragraphs, counted from 1. */
function runAt(name: string, paragraph: number): Playground {
  const { script, beats } = play(name);
  const moment = beats[paragraph - 1];
  if (!moment) throw new Error(`${name} has no paragraph ${paragraph}.`);
  const run = Playground.fromScript(script, [], false);
  onTestFinished(() => run.free());
  run.seek(moment.at, moment.step, BUDGET_MS);
  return run;
}

test("every story is shown in a figure", () => {
  expect(new Set(readdirSync(join(LEARN, "stories")).map((file) => file.replace(".txt", "")))).toEqual(
    new Set([...names, ...codePanels]),
  );
});

test.for([...names])("the story %s holds, and has the stops that its figures name", (name) => {
  const own = figures.filter((figure) => figure.includes(`/${name}.txt`));
  const last = Math.max(2, ...captures(own.join(), /"beat (\d+)"/g).map(Number));
  expect(play(name).beats.length).toBeGreaterThanOrEqual(last);
});

// The scenario language has no facts about a single key or attempt.
test.for([
  ["word-count", 4, { pairs: 3, output: "rain 3", maps: ["W1 committed", "W2 committed"] }],
  ["early-reduce", 2, { output: "rain 1", maps: ["W1 committed", "W2 running"] }],
  ["skew", 2, { pairs: 7, output: "rain 7" }],
  ["combiner", 2, { pairs: 2, output: "rain 7" }],
  ["worker-crash", 4, { output: "rain 3", maps: ["W1 crashed, W2 committed", "W2 committed"] }],
  ["lost-output", 2, { maps: ["W1 lost", "W2 committed"] }],
  ["straggler", 3, { maps: ["W1 running, W2 committed", "W2 committed"] }],
  ["bad-record", 3, { output: "rain 1", maps: ["W1 committed", "W2 failed, W2 failed, W1 committed"] }],
  ["standby", 3, { output: "rain 3", maps: ["W2 committed", "W1 committed"] }],
] as const)("the job in %s is as described at paragraph %i", ([name, paragraph, described]) => {
  const run = runAt(name, paragraph);
  const reader = new JobReader();
  onTestFinished(() => reader.free());
  const { nodes } = run.frame();
  const file = run.files().find(({ name }) => name.endsWith("/mr-out-1"));
  expect({
    pairs: reader.lineage(run, "rain", BUDGET_MS)?.lineage?.written,
    output: file && /rain \d+/.exec(run.file(file.at, file.name, 0, file.bytes))?.[0],
    maps: reader
      .flow(run)
      ?.maps.map(({ attempts }) => attempts.map(({ worker, end }) => `${nodes[worker]?.name} ${end}`).join(", ")),
  }).toMatchObject(described);
});

test.for(pages)("the links of %s lead to tutorials and sections that exist", (page) => {
  for (const link of captures(read(page), /href="(\.\/[^"]+|#[\w-]+)"/g)) {
    const [file, id] = link.split("#");
    const target = read(file || page);
    if (id) expect(captures(target, / id="(.+?)"/g)).toContain(id);
  }
});
