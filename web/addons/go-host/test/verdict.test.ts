// The rule for further runs of a Go test, with runs that are made up.

import { expect, test } from "vitest";
import { Remarks } from "../src/runtime/remarks.js";
import { type Attempt, verdictOf } from "../src/runtime/verdict.js";
import { Files } from "../src/system/files.js";

function made(output: string, exitCode: number | null, clock: Partial<Attempt["workClock"]> = {}): Attempt {
  const workClock = { slowedAt: null, isTooCostly: false, total: 1, ...clock };
  return {
    lines: [output],
    output,
    exitCode,
    seconds: 1,
    trap: undefined,
    workClock,
    remarks: new Remarks(),
    files: new Files(),
  };
}

const passing = (total = 1) => made("PASS", 0, { total });
const slowedFailure = () => made("panic: first", 2, { slowedAt: 0 });

/** Returns the result of a test whose runs end as given. Fails unless the rule asks for exactly these runs. */
function resultAfter(...runs: Attempt[]) {
  const result = verdictOf("TestIt", () => runs.shift() ?? expect.fail("one run too many"));
  expect(runs).toEqual([]);
  return result;
}

test("a failure on a computer that was never slowed counts at once", () => {
  expect(resultAfter(made("panic: first", 2))).toMatchObject({ class: "course", cause: "panic", warnings: [] });
});

test("a bug that the first run at full speed misses is found by a further one", () => {
  const result = resultAfter(slowedFailure(), passing(), made("panic: again", 2));
  expect(result).toMatchObject({ outcome: "failed", class: "course", reason: "panic: again" });
});

test("no further run follows a costly one, and a warning quotes the slowed failure", () => {
  const warnings = [expect.stringContaining("panic: first")];
  expect(resultAfter(slowedFailure(), passing(1e11))).toMatchObject({ outcome: "passed", class: null, warnings });
});

test("a run at full speed that is too costly is a limit", () => {
  const warnings = [expect.stringContaining("panic: first")];
  const result = resultAfter(slowedFailure(), made("", null, { isTooCostly: true }));
  expect(result).toMatchObject({ outcome: "skipped", class: "limit", cause: "work", warnings });
});

test("a check of linearizability that ran out of time, and 100,000 clients, are limits", () => {
  expect(resultAfter(made("info: linearizability check timed out", 0)).class).toBe("limit");
  expect(verdictOf("TestMemPutManyClients", () => expect.fail("it must not run")).class).toBe("limit");
});
