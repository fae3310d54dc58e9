import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

const SETUP = join(import.meta.dirname, "setup.sh");
const BASICS = ["bash", "dirname", "sed", "seq"];

/** @param {string} name */
const which = (name) => execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim();

/**
 * Returns a folder with only these programs of the real machine. It serves as the whole PATH, and as the home.
 * @param {import("node:test").TestContext} context
 * @param {string[]} programs
 */
function folderWith(context, programs) {
  const bin = mkdtempSync(join(tmpdir(), "splitbrain-"));
  context.after(() => rmSync(bin, { recursive: true }));
  for (const name of programs) symlinkSync(which(name), join(bin, name));
  return bin;
}

/**
 * Makes a machine of stand-ins, which install stand-ins. Its apt knows `packages`; if `isNew`, only after an update.
 * @param {import("node:test").TestContext} context
 */
function machine(context, { user = 1000, manager = "apt-get", packages = "clang clang-19", isNew = false } = {}) {
  const bin = folderWith(context, [...BASICS, "ln", "mkdir"]);
  const scripts = {
    id: `echo ${user}`,
    sudo: `if [ "$1" = -n ]; then [ -z "$NEEDS_PASSWORD" ]; else PREFIX="sudo " "$@"; fi`,
    // As a compiler, it reads its input and prints its major version.
    installed: "read -r; echo 19",
    "apt-cache": `[ -e ~/updated ] && [[ " ${packages} " == *" $2 "* ]] && echo "Package: $2"`,
    "apt-get": `echo "$PREFIX"apt-get "$@" >>~/log
      [ "$1" = update ] && : >~/updated && exit
      for name in "\${@:2}"; do
        case $name in
          -*) ;;
          llvm*) ln -s installed ~/"\${name/llvm/llvm-ar}" ;;
          chromium-driver) ln -s installed ~/chromedriver ;;
          *) apt-cache show "$name" && ln -s installed ~/"$name" || exit 100 ;;
        esac
      done`,
    brew: `echo brew "$@" >>~/log
      mkdir -p ~/opt/llvm/bin
      for name in clang llvm-ar; do ln -s ~/installed ~/opt/llvm/bin/$name; done`,
  };
  for (const [name, script] of Object.entries(scripts)) {
    const isOtherManager = ["apt-get", "brew"].includes(name) && name !== manager;
    if (!isOtherManager) writeFileSync(join(bin, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });
  }
  if (!isNew) writeFileSync(join(bin, "updated"), "");

  const env = { PATH: bin, HOME: bin, HOMEBREW_PREFIX: bin, SHELL: "/bin/sh" };
  const log = join(bin, "log");
  return {
    /** Runs the set-up without a terminal. */
    run: (part = "clang", variables = {}) =>
      spawnSync(SETUP, [part], { env: { ...env, ...variables }, encoding: "utf8" }),
    /** Runs the set-up at a terminal, at which the user types `input`. */
    type(input = "", part = "clang") {
      const options = { env: { ...env, SETUP }, input, encoding: /** @type {const} */ ("utf8") };
      return spawnSync(which("script"), ["-qec", `"$SETUP" ${part}`, "/dev/null"], options);
    },
    /** Returns the commands that the package manager has got. */
    commands: () => (existsSync(log) ? readFileSync(log, "utf8").trim().split("\n") : []),
  };
}

/** The terminal comes from util-linux's `script`. */
const AT_TERMINAL = { skip: process.platform !== "linux" };
const INSTALL = "apt-get install -y -q --no-install-recommends";
const WITH_SUDO = ["sudo apt-get update -q", `sudo ${INSTALL} clang-19 llvm-19`];

test("all missing tools are named at once, before anything is compiled", (context) => {
  const bin = folderWith(context, BASICS);
  const parts = ["wasm-pack", "rust", "wasm-target", "node", "go", "browser"];
  const env = { PATH: bin, HOME: bin };
  const { status, stderr } = spawnSync(SETUP, parts, { env, encoding: "utf8" });
  assert.equal(status, 1);
  for (const tool of [/Rust is missing/, /C compiler is missing/, /Node.js with npm is missing/, /Go .* is missing/])
    assert.match(stderr, tool);
  assert.doesNotMatch(stderr, /building|not found/);
  assert.deepEqual(readdirSync(bin).sort(), BASICS);
});

test("at a terminal the command with sudo is shown, and runs only after a yes", AT_TERMINAL, (context) => {
  const { type, commands } = machine(context);
  for (const answer of ["n\n", "\n"]) {
    const { status, stdout } = type(answer);
    assert.equal(status, 1);
    assert.ok(stdout.includes(WITH_SUDO.join(" && ")), stdout);
    assert.match(stdout, /Run it\? \[y\/N\].*clang that knows WebAssembly is missing/s);
    assert.deepEqual(commands(), []);
  }

  assert.equal(type("y\n").status, 0);
  assert.deepEqual(commands(), WITH_SUDO);
  assert.equal(type().stdout, "", "nothing is missing now");
});

test("without a terminal the command is only shown, even if sudo needs no password", (context) => {
  const { run, commands } = machine(context);
  const { status, stderr } = run();
  assert.equal(status, 1);
  assert.ok(stderr.includes(WITH_SUDO.join(" && ")), stderr);
  assert.deepEqual(commands(), []);
});

test("root is not asked, and needs no sudo", (context) => {
  const { run, commands } = machine(context, { user: 0 });
  assert.equal(run().status, 0);
  assert.deepEqual(commands(), ["apt-get update -q", `${INSTALL} clang-19 llvm-19`]);
});

test("in CI sudo runs unasked, unless it needs a password", (context) => {
  const { run, commands } = machine(context);
  assert.match(run("clang", { CI: "true", NEEDS_PASSWORD: "yes" }).stderr, /sudo needs a password/);
  assert.deepEqual(commands(), []);

  assert.equal(run("clang", { CI: "true" }).status, 0);
  assert.deepEqual(commands(), WITH_SUDO);
});

test("a distribution without the preferred clang gets its own", (context) => {
  const { run, commands } = machine(context, { user: 0, packages: "clang" });
  assert.equal(run().status, 0);
  assert.deepEqual(commands(), ["apt-get update -q", `${INSTALL} clang llvm`]);
});

test("it also gets its own clang if apt has no list of packages yet", (context) => {
  const { run, commands } = machine(context, { user: 0, packages: "clang", isNew: true });
  assert.equal(run().status, 0);
  assert.equal(commands().at(-1), `${INSTALL} clang llvm`);
});

test("Homebrew's clang is offered in the same way", AT_TERMINAL, (context) => {
  const { type, commands } = machine(context, { manager: "brew" });
  assert.match(type("n\n").stdout, /brew install llvm\s+Run it\?/);
  assert.deepEqual(commands(), []);

  assert.equal(type("y\n").status, 0);
  assert.deepEqual(commands(), ["brew install llvm"]);
});

test("the optional browser is offered once, and the set-up passes without it", AT_TERMINAL, (context) => {
  const { type } = machine(context, { packages: "chromium chromium-headless-shell" });
  const first = type("y\nn\n", "browser");
  assert.equal(first.status, 0);
  assert.match(first.stdout, /chromium-headless-shell\s+Run it\?/);
  assert.equal(type("", "browser").stdout, "");
});
