// Each subcommand once: what it is for, and how it fails. The labs are programs that releases have stored.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { ours, started } from "../go/support/class.mjs";
import { Folder, history } from "./support.mjs";

/** A key/value service that applies a retried append twice. */
const KVRAFT = gunzipSync(readFileSync(ours("tests/stored/286b7fbf/failures/kvraft.wasm.gz")));
const RUBRIC = [
  { name: "Majority", lab: "kvraft", run: "progress in majority", points: 10 },
  { name: "Retries", lab: "kvraft", run: "same key", points: 5 },
];
const WITH_SEED_2 = "--year 2024 --seeds 2-2 --jobs 1";

const folder = new Folder({
  "class/ann.wasm": KVRAFT,
  "rubric.json": JSON.stringify(RUBRIC),
  "bars.txt": "C1: |------Aa------|\nC2:  |-Ab-| |-R?-|\n",
  "stale.jsonl": history(2),
  "wrong.txt": "title Too soon\nexpect a leader\n",
  "words.txt": "b a b\nc b\n",
  "throws.js": 'function map(key, line) {\n  if (line.includes("c")) throw new Error("no c");\n}',
});

/** @type {(words: string, exitCode: number) => string} */
const out = (words, exitCode) => folder.run(`splitbrain ${words}`, exitCode).stdout;
/** @type {(words: string, exitCode: number) => any} */
const json = (words, exitCode) => JSON.parse(out(`${words} --json`, exitCode));

/** @type {string[]} */
const tested = [];

/**
 * Declares the test of a subcommand.
 * @param {string} name
 * @param {string} title
 * @param {(context: import("node:test").TestContext) => unknown} check
 */
function subcommand(name, title, check) {
  tested.push(name);
  test(`${name} ${title}`, check);
}

subcommand("job", "counts words under faults, and names the line at which a program fails", () => {
  assert.match(out("job word-count words.txt --reduce-tasks 1 --faults all", 0), /equals that of a sequential run/);
  assert.equal(folder.read("splitbrain-output/mr-out-0"), "a 1\nb 3\nc 1\n");
  assert.match(out("job throws.js words.txt --out failed", 1), /^throws\.js:2:.*no c/m);
});

subcommand("stream", "counts words, and names the line at which a program fails", () => {
  assert.equal(out("stream all word-count words.txt", 0), "a\t1\nb\t3\nc\t1\n");
  assert.match(folder.run("splitbrain stream map throws.js words.txt", 1).stderr, /^throws\.js:2:.*no c/m);
});

subcommand("test", "passes a service where it is right, and saves the run in which it is wrong", () => {
  assert.match(out(`test class/ann.wasm --run 'progress in majority' ${WITH_SEED_2}`, 0), /1 run, 0 failed/);
  const [failure] = json(`test class/ann.wasm --run 'same key' ${WITH_SEED_2}`, 1).tests[0].failures;
  assert.match(failure.why, /took effect twice/);
  assert.equal(JSON.parse(folder.read(failure.file)).failure.why, failure.why);
});

subcommand("file", "writes the Go file, but not over another one", () => {
  out("file", 0);
  assert.equal(
    folder.read("splitbrain_test.go"),
    readFileSync(ours("web/addons/go-host/go/splitbrain_test.go"), "utf8"),
  );
  folder.refuses("splitbrain file", 2, /splitbrain_test\.go/);
  folder.refuses("splitbrain file src/raft", 2, /takes no “src\/raft”/);
});

/** Grades the class as its only shard. The second call finds the results, and runs nothing. */
const grade = () => json(`grade class --rubric rubric.json ${WITH_SEED_2} --shard 1/1 --out shard`, 0);

subcommand("grade", "gives the points of the tests that pass", () => {
  const [{ student, points, maxPoints }] = grade().submissions;
  assert.deepEqual([student, points, maxPoints], ["ann", 10, 15]);
  folder.refuses("splitbrain grade class --rubric missing.json", 2, /missing\.json/);
});

subcommand("merge", "makes the table of the class from its shards", () => {
  const { submissions } = grade();
  assert.deepEqual(json("merge shard --out merged", 0).submissions, submissions);
  assert.match(folder.read("merged/class.csv"), /^ann,10,/m);
  folder.refuses("splitbrain merge class", 2, /shard/);

  // The default folder takes the same grading again, but no other one.
  json("merge shard", 0);
  json("merge shard", 0);
  json(`grade class --rubric rubric.json ${WITH_SEED_2}`, 0);
  folder.refuses("splitbrain grade class --lab raft", 2, /splitbrain-grades has the grades for “Majority”/);
});

subcommand("check", "judges histories and logs", () => {
  /** @type {{ values: string[] }[]} */
  const outcomes = json("check bars.txt", 0).drawn.outcomes;
  assert.deepEqual(outcomes.flatMap(({ values }) => values).sort(), ["ab", "b", "ba"]);
  const { kind, verdict, operations, failure } = json("check stale.jsonl", 1);
  assert.deepEqual([kind, verdict, operations, failure.blamed.process], ["history", "no", 2, 1]);

  for (const [name, rows, kind, remedy] of [
    [
      "timestamp",
      "value,timestamp / 0,invoke,write,1,1 / 0,ok,write,1,2 / 0,invoke,read,,7 / 0,ok,read,1,8 / 1,invoke,write,2,3 / 1,ok,write,2,4",
      "time",
      "--time timestamp",
    ],
    [
      "midnight",
      "value,time / 0,invoke,write,1,23:59:50 / 0,ok,write,1,23:59:55 / 1,invoke,read,,00:00:05 / 1,ok,read,,00:00:06",
      "wrap",
      "--ignore time",
    ],
    ["suffix", "value / 0,invoke,write,5M / 0,ok,write,5M / 1,invoke,read, / 1,ok,read,5L", "values", "--values text"],
  ]) {
    folder.write(`${name}.csv`, `process,type,f,${rows.replaceAll(" / ", "\n")}\n`);
    const { verdict, doubt, failure } = json(`check ${name}.csv`, 2);
    const [{ option, value }] = doubt.remedies;
    assert.deepEqual([verdict, doubt.kind, failure, `--${option} ${value}`], ["undecided", kind, null, remedy]);
    assert.match(out(`check ${name}.csv ${remedy}`, 1), /^not linearizable/);
  }

  assert.match(out("check lesson.log --patterns lesson-right.txt", 1), /VIOLATED/);
});

subcommand("story", "gives the beats and the link of a story that holds, and fails for one that does not", () => {
  const { holds, beats, link } = json("story blank-a.txt", 0);
  assert.deepEqual([holds, beats[0].at, beats[0].text, link.startsWith("#story=")], [true, 2_000_000, "Done.", true]);
  assert.equal(json("story wrong.txt", 1).holds, false);

  const explained = out("story without/one-vote-a-term --explain", 0);
  assert.match(explained, /⊘ Is its vote free for S\d\? Skipped.*With the rule.*✗ Is its vote free/s);
  const { explanations } = json("story blank-a.txt --explain", 0);
  assert.ok(explanations.some(({ checks }) => checks.some(({ code }) => code === "majority-of-votes")));
});

subcommand("search", "finds the bug of a protocol, and none after the fix", () => {
  assert.match(out("search register.js --jobs 1", 1), /“nothing is lost” is violated/);
  folder.write("fixed.js", folder.read("register.js").replace("memory(", "disk("));
  assert.match(out("search fixed.js --runs 30 --jobs 1", 0), /No failure in 30 runs/);
});

subcommand("play", "serves the page, and refuses a port that is taken", async (context) => {
  const { next, stop } = started(folder.path, "play --port 0");
  context.after(stop);
  const [address, port] = await next(/http:\/\/127\.0\.0\.1:(\d+)\//);
  assert.equal(await (await fetch(address)).text(), readFileSync(ours("web/pkg/page/index.html"), "utf8"));
  folder.refuses(`splitbrain play --port ${port}`, 2, /is taken.*--port/);
});

subcommand("copy", "gives a site the script of the element", () => {
  const site = new Folder();
  assert.match(site.run("splitbrain copy public/lab", 0).stdout, /src="\/lab\/splitbrain\.js"/);
  assert.equal(site.read("public/lab/splitbrain.js"), readFileSync(ours("web/pkg/page/splitbrain.js"), "utf8"));
  site.refuses("splitbrain copy", 2, /Into which folder\?/);
});

subcommand("completion", "knows four shells", () => {
  for (const shell of ["bash", "zsh", "fish", "powershell"]) assert.match(out(`completion ${shell}`, 0), /porcupine/);
  folder.refuses("splitbrain completion csh", 2, /bash, zsh, fish, powershell/);
});

test("the help names the commands of the three systems before the add-ons'", () => {
  const [systems, addons] = out("--help", 0).split(/^Add-ons.*/m);
  assert.match(systems, /splitbrain play .*splitbrain job .*splitbrain stream .*splitbrain story /s);
  assert.match(addons, /splitbrain test .*splitbrain grade .*splitbrain check .*splitbrain search /s);
});

test("every subcommand that the help lists has a test here", () => {
  const listed = new Set(out("--help", 0).match(/(?<=^ {2}splitbrain )\w+/gm));
  assert.deepEqual([...listed].sort(), [...tested].sort());
});
