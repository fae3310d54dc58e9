// Our MapReduce in Go under the tests of lab 1. The other versions and many more seeds are in proofs/mapreduce.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertFound, assertPasses, jobIn, read, runMapReduceTest, YEAR } from "./mapreduce-support.mjs";

const program = read("mr");

test("a correct MapReduce passes every test", () => assertPasses(program, 1));

test("a seed gives the same run again, whatever ran in between", () => {
  const first = runMapReduceTest(program, "worst-moments", 2, YEAR);
  assert.notDeepEqual(runMapReduceTest(program, "worst-moments", 3, YEAR).trace, first.trace);
  assert.deepEqual(runMapReduceTest(program, "worst-moments", 2, YEAR), first);
});

test("the trace has calls with their fields, files and crashes, and the attempts say how each ended", () => {
  const { trace, attempts } = runMapReduceTest(program, "crash", 1, YEAR);
  const text = trace.join("\n");
  assert.match(text, /calls Coordinator\.Assign \{Worker: 400\d\} and gets \{Kind: "map", Number: 0, File: "\.\.\/pg-/);
  assert.match(text, /and gets \{Kind: "wait".* \(\d+ times, until /);
  assert.match(text, /W\d+ renames unfinished-\d+ to mr-out-9\n/);
  const crashed = attempts.find(({ ending }) => ending === "crashed");
  assert.match(text, new RegExp(`${crashed.worker} crashed in a call of the application`));
  const again = attempts.find(({ subjects, from }) => subjects[0] === crashed.subjects[0] && from > crashed.from);
  assert.ok(again.from - crashed.from > 9_900_000);
});

test("an unknown test is refused with the names of the tests", () => {
  assert.throws(() => runMapReduceTest(program, "grep", 1, YEAR), /no test “grep”\. Its tests are wc, indexer, /);
});

test("output that is written in place is found and named", () => void assertFound("mr-in-place"));

test("a worker can crash after its first message in a task", () => void assertFound("mr-asks-and-hangs"));

test("the first seed has a late report of a map, which is reported before the repeats that name its fault", () => {
  const reports = [];
  const { seed, cause } = assertFound("mr-counts-maps-twice", (soFar) => reports.push(soFar));
  assert.deepEqual([seed, reports.length, reports[0].cause], [1, 1, cause]);
  assert.doesNotMatch(reports[0].why, /This seed passes if/);
});

test("a failure that was saved without a revision keeps its faults, and a removed input is not blamed on the coordinator", () => {
  const removesInput = read("mr-removes-input");
  // The jobs ended at these times before there were revisions.
  for (const [seed, seconds] of [
    [2, 37],
    [10, 33],
  ]) {
    const { name, year, revision } = jobIn(JSON.stringify({ job: { name: "worst-moments", seed, year: 2025 } }));
    const result = runMapReduceTest(removesInput, name, seed, year, revision);
    assert.deepEqual([result.cause, Math.round(result.seconds)], ["removes intermediate files too early", seconds]);
  }
});

const skipsEmpty = read("mr-skips-empty");

test("a worker that skips its report for an empty task passes the course's script, with a warning", () => {
  const { verdict, warnings } = runMapReduceTest(skipsEmpty, "early-exit", 1, 2025);
  assert.equal(verdict, "passed");
  assert.match(warnings.join(), /handed out repeatedly, and never reported/);
});

test("a failure that was saved without a year fails again, and the course's test gives its class", () => {
  const result = runMapReduceTest(skipsEmpty, "map-parallelism", 1, null);
  assert.deepEqual([result.verdict, result.class, result.seconds], ["failed", "missed", 45]);
});
