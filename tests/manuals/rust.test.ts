// The crate as a user builds it: outside the workspace, and without the unstable flag. See "The crate" in README.md.

import { resolve } from "node:path";
import { expect, test } from "vitest";
import { packed } from "../embedding/support/packed.mjs";
import { keepsWorking, RELEASES, ROOT, run, some } from "./promise.js";
import { callsRustExample, runShellScript } from "./shell.js";

const BINARIES = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "outside/debug");

// This also builds the example `check-history`, which a shell script below calls.
test("without the unstable flag, the Rust programs of all releases compile and run, and their saved runs replay", () => {
  expect(run(["tests/stored/outside/cargo.sh", "test", "--test", "promises"])).toMatch(/ok\. [1-9]\d* passed/);
});

test("without the unstable flag, the examples on the crate's front page run", () => {
  const command = ["tests/stored/outside/cargo.sh", "test", "--package", "splitbrain", "--doc", "src/lib.rs"];
  expect(run(command)).toMatch(/ok\. [1-9]\d* passed/);
});

keepsWorking(
  "a shell script finds every command, flag and exit code, also those of the example check-history",
  (release) => runShellScript(release, packed().folder, BINARIES),
  some(RELEASES.filter(callsRustExample)),
);
