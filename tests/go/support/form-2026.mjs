// Runs `splitbrain test` on our lock and our sharded service in the form of 2026.

import assert from "node:assert/strict";
import { dirname } from "node:path";
import { scratch } from "../../embedding/support/packed.mjs";
import { assemble, bugs } from "../form-2026.mjs";
import { commandIn } from "./class.mjs";

/**
 * Tests a folder of a version. Returns the results of the tests, and a function that runs the command in the same
 * place.
 */
function tested(version, folder, flags) {
  const command = commandIn(dirname(assemble(version, scratch())));
  const { stdout, stderr } = command(`test src/${folder} --json --jobs 1 ${flags}`);
  assert.notEqual(stdout, "", stderr);
  return { tests: JSON.parse(stdout).tests, command };
}

/** Checks that the tests in a folder of the correct version pass on every seed, and that none is skipped. */
export function assertPasses(folder, seeds, run = ".") {
  const { tests } = tested("correct", folder, `--seeds ${seeds} --run ${run}`);
  assert.notDeepEqual(tests, []);
  for (const test of tests)
    assert.deepEqual([test.runs, test.skipped, test.failures], [seeds, 0, []], JSON.stringify(test));
}

/** Checks that a bug is found on the first seeds, and is explained. Returns the failure, and the command. */
export function assertFound(name, seeds) {
  const { folder, test, cause, says } = bugs[name];
  const { tests, command } = tested(name, folder, `--seeds ${seeds} --run ${test}`);
  const failure = tests[0].failures.find((one) => one.cause === cause);
  assert.match(failure?.why ?? JSON.stringify(tests), says);
  return { failure, command };
}
