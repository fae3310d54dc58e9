// `splitbrain grade` and `splitbrain merge`, with a small class and one short test. It needs the programs in target/go.

import assert from "node:assert/strict";
import { execSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { COMMAND } from "../support/command.mjs";
import { commandIn, contentsOf, edit, env, repository, started, submit } from "./support/class.mjs";

const folder = scratch();
const splitbrain = commandIn(folder);
const at = (path) => join(folder, path);
const read = (path) => readFileSync(at(path), "utf8");

const SEED = 730211;
const OPTIONS = `--rubric rubric.json --seeds ${SEED}-${SEED} --jobs 1`;
writeFileSync(at("rubric.json"), JSON.stringify([{ name: "Log", lab: "raft", run: "basic agreement", points: 10 }]));
submit(at("class"), "=ann", "raft");
submit(at("class"), "bob", "panic");
edit(repository(at("class/cy")), { find: "e.Encode(rf.log)", replace: "e.Encode(rf.lag)" });
writeFileSync(at("class/di.wasm"), "my homework");

const submitted = contentsOf(at("class"));
const whole = splitbrain(`grade class ${OPTIONS} --out whole`);

test("a class gets its tables, and what has no verdict gets no points and no zero", () => {
  assert.equal(whole.status, 1, whole.stderr);
  assert.deepEqual(read("whole/class.csv").split("\r\n"), [
    "student,Log,total,course alone,untested points,course failures,missed failures,not tested,causes",
    "'=ann,10,10,10,0,0,0,0,",
    'bob,0,0,0,0,1,0,0,"panic (course, 1 test)"',
    'cy,0,0,0,0,1,0,0,"does not compile (course, 1 test)"',
    'di,not judged,not judged,not judged,not judged,0,0,1,"unsuitable program (limit, 1 test)"',
    "",
  ]);
  assert.match(read("whole/causes.csv"), /^lab,class,cause,students,tests\r\nraft,course,does not compile,1,1\r\n/);
  assert.match(read("whole/rules.csv"), /^rule,students,tests\r\n(.*,1,1\r\n){2}$/);
  assert.match(
    whole.stdout,
    /does not compile +1 +1\n.*4 submissions, 1 without a verdict\.\ndi has no verdict\. Start: This file is a text/s,
  );
  assert.deepEqual(contentsOf(at("class")), submitted);
});

test("a student gets the reason in three forms, and only the staff gets the seed", () => {
  const gradescope = JSON.parse(read("whole/students/bob/results.json"));
  const classroom = JSON.parse(read("whole/students/bob/classroom.json"));
  assert.deepEqual([gradescope.score, gradescope.tests[0].max_score], [0, 10]);
  assert.deepEqual([classroom.status, classroom.max_score, classroom.tests[0].score], ["fail", 10, 0]);
  for (const text of [gradescope.tests[0].output, classroom.tests[0].message, read("whole/students/bob/feedback.txt")])
    assert.match(text, /basic agreement: failed\n.*nil map.*\n +Cause: panic\. The course's test would fail too\./);
  assert.match(read("whole/students/cy/feedback.txt"), /\n {4}\.\/raft\.go:\d+:\d+: rf\.lag undefined/);
  const open = JSON.parse(read("whole/students/di/results.json"));
  assert.match(open.output, /^NO VERDICT.*This file is a text/s);
  assert.deepEqual([open.score, open.extra_data.final], [0, false]);
  for (const path of Object.keys(contentsOf(at("whole/students"))))
    for (const secret of [String(SEED), folder])
      assert.ok(!(path + read(`whole/students/${path}`)).includes(secret), path);
  const [{ seed, file }] = JSON.parse(read("whole/staff/bob/sheet.json")).items[0].marks;
  assert.equal(seed, SEED);
  for (const name of [file, "raft.wasm"]) assert.ok(existsSync(at(`whole/staff/bob/${name}`)), name);
});

test("shards merge into the same bytes, but not if one is missing, doubled or unlike", () => {
  for (const i of [1, 2]) assert.equal(splitbrain(`grade class ${OPTIONS} --shard ${i}/2 --out s${i}`).status, 0);
  cpSync(at("s2"), at("other"), { recursive: true });
  edit(at("other/shard-2-of-2.json"), { find: `${SEED}-`, replace: "1-" });
  cpSync(at("s2"), at("torn"), { recursive: true });
  rmSync(at("torn/staff/bob"), { recursive: true });
  for (const [folders, reason] of [
    ["s1", /^Shard 2\/2 is missing/],
    ["s1 s2 s1", /^Shard 1\/2 is in s1 and s1/],
    ["s1 other", /have different seeds/],
    ["s1 torn", /lacks the result of “bob”/],
    ["s1 whole", /^whole has no complete shard/],
  ]) {
    const { status, stderr } = splitbrain(`merge ${folders} --out merged`);
    assert.deepEqual([status, existsSync(at("merged"))], [2, false]);
    assert.match(stderr, reason);
  }
  assert.equal(splitbrain("merge s2 s1 --out merged").status, 1);
  assert.deepEqual(contentsOf(at("merged")), contentsOf(at("whole")));
});

test("a grading goes on where it was cut off, and a limit of time is no failure", async () => {
  mkdirSync(at("slow"));
  edit(repository(at("slow/ann")), { find: "package raft", replace: "package raft\n?" });
  submit(at("slow"), "bob", "raft");
  // Bob's seeds would take days.
  const words = "grade slow --rubric rubric.json --seeds 9999999 --jobs 1 --out cut";
  const first = splitbrain(`${words} --limit 1 --shard 2/2`);
  assert.equal(first.status, 0, first.stderr);
  assert.match(read("cut/students/bob/feedback.txt"), /no verdict\n +The submission was stopped after 1 seconds/);
  assert.equal(splitbrain(`${words} --shard 1/2`).status, 0);
  const running = started(folder, words);
  await running.next(/Done before, and unchanged: 1 of 2 submissions/);
  assert.equal(await running.stop(), 130);
  await running.next(/Interrupted after 1 of 2 submissions/);
  assert.ok(!existsSync(at("cut/class.csv")));
});

test("a submission with a file that cannot be read is graded again", () => {
  mkdirSync(at("partly/ann"), { recursive: true });
  // No build needs this file, and it is too large to be read.
  writeFileSync(at("partly/ann/huge.go"), "");
  truncateSync(at("partly/ann/huge.go"), 2 ** 29);
  for (const typo of ["lag", "leg"]) {
    edit(repository(at("partly/ann")), { find: "e.Encode(rf.log)", replace: `e.Encode(rf.${typo})` });
    splitbrain(`grade partly ${OPTIONS} --out again`);
    assert.match(read("again/students/ann/feedback.txt"), new RegExp(`rf\\.${typo} undefined`));
  }
});

test("the staff's tests take the place of a student's", () => {
  const goTest = (body) => `package shardkv\n\nimport "testing"\n\nfunc TestAnswer5A(t *testing.T) { ${body} }\n`;
  for (const [path, text] of Object.entries({
    // A repository without go.mod, as until 2020.
    "own/eve/src/shardkv/client.go": 'package shardkv\n\nimport "../models"\n\nconst answer = models.Answer\n',
    "own/eve/src/models/answer.go": "package models\n\nconst Answer = 41\n",
    "own/eve/src/shardkv/easy_test.go": goTest(""),
    "staff/shardkv/test_test.go": goTest('if answer != 42 { t.Fatal("wrong answer with seed 99") }'),
  })) {
    mkdirSync(join(at(path), ".."), { recursive: true });
    writeFileSync(at(path), text);
  }
  const { status, stdout } = splitbrain("grade own --lab shardkv --tests staff --seeds 1 --jobs 1 --out owned");
  assert.equal(status, 0, stdout);
  assert.match(
    read("owned/students/eve/feedback.txt"),
    /^0 of 100 points.*TestAnswer5A: failed\n +test_test\.go:5: wrong answer with seed …/s,
  );
});

test("a built program cannot be given the staff's tests, so it is not graded by its own", () => {
  submit(at("built"), "gil", "kvraft");
  splitbrain("grade built --lab shardkv --tests staff --seeds 1 --jobs 1 --out refused");
  assert.match(read("refused/students/gil/feedback.txt"), /no verdict\n +This program is built already/);
});

test("a test that reaches a limit of ours keeps its points, and the staff gets a command that runs it natively", () => {
  const greedy = "var all [][]byte; for len(all) < 1024 { all = append(all, make([]byte, 1<<20)) }";
  const tests = { Easy5A: "", Wrong5A: 't.Fatal("no")', Hard5A: `${greedy}; t.Fatal("ran to its end")` };
  const code = Object.entries(tests).map(([name, body]) => `func Test${name}(t *testing.T) { ${body} }\n`);
  mkdirSync(at("greedy/fay's lab/src/shardkv"), { recursive: true });
  writeFileSync(
    at("greedy/fay's lab/src/shardkv/test_test.go"),
    `package shardkv\n\nimport "testing"\n\n${code.join("")}`,
  );
  const items = [
    { name: "All", lab: "shardkv", points: 30 },
    { name: "Hard", lab: "shardkv", run: "Hard", points: 10 },
  ];
  writeFileSync(at("greedy.json"), JSON.stringify(items));
  const { status, stdout } = splitbrain("grade greedy --rubric greedy.json --seeds 1 --jobs 1 --out limited --json");
  const [all, hard] = JSON.parse(stdout).submissions[0].items;
  assert.deepEqual([status, all.points, all.untestedPoints, hard.points], [1, 20, 10, null]);
  assert.match(read("limited/students/fay's lab/feedback.txt"), /TestHard5A: not tested\n.*memory/);
  const [{ native }] = hard.tests;
  assert.ok(read("limited/class.txt").includes(`\n  ${native}\n`));
  // A function of the shell stands in for Go, whose native build would take long.
  const echoed = execSync(`go() { echo "$PWD $*"; }; ${native}`, { cwd: at("greedy"), env, encoding: "utf8" });
  assert.match(echoed, /greedy\/fay's lab\/src\/shardkv test -run \^TestHard5A\$\n$/);
});

test("results.json is true after SIGKILL, and each test has a seed before any has its second", () => {
  submit(at("one"), "ann", "raft");
  const items = ["initial election", "basic agreement"].map((run) => ({ name: run, lab: "raft", run, points: 5 }));
  writeFileSync(at("two.json"), JSON.stringify(items));
  writeFileSync(
    at("kill.cjs"),
    `const fs = require("node:fs"), { renameSync } = fs;
    let left = Number(process.env.WRITES);
    fs.renameSync = (from, to) => {
      renameSync(from, to);
      if (/results.results\\.json$/.test(to) && --left === 0) process.kill(process.pid, "SIGKILL");
    };`,
  );
  const afterWrites = (writes) => {
    const words = "grade one --rubric two.json --seeds 9 --jobs 1 --out killed --gradescope results".split(" ");
    const options = { cwd: folder, env: { ...env, WRITES: writes } };
    assert.equal(spawnSync(process.execPath, ["-r", "./kill.cjs", COMMAND, ...words], options).signal, "SIGKILL");
    const { score, tests, output } = JSON.parse(read("results/results.json"));
    return [score, tests.map((item) => item.score), /NO VERDICT for \d+|PROVISIONAL/.exec(output)?.[0]];
  };
  assert.deepEqual(afterWrites(1), [0, [0, 0], "NO VERDICT for 10"]);
  assert.deepEqual(afterWrites(2), [5, [5, 0], "NO VERDICT for 5"]);
  assert.deepEqual(afterWrites(3), [10, [5, 5], "PROVISIONAL"]);
  assert.match(read("killed/students/ann/feedback.txt"), /^NO VERDICT for 5 of 10 points/);
});

test("a wrong use is refused with a sentence, before anything is written", () => {
  writeFileSync(at("typo.json"), '[{ "name": "A", "lab": "raft", "point": 1 }]');
  for (const [words, reason] of [
    ["class --rubric typo.json", /^typo\.json, item 1: There is no field “point”/],
    ["class --lab paxos", /no lab “paxos”/],
    ["class --missed 1.5", /--missed is a number from 0 to 1/],
    ["class --gradescope results", /is for one submission, but class has 4/],
    ["class --shard 0/3", /i from 1 to n/],
    ["class --tests class/cy", /would replace each student's own work/],
    ["class --out class/grades", /would mix with the submissions/],
    ["nowhere", /is not a folder/],
  ]) {
    const { status, stderr } = splitbrain(`grade ${words}`);
    assert.deepEqual([status, existsSync(at("splitbrain-grades"))], [2, false]);
    assert.match(stderr, reason);
  }
});
