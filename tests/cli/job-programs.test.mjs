// The programming model of MapReduce, in `job` and in `stream`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { ours } from "../go/support/class.mjs";
import { exercises } from "../jobs/exercises.mjs";
import { IN_PROOFS } from "../support/proofs.mjs";
import { sortedLines } from "./examples.mjs";
import { Folder } from "./support.mjs";

const WORDS = 'function map(key, line, emit) { for (const word of line.split(" ")) emit(word, 1) }\n';
const COUNT = "function reduce(key, values) { return values.length }\n";
const COUNTED = ["a 3", "b 2", "c 1"];
const MEAN = exercises.find(({ name }) => name === "mean").program;

const folder = new Folder({ "words.txt": "a b a\nc b a\n", "shop/shops.csv": "1\n2\n", "shop/sales.csv": "1\n2\n1\n" });

/** Runs a program in both commands, and returns their results. */
function inBoth(code, words = "words.txt", exitCode = 0) {
  folder.write("p.js", code);
  return [`job p.js ${words} --out -`, `stream all p.js ${words} --plain`].map((line) =>
    folder.run(`splitbrain ${line}`, exitCode),
  );
}

// www/test/running-jobs.test.ts checks the answers of all exercises, so outside the proofs every third is enough here.
const chosenExercises = exercises.filter((_, i) => IN_PROOFS || i % 3 === 0);

for (const { name, program, input, options, recordsIn, expected } of chosenExercises)
  test(`the exercise ${name} has its answer under all faults and in stream`, () => {
    for (const line of [`job ${program} ${input} ${options} --faults all --out -`, `stream all ${program} ${input}`])
      assert.deepEqual(recordsIn(folder.run(`splitbrain ${line}`, 0).stdout), expected, line);
  });

for (const [title, code, lines, note, words] of [
  ["functions can be exported", `export ${WORDS}export ${COUNT}`, COUNTED],
  ["reduce can return nothing", `${WORDS}function reduce(k, v) { if (v.length === 1) return k }`, ["c c"]],
  ["null is no result", `${WORDS}const reduce = (k, v) => v.length === 1 ? k : null`, ["c c"]],
  [
    "a reduce that emits may return false",
    `${WORDS}function reduce(k, v, emit) { return k > "b" && emit(k, 1) }`,
    ["c\t1"],
  ],
  [
    "a quote in a pattern does not hide emit",
    `${WORDS}function reduce(k, v, emit) { if (/'|c/.test(k)) emit(k, 'x') }`,
    ["c\tx"],
  ],
  ["a forgotten return gets a note", `${WORDS}function reduce(k, v) { v.length }`, [], /reduce gives no result/],
  [
    "reduce can keep a running total",
    "const map = (k, l, emit) => emit([l[0]], 1), partition = () => 0; let sum = 0; const reduce = () => ++sum",
    ['["a"]\t1', '["c"]\t2'],
  ],
  [
    "each file has its own map task",
    `let first; function map(k, l, emit) { emit(first ??= fileName(), 1) }${COUNT}`,
    ["sales.csv 3", "shops.csv 2"],
    null,
    "shop",
  ],
  [
    "an earlier step reports its skipped records",
    "export const steps = [{ map: (k, l, emit) => emit(/^a/.exec(l)[0], 1) }, { map: (k, l, emit) => emit(l, null) }]",
    ["a\t1"],
    /skipped in step 1, round 1: 1|skipped-records,1/,
    "words.txt --skip-bad-records",
  ],
  [
    "reduce can return JSON",
    `${WORDS}const reduce = (k, v) => k < "b" ? { r: 0.575, to: [1 / 0] } : undefined`,
    ['a\t{"r":0.575,"to":[1e999]}'],
  ],
  [
    "reduce can emit other keys, with columns",
    `${WORDS}const reduce = (k, v, out) => v.length > 1 && out(v.length, k + "\\t1")`,
    ["2\tb\t1", "3\ta\t1"],
  ],
  [
    "reduce can pass emit on",
    `${WORDS}const say = (to, k) => to(k, null); function reduce(k, v, emit) { if (k < "c") return; say(emit, k) }`,
    ["c"],
  ],
  [
    "a file in a folder has its plain name",
    `function map(k, l, emit) { emit(fileName(), 1) }${COUNT}`,
    ["sales.csv 3", "shops.csv 2"],
    null,
    "shop",
  ],
  [
    "a date can be parsed",
    `function map(k, l, emit) { emit(String(new Date("2020-03-01").getUTCDay()), 1) }${COUNT}`,
    ["0 2"],
  ],
  [
    "a step gets the previous counters",
    'export const steps = [{ map(k, l, emit) { count("n"); emit("k", 1) } }, { map: (k, l, emit) => emit("n", previous.counters.n) }]',
    ["n\t2", "n\t2"],
  ],
  [
    "an older third parameter stays undefined",
    `${WORDS}function reduce(k, v, emit) { return v.length + (emit ?? 0) }`,
    COUNTED,
  ],
  [
    "an older third parameter may be passed on",
    `${WORDS}const reduce = (k, v, glue) => v.join(glue)`,
    ["a 1,1,1", "b 1,1", "c 1"],
  ],
  [
    "the new names stay free for older programs",
    `var previous, steps = [[1]]; const param = 1; function readFile(name) { return name.length } if (typeof fileName === "undefined") fileName = \`
export const\`; ${WORDS}function reduce(k) { return [previous, param, readFile("sales.csv"), fileName.slice(1), steps].join() }`,
    ["1 ,1,9,export const,1", "2 ,1,9,export const,1"],
    null,
    "shop",
  ],
  [
    "returned pairs get a note",
    `const map = (k, l) => l.split(" ").map((w) => [w, 1]);${COUNT}`,
    [],
    /What map returns is ignored/,
  ],
  ...["setup", "cleanup", "combiner"].map((name) => [
    `${name} gets a note`,
    `${WORDS}${COUNT}function ${name}() {}`,
    COUNTED,
    new RegExp(`${name} is never called`),
  ]),
  [
    "steps without export get a note",
    `${WORDS}${COUNT}const steps = [{ map, reduce, rounds: 2 }]`,
    COUNTED,
    /steps is ignored/,
  ],
  [
    "a number as a key gets a note",
    "function map(k, l, emit) { emit(10, 1) } const reduce = (k) => k + 1",
    ["10 101"],
    /number becomes a string/,
  ],
  [
    "a misspelt parameter gets a note",
    WORDS + COUNT,
    COUNTED,
    /does not read the parameter “k”/,
    "words.txt --param k=1",
  ],
])
  test(title, () => {
    for (const { stdout, stderr } of inBoth(code, words)) {
      assert.deepEqual(sortedLines(stdout), lines);
      if (note) assert.match(stderr, note);
      else assert.doesNotMatch(stderr, /Notes|Problem|p\.js:|side file/);
    }
  });

for (const [code, error] of [
  [`${WORDS}function reducer() {}`, /reduce is missing/],
  [`export default ${WORDS}`, /export default is not supported/],
  [`${WORDS}previous.counters["map-input-records"]`, /only counters of its own/],
  [`${WORDS}export const steps = [{ map, round: 2 }]`, /step 1: there is no setting "round"/],
  [`${WORDS}readFile("stop.txt")`, /p\.js:2:.*there is no side file "stop.txt"/],
])
  test(`a program is refused with ${error}`, () => {
    for (const { stderr } of inBoth(code, "words.txt", 2)) assert.match(stderr, error);
  });

test("a loop of rounds that never ends is told the limit", () => {
  for (const { stderr } of inBoth("export const steps = [{ map() {}, until: () => false }]", "words.txt", 1))
    assert.match(stderr, /still false after 100 rounds/);
});

test("a file wins over an exercise with its name", () => {
  folder.write("filter", WORDS + COUNT);
  assert.deepEqual(sortedLines(folder.run("splitbrain stream all filter words.txt --plain", 0).stdout), COUNTED);
});

test("a graph may have nodes without links or without a line", () => {
  folder.write("graph.txt", "a\t1\tb,c\nb\t1\n");
  for (const name of ["pagerank", "breadth-first-search"])
    assert.match(folder.run(`splitbrain stream all ${name} graph.txt`, 0).stdout, /^a\t\d.*\nb\t\d.*\nc\t\d.*\n$/);
});

test("a single phase of a chain needs to know its step", () => {
  assert.match(folder.run("splitbrain stream map top-k words.txt", 2).stderr, /stream all/);
});

test("rounding by a combiner is reported as rounding", () => {
  const { stdout } = folder.run(
    `echo pier,0.1 > 1.csv; printf 'pier,0.2\npier,0.3\n' > 2.csv; splitbrain job ${MEAN} 1.csv 2.csv --combiner on`,
    0,
  );
  assert.match(
    stdout,
    /up to rounding.*“pier” gives 0.19999999999999998 with the combiner and 0.20000000000000004 without/,
  );
  assert.doesNotMatch(stdout, /Problem/);
});

test("a mean of means is found in one split, and is a violation in two", () => {
  folder.write(
    "p.js",
    'const map = (k, l, emit) => emit("pier", +l), reduce = (k, v) => v.reduce((a, b) => a + b) / v.length, combine = reduce',
  );
  const job = (files, exitCode) =>
    folder.run(`printf '2\n1\n3\n' > a; echo 10 > b; splitbrain job p.js ${files} --combiner on`, exitCode).stdout;
  assert.match(job("a", 0), /how often the combiner runs.*“pier”.*Without.*pier 2\n.*With the combiner.*pier 2.25/s);
  assert.match(job("a b", 1), /DIFFERS.*“pier” gives 6 with the combiner and 4 without/);
});

test("a reduce that emits can be the combiner, and a missing combiner gets a note", () => {
  const code = `${WORDS}function* reduce(k, v) { yield [k, v.reduce((a, b) => a + b)] }`;
  const job = () => folder.run("splitbrain job p.js words.txt --combiner on --verbose", 0).stdout;
  folder.write("p.js", code);
  assert.match(job(), /no function combine/);
  folder.write("p.js", `${code} const combine = reduce`);
  assert.match(job(), /3 {2}combine-output-pairs/);
});

// Outside the proofs, the next test shows that the limit leaves room for so many.
if (IN_PROOFS)
  test("400,000 pairs from a tiny input run", () => {
    folder.write(
      "p.js",
      `function map(k, n, emit) { for (let a = 0; a < n; a++) for (let b = 0; b < n; b++) if (a !== b) emit(a, [b, 1]) }${COUNT}`,
    );
    folder.write("clubs.txt", "100\n".repeat(40));
    assert.deepEqual(
      sortedLines(folder.run("splitbrain job p.js clubs.txt --out -", 0).stdout),
      Array.from({ length: 100 }, (_, i) => `${i} 3960`).sort(),
    );
  });

test("a task that emits far too much is told the limit and what to do", () => {
  folder.write("p.js", "function map(k, l, emit) { for (let i = 0; i < 1e6; i++) emit(k, l.repeat(999)) }");
  assert.match(
    folder.run("splitbrain job p.js words.txt", 1).stdout,
    /limit for this task is 64 MiB.*splitbrain stream all/,
  );
});

test("a task may spend seconds on its records", () => {
  folder.write(
    "p.js",
    `function map(k, l, emit) { for (let i = 0; i < 3e6; i++); emit(l, 1) }
    function reduce(k, v, emit) { if (k > 4) emit(k, "x") }`,
  );
  assert.deepEqual(sortedLines(folder.run("seq 6 | splitbrain job p.js - --out -", 0).stdout), ["5\tx", "6\tx"]);
});

test("stream does not read its own output", () => {
  const { stderr } = folder.run(
    "mkdir books; cp words.txt books/a.txt; ulimit -f 2000; splitbrain stream map word-count books > books/pairs.txt",
    0,
  );
  assert.match(stderr, /pairs.txt is left out/);
  assert.equal(sortedLines(folder.read("books/pairs.txt")).length, 6);
});

test("stream prints in constant memory", () => {
  folder.write("p.js", "function map(key, line, emit) { console.log(key) }");
  const line =
    "seq 200000 > n.txt; NODE_OPTIONS=--max-old-space-size=32 splitbrain stream map p.js n.txt 2> printed; wc -l < printed";
  assert.equal(folder.run(line, 0).stdout.trim(), "200000");
});

test("a failed job that saves its run keeps the last good output", () => {
  folder.write("p.js", "function map() { throw new Error('x') }");
  folder.run("splitbrain job word-count words.txt --out kept --reduce-tasks 1", 0);
  assert.match(folder.run("splitbrain job p.js words.txt --out kept --save-run", 1).stdout, /of an earlier job/);
  assert.deepEqual([sortedLines(folder.read("kept/mr-out-0")), folder.has("kept/_run.json")], [COUNTED, true]);
});

test("gzip may be padded with zeros, and other formats are named", () => {
  folder.write("padded.gz", Buffer.concat([gzipSync("a b a\nc b a\n"), Buffer.alloc(20_000)]));
  for (const { stdout } of inBoth(WORDS + COUNT, "padded.gz")) assert.deepEqual(sortedLines(stdout), COUNTED);
  folder.run("tar czf all.tgz words.txt", 0);
  for (const { stderr } of inBoth(WORDS, "all.tgz", 2)) assert.match(stderr, /\btar\b/);
  assert.match(folder.run("touch map.rb; splitbrain job map.rb words.txt", 2).stderr, /written in JavaScript/);
});

test("the examples of the guide print what it says", () => {
  const guide = readFileSync(ours("docs/reference/mapreduce-programs.md"), "utf8");
  const here = new Folder();
  for (const [, code, name] of guide.matchAll(/```js\n(\/\/ ([\w-]+\.js).*?)```/gs)) here.write(name, code);
  const commands = [...guide.matchAll(/^\$ (.*)\n((?:[^$`].*\n)*)/gm)];
  assert.ok(commands.length >= 8);
  for (const [, line, printed] of commands) assert.equal(here.run(line, 0).stdout, printed, line);
});
