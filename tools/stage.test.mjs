import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";

const cwd = mkdtempSync(join(tmpdir(), "splitbrain-"));
after(() => rmSync(cwd, { recursive: true }));
// With this variable, a nested `node --test` would report to the outer one instead of printing.
const { NODE_TEST_CONTEXT: _, ...env } = process.env;

function stage(kind, ...command) {
  const { status } = spawnSync(join(import.meta.dirname, "stage.sh"), [kind, "it", "a stage", ...command], {
    cwd,
    env,
  });
  const [passed, failed] = readFileSync(join(cwd, "target/make/it.result"), "utf8").split(" ").map(Number);
  assert.equal(existsSync(join(cwd, "target/make/it.ok")), status === 0, "only a stage that passed is marked");
  return { ok: status === 0, passed, failed };
}

const nodeTests = (...files) => stage("tests", process.execPath, "--test", "--test-reporter=spec", ...files);

test("a tool's exit code is its result", () => {
  assert.deepEqual(stage("tool", "true"), { ok: true, passed: 1, failed: 0 });
  assert.deepEqual(stage("tool", "false"), { ok: false, passed: 0, failed: 1 });
});

test("the tests of each runner are counted", () => {
  for (const output of [
    "test result: ok. 2 passed; 0 failed; 0 ignored\ntest result: ok. 0 passed; 0 failed; 0 ignored",
    "      Tests  \x1b[32m2 passed\x1b[39m | 1 skipped (3)",
    "--- PASS: TestA (0.00s)\n--- PASS: TestB (0.00s)",
  ])
    assert.deepEqual(stage("tests", "echo", output), { ok: true, passed: 2, failed: 0 }, output);
});

test("a runner that succeeds without running a test fails", () => {
  for (const output of ["", "test result: ok. 0 passed; 0 failed; 9 filtered out", "      Tests  3 skipped (3)"])
    assert.deepEqual(stage("tests", "echo", output), { ok: false, passed: 0, failed: 1 }, output);
});

test("node:test fails if a file has no test, or a pattern matches no file", () => {
  writeFileSync(join(cwd, "one.test.mjs"), 'import { test } from "node:test"; test("one", () => {});');
  writeFileSync(join(cwd, "none.test.mjs"), "");
  assert.deepEqual(nodeTests("one.test.mjs"), { ok: true, passed: 1, failed: 0 });
  assert.deepEqual(nodeTests("one.test.mjs", "none.test.mjs"), { ok: false, passed: 1, failed: 1 });
  assert.equal(nodeTests("missing/*.test.mjs").ok, false);
});

test("the summary names the tests that failed, with their errors", () => {
  for (const failure of [
    "\x1b[31m FAIL \x1b[39m keys.test.ts > a key\nError: no leader",
    "✖ a key (3ms)\n  Error: no leader",
    "---- a key stdout ----\n\nno leader",
    "--- FAIL: a key (0.00s)\n    no leader",
  ]) {
    stage("tests", "sh", "-c", 'printf "another test passed\\n%s\\n" "$0"; exit 1', failure);
    const { stdout } = spawnSync(join(import.meta.dirname, "summary.sh"), ["it"], { cwd, encoding: "utf8" });
    assert.match(stdout, /a key.*\n.*no leader\n\n0 passed, 1 failed\n$/, failure);
    assert.doesNotMatch(stdout, /another test/);
  }
});
