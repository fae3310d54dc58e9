// The tests inside a Go program, run in virtual time. They need the programs pace and kvraft in target/go.

import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "./support/own.mjs";

test("a goroutine prints and writes a file while others never all wait", () => {
  const { outcome, output } = run("pace", "TestPrintsAndWritesAmongBusyGoroutines");
  assert.equal(outcome, "passed");
  assert.match(output, /^printed$/m);
});

test("a loop that only locks, looks and unlocks lets a timer fire", () => {
  assert.equal(run("pace", "TestLoopThatOnlyLocksGivesWay").outcome, "passed");
});

test("a test that fails only on the slowed computer passes", () => {
  const { outcome, output } = run("pace", "TestNeedsFastComputer");
  assert.equal(outcome, "passed");
  assert.match(output, /runs again at full speed/);
});

test("a deadline that panics only on the slowed computer passes, with a warning that quotes the panic", () => {
  const { outcome, warnings } = run("pace", "TestPanicsAfterDeadline");
  assert.equal(outcome, "passed");
  assert.match(warnings.join(), /passed at full speed.*panic: too late/);
});

for (const [name, outcome, says] of [
  ["TestBadAnswer", "failed", /^pace_test.go:\d+: wanted 1, got 2$/],
  ["TestBadDeadlock", "failed", /timed out.*waits for a lock, in TestBadDeadlock \(pace_test.go:\d+\)$/],
  ["TestBadAnswerAtAnySpeed", "failed", /^panic: wrong answer/],
  [
    "TestBadLoopWithoutCalls",
    "failed",
    /timed out.*a loop never waits, in TestBadLoopWithoutCalls \(pace_test.go:\d+\)\.$/,
  ],
  ["TestBadAppetite", "skipped", /needs more memory/],
])
  test(`${name} is ${outcome} with its reason`, () => {
    const result = run("pace", name);
    assert.deepEqual([result.outcome, result.class], [outcome, outcome === "failed" ? "course" : "limit"]);
    assert.match(result.reason, says);
  });

test("clients that never pause pass, the same way each time", () => {
  const first = run("kvraft", "TestBusyClients4A");
  assert.equal(first.outcome, "passed");
  assert.deepEqual(run("kvraft", "TestBusyClients4A"), first);
});
