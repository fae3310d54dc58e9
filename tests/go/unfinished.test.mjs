// The verdicts on the labs of unfinished.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import * as labs from "splitbrain/extras";
import { IN_PROOFS } from "../support/proofs.mjs";
import { assertPasses, loadGuest, open, RAFT_TESTS, range, seek } from "./support/cluster.mjs";
import { versions } from "./unfinished.mjs";

function firstFailure(program) {
  const { folder, test: title, seeds = 3 } = versions[program];
  loadGuest(program);
  const { name } = labs
    .tests()
    .find(({ name, suite }) => title.test(name) && (suite === "4B") === (folder === "kvraft1"));
  for (const seed of range(1, seeds)) {
    const result = labs.testGuest(name, seed, "lab.wasm", 2026);
    if (result.verdict === "failed") return result;
  }
  assert.fail(`${name} passes`);
}

/** Only the proofs run these. Each has a mistake of a kind that another version has, and takes a build of its own. */
const VARIATIONS = [
  "no-heartbeats",
  "no-index",
  "handler-hangs",
  "snapshot-unlocked",
  "submit-hangs",
  "get-stays",
  "put-stays",
  "clerk-hides-no-key",
  "command-from-goroutine",
  "stale-index",
];

for (const program of Object.keys(versions).filter((name) => IN_PROOFS || !VARIATIONS.includes(name)))
  test(`${program} fails, with its reason`, () => {
    const { finding } = firstFailure(program);
    assert.match(`${finding.class}: ${finding.why}`, versions[program].says);
  });

test("a failure that needs a delayed goroutine replays", () => {
  const { finding, script } = firstFailure("snapshot-from-goroutine");
  // Another program in between empties the cache of answers.
  loadGuest("raft");
  loadGuest("snapshot-from-goroutine");
  const run = open(script);
  seek(run, JSON.parse(script).saved);
  const { violation } = run.checks().find(({ name }) => name === "in-order");
  assert.ok(finding.why.includes(violation.why), violation.why);
  assert.match(JSON.parse(script).failure.why, /was delayed/);
});

test("a failure that needs no delay names none, and a wrong order still has both sends", () => {
  const reasons = (program) => {
    loadGuest(program);
    return [1, 2, 3].map((seed) => labs.testGuest("Test (2B): basic agreement", seed, "lab.wasm", 2026).finding.why);
  };
  for (const why of reasons("panic")) assert.doesNotMatch(why, /delay/);
  for (const why of reasons("twice"))
    assert.match(why, /^.*\nS\d sent index 2 in .*:412\), and next index 2 in .*:414\)\.$/);
});

test("a failure is a deadlock only if the holder of the lock cannot go on", () => {
  const isDeadlock = (program) => {
    const { why } = firstFailure(program).finding;
    return loadGuest(program).takeRemarks().isDeadlock(why);
  };
  assert.deepEqual(["locked-signal", "locked-sleep"].map(isDeadlock), [true, false]);
});

test("a correct Raft passes with delayed goroutines, and on the course's network after restarts", () =>
  assertPasses("raft", () => RAFT_TESTS().filter(({ name }) => /after crash|disconnect.unreliable/.test(name)), [1]));

test("a Raft that commits nothing does not pass under faults", () => {
  loadGuest("no-replication");
  assert.equal(labs.testGuestUnderFaults(1, "lab.wasm", 20).verdict, "failed");
});
