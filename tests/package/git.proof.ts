// The last commit of the repository as a dependency: of a crate, and of an npm project on a machine without Rust.

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { scratch } from "../embedding/support/packed.mjs";
import { FROM_GIT } from "./manual.js";

const ROOT = join(import.meta.dirname, "../..");
const ADDRESS = pathToFileURL(ROOT).href;

test("the crate is a git dependency, as its README says", () => {
  const cwd = scratch();
  const cargo = (...words: string[]) =>
    expect(spawnSync("cargo", words, { cwd, encoding: "utf8" })).toMatchObject({ status: 0 });
  cargo("init", "--name", "mine", "--vcs", "none");
  cargo("add", "splitbrain", "--git", ADDRESS);

  const readme = readFileSync(join(ROOT, "core/README.md"), "utf8");
  const examples = Array.from(readme.matchAll(/^```rust\n(.*?)^```/gms), ([, code = ""]) => code);
  expect(examples).toHaveLength(2);
  const main = join(cwd, "src/main.rs");
  for (const example of examples) {
    writeFileSync(main, example);
    cargo("run");
    cargo("fmt");
    expect(readFileSync(main, "utf8").trimEnd().split("\n").length).toBeLessThanOrEqual(25);
  }
});

test("without Rust, installing from git fails and says what to do", () => {
  const cwd = scratch();
  writeFileSync(join(cwd, "package.json"), "{}");
  const PATH = process.env.PATH?.split(":")
    .filter((folder) => !existsSync(join(folder, "cargo")))
    .join(":");
  const { status, stderr } = spawnSync("npm", FROM_GIT, {
    cwd,
    encoding: "utf8",
    env: { ...process.env, PATH },
  });
  expect(status).not.toBe(0);
  expect(stderr).toContain("Rust is missing. Install it with rustup");
  expect(existsSync(join(cwd, "node_modules/splitbrain"))).toBe(false);
});
