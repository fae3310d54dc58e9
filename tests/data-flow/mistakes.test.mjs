// A mistake in a program is shown at its line, with a remedy that applies. A right program gets no alarm.

import assert from "node:assert/strict";
import { test } from "node:test";
import { findJobProblem, previewJob } from "splitbrain/extras";
import { Lab } from "./support.mjs";

const READINGS = "Oslo,4.5\nOslo,-8\nOslo,1.5\nRome,10.1\nRome,2.2\n";

/** Lines 1 to 4 of a program. */
const mapOf = ({ cells = 'line.split(",")', value = "Number(cell)" } = {}) => `function map(key, line, emit) {
  const [city, cell] = ${cells};
  emit(city, ${value});
}
`;

/** Lines 5 and on of a program. The first of the `statements` is line 8. */
const reduceOf = (statements, head = "function reduce(city, temps, emit)") => `${head} {
  let sum = 0;
  for (const temp of temps) sum += temp;
  ${statements}
}`;

const MAP = mapOf();
const TEXT_MAP = mapOf({ value: "cell" });
const MEAN = reduceOf("return sum / temps.length;");

function jobOf(code, text = READINGS) {
  const inputs = [{ name: "readings.csv", text }];
  return { app: { module: { code } }, records: "lines", reduceTasks: 1, combine: code.includes("combine"), inputs };
}

function finished(job) {
  const lab = new Lab(job);
  lab.finish();
  return lab;
}

function trialOf(job) {
  const { reader, run } = finished(job);
  return reader.trial(run).trial;
}

/** Returns the problem of a program, which must be the same before and after a run. */
function problemOf(code, text) {
  const { reader, run } = finished(jobOf(code, text));
  const problem = findJobProblem(jobOf(code, text));
  assert.deepEqual(reader.problems(run).failure, problem);
  return problem;
}

/** Returns the text of a program from the place of a problem to the end of that line. */
const textAt = (code, { line, column }) => code.split("\n")[line - 1].slice(column - 1);

const LENGTH = "“temps” is an array, and has no “lenght”, but it has “length”";

for (const [code, line, word, cause] of [
  [MAP + reduceOf("return sum / temps.lenght;"), 8, "lenght", LENGTH],
  [MAP + reduceOf("emit(city, sum / temps.lenght);"), 8, "lenght", LENGTH],
  [MAP + reduceOf("const n = temps.lenght;\n  return sum / n;"), 8, "lenght", LENGTH],
  [MAP + reduceOf("// temps.size\n  return sum / temps.size;"), 9, "size", "“temps” is an array, and has no “size”"],
  [MAP + reduceOf("return temps.max();"), 8, "max", "“temps” is an array, and has no “max”"],
  [
    MAP + reduceOf("return sum.tofixed(1);"),
    8,
    "tofixed",
    "“sum” is a number, and has no “tofixed”, but it has “toFixed”",
  ],
  [MAP + reduceOf("return temps\n    .sort()\n    .jion();"), 10, "jion", "An array has no “jion”, but it has “join”"],
  [`${MAP}${MEAN}\nconst combine = (city, temps) => temps.lenght;`, 10, "lenght", LENGTH],
  [
    mapOf({ cells: 'line.spilt(",")' }) + MEAN,
    2,
    "spilt",
    "“line” is a line of text, and has no “spilt”, but it has “split”",
  ],
  [mapOf({ cells: 'line.explode(",")' }) + MEAN, 2, "explode", "“line” is a line of text, and has no “explode”"],
  [mapOf({ value: "cell.trimm()" }) + MEAN, 3, "trimm", "“cell” is a text, and has no “trimm”, but it has “trim”"],
  [
    mapOf({ cells: "[line.city, 1]" }) + MEAN,
    2,
    "city",
    "“line” is a line of text, and has no “city”: parse it first, with split or JSON.parse",
  ],
])
  test(`a missing property is shown at its line: ${word} in line ${line} (${code.length})`, () => {
    const problem = problemOf(code);
    assert.equal(problem.line, line);
    assert.ok(textAt(code, problem).startsWith(word), textAt(code, problem));
    assert.ok(problem.message.endsWith(`. ${cause}`), problem.message);
    assert.doesNotMatch(problem.message, /Line \d/);
  });

test("no variable is named if two of a line have the missing property", () => {
  const { line, column, message } = problemOf(
    MAP + reduceOf("const all = new Set(temps);\n  return all.size / temps.size;"),
  );
  assert.deepEqual([line, column], [9, null]);
  assert.match(message, /\. An array has no “size”$/);
});

test("a preview shows the cause with its record or its group", () => {
  const ofMap = previewJob(jobOf(mapOf({ cells: 'line.spilt(",")' }) + MEAN), 20);
  assert.deepEqual([ofMap.problem.line, ofMap.advice], [2, []]);
  assert.match(ofMap.problem.message, /but it has “split”$/);

  const [group] = previewJob(jobOf(TEXT_MAP + MEAN), 20).reduce.groups;
  assert.equal(group.problem.line, 8);
  assert.match(group.problem.message, /emit Number\(…\) in map$/);
});

test("a missing property that spoils the output, and raises no error, is shown at its line", () => {
  for (const result of ["temps.lenght", "(sum / temps.lenght).toFixed(1)", 'temps.lenght + " readings"'])
    assert.deepEqual(trialOf(jobOf(MAP + reduceOf(`return ${result};`))).advice, [`Line 8: ${LENGTH}.`], result);
});

test("a misspelt property is found even if the output looks harmless", () => {
  const loop = "let n = 0;\n  for (let i = 0; i < temps.lenght; i++) n++;\n  return n;";
  assert.deepEqual(trialOf(jobOf(MAP + reduceOf(loop))).advice, [`Line 9: ${LENGTH}.`]);
  const [advice] = trialOf(jobOf(MAP + reduceOf('return temps.size > 2 ? "many" : "few";'))).advice;
  assert.equal(advice, "Line 8: “temps” is an array, and has no “size”.");
});

test("a join may tell its values apart by a property that some lack", () => {
  const named = "const named = temps.filter((temp) => temp.name);\n ";
  assert.deepEqual(trialOf(jobOf(MAP + reduceOf(`${named} return named.length;`))).advice, []);
  const { line, message } = problemOf(MAP + reduceOf(`${named} return city.match(/x/).index;`));
  assert.equal(line, 9);
  assert.doesNotMatch(message, /name/);
});

test("a property that may be missing is not blamed", () => {
  const optional = "const weight = temps.weight ?? 1;\n ";
  const { line, message } = problemOf(MAP + reduceOf(`${optional} return Math.sqrt(-weight);`));
  assert.equal(line, 9);
  assert.doesNotMatch(message, /weight/);
  assert.deepEqual(trialOf(jobOf(MAP + reduceOf(`${optional} return "undefined " + weight;`))).advice, []);
});

const PAIR_MAP = mapOf({ value: "{ cell }" });
const SUM_OF_CELLS = "return temps.reduce((all, { cell }) => all + cell, 0) / 2;";

for (const [name, code, line, text] of [
  ["decimals", TEXT_MAP + MEAN, 8, "Oslo,4.5\nOslo,1.5\n"],
  ["negative numbers", TEXT_MAP + MEAN, 8, "Oslo,4\nOslo,-8\n"],
  ["an emitted mean", TEXT_MAP + reduceOf("emit(city, 1);\n  emit(city, sum / temps.length);"), 9],
  ["a yielded mean", TEXT_MAP + reduceOf("yield [city, sum / 2];", "function* reduce(city, temps)"), 8],
  ["an arrow function", `${TEXT_MAP}const reduce = (city, temps) =>\n  temps.reduce((a, b) => a + b) / 2;`, 6],
  ["a method of numbers", TEXT_MAP + reduceOf("return sum.toFixed(1);"), 8],
  ["a cell inside an object", PAIR_MAP + reduceOf(SUM_OF_CELLS), 8],
  ["a combiner", `${TEXT_MAP}${MEAN}\nconst combine = (city, temps) => temps.reduce((a, b) => a + b) / 1;`, 10],
])
  test(`a forgotten Number gets a line and the remedy: ${name}`, () => {
    const problem = problemOf(code, text);
    assert.equal(problem.line, line);
    assert.match(problem.message, /does not fail: emit Number\(…\) in map$/);
  });

test("a forgotten Number that writes NaN as a text is found by the trial", () => {
  for (const text of [READINGS, "Oslo,4\nOslo,-8\n"]) {
    const { textsMatter, notes } = trialOf(jobOf(TEXT_MAP + reduceOf("return (sum / temps.length).toFixed(1);"), text));
    assert.equal(textsMatter, true);
    assert.match(notes.join(), /emit Number\(…\)/);
  }
});

test("Number is no remedy if numbers fail too", () => {
  for (const [result, text] of [
    ["sum / temps.length", "Oslo,4.5\nOslo,NA\n"],
    ["0 / 0", READINGS],
  ]) {
    const { line, message } = problemOf(TEXT_MAP + reduceOf(`return ${result};`), text);
    assert.equal(line, 8);
    assert.doesNotMatch(message, /Number\(/);
  }
});

test("a refused result gets no line if it can come from several", () => {
  assert.equal(problemOf(MAP + reduceOf("if (sum > 0) return 0;\n  return NaN;")).line, null);
});

test("a skipped key is explained too, and the run keeps the error of its task", () => {
  const job = jobOf(TEXT_MAP + MEAN);
  const skipping = finished({ ...job, skipBadRecords: true });
  const { first } = skipping.reader.problems(skipping.run).leftOut;
  assert.equal(first.line, 8);
  assert.match(first.message, /Number\(…\)/);

  const { failure } = finished(job).run.frame().job;
  assert.equal(failure.line, null);
  assert.match(failure.message, /^the result of reduce is NaN: [^.]*$/);
});

for (const reduce of [
  "const reduce = (ones) => [...ones].length;",
  "const reduce = (ones) => ones.length;",
  "const reduce = (ones) => (ones.length > 4 ? ones.length : null);",
  "const reduce = (temps) => temps[0];",
  "const reduce = (temps, city) => temps.length;",
  "function* reduce(temps) { yield [null, new Set(temps).size]; }",
  "const reduce = (temps) => size(temps), size = (all) => Array.from(all).length;",
])
  test(`a reduce that takes its key for the values gets advice: ${reduce}`, () => {
    const job = jobOf(MAP + reduce, `${READINGS}Tromsø,3\n`);
    for (const { advice } of [trialOf(job), previewJob(job, 20)])
      assert.match(advice.join("\n"), /^Line 5: The first parameter, “\w+”, is the key\.[^\n]*$/);
  });

test("a key that is an array is not taken for the values if it is only taken apart", () => {
  const map = "const map = (key, line, emit) => emit(line.split(','), 1);\n";
  assert.match(trialOf(jobOf(`${map}const reduce = (ones) => ones.length;`)).advice.join(), /“ones”, is the key/);
  for (const result of ["pair.join()", "{ const [city] = pair; return city; }"])
    assert.deepEqual(trialOf(jobOf(`${map}const reduce = (pair) => ${result}`)).advice, []);
});

test("a job that is too large to try whole gets that advice too", () => {
  const map = "function map(key, line, emit) { for (let i = 0; i < 20000; i++) emit('k' + i, 1); }\n";
  const { advice, coverage } = trialOf(jobOf(`${map}const reduce = (ones) => ones.length;`, "a\n"));
  assert.ok(coverage.keys < coverage.allKeys);
  assert.match(advice.join(), /“ones”, is the key/);
});

for (const reduce of [
  "const reduce = (key) => key.length;",
  "const reduce = (city) => [...city].reverse().join('');",
  "const reduce = (name) => name.toUpperCase().length + name.length;",
  "const reduce = (name) => (name.length > 3 ? name : null);",
  "function* reduce(name) { if (name.length > 3) yield [name, null]; }",
  "const reduce = (name) => 'in ' + name;",
  "const reduce = (name) => /^O/.test(name);",
  "const reduce = (name, temps) => name.length * temps.length;",
  "const reduce = (name, temps) => { count('cities'); return temps.length > 2 ? 'NaN' : 'undefined'; };",
])
  test(`a reduce that means its key gets no advice: ${reduce}`, () => {
    const job = jobOf(MAP + reduce);
    assert.deepEqual([trialOf(job).advice, previewJob(job, 20).advice], [[], []]);
  });
