// The class and the cause of a failure of our tests of Raft and of a service. It needs the programs of build.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeUnderFaults } from "splitbrain/extras";
import { judged, seat } from "./support/cluster.mjs";

test("a command that is delivered twice fails the course's test only where its tester looks for that", () => {
  seat("twice");
  assert.equal(judged("TestBasicAgree2B"), "failed, missed: in order");
  assert.equal(judged("TestSnapshotBasic2D", 2021), "failed, missed: in order");
  assert.equal(judged("TestSnapshotBasic2D", 2022), "failed, course: in order");
});

test("a panic fails the course's test, and is a missed bug under faults that the course does not have", () => {
  seat("panic");
  assert.equal(judged("TestBasicAgree2B"), "failed, course: panic");
  const { finding } = judgeUnderFaults(1, "lab.wasm", 20);
  assert.deepEqual([finding.class, finding.cause], ["missed", "panic"]);
  assert.doesNotMatch(finding.why, /§/);
});

test("the tester waits for Start, and names one that never returns", () => {
  seat("deadlock");
  assert.equal(judged("TestBasicAgree2B"), "failed, course: Start does not return");
});

test("a program that the host stops has no verdict", () => {
  seat("memory");
  assert.match(judged("TestBasicAgree2B"), /^skipped, limit: /);
});

test("an append that takes effect twice fails the course's test, whose calls fail when a message is lost", () => {
  seat("no-sessions");
  assert.equal(judged("TestUnreliableOneKey3A"), "failed, course: linearizability");
});
