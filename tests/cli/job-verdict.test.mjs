// The last line of `splitbrain job` does not pass over skipped data, or over texts that stand for numbers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Folder } from "./support.mjs";

const MAP = `function map(key, line, emit) {
  const [city, temp] = line.split(",");
  if (city !== "city") emit(city, temp.trim());
}`;
const reduce = (result) => `${MAP} function reduce(city, temps) { return ${result}; }`;

const folder = new Folder({
  "readings.csv": "city,temp\nOslo,4\nLima,20\nOslo,NA\nLima,22\nOslo,6\n",
  "torn.csv": "Rome\nBern\n",
  "clean.csv": "city,temp\nLima,20\nLima,22\n",
  "total.js": reduce("temps.reduce((sum, t) => sum + Number(t), 0)"),
  "mean.js": reduce("temps.reduce((a, b) => a + b) / temps.length"),
  "sorted-mean.js": reduce("temps.sort((a, b) => a - b).reduce((a, b) => a + b) / temps.length"),
});

const reportOf = (words) => folder.run(`splitbrain job ${words} --out -`, 0).stderr.trimEnd();
const lastLineOf = (report) => report.split("\n").at(-1);

test("the last line says how many keys and records were left out", () => {
  const report = reportOf("total.js readings.csv --skip-bad-records");
  assert.match(report, /“Oslo”, with 3 values: "4", NA, "6"/);
  assert.match(lastLineOf(report), /INCOMPLETE: 1 key was left out/);
  assert.match(lastLineOf(reportOf("total.js readings.csv torn.csv --skip-bad-records")), /2 records and 1 key were/);
  assert.doesNotMatch(reportOf("total.js clean.csv --skip-bad-records"), /left out|texts/);
});

test("a mean of texts is told to use Number, also after its values are sorted", () => {
  assert.match(reportOf("mean.js clean.csv"), /"20", "22".*remedy +Number\(…\)[^\n]*are texts/s);
  const report = reportOf("sorted-mean.js clean.csv");
  assert.match(report, /are texts.*“Lima 21”/);
  assert.match(lastLineOf(report), /numbers would give another output/);
});
