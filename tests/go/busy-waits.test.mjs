// Loops that wait without blocking, in the tests of a folder, in guests and in MapReduce. It needs the programs of
// build.mjs.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { serviceTests, testGuest } from "splitbrain/extras";
import { inProofs } from "../support/proofs.mjs";
import { read, runMapReduceTest, YEAR } from "./mapreduce-support.mjs";
import { programs as versions } from "./programs.mjs";
import { loadGuest, programs, RAFT_TESTS, range } from "./support/cluster.mjs";
import { run } from "./support/own.mjs";

/** Returns the number of the first line of a file that contains `text`. */
const lineIn = (file, text) =>
  readFileSync(file, "utf8")
    .split("\n")
    .findIndex((line) => line.includes(text)) + 1;

const placesIn = (warnings) => warnings.map((warning) => /^A loop never waits, in (.*?\))\./.exec(warning)?.[1]);

const waits = new URL("src/pace/waits_test.go", import.meta.url);

for (const [name, inFunction = name] of [
  ["TestWaitsOnAtomics"],
  ["TestWaitsOnLock"],
  ["TestWaitsHoldingLock"],
  ["TestWaitsOnSelect"],
  ["TestWaitsWithGosched"],
  ["TestWaitsOnClock"],
  ["TestWaitsOnVariable"],
  ["TestWaitsInInlinedFunction", "await"],
  ["TestWaitsAndAllocates"],
  ["TestWaitsAmongBusyGoroutines"],
])
  test(`${name} passes, with a warning that has the line of its loop`, () => {
    const { outcome, warnings } = run("pace", name);
    assert.equal(outcome, "passed");
    assert.deepEqual(placesIn(warnings), [`${inFunction} (waits_test.go:${lineIn(waits, `// ${name}`)})`]);
  });

for (const name of ["TestCountsWhileItWaits", "TestCountsInMemory"])
  test(`${name} passes without a warning`, () => {
    const { outcome, warnings } = run("pace", name);
    assert.deepEqual([outcome, warnings], ["passed", []]);
  });

test("a long loop that was taken for a busy wait runs again without being parked", () => {
  const { outcome, output } = run("pace", "TestCountsVeryLong");
  assert.equal(outcome, "passed");
  assert.match(output, /runs again/);
});

test("a test whose loop never ends fails by its own condition, and the failure names the loop", () => {
  const { outcome, reason } = run("pace", "TestBadWait");
  assert.equal(outcome, "failed");
  assert.match(
    reason,
    new RegExp(`no answer.*TestBadWait.func1 \\(waits_test.go:${lineIn(waits, "// TestBadWait")}\\)`),
  );
});

/**
 * Judges a version of our Raft or service by the first test that `choose` accepts. `place` is the file and line of its
 * loop.
 */
function judge(name, tests, choose) {
  const program = loadGuest(name);
  const result = testGuest(tests().find(choose).name, 1, "raft.wasm", 2024);
  const { file, line } = versions[name];
  const place = `(${file.split("/").at(-1)}:${lineIn(join(programs, `${name}.go`), line)})`;
  return { ...result, place, places: placesIn(program.takeRemarks().warnings) };
}

const isBasic = ({ name }) => /basic agreement/.test(name);

test("a handler that waits for its commit in an empty loop passes", () => {
  const { verdict, place, places } = judge("busy-handler", serviceTests, (one) => /OnePartition/.test(one.function));
  assert.deepEqual([verdict, places], ["passed", [`submit ${place}`]]);
});

test("an applier that waits while it holds the lock passes", () => {
  const { verdict, place, places } = judge("busy", RAFT_TESTS, isBasic);
  assert.deepEqual([verdict, places], ["passed", [`applier ${place}`]]);
});

/** Returns an event of the engine that has no data. */
function event(kind, ...numbers) {
  const bytes = Buffer.alloc(25, 0);
  bytes[0] = kind;
  for (const [i, number] of numbers.entries()) bytes.writeBigInt64LE(BigInt(number), 1 + 8 * i);
  return bytes;
}

const [OPTIONS, BOOT] = [200, 1];

test("a restored process goes on with its parked goroutine, and a process of an older run is stopped in the loop", () => {
  const program = loadGuest("busy");
  const boot = (parksBusyWaits) => {
    const instance = program.boot(1);
    instance.feed(0, event(OPTIONS, 0, 0, parksBusyWaits));
    return { instance, answer: Buffer.from(instance.feed(0, event(BOOT, 0, 3))).toString() };
  };
  const { instance } = boot(1);
  const saved = instance.save();
  const goOn = (one) => Buffer.concat(range(1, 100).map((step) => one.feed(step * 10_000, new Uint8Array())));
  const answers = goOn(instance);
  assert.match(answers.toString(), /Raft\.RequestVote/);
  assert.deepEqual(goOn(program.restore(saved)), answers);
  assert.match(boot(0).answer, /goroutine 0 \[running\]:\n.*applier/);
});

test("a server that never leaves a loop fails the test, and the loop is known", () => {
  const { finding, place, places } = judge("hang", RAFT_TESTS, isBasic);
  assert.equal(finding.class, "course");
  assert.doesNotMatch(finding.why, /program of \w+ ended/);
  assert.ok(places.length === 1 && places[0].endsWith(place), `${place} is not ${places}`);
});

for (const name of ["long-loop", ...inProofs("long-polling-loop")])
  test(`a loop that may be a long computation is a limit of the simulator (${name})`, () => {
    const { verdict, finding, place } = judge(name, RAFT_TESTS, isBasic);
    assert.deepEqual([verdict, finding.class, finding.cause], ["skipped", "limit", "long loop"]);
    assert.ok(finding.why.includes(place), `${place} is not in: ${finding.why}`);
  });

for (const name of [...inProofs("candidate-spins"), "polls-first"])
  test(`a busy wait that counts its rounds and prevents an election fails the course's test (${name})`, () => {
    const { finding, place, places } = judge(name, RAFT_TESTS, (one) => /initial election/.test(one.name));
    assert.deepEqual([finding.class, finding.cause, places], ["course", "no leader in time", [`ticker ${place}`]]);
  });

for (const loop of ["counts up", "counts down", "counts to an exact number", "searches for a hash"])
  test(`a polling loop that ${loop} for longer than the classifier watches it is not taken for a busy wait`, () => {
    const program = loadGuest("polls-first");
    program.environment = { LOOP: loop };
    const instance = program.boot(1);
    instance.feed(0, event(OPTIONS, 0, 0, 1));
    instance.feed(0, event(BOOT, 0, 3));
    instance.release();
    assert.equal(program.takeRemarks().guess?.cause, "long loop");
  });

test("a MapReduce with busy waits passes", () => {
  const { verdict, warnings } = runMapReduceTest(read("mr-busy"), "wc", 1, YEAR);
  assert.equal(verdict, "passed");
  assert.match(placesIn(warnings).join(), /^MakeCoordinator.func1 \(coordinator.go:\d+\),Worker \(worker.go:\d+\)$/);
});

test("a MapReduce whose workers count their rounds in a wait fails, and the failure names the loop", () => {
  const result = runMapReduceTest(read("mr-counts"), "reduce-parallelism", 1, YEAR);
  assert.equal(result.class, "course");
  assert.match(result.why, /a loop never waits, in Worker \(worker.go:\d+\)/);
});
