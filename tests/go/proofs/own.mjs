// Our Go programs under their own tests in virtual time, as `splitbrain test --own` runs them.

import assert from "node:assert/strict";
import { build } from "../build.mjs";
import { bugs } from "../shard-bugs.mjs";
import { run, testsOf } from "../support/own.mjs";

/** Returns the proof that a program passes all its tests on the seeds `first` to `last`. */
const passes = (name, first, last) => ({
  claim: `${name} passes its own tests on seeds ${first} to ${last}`,
  run() {
    build(name);
    const tests = testsOf(name);
    assert.notDeepEqual(tests, []);
    for (let seed = first; seed <= last; seed++)
      for (const test of tests) {
        const { outcome, reason } = run(name, test, seed);
        assert.equal(outcome, "passed", `${test}, seed ${seed}: ${reason}`);
      }
  },
});

/** Returns the proof that a test finds a bug on one of the first three seeds. */
const isFound = ([name, { test, says }]) => ({
  claim: `the bug ${name} fails ${test}`,
  run() {
    build(name);
    const reasons = [1, 2, 3].map((seed) => run(name, test, seed).reason);
    assert.match(reasons.join("\n"), says);
  },
});

export default [
  ...["raft", "kvsrv1", "kvraft", "kvraft1", "shardkv1"].flatMap((name) => [passes(name, 1, 10), passes(name, 11, 20)]),
  passes("counted-clients", 1, 3),
  passes("restless-clerk", 1, 3),
  ...Object.entries(bugs).map(isFound),
  isFound(["no-sessions", { test: "TestFaults4B", says: /Get\("[ab]"\) returned/ }]),
  isFound(["no-maybe", { test: "TestFaults4C", says: /returned ErrVersion/ }]),
  {
    claim: "an endless loop that may be a computation is a limit, and its line is named",
    run() {
      build("pace");
      const result = run("pace", "TestBadLoopWithCalls");
      assert.deepEqual([result.outcome, result.class], ["skipped", "limit"]);
      assert.match(result.reason, /a loop never waits, in TestBadLoopWithCalls \(pace_test.go:\d+\)\. .*cannot tell/);
    },
  },
];
