// How `splitbrain test` builds a folder: what it leaves out, and whose fault it is if the folder does not build. The
// labs are tiny, because each build takes a second.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { COMMAND } from "../support/command.mjs";
import { commandIn, env, go, repository } from "./support/class.mjs";

const GO_MOD = "module 6.5840\n\ngo 1.15\n";
const ABSENT = "example.com/absent";
const REQUIRES_ABSENT = `${GO_MOD}\nrequire ${ABSENT} v1.2.3\n`;

/** Writes files below `folder`, by their paths, and returns that folder. */
function withFiles(files, folder = scratch()) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  }
  return folder;
}

const testOf = (name, testName, body = "") =>
  `package ${name}\n\nimport "testing"\n\nfunc ${testName}(t *testing.T) { ${body} }\n`;
const importing = (name, path) => `package ${name}\n\nimport _ "${path}"\n`;
const FLOCK = 'package raft\n\nimport "syscall"\n\nfunc lock() { syscall.Flock(1, 2) }\n';
const raftWith = (code, goMod = GO_MOD) => commandIn(withFiles({ "src/go.mod": goMod, "src/raft/raft.go": code }));

test("code that builds only for Linux is not tested, with the line", () => {
  const command = raftWith(FLOCK);
  const { status, stdout } = command("test src/raft");
  assert.equal(status, 2);
  assert.match(
    stdout,
    /^LIMIT .* builds for Linux.*\n +\.\/raft\.go:5:\d+: undefined: syscall\.Flock\n +The simulator has reached a limit/,
  );
  const { notTested, tests } = JSON.parse(command("test src/raft --json").stdout);
  assert.deepEqual([notTested.class, notTested.cause, tests], ["limit", "not for WebAssembly", []]);
});

test("code with cgo is not tested", () => {
  const { stdout } = raftWith('package raft\n\nimport "C"\n')("test src/raft");
  assert.match(stdout, /^LIMIT .* uses cgo.*\n +raft\.go: import "C"/);
});

test("code that builds for neither has the errors that Linux has", () => {
  const { status, stdout, stderr } = raftWith(`${FLOCK}var x = typo\n`)("test src/raft");
  assert.deepEqual([status, stdout, stderr], [2, "", "./raft.go:6:9: undefined: typo\n"]);
});

test("a module that the lab needs comes with the command that fetches it", () => {
  const goMod = `${REQUIRES_ABSENT}require example.com/unused v1.0.0\n`;
  const { status, stderr } = raftWith(importing("raft", `${ABSENT}/part`), goMod)("test src/raft");
  assert.equal(status, 2);
  assert.match(stderr, /in the folder src:\n {2}go mod download example\.com\/absent@v1\.2\.3\n$/);
});

/**
 * Asserts that neither `test` nor `grade` blames the student ann of the class in `folder`, and that both give this
 * reason.
 */
function assertNoVerdict(folder, reason, environment) {
  const command = commandIn(folder, environment);
  const tested = command("test class/ann/src/raft");
  assert.deepEqual([tested.status, tested.stdout], [2, ""]);
  assert.match(tested.stderr, reason);
  const { status, stdout } = command("grade class --lab raft --out grades --json");
  assert.deepEqual([status, JSON.parse(stdout).submissions[0].points], [1, null]);
  const feedback = readFileSync(join(folder, "grades/students/ann/feedback.txt"), "utf8");
  assert.match(feedback, reason);
  assert.doesNotMatch(feedback, /would fail too/);
}

test("an error in a file outside the repository is not the student's", () => {
  const folder = withFiles({
    "library/go.mod": `module ${ABSENT}\n`,
    "library/library.go": "package absent\n\nvar x = typo\n",
    "class/ann/src/go.mod": `${REQUIRES_ABSENT}replace ${ABSENT} => ../../../library\n`,
    "class/ann/src/raft/raft.go": importing("raft", ABSENT),
  });
  assertNoVerdict(folder, /not tested, because a file outside the lab does not compile\.\n.*library\.go:3/);
});

test("a Go without its library is not the student's fault, although it reports the student's import", () => {
  const folder = withFiles({
    "go/src/README": "",
    "class/ann/src/go.mod": GO_MOD,
    "class/ann/src/raft/raft.go": importing("raft", "sync"),
  });
  const root = execFileSync(go, ["env", "GOROOT"], { encoding: "utf8" }).trim();
  symlinkSync(join(root, "pkg"), join(folder, "go/pkg"));
  assertNoVerdict(folder, /this Go cannot build its own library\. Install Go/, { ...env, GOROOT: join(folder, "go") });
});

test("an error in the file that we add is not the student's", () => {
  const folder = withFiles({ "class/ann/src/go.mod": GO_MOD, "class/ann/src/raft/raft.go": "package raft\n" });
  assertNoVerdict(folder, /compiles, but not together with the file that Splitbrain adds/);
});

test("a service takes its part 3B, and neither a test file nor a module that our tests do not need blocks it", () => {
  const folder = scratch();
  repository(folder);
  withFiles({ "src/go.mod": REQUIRES_ABSENT, "src/kvraft/mine_test.go": importing("kvraft", ABSENT) }, folder);
  const { status, stdout, stderr } = commandIn(folder)("test src/kvraft --suite 3B --run SnapshotRPC --seeds 1");
  assert.equal(status, 0, stderr);
  assert.match(
    stdout,
    /^NOTE +The lab is built without example\.com\/absent, .*\nNOTE .*--json.*\nNOTE +--suite .* 2023 .*\nok .*\(3B\)/,
  );
});

const LOCK = {
  "src/go.mod": REQUIRES_ABSENT,
  "src/kvsrv1/lock/lock.go": "package lock\n",
  "src/kvsrv1/lock/lock_test.go": testOf("lock", "TestCourse"),
};

test("beside the course's tests, an added test file is left out if it does not build, and that is said", () => {
  const folder = withFiles({
    ...LOCK,
    "src/kvsrv1/lock/broken_test.go": testOf("lock", "TestBroken", "typo()"),
    "src/kvsrv1/lock/library_test.go": importing("lock", ABSENT),
    "src/kvsrv1/lock/sound_test.go": testOf("lock", "TestSound"),
  });
  const { status, stdout, stderr } = commandIn(folder)("test src/kvsrv1/lock --seeds 1 --json");
  assert.equal(status, 0, stderr);
  const { tests, notes } = JSON.parse(stdout);
  assert.deepEqual(
    tests.map(({ name }) => name),
    ["TestCourse", "TestSound"],
  );
  assert.match(notes.join("\n"), /library_test\.go are left out.*\n.*broken_test\.go are left out.*undefined: typo/);
  assert.match(stderr, /^NOTE .*broken_test\.go/m);
});

test("the course's test file is never left out", () => {
  const folder = withFiles({
    ...LOCK,
    "src/kvsrv1/lock/lock_test.go": testOf("lock", "TestCourse", "Acquire()"),
    "src/kvsrv1/lock/sound_test.go": testOf("lock", "TestSound"),
  });
  const { status, stderr } = commandIn(folder)("test src/kvsrv1/lock");
  assert.equal(status, 2);
  assert.match(stderr, /^\.\/lock_test\.go:5:\d+: undefined: Acquire\n$/);
});

for (const flag of ["--json", "--watch"])
  test(`an interruption of the build with ${flag} is told`, { skip: process.platform === "win32" }, async () => {
    // This Go interrupts the command in the middle of the build.
    const script =
      '#!/bin/sh\n[ "$1" = version ] && echo go1.27\n[ "$1" = test ] && kill $PPID && exec sleep 600\nexit 0\n';
    const cwd = withFiles({ ...LOCK, "bin/go": script });
    const PATH = join(cwd, "bin") + delimiter + env.PATH;
    const running = spawn(process.execPath, [COMMAND, "test", "src/kvsrv1/lock", flag], { cwd, env: { ...env, PATH } });
    const closed = once(running, "close");
    const output = (await running.stdout.toArray()).join("");
    assert.deepEqual(await closed, [143, null]);
    if (flag === "--watch") assert.match(output, /Interrupted before the first test\.\n$/);
    else
      assert.deepEqual(JSON.parse(output), {
        program: "src/kvsrv1/lock",
        seeds: { from: 1, to: 10 },
        tests: [],
        interrupted: true,
      });
  });
