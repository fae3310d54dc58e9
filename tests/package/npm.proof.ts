// The manual's commands with each supported npm. NPMS lists their programs. Here a copy of the tarball stands for the
// build, which installed.test.ts runs once, with the newest npm.

import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { scratch } from "../embedding/support/packed.mjs";
import { FROM_GIT, FROM_TARBALL, TARBALL } from "./manual.js";

const ROOT = join(import.meta.dirname, "../..");
const NPMS = process.env.NPMS?.split(" ") ?? [];

const standIns = scratch();
writeFileSync(join(standIns, "make"), '#!/bin/sh\nmkdir -p target && cp "$TARBALL" target/\n', { mode: 0o755 });

test("the other tests of this proof find the newest npm on the PATH", () => {
  const version = spawnSync("npm", ["--version"], { encoding: "utf8" }).stdout.trim();
  expect(NPMS.at(-1)).toContain(`/${version}/`);
});

describe.each(NPMS)("%s", (path) => {
  const npm = resolve(ROOT, path);
  const env = { ...process.env, TARBALL, PATH: [standIns, dirname(npm), process.env.PATH].join(delimiter) };

  test.each([
    ["a tarball", FROM_TARBALL],
    ["git", FROM_GIT],
  ])("installs a package that runs, from %s", (_source, command) => {
    const cwd = scratch();
    const run = (...words: string[]) => spawnSync(npm, words, { cwd, env, encoding: "utf8" });
    writeFileSync(join(cwd, "package.json"), "{}");
    const { status, stderr } = run(...command);
    expect(status, stderr).toBe(0);

    writeFileSync(join(cwd, "story.txt"), "title An election\nuntil a leader\n");
    expect(run("exec", "--offline", "--", "splitbrain", "story", "story.txt").stdout).toContain("The story holds.");
  });
});
