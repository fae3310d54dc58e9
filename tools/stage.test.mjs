import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";

const cwd = mkdtempSync(join(tmpdir(), "splitbrain-"));
after(() => rmSync(cwd, { recursive: true }));
// With this variable, a nested `node --test` would report to the outer one instead of printing.
const { NODE_TEST_CONTEXT: _, ...outer } = process.env;
const env = { ...outer, CARGO_TARGET_DIR: "target" };
mkdirSync(join(cwd, "target/make"), { recursive: true });
writeFileSync(join(cwd, "target/make/started"), "");

function stage(kind, ...command) {
  const words = [kind, "it", "a stage", ...command];
  const { status, stdout } = spawnSync(join(import.meta.dirname, "stage.sh"), words, { cwd, env, encoding: "utf8" });
  const result = readFileSync(join(cwd, "target/make/it.result"), "utf8");
  const [, passed, failed, , cpu] = result.split(" ").map(Number);
  assert.equal(existsSync(join(cwd, "target/make/it.ok")), status === 0, "only a stage that passed is marked");
  return { verdict: { ok: status === 0, passed, failed }, cpu, stdout };
}

const verdictOf = (...words) => stage(...words).verdict;

function summary(...words) {
  const program = join(import.meta.dirname, "summary.mjs");
  return spawnSync(process.execPath, [program, ...words], { cwd, env, encoding: "utf8" });
}

const nodeTests = (...files) => verdictOf("tests", process.execPath, "--test", "--test-reporter=spec", ...files);

test("a tool's exit code is its result", () => {
  assert.deepEqual(verdictOf("tool", "true"), { ok: true, passed: 1, failed: 0 });
  assert.deepEqual(verdictOf("tool", "false"), { ok: false, passed: 0, failed: 1 });
});

test("the tests of each runner are counted", () => {
  for (const output of [
    "test result: ok. 2 passed; 0 failed; 0 ignored\ntest result: ok. 0 passed; 0 failed; 0 ignored",
    "      Tests  \x1b[32m2 passed\x1b[39m | 1 skipped (3)",
    "--- PASS: TestA (0.00s)\n--- PASS: TestB (0.00s)",
  ])
    assert.deepEqual(verdictOf("tests", "echo", output), { ok: true, passed: 2, failed: 0 }, output);
});

test("a runner that succeeds without running a test fails", () => {
  for (const output of ["", "test result: ok. 0 passed; 0 failed; 9 filtered out", "      Tests  3 skipped (3)"])
    assert.deepEqual(verdictOf("tests", "echo", output), { ok: false, passed: 0, failed: 1 }, output);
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
    const { stdout } = summary("it");
    assert.match(stdout, /a key.*\n.*no leader\n\n0 passed, 1 failed;/, failure);
    assert.doesNotMatch(stdout, /another test/);
  }
});

test("a build prints one line, and its output only if it fails", () => {
  assert.equal(stage("build", "echo", "a warning").stdout, "▸ it: a stage\n");
  const failed = stage("build", "sh", "-c", "printf '  Building [=>  ] 1/2: core\\rerror: no\\n'; exit 1");
  assert.equal(failed.stdout, "▸ it: a stage\nerror: no\n✖ it failed\n");
});

test("the CPU time of a process counts although nothing waits for it", { skip: process.platform !== "linux" }, () => {
  // The orphan works until it has used half a second, so the result does not depend on the machine's load.
  const work = "while (process.cpuUsage().user < 500_000);";
  const script = 'orphan=$("$0" -e "$1" >/dev/null & echo $!); while kill -0 $orphan; do sleep 0.2; done';
  assert.ok(stage("tool", "sh", "-c", script, process.execPath, work).cpu >= 0.5);
});

test("the summary has a stage's visits and commands", () => {
  const counter = JSON.stringify(new URL("../tests/support/count.mjs", import.meta.url).href);
  const program = `import { count } from ${counter}; count("visit"); count("visit"); count("command");`;
  stage("tool", process.execPath, "--input-type=module", "-e", program);
  assert.match(summary("it").stdout, /of CPU; browser visits: 2; starts of the command: 1\n/);
});

test("the compilations of the core in this run are counted in every target folder", () => {
  const compiled = (folder, file) => {
    mkdirSync(join(cwd, "target", folder, "deps"), { recursive: true });
    const path = join(cwd, "target", folder, "deps", file);
    writeFileSync(path, "");
    return path;
  };
  stage("tool", "true");
  compiled("debug", "splitbrain-0123456789abcdef.d");
  compiled("first/wasm32-unknown-unknown/wasm", "splitbrain-0123456789abcdef.d");
  compiled("debug", "splitbrain_web-0123456789abcdef.d");
  utimesSync(compiled("release", "splitbrain-0123456789abcdef.d"), 0, 0);

  assert.equal(summary("--compilations", "2", "it").status, 0);
  assert.match(summary("--compilations", "1", "it").stdout, /compiled 2 times, and the limit is 1/);
});

test("a stage that could not run fails the run", () => {
  const { status, stdout } = summary("unbuilt");
  assert.equal(status, 1);
  assert.match(stdout, /unbuilt +NOT RUN/);
});

test("a stage leaves no temporary files, even if its command was killed", () => {
  const { stdout } = stage("tool", "sh", "-c", 'mkdir "$TMPDIR/left" && echo "in $TMPDIR/left" && kill -9 $$');
  const [, folder] = /^in (.*)$/m.exec(stdout);
  assert.equal(existsSync(folder), false);
});
