// The Makefile on other machines. Each test has a copy of it, and builds nothing of ours.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { BASICS, FILE_TOOLS, folderWith } from "./stand-ins.mjs";

const ROOT = join(import.meta.dirname, "..");
const MANIFESTS = [
  "web/package/package.json",
  "package.json",
  "package-lock.json",
  "www/package.json",
  "web/cli/package.json",
];
const BUILD_FILES = ["Makefile", "tests/tests.mk", "tests/proofs.mk", "tools", ".cargo", "rust-toolchain.toml"];

/** Returns a copy of the build's files, in which `make it` has this rule. */
function project(context, rule = "") {
  const folder = folderWith(context, []);
  const write = (path, text) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  for (const path of [...BUILD_FILES, ...MANIFESTS, "web/shared/package.json", "Cargo.toml", "Cargo.lock"])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true });
  appendFileSync(join(folder, "Makefile"), `\nit: ${rule}\n`);

  // With a socket as its input, bash would read the .bashrc of the user.
  const stdio = ["ignore", "pipe", "pipe"];
  const make = (words, env) => execFileSync("make", words, { cwd: folder, env, encoding: "utf8", stdio });
  return { folder, write, make };
}

test("the npm packages are installed again when Node changes, and only then", (context) => {
  const { folder, make } = project(context, "$(NODE)");
  const bin = folderWith(context, [], {
    node: 'echo "$NODE_VERSION"',
    npm: 'rm -rf node_modules && mkdir node_modules && echo "$NODE_VERSION" >>installs',
  });

  for (const NODE_VERSION of ["v22.13.0", "v22.13.0", "v20.20.0", "v22.13.0"])
    make(["it"], { PATH: `${bin}:${process.env.PATH}`, NODE_VERSION });
  assert.equal(readFileSync(join(folder, "installs"), "utf8"), "v22.13.0\nv20.20.0\nv22.13.0\n");
});

test("without Go and pip, the package is built without the example in Go, and make says so", (context) => {
  const { make } = project(context, "\n\t@echo $(EXAMPLE)");
  const machine = (scripts) => {
    const bin = folderWith(context, [...BASICS, "make", "find", "sort", "head"], { python3: "exit 1", ...scripts });
    return { PATH: bin, HOME: bin };
  };

  assert.match(make(["build", "BUILD_TOOLS=", "build=true"], machine({})), /example of a lab in Go is left out/);
  assert.equal(make(["it"], machine({})), "\n");
  assert.equal(make(["it"], machine({ go: "echo go1.22.10" })), "target/go/lost-vote.wasm\n");
});

/** On macOS, the set-up would find a real browser in /Applications. */
const WITHOUT_REAL_BROWSER = { skip: process.platform === "darwin" };

test(
  "without a browser, make test runs the other stages, names the rest, and fails",
  WITHOUT_REAL_BROWSER,
  (context) => {
    const rules = [
      "",
      "$(OUT)/first.ok $(OUT)/last.ok:",
      '\t@$(tool) "needs a browser" $(in_chrome) true',
      "$(OUT)/other.ok:",
      '\t@$(tool) "needs none" sh -c :',
    ];
    const { folder } = project(context, rules.join("\n"));
    const forStages = ["make", "find", "node", "sh", "env", "touch", "cat", "cc", "as", "ld"];
    const bin = folderWith(context, [...BASICS, ...FILE_TOOLS, ...forStages]);
    const words = ["test", "BUILD_TOOLS=", "MISSION_STAGES=first other last", "STAGES=first other last"];
    const options = { cwd: folder, env: { PATH: bin, HOME: bin }, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] };

    const { status, stdout } = spawnSync("make", words, options);
    assert.notEqual(status, 0);
    assert.match(stdout, /other +1 passed +0 failed/);
    assert.match(stdout, /not run: first, last\n +No Chromium or Chrome runs here.\n +Install /);
    assert.match(stdout, /1 passed, 0 failed; stages NOT RUN: 2;/);
  },
);

const HOST = execFileSync("rustc", ["--print", "host-tuple"], { encoding: "utf8" }).trim();

for (const [place, config, variables] of [
  ["a table of their target", `[target.${HOST}]\nrustflags = ["--cfg", "theirs"]`, {}],
  ["RUSTFLAGS", "", { RUSTFLAGS: "--cfg theirs" }],
]) {
  test(`a user's flags in ${place} reach native code, and stay away from WebAssembly`, (context) => {
    const printFlags = "cargo rustc --quiet --manifest-path empty/Cargo.toml $(OPTIONS) -- --print cfg";
    const { folder, write, make } = project(context, `\n\t@${printFlags}`);
    write("empty/Cargo.toml", '[package]\nname = "empty"\nedition = "2024"\n[workspace]');
    write("empty/src/lib.rs", "");
    write("home/config.toml", config);
    const { PATH, RUSTUP_HOME = join(homedir(), ".rustup") } = process.env;
    const env = { PATH, RUSTUP_HOME, CARGO_HOME: join(folder, "home"), ...variables };
    const flags = (...words) => make(["it", ...words], env).match(/^theirs$/gm);

    assert.deepEqual(flags(), ["theirs"]);
    assert.equal(flags("OPTIONS=--target=wasm32-unknown-unknown"), null);
  });
}

test("Cargo writes where our scripts read, whatever target folder the user has set", (context) => {
  const { folder, write, make } = project(
    context,
    "\n\t@cargo metadata --no-deps --format-version 1 --manifest-path empty/Cargo.toml",
  );
  write("empty/Cargo.toml", '[package]\nname = "empty"\nedition = "2024"\n[workspace]');
  write("empty/src/lib.rs", "");
  write("home/config.toml", '[build]\ntarget-dir = "/elsewhere"');
  const { PATH, RUSTUP_HOME = join(homedir(), ".rustup") } = process.env;
  const env = { PATH, RUSTUP_HOME, CARGO_HOME: join(folder, "home"), CARGO_BUILD_TARGET_DIR: "/another" };
  assert.equal(JSON.parse(make(["it"], env)).target_directory, join(realpathSync(folder), "target"));
});

test("the user's settings of Node and npm leave out no package, and reach no tool", (context) => {
  const rule = "$(NODE)\n\t@node_modules/.bin/tool";
  const { folder, write, make } = project(context, rule);
  write("package.json", JSON.stringify({ devDependencies: { tool: "file:tool" } }));
  write("tool/package.json", JSON.stringify({ name: "tool", version: "1.0.0", bin: "tool.sh" }));
  write("tool/tool.sh", '#!/bin/sh\necho "mode: $NODE_ENV"');
  rmSync(join(folder, "package-lock.json"));
  const plain = { PATH: process.env.PATH, HOME: folder, npm_config_offline: "true", npm_config_audit: "false" };
  execFileSync("npm", ["install", "--package-lock-only"], { cwd: folder, env: plain });

  write(".npmrc", "omit=dev\nbin-links=false\ninstall-links=true\npackage-lock=false");
  assert.match(make(["it"], { ...plain, NODE_ENV: "production" }), /^mode: $/m);
});

test("a user's CFLAGS stay away from WebAssembly", () => {
  const env = { ...process.env, CFLAGS: "-march=native" };
  const output = execFileSync("bash", ["-c", ". tools/wasm.sh; env"], { cwd: ROOT, env, encoding: "utf8" });
  assert.doesNotMatch(output, /-march=native/);
});

test("no script changes its folder while CDPATH is set", () => {
  const scripts = execFileSync("git", ["grep", "-l", '^cd "$(dirname'], { cwd: ROOT, encoding: "utf8" })
    .trim()
    .split("\n");
  assert.ok(scripts.includes("tools/go.sh"));
  assert.deepEqual(
    scripts.filter((path) => !/^unset CDPATH\ncd /m.test(readFileSync(join(ROOT, path), "utf8"))),
    [],
  );
});
