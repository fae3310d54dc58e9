// `splitbrain check` with logs.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { HERE } from "./support/logs.mjs";

const COMMAND = join(HERE, "../../web/pkg/cli/splitbrain.js");
const ETCD = "etcd-plain/s1.log etcd-plain/s2.log etcd-plain/s3.log";
const folder = scratch();
for (const name of ["samples", "bugs"]) cpSync(join(HERE, name), folder, { recursive: true });

const write = (name, text) => writeFileSync(join(folder, name), text);
const text = (name) => readFileSync(join(folder, name), "utf8");

/** Runs the command, asserts its exit code, and returns what it printed. */
function splitbrain(words, exitCode) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...words.split(" ")], {
    cwd: folder,
    encoding: "utf8",
  });
  assert.equal(status, exitCode, stdout + stderr);
  return stdout || stderr;
}

test("several logs are recognised, told and judged", () => {
  const said = splitbrain(`check ${ETCD}`, 0);
  assert.match(said, /^etcd-plain\/s1\.log: etcd.*99 lines/);
  assert.match(
    said,
    /\nClocks\n.*\nWhat happened\n.*s1\.log:82: .*term 3.*\nVerdicts\n {2}holds: .*\(election-safety\).*cannot tell: /s,
  );
});

test("a mistake is printed with its lines, and its story can be run", () => {
  assert.match(
    splitbrain("check two-votes.log", 1),
    /VIOLATED: .*\(single-vote\).*two-votes\.log:\d+: [^\n]*term=72, candidate=1.*one-vote-a-term/s,
  );
  assert.match(splitbrain("check late-votes.log --story story.txt", 1), /It stops at late-votes\.log:23: /);
  assert.match(splitbrain("story story.txt", 0), /our S3 has ignored them.*The story holds/s);
});

test("logs that tell too little end with 2", () => {
  write(
    "little.log",
    text("etcd-plain/s1.log")
      .split("\n")
      .find((line) => line.includes("became follower")),
  );
  assert.doesNotMatch(splitbrain("check little.log", 2), /holds:/);
});

test("JSON has the outcome and the places, and a part can be chosen", () => {
  const { outcome, parts, part, story } = JSON.parse(splitbrain("check tikv/store3.log --json --part 2", 0));
  assert.deepEqual([outcome, parts.length, part], ["holds", 2, 1]);
  const lines = story.map(({ place }) => text("tikv/store3.log").split("\n")[place.line - 1]);
  assert.match(lines.join("\n"), /became leader.*region_id=40/);
});

test("an unknown form gets a lesson, which reads it", () => {
  write("guess.txt", splitbrain("check own-words/test.log", 3));
  assert.match(splitbrain("check own-words/test.log --lesson guess.txt", 0), /holds: .*\(election-safety\)/);
});

test("logs come through a pipe, and cannot command the terminal", () => {
  write("escape.log", text("two-votes.log").replaceAll("up-to-date", "\x9b2J\x07"));
  const piped = spawnSync("sh", ["-c", 'cat escape.log | "$0" "$1" check /dev/stdin', process.execPath, COMMAND], {
    cwd: folder,
    encoding: "utf8",
  });
  assert.deepEqual([piped.status, piped.stdout.includes("2J"), /[^\P{Cc}\n]/u.test(piped.stdout)], [1, true, false]);
});

test("a history stays a history, and a wrong use is said and loses nothing", () => {
  const call = (type) => `{:process 0 :type :${type} :f :write :value "1 became leader at term 2"}\n`;
  write("history.edn", call("invoke") + call("ok"));
  write("numbers.txt", "1 2 3\n");
  write("wrong.txt", "\nrules: S{who=1}\n");
  assert.match(splitbrain("check history.edn", 0), /^linearizable/);
  const before = text("etcd-plain/s1.log");
  for (const [words, said] of [
    ["history.edn history.edn", /One history at a time/],
    ["numbers.txt", /^numbers\.txt: /],
    ["two-votes.log --model kv", /^two-votes\.log: /],
    ["two-votes.log --model kv --part 1", /--model is for a history, and --part is for logs/],
    ["two-votes.log --lesson wrong.txt", /^wrong\.txt: .*line 2/i],
    ["two-votes.log --part 2", /no part 2/],
    ["two-votes.log missing.log", /missing\.log cannot be read/],
    [`--story ${ETCD}`, /s1\.log was not written by Splitbrain/],
    ["--part 1", /Which logs/],
  ])
    assert.match(splitbrain(`check ${words}`, 3), said);
  assert.equal(text("etcd-plain/s1.log"), before);
});
