// Tests that start their servers as processes, as the course's do since 2026, run by the command. The program is in
// tests/go/processes.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { runCommand } from "../support/command.mjs";
import { env, ours } from "./support/class.mjs";

const here = ours("tests/go");

const folder = mkdtempSync(join(tmpdir(), "splitbrain-processes-"));
after(() => rmSync(folder, { recursive: true }));
for (const path of ["src/labgob", "src/labrpc", "2026/labrpc", "processes/."])
  cpSync(join(here, path), join(folder, "src", path.split("/")[1]), { recursive: true });

/** Runs `splitbrain test` on one seed, and returns the results by the names of the tests. */
function resultsOf(...words) {
  const args = ["test", "--own", "--seeds", "1", "--jobs", "1", "--json", ...words];
  const { stdout, stderr } = runCommand(args, { cwd: folder, env });
  assert.notEqual(stdout, "", stderr);
  return Object.fromEntries(JSON.parse(stdout).tests.map((result) => [result.name, result]));
}

const results = resultsOf("src/counter", "--save-program", "counter.wasm");

for (const name of [
  "TestOwnGlobals",
  "TestKillEndsGoroutines",
  "TestBusyServersTakeTurns",
  "TestCrashBeforeKill",
  "TestDevicesAndSettings",
])
  test(`${name} passes`, () => assert.equal(results[name].passed, 1, JSON.stringify(results[name])));

for (const [name, cause, says] of [
  ["TestPanic", "panic", /integer divide by zero, in Divide \(server\.go:\d+\)/],
  ["TestFatal", "crash", /the server counterd has called log\.Fatal, in GiveUp \(server\.go:\d+\): no way out/],
  ["TestDeadlock", "time-out", /waits for a lock, in Lock \(server\.go:\d+\)/],
])
  test(`${name} fails with the place in the server`, () => {
    const [failure] = results[name].failures;
    assert.match(failure.why, says);
    assert.deepEqual([failure.class, failure.cause], ["course", cause]);
  });

test("a test ends soon after its server, although its client would wait for ever", () => {
  assert.ok(results.TestFatal.failures[0].at < 2);
});

for (const [name, says] of [
  ["TestSymbolicLink", /symbolic links/],
  ["TestOtherProgram", /os\/exec/],
  ["TestUnknownServer", /the program other/],
])
  test(`${name} meets a limit, and does not fail`, () => {
    assert.deepEqual(results[name].failures, []);
    assert.match(results[name].notTested[0].why, says);
  });

test("the saved program gives the same run on the same seed", () => {
  const [first] = results.TestChance.failures;
  const [second] = resultsOf("counter.wasm", "--run", "Chance", "--out", "again").TestChance.failures;
  assert.match(first.why, /\d{19} \d+$/);
  assert.equal(readFileSync(join(folder, second.file), "utf8"), readFileSync(join(folder, first.file), "utf8"));
});
