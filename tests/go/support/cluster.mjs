// Runs a Go program as the servers of a cluster, in Node.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import init, * as labs from "splitbrain/extras";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** A folder with what runs Go programs, as one JavaScript file, `go.js`. */
export const folder = mkdtempSync(join(tmpdir(), "go-"));
await build({
  entryPoints: [join(root, "web/go-host/src/runtime/program.ts")],
  bundle: true,
  format: "esm",
  outfile: join(folder, "go.js"),
});
const { Program } = await import(pathToFileURL(join(folder, "go.js")));
await init();

export const programs = join(root, "target/go");

/** Seats a program of target/go. The runs from then on are its. Returns the program. */
export function seat(name) {
  const program = Program.read(readFileSync(join(programs, `${name}.wasm`)));
  labs.setGuestProgram(name, program);
  return program;
}

/** A run under the faults of a seed. */
export const trial = (seed, seconds) => labs.trial(seed, "raft.wasm", seconds);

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

/** Builds a program of programs.mjs if it is stale, and seats it. */
function buildAndSeat(name) {
  execFileSync(process.execPath, [join(root, "tests/go/build.mjs"), name]);
  seat(name);
}

/** Asserts that a program fails none of the tests that `tests` returns once it is seated. A correct Raft may be unlucky. */
export function assertPasses(name, tests, seeds) {
  buildAndSeat(name);
  assert.notEqual(tests().length, 0);
  for (const test of tests())
    for (const seed of seeds) {
      const { verdict } = labs.run(test.name, seed, [], [], "raft.wasm").report;
      assert.notEqual(verdict.kind, "failed", `${test.name}, seed ${seed}: ${verdict.failure?.why}`);
    }
}

/** Asserts that nothing breaks in a program under the faults of these seeds. */
export function assertSurvives(name, seeds) {
  buildAndSeat(name);
  for (const seed of seeds) assert.equal(trial(seed, 20).broken?.why, undefined, `seed ${seed}`);
}

/**
 * Asserts that the faults of the first `seeds` seeds find a planted bug with a sentence that matches `says`, and that names the line of
 * the edited file which contains `line`. Returns the saved run.
 */
export function assertFound(name, { says, file, line }, seeds) {
  buildAndSeat(name);
  for (const seed of range(1, seeds)) {
    const { broken, script } = trial(seed, 20);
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

/** Opens a run at its beginning. */
export const open = (script) => labs.Playground.fromScript(script, undefined, false);

export function seek(run, { at, step }) {
  while (!run.seek(at, step, 1000).done);
}
