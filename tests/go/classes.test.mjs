// The class and the cause of a failure of our tests of Raft and of a service. It needs the programs of build.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { testGuest, testGuestUnderFaults, tests } from "splitbrain/extras";
import { loadGuest, RAFT_TESTS, verdictOf } from "./support/cluster.mjs";

/** Returns the reason for which the test with this Go function does not pass. */
function reasonOf(goName, seed = 1, year = 2026) {
  const { name } = tests().find((one) => one.function === goName);
  return testGuest(name, seed, "lab.wasm", year).finding?.why;
}

test("a failure that needs our clocks names them", () => {
  const program = loadGuest("odd-habits");
  program.environment = { HABIT: "lease" };
  assert.match(reasonOf("TestReElection2A"), /clocks hours apart/);
  program.environment = { HABIT: "checks the age" };
  // The first seed is a drill, and the second has random faults.
  for (const seed of [1, 2]) assert.match(testGuestUnderFaults(seed, "lab.wasm", 5).finding.why, /clocks hours apart/);
});

test("a request for votes is not reported as a vote that was seen", () => {
  const program = loadGuest("odd-habits");
  program.environment = { HABIT: "asks late" };
  assert.match(reasonOf("TestInitialElection2A"), /voted for S\d in term \d, and then asked for votes in the same/);
  program.environment = { HABIT: "asks first" };
  assert.match(reasonOf("TestInitialElection2A"), /asked for votes in term \d, and then voted for S\d in the same/);
});

test("a log.Fatal for lack of host names has its line", () => {
  loadGuest("odd-habits").environment = { HABIT: "listens" };
  assert.match(reasonOf("TestInitialElection2A"), /host name .* ended in startElection \(raft\.go:\d+\)/);
});

test("a command that is delivered twice fails the course's test only where its tester looks for that", () => {
  loadGuest("twice");
  assert.equal(verdictOf("TestBasicAgree2B"), "failed, missed: in order");
  assert.equal(verdictOf("TestSnapshotBasic2D", 2021), "failed, missed: in order");
  assert.equal(verdictOf("TestSnapshotBasic2D", 2022), "failed, course: in order");
  const why = reasonOf("TestSnapshotBasic2D", 1, 2021);
  assert.match(why, /harmless only if the service ignores it/);
  assert.doesNotMatch(why, /clocks/);
});

test("a panic fails the course's test, and is a missed bug under faults that the course does not have", () => {
  loadGuest("panic");
  assert.equal(verdictOf("TestBasicAgree2B"), "failed, course: panic");
  const { finding } = testGuestUnderFaults(1, "lab.wasm", 20);
  assert.deepEqual([finding.class, finding.cause], ["missed", "panic"]);
  assert.doesNotMatch(finding.why, /§/);
});

test("a failure says so if the run with the course's conditions has no verdict", (t) => {
  const program = loadGuest("panic");
  const { name } = RAFT_TESTS().find((one) => one.function === "TestBasicAgree2B");
  let runs = 0;
  t.mock.method(program, "takeLimit", () => (++runs > 1 ? { cause: "memory", why: "it is full." } : null));
  const { finding } = testGuest(name, 1, "lab.wasm", 2026);
  assert.deepEqual([finding.class, finding.cause, finding.courseUnknown], ["missed", "panic", true]);
});

test("a failure is reported before each kind of repeat that explains it", (t) => {
  const program = loadGuest("panic");
  const { name } = RAFT_TESTS().find((one) => one.function === "TestBasicAgree2B");
  const runs = t.mock.method(program, "takeLimit");
  const searches = t.mock.method(program, "explainRace");
  const reports = [];
  const onFailure = ({ finding, script }) => {
    assert.ok(JSON.parse(script).config.program);
    reports.push([
      runs.mock.callCount(),
      searches.mock.callCount(),
      finding.class,
      finding.cause,
      finding.courseUnknown,
    ]);
  };
  const result = testGuest(name, 1, "lab.wasm", 2026, onFailure);
  assert.deepEqual(reports.splice(0), [
    [1, 0, "missed", "panic", true],
    [2, 0, "course", "panic", undefined],
  ]);
  assert.deepEqual(result, testGuest(name, 1, "lab.wasm", 2026));

  // The first seed is a drill, and the second has random faults.
  for (const seed of [1, 2]) {
    runs.mock.resetCalls();
    searches.mock.resetCalls();
    testGuestUnderFaults(seed, "lab.wasm", 20, onFailure);
    assert.deepEqual(reports.splice(0), [[1, 0, "missed", "panic", undefined]]);
  }
});

test("a test has not passed if only its second run fails, at a limit", (t) => {
  const program = loadGuest("polls-first");
  const { takeLimit } = program;
  program.environment = { LOOP: "none" };
  t.mock.method(program, "takeLimit", () => {
    program.environment = { LOOP: "counts down" };
    return takeLimit.call(program);
  });
  assert.equal(verdictOf("TestInitialElection2A"), "skipped, limit: long loop");
});

test("a service that dies in init for lack of host names is a service, and is not tested", () => {
  assert.equal(loadGuest("listens-in-init").service, "sessions");
  assert.equal(verdictOf("TestUnreliableOneKey3A"), "skipped, limit: missing system call");
  assert.match(reasonOf("TestUnreliableOneKey3A"), /ended in init\S* \(server\.go:\d+\)/);
});

test("the tester waits for Start, and names one that never returns", () => {
  loadGuest("deadlock");
  assert.equal(verdictOf("TestBasicAgree2B"), "failed, course: Start does not return");
});

test("a program that the host stops has no verdict", () => {
  loadGuest("memory");
  assert.match(verdictOf("TestBasicAgree2B"), /^skipped, limit: /);
});

test("an append that takes effect twice fails the course's test, whose calls fail when a message is lost", () => {
  loadGuest("no-sessions");
  assert.equal(verdictOf("TestUnreliableOneKey3A"), "failed, course: linearizability");
});
