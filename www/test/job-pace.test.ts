// Plays jobs of the real engine at automatic speed, on a clock that is only counted.

import { readFile } from "node:fs/promises";
import init, { type JobInput, JobReader, Playground } from "@splitbrain/shared/internal/extras.js";
import { SHORT_TEXTS } from "@splitbrain/shared/jobs/samples.js";
import { beforeAll, expect, test } from "vitest";
import type { Flow } from "../src/model/job.js";
import { hasEnded, paceOfJob } from "../src/model/job-pace.js";
import { basePace, paced } from "../src/model/pace.js";

const FRAME_MS = 50;
const FIRST = SHORT_TEXTS.map(({ name, text }) => ({ name, text }));

beforeAll(() => init({ module_or_path: readFile(new URL("../../web/pkg/labs_bg.wasm", import.meta.url)) }));

/**
 * Plays a word count to its end. Returns the real seconds in all, and those for which `sample` has returned each name.
 */
function play(seed: number, inputs: JobInput["inputs"], sample: (flow: Flow, run: Playground) => string[] = () => []) {
  const run = Playground.open({ servers: 0, clients: 0, workers: 4, longPoll: true, seed });
  const reader = new JobReader();
  run.submit({ app: "word-count", reduceTasks: 2, inputs });
  const seen = new Map<string, number>();
  for (let [now, seconds] = [0, 0]; seconds < 120; seconds += FRAME_MS / 1000) {
    const view = { frame: run.frame(), flow: reader.flow(run) as Flow, now };
    if (hasEnded(view)) return { seconds, seen };
    for (const name of sample(view.flow, run)) seen.set(name, (seen.get(name) ?? 0) + FRAME_MS / 1000);
    const pace = paceOfJob(view);
    now += paced(now, FRAME_MS, pace?.stretches ?? [], pace?.base ?? basePace(view.frame));
    run.runUntil(now, 10_000);
  }
  throw new Error("The job plays for minutes");
}

test.each([1, 2, 3, 4])(
  "the first job takes about 10 to 15 seconds, and each step of each task can be seen (seed %i)",
  (seed) => {
    const { seconds, seen } = play(seed, FIRST, ({ workers }) =>
      workers.flatMap(({ task, stage }) => (task ? `${task.phase} ${task.number} ${stage}` : [])),
    );
    expect(seconds).toBeGreaterThan(9);
    expect(seconds).toBeLessThan(16.5);
    expect(seen.size).toBe(5 * 5);
    for (const [step, lasts] of seen) expect(lasts, step).toBeGreaterThan(0.3);
  },
);

test("the timeout of a crashed worker's task passes quickly, but is seen", () => {
  const { seen } = play(1, FIRST, ({ maps, workers }, run) => {
    const attempt = maps[0]?.attempts[0];
    if (attempt?.activity) run.act({ do: "crash", node: attempt.worker });
    return attempt?.deadline && workers.every(({ task }) => !task) ? ["waiting"] : [];
  });
  expect(seen.get("waiting")).toBeGreaterThan(2.5);
  expect(seen.get("waiting")).toBeLessThan(5);
});

test.each([
  [3, 10_000],
  [120, 10],
])(
  "a job of %i splits with %i lines each is not followed task by task",
  (splits, lines) => {
    const inputs = Array.from({ length: splits }, (_, i) => ({ name: `part-${i}`, text: "a whale\n".repeat(lines) }));
    expect(play(1, inputs).seconds).toBeLessThan(20);
  },
  30_000,
);
