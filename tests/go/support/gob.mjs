// Compares the faster encoding/gob, with which the command builds, with Go's own.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { scratch } from "../../embedding/support/packed.mjs";
import { commandIn, repository } from "./class.mjs";
import { run } from "./own.mjs";

/**
 * Asserts that the command builds with the faster gob, and that this writes the same bytes, reads the same values and
 * gives the same errors.
 * @param {NodeJS.ProcessEnv} env has the Go to use on its PATH
 * @param {string[]} tests those in src/gobs whose outputs are compared
 */
export function assertFasterGob(env, tests) {
  const folder = scratch();
  repository(folder);
  const words = "test src/gobs --own --run FasterGob --seeds 1 --jobs 1 --save-program fast.wasm";
  const { status, stdout, stderr } = commandIn(folder, env)(words);
  assert.equal(status, 0, stdout + stderr);
  execFileSync("go", ["test", "-c", "-trimpath", "-vet=off", "-o", "../own.wasm", "./gobs"], {
    cwd: join(folder, "src"),
    env: { ...env, GOOS: "js", GOARCH: "wasm", GOTOOLCHAIN: "local", GOFLAGS: "" },
  });
  const [own, fast] = ["own", "fast"].map((program) =>
    tests.flatMap((name) => {
      const { outcome, output } = run(join(folder, program), name);
      assert.equal(outcome, "passed", output);
      return output.split("\n").filter((line) => !line.startsWith("--- PASS"));
    }),
  );
  assert.ok(own.some((line) => line.includes("type not registered for interface")));
  assert.deepEqual(fast, own);
}
