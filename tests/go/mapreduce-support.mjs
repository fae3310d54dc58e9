// Runs the tests of lab 1 on the versions of our MapReduce, in Node.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { build } from "./build.mjs";
import { bugs } from "./mapreduce-versions.mjs";
import "./support/short-runs.mjs";

const { outputFiles } = buildSync({
  stdin: {
    contents: `export * from "./mapreduce/tests.ts";
      export { Program } from "./runtime/program.ts";
      export { jobIn } from "@splitbrain/shared/saved-run.js";`,
    resolveDir: fileURLToPath(new URL("../../web/addons/go-host/src", import.meta.url)),
  },
  bundle: true,
  format: "esm",
  write: false,
});
const code = Buffer.from(`${outputFiles[0].text}\n//# sourceURL=go-mapreduce.js`).toString("base64");
export const { jobIn, MAPREDUCE_TESTS, Program, runMapReduceTest } = await import(
  `data:text/javascript;base64,${code}`
);

/** A program of an older form gets the conditions of 2025. */
export const YEAR = 2026;

/** Builds a version if it is stale, and reads it. */
export const read = (name) => Program.read(readFileSync(build(name)));

/** Throws unless the program passes these tests with the seeds from 1 to `seeds`. */
export function assertPasses(program, seeds, tests = MAPREDUCE_TESTS.map(({ name }) => name)) {
  for (const test of tests)
    for (let seed = 1; seed <= seeds; seed++) {
      const { verdict, why, warnings } = runMapReduceTest(program, test, seed, YEAR);
      assert.equal(verdict, "passed", `${test}, seed ${seed}: ${why}`);
      assert.deepEqual(warnings, []);
    }
}

/** In how many seeds each bug must be found. */
const SEEDS = 20;

/** Throws unless the first failure of a version with a bug has the right sentence. Returns that failure. */
export function assertFound(name, onFailure) {
  const { test } = bugs[name];
  const program = read(name);
  for (let seed = 1; seed <= SEEDS; seed++) {
    const result = runMapReduceTest(program, test, seed, YEAR, undefined, onFailure);
    if (result.verdict === "passed") continue;
    assertExplained(bugs[name], result);
    return { seed, ...result };
  }
  assert.fail(`${name} passes ${test} with ${SEEDS} seeds`);
}

/** Throws unless enough of the default seeds find a bug, and all give it the same cause. */
export function assertFoundOften(name) {
  const bug = bugs[name];
  const program = read(name);
  const results = Array.from({ length: 10 }, (_, i) => runMapReduceTest(program, bug.test, i + 1, YEAR));
  const failures = results.filter(({ verdict }) => verdict !== "passed");
  assert.ok(failures.length >= bug.ofTen, `only ${failures.length} seeds fail`);
  for (const failure of failures) assertExplained(bug, failure);
}

function assertExplained({ test, says, cause }, result) {
  assert.match(result.why, says);
  assert.deepEqual([result.class, result.cause], [test === "worst-moments" ? "missed" : "course", cause]);
}
