// The command `splitbrain` with built programs: our example Raft, and broken ones. It needs the programs of build.mjs.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setGuestProgram } from "splitbrain/extras";
import { scratch } from "../embedding/support/packed.mjs";
import { COMMAND, runCommand } from "../support/command.mjs";
import { ours } from "./support/class.mjs";
import { open, Program, seek } from "./support/cluster.mjs";

const folder = scratch();
const program = (name) => ours(`target/go/${name}.wasm`);

const splitbrain = (...words) => runCommand(words, { cwd: folder, env: { ...process.env, CI: "1" } });

test("a correct Raft passes", () => {
  const { status, stdout, stderr } = splitbrain("test", program("raft"), "--suite", "3A", "--seeds", "2");
  assert.equal(status, 0, stdout);
  assert.match(stdout, /^ok +Test \(3A\): initial election +\(3\.\d s, \d+ requests/m);
  assert.equal(stdout.match(/^ok /gm).length, 3);
  assert.match(stdout, /\n6 runs, 0 failed\. All 3 tests passed\./);
  assert.match(stderr, /^(\d of 6 runs.*\n)*$/);
});

test("a broken Raft fails, and its run opens at the failure", () => {
  const words = ["--suite", "2C", "--run", "more persistence|faults", "--seeds", "3-5", "--json", "--out", "found"];
  const { status, stdout } = splitbrain("test", program("any-leader"), ...words);
  assert.equal(status, 1);
  const { hash, tests, classes } = JSON.parse(stdout);
  assert.deepEqual(
    tests.map(({ name }) => name),
    ["Test (3C): more persistence", "Faults at the worst moments"],
  );
  assert.ok(tests[1].failures.every((failure) => failure.class === "missed" && failure.cause !== ""));
  assert.equal(classes.course + classes.missed, tests.flatMap(({ failures }) => failures).length);

  setGuestProgram(hash, Program.read(readFileSync(program("any-leader"))));
  for (const { failures } of tests) {
    assert.ok(failures.length > 0);
    const text = readFileSync(join(folder, failures[0].file), "utf8");
    const { saved, fingerprint } = JSON.parse(text);
    const run = open(text);
    seek(run, saved);
    assert.equal(run.fingerprint(), fingerprint);
    assert.ok(run.checks().some(({ holds }) => !holds));
  }
});

test("the trace of a panic stands beside the failure, and a Raft without snapshots is told so", () => {
  const traced = splitbrain("test", program("panic"), "--run", "BasicAgree2B", "--seeds", "1", "--out", "traced");
  assert.equal(traced.status, 1);
  // The output has the old name that the flag used, and the file has the latest name.
  assert.match(traced.stdout, /^NEXT +Fix “Test \(2B\): basic agreement”/m);
  assert.match(
    readFileSync(join(folder, "traced/3B-basic-agreement-1.log"), "utf8"),
    /^S\d, step \d+, .* s: panic: .*raft\.go:\d+/s,
  );
  const { status, stdout, stderr } = splitbrain("test", program("2020"), "--run", "initial|snapshot", "--seeds", "1");
  assert.equal(status, 0);
  assert.match(stderr + stdout, /snapshots are not tested.*\n1 run, 0 failed/s);
});

test("the tests in a program run too", () => {
  const { status, stdout } = splitbrain("test", program("lost-log"), "--own", "--suite", "3B,3C", "--seeds", "1");
  assert.equal(status, 1);
  assert.match(stdout, /^ok +TestBasicAgree3B /m);
  assert.match(
    stdout,
    /^FAIL +TestPersist3C fails with seed 1.*\n.*: after a restart.*\n +The course's test would fail/m,
  );
});

test("a wrong use and a wrong file are refused with a sentence", () => {
  for (const [words, reason] of [
    [["tset"], /Unknown command 'tset'\. Did you mean test\?/],
    [["test", program("unsuitable")], /^Splitbrain cannot run this Raft: your Make .*\n$/],
    [["test"], /Which lab/],
    [["test", "missing.wasm"], /cannot be read/],
    [["test", ours("package.json")], /a text/],
  ]) {
    const { status, stdout, stderr } = splitbrain(...words);
    assert.deepEqual([status, stdout], [2, ""]);
    assert.match(stderr, reason);
  }
});

test("it tells the first seed's result into a pipe, and SIGTERM ends it with the summary so far, also twice", async () => {
  const words = ["test", program("raft"), "--suite", "3A", "--seeds", "100000", "--jobs", "1"];
  // GNU timeout signals twice. Here the second signal comes right after the command has noticed the first.
  const again = 'process.once("SIGTERM", () => process.nextTick(() => process.kill(process.pid, "SIGTERM")))';
  const running = spawn(process.execPath, ["--import", `data:text/javascript,${again}`, COMMAND, ...words]);
  let output = "";
  running.stdout.on("data", (text) => {
    output += text;
    if (!running.killed && /Seed 1: all 3 tests passed\.\n.* about \d+ (h|min) left/.test(output))
      running.kill("SIGTERM");
  });
  assert.deepEqual(await once(running, "close"), [143, null]);
  assert.match(output, /\nInterrupted\. [1-9]\d* runs?, 0 failed\./);
});
