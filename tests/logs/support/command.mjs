// Runs the command in a scratch folder that has the samples, the bugs and the cases.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { scratch } from "../../embedding/support/packed.mjs";
import { runCommand } from "../../support/command.mjs";
import { HERE } from "./logs.mjs";

export const folder = scratch();
for (const name of ["samples", "bugs", "cases"]) cpSync(join(HERE, name), folder, { recursive: true });

export const text = (name) => readFileSync(join(folder, name), "utf8");

export function write(name, content) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), content);
}

/** Runs the command, asserts its exit code, and returns what it printed. */
export function splitbrain(words, exitCode) {
  const { status, stdout, stderr } = runCommand(words.split(" "), { cwd: folder });
  assert.equal(status, exitCode, stdout + stderr);
  return stdout || stderr;
}
