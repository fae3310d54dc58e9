// The demonstrations of jobs, staged in the real engine. `SEEDS=100` tries more runs.

import type { Config, JobInput } from "splitbrain";
import { Playground } from "splitbrain/extras";
import { describe, expect, test } from "vitest";
import { repairs } from "../src/engine/demonstrations/leftovers.js";
import { atomicRename } from "../src/features/mapreduce/demonstrations/atomic-rename.js";
import { withCombiner, withoutCombiner } from "../src/features/mapreduce/demonstrations/combiner.js";
import { loneCoordinator, standby } from "../src/features/mapreduce/demonstrations/coordinator-crash.js";
import { crashedMap } from "../src/features/mapreduce/demonstrations/crashed-map.js";
import { intermediateFiles } from "../src/features/mapreduce/demonstrations/intermediate-files.js";
import { lostOutput } from "../src/features/mapreduce/demonstrations/lost-output.js";
import { mapAndReduce } from "../src/features/mapreduce/demonstrations/map-and-reduce.js";
import { type Demonstration, JobStaging, type Scene } from "../src/features/mapreduce/demonstrations/staging.js";
import { straggler } from "../src/features/mapreduce/demonstrations/straggler.js";
import { taskTimeout } from "../src/features/mapreduce/demonstrations/task-timeout.js";
import type { Flow } from "../src/model/job.js";
import { JobRun, wordCount } from "./job-run.js";

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 4) }, (_, i) => i + 1);
const CASES = SEEDS.flatMap((seed) => (["lab", "paper"] as const).map((mapReduce) => ({ seed, mapReduce })));
type Case = Pick<Config, "seed" | "mapReduce">;
const PATIENT = { timeout: 60_000 + 5_000 * CASES.length };
/** A slow machine draws a frame this often, in milliseconds. */
const FRAME_MS = 50;
const MAX_REAL_MS = 20_000;

/** The jobs have fewer maps than workers, about as many, and many more. */
const JOBS = [wordCount(1), wordCount(3), wordCount(24, 400, 3), wordCount(5, 5_000, 1)];

function configFor({ cluster }: Demonstration, which: Case): Partial<Config> {
  const { seed, mapReduce } = { ...which, ...cluster };
  const replicated = cluster?.coordinator === "replicated";
  return {
    seed,
    mapReduce,
    topology: mapReduce === "paper" ? Playground.preset("racks").topology : null,
    workers: 2 + (seed % 3),
    backupAfter: cluster?.backupTasks ? 500_000 : null,
    intermediate: cluster?.intermediate ?? "shared",
    ...(replicated ? { coordinator: "replicated", servers: 3 } : {}),
  };
}

/** Submits a job, and plays a demonstration up to its decisive moment, as the page does. */
function stage(
  demonstration: Demonstration,
  which: Case,
  without?: string,
  job = JOBS[which.seed % JOBS.length] as JobInput,
) {
  const run = new JobRun(configFor(demonstration, which));
  run.run.submit({ ...job, combine: demonstration.combine ?? false });
  const staging = new JobStaging(demonstration, run.scene, without);
  const flowsAtStops: Flow[] = [];
  for (let realMs = 0; ; realMs += FRAME_MS) {
    const move = staging.next(run.scene, FRAME_MS);
    if (move === null) {
      expect(staging.stops).toHaveLength(demonstration.steps.length);
      expect(realMs, JSON.stringify(which)).toBeLessThan(MAX_REAL_MS);
      for (const { sentence } of staging.stops) expect(sentence.length, sentence).toBeLessThanOrEqual(130);
      return { run, staging, flowsAtStops, conclusion: staging.conclusion ?? "" };
    }
    if ("act" in move) run.act(...move.act);
    else if ("play" in move) run.play(move.play);
    else flowsAtStops.push(run.flow);
  }
}

const attempts = ({ maps }: Flow) => maps.flatMap((task) => task.attempts.map((one) => ({ ...one, task })));
const counter = ({ frame }: Scene, name: string) => frame.job?.counters.find((one) => one.name === name)?.value;

/** What the run itself must show at each decisive moment. */
const EVIDENCE = new Map<Demonstration, (run: JobRun, conclusion: string) => void>([
  [mapAndReduce, ({ flow }) => expect(flow.job?.phase).toBe("done")],
  [intermediateFiles, ({ flow }) => expect(flow.reduces.some((task) => task.attempts[0]?.fetchedAt)).toBe(true)],
  [atomicRename, ({ flow }) => expect(flow.reduces.find(({ output }) => output)?.state).toBe("running")],
  [
    crashedMap,
    ({ flow }, conclusion) => {
      const crashed = attempts(flow).find(({ end }) => end === "crashed");
      expect(crashed?.temporary?.bytes).toBeGreaterThan(0);
      expect(crashed?.task.state).toBe("done");
      expect(conclusion).toContain(`attempt at map ${crashed?.task.number} counts`);
    },
  ],
  [
    straggler,
    ({ flow }) => {
      const slow = flow.workers.find(({ speed }) => speed < 100);
      expect(slow?.doing).toBe("computing");
      expect(flow.maps[slow?.task?.number ?? -1]?.attempts.at(-1)).toMatchObject({ backup: true, end: "committed" });
    },
  ],
  [
    taskTimeout,
    ({ flow }) => {
      const late = attempts(flow).find(({ overdueAt }) => overdueAt !== null);
      expect(late?.to).toBeGreaterThan(late?.task.attempts.at(-1)?.from ?? Number.POSITIVE_INFINITY);
      expect(late?.task.counted).toBe(late?.task.attempts.at(-1)?.attempt);
    },
  ],
  [
    lostOutput,
    ({ flow }) =>
      expect(flow.maps.map((task) => task.attempts.map(({ end }) => end).join())).toContain("lost,committed"),
  ],
  [loneCoordinator, ({ flow }) => expect(flow.job?.control).toBe("aborted")],
  [
    standby,
    ({ flow }) => {
      expect(flow.coordinators.map(({ role }) => role).sort()).toEqual(["in-charge", null]);
      expect(flow.job?.mapsDone).toBeGreaterThan(0);
    },
  ],
  [
    withCombiner,
    ({ scene }, conclusion) =>
      expect(conclusion).toContain(`moved only ${counter(scene, "reduce-input-pairs")?.toLocaleString("en")} pairs`),
  ],
  [
    withoutCombiner,
    ({ scene }, conclusion) =>
      expect(conclusion).toContain(`moved all ${counter(scene, "reduce-input-pairs")?.toLocaleString("en")} pairs`),
  ],
]);

describe.each([...EVIDENCE.keys()])("$title", (demonstration) => {
  test("reaches its decisive moment in time, and after the repairs the job ends correctly", PATIENT, () => {
    for (const which of CASES) {
      const { run, conclusion } = stage(demonstration, which);
      EVIDENCE.get(demonstration)?.(run, conclusion);
      run.act(...repairs(run.scene));
      run.play(30_000_000);
      expect(run.scene.frame.verdict.broken).toBe(0);
      if (demonstration !== loneCoordinator) expect(run.flow.job).toMatchObject({ phase: "done", equal: true });
    }
  });
});

test.each([
  { demonstration: crashedMap, words: "never finishes", outcome: "hangs" },
  { demonstration: lostOutput, words: "never finishes", outcome: "hangs" },
  { demonstration: straggler, words: "the whole job waited", outcome: "is slow" },
  { demonstration: taskTimeout, words: "twice", outcome: "is wrong" },
  { demonstration: standby, words: "has forgotten", outcome: "is wrong" },
])("without its rule, $demonstration.title $outcome", PATIENT, ({ demonstration, words, outcome }) => {
  for (const which of CASES) {
    const { run, staging, conclusion } = stage(demonstration, which, demonstration.rule?.(which as Config));
    expect(conclusion, JSON.stringify(which)).toContain(words);
    expect(run.scene.frame.verdict.broken > 0).toBe(outcome === "is wrong");
    expect(run.scene.frame.job?.backups).toBe(0);
    if (outcome !== "hangs") continue;
    run.play(25_000_000);
    expect(run.flow.job?.doneAt).toBeNull();
    run.act(...repairs(run.scene), ...staging.restore);
    run.play(25_000_000);
    expect(run.flow.job?.phase).toBe("done");
  }
});

test.each(SEEDS)("the rename has a stop just before it, and one before its report (seed %i)", PATIENT, (seed) => {
  const { staging, flowsAtStops } = stage(atomicRename, { seed });
  const [writing, complete, renamed] = flowsAtStops.map(({ maps }) => maps[staging.spotlights.get(0)?.task ?? -1]);

  expect(writing).toMatchObject({ output: null, attempts: [{ activity: { doing: "writing" } }] });
  expect(complete).toMatchObject({ output: null, attempts: [{ activity: { doing: "renaming" } }] });
  expect(renamed).toMatchObject({ state: "running", output: { state: "available" }, attempts: [{ temporary: null }] });
});

test("a program without a combiner, and one that fails, are refused with the reason", () => {
  expect(() =>
    stage(withCombiner, { seed: 1 }, undefined, {
      ...wordCount(3),
      app: "reverse-links",
      inputs: [{ name: "a", text: "http://b.example" }],
    }),
  ).toThrow("no combiner");
  const damaged = { ...wordCount(1), inputs: [{ name: "torn", text: "a \ufffd b" }] };
  expect(() => stage(crashedMap, { seed: 1 }, undefined, damaged)).toThrow("the program failed");
});
