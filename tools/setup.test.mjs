import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { BASICS, FILE_TOOLS, folderWith, which } from "./stand-ins.mjs";

const SETUP = join(import.meta.dirname, "setup.sh");

/** A Python whose pip unpacks a stand-in for Zig, and then fails if PIP_FAILS is set. Its clang needs its headers. */
const PYTHON = `[ "$3" = --version ] && exit
  echo pip "\${@: -1}" >>~/log
  package=\${@: -2:1}/ziglang
  mkdir -p "$package/lib/include" && : >"$package/LICENSE"
  echo '#!/bin/sh
    [ "$1" = ar ] || { [ "$1" = clang ] && [ -d "$3" ] && { read -r input; echo 22; }; }' >"$package/zig"
  chmod 755 "$package/zig"
  [ -z "$PIP_FAILS" ]`;

/**
 * Makes a machine of stand-ins, which install stand-ins. Its apt knows `packages`; if `isNew`, only after an update.
 * @param {import("node:test").TestContext} context
 */
function machine(context, options = {}) {
  const { user = 1000, manager = "apt-get", packages = "clang clang-19", isNew = false, programs = {} } = options;
  const {
    "apt-get": apt,
    brew,
    ...scripts
  } = {
    id: `echo ${user}`,
    sudo: `if [ "$1" = -n ]; then [ -z "$NEEDS_PASSWORD" ]; else PREFIX="sudo " "$@"; fi`,
    // As a compiler, it reads its input and prints its major version, which is 14 unless its name has one.
    installed: `[ "$1" = --version ] || read -r
      case $0 in *clang-*) echo "\${0##*-}" ;; */opt/*) echo 21 ;; *) echo 14 ;; esac`,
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
  const bin = folderWith(context, [...BASICS, ...FILE_TOOLS], {
    ...scripts,
    ...programs,
    [manager]: manager === "brew" ? brew : apt,
  });
  if (!isNew) writeFileSync(join(bin, "updated"), "");

  const cache = join(bin, "the cache");
  const env = { PATH: bin, HOME: bin, XDG_CACHE_HOME: cache, HOMEBREW_PREFIX: bin, SHELL: "/bin/sh" };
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
    /** Returns the names of the tools in the cache. */
    cached: () => readdirSync(join(cache, "splitbrain")),
    /** Returns the commands that the package managers have got. */
    commands: () => (existsSync(log) ? readFileSync(log, "utf8").trim().split("\n") : []),
  };
}

/** The terminal comes from util-linux's `script`. */
const AT_TERMINAL = { skip: process.platform !== "linux" };
/** On macOS, the set-up would find a real browser in /Applications. */
const WITHOUT_REAL_BROWSER = { skip: process.platform === "darwin" };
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

for (const [who, user] of [
  ["a user", 1000],
  ["root", 0],
]) {
  test(`${who} gets clang with pip, once, and no package of the system`, (context) => {
    const { run, commands, cached } = machine(context, { user, programs: { python3: PYTHON } });
    assert.equal(run().status, 0);
    assert.deepEqual([run().status, run().stderr], [0, ""]);
    assert.match(commands().join("\n"), /^pip ziglang==[\d.]+$/);
    assert.match(cached().join("\n"), /^zig-[\d.]+$/);
  });
}

test("an installed clang is preferred to a download", (context) => {
  const programs = { python3: PYTHON, clang: "read -r; echo 15", "llvm-ar": "true" };
  const { run, commands } = machine(context, { programs });
  assert.deepEqual([run().status, commands()], [0, []]);
});

test("if pip fails, nothing stays in the cache, and apt is next", (context) => {
  const { run, commands, cached } = machine(context, { user: 0, programs: { python3: PYTHON } });
  assert.equal(run("clang", { PIP_FAILS: "yes" }).status, 0);
  assert.deepEqual([cached(), commands().at(-1)], [[], `${INSTALL} clang-19 llvm-19`]);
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

for (const [name, packages, version] of [
  ["Ubuntu 22.04", "clang clang-14 clang-15", 15],
  ["Debian 12", "clang clang-14 clang-16 clang-19 clang-22", 22],
]) {
  test(`${name} gets its newest clang, also if apt has no list of packages yet`, (context) => {
    for (const isNew of [false, true]) {
      const { run, commands } = machine(context, { user: 0, packages, isNew });
      assert.equal(run().status, 0);
      const installs = commands().filter((command) => command.startsWith(INSTALL));
      assert.deepEqual(installs, [`${INSTALL} clang-${version} llvm-${version}`]);
    }
  });
}

test("a clang that is too old is not installed, and another source is named", (context) => {
  const { run, commands } = machine(context, { user: 0, packages: "clang clang-14" });
  const { status, stderr } = run();
  assert.deepEqual([status, commands()], [1, []]);
  assert.match(stderr, /apt\.llvm\.org/);
});

test("a compiler or an archiver that the user has named is tested too", (context) => {
  const { run, commands } = machine(context, { user: 0, programs: { old: "read -r; echo 14", broken: "exit 1" } });
  for (const [variable, name] of [
    ["CC_wasm32_unknown_unknown", "old"],
    ["AR_wasm32_unknown_unknown", "broken"],
  ]) {
    const { status, stderr } = run("clang", { [variable]: name });
    assert.deepEqual([status, commands()], [1, []]);
    assert.ok(stderr.includes(`${variable} names ${name}`), stderr);
  }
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

test(
  "Ubuntu's apt, which would install a snap, is asked only for the tools of the download",
  WITHOUT_REAL_BROWSER,
  (context) => {
    const note = `[ "$2" = chromium ] && echo "N: package 'chromium' is purely virtual" || echo "Package: $2"`;
    const { run, commands } = machine(context, { user: 0, programs: { "apt-cache": note } });
    assert.match(run("browser").stderr, /downloading Chrome for Testing/);
    const installs = commands().filter((command) => command.includes("install"));
    assert.deepEqual(installs, ["apt-get install -y -q curl", "apt-get install -y -q unzip"]);
  },
);

/** Returns a function that runs the set-up on a machine with these scripts, and without a package manager. */
function withPrograms(context, scripts) {
  const bin = folderWith(context, BASICS, scripts);
  return (parts, variables = {}) =>
    spawnSync(SETUP, parts, { env: { PATH: bin, HOME: bin, ...variables }, encoding: "utf8" });
}

const STUB = 'echo "this program must be installed first" >&2; exit 1';

test("Node is accepted in the versions that package.json names", (context) => {
  const { engines } = JSON.parse(readFileSync(join(import.meta.dirname, "../package.json"), "utf8"));
  assert.equal(engines.node, "^20.19 || ^22.13 || >=24");

  const run = withPrograms(context, { node: 'echo "v$VERSION"', npm: "true" });
  for (const VERSION of ["20.19.0", "20.20.2", "22.13.0", "24.0.0", "25.1.0"])
    assert.equal(run(["node"], { VERSION }).status, 0, VERSION);
  for (const VERSION of ["18.20.8", "20.18.3", "21.7.3", "22.11.0", "23.11.1"]) {
    const { status, stderr } = run(["node"], { VERSION });
    assert.equal(status, 1, VERSION);
    assert.match(stderr, new RegExp(`does not work with Node.js v${VERSION}.*Install Node 24`, "s"));
  }
});

test("a stub does not count as a tool", WITHOUT_REAL_BROWSER, (context) => {
  const stubs = ["cargo", "cc", "npm", "chromium-browser", "chromedriver"].map((name) => [name, STUB]);
  const run = withPrograms(context, { node: "echo v24.0.0", ...Object.fromEntries(stubs) });
  const { status, stderr } = run(["rust", "node", "browser"]);
  assert.equal(status, 1);
  for (const problem of [/Rust is missing/, /C compiler is/, /npm is missing/, /No Chromium/])
    assert.match(stderr, problem);
});
