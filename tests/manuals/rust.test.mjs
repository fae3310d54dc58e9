// The manuals' programs in Rust, as a user builds them: outside the workspace, from the packaged crate, with no flags.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { blocksLike, codeWith, ROOT } from "./blocks.mjs";

const programs = scratch();
const PROGRAMS = blocksLike("rust", /fn main/);
for (const [index, { code }] of PROGRAMS.entries()) writeFileSync(join(programs, `program-${index}.rs`), code);

/** Runs Cargo in the user's crate, asserts its exit code, and returns what it printed. */
function cargo(words, exitCode = 0) {
  const env = { ...process.env, PROGRAMS: programs };
  const script = join(ROOT, "tests/manuals/outside/cargo.sh");
  const { status, stdout, stderr } = spawnSync(script, words, { env, encoding: "utf8" });
  assert.equal(status, exitCode, stdout + stderr);
  return stdout;
}

const SOME_PASSED = /ok\. [1-9]\d* passed/;

for (const [index, { name }] of PROGRAMS.entries())
  test(`${name} compiles and runs`, () => void cargo(["run", "--bin", `program-${index}`]));

test("the examples on the crate's front page run", () => {
  assert.match(cargo(["test", "--package", "splitbrain", "--doc", "src/lib.rs"]), SOME_PASSED);
});

test("the example check-history names the wrong answer of the manual's history", () => {
  const history = join(scratch(), "history.edn");
  writeFileSync(history, codeWith("docs/addons/histories.md", ":invoke"));
  assert.match(cargo(["run", "--bin", "check-history", "--", history], 1), /nothing explains line 4/);
});

test("the crate has every fix, and replays the stored runs of all releases", () => {
  assert.match(cargo(["test", "--test", "engine"]), SOME_PASSED);
});
