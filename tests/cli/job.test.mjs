// `splitbrain job` runs a program on the simulated cluster, and keeps its folder of output whole.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import init, { Playground } from "../../web/pkg/labs.node.js";
import { Folder } from "./support.mjs";

const MEAN = `function map(key, line, emit) {
  const [city, degrees] = line.split(",");
  console.log("row", key);
  emit(city, Number(degrees));
}
const reduce = (city, values) => values.reduce((sum, value) => sum + value) / values.length;
const combine = reduce;`;

const folder = new Folder({
  "mean.js": MEAN,
  "data/a.csv": "city,degrees\r\nZürich,1\r\nZürich,2\r\nOslo,-4",
  "data/deep/b.csv.gz": gzipSync(Buffer.from("\ufeffcity,degrees\nZürich,6\n", "utf16le")),
  "data/.hidden": "left out",
  "answer.txt": "Oslo -4\r\nZürich 3",
  "words.txt": "a whale and a ship\n".repeat(5_000),
});
const json = (words, exitCode = 0) => JSON.parse(folder.run(`splitbrain job ${words} --json`, exitCode).stdout);
const namesIn = (name) => readdirSync(folder.at(name)).filter((name) => !name.startsWith("."));

test("a user's program runs on a folder, and prints each line of its log once", () => {
  const { stdout, stderr } = folder.run(
    "splitbrain job mean.js data --skip-header --reduce-tasks 1 --strict --expect answer.txt --verbose",
    1,
  );
  // The output is right, but --strict fails on the mean of means in the unused combiner.
  assert.ok(folder.has("splitbrain-output/_SUCCESS"));
  assert.equal(folder.read("splitbrain-output/mr-out-0"), "Oslo -4\nZürich 3\n");
  assert.match(stdout, /4 {2}map-input-records.*how often the combiner runs.*may be WRONG/s);
  assert.match(stderr, /Left out 1 name.*\.hidden/);
  const rows = ["a.csv:2", "a.csv:3", "a.csv:4", "deep/b.csv.gz:2"].map((row) => `row data/${row}`);
  assert.deepEqual(stderr.match(/^row .*/gm).sort(), rows);
  assert.match(stdout, /The combiner is off.*equals the 2 expected records.*Varied/s);
  assert.equal(folder.run("echo b a b | splitbrain job word-count - --reduce-tasks 1 --out -", 0).stdout, "a 1\nb 2\n");
});

test("an error quotes the code and the record, and writes nothing", () => {
  const { stdout, stderr } = folder.run("splitbrain job mean.js data/a.csv --out failed", 1);
  assert.match(stdout, /^mean.js:4:\d+: .*NaN.*\n.*emit\(city.*\n.*data\/a.csv:1: city,degrees$/m);
  assert.match(stderr, /looks like a header.*--skip-header/);
  assert.equal(folder.has("failed"), false);
  const { skipped, counters } = json("mean.js data/a.csv --skip-bad-records --out skipped");
  assert.deepEqual([skipped[0].record.line, counters["skipped-records"]], [1, 1]);
  folder.write("half.js", "function reduce() {}");
  folder.refuses("splitbrain job half.js words.txt --out failed", 2, /^half.js: the function map is missing/);
});

test("a combiner that changes the result is noticed", () => {
  const job = "mean.js data --skip-header --combiner on --reduce-tasks 1 --out wrong --expect answer.txt";
  const { outcome, trial, notes, expected } = json(job, 1);
  assert.equal(outcome, "different");
  assert.ok(notes.includes(trial.findings.find(({ kind }) => kind === "combiner").text));
  assert.deepEqual(expected.first, [{ key: "Zürich", expected: "Zürich 3", actual: "Zürich 3.75" }]);
  assert.deepEqual(namesIn("wrong"), ["mr-out-0"]);
});

test("without reduce tasks, an example writes its pairs as it emits them", () => {
  const { stdout } = folder.run("echo b a b | splitbrain job word-count - --reduce-tasks 0 --faults all --out -", 0);
  assert.equal(stdout, "b\t1\na\t1\nb\t1\n");
});

test("a clean job prints at most ten lines, also with rounds, counters and faults", () => {
  const map = 'map(key, line, emit) { count("seen"); count("kept"); emit(line, null) }';
  folder.write("rounds.js", `export const steps = [{ ${map}, rounds: 12 }]`);
  folder.write("one.txt", "tide\n");
  const options = "--faults all --as-in paper --save-run --expect one.txt --ordered --out short";
  const { stdout } = folder.run(`splitbrain job rounds.js one.txt ${options}`, 0);
  assert.ok(stdout.match(/\n/g).length <= 10, stdout);
  assert.match(stdout, /last of 12 jobs\nFaults +\d+ injected.*\nCounters +kept 1, seen 1\n/);
});

test("a task that has timed out is not counted as redone", () => {
  const { stderr } = folder.run("splitbrain job word-count words.txt --faults all --seed 1 --out - --verbose", 0);
  assert.match(stderr, /^Timeouts +\d+ tasks? timed out$/m);
  assert.doesNotMatch(stderr, /^Redone/m);
});

test("a seed gives the same faults and the same run, which the page can replay", async () => {
  const run = (seed) => json(`word-count words.txt --faults all --local-disks --seed ${seed} --save-run --out faults`);
  const [other, first, again] = [run(2), run(1), run(1)];
  assert.deepEqual(again, first);
  assert.notDeepEqual(other.faults, first.faults);
  assert.equal(new Set(first.faults.map(({ kind }) => kind)).size, 6);
  assert.ok(first.redone.timedOut > 0);
  await init();
  const saved = folder.read(first.savedRun);
  const replay = Playground.fromScript(saved, [], false);
  const { at, step } = JSON.parse(saved).saved;
  while (!replay.seek(at, step, 1_000).done);
  assert.equal(replay.fingerprint(), first.fingerprint);
});

test("as in the paper, a job reads its input locally, and survives every fault", () => {
  const job = "word-count words.txt data --as-in paper --out paper";
  const { reads, input } = json(job);
  assert.deepEqual(reads, { local: input.splits, rack: 0, remote: 0 });
  assert.match(
    folder.run(`splitbrain job ${job} --faults all --verbose`, 0).stdout,
    /as in the paper.*whose output was lost/s,
  );
  folder.refuses(`splitbrain job ${job} --task-timeout 5`, 2, /Leave out --task-timeout/);
  folder.refuses("splitbrain job sort words.txt --as-in hadoop", 2, /lab or paper/);
});

test("a job replaces all output of an earlier one, and nothing else", () => {
  json("word-count words.txt --reduce-tasks 3 --save-run --out again");
  folder.write("again/notes.txt", "mine");
  json("sort words.txt --reduce-tasks 1 --out again");
  assert.deepEqual(namesIn("again"), ["_SUCCESS", "mr-out-0", "notes.txt"]);
  folder.refuses("splitbrain job sort again/mr-out-0 --out again", 2, /is an input of this command/);
  folder.refuses("splitbrain job sort again --out again", 2, /--out must name another folder/);
  folder.write("again/mr-out-7", "of another program");
  folder.refuses("splitbrain job sort words.txt --out again", 2, /mr-out-7 was not written by Splitbrain/);
});

const FAILS = 'function map() { throw new Error("no") }';

test("the default folder keeps the output of earlier jobs, and no job reads it", () => {
  const own = new Folder({ "in/a.txt": "sea\n", "in/b.txt": "tar\n", "in/fails.js": FAILS });
  const job = (words, exitCode = 0) => own.run(`cd in; splitbrain job ${words} --reduce-tasks 1`, exitCode).stdout;
  const read = (name) => own.read(`in/splitbrain-output/${name}`);
  const names = (name) => readdirSync(own.at(`in/splitbrain-output/${name}`)).filter((one) => !one.startsWith("."));

  job("word-count a.txt --save-run");
  assert.match(job("word-count b.txt"), /^Earlier .*splitbrain-output\/_earlier-1$/m);
  assert.deepEqual([read("mr-out-0"), read("_earlier-1/mr-out-0")], ["tar 1\n", "sea 1\n"]);
  assert.deepEqual(names("_earlier-1"), ["_SUCCESS", "_run.json", "mr-out-0"]);

  assert.doesNotMatch(job("word-count b.txt"), /Earlier/);
  assert.equal(own.run("splitbrain stream all word-count in/splitbrain-output", 0).stdout, "tar\t1\n");

  job("fails.js a.txt", 1);
  assert.deepEqual(names(""), ["_earlier-1", "_earlier-2"]);
  assert.equal(read("_earlier-2/mr-out-0"), "tar 1\n");
});

for (const [kind, code, exitCode] of [
  ["fails", FAILS, 1],
  ["does not load", "function map( {", 2],
])
  test(`a program that ${kind} leaves the earlier output in a named folder, but not its _SUCCESS`, () => {
    json("word-count answer.txt --reduce-tasks 1 --out nightly");
    folder.write("broken.js", code);
    folder.run("splitbrain job broken.js words.txt --out nightly", exitCode);
    assert.deepEqual(namesIn("nightly"), ["mr-out-0"]);
  });

test("a join is refused without one of its tables", () => {
  folder.write("stores.csv", "1,Harbour\n");
  folder.write("shops.csv", "1,Harbour\n");
  for (const command of ["job join", "job join-python", "stream all join"]) {
    folder.refuses(`splitbrain ${command} stores.csv`, 2, /no table of shops/);
    folder.refuses(`splitbrain ${command} shops.csv`, 2, /no table of sales/);
  }
  folder.run("splitbrain stream map join shops.csv", 0);
});

test("bad input and a wrong use are explained", () => {
  for (const name of ["picture.png", "copy.png"]) folder.write(name, Buffer.from("\x89PNG\r\n\x1a\n\0\0", "latin1"));
  folder.refuses("splitbrain job sort words.txt picture.png", 2, /^picture.png: .*--skip-bad-files/);
  assert.deepEqual(json("sort words.txt picture.png --skip-bad-files --out some").input.skippedFiles, ["picture.png"]);
  folder.refuses("splitbrain job sort picture.png copy.png", 2, /^each of picture.png and copy.png: /i);
  folder.refuses("splitbrain job sort words.txt words.txt", 2, /named twice/);
  folder.refuses("splitbrain job sort words.txt ./words.txt", 2, /named twice/);
  folder.refuses("splitbrain job grep words.txt", 2, /--pattern/);
  folder.refuses("splitbrain job sort - </dev/zero", 2, /at most .*splitbrain stream/);
});

test("SIGTERM ends a job, and leaves no file", () => {
  folder.write("slow.js", `console.log("loaded"); ${MEAN.replace('console.log("row", key)', "for (;;)")}`);
  const line = `mkfifo notes; "$NODE" "$COMMAND" job slow.js words.txt --out stopped 2>notes &
    { grep -q loaded; kill $!; wait $!; } <notes`;
  assert.match(folder.run(line, 143).stdout, /^Interrupted/);
  assert.equal(folder.has("stopped"), false);
});

test("a job does not wait for Node to compile WebAssembly in the background, which has no limit", () => {
  folder.write("stall.cjs", "WebAssembly.instantiate = WebAssembly.compile = () => new Promise(() => {});");
  const job = "splitbrain job mean.js data/a.csv --skip-header --out -";
  assert.match(folder.run(`NODE_OPTIONS='--require ./stall.cjs' ${job}`, 0).stdout, /^Oslo\s-4$/m);
});
