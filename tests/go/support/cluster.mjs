// Runs a Go program as the servers of a cluster, in Node.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build as bundle } from "esbuild";
import init, * as labs from "splitbrain/extras";
import { scratch } from "../../embedding/support/packed.mjs";
import { bugs } from "../bugs.mjs";
import { build } from "../build.mjs";
import "./short-runs.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** A folder with what runs Go programs, as one JavaScript file, `go.js`. */
export const folder = scratch();
await bundle({
  entryPoints: [join(root, "web/addons/go-host/src/runtime/program.ts")],
  bundle: true,
  format: "esm",
  outfile: join(folder, "go.js"),
});
export const { Program } = await import(pathToFileURL(join(folder, "go.js")));
await init();

export const programs = join(root, "target/go");

/** The program that was seated last. To read and compile it again would take a second. */
let latest = { name: null, program: null };

/**
 * Builds a program of programs.mjs if it is stale, and seats it. The runs from then on are its. Returns the program.
 */
export function loadGuest(name) {
  if (latest.name !== name) latest = { name, program: Program.read(readFileSync(build(name))) };
  labs.setGuestProgram(name, latest.program);
  return latest.program;
}

/** A run under the faults of a seed. */
export const runUnderFaults = (seed, seconds) => labs.trial(seed, "raft.wasm", seconds);

/** Runs the course's tests whose names match, on so many seeds, and returns the reports of those that did not pass. */
export const failures = (names, seeds) =>
  labs
    .tests()
    .filter(({ name }) => names.test(name))
    .flatMap(({ name }) => Array.from({ length: seeds }, (_, i) => labs.run(name, i + 1, [], [], "raft.wasm").report))
    .filter(({ verdict }) => verdict.kind !== "passed");

/** Returns the whole numbers from `from` to `to`. */
export const range = (from, to) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** Returns the course's tests of Raft. */
export const RAFT_TESTS = () => labs.tests().filter(({ suite }) => /^2[A-D]$/.test(suite));

/** The year whose conditions `labs.run` uses. */
const DEFAULT_YEAR = 2023;

/** Asserts that a program fails none of the tests that `tests` returns once it is seated. */
export function assertPasses(name, tests, seeds) {
  loadGuest(name);
  assert.notEqual(tests().length, 0);
  for (const test of tests())
    for (const seed of seeds) {
      const { verdict, finding } = labs.testGuest(test.name, seed, "raft.wasm", DEFAULT_YEAR);
      assert.equal(verdict, "passed", `${test.name}, seed ${seed}: ${finding?.why}`);
    }
}

/** Asserts that nothing breaks in a program under the faults of these seeds. */
export function assertSurvives(name, seeds) {
  loadGuest(name);
  for (const seed of seeds) assert.equal(runUnderFaults(seed, 20).broken?.why, undefined, `seed ${seed}`);
}

/**
 * Asserts that the faults of the first `seeds` seeds find a planted bug with a sentence that matches `says`, and that
 * names the line of the edited file which contains `line`. Returns the saved run.
 */
export function assertFound(name, { says, file, line }, seeds) {
  loadGuest(name);
  for (const seed of range(1, seeds)) {
    const { broken, script } = runUnderFaults(seed, 20);
    if (broken === null) continue;
    assert.match(broken.why, says);
    if (line) {
      const source = readFileSync(join(programs, `${name}.go`), "utf8").split("\n");
      const place = `(${basename(file)}:${source.findIndex((text) => text.includes(line)) + 1})`;
      assert.ok(broken.why.includes(place), `${place} is not in: ${broken.why}`);
    }
    return script;
  }
  assert.fail(`not in ${seeds} seeds`);
}

/**
 * Asserts that the faults of 40 seeds find a bug of bugs.mjs, and that the saved run explains it and opens at its step.
 */
export function assertRaftBugFound(name) {
  const { says = /./, line } = bugs[name];
  loadGuest(name);
  for (const seed of range(1, 40)) {
    const { broken, script } = runUnderFaults(seed, 20);
    if (broken === null) continue;
    const { saved, failure } = JSON.parse(script);
    assert.match(broken.why, says);
    assert.match(failure.why, says);
    if (line) {
      const source = readFileSync(join(programs, `${name}.go`), "utf8").split("\n");
      const place = new RegExp(`raft\\.go:${source.findIndex((text) => text.includes(line)) + 1}\\b`);
      assert.match(broken.why, place);
      assert.match(failure.trace.join("\n"), place);
    }
    assert.equal(saved.step, broken.step, "the run opens at the step that broke it");
    return;
  }
  assert.fail("not in 40 seeds");
}

/** Asserts that a correct Raft with a habit of bugs.mjs raises no alarm. It stays seated. */
export function assertNoAlarm(name) {
  loadGuest(name);
  assert.deepEqual(failures(/initial election/, 3), []);
  assert.equal(runUnderFaults(3, 20).broken, null);
}

/** Returns the verdict, the class and the cause of the test with this Go function. */
export function verdictOf(goName, year = 2026) {
  const { name } = labs.tests().find((one) => one.function === goName);
  const { verdict, finding } = labs.testGuest(name, 1, "lab.wasm", year);
  return finding ? `${verdict}, ${finding.class}: ${finding.cause}` : verdict;
}

/** Opens a run at its beginning. */
export const open = (script) => labs.Playground.fromScript(script, undefined, false);

export function seek(run, { at, step }) {
  while (!run.seek(at, step, 1000).done);
}
