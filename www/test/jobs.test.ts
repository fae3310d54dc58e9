import type { Job, Task } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test } from "vitest";
import { countDone, fractionDone, isOver, keyOf, nextStepFor, repetitions } from "../src/model/jobs.js";
import type { View } from "../src/model/view.js";

const task = (more: Partial<Task> = {}): Task => ({
  state: "idle",
  worker: null,
  backup: null,
  attempt: 0,
  input: "chapter-001",
  failures: 0,
  ...more,
});

describe("how a job stands", () => {
  const job = (more: Partial<Job>): Job => ({
    id: 1,
    app: "word-count",
    code: null,
    phase: "map",
    loaded: 2,
    maps: [task({ state: "done" }), task()],
    reduces: [task(), task()],
    submittedAt: 0,
    doneAt: null,
    reissued: 0,
    backups: 0,
    lost: 0,
    failure: null,
    counters: [],
    equal: null,
    unportable: false,
    ...more,
  });

  test("how much is behind it, and whether it is over", () => {
    expect(fractionDone(job({}))).toBe(0.25);
    expect(fractionDone(null)).toBe(0);
    expect(countDone(job({}).maps)).toBe(1);
    expect([null, job({}), job({ phase: "failed" }), job({ phase: "done" })].map(isOver)).toEqual([
      true,
      false,
      true,
      true,
    ]);
  });

  test("what had to be done again", () => {
    expect(repetitions(job({}))).toEqual([]);
    expect(repetitions(job({ reissued: 2, backups: 1, lost: 3 }))).toEqual([
      "2 timed out",
      "1 backup",
      "3 lost and run again",
    ]);
  });
});

test("what to do about a failed job goes by how it failed", () => {
  const next = (kind: NonNullable<Job["failure"]>["kind"], refused = false, code: string | null = "map") =>
    nextStepFor(
      { code, failure: { kind, message: "", task: "map 1", line: null, column: null } } as unknown as Job,
      refused,
    );
  expect(next("thrown")).toMatch(/bad records be skipped/);
  for (const kind of ["fuel", "memory", "stack", "output", "program", "nondeterministic", "unavailable"] as const)
    expect(next(kind), kind).not.toMatch(/skipped/);
  expect(next("unavailable", true)).toMatch(/opened without running its code/);
  expect(next("unavailable")).not.toMatch(/without/);
  expect(next("thrown", false, null)).toMatch(/Change the job and/);
});

test("jobs submitted at the same moment are told apart by run and branch", () => {
  const view = (opened: number, branch: number, id = 1) =>
    ({ opened, frame: { moment: { branch }, job: { id, submittedAt: 5 } } }) as unknown as View;
  expect(keyOf(view(1, 0))).toBe(keyOf(view(1, 0)));
  expect(new Set([view(1, 0), view(2, 0), view(1, 1), view(1, 0, 2)].map(keyOf)).size).toBe(4);
});
