// What the page says about a run of a user's lab whose worker does not answer in time.

import { expect, test } from "vitest";
import { EngineLost } from "../src/engine/watchdog.js";
import type { Extras } from "../src/engine/worker/contract.js";
import { runTask, type Task } from "../src/features/addons/go-labs/guest-tests.js";

const STOPPED = "The run was stopped: no answer for 240 seconds.";
const FAILURE = { class: "missed", cause: "single vote", why: "S1 voted twice." };

/** Runs a task in a worker that reports the failure `soFar`, if there is one, and then reaches the timeout. */
function resultAfter(kind: Task["kind"], soFar: object | null) {
  const call = async (...values: unknown[]) => {
    const onFailure = values.at(-1) as (soFar: object) => void;
    if (soFar) onFailure(soFar);
    throw new EngineLost("no answer for 240 seconds");
  };
  const extras = { loadGuest: async () => {}, testGuest: call, testGuestUnderFaults: call, runGuestJob: call };
  return runTask(extras as unknown as Extras, "raft.wasm", { kind, name: "T", seed: 1, year: 2026 });
}

test.each([
  ["test", { finding: { ...FAILURE, courseUnknown: true }, script: "{}" }, { courseUnknown: true, script: "{}" }],
  ["faults", { finding: FAILURE, script: "{}" }, { script: "{}" }],
  ["job", { ...FAILURE, verdict: "failed", trace: ["a", "b"] }, { output: "a\nb" }],
] as const)("a run of the kind %s is a limit only if it has not failed before", async (kind, soFar, evidence) => {
  const why = `S1 voted twice. The repeats that explain this failure did not end. ${STOPPED}`;
  expect(await resultAfter(kind, soFar)).toMatchObject({ finding: { ...FAILURE, ...evidence, why } });
  expect(await resultAfter(kind, null)).toEqual({ skip: { why: STOPPED, isLimit: true } });
});
