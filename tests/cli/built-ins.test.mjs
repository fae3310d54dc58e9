// Programs whose results would depend on the engine: `job` and `stream` give the right output, or the same error.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Folder } from "./support.mjs";

const folder = new Folder();

/** Runs a program on a text with both commands. */
function both(code, input, exitCode) {
  folder.write("p.js", code);
  folder.write("in.txt", input);
  return ["job p.js in.txt --strict --out -", "stream all p.js in.txt"].map((command) =>
    folder.run(`splitbrain ${command}`, exitCode),
  );
}

const BY_MONTH = `function map(key, line, emit) {
  const [day, units] = line.split(";");
  emit("month " + (new Date(day).getMonth() + 1), Number(units));
}`;

const LOCALE = `function map(key, line, emit) {
  emit("first", line.split(" ").sort((a, b) => a.localeCompare(b))[0]);
  emit("price", (1234.5).toLocaleString("en-US", { style: "currency", currency: "USD" }));
}`;

const LOWEST = `const map = (key, line, emit) => emit("ann", Number(line));
const reduce = (name, scores, emit) => emit(name, scores.sort((a, b) => a > b)[0]);`;

const DOLLAR = String.raw`function map(key, line, emit) {
  if (/(\d+) ms/.test(line)) emit(RegExp.$1, 1);
}`;

for (const [name, code, input, lines] of [
  ["years of two digits", BY_MONTH, "3/1/24;5\n4/2/24;7\n", ["month 3\t5", "month 4\t7"]],
  ["the locale en-US", LOCALE, "Zebra apple\n", ["first\tapple", "price\t$1,234.50"]],
])
  test(`the output is that of Node: ${name}`, () => {
    for (const { stdout } of both(code, input, 0)) assert.deepEqual(stdout.trimEnd().split("\n").sort(), lines);
  });

for (const [name, code, input, error] of [
  ["a date with dots", BY_MONTH, "3/1/24;5\n4/2/24;7\n01.03.2024;5\n", /p\.js:3.*"01\.03\.2024" is not a date/s],
  ["a comparator that returns a boolean", LOWEST, "7\n3\n", /p\.js:2.*must return a number/s],
  ["RegExp.$1", DOLLAR, "took 12 ms\n", /p\.js:2.*keep the match/s],
])
  test(`the job fails at the line, with a remedy: ${name}`, () => {
    for (const { stderr } of both(code, input, 1)) assert.match(stderr, error);
  });

test("a limit of the interpreter is named, and is not taken for a bad record", () => {
  folder.write("p.js", 'const map = (key, n, emit) => emit("largest", Math.max(...Array(Number(n)).fill(1)));');
  folder.write("in.txt", "5\n70000\n");
  const { stderr } = folder.run("splitbrain job p.js in.txt --skip-bad-records --out -", 1);
  assert.match(stderr, /p\.js:1.*Splitbrain's\s+interpreter\s+allows\s+65,535/s);
});

test("a minimum in Python that starts at sys.maxsize is right for times in milliseconds", () => {
  folder.write("mapper.py", "import sys\nprint('first', min(sys.maxsize, *map(int, sys.stdin)), sep='\\t')");
  folder.write("ms.txt", "1709287200000\n");
  assert.equal(folder.run("splitbrain job mapper.py ms.txt --out -", 0).stdout, "first\t1709287200000\n");
});
