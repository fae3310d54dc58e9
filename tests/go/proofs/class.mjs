// Proofs of `splitbrain grade`: a class of 40 gets the same bytes each time, and the examples in docs/addons/grading/ work.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { scratch } from "../../embedding/support/packed.mjs";
import { COMMAND } from "../../support/command.mjs";
import { bugs, harmlessVariants } from "../bugs.mjs";
import { build } from "../build.mjs";
import { commandIn, contentsOf, edit, env, ours, repository, submit } from "../support/class.mjs";

const VERSIONS = ["raft", "2026", ...Object.keys(bugs), ...Object.keys(harmlessVariants)];
const RUBRIC = [
  { name: "Election", lab: "raft", run: "initial election", points: 40 },
  { name: "Persistence", lab: "raft", run: "basic persistence", points: 60 },
];

/** Returns a new folder with rubric.json and with `size` submissions, which are built versions of our Raft. */
function classOf(size) {
  const folder = scratch();
  writeFileSync(join(folder, "rubric.json"), JSON.stringify(RUBRIC));
  for (let i = 0; i < size; i++) {
    const version = VERSIONS[i % VERSIONS.length];
    build(version);
    submit(join(folder, "submissions"), `${version}-${i}`, version);
  }
  return folder;
}

/** Grades 37 programs and 3 repositories twice, and then in three shards. */
function sameBytes() {
  const folder = classOf(37);
  const at = (path) => join(folder, path);
  repository(at("submissions/correct-repository"));
  edit(repository(at("submissions/panic-repository")), bugs.panic);
  edit(repository(at("submissions/typo-repository")), { find: "e.Encode(rf.log)", replace: "e.Encode(rf.lag)" });
  // The version `memory` gets no verdict, so the whole class has exit code 1. A shard has 0 once it is done.
  const run = (words) => {
    const { status, stdout, stderr } = commandIn(folder)(words);
    assert.equal(status, words.includes("--shard") ? 0 : 1, stdout + stderr);
  };
  const grade = (more) => run(`grade submissions --rubric rubric.json --seeds 1 ${more}`);

  grade("--jobs 1 --out first");
  const table = readFileSync(at("first/class.csv"), "utf8");
  assert.equal(table.trimEnd().split("\n").length, 41);
  assert.deepEqual(table.match(/^[\w-]+(?=,.*not judged)/gm), ["memory-28", "memory-7"]);
  for (const row of [
    "raft-0,40,60,100",
    "correct-repository,40,60,100",
    "panic-repository,40,0,40",
    "typo-repository,0,0,0",
  ])
    assert.ok(table.includes(`\n${row},`), table);
  // With two jobs, submissions end in another order.
  grade("--jobs 2 --out second");
  assert.deepEqual(contentsOf(at("second")), contentsOf(at("first")));
  for (const i of [1, 2, 3]) grade(`--jobs 1 --shard ${i}/3 --out shard-${i}`);
  run("merge shard-3 shard-1 shard-2 --out merged");
  assert.deepEqual(contentsOf(at("merged")), contentsOf(at("first")));
}

/** Runs one shard with the shell line of each example, as its engine would, and merges them. */
function examplesWork() {
  const folder = classOf(4);
  mkdirSync(join(folder, "bin"));
  writeFileSync(join(folder, "bin/splitbrain"), `#!/bin/sh\nexec "${process.execPath}" "${COMMAND}" "$@"\n`, {
    mode: 0o755,
  });
  const PATH = join(folder, "bin") + delimiter + env.PATH;
  const shell = (script, more) =>
    execFileSync("sh", ["-ec", script], { cwd: folder, env: { ...env, PATH, ...more }, encoding: "utf8" });
  const example = (name) => readFileSync(ours(`docs/addons/grading/${name}`), "utf8");
  const lineWith = (words, name) => new RegExp(`^ *- (?:run: )?(.*${words}.*)`, "m").exec(example(name))[1];

  shell(lineWith("splitbrain grade", "kubernetes.yml"), { JOB_COMPLETION_INDEX: "0" });
  shell(example("slurm.sh"), { SLURM_ARRAY_TASK_ID: "2", SLURM_CPUS_PER_TASK: "1" });
  shell(lineWith("splitbrain grade", "github-matrix.yml"), { SHARD: "3" });
  shell(lineWith("splitbrain grade", "kubernetes.yml"), { JOB_COMPLETION_INDEX: "3" });
  assert.match(shell(lineWith("splitbrain merge", "github-matrix.yml")), /\n4 submissions, 0 without a verdict/);

  // This folder now stands for /autograder.
  repository(join(folder, "submission"));
  cpSync(join(folder, "rubric.json"), join(folder, "source/rubric.json"));
  cpSync(ours("tests/go/src/labrpc"), join(folder, "source/staff-tests/labrpc"), { recursive: true });
  cpSync(ours("docs/addons/grading/gradescope/run_autograder"), join(folder, "run_autograder"));
  shell("./run_autograder");
  assert.equal(JSON.parse(readFileSync(join(folder, "results/results.json"), "utf8")).score, 100);
  shell(lineWith("GITHUB_STEP_SUMMARY", "github-feedback.yml"), { GITHUB_STEP_SUMMARY: "summary.md" });
  assert.match(readFileSync(join(folder, "summary.md"), "utf8"), /^ {4}100 of 100 points\.\n/);
}

export default [
  { claim: "a class of 40 is graded twice with the same bytes, and three shards give these too", run: sameBytes },
  {
    claim:
      "the examples for Kubernetes, Slurm and GitHub Actions grade shards that merge, and that for Gradescope a student",
    run: examplesWork,
  },
];
